/** A difference that an upgrade from the last release makes on purpose. The changelog has a step for each. */
export interface Intended {
  /** As compare.ts prints it, such as `website/Website.template.json Resources.Site.Properties.prefix`, or a pattern. */
  readonly place: string | RegExp;
  readonly reason: string;
}

export const INTENDED: readonly Intended[] = [];
