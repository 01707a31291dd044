import { LayerHints } from '../../../../local/cli/diagnosis/layer-hint';
import { aFunction } from '../../lambda/fixture';

/** Returns the hint for a reason, after a function with a foreign layer has logged a message. */
function findHint(message: string, reason: string): string | undefined {
  const hints = new LayerHints(() => aFunction('', { listLayers: () => [{ arn: 'tools:7' }] }));
  hints.observe({ functionName: 'layered', logStreamName: '', stream: 'stdout', time: new Date(), message });
  return hints.find(reason);
}

test.each([
  "Unable to import module 'index': No module named 'tools'",
  "Cannot find module '/opt/tools'",
  "ENOENT: no such file or directory, open '/opt/tools.json'",
  "ENOENT: no such file or directory, open 'C:\\opt\\tools.json'",
  'spawn /opt/bin/tool ENOENT',
])('a function with layers gets the hint for the error that it has logged: %s', (error) => {
  expect(findHint(JSON.stringify({ errorMessage: error }), `${error}\n\nLogs: /aws/lambda/a`)).toContain('tools:7');
});

test("what a function with layers has logged does not explain another function's error", () => {
  expect(findHint("ENOENT: no such file or directory, open '.env'", "Cannot find module 'left-pad'")).toBeUndefined();
});
