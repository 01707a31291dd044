/** The handler of a job. Only its template is checked. */
export async function handler(): Promise<void> {}
