/** Reads an emulator's XML responses. They are flat enough to need no parser. */

const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#34;': '"',
  '&#39;': "'",
  '&apos;': "'",
  '&#x27;': "'",
  '&amp;': '&',
};

/** Returns the content of the first element with that name. */
export function readElement(xml: string, element: string): string | undefined {
  return new RegExp(`<${element}>([^<]*)</${element}>`)
    .exec(xml)?.[1]
    ?.replace(/&[^;]+;/g, (entity) => ENTITIES[entity] ?? entity);
}
