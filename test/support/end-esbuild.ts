/**
 * Runs after every test file, and stops the esbuild thread and process that the file used. Each file loads esbuild
 * again, and a Jest worker with dozens of instances takes too long to exit.
 */
afterAll(async () => require.cache[require.resolve('esbuild')]?.exports.stop());
