import { removeTokens } from '../../src/private/python/credentials';

const INDEX = 'https://user:s3cret@example.com/simple';
const LINK = '"https://acme@dev.azure.com/acme/shop"';

function clean(text: string): string {
  return Buffer.from(removeTokens('pyproject.toml', Buffer.from(text))).toString();
}

test.each([
  `[project.urls]\r\nRepository = ${LINK}\r\n`,
  `[project]\nurls = { Repository = ${LINK} }\n`,
  `[project]\nurls.Repository = ${LINK}\n`,
  '[project]\ndescription = "https://example.com?to=team@acme.com"\n',
  '[project]\ndescription = "https://example.com#team@acme.com"\n',
])('a URL without a token keeps its bytes: %j', (text) => {
  expect(clean(text)).toBe(text);
});

test("a comment after the project's links loses its token", () => {
  const text = `[project.urls]\nRepository = ${LINK}\n# ${INDEX}\n[tool.uv]\n`;

  expect(clean(text)).toBe(text.replace('user:s3cret@', ''));
});
