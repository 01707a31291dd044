// Loads every module in the arguments, and prints the time that the last one took. `module#name` also accesses that
// export, because aws-cdk-lib loads a class on first access.
const { performance } = require('node:perf_hooks');

function load(argument) {
  const [module, name] = argument.split('#');
  const loaded = require(module);
  return name === undefined ? loaded : loaded[name];
}

const modules = process.argv.slice(2);
const timed = modules.pop();
modules.forEach(load);
const start = performance.now();
load(timed);
console.log(performance.now() - start);
