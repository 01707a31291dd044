/** Pictures of the site, where Chromium or Chrome is installed. */
import { execFile } from 'node:child_process';
import * as path from 'node:path';
import { promisify } from 'node:util';

const BROWSERS = ['chromium', 'chromium-browser', 'google-chrome'];

const FOLDER = path.resolve('cdk.out', 'website-demo');

const OPTIONS = [
  '--headless',
  '--no-first-run',
  '--window-size=480,160',
  `--user-data-dir=${path.join(FOLDER, 'profile')}`,
  // The browser would also ask servers of its makers.
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // It does not start as root otherwise.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

/** @returns where the picture is; undefined if no browser has taken one */
export async function photograph(url: string, name: string): Promise<string | undefined> {
  const picture = path.join(FOLDER, `${name}.png`);
  for (const browser of BROWSERS) {
    const options = [...OPTIONS, `--screenshot=${picture}`, url];
    const taken = promisify(execFile)(browser, options, { timeout: 20_000 });
    if (
      await taken.then(
        () => true,
        () => false,
      )
    )
      return picture;
  }
  return undefined;
}
