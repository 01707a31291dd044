/**
 * Warns if the provider's code cannot handle a resource. New code alone sends no request, and only `delete` may need
 * `poll`, so such a stack can deploy, and then fail to be deleted.
 */
import { IConstruct } from 'constructs';
import { DefinedHandler } from '../../packaging/node/findings';
import { findKnownHandlers } from '../../packaging/node/known-handlers';
import { LACKS_TOTAL_TIMEOUT } from '../../packaging/shared/handler-context';
import { spellNames } from '../../private/checks';
import { isInSelectedStack } from '../../private/selected-stacks';
import { addWarning } from '../../private/warnings';

export function warnOfUnfitHandler(resource: IConstruct, provider: IConstruct, resourceType: string): void {
  if (!isInSelectedStack(resource)) return;

  const [problem, ...others] = findKnownHandlers(provider).map((handlers) => findProblem(handlers, resourceType));
  // An environment variable may choose the handlers or their types.
  if (problem === undefined || others.some((other) => other !== problem)) return;

  addWarning(resource, 'handler', `In ${provider.node.path}, ${problem}`);
}

function findProblem(handlers: readonly DefinedHandler[], resourceType: string): string | undefined {
  // There are none if the export is a wrapper, which may send a request anywhere.
  const exported = handlers.filter(({ isExported, isCombined }) => isExported || isCombined);
  const types = exported.map((handler) => handler.resourceType);
  if (exported.length === 0 || types.includes(undefined)) return undefined;

  const own = exported.find((handler) => handler.resourceType === resourceType);
  if (own === undefined) {
    return (
      `the exported handler serves ${types.join(' and ')}, but not ${resourceType}. Use the provider of that type, or ` +
      'pass its handler to defineHandlers until its resources are deleted. If the value of an environment variable ' +
      'chooses the handler, this may not apply.'
    );
  }

  // The load itself reports this for a single handler.
  if (!own.isCombined || !own.lacksTotalTimeout) return undefined;
  return `the handler of ${resourceType} ${spellNames(LACKS_TOTAL_TIMEOUT)}`;
}
