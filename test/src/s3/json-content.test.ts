/** JSON as the content of an object: what is written is what the stack says, whatever its tokens become. */
import { Aws, CfnResource, Duration, Fn, Lazy, Stack, Token } from 'aws-cdk-lib';
import { ObjectSource, OutputType, TypedCustomResource } from '../../../src';
import { received, type Names } from '../sent';
import { aProvider, aStack, messageOf } from '../support';

/** The JSON that the handler writes. */
function written(stack: Stack, value: unknown, names?: Names): string {
  const { text, json } = received(stack, ObjectSource.json(value)._bind(stack).properties, names);
  return typeof text === 'string' ? text : JSON.stringify(json);
}
const values = (named: object): Names => ({ values: new Map(Object.entries(named)) });

describe('without tokens', () => {
  test.each<[string, unknown, string]>([
    ['null', null, 'null'],
    ['empty text', '', '""'],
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
  ])('%s stand as JSON text', (_name, value, json) => {
    expect(written(aStack(), value)).toBe(json);
  });
});

describe('tokens', () => {
  test('in text are escaped, whatever they become; null, numbers and the order of members stay', () => {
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
      numberAsText: Token.asString(resource.getAtt('Port')),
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
      numberAsText: '5432',
      list: ['a', 'b'],
      boolean: true,
      unknown: { a: '1' },
    });
  });

  test('that stand for numbers are text inside of text', () => {
    const stack = aStack();
    const port = Token.asNumber(new CfnResource(stack, 'Thing', { type: 'Test::Thing' }).getAtt('Port'));

    expect(written(stack, { port, url: `host:${port}` }, values({ 'Thing.Port': 5432 }))).toBe(
      '{"port":5432,"url":"host:5432"}',
    );
  });

  test('of a branch keep the types of the branch; AWS::NoValue leaves the member out', () => {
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

    expect(received(stack, properties).json).toEqual({ list: ['x', 'y'], number: 2, any: { a: ['x', 'y'] } });
  });

  test('a text that CloudFormation looks up may become anything, too', () => {
    expect(ObjectSource.json({ a: 1, b: '{{resolve:ssm:name}}' })._bind(aStack()).properties).toHaveProperty('json');
  });
});

describe('an error names the place', () => {
  const allowed = 'must be a string, number, boolean, list, plain object or token';
  test.each<[string, unknown, string]>([
    [
      'of a duration',
      { a: [1, { b: Duration.seconds(5) }] },
      `source.a[1].b ${allowed}, got a Duration; pass .toSeconds()`,
    ],
    [
      'of a date',
      { at: new Date(0) },
      `source.at ${allowed}, got a Date; pass .toISOString(), and in a contract expect that string`,
    ],
    ['of the whole', Buffer.from('x'), `source ${allowed}, got a Buffer; pass it as base64 text`],
    [
      'of a number that has lost digits',
      2 ** 60,
      `source ${allowed}, got 1152921504606847000, which has lost digits; pass it as a string`,
    ],
    [
      'of a token in the name of a member',
      { a: { [Aws.REGION]: 1 } },
      'source.a must have literal keys, got a token as key; put the value in a member instead',
    ],
  ])('%s', (_name, value, message) => {
    expect(messageOf(() => ObjectSource.json(value)._bind(aStack()))).toBe(`Stack: ${message}`);
  });
});
