/** The provider behind a ready-made resource, such as `AwsCall` or `BucketFolder`. */
import { Stack } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { listDifferences } from './private/same-props';
import { ResourceProvider } from './resource-provider';
import { ResourceProviderProps } from './resource-provider-props';
import { overrideOptions, getSharedFunctionOptions, markAsShared, SharedFunctionProps } from './shared-functions';
import { checkPattern, misuse, spellName } from '../private/checks';
import { acceptConfiguredRuntime } from '../private/node-runtime';
import { NEVER, setMarkRule } from '../private/secret-marks';

/** What a class of ready-made resources decides about its function. The app can override `memorySize`. */
export interface SharedFunction extends ResourceProviderProps {
  /** Part of the function's logical ID, so it can never change. */
  readonly name: string;
}

type FunctionProps = SharedFunctionProps & Pick<ResourceProviderProps, 'serviceTokenLogicalId'>;

const OPTIONS = [
  'environmentEncryption',
  'functionName',
  'logGroup',
  'logKey',
  'logRemovalPolicy',
  'logRetention',
  'memorySize',
  'role',
  'roleHasPermissions',
  'securityGroups',
  'serviceTokenLogicalId',
  'vpc',
  'vpcSubnets',
] as const satisfies readonly (keyof FunctionProps)[];

interface Configuration {
  /** The resource that created the provider. */
  readonly first: Construct;
  readonly props: ResourceProviderProps;
}

const configurations = new WeakMap<Stack, Map<string, Configuration>>();

/**
 * Returns the provider for a resource, and creates it for the first one.
 *
 * @param props all props of the resource
 * @throws if the resource asks for options that the existing function does not have
 */
export function getSharedProvider(
  resource: Construct,
  { name, ...fixed }: SharedFunction,
  props: FunctionProps,
): ResourceProvider {
  checkPattern(resource, props.functionId, {
    name: 'functionId',
    pattern: /^[A-Za-z0-9]+$/,
    allowed: 'letters and digits',
    fix: 'Choose a different ID.',
  });

  const id = props.functionId === undefined ? name : `${name}-${props.functionId}`;
  const requested = Object.fromEntries(
    OPTIONS.filter((option) => props[option] !== undefined).map((option) => [option, props[option]]),
  );

  const stack = Stack.of(resource);
  const inStack = configurations.get(stack) ?? new Map<string, Configuration>();
  const configuration = inStack.get(id) ?? {
    first: resource,
    props: { ...fixed, ...overrideOptions(getSharedFunctionOptions(resource), requested) },
  };
  configurations.set(stack, inStack.set(id, configuration));

  const conflicts = listDifferences(requested, configuration.props, []).filter((option) => option in requested);
  if (conflicts.length === 0) {
    const provider = ResourceProvider.getOrCreate(resource, id, configuration.props);
    if (configuration.first === resource) acceptConfiguredRuntime(provider.handlerFunction);
    markAsShared(provider);
    setMarkRule(provider, NEVER);
    return provider;
  }

  throw misuse(
    resource,
    `This resource shares its function with ${configuration.first.node.path}, which configured a different ` +
      `${conflicts.map(spellName).join(' and ')}. Pass the same value to both, or set ${spellName('functionId')} ` +
      'to give this resource a separate function.',
  );
}
