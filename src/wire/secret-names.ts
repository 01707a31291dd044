/** The names of secret outputs. python/custom_resource_kit/_secret_outputs.py has the same ones. */

/** Other tokens are usually published, such as `verificationToken`. */
const SECRET_NAME =
  /(?:pass(?:word|phrase)|secret(?:string|value)?|(?:^|access|api|auth|refresh|session)token|(?:api|private|secret(?:access)?)key)$/i;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.replace(/[_-]/g, ''));
}
