/** Synthesis recognizes what the runtime reports by its code, and by its wording only for earlier versions. */
import { bundle, listWarnings } from './support';
import { defineHandler, defineHandlers } from '../../../lambda/runtime';
import { DEFINE_HANDLER_HOOK, DEFINITION_ERROR, DEFINITION_WARNING_HOOK, WRONG_TYPE_ERROR } from '../../../src/wire';
import { aFolder, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const renderError = (message: string, code?: string): string =>
  `throw Object.assign(new Error('${message}'), ${JSON.stringify({ code })});`;

/** Synthesizes a handler whose runtime runs `code`. Top-level `await` leaves it to the second load. */
function load(code: string, prelude = ''): string[] {
  const source = `${prelude}\nfunction defineHandler() { ${code} return () => {}; }\nexport const handler = defineHandler();`;
  return listWarnings(bundle(aFolder({ 'handler.ts': source })));
}

const HOOK = `globalThis.${DEFINE_HANDLER_HOOK}({});`;

test.each([
  [defineHandler, [{ apply: 1 }], WRONG_TYPE_ERROR],
  [defineHandler, [{}], DEFINITION_ERROR],
  [defineHandlers, [], DEFINITION_ERROR],
])('the error of %p for %j has the code %s', (define, given, code) => {
  expect(() => Reflect.apply(define, undefined, given)).toThrow(expect.objectContaining({ code }));
});

describe.each([
  {
    runtime: 'with other wording',
    mistake: HOOK + renderError('A mistake, but got no further', DEFINITION_ERROR),
    wrongType: HOOK + renderError('No list', WRONG_TYPE_ERROR),
    warning: `${HOOK} globalThis.${DEFINITION_WARNING_HOOK}('A risk');`,
  },
  {
    runtime: 'of 0.4.0',
    mistake: renderError('defineHandler: A mistake'),
    wrongType: renderError('defineHandler: replaceOn must be a list, but got 1.'),
    warning: `${HOOK} console.warn('defineHandler: A risk'); console.warn('Other output');`,
  },
])('a runtime $runtime', ({ mistake, wrongType, warning }) => {
  const NOT_CHECKED = expect.stringMatching(/:handlerNotChecked]$/);

  test('fails synthesis in the first load', () => {
    expect(() => load(mistake)).toThrow(/failed to load: .*A mistake/);
  });

  test('reports a mistake in the second load, but not a wrong type, which a stub may have caused', () => {
    expect(load(mistake, 'await 0;')).toEqual([expect.stringMatching(/A mistake.*:handler]$/), NOT_CHECKED]);
    expect(load(wrongType, 'await 0;')).toEqual([NOT_CHECKED]);
  });

  test('has its warning shown', () => {
    expect(load(warning)).toEqual([expect.stringMatching(/A risk.*:handler]$/)]);
  });
});
