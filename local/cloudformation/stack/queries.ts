/**
 * Responds to what functions ask CloudFormation about a local stack, in the XML of its API.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_Operations.html
 */
import { StackState } from './stack-state';
import { toRecord } from '../../../lambda/shared/values';
import { LOCAL_STATUS_REASON } from '../../../src/wire/deploy-task';
import { escapeXml } from '../../store/s3-error';

/** @returns undefined for any other action, and for a stack that is not local */
export function respondToQuery(query: URLSearchParams, stacks: readonly StackState[]): string | undefined {
  const [action, asked] = [query.get('Action'), query.get('StackName') ?? ''];
  // CloudFormation also takes a stack's ID: `arn:…:stack/<name>/<uuid>`.
  const [, name = asked, uuid] = asked.split('/');
  // The CLI's `check` sends a stack's ID with another name.
  const stack =
    stacks.find(({ stackName }) => stackName === name) ?? stacks.find(({ stackId }) => stackId.endsWith(`/${uuid}`));
  const result = stack && buildResult(action, stack, stacks);
  return result && `<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`;
}

function buildResult(action: string | null, stack: StackState, stacks: readonly StackState[]): string | undefined {
  switch (action) {
    case 'DescribeStacks':
      return describeStack(stack, stacks);
    case 'DescribeStackEvents':
      return describeEvents(stack);
    case 'ListStackResources':
      return listResources(stack);
    case 'GetTemplate':
      return formatTemplate(stack);
    default:
      return undefined;
  }
}

function describeStack(stack: StackState, stacks: readonly StackState[]): string {
  const { stackName: StackName, stackId: StackId, status: StackStatus, parentId: ParentId } = stack;
  const findRoot = (id: string): string => {
    const parentId = stacks.find(({ stackId }) => stackId === id)?.parentId;
    return parentId === undefined ? id : findRoot(parentId);
  };
  const RootId = ParentId && findRoot(ParentId);

  const outputs = [...stack.outputs].map(([OutputKey, { value }]) => ({ OutputKey, OutputValue: value }));
  const elements = formatElements({
    StackName,
    StackId,
    StackStatus,
    StackStatusReason: LOCAL_STATUS_REASON,
    ParentId,
    RootId,
  });
  const lists = formatList('Outputs', outputs) + formatList('Parameters', listParameters(stack));
  return `<Stacks><member>${elements}${lists}</member></Stacks>`;
}

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/parameters-section-structure.html (NoEcho) */
function listParameters({ plan: { template, parameters } }: StackState): Elements[] {
  const isHidden = (name: string): boolean =>
    String(toRecord(toRecord(template.source.Parameters)[name]).NoEcho) === 'true';
  return [...parameters].map(([ParameterKey, value]) => ({
    ParameterKey,
    ParameterValue: isHidden(ParameterKey) ? '****' : String(value),
  }));
}

/**
 * CloudFormation returns `?` for each character beyond ASCII.
 *
 * https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/814
 */
function formatTemplate({ plan }: StackState): string {
  return formatElements({ TemplateBody: JSON.stringify(plan.template.source).replace(/\P{ASCII}/gu, '?') });
}

function describeEvents({ stackName, stackId, recentEvents = [] }: StackState): string {
  return formatList(
    'StackEvents',
    recentEvents
      .map(({ time, logicalId, physicalId, type, status }) => ({
        StackName: stackName,
        StackId: stackId,
        Timestamp: new Date(time).toISOString(),
        LogicalResourceId: logicalId,
        PhysicalResourceId: physicalId,
        ResourceType: type,
        ResourceStatus: status,
      }))
      .reverse(),
  );
}

/** A resource that an update removes stays in the list until the cleanup is over. */
function listResources({ resources, update, recentEvents = [] }: StackState): string {
  const listed = new Map([...(update?.before ?? []), ...resources]);
  const statuses = new Map(recentEvents.map((event) => [`${event.logicalId}/${event.physicalId}`, event.status]));

  return formatList(
    'StackResourceSummaries',
    [...listed.values()].map(({ logicalId, physicalId, type }) => ({
      LogicalResourceId: logicalId,
      PhysicalResourceId: physicalId,
      ResourceType: type,
      ResourceStatus: statuses.get(`${logicalId}/${physicalId}`),
    })),
  );
}

type Elements = Readonly<Record<string, string | undefined>>;

function formatElements(elements: Elements): string {
  return Object.entries(elements)
    .map(([name, value]) => (value === undefined ? '' : `<${name}>${escapeXml(value)}</${name}>`))
    .join('');
}

function formatList(name: string, members: readonly Elements[]): string {
  const items = members.map((member) => `<member>${formatElements(member)}</member>`);
  return `<${name}>${items.join('')}</${name}>`;
}
