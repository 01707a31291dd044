/**
 * Puts the rights of a provider's resources into few policies of its role:
 *
 * 1. While the app is declared, `add` collects the grants. No policy exists yet.
 * 2. A resource with a grant depends at once on its group `policiesToCome`, which is still empty.
 * 3. When the app is complete, the grants are packed into as few policies as possible.
 * 4. Each policy goes into the groups of the resources that need it, so that they wait for it.
 *
 * A changed right is a new policy with a new construct id. CloudFormation makes the new policy first and
 * deletes the old one last. So a thing can be deleted with the right with which it was made, even in a
 * replacement or a rollback.
 *
 * There is one exception: if a token in a right gets another value, such as the ARN of a table that is
 * replaced, the template stays the same. Then CloudFormation changes the policy in place, and the old right
 * is gone too early.
 */
import { createHash } from 'crypto';
import { CfnCondition, CfnResource, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct, DependencyGroup } from 'constructs';
import { attachPolicy, GivenRole } from './attach-policy';
import { charactersOf } from './characters';
import { CustomResourcesBefore } from './custom-resources-before';
import { packed } from './packed-statements';
import { acknowledge, isExplained } from './permissions';
import { referredTo } from './referred-to';
import { misuse } from '../checks';
import { MAX_INLINE_GRANT_CHARACTERS, MAX_POLICIES_OF_RIGHTS, NOT_IN_POLICIES } from '../quotas';
import { whenComplete } from '../when-complete';

/** Who needs a right: the provider, or one of its resources. */
export interface Holder {
  readonly scope: Construct;
  /** The group that gets the policies when they are made. What depends on the group waits for them. */
  readonly policiesToCome: DependencyGroup;
}

interface Grant {
  readonly holder: Holder;
  readonly statement: iam.PolicyStatement;
}

type Policy = iam.ManagedPolicy | iam.Policy;

const TOO_MANY_GRANTS =
  'The permissions of these resources do not fit into the policies of one role. Grant ' +
  'what many resources need once, for example with a common prefix in the ARN. Or move some resources to a ' +
  'second provider, which for a ready-made resource means setting functionId.';

/** A policy that is about to be created. */
interface PlannedPolicy {
  readonly scope: Construct;
  /** A hash of the content, so that a permission that is granted twice is in one policy. */
  readonly hash: string;
  readonly document: iam.PolicyDocument;
  readonly characters: number;
  readonly condition?: CfnCondition;
  readonly grants: readonly Grant[];
}

export class GrantedRights {
  private grants: Grant[] = [];
  private isAppComplete = false;
  private readonly unvisited = new Set<Construct>();
  /** By the path of their scope, and their hash. */
  private readonly policies = new Map<string, Policy>();
  private managedPolicies = 0;
  private inlineCharacters = 0;

  constructor(
    private readonly provider: Construct,
    private readonly role: GivenRole,
  ) {
    this.awaitAspects(provider);
  }

  public add(statement: iam.PolicyStatement, holder: Holder): iam.AddToPrincipalPolicyResult {
    this.grants.push({ statement, holder });
    // Aspects of the app may grant rights after `whenComplete` has run.
    if (this.isAppComplete) this.makePolicies();
    return { statementAdded: true, policyDependable: holder.policiesToCome };
  }

  /** Delays the policies until the app's aspects have visited a construct. They may add a condition. */
  public awaitAspects(construct: Construct): void {
    this.unvisited.add(construct);
    whenComplete(construct, () => {
      this.unvisited.delete(construct);
      for (const other of this.unvisited) if (isInApp(other)) return;
      this.isAppComplete = true;
      this.makePolicies();
    });
  }

  /** Makes policies for the grants since the last call. */
  private makePolicies(): void {
    const grants = this.grants.splice(0);
    const customResources = new CustomResourcesBefore();
    const groups = groupsOf(grants, ({ statement, holder }) =>
      JSON.stringify([
        Stack.of(holder.scope).node.path,
        // Grants that refer to other custom resources get policies of their own. Otherwise a resource could
        // wait for a policy that waits for that resource.
        [...customResources.beforeValue(statement.toStatementJson(), holder.scope)].map(({ node }) => node.path).sort(),
        // The grants of a conditional resource may refer to resources that exist only under its condition.
        findCondition(holder)?.node.path,
        // The reasons for statements of this package must not hide findings of cdk-nag in the author's.
        isExplained(statement),
      ]),
    );
    const planned = groups.flatMap((group) => this.planPolicies(group));
    // The largest policies take the managed slots.
    planned.sort((one, other) => other.characters - one.characters || (one.hash < other.hash ? -1 : 1));
    for (const plan of planned) {
      const key = `${plan.scope.node.path}/${plan.hash}`;
      const policy = this.policies.get(key) ?? this.createPolicy(plan);
      this.policies.set(key, policy);
      acknowledge(
        policy,
        plan.grants.map(({ statement }) => statement),
      );
      for (const { policiesToCome } of new Set(plan.grants.map(({ holder }) => holder))) {
        policiesToCome.add(policy);
      }
    }
  }

  /** Packs grants that may share policies. */
  private planPolicies(grants: readonly [Grant, ...Grant[]]): PlannedPolicy[] {
    const [{ holder }] = grants;
    const stack = Stack.of(holder.scope);
    const scope = stack === Stack.of(this.provider) ? this.provider : holder.scope;
    const condition = findCondition(holder);
    return packed(
      scope,
      grants.map(({ statement }) => statement),
    ).map((statements) => {
      const document = new iam.PolicyDocument({ statements, minimize: true });
      const resolved: unknown = stack.resolve(document);
      checkCharacters(scope, resolved);
      const content = [resolved, referredTo(document, scope).map(givenNames)];
      if (condition !== undefined) content.push(condition.node.path);
      const hash = createHash('sha256').update(JSON.stringify(content)).digest('hex').slice(0, 8);
      return { scope, hash, document, characters: charactersOf(resolved), condition, grants };
    });
  }

  /** Creates a managed policy while the role has a slot for one, and an inline policy after that. */
  private createPolicy({ scope, hash, document, characters, condition }: PlannedPolicy): Policy {
    const isManaged = this.managedPolicies < MAX_POLICIES_OF_RIGHTS;
    if (isManaged) this.managedPolicies += 1;
    else this.inlineCharacters += characters;
    if (this.inlineCharacters > MAX_INLINE_GRANT_CHARACTERS) throw misuse(this.provider, TOO_MANY_GRANTS);

    const policy = isManaged
      ? new iam.ManagedPolicy(scope, `Rights${hash}`, { document })
      : new iam.Policy(scope, `InlineRights${hash}`, { document });
    const resource = policy.node.defaultChild;
    if (condition && CfnResource.isCfnResource(resource)) resource.cfnOptions.condition = condition;
    attachPolicy(this.provider, policy, this.role);
    return policy;
  }
}

function findCondition({
  scope: {
    node: { defaultChild: resource },
  },
}: Holder): CfnCondition | undefined {
  return CfnResource.isCfnResource(resource) ? resource.cfnOptions.condition : undefined;
}

/** No aspect visits a construct that the app has removed. */
function isInApp(construct: Construct): boolean {
  const [, ...below] = construct.node.scopes;
  return below.every((one) => one.node.scope?.node.tryFindChild(one.node.id) === one);
}

/**
 * The names and identifiers that the app gives a resource. They count for the id of a policy.
 *
 * If the name of a bucket changes, CloudFormation replaces the bucket, but the right still reads "the ARN of
 * Bucket". With the name in the id it is another policy, and the right to the old bucket stays as long as it
 * is needed.
 */
function givenNames(resource: CfnResource): unknown[] {
  const { Resources } = Stack.of(resource).resolve(resource._toCloudFormation());
  return Object.values<{ readonly Properties?: object }>(Resources)
    .flatMap(({ Properties = {} }) => Object.entries(Properties))
    .filter(([property]) => /(?:name|identifier)$/i.test(property));
}

/** IAM would refuse other characters at deployment. */
function checkCharacters(scope: Construct, document: unknown): void {
  const [character] = JSON.stringify(document).match(NOT_IN_POLICIES) ?? [];
  if (character === undefined) return;
  throw misuse(
    scope,
    `a policy must hold characters up to U+00FF only, got ${JSON.stringify(character)}; write "*" in its ` + 'place',
  );
}

function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string): [Item, ...Item[]][] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}
