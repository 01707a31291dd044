const result = await Promise.resolve('migrated');
export const handler = async () => result;
