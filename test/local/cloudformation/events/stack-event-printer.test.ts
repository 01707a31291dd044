import { StackEvent } from '../../../../local/cloudformation/events/stack-event';
import { renderEvents, StackEventPrinter } from '../../../../local/cloudformation/events/stack-event-printer';
import { NOTHING_CREATED } from '../../../../src/wire';
import { aTemplate, aThing, ScriptedCloud } from '../../support/scripted-cloud';

function anEvent(seconds: number, overrides: Partial<StackEvent>): StackEvent {
  return {
    timestamp: new Date(Date.UTC(2026, 0, 1, 12, 0, 0) + seconds * 1000),
    stackName: 'Demo',
    stackId: 'arn:stack',
    logicalId: 'Thing',
    type: 'Custom::Thing',
    status: 'CREATE_IN_PROGRESS',
    ...overrides,
  };
}

const EVENTS = [
  anEvent(0, {}),
  anEvent(1, { physicalId: 'thing-1', reason: 'Resource creation Initiated' }),
  anEvent(2.25, { status: 'CREATE_FAILED', reason: 'first line\nsecond line' }),
  anEvent(3, { logicalId: 'Demo', type: 'AWS::CloudFormation::Stack', status: 'ROLLBACK_COMPLETE' }),
];

test('prints the time, status, type, logical ID and duration, with the reason below', () => {
  expect(renderEvents(EVENTS)).toBe(
    [
      '12:00:00 | CREATE_IN_PROGRESS           | Custom::Thing                | Thing',
      '12:00:01 | CREATE_IN_PROGRESS           | Custom::Thing                | Thing',
      '           Resource creation Initiated',
      '12:00:02 | CREATE_FAILED                | Custom::Thing                | Thing (2.3 s)',
      '           first line',
      '           second line',
      '12:00:03 | ROLLBACK_COMPLETE            | AWS::CloudFormation::Stack   | Demo',
      '',
    ].join('\n'),
  );
});

test('without `verbose`, prints only results of custom resources, failures and the start of a rollback', () => {
  const lines: string[] = [];
  const printer = new StackEventPrinter({ write: (output) => lines.push(output) });
  const rollback = anEvent(3, {
    logicalId: 'Demo',
    type: 'AWS::CloudFormation::Stack',
    status: 'ROLLBACK_IN_PROGRESS',
  });
  const role = anEvent(4, { logicalId: 'Role', type: 'AWS::IAM::Role', status: 'DELETE_COMPLETE' });
  for (const event of [...EVENTS, rollback, role, anEvent(5, { status: 'DELETE_COMPLETE' })]) printer.print(event);

  expect(lines.map((line) => line.split(/ *\| /)[1])).toEqual([
    'CREATE_FAILED',
    'ROLLBACK_IN_PROGRESS',
    'DELETE_COMPLETE',
  ]);
});

describe('a Delete', () => {
  const printLast = (...events: Partial<StackEvent>[]): string | undefined =>
    renderEvents(
      events.map((event) => anEvent(0, event)),
      { verbose: false },
    )
      .trimEnd()
      .split('\n')
      .at(-1)
      ?.trim();

  test.each<[string, Partial<StackEvent>, string]>([
    ['names its thing', { physicalId: 'bob~~0c4d9f12' }, 'physical ID "bob"'],
    ['that fails names its thing', { status: 'DELETE_FAILED', physicalId: 'bob', reason: 'no' }, 'physical ID "bob"'],
    [
      'after a failed Create shows no placeholder',
      { physicalId: NOTHING_CREATED },
      'no physical ID, because its Create failed',
    ],
    [
      'that is skipped names what is retained, whatever its type',
      { status: 'DELETE_SKIPPED', type: 'AWS::S3::Bucket', physicalId: 'invoices' },
      'retained "invoices"',
    ],
  ])('%s', (_, event, line) => {
    expect(printLast({ status: 'DELETE_COMPLETE', ...event })).toBe(line);
  });

  test.each([
    ['bob~~0c4d9f12', 'ann~~11111111', 'physical ID "bob" (the resource now has "ann")'],
    ['bob~~0c4d9f12', 'bob~~11111111', 'physical ID "bob~~0c4d9f12" (the resource now has "bob~~11111111")'],
  ])('of %s in a cleanup also names %s, which stays', (deleted, kept, line) => {
    expect(
      printLast({ status: 'UPDATE_COMPLETE', physicalId: kept }, { status: 'DELETE_COMPLETE', physicalId: deleted }),
    ).toBe(line);
  });
});

describe('colors', () => {
  const noColor = process.env.NO_COLOR;
  beforeEach(() => {
    delete process.env.NO_COLOR;
  });
  afterEach(() => {
    if (noColor === undefined) delete process.env.NO_COLOR;
    else process.env.NO_COLOR = noColor;
  });

  function printed(isTTY: boolean): string {
    let output = '';
    const printer = new StackEventPrinter(
      {
        isTTY,
        write: (more) => {
          output += more;
        },
      },
      { verbose: true },
    );
    for (const event of EVENTS) printer.print(event);
    return output;
  }

  test('are used on a terminal: red for failures, yellow for rollbacks, blue for progress', () => {
    const output = printed(true);
    expect(output).toContain('\u001b[31mCREATE_FAILED               \u001b[39m');
    expect(output).toContain('\u001b[33mROLLBACK_COMPLETE           \u001b[39m');
    expect(output).toContain('\u001b[34mCREATE_IN_PROGRESS          \u001b[39m');
  });

  test('are not used outside a terminal, or with NO_COLOR', () => {
    expect(printed(false)).toBe(renderEvents(EVENTS));
    process.env.NO_COLOR = '1';
    expect(printed(true)).toBe(renderEvents(EVENTS));
  });
});

describe('a rollback', () => {
  /** Formats each line of a custom resource as `LogicalId STATUS`, with its mark. */
  const listLines = ({ events }: ScriptedCloud): readonly string[] =>
    [...renderEvents(events, { verbose: false }).matchAll(/\| (\w+) +\| Custom::Thing +\| (\w+) \(.* s\)(.*)/g)].map(
      ([, status, logicalId, mark]) => `${logicalId} ${status}${mark}`,
    );

  test('marks the lines of its resources, also in its cleanup, and those of no other deployment', async () => {
    const cloud = new ScriptedCloud();
    await cloud.deploy(aTemplate({ Seats: 10 }));
    cloud.forcesRollback = true;
    await cloud.deploy(aTemplate({ Seats: 20 }, { Added: aThing({}, { DependsOn: 'Thing' }) }));
    await cloud.destroy();

    expect(listLines(cloud)).toEqual([
      'Thing CREATE_COMPLETE',
      'Thing UPDATE_COMPLETE',
      'Added CREATE_COMPLETE',
      'Thing UPDATE_COMPLETE [rollback]',
      'Added DELETE_COMPLETE [rollback]',
      'Thing DELETE_COMPLETE',
    ]);
  });

  test('marks the resources of a nested stack that it deletes', async () => {
    const cloud = new ScriptedCloud();
    const Child = { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://assets/child.json' } };
    const template = { Resources: { First: aThing(), Child: { ...Child, DependsOn: 'First' } } };
    cloud.forcesRollback = true;

    await cloud.deploy(template, {}, 'Demo', {}, { child: aTemplate() });

    expect(listLines(cloud).slice(2)).toEqual(['Thing DELETE_COMPLETE [rollback]', 'First DELETE_COMPLETE [rollback]']);
  });
});
