/** Adds the wrapper that sets `DATABASE_URL` to the code of a job. Its source is in lambda/database. */
import * as fs from 'fs';
import * as path from 'path';
import { hashFiles, writeFiles } from './asset-files';
import type { BuiltCode } from './built-code';
import { DATABASE_WRAPPER, WrapperSettings } from '../../wire/deploy-task';
import { sha256 } from '../../wire/hash';

const FOLDER = path.join(__dirname, '..', '..', '..', 'assets', 'database');

/** The wrapper has files of its own, which do not count for the job's version, so that an upgrade runs no job. */
export function addDatabaseWrapper(
  code: BuiltCode,
  extension: 'cjs' | 'py',
  { isNameGiven }: WrapperSettings,
): BuiltCode {
  const contents = fs.readFileSync(path.join(FOLDER, `wrapper.${extension}`));
  const files = [
    { name: `${DATABASE_WRAPPER}.${extension}`, contents },
    { name: `${DATABASE_WRAPPER}.json`, contents: Buffer.from(JSON.stringify({ isNameGiven })) },
  ];

  return {
    hash: sha256(code.hash + hashFiles(files)),
    jobHash: code.jobHash ?? code.hash,
    write: (root) => {
      code.write(root);
      writeFiles(root, files);
    },
  };
}
