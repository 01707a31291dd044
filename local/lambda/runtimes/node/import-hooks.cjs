/** Does for `import` what sdk.cjs does for `require`. https://nodejs.org/api/module.html#customization-hooks */
const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { describeMissing } = require('./sdk/missing.cjs');

const { LAMBDA_TASK_ROOT = '', CUSTOM_RESOURCE_KIT_PROJECT: PROJECT, CUSTOM_RESOURCE_KIT_OPT: OPT } = process.env;

exports.resolve = function (name, context, next) {
  // `registerHooks` also passes each `require`.
  if (!context.conditions.includes('import')) return next(name, context);

  const resolveIn = (folder) => next(name, { ...context, parentURL: pathToFileURL(join(folder, 'index.js')).href });
  const resolveInLayer = () => next(pathToFileURL(OPT) + name.slice('/opt'.length), context);

  return tryInOrder(
    () => next(name, context),
    (error) => {
      if (OPT && name.startsWith('/opt/')) return tryInOrder(resolveInLayer, () => rethrow(error));
      if (!name.startsWith('@aws-sdk/')) throw error;
      return tryInOrder(
        () => resolveIn(PROJECT),
        () => resolveIn(LAMBDA_TASK_ROOT),
        (last) => {
          if (last.message.startsWith('Cannot find package')) last.message = describeMissing(name);
          throw last;
        },
      );
    },
  );
};

/** Each step gets the error of the one before. `next` returns a promise with `register`, but not with `registerHooks`. */
function tryInOrder(step, fallback, ...others) {
  if (fallback === undefined) return step();

  const recover = (error) => tryInOrder(() => fallback(error), ...others);
  try {
    const result = step();
    return result instanceof Promise ? result.catch(recover) : result;
  } catch (error) {
    return recover(error);
  }
}

function rethrow(error) {
  throw error;
}
