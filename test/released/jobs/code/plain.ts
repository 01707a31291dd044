export const handler = async (): Promise<string> => 'migrated';
