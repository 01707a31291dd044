/**
 * Turns off what only helps the author of a handler or an app, and would take much of a lifecycle's time: the
 * runtime's search for open requests, and the check of calls at synth, which the function repeats.
 */
process.getActiveResourcesInfo = () => [];
jest.doMock('../../../../src/aws-call/private/installed-sdk', () => ({ checkWithInstalledSdk: () => [] }));

export {};
