/** Simulates visitors who continuously load the page, and then the script that it references. */
import { setTimeout } from 'node:timers/promises';

/** The pause between loading the page and its script, and between visits. */
const PAUSE_MS = 5;

export class Visitors {
  visits = 0;
  /** The number of visits for which the script was missing. */
  broken = 0;
  private title: string | undefined;
  private isOpen = true;
  private readonly visiting: Promise<void>;

  /** @param url the URL of the site's root folder */
  constructor(url: string) {
    this.visiting = this.visit(url);
  }

  /** Returns the title that a new visitor sees. */
  async readTitle(): Promise<string | undefined> {
    const { visits } = this;
    while (this.visits < visits + 2) await setTimeout(PAUSE_MS);
    return this.title;
  }

  async leave(): Promise<void> {
    this.isOpen = false;
    await this.visiting;
  }

  private async visit(url: string): Promise<void> {
    for (; this.isOpen; await setTimeout(PAUSE_MS)) {
      const page = await fetch(`${url}/index.html`);
      const [, title, script = ''] = /<title>(.*)<\/title><script src="(.*)">/.exec(await page.text()) ?? [];
      await setTimeout(PAUSE_MS);
      if (page.ok && !(await fetch(`${url}/${script}`)).ok) this.broken += 1;
      this.title = title;
      this.visits += 1;
    }
  }
}
