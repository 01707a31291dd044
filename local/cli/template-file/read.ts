/** Reads a template in YAML or JSON, and records the line of each of its parts. */
import { isUtf8 } from 'node:buffer';
import { convertTemplate, TemplateFile } from './convert';
import { limitSize, limitSourceSize } from './limit';
import { parseYaml } from './parse';
import { repairYaml } from './repair';

export function readTemplateFile(bytes: Buffer): TemplateFile {
  const source = decode(bytes);
  limitSourceSize(source);

  const parsed = parseYaml(repairYaml(source));
  limitSize(parsed);

  const file = convertTemplate(parsed);
  if (file.template.Resources !== undefined) return file;
  throw new Error('The file has no Resources. Pass a CloudFormation template, or the folder that cdk synth writes.');
}

/** Windows PowerShell writes UTF-16 for `>`, and its code page for `Set-Content`. The decoder removes a byte order mark. */
function decode(bytes: Buffer): string {
  const utf16 = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)];
  return new TextDecoder(utf16 ?? (isUtf8(bytes) ? 'utf-8' : 'windows-1252')).decode(bytes).replace(/\r\n?/g, '\n');
}
