/** The connection of Amazon's client is no open request, and version 4 has no listener for rejections. */
import { describeMissingAwait } from '../../lambda/runtime/process/missing-await';

const POWERTOOLS = `
  const loadHere = require('module').createRequire(${JSON.stringify(__filename)});
  new (loadHere('@aws-lambda-powertools/logger').Logger)().info('done');
  const metrics = new (loadHere('@aws-lambda-powertools/metrics').Metrics)({ namespace: 'orders' });
  metrics.addMetric('Rows', 'Count', 1).publishStoredMetrics();`;

describeMissingAwait({ runtimeClient: 'aws-lambda-ric' }, { "Powertools' logger and metrics": POWERTOOLS });
