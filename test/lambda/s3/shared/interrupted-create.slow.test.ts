import { UNKNOWN } from '../../../../src/wire';
import type { S3Error } from '../../../support/fakes/s3';
import { aRelease, Resource, s3, site, SUCCESS, useServers } from '../folder/function';

useServers();

const FILES = { 'index.html': 'hello' };
const ROLLBACK = 'ROLLBACK_IN_PROGRESS';

const inRegion = (region: string) => ({ 'x-amz-bucket-region': region });
const REDIRECT = { status: 301, code: 'PermanentRedirect', headers: inRegion('us-west-2') };
const WRONG_SIGNATURE = { status: 400, code: 'AuthorizationHeaderMalformed', headers: inRegion('us-west-2') };
const DENIAL = { status: 403, code: 'AccessDenied', message: 'with an explicit deny in a resource-based policy' };

/** @param pattern matches the method and the path, such as `HEAD site/web/index.html` */
function reject(pattern: RegExp, error: S3Error): void {
  s3.reject = (request) => (pattern.test(request) ? error : undefined);
}

describe.each([
  ['Folder', () => aRelease(FILES)],
  ['Object', () => ({ bucketName: 'site', key: 'web/index.html', text: 'hello' })],
] as const)('the Delete of a Bucket%s', (type, aProperties) => {
  async function create(more: object = {}): Promise<Resource> {
    const resource = new Resource('Site', type);
    await resource.create({ ...aProperties(), ...more });
    return resource;
  }

  /** CloudFormation has not received the Create's response, so it lacks the ID. */
  const interruptCreate = async (more?: object) => Object.assign(await create(more), { id: UNKNOWN });

  test.each([REDIRECT, WRONG_SIGNATURE])(
    'succeeds after an interrupted Create in the wrong region: $code',
    async (error) => {
      reject(/ site/, error);
      const resource = await interruptCreate();

      expect(await resource.delete(ROLLBACK)).toMatchObject(SUCCESS);
    },
  );

  test.each<[string, S3Error, object]>([
    ['a temporary redirect', { ...REDIRECT, status: 307, code: 'TemporaryRedirect' }, {}],
    ["an error in the function's region", { status: 400, code: 'ExpiredToken', headers: inRegion('eu-west-1') }, {}],
    [
      'an error in the region that the app has set',
      { status: 400, code: 'ExpiredToken', headers: inRegion('us-west-2') },
      { region: 'us-west-2' },
    ],
  ])('fails after an interrupted Create if it meets %s', async (_name, error, properties) => {
    const resource = await interruptCreate(properties);
    reject(/ site/, error);

    expect(await resource.delete(ROLLBACK)).toMatchObject({ Status: 'FAILED' });
    expect(site()).toEqual(FILES);
  });

  describe.each([
    ['an interrupted', interruptCreate],
    ['a completed', create],
  ])('after %s Create that has written objects', (_name, aResource) => {
    test.each([/ site/, /^DELETE site/])(
      'is never skipped if %s is denied, and succeeds once allowed',
      async (denied) => {
        const resource = await aResource();
        reject(denied, DENIAL);

        expect(await resource.delete(ROLLBACK)).toMatchObject({ Status: 'FAILED' });
        expect(site()).toEqual(FILES);

        s3.reject = () => undefined;

        expect(await resource.delete('DELETE_IN_PROGRESS')).toMatchObject(SUCCESS);
        expect(site()).toEqual({});
      },
    );
  });

  test('gives both fixes if it is denied after an interrupted Create', async () => {
    const resource = await interruptCreate();
    reject(/^DELETE site/, DENIAL);

    const { Reason } = await resource.delete(ROLLBACK);

    expect(Reason).toContain(
      'is denied. Allow handlerRole in the bucket policy, and check the organization and VPC endpoint policies for a ' +
        "Deny. Or, once the stack's deletion has failed, delete it with --retain-resources and this resource's " +
        'logical ID (on AWS, with aws cloudformation delete-stack). ' +
        'That orphans any objects that its interrupted Create has written; caused by: with an explicit deny',
    );
  });

  test.each([REDIRECT, DENIAL])(
    "deletes the objects of an interrupted Create despite the assets' $code",
    async (error) => {
      const resource = await interruptCreate();
      reject(/ assets/, error);

      expect(await resource.delete(ROLLBACK)).toMatchObject(SUCCESS);
      expect(site()).toEqual({});
    },
  );

  test('fails after a completed Create if the bucket redirects, and names its region', async () => {
    const resource = await create();
    reject(/ site/, REDIRECT);

    const { Status, Reason } = await resource.delete(ROLLBACK);

    expect(Status).toBe('FAILED');
    expect(Reason).toContain('us-west-2');
  });
});
