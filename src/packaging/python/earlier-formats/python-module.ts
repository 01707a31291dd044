/**
 * In 0.2.0, the files of `custom_resource_kit` counted for the version of a Python job, so each upgrade would have run
 * the job again. That version's files now count in place of the current ones, which keeps the deployed values.
 * Never change python-module.json. Its code is only hashed, and is neither run nor deployed.
 */
import files from './python-module.json';
import type { NamedFile } from '../../shared/asset-files';

export function listFrozenModuleFiles(): NamedFile[] {
  return Object.entries(files).map(([name, code]) => ({ name, contents: Buffer.from(code) }));
}
