/**
 * Applies the app's blueprints (property injectors) to this library's functions and log groups.
 *
 * aws-cdk-lib would apply them inside the constructor. This library needs the result first: to fill in its own defaults,
 * to remove what would break its guarantees, and to find the function's role.
 *
 * @see https://docs.aws.amazon.com/cdk/v2/guide/blueprints.html
 */
import { InjectionContext, PropertyInjectors } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { CONTROLLED } from './controlled-options';
import { NOT_INVOCABLE } from './invocable';
import { misuse, spellName } from '../../private/checks';
import { addNote } from '../../private/warnings';

/** The construct ID of a provider's function, and of the responder's. */
export const FUNCTION_ID = 'Function';

/** Overrides a blueprint's defaults for a VPC, each of which requires the `vpc`. */
export const OUTSIDE_VPC = {
  vpc: undefined,
  vpcSubnets: undefined,
  securityGroups: undefined,
  allowAllOutbound: undefined,
  allowAllIpv6Outbound: undefined,
  ipv6AllowedForDualStack: undefined,
  filesystem: undefined,
} satisfies lambda.FunctionOptions;

const OWN_LOG_GROUP = 'the function has its own log group, which a blueprint for LogGroup configures';

/** The options that a blueprint cannot set, each with the reason. */
const IGNORED: Readonly<Record<string, string>> = {
  ...CONTROLLED,
  maxEventAge: 'it depends on how long CloudFormation waits',
  logRetention: OWN_LOG_GROUP,
  logRemovalPolicy: OWN_LOG_GROUP,
};

/**
 * Returns the props that the nearest blueprint yields for a construct that is about to be created. A key that is
 * present in `props` overrides the blueprint's default, even if its value is undefined.
 */
export function applyBlueprint<Props>(uniqueId: string, { scope, id }: InjectionContext, props: Props): Props {
  const blueprint = scope.node.scopes
    .filter((construct) => PropertyInjectors.hasPropertyInjectors(construct))
    .flatMap((construct) => PropertyInjectors.of(construct).for(uniqueId) ?? [])
    .at(-1);
  if (blueprint === undefined) return props;

  const injected: Props = blueprint.inject(props, { scope, id });
  // The constructor must not run the blueprint again, because a blueprint may create constructs.
  PropertyInjectors.of(scope).add({
    constructUniqueId: uniqueId,
    inject: (given, context) =>
      context.scope === scope && context.id === id ? given : blueprint.inject(given, context),
  });
  return injected;
}

/**
 * Applies the blueprint for functions, except for the options that this library controls.
 *
 * @param reasons why this function ignores an option, if not for the same reason as a provider's
 */
export function applyFunctionBlueprint(
  scope: Construct,
  props: lambda.FunctionProps,
  reasons: Readonly<Record<string, string>> = {},
): lambda.FunctionProps {
  const injected = { ...applyBlueprint(lambda.Function.PROPERTY_INJECTION_ID, { scope, id: FUNCTION_ID }, props) };
  for (const [name, reason] of Object.entries(NOT_INVOCABLE)) {
    if (Reflect.get(injected, name) === undefined) continue;
    throw misuse(
      scope,
      `A blueprint sets ${spellName(name)} for this function, but ${reason}. Make the blueprint skip functions ` +
        'whose scope is this construct.',
    );
  }

  const report = (name: string, reason: string): void =>
    addNote(
      scope,
      'blueprintOptionIgnored',
      `The blueprint's ${spellName(name)} does not apply to this function, because ${reason}.`,
    );

  for (const [name, reason] of Object.entries({ ...IGNORED, ...reasons })) {
    if (Reflect.get(injected, name) === undefined) continue;
    Reflect.deleteProperty(injected, name);
    report(name, reason);
  }
  if (injected.timeout !== props.timeout) report('timeout', 'how long CloudFormation waits is derived from its own');

  return { ...injected, timeout: props.timeout };
}
