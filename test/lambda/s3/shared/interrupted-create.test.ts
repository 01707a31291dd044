import { UNKNOWN } from '../../../../src/wire';
import type { S3Error } from '../../../support/fakes/s3';
import { aRelease, Resource, s3, site, SUCCESS, useServers } from '../folder/function';

useServers();

const FILES = { 'index.html': 'hello' };
const ROLLBACK = 'ROLLBACK_IN_PROGRESS';

const inRegion = (region: string) => ({ 'x-amz-bucket-region': region });
const REDIRECT = { status: 301, code: 'PermanentRedirect', headers: inRegion('us-west-2') };
const WRONG_SIGNATURE = { status: 400, code: 'AuthorizationHeaderMalformed', headers: inRegion('us-west-2') };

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

  test("deletes what an interrupted Create has written, although the assets' bucket redirects", async () => {
    const resource = await interruptCreate();
    reject(/ assets/, REDIRECT);

    expect(await resource.delete(ROLLBACK)).toMatchObject(SUCCESS);
    expect(site()).toEqual({});
  });

  test('fails after a completed Create if the bucket redirects, and names its region', async () => {
    const resource = await create();
    reject(/ site/, REDIRECT);

    const { Status, Reason } = await resource.delete(ROLLBACK);

    expect(Status).toBe('FAILED');
    expect(Reason).toContain('us-west-2');
  });
});
