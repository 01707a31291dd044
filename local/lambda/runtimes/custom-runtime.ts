/**
 * Determines whether this machine can start the `bootstrap` of a `provided` runtime, such as a program in Go or Rust.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/runtimes-custom.html
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ELF_MACHINES } from './python/compiled-modules';
import { getOperatingSystem } from '../../operating-system';
import { FunctionDefinition } from '../function-definition';

/** The position of `e_machine` in an ELF header. */
const MACHINE_OFFSET = 18;

/** @returns why it cannot start, or undefined if nothing is known against it */
export function inspectBootstrap({ functionName, codePath, hasLayers }: FunctionDefinition): string | undefined {
  const file = join(codePath, 'bootstrap');
  const problem = existsSync(file) ? findForeignFormat(readFileSync(file)) : describeAbsence(hasLayers === true);
  return problem && `Function ${functionName}: ${problem}`;
}

function describeAbsence(hasLayers: boolean): string {
  const layers = hasLayers ? ', and layers do not run locally' : '';
  return `Its code has no file named bootstrap${layers}. Add that file to the code.`;
}

function findForeignFormat(program: Buffer): string | undefined {
  const { startsScripts, linuxArchitecture } = getOperatingSystem();
  const start = program.toString('latin1', 0, 4);
  if (start.startsWith('#!') && !startsScripts) {
    return 'Its bootstrap is a script, which this system cannot start. Run the command on Linux, such as in WSL.';
  }

  if (start !== '\x7fELF' || program.length < MACHINE_OFFSET + 2) return undefined;
  const architecture = ELF_MACHINES[program.readUInt16LE(MACHINE_OFFSET)];
  if (architecture === undefined || architecture === linuxArchitecture) return undefined;

  const fix = 'Build it for this machine, or run the command on that platform.';
  return `Its bootstrap was built for Linux on ${architecture}, and cannot start here. ${fix}`;
}
