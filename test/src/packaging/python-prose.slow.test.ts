/** Synthesis reads a Python handler's source without its comments and its prose. */
import * as path from 'node:path';
import { CfnParameter, Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as kit from '../../../src';
import { aFolder, anApp, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const method = (name: string): string => `@handler.${name}\ndef ${name}(*arguments): print("#1", 'it\\'s')\n`;
const define = (call: string, ...methods: string[]): string =>
  `from custom_resource_kit import *\nhandler = ${call}\n${methods.map(method).join('')}`;

interface Options {
  readonly totalTimeout?: Duration;
  readonly isMoved?: boolean;
}

/** The result lacks the function, whose asset has the comments, too. */
function synth(code: string, { totalTimeout, isMoved }: Options = {}) {
  const app = anApp();
  const handler = kit.ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code }), 'index.py'));
  const declare = (stack: Stack, removalPolicy?: RemovalPolicy) =>
    new kit.TypedCustomResource(stack, 'Thing', {
      provider: new kit.ResourceProvider(stack, 'Provider', { handler, totalTimeout }),
      resourceType: 'Custom::Thing',
      properties: {
        logGroup: 'a',
        ...(!isMoved && { key: new CfnParameter(stack, 'Key', { noEcho: true }).valueAsString }),
      },
      failsIfExists: true,
      removalPolicy,
    });

  const thing = declare(new Stack(app, 'Shop'));
  if (isMoved) declare(new Stack(app, 'Old'), RemovalPolicy.RETAIN);
  if (isMoved) kit.Things.of(thing).movedFrom({ stackName: 'Old' });

  const { messages, template } = app.synth().getStackByName('Shop');
  return {
    errors: messages.filter(({ level }) => level === 'error').map(({ entry }) => String(entry.data)),
    logicalIds: Object.keys(template.Resources),
    thing: template.Resources.Thing,
    announced: Object.keys(template.Metadata ?? {}),
  };
}

describe('no template changes', () => {
  const CODE = define('Handler()', 'apply');

  test.each([
    ['a comment', '# nothing to delete'],
    ['a comment with a quote', "# it's all\n# that we delete, isn't it?"],
    ['a comment with a line separator', '# nothing\u2028to delete'],
    ['a docstring', '"""To clean up, add:\n\n@handler.delete\n@handler.poll\n"""'],
    ['a docstring with escaped quotes', "'''\\''' delete '''"],
    ['a message', 'print("nothing to delete")'],
    ['a message of two lines, with CRLF', 'print("nothing to \\\r\ndelete")'],
    ['a long string', `PAGE = """${'nothing to delete\\n'.repeat(300_000)}"""`],
  ])('for %s that says "delete"', (_, prose) => {
    expect(synth(`${prose}\n${CODE}`)).toEqual(synth(CODE));
  });

  test('for a comment that names our module', () => {
    const plain = 'def handler(event, context): pass\n';

    expect(synth(`# This needs no custom_resource_kit.\n${plain}`)).toEqual(synth(plain));
  });

  test('for a comment that ends with a parenthesis, in a move', () => {
    const named = (comment: string): string =>
      define(`NamedHandler(\n  dict,${comment}\n  has_mark=False,\n)`, 'find', 'apply', 'delete');

    const moved = synth(named('  # the name (unique)'), { isMoved: true });

    expect(moved).toEqual(synth(named(''), { isMoved: true }));
    expect(moved.thing.DeletionPolicy).toBe('Retain');
  });
});

test.each([
  ['after a string with a hash', 'print("#"); handler.delete(print)'],
  ['in a string that names the method', "getattr(handler, 'delete')(print)"],
])('a delete %s keeps the guard', (_, code) => {
  expect(synth(`${define('Handler()', 'apply')}${code}`).logicalIds.join()).toContain('RenameGuard');
});

test.each([
  ["[\n  'log_group',  # not 'days' (those change in place)\n]", ['Thing-is-replaced-if-logGroup-changes']],
  ['("logGroup", "days")', ['Thing-is-replaced-if-logGroup-changes', 'Thing-is-replaced-if-days-changes']],
  ["'all'", ['Thing-is-replaced-if-anything-changes']],
  ['["days"] if STRICT else []', []],
  ['["days"] + MORE', []],
  ['NAMES', []],
])('cdk diff shows replace_on=%s as %j', (value, announced) => {
  expect(synth(define(`Handler(replace_on=${value})`, 'apply', 'delete')).announced).toEqual(announced);
});

test('poll is an error until the provider has a totalTimeout', () => {
  const code = define('Handler()', 'apply', 'poll');

  expect(synth(code).errors).toEqual([expect.stringContaining('has a poll method, which requires totalTimeout')]);
  expect(synth(code, { totalTimeout: Duration.minutes(30) }).errors.join()).not.toContain('totalTimeout');
});
