import { reserveResponseTime, computeWaitingTime } from '../../../../lambda/shared/protocol/deadline';
import { aSignedUrl, anOldSignedUrl } from '../../../support/requests';

const NOW = Date.parse('2026-11-30T12:00:00Z');
const SENT = NOW - 90_000;

describe('CloudFormation has been waiting since', () => {
  test.each<[string, string, string | undefined, number]>([
    ['the date of a SigV4 URL', aSignedUrl('https://s3', SENT), new Date(NOW).toISOString(), SENT],
    [
      'the expiry of an older URL, less two hours',
      anOldSignedUrl('https://s3', SENT),
      new Date(NOW).toISOString(),
      SENT,
    ],
    ['the SNS timestamp', 'https://s3/key', new Date(SENT).toISOString(), SENT],
    ['now, if there is no date', 'https://s3/key', undefined, NOW],
    ['now, if the date is invalid', 'https://s3/key?X-Amz-Date=yesterday', 'yesterday', NOW],
    ['now, if the date is in the future', aSignedUrl('https://s3', NOW + 60_000), undefined, NOW],
  ])('%s', (_case, ResponseURL, publishedAt, expected) => {
    expect(computeWaitingTime({ ResponseURL, publishedAt, ResourceProperties: {} }, NOW).sentAt).toBe(expected);
  });
});

test.each<[unknown, number]>([
  ['60', 60],
  ['3600', 3_600],
  [undefined, 3_600],
  ['9999', 3_600],
  ['0', 3_600],
  ['soon', 3_600],
  [true, 3_600],
])('with a ServiceTimeout of %p, CloudFormation waits %d s', (ServiceTimeout, seconds) => {
  const { sentAt, endsAt } = computeWaitingTime({ ResponseURL: '', ResourceProperties: { ServiceTimeout } }, NOW);

  expect(endsAt - sentAt).toBe(seconds * 1000);
});

test.each([
  [900_000, 10_000],
  [50_000, 10_000],
  [20_000, 4_000],
  [3_000, 1_000],
  [1_000, 500],
  [0, 0],
])('of %d ms, %d are reserved for the response', (available, expected) => {
  expect(reserveResponseTime(available)).toBe(expected);
});
