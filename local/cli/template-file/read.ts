/** Reads a template in YAML or JSON, and records the line of each of its parts. */
import { convertTemplate, TemplateFile } from './convert';
import { limitSize, limitSourceSize } from './limit';
import { parseYaml } from './parse';
import { repairYaml } from './repair';
import { findContentProblem, TOO_DEEP } from '../../cloudformation/template/limits';
import { getErrorMessage } from '../../shared/json';
import { decodeText } from '../decode-text';

export function readTemplateFile(bytes: Buffer): TemplateFile {
  const source = decodeText(bytes);
  limitSourceSize(source);

  const file = convertSource(source);
  const problem = findContentProblem(file.template);
  if (problem !== undefined) throw new Error(problem);

  if (file.template.Resources !== undefined) return file;
  throw new Error('The file has no Resources. Pass a CloudFormation template, or the folder that cdk synth writes.');
}

function convertSource(source: string): TemplateFile {
  try {
    const parsed = parseYaml(repairYaml(source));
    limitSize(parsed);
    return convertTemplate(parsed);
  } catch (error) {
    // The parser is recursive, so the call stack may overflow before the depth is known.
    throw getErrorMessage(error).includes('Maximum call stack size') ? new Error(TOO_DEEP) : error;
  }
}
