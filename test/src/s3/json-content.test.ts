/** JSON content is written as the stack declares it, whatever its tokens resolve to. */
import { Aws, CfnResource, Duration, Fn, Lazy, Stack, Token } from 'aws-cdk-lib';
import { ObjectSource, OutputType, TypedCustomResource } from '../../../src';
import { receiveProperties, type Names } from '../sent';
import { aProvider, aStack, captureMessage } from '../support';

/** The JSON that the handler writes. */
function written(stack: Stack, value: unknown, names?: Names): string {
  const { text, json } = receiveProperties(stack, ObjectSource.json(value)._bind(stack).properties, names);
  return typeof text === 'string' ? text : JSON.stringify(json);
}
const values = (named: object): Names => ({ values: new Map(Object.entries(named)) });

describe('without tokens', () => {
  test.each<[string, unknown, string]>([
    ['null', null, 'null'],
    ['an empty string', '', '""'],
    ['empty list', [], '[]'],
    ['empty object', {}, '{}'],
    [
      'what CloudFormation would evaluate',
      { Ref: 'x', in: { 'Fn::GetAtt': ['a', 'b'] } },
      '{"Ref":"x","in":{"Fn::GetAtt":["a","b"]}}',
    ],
    ['variables of Fn::Sub', '${AWS::Region}', '"${AWS::Region}"'],
    ['own members named __proto__', JSON.parse('{"__proto__":1}'), '{"__proto__":1}'],
    ['members that are undefined', { a: undefined, b: 1 }, '{"b":1}'],
  ])('%s is serialized at synthesis', (_name, value, json) => {
    expect(written(aStack(), value)).toBe(json);
  });
});

describe('tokens', () => {
  test('in strings are escaped, and null, numbers and the order of fields are preserved', () => {
    const value = {
      url: `https://${Aws.REGION}/`,
      none: null,
      list: [Aws.REGION, 1, null],
      big: 1e15,
      small: 1e-7,
      on: false,
    };

    expect(written(aStack(), value, values({ 'AWS::Region': 'a"\\\nb' }))).toBe(
      '{"url":"https://a\\"\\\\\\nb/","none":null,"list":["a\\"\\\\\\nb",1,null],"big":1000000000000000,"small":1e-7,"on":false}',
    );
  });

  test('keep the type that the author gave them', () => {
    const stack = aStack();
    const resource = new CfnResource(stack, 'Thing', { type: 'Test::Thing' });
    const user = new TypedCustomResource(stack, 'User', {
      provider: aProvider(stack),
      resourceType: 'Custom::User',
      outputs: { tls: OutputType.BOOLEAN },
    });
    const value = {
      number: Token.asNumber(resource.getAtt('Port')),
      numberAsString: Token.asString(resource.getAtt('Port')),
      list: Token.asList(resource.getAtt('Hosts')),
      boolean: user.getAttBoolean('tls'),
      unknown: resource.getAtt('Map'),
    };

    expect(
      JSON.parse(
        written(
          stack,
          value,
          values({ 'Thing.Port': 5432, 'Thing.Hosts': ['a', 'b'], 'User.tls': 'true', 'Thing.Map': { a: 1 } }),
        ),
      ),
    ).toEqual({
      number: 5432,
      numberAsString: '5432',
      list: ['a', 'b'],
      boolean: true,
      unknown: { a: '1' },
    });
  });

  test('that stand for numbers become strings inside a string', () => {
    const stack = aStack();
    const port = Token.asNumber(new CfnResource(stack, 'Thing', { type: 'Test::Thing' }).getAtt('Port'));

    expect(written(stack, { port, url: `host:${port}` }, values({ 'Thing.Port': 5432 }))).toBe(
      '{"port":5432,"url":"host:5432"}',
    );
  });

  test('of a branch keep the types of the branch; AWS::NoValue omits the field', () => {
    const value = {
      a: Fn.conditionIf('Yes', { port: 5, on: true }, 'x'),
      b: Fn.conditionIf('No', 1, Aws.NO_VALUE),
      c: [Fn.conditionIf('No', 1, 2)],
      d: Aws.NO_VALUE,
    };

    expect(written(aStack(), value, { conditions: new Map([['Yes', true]]) })).toBe(
      '{"a":{"port":5,"on":true},"c":[2]}',
    );
  });

  test('that are lazy are read at synthesis', () => {
    const late: string[] = [];
    const stack = aStack();
    const source = ObjectSource.json({
      list: Lazy.list({ produce: () => late }),
      number: Lazy.number({ produce: () => late.length }),
      any: Lazy.any({ produce: () => ({ a: late }) }),
    });
    const { properties } = source._bind(stack);
    late.push('x', 'y');

    expect(receiveProperties(stack, properties).json).toEqual({ list: ['x', 'y'], number: 2, any: { a: ['x', 'y'] } });
  });

  test('that are dynamic references are escaped, too', () => {
    expect(ObjectSource.json({ a: 1, b: '{{resolve:ssm:name}}' })._bind(aStack()).properties).toHaveProperty('json');
  });
});

describe('an error names the path', () => {
  test.each<[string, unknown, RegExp]>([
    ['of a duration', { a: [1, { b: Duration.seconds(5) }] }, /^Stack: source\.a\[1\]\.b .*Duration.*toSeconds/],
    ['of a date', { at: new Date(0) }, /^Stack: source\.at .*Date.*toISOString/],
    ['of the whole value', Buffer.from('x'), /^Stack: source .*Buffer/],
    ['of a number that has lost digits', 2 ** 60, /^Stack: source .*1152921504606847000/],
    ['of a token in a field name', { a: { [Aws.REGION]: 1 } }, /^Stack: source\.a .*token/],
  ])('%s', (_name, value, pattern) => {
    expect(captureMessage(() => ObjectSource.json(value)._bind(aStack()))).toMatch(pattern);
  });
});
