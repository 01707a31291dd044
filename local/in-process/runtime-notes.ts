/**
 * The runtime keeps a file for each resource in the temporary folder, which Lambda discards with the execution
 * environment. A test uses the machine's temporary folder, so the file exists there only while the handler runs.
 * Changing `TMPDIR` instead would also affect the test, which shares the process.
 */
import { sha256 } from '../../src/wire/hash';
import { CustomResourceRequest } from '../cloudformation/protocol/request';

export class RuntimeNotes {
  private content: Buffer | undefined;

  /** Runs `call` with the file as the last call left it. */
  async provide<T>(request: CustomResourceRequest, call: () => Promise<T>): Promise<T> {
    const { StackId, LogicalResourceId } = request;
    // Not imported, because tests mock these modules and the runtime bypasses the mocks.
    const fs = process.getBuiltinModule('fs');
    const folder = process.getBuiltinModule('os').tmpdir();
    const file = `${folder}/custom-resource-${sha256(`${StackId}/${LogicalResourceId}`)}`;

    if (this.content !== undefined && fs.existsSync(folder)) fs.writeFileSync(file, this.content);
    try {
      return await call();
    } finally {
      this.content = fs.existsSync(file) ? fs.readFileSync(file) : undefined;
      fs.rmSync(file, { force: true });
    }
  }
}
