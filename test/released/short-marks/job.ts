import { appendFileSync } from 'node:fs';

export const handler = async (): Promise<void> => appendFileSync(String(process.env.REPORTS), 'job in TypeScript\n');
