/**
 * Picks the outputs from a response, including those that take a field from every entry of a list.
 *
 * | for a path with `*`, the response            | in a deployment           | in a rollback               |
 * |----------------------------------------------|---------------------------|-----------------------------|
 * | omits the list of a lookup's results         | an empty list             | the same                    |
 * | has no list there for any other reason       | no output                 | the same                    |
 * | has an entry without a scalar at that path   | fails                     | no output, with a warning   |
 * | announces a further page                     | the entries of every page | the same                    |
 * | announces pages that cannot all be added     | fails                     | this page, with a warning   |
 */
import { findPageField } from './pages';
import { readFurtherPages } from './paginator';
import { decodePolicies } from './policies';
import { loadService } from './sdk';
import { describeCall, type Run } from './send';
import type { FailedWork } from './update/forgiveness';
import { MAX_RESPONSE_BYTES } from '../../src/wire';
import { isListPath, isLookup, toAttributeName, type SentCall } from '../../src/wire/aws-call';
import { findEveryField, findFields } from '../shared/aws/fields';
import { pickFields, toOutput } from '../shared/aws/response';
import { flatten } from '../shared/protocol/flatten';
import { formatError } from '../shared/reason';
import { countJsonBytes, isPlain } from '../shared/values';

/** A run that can find out whether a failure is forgiven. */
export interface OutputRun extends Run {
  /** The size of the request's IDs, which the response to CloudFormation repeats. */
  readonly idBytes: number;
  forgives(work: FailedWork): Promise<boolean>;
}

type Outputs = Record<string, unknown>;

/** A list whose response announces a further page. */
interface PagedList {
  readonly path: string;
  /** Those of the first page. */
  readonly fields: readonly unknown[];
}

/** What the response to CloudFormation needs beside IDs and outputs, rounded up: mostly the names of its fields. */
const ENVELOPE_BYTES = 300;

/** Returns the outputs by the name of their attribute, and leaves out those that the response lacks. */
export async function pickOutputs(
  call: SentCall,
  received: unknown,
  paths: readonly string[],
  run: OutputRun,
): Promise<Outputs> {
  const response = decodePolicies(call, received);
  const outputs = pickFields(
    response,
    paths.filter((path) => !isListPath(path)),
  );

  const pagedLists: PagedList[] = [];
  for (const path of paths.filter(isListPath)) {
    const fields = findEveryField(response, path) ?? (omitsEmptyList(call, response, path) ? [] : undefined);
    if (fields === undefined) continue;

    const problem = findEntryProblem(fields);
    if (problem !== undefined) {
      await failUnlessInRollback(`The output ${path} of ${describeCall(call)} is incomplete, because ${problem}.`, run);
      outputs[toAttributeName(path)] = undefined;
      continue;
    }

    outputs[toAttributeName(path)] = fields.map(toOutput);
    if (findPageField(response, path) !== undefined) pagedLists.push({ path, fields });
  }

  const [paged] = pagedLists;
  if (paged === undefined) return outputs;

  try {
    expectPageable(call, pagedLists);
    return await addPages(outputs, pagedLists, readFurtherPages(call, received, paged.path, run), run);
  } catch (error) {
    const cause = `${findPageField(response, paged.path)} announces a further page`;
    const message = `The output ${paged.path} of ${describeCall(call)} is incomplete, because ${cause}.`;
    await failUnlessInRollback(`${message} ${formatError(error)}`, run);
    return outputs;
  }
}

async function failUnlessInRollback(message: string, run: OutputRun): Promise<void> {
  if (!(await run.forgives({ failed: 'part-of-response' }))) throw new Error(message);
  run.log.warn(message);
}

function expectPageable(call: SentCall, lists: readonly PagedList[]): void {
  if (!isLookup(call)) {
    throw new Error('The call may change something, so it is not repeated. Raise its page size, or write a handler.');
  }
  // On each page, the index would select another entry.
  const indexed = lists.find(({ path }) => listNamesBeforeStar(path).some((name) => /^\d+$/.test(name)));
  if (indexed !== undefined) {
    throw new Error(`An index selects from one page only. Replace it with * in ${indexed.path}.`);
  }
}

/** Returns a copy of the outputs, in which each list also has the entries of these pages. */
async function addPages(
  firstOutputs: Readonly<Outputs>,
  firstLists: readonly PagedList[],
  pages: AsyncIterable<unknown>,
  run: OutputRun,
): Promise<Outputs> {
  const outputs: Outputs = { ...firstOutputs };
  const lists = firstLists.map(({ path, fields }) => ({ path, fields: [...fields] }));

  for await (const page of pages) {
    for (const { path, fields } of lists) {
      fields.push(...(findEveryField(page, path) ?? []));
      const problem = findEntryProblem(fields);
      if (problem !== undefined) throw new Error(`In ${path}, ${problem}.`);
      outputs[toAttributeName(path)] = fields.map(toOutput);
    }
    expectRoom(outputs, run);
  }

  return outputs;
}

/** The runtime checks the size, too, but by then a rollback can no longer fall back to the first page. */
function expectRoom(outputs: Outputs, run: OutputRun): void {
  const room = MAX_RESPONSE_BYTES - ENVELOPE_BYTES - run.idBytes - countJsonBytes(run.id);
  if (countJsonBytes(flatten(outputs)) <= room) return;
  throw new Error(
    `The outputs exceed the ${room} bytes that CloudFormation's response has room for. Filter the call, select a ` +
      'shorter field, or write a handler.',
  );
}

/**
 * Many APIs leave out an empty list of results, as S3 does with `Contents`, and CloudFront with `Items`. A change may
 * have other reasons to omit one. So may a nested list, which can be optional, or another member of a union.
 */
function omitsEmptyList(call: SentCall, response: unknown, path: string): boolean {
  const names = listNamesBeforeStar(path);
  const list = names.join('.');
  // `pickFields` throws for a response that was too large to read.
  if (list in pickFields(response, [list])) return false;
  const [quantity] = findFields(response, [...names.slice(0, -1), 'Quantity'].join('.'));
  if (names.length > 1 && quantity !== 0) return false;
  return isLookup(call) && loadService(call.service).findField(call.action, list).type === 'list';
}

function findEntryProblem(fields: readonly unknown[]): string | undefined {
  const index = fields.findIndex((field) => field === undefined || Array.isArray(field) || isPlain(field));
  if (index < 0) return undefined;
  return fields[index] === undefined
    ? `entry ${index} lacks the field. Correct the path, or filter the call so that every entry has it`
    : `entry ${index} is a list or an object. Append .* or the name of a field to the path`;
}

function listNamesBeforeStar(path: string): string[] {
  const parts = path.split('.');
  return parts.slice(0, parts.indexOf('*'));
}
