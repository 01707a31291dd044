/**
 * The names that properties and outputs cannot have. The compiler checks both, and `defineResource` also checks the
 * names of outputs at run time.
 */
import { RESERVED_PROPERTIES } from '../wire';

/** The members of a construct. A getter for an output with the same name would break the construct. */
export const MEMBERS = [
  'node',
  'stack',
  'env',
  'ref',
  'with',
  'getAtt',
  'getAttString',
  'getAttNumber',
  'getAttBoolean',
  'getAttStringList',
  'grantPrincipal',
  'applyRemovalPolicy',
  'applyCrossStackReferenceStrength',
  'constructor',
  'prototype',
  '__proto__',
  'toString',
  'toLocaleString',
  'valueOf',
  'hasOwnProperty',
  'isPrototypeOf',
  'propertyIsEnumerable',
  'resource',
  'cfnResource',
  'outputs',
  'typed',
  'physicalName',
  'generatePhysicalName',
  'getResourceNameAttribute',
  'getResourceArnAttribute',
  '_enableCrossEnvironment',
  '_allowCrossEnvironment',
  '_customAccount',
  '_customRegion',
  '_physicalNameMode',
  '_givenPhysicalName',
  '_physicalName',
  '_generatedPhysicalName',
] as const;

/** The props that every construct of a contract has in addition to the contract's properties. */
type CommonProp = 'provider' | 'serviceTimeout' | 'removalPolicy';

/** A name that no property can have. */
export type TakenPropertyName = CommonProp | (typeof RESERVED_PROPERTIES)[number];
/** A name that no output can have. */
export type TakenOutputName = (typeof MEMBERS)[number];
