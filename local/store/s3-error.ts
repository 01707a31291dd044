/**
 * The errors with which S3 rejects a request, in S3's own wording.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/ErrorResponses.html
 */

/** An S3 error: its HTTP status and the contents of its body. */
export interface S3Error {
  readonly status: number;
  readonly code: string;
  readonly message: string;

  /** Additional elements of the body, such as the unsupported header. */
  readonly details?: Readonly<Record<string, string>>;
}

function createError(status: number, code: string, message: string, details?: S3Error['details']): S3Error {
  return { status, code, message, details };
}

export const SIGNATURE_DOES_NOT_MATCH = createError(
  403,
  'SignatureDoesNotMatch',
  'The request signature we calculated does not match the signature you provided. ' +
    'Check your key and signing method.',
);

export const METHOD_NOT_ALLOWED = createError(
  405,
  'MethodNotAllowed',
  'The specified method is not allowed against this resource.',
);

export const MISSING_CONTENT_LENGTH = createError(
  411,
  'MissingContentLength',
  'You must provide the Content-Length HTTP header.',
);

export const INCOMPLETE_BODY = createError(
  400,
  'IncompleteBody',
  'You did not provide the number of bytes specified by the Content-Length HTTP header',
);

export const PRECONDITION_FAILED = createError(
  412,
  'PreconditionFailed',
  'At least one of the pre-conditions you specified did not hold',
  { Condition: 'If-None-Match' },
);

export function notImplemented(header: string): S3Error {
  const message = 'A header you provided implies functionality that is not implemented';
  return createError(501, 'NotImplemented', message, { Header: header });
}

export function expired(expiresAt: Date, now: Date): S3Error {
  const details = { Expires: expiresAt.toISOString(), ServerTime: now.toISOString() };
  return createError(403, 'AccessDenied', 'Request has expired', details);
}

/** Builds the XML body of an error response. */
export function formatErrorBody({ code, message, details = {} }: S3Error, requestId: string): string {
  const elements = { Code: code, Message: message, ...details, RequestId: requestId, HostId: requestId };
  const lines = Object.entries(elements).map(([name, value]) => `<${name}>${escapeXml(value)}</${name}>`);
  return `<?xml version="1.0" encoding="UTF-8"?>\n<Error>${lines.join('')}</Error>`;
}

export function escapeXml(value: string): string {
  return value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
