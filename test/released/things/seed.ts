/** Reports each run to the server in play.ts. */
export async function handler(): Promise<void> {
  await fetch(String(process.env.SERVICE), { method: 'POST', headers: { 'x-amz-target': 'Seed' } });
}
