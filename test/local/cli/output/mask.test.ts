import * as fc from 'fast-check';
import { mask, toMaskedJson } from '../../../../local/cli/output/mask';
import { presignedPath } from '../../../../local/store/pending-response';
import { SEED } from '../../../support/fuzz';

const NOW = new Date('2026-01-02T03:04:05Z');
const V4 = `http://127.0.0.1:4567${presignedPath('v4', NOW)}`;
const V2 = `https://bucket.s3.amazonaws.com${presignedPath('v2', NOW)}`;

describe.each([
  ['Signature Version 4', V4],
  ['the older form', V2],
])('a presigned URL of %s', (_, url) => {
  test.each<[string, string, string]>([
    ['in a sentence', `PUT ${url} failed`, 'PUT [signed URL] failed'],
    ['as Node.js prints an object', `{ ResponseURL: '${url}' }`, "{ ResponseURL: '[signed URL]' }"],
    ['as JSON', JSON.stringify({ url, more: 1 }), '{"url":"[signed URL]","more":1}'],
    [
      'as JSON within JSON',
      JSON.stringify({ nested: JSON.stringify({ url, more: 1 }) }),
      '{"nested":"{\\"url\\":\\"[signed URL]\\",\\"more\\":1}"}',
    ],
    ['encoded for a query', `next=${encodeURIComponent(url)} ok`, 'next=[signed URL] ok'],
    ['with its & escaped', `{"url":"${url.replaceAll('&', '\\u0026')}"}`, '{"url":"[signed URL]"}'],
  ])('is masked: %s', (__, text, expected) => {
    expect(mask(text)).toBe(expected);
  });

  test('is masked even without its host', () => {
    const { pathname, search } = new URL(url);

    const masked = mask(`path: '${pathname}${search}'`);

    const signature = /Signature=([^&]+)$/.exec(search)?.[1] ?? 'none';
    expect(masked).toBe("path: '[signed URL]'");
    expect(masked).not.toContain(signature);
  });

  test('is masked wherever it appears', () => {
    fc.assert(
      fc.property(fc.string(), fc.string(), (before, after) => {
        expect(mask(`${before} ${url} ${after}`)).not.toContain(url.slice(-30));
      }),
      { seed: SEED },
    );
  });
});

test('other URLs are unchanged', () => {
  const text = 'see https://docs.aws.amazon.com/lambda?a=b&c=d and http://localhost:4566/';
  expect(mask(text)).toBe(text);
});

test('a masked line of JSON is still valid JSON', () => {
  expect(toMaskedJson({ message: `{"url":"${V4}"}`, list: [V2, 3] })).toBe(
    '{"message":"{\\"url\\":\\"[signed URL]\\"}","list":["[signed URL]",3]}',
  );
});
