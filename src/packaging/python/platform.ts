/** The Python version and the system that a function runs on. Packages must be built for both. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { misuse } from '../../private/checks';
import { markAsDefault } from '../../private/default-runtime';

/** What a wheel must support. */
export interface Platform {
  /** Such as `3.13`. */
  readonly version: string;
  /** The architecture, as wheels spell it. */
  readonly machine: 'x86_64' | 'aarch64';
  /** The minor version of the C library. */
  readonly glibc: number;
}

/** It does not follow aws-cdk-lib, because pinned packages have no wheels for a later version. */
const DEFAULT_RUNTIME = 'python3.13';

/** The oldest version that `custom_resource_kit` supports. */
const OLDEST_MINOR = 10;

export function createDefaultRuntime(): lambda.Runtime {
  return markAsDefault(new lambda.Runtime(DEFAULT_RUNTIME, lambda.RuntimeFamily.PYTHON, { supportsInlineCode: true }));
}

/**
 * Python 3.12 and later run on Amazon Linux 2023, and earlier versions on Amazon Linux 2.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-python.html
 */
export function findPlatform(scope: IConstruct, runtime = '', architecture = 'x86_64'): Platform {
  const minor = Number(/^python3\.(\d+)$/.exec(runtime)?.[1] ?? 0);
  if (minor < OLDEST_MINOR) {
    throw misuse(
      scope,
      `A Python handler requires the runtime python3.${OLDEST_MINOR} or later, but runtime is ${runtime}. Omit it to ` +
        `use ${DEFAULT_RUNTIME}.`,
    );
  }
  if (architecture !== 'x86_64' && architecture !== 'arm64') {
    throw misuse(
      scope,
      `Python packages can be installed for x86_64 and arm64, but architecture is ${architecture}. Pass ` +
        'Architecture.X86_64 or Architecture.ARM_64.',
    );
  }

  return {
    version: `3.${minor}`,
    machine: architecture === 'arm64' ? 'aarch64' : 'x86_64',
    glibc: minor >= 12 ? 34 : 26,
  };
}

export function describePlatform({ version, machine }: Platform): string {
  return `Python ${version} on Linux ${machine}`;
}
