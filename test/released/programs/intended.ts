/** A difference that an upgrade from the last release makes on purpose. The changelog has a step for each. */
export interface Intended {
  /** As compare.ts prints it, such as `website/Website.template.json Resources.Site.Properties.prefix`, or a pattern. */
  readonly place: string | RegExp;
  readonly reason: string;
}

export const INTENDED: readonly Intended[] = [
  {
    place: 'oauth-client/Shop.template.json Resources.CustomResourceKitResponderRenameGuardA265B4D7',
    reason: 'The guard lists a resource with neverShared, so the stack gets its first guard.',
  },
  {
    place:
      'oauth-client/Shop.template.json Resources.CustomResourceKitResponderPolicyD3624FA8.Properties.PolicyDocument.Statement.1',
    reason: "For the guard, the responder may read the stack's status.",
  },
  {
    place: 'oauth-client/Shop.template.json Resources.Client.DependsOn',
    reason: 'The resource waits for the guard, and gets no request.',
  },
  {
    place: /^(?:database-user-python|log-retention|python-handler)\/\S+ Metadata\.\w+-is-replaced-if-\w+-changes$/,
    reason: "`cdk diff` shows a Python handler's replace_on. The template's Metadata changes no resource.",
  },
];
