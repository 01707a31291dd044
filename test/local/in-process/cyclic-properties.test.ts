import { LocalResource } from '../../../local';

const cyclic: Record<string, unknown> = {};
cyclic.self = cyclic;

test.each([
  ['a cycle', cyclic, /^properties\.value\.self contains itself/],
  ['deep nesting', Array.from({ length: 20_000 }).reduce((a) => ({ a }), 'end'), /^properties\.value\.a.* 200 levels/],
])('%s names the property', async (_, value, message) => {
  await expect(new LocalResource(async () => ({})).create({ value })).rejects.toThrow(message);
});
