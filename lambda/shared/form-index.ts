/**
 * Finds any number of secrets in one pass over a text. python/custom_resource_kit/_secrets.py does the same.
 *
 * It forgets none, because a handler may fetch a secret once, and keep it in a variable of its module.
 */
import { MIN_SECRET_LENGTH } from './secret-forms';

export class FormIndex {
  readonly #forms = new Set<string>();
  /** The lengths of the forms, by their first characters. */
  readonly #lengths = new Map<string, Set<number>>();
  /** The first character of each form, which rules out most positions quickly. */
  readonly #initials = new Set<number>();

  add(forms: readonly string[]): void {
    for (const form of forms) {
      const start = form.slice(0, MIN_SECRET_LENGTH);
      this.#forms.add(form);
      this.#initials.add(form.charCodeAt(0));
      this.#lengths.set(start, (this.#lengths.get(start) ?? new Set<number>()).add(form.length));
    }
  }

  /** Lists every occurrence, also those that overlap. */
  find(text: string): Occurrence[] {
    const found: Occurrence[] = [];
    for (let at = 0; at < text.length; at += 1) {
      if (!this.#initials.has(text.charCodeAt(at))) continue;
      for (const length of this.#lengths.get(text.slice(at, at + MIN_SECRET_LENGTH)) ?? []) {
        const form = text.slice(at, at + length);
        if (this.#forms.has(form)) found.push({ at, form });
      }
    }
    return found;
  }
}

export interface Occurrence {
  readonly at: number;
  readonly form: string;
}

/** Occurrences that overlap get one mask, so that no part of either remains. */
export function replaceOccurrences(text: string, found: Occurrence[], chooseMask = (_: Occurrence) => '***'): string {
  let [shown, end] = ['', 0];
  for (const one of found.sort((a, b) => a.at - b.at || b.form.length - a.form.length)) {
    if (one.at >= end) shown += text.slice(end, one.at) + chooseMask(one);
    end = Math.max(end, one.at + one.form.length);
  }
  return shown + text.slice(end);
}
