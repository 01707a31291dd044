/** The terms in which table.ts describes a user's mistake, and how its stack must end. */
import type { Stack } from 'aws-cdk-lib';
import type { LocalCloudFormation } from '../../../local';

export type Language = 'typescript' | 'python';

export interface Place {
  readonly stack: Stack;
  /** A construct ID for each resource, which also names its thing. */
  readonly names: readonly string[];
  readonly language: Language;
}

/** Adds the resources of one deployment. */
export type Declare = (place: Place) => void;

export interface Mistake {
  readonly name: string;
  /** @default - both */
  readonly language?: Language;
  /** All but the last succeed. */
  readonly steps: readonly (Declare | 'deleted manually' | 'destroy')[];
  /** The stack's status after the last step. */
  readonly status: string;
  /** What the stack's events must say. */
  readonly reason?: RegExp;
  /** What the functions' logs must say, at least with three resources. */
  readonly log?: RegExp;
  /** What neither the events nor the logs may contain. */
  readonly secret?: string;
  /** The value that each resource's thing has afterwards. Without it, no thing exists. */
  readonly value?: string;
  /** For a stack that is stuck: a page of the manual, and its sentence about this. The test then skips the resources. */
  readonly limit?: readonly [page: string, sentence: string];
  /** Follows that sentence's remedy, after which the stack must be deleted without skipping a resource. */
  readonly unblock?: (cloud: LocalCloudFormation) => void;
  /** What differs with three resources. */
  readonly withThree?: Pick<Mistake, 'status' | 'limit' | 'unblock'>;
  /** A deployment that changes none of the resources, and must succeed afterwards in that language. */
  readonly unrelated?: Partial<Record<Language, Declare>>;
  /** The first deployment of advice that takes two. */
  readonly beforeFix?: Declare;
  /** A deployment that follows the advice, after which each thing has the value `fixed`. */
  readonly fix?: Declare;
  /** Whether the things outlast their stack. */
  readonly isKept?: true;
}
