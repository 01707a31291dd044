/** The tests of the handler again, against an S3 that does all that AWS documents. */
import './handler.slow.test';
import { FakeS3 } from '../../../support/fakes/s3';
import { ALL_FAULTS } from '../../../support/fakes/s3/faults';

FakeS3.defaultFaults = ALL_FAULTS;
// The SDK warns on the console whenever a streaming upload fails.
beforeEach(() => jest.spyOn(console, 'warn').mockReturnValue());
