/**
 * Provides the credentials that Lambda sets in the environment, and no others.
 *
 * In the bundle, this file replaces `@aws-sdk/credential-provider-node`. That leaves out the code for profiles,
 * processes, SSO and instance metadata.
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-envvars.html#configuration-envvars-runtime
 */
import type { AwsCredentialIdentityProvider } from '@aws-sdk/types';

/** Has the same name and signature as in the package that it replaces. */
export const defaultProvider = (): AwsCredentialIdentityProvider => async () => {
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
  } = process.env;
  if (!accessKeyId || !secretAccessKey) {
    throw new Error(
      'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY must be set in the environment, as they are in Lambda.',
    );
  }
  return { accessKeyId, secretAccessKey, sessionToken };
};
