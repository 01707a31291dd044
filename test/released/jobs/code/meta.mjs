export const handler = async () => import.meta.dirname;
