import { resolveParameters } from '../../../../local/cloudformation/template/parameters';
import { parseTemplate } from '../../../../local/cloudformation/template/template';

function values(
  parameters: Record<string, unknown>,
  given: Record<string, string> = {},
  ssm?: ReadonlyMap<string, string>,
): Record<string, unknown> {
  const template = parseTemplate({ Parameters: parameters, Resources: { Thing: { Type: 'Custom::Thing' } } });
  return Object.fromEntries(resolveParameters(template.parameters, given, ssm));
}

test('given values override defaults, numbers become strings, and list types become lists', () => {
  expect(
    values(
      {
        Given: { Type: 'String', Default: 'x' },
        Default: { Type: 'Number', Default: 5 },
        List: { Type: 'CommaDelimitedList', Default: 'a, b,c' },
        Subnets: { Type: 'List<AWS::EC2::Subnet::Id>', Default: '' },
      },
      { Given: 'y' },
    ),
  ).toEqual({ Given: 'y', Default: '5', List: ['a', 'b', 'c'], Subnets: [] });
});

test('an SSM parameter resolves to its value, or to a dynamic reference if the value is unknown', () => {
  const ssm = new Map([
    ['/aws/service/ami', 'ami-1'],
    ['/names', 'a, b'],
  ]);
  expect(
    values(
      {
        Ami: { Type: 'AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>', Default: '/aws/service/ami' },
        Names: { Type: 'AWS::SSM::Parameter::Value<List<String>>', Default: '/names' },
        Later: { Type: 'AWS::SSM::Parameter::Value<String>', Default: '/later' },
      },
      {},
      ssm,
    ),
  ).toEqual({ Ami: 'ami-1', Names: ['a', 'b'], Later: '{{resolve:ssm:/later}}' });
});

test.each<[string, Record<string, unknown>, Record<string, string>, string]>([
  ['a missing value', { A: { Type: 'String' }, B: { Type: 'String' } }, {}, 'Parameters: [A, B] must have values'],
  [
    'an unknown parameter',
    { A: { Type: 'String' } },
    { A: 'x', C: 'y' },
    'Parameters: [C] do not exist in the template',
  ],
  [
    'a value that is not allowed',
    { A: { Type: 'String', AllowedValues: ['x'] } },
    { A: 'y' },
    "[/Parameters/A] Parameter 'A' must be one of AllowedValues",
  ],
])('%s is rejected', (_, parameters, given, message) => {
  expect(() => values(parameters, given)).toThrow(message);
});
