/**
 * Finds members that a user's own implementation of a jsii type lacks. jsii-diff looks for them only in types
 * that are marked `@subclassable`, but users can implement every interface.
 */

interface Member {
  readonly name: string;
  readonly abstract?: boolean;
  readonly optional?: boolean;
}

interface JsiiType {
  readonly name: string;
  readonly base?: string;
  readonly interfaces?: readonly string[];
  readonly properties?: readonly Member[];
  readonly methods?: readonly Member[];
  readonly kind: string;
}

/** The part of a `.jsii` file that matters here. */
export interface Assembly {
  readonly types: Readonly<Record<string, JsiiType>>;
}

export function compareAssemblies(before: Assembly, now: Assembly): readonly string[] {
  return Object.entries(before.types).flatMap(([fqn, { name }]) => {
    const known = listRequired(before, fqn);
    const added = new Set(listRequired(now, fqn).filter((member) => !known.includes(member)));
    return [...added].map((member) => `${name}.${member}: required, and new`);
  });
}

/** Lists the members that an implementation must supply. A base type from another library represents its members. */
function listRequired(assembly: Assembly, fqn: string): readonly string[] {
  const type = assembly.types[fqn];
  if (type === undefined) return [];
  const members = [...(type.properties ?? []), ...(type.methods ?? [])];
  const bases = type.kind === 'interface' ? (type.interfaces ?? []) : [];
  const inherited = [
    ...bases.flatMap((base) => (base in assembly.types ? listRequired(assembly, base) : [`(${base})`])),
    ...listRequired(assembly, type.base ?? ''),
  ];
  return [
    ...members.filter((member) => member.abstract && !member.optional).map(({ name }) => name),
    ...inherited.filter((name) => !members.some((member) => member.name === name)),
  ];
}
