/** All suites share one emulator, so a list of its resources can have several pages. */
export async function readPages<Page>(paginator: AsyncIterable<Page>): Promise<Page[]> {
  const pages: Page[] = [];
  for await (const page of paginator) pages.push(page);
  return pages;
}
