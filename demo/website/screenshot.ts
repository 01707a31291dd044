/** Takes screenshots of the site, if Chromium or Chrome is installed. */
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
  // Keep the browser from contacting its vendor's servers.
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // The browser does not start as root without this option.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

/** @returns the path of the screenshot, or undefined if no browser could take one */
export async function takeScreenshot(url: string, name: string): Promise<string | undefined> {
  const picture = path.join(FOLDER, `${name}.png`);
  for (const browser of BROWSERS) {
    const options = [...OPTIONS, `--screenshot=${picture}`, url];
    const isTaken = await promisify(execFile)(browser, options, { timeout: 20_000 }).then(
      () => true,
      () => false,
    );
    if (isTaken) return picture;
  }
  return undefined;
}
