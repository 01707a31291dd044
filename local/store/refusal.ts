/**
 * What S3 refuses, in its own words.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/ErrorResponses.html
 */

/** An error of S3: the status and what the body says. */
export interface Refusal {
  readonly status: number;
  readonly code: string;
  readonly message: string;

  /** More elements of the body, such as the header that cannot be honoured. */
  readonly details?: Readonly<Record<string, string>>;
}

function refusal(status: number, code: string, message: string, details?: Refusal['details']): Refusal {
  return { status, code, message, details };
}

export const SIGNATURE_DOES_NOT_MATCH = refusal(
  403,
  'SignatureDoesNotMatch',
  'The request signature we calculated does not match the signature you provided. ' +
    'Check your key and signing method.',
);

export const METHOD_NOT_ALLOWED = refusal(
  405,
  'MethodNotAllowed',
  'The specified method is not allowed against this resource.',
);

export const MISSING_CONTENT_LENGTH = refusal(
  411,
  'MissingContentLength',
  'You must provide the Content-Length HTTP header.',
);

export const INCOMPLETE_BODY = refusal(
  400,
  'IncompleteBody',
  'You did not provide the number of bytes specified by the Content-Length HTTP header',
);

export const PRECONDITION_FAILED = refusal(
  412,
  'PreconditionFailed',
  'At least one of the pre-conditions you specified did not hold',
  { Condition: 'If-None-Match' },
);

export function notImplemented(header: string): Refusal {
  const message = 'A header you provided implies functionality that is not implemented';
  return refusal(501, 'NotImplemented', message, { Header: header });
}

export function expired(expiresAt: Date, now: Date): Refusal {
  const details = { Expires: expiresAt.toISOString(), ServerTime: now.toISOString() };
  return refusal(403, 'AccessDenied', 'Request has expired', details);
}

/** The body of an error answer. */
export function refusalBody({ code, message, details = {} }: Refusal, requestId: string): string {
  const elements = { Code: code, Message: message, ...details, RequestId: requestId, HostId: requestId };
  const lines = Object.entries(elements).map(([name, text]) => `<${name}>${escapeXml(text)}</${name}>`);
  return `<?xml version="1.0" encoding="UTF-8"?>\n<Error>${lines.join('')}</Error>`;
}

export function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
