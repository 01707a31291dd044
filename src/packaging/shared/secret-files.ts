/** The files and folders that often hold secrets, for a function's code and for a `BucketFolder`. */
import * as path from 'path';

const SECRET_NAMES = [
  // Projects commit the templates.
  /^\.env(?!.*\.(?:dist|example|sample|template)$)(?:rc|~|[._-].*)?$/,
  /^\.(?:git|hg|svn|aws|docker|kube|ssh|terraform)$/,
  /^\.(?:dev\.vars|git-credentials|htpasswd|netrc|npmrc|pypirc|yarnrc\.yml)$/,
  // The private keys of ssh-keygen, and the logins of editors' upload plugins.
  /^id_(?:dsa|ecdsa|ed25519|rsa)(?:_sk)?$/,
  /^(?:sftp\.json|sftp-config\.json|\.ftpconfig)$/,
];

/** Looks only at the last part of the path. */
export function mayHoldSecrets(name: string): boolean {
  const last = path.posix.basename(name);
  return SECRET_NAMES.some((pattern) => pattern.test(last));
}

/** Returns the first folder of the path that may hold secrets, or the file itself. */
export function findSecretPart(name: string): string | undefined {
  const parts = name.split('/');
  const index = parts.findIndex(mayHoldSecrets);
  return index < 0 ? undefined : parts.slice(0, index + 1).join('/');
}
