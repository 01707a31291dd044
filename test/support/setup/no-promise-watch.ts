/**
 * Before every test file: turns off the runtime's search for a missing `await`, which captures a stack trace for each
 * promise. The runtime then finds no promise hooks, as under Bun. That also covers a bundle that a test loads.
 *
 * A test that needs the search calls `watchPromises` from ../promise-watch.ts.
 */
const { getBuiltinModule } = process;

Object.assign(process, {
  getBuiltinModule: (id: string) => (id === 'v8' && !process.env.WATCH_PROMISES ? {} : getBuiltinModule(id)),
});

export {};
