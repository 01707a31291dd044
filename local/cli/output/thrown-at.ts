/** Adds the place where the author's code threw to the reason of a failure. */
import { THROWN_AT } from '../../../lambda/shared/phrases';

/** After a crash, the responder names places in the bundle and in Lambda's runtime, because it has no source map. */
export const RESPONDERS_PLACE = new RegExp(String.raw` ${THROWN_AT} .*?\d\)?\.(?= |$)`);

export function addPlace(reason: string, thrownAt: string): string {
  const rest = reason.replace(RESPONDERS_PLACE, '');
  return hasPlace(rest, thrownAt) ? rest : `${rest}\n${THROWN_AT} ${thrownAt}.`;
}

/** The reasons of the Python module and of aws-cdk-lib's `Provider` may have the line already. */
export function hasPlace(reason: string, thrownAt: string): boolean {
  return reason.includes(/[^/( ]+:\d+/.exec(thrownAt)?.[0] ?? thrownAt);
}
