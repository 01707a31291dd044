/** Keeps the token of a private index out of assets and errors. */
import * as path from 'path';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { splitTables } from './text-files';

/** The user and password of a URL, unless they are only a variable, or a user for whom a keyring has the password. */
const TOKEN =
  /(?<=https?:\/\/)(?!(?:[\w.-]*:)?\$(?:\w+|\{\w+})@|\$\{\w+}:\$\{\w+}@|(?:aws|oauth2accesstoken|VssSessionToken|__token__)@)(?:[^\s/"'?#]+|[^\s/"'?#:]*:(?!\d+[?#])[^\s/"']+)@/g;

/** The files that installers read, in any folder. */
const INSTALLER_FILE =
  /(?:^|\/)(?:(?:[^/]*(?:requirements|constraints)[^/]*|(?:requirements|constraints)\/[^/]+)\.(?:txt|in)|(?:pyproject|pylock[^/]*|uv|pdm|poetry)\.(?:toml|lock)|pip\.(?:conf|ini)|Pipfile(?:\.lock)?)$/;

/** The tables of a `pyproject.toml` that can name an index or a package's URL. The handler may read the others. */
const INSTALLER_TABLE = /^\s*\[+(?:project|build-system|dependency-groups|tool\.(?:uv|poetry|pdm|hatch|rye|pixi))\b/;

/** The project's links are not for installers, and may have a user, as those of Azure DevOps do. */
const LINKS_TABLE = /^(?:\xEF\xBB\xBF)?\s*\[project\.urls\s*]/;
const LINKS_KEY = /^\s*urls\s*[.=]/;

/** Removes everything from the URLs in a string that could be a credential: the user, the password and the query. */
export function redactUrls(text: string): string {
  // The first pattern also matches a password with a slash, which makes the URL invalid, so that an installer prints it.
  return text.replace(/:\/\/[^\s/:]*:(?!\d+\/)\S*@|:\/\/[^\s/]*@/g, '://').replace(/(:\/\/[^\s?]*)\?[^\s"'`)]*/g, '$1');
}

export function isInstallerFile(name: string): boolean {
  return INSTALLER_FILE.test(name);
}

/** A file without a token keeps its bytes, and so the asset keeps its hash. */
export function removeTokens(name: string, contents: Uint8Array): Uint8Array {
  const encoding = getBOMEncoding(contents) === 'utf-16le' ? 'utf16le' : 'latin1';
  const text = Buffer.from(contents).toString(encoding);
  if (path.posix.basename(name) !== 'pyproject.toml') return Buffer.from(text.replace(TOKEN, ''), encoding);
  return Buffer.from(splitTables(text).map(removeFromTable).join(''), encoding);
}

function removeFromTable(table: string): string {
  if (!isInstallerTable(table)) return table;
  const hasOnlyLinks = LINKS_TABLE.test(table);
  // A comment after the links may be about the next table.
  const isLink = (line: string): boolean => (hasOnlyLinks ? !/^\s*#/.test(line) : LINKS_KEY.test(line));
  return table.replace(/.+/g, (line) =>
    line.replace(TOKEN, (user) => (isLink(line) && !user.includes(':') ? user : '')),
  );
}

/** The first table may start with a byte order mark. The text above it counts too, as it may say how to install. */
function isInstallerTable(table: string): boolean {
  const text = table.replace(/^\xEF\xBB\xBF/, '');
  return INSTALLER_TABLE.test(text) || !/^\s*\[/.test(text);
}
