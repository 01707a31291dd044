import { describeMissingAwait } from './missing-await';

describeMissingAwait({ runtimeClient: 'bootstrap' });
