import { Secrets } from '../../../lambda/shared/secrets';
import { listSecretProperties } from '../../../src/wire/property-types';
import { aSignedUrl, anOldSignedUrl, SIGNATURE } from '../../support/requests';

const hide = (message: string, secrets: readonly string[] = []) => {
  const all = new Secrets();
  all.addValues(secrets);
  return all.mask(message);
};

const V4 = aSignedUrl('https://bucket.s3.amazonaws.com');
const OLD = anOldSignedUrl('https://bucket.s3.amazonaws.com');

test.each([
  ['SigV4', V4],
  ['the older signature', OLD],
  ['without a scheme', V4.replace('https://', '')],
  ['URL-encoded', encodeURIComponent(V4)],
  ['URL-encoded twice', encodeURIComponent(encodeURIComponent(V4))],
  ['JSON-escaped', V4.replaceAll('&', '\\u0026').replaceAll('=', '\\u003d')],
  ['path and query', V4.replace('https://bucket.s3.amazonaws.com', '')],
  ['in lower case', V4.toLowerCase()],
  ['a security token alone', `https://x/?X-Amz-Security-Token=${SIGNATURE}`],
])('a signed URL is masked in a message: %s', (_case, url) => {
  const message = hide(`PUT "${url}" failed, <${url}>; ${url}`);

  expect(message).toBe('PUT "[signed URL]" failed, <[signed URL]>; [signed URL]');
});

test.each([V4, aSignedUrl('http://localhost:4566'), encodeURIComponent(V4)])(
  'the cause stays if no space separates it from a signed URL (%#)',
  (url) => {
    expect(hide(`AccessDenied:url=${url}`)).toBe('AccessDenied:url=[signed URL]');
  },
);

test('other URLs stay', () => {
  expect(hide('see https://docs.aws.amazon.com/?a=1&sig=2')).toBe('see https://docs.aws.amazon.com/?a=1&sig=2');
});

test('known secrets are masked, except very short ones', () => {
  expect(hide('password hunter2, port 12', ['hunter2', '12', ''])).toBe('password ***, port 12');
});

test('of two secrets that overlap, no part remains', () => {
  expect(hide('<walnut-ferry-7310> ferry-7310ferry-7310', ['walnut-fer', 'ferry-7310'])).toBe('<***> ******');
});

test.each([
  ['any characters are encoded', 'elm^é 1', '%20a=%65lm%5e%C3%A9%201%20', '%20a=***%20'],
  ['other escapes are invalid', 'elm^1', '%ff%zz😀%elm%5E1%', '%ff%zz😀%***%'],
  ['it ends the message', 'elm^', '%5Eelm%5E', '%5E***'],
  ['its base64 is encoded', '~~~~~~', 'a=fn5%2Bfn5%2B', 'a=***'],
])('a secret in a URL is masked, and nothing else, if %s', (_, secret, message, shown) => {
  expect(hide(message, [secret])).toBe(shown);
});

test('neither the base64 of a short secret nor a short start before its `#` masks an ordinary word', () => {
  const message = 'The Admin cannot find the VPCs';

  expect(hide(message, ['Admin#2027', `${atob('VPCs')}!`])).toBe(message);
  expect(hide(btoa('a:elm-1'), ['elm-1'])).toBe('YTp***Q==');
});

test('a known URL without a signature is masked in every form', () => {
  const url = 'http://localhost:3000/response/1';
  const secrets = new Secrets();
  secrets.addUrl(url);

  expect(secrets.mask(`${url} localhost:3000/response/1 ${encodeURIComponent(url)}`)).toBe(
    'http://*** *** http%3A%2F%2F***',
  );
});

test('a string of several megabytes is truncated, so that no regular expression overflows the stack', () => {
  expect(hide('a'.repeat(5_000_000))).toBe('a'.repeat(65_536));
});

describe('registering the secrets of a request cannot fail', () => {
  const nest = (json: string): string => '{"a":'.repeat(20_000) + json + '}'.repeat(20_000);

  test.each([
    ['its type has a bad percent escape', 'hunter22', '"secret 0 #1:%zz ?0:"'],
    ['it is deep in a string of JSON', nest('"hunter22"'), '"secret"'],
    ['it is deep in a secret object', JSON.parse(nest('"hunter22"')), '"secret"'],
    ['its type is deep, too', JSON.parse(nest('"hunter22"')), nest('"secret"')],
  ])('a secret is masked, and no other property, if %s', (_, Key, type) => {
    const ResourceProperties = { Key, Name: 'alice', PropertyTypes: `{"Key":${type}}` };
    const secrets = new Secrets();

    secrets.register(listSecretProperties({ ResourceProperties }));

    expect(secrets.mask('alice has hunter22')).toBe('alice has ***');
  });
});
