import { escape } from '../../../../local/cli/output/mask';

test("HTML's special characters are escaped", () => {
  expect(escape('<a href="b">&\'</a>')).toBe('&lt;a href=&quot;b&quot;&gt;&amp;&#39;&lt;/a&gt;');
});

test('presigned URLs are masked', () => {
  expect(escape('PUT https://bucket.example/key?a=b&X-Amz-Signature=abc failed')).toBe('PUT [signed URL] failed');
});
