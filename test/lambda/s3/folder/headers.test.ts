import { headersBy } from '../../../../lambda/s3/folder/headers';

test.each([
  ['index.html', 'text/html', undefined],
  ['LICENSE', 'application/octet-stream', undefined],
  ['app.js.br', 'text/javascript', 'br'],
  ['app.CSS.GZ', 'text/css', 'gzip'],
  ['logo.svg.zst', 'image/svg+xml', 'zstd'],
  ['backup.tar.gz', 'application/gzip', undefined],
  ['data.gz', 'application/gzip', undefined],
  ['photo.png.gz', 'application/gzip', undefined],
])('%s is %s, encoded as %s', (name, ContentType, ContentEncoding) => {
  expect(headersBy()(name)).toEqual({ ContentType, ContentEncoding });
});

test('an empty encoding means that the file is not encoded', () => {
  expect(headersBy([{ files: '*.gz', contentEncoding: '', contentType: 'application/gzip' }])('app.js.gz')).toEqual({
    ContentType: 'application/gzip',
  });
});

test('where several rules fit, later ones count, header by header', () => {
  const getHeaders = headersBy([
    { files: '**', cacheControl: 'max-age=9', contentDisposition: 'inline' },
    { files: '*.html', cacheControl: 'no-cache' },
  ]);

  expect(getHeaders('docs/index.html')).toMatchObject({ CacheControl: 'no-cache', ContentDisposition: 'inline' });
  expect(getHeaders('a.js')).toMatchObject({ CacheControl: 'max-age=9' });
});

test.each([
  ['*.js', ['a.js', 'x/y/a.js'], ['a.jsx', 'a.js/b']],
  ['assets/*', ['assets/a.js'], ['assets/x/a.js', 'my/assets/a.js']],
  ['assets/**', ['assets/a.js', 'assets/x/a.js'], ['my-assets/a.js']],
  ['**/a.js', ['a.js', 'x/y/a.js'], ['aa.js']],
  ['**', ['a', 'x/y', 'line\nend'], []],
  ['a+(b).[c]?{d}^$|\\', ['a+(b).[c]?{d}^$|\\', 'x/a+(b).[c]?{d}^$|\\'], ['ab.c']],
])('the pattern %j fits %j, not %j', (files, fitting, others) => {
  const getHeaders = headersBy([{ files, cacheControl: 'yes' }]);

  expect([...fitting, ...others].filter((name) => getHeaders(name).CacheControl === 'yes')).toEqual(fitting);
});
