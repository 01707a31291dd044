/** Fails if a stack in one of these assemblies has an error of synthesis: `check-errors.ts ASSEMBLY...`. */
import { checkAnnotations, readStacks } from '../../../local/cloudformation/assembly/cloud-assembly';

for (const assembly of process.argv.slice(2)) {
  for (const stack of readStacks(assembly)) checkAnnotations(stack);
}
