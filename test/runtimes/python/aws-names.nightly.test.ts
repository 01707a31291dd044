/** `AwsCall` accepts every name that boto3 and the AWS CLI derive from botocore's service models. */
import { execFileSync } from 'node:child_process';
import { PYTHON } from './support';
import { joinWords, normalizeAction, normalizeService } from '../../../src/aws-call/model/names';
import { findIamActions, SERVICES } from '../../../src/aws-call/private/iam-actions';

const LIST_NAMES = `
import gzip, json, pathlib, botocore
from botocore import xform_name

def load(folder, name):
    for file in folder.glob(name + '.json*'):
        return json.loads(gzip.decompress(file.read_bytes()) if file.suffix == '.gz' else file.read_bytes())
    return {}

def spell(names):
    return [[name, xform_name(name), xform_name(name, '-')] for name in names]

def describe(service):
    newest = max(service.iterdir())
    model, waiters = load(newest, 'service-2'), load(newest, 'waiters-2').get('waiters', [])
    return dict(name=service.name, id=model['metadata']['serviceId'], operations=spell(model['operations']), waiters=spell(waiters))

data = pathlib.Path(botocore.__file__).parent / 'data'
print(json.dumps([describe(service) for service in data.iterdir() if service.is_dir()]))
`;

/** A name in the API reference, followed by those in boto3 and the AWS CLI. */
type Spellings = readonly [string, ...string[]];

interface Service {
  readonly name: string;
  readonly id: string;
  readonly operations: readonly Spellings[];
  readonly waiters: readonly Spellings[];
}

const output = execFileSync(PYTHON, ['-c', LIST_NAMES], { encoding: 'utf8', maxBuffer: 2 ** 26 });
const services: readonly Service[] = JSON.parse(output);

/** The SDK for JavaScript names a client after the model's service ID. */
const toClient = ({ id }: Service): string => id.toLowerCase().replaceAll(' ', '-');

/** IAM and the lookups in the SDK ignore case. */
const isSame = (one: unknown, other: unknown): boolean => String(one).toLowerCase() === String(other).toLowerCase();

test("boto3's name of each service means its client", () => {
  const known = services.filter((service) => SERVICES.has(toClient(service)));

  expect(known.length).toBeGreaterThan(400);
  expect(known.map(({ name }) => normalizeService(name))).toEqual(known.map(toClient));
});

test('each spelling of an operation means that operation, and gets its IAM actions', () => {
  const wrong = services.flatMap((service) =>
    service.operations.flatMap(([name, ...spellings]) => {
      const client = toClient(service);
      const [action = '', ...others] = spellings.map((spelling) => normalizeAction(client, spelling));
      const isRight =
        [action, ...others].every((one) => isSame(one, name)) &&
        isSame(findIamActions(client, action), findIamActions(client, name));
      return isRight ? [] : [`${service.name} ${spellings}`];
    }),
  );

  expect(wrong).toEqual([]);
});

test('each spelling of a waiter means that waiter', () => {
  const waiters = services.flatMap((service) => service.waiters);

  expect(waiters.length).toBeGreaterThan(300);
  expect(waiters.filter(([name, ...spellings]) => spellings.some((one) => !isSame(joinWords(one), name)))).toEqual([]);
});
