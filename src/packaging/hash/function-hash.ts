/**
 * Computes a value that changes when a Lambda function's code changes.
 *
 * | part of the code                                          | counts by                                   |
 * |-----------------------------------------------------------|---------------------------------------------|
 * | an asset, or an image with a digest                       | its hash, wherever it is stored             |
 * | this library's files in the asset of a job                | nothing, so that an upgrade runs no job     |
 * | a layer of this app                                       | its content, not its ARN                    |
 * | a literal                                                 | its value                                   |
 * | a secret, or a value of another stack                     | its expression, because it cannot be copied |
 * | a secret attribute, in a job                              | a placeholder, which follows the hash       |
 * | any other value that is only known at deployment          | its value, which follows the hash           |
 */
import { createHash } from 'crypto';
import { AssetStaging, CfnResource, Fn, Lazy, Reference, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { hideSecrets } from './secret-placeholder';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';
import { findRootStack } from '../../private/dependencies';
import { isNoEchoParameter } from '../../private/secret-attributes';
import { isIntrinsic } from '../../private/secrets';
import { findReferencedResources, resolveKeepingReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';
import { excludeLibraryCode } from '../shared/built-code';

/** Options for `hashFunctionCode`. */
export interface FunctionHashOptions {
  /** Whether it is a job's version: environment variables count, too, and secret attributes are hidden. */
  readonly isJob?: boolean;
}

/** The end of an asset's object key or image tag, or an image's digest, in JSON. */
const CONTENT_HASH = /([0-9a-f]{64})(?:\.zip|\.jar)?"[\]}]*$/;

/** @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references.html */
const SECURE_REFERENCE = /\{\{resolve:(?:secretsmanager|ssm-secure):/;

/** Intrinsic functions that name a part of their own template. */
const TEMPLATE_LOCAL = /"Fn::(?:If|FindInMap|GetAtt|Sub)"|"Ref":"(?!AWS::)/;

/**
 * Returns a token that changes with the function's code, handler and layers, or undefined if the function is imported.
 *
 * The token is lazy, so later calls such as `addLayers` count. It resolves to 64 hexadecimal digits, followed by the
 * values that are only known at deployment, such as an object key from a parameter.
 */
export function hashFunctionCode(fn: lambda.IFunction, options: FunctionHashOptions = {}): string | undefined {
  const source = findCodeSource(fn);
  return source === undefined ? undefined : hashLazily(fn, options, (digest) => digest.compute(source));
}

/** Like `hashFunctionCode`, for the properties that define the code of a job, such as a buildspec. */
export function hashProperties(resource: CfnResource, names: readonly string[]): string {
  return hashLazily(resource, { isJob: true }, (digest) => digest.computeForProperties(resource, names));
}

function hashLazily(owner: IConstruct, options: FunctionHashOptions, compute: (digest: CodeDigest) => string): string {
  let isResolving = false;
  return Lazy.uncachedString({
    produce({ scope }) {
      // The function's own environment may contain this token.
      if (isResolving) return 'self';

      isResolving = true;
      try {
        return compute(new CodeDigest(owner, Stack.of(scope), options));
      } finally {
        isResolving = false;
      }
    },
  });
}

/** Returns the resource that defines the code, or the ARN of a version whose code is fixed. */
function findCodeSource(fn: lambda.IFunction): CfnResource | string | undefined {
  if (isAlias(fn)) return findCodeSource(fn.version);
  if (isVersion(fn)) {
    const followsFunction = fn.version === '$LATEST' || fn.lambda.permissionsNode.tryFindChild('CurrentVersion') === fn;
    if (followsFunction) return findCodeSource(fn.lambda);
    return Token.isUnresolved(fn.version) || /^\d+$/.test(fn.version) ? fn.functionArn : undefined;
  }
  return 'aliasName' in fn ? undefined : findFunctionResource(fn);
}

/** Returns the resource of an unqualified function, or undefined if this app does not define it. */
export function findFunctionResource(fn: lambda.IFunction): CfnResource | undefined {
  // The `permissionsNode` of a `SingletonFunction` is the node of the shared function.
  const own = fn.permissionsNode.defaultChild;
  const [resource, ...others] = CfnResource.isCfnResource(own) ? [own] : findReferencedResources(fn.functionArn, fn);
  return others.length === 0 && resource?.cfnResourceType === 'AWS::Lambda::Function' ? resource : undefined;
}

function isAlias(fn: lambda.IFunction): fn is lambda.IAlias {
  return 'version' in fn && typeof fn.version === 'object';
}

function isVersion(fn: lambda.IFunction): fn is lambda.IVersion {
  return 'version' in fn && typeof fn.version === 'string';
}

/** One computation of the hash, for the stack that uses it. */
class CodeDigest {
  private readonly references = new Map<string, Reference>();
  private readonly deployTimeValues: string[] = [];

  constructor(
    private readonly fn: IConstruct,
    private readonly consumer: Stack,
    private readonly options: FunctionHashOptions,
  ) {}

  public compute(source: CfnResource | string): string {
    if (typeof source !== 'string') this.warnOfSkippedBundling(source);
    const given = resolveKeepingReferences(source, this.fn, this.references);
    const resolved = typeof source === 'string' ? given : excludeLibraryCode(source, given);
    const { Code, Handler, ImageConfig, Layers, Environment } = toMembers(resolved);
    const code = typeof source === 'string' ? resolved : { Code: dropLocation(Code), Handler, ImageConfig, Layers };
    const described = [this.describe(code, true), this.options.isJob ? this.describe(Environment, false) : undefined];
    return this.finish(described);
  }

  public computeForProperties(resource: CfnResource, names: readonly string[]): string {
    this.warnOfSkippedBundling(resource);
    const resolved = toMembers(
      excludeLibraryCode(resource, resolveKeepingReferences(resource, resource, this.references)),
    );
    return this.finish(names.map((name) => this.describe(resolved[name], false)));
  }

  private finish(described: unknown): string {
    return [createHash('sha256').update(JSON.stringify(described)).digest('hex'), ...this.deployTimeValues].join(' ');
  }

  /** Returns what to hash for a resolved value, and collects the values that are only known at deployment. */
  private describe(value: unknown, isCode: boolean): unknown {
    if (typeof value === 'string' && value.includes('{{resolve:')) return this.describeExpression(value, isCode);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.describe(item, isCode));

    // A condition may select a whole block, which is not a string, so only its name is hashed.
    if ('Fn::If' in value && selectsBlock(value['Fn::If'])) return this.describeBranches(value['Fn::If'], isCode);
    // The literal parts are hashed, because a definition can be too large to copy. A dynamic reference must stay whole.
    const [, parts] = 'Fn::Join' in value && Array.isArray(value['Fn::Join']) ? value['Fn::Join'] : [];
    if (Array.isArray(parts) && !JSON.stringify(parts).includes('{{resolve:')) return this.describe(parts, isCode);
    if (isIntrinsic(value)) return this.describeExpression(value, isCode);

    return Object.entries(value)
      .filter(([, item]) => item !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, item]) => [key, this.describeProperty(key, item, isCode)]);
  }

  private describeBranches(branches: unknown, isCode: boolean): unknown {
    const start = this.deployTimeValues.length;
    const described = this.describe(branches, isCode);

    const values = this.deployTimeValues.splice(start);
    this.deployTimeValues.push(...values.map((value) => this.applyConditions(value)));
    return described;
  }

  /**
   * Outside its branch, a value may refer to a resource that does not exist, and CloudFormation would reject the
   * template. The value gets the resource's condition rather than the branch's, so that it is the same wherever it can
   * be resolved without one. Another value would run deployed jobs again.
   */
  private applyConditions(value: string): string {
    const references = new Map<string, Reference>();
    const expression = resolveKeepingReferences(value, this.fn, references);
    // A condition of its own may select a fallback, which must not change either.
    if (JSON.stringify(expression).includes('"Fn::If"')) return value;

    const conditions = [...references.values()].flatMap(({ target }) => {
      const isLocal = CfnResource.isCfnResource(target) && target.stack === this.consumer;
      return (isLocal && target.cfnOptions.condition) || [];
    });
    return [...new Set(conditions)].reduce(
      (inner, { logicalId }) => Fn.conditionIf(logicalId, inner, '').toString(),
      value,
    );
  }

  private describeProperty(key: string, value: unknown, isCode: boolean): unknown {
    const isListExpression =
      isCode &&
      ['Layers', 'Command', 'EntryPoint'].includes(key) &&
      !Array.isArray(value) &&
      !Object.hasOwn(toMembers(value), 'Fn::If');
    return this.describe(isListExpression ? { 'Fn::Join': [',', value] } : value, isCode);
  }

  private describeExpression(expression: unknown, isCode: boolean): unknown {
    const layer = this.findReference(expression)?.target;
    if (isCode && CfnResource.isCfnResource(layer) && layer.cfnResourceType === 'AWS::Lambda::LayerVersion') {
      this.warnOfSkippedBundling(layer);
      const { Content } = toMembers(resolveKeepingReferences(layer, layer, this.references));
      return this.describe(dropLocation(Content), isCode);
    }

    const targets: IConstruct[] = [];
    const withoutReferences = JSON.stringify(expression, (_, item: unknown) => {
      const reference = this.findReference(item);
      if (reference === undefined) return item;
      targets.push(reference.target);
      return null;
    });

    const isSecret = SECURE_REFERENCE.test(withoutReferences) || targets.some(isNoEchoParameter);
    // An export cannot change while another stack imports it, so importing the value would block its next change.
    const isOutOfReach =
      targets.some((target) => findRootStack(target) !== findRootStack(this.consumer)) ||
      (Stack.of(this.fn) !== this.consumer && TEMPLATE_LOCAL.test(withoutReferences));
    if (isCode && targets.length > 0 && (isSecret || isOutOfReach)) this.warnOfHiddenValue(targets);
    if (isSecret || isOutOfReach) return expression;

    const restored: unknown = JSON.parse(JSON.stringify(expression), (_, item) => this.findReference(item) ?? item);
    this.deployTimeValues.push(Token.asString(this.options.isJob ? hideSecrets(restored, this.consumer) : restored));
    return null;
  }

  private findReference(value: unknown): Reference | undefined {
    const { Ref } = toMembers(value);
    return typeof Ref === 'string' ? this.references.get(Ref) : undefined;
  }

  /** In a stack that is not selected, aws-cdk-lib bundles nothing, and gives the asset a hash that never changes. */
  private warnOfSkippedBundling({ node, stack }: CfnResource): void {
    if (stack.bundlingRequired || !this.consumer.bundlingRequired) return;
    const staging = node.scope?.node.tryFindChild('Code')?.node.tryFindChild('Stage');
    if (!(staging instanceof AssetStaging) || staging.absoluteStagedPath !== staging.sourcePath) return;

    const [other, own] = [stack, this.consumer].map((owner) => findRootStack(owner).node.path);
    // The CLI only shows the warnings of selected stacks.
    addWarning(
      this.consumer,
      'codeIsNotBundled',
      `The code of ${node.path} is not bundled, because its stack is not selected. New code therefore does not run a ` +
        `task again, or update a resource that uses the code's hash. Select ${other} together with ${own}.`,
    );
  }

  private warnOfHiddenValue(targets: readonly IConstruct[]): void {
    addWarning(
      this.fn,
      'codeChangeNotDetected',
      `The function's code depends on ${targets.map(({ node }) => node.path).join(' and ')}, whose value is secret ` +
        `or belongs to another stack than ${this.consumer.node.path}. A change of that value does not update the ` +
        `resources that use the code's hash. Define them in the same stack, and do not set ${spellName('noEcho')}.`,
    );
  }
}

/** Reduces code that is stored under its own hash to that hash, because another bucket or repository changes nothing. */
function dropLocation(code: unknown): unknown {
  if (isIntrinsic(code)) return code;
  const { S3Key, ImageUri, S3Bucket, S3ObjectVersion, ZipFile } = toMembers(code);
  const location = JSON.stringify(S3Key ?? ImageUri ?? '');
  const hash = location.includes('"Fn::If"') ? undefined : CONTENT_HASH.exec(location)?.[1];
  return hash === undefined ? { S3Bucket, S3Key, S3ObjectVersion, ImageUri, ZipFile } : { hash, S3ObjectVersion };
}

function selectsBlock(branches: unknown): boolean {
  const isBlock = (branch: unknown): boolean =>
    typeof branch === 'object' && (!isIntrinsic(branch) || toMembers(branch).Ref === 'AWS::NoValue');
  return Array.isArray(branches) && branches.some(isBlock);
}
