/** Options for `ProviderHandler.fromPython`. */
import * as lambda from 'aws-cdk-lib/aws-lambda';

/** Options for `ProviderHandler.fromPython`. Relative paths start at the app's working directory, as the entry does. */
export interface PythonHandlerOptions {
  /**
   * The name in the entry that Lambda calls.
   *
   * @default 'handler'
   */
  readonly handlerName?: string;

  /**
   * The folder to deploy.
   *
   * It must contain the entry, and imports start there. Set it if the entry is part of a package, or imports code from
   * the folders around it.
   *
   * @default - the entry's folder
   */
  readonly root?: string;

  /**
   * Files and folders below `root` to omit, in the syntax of `.gitignore`, such as `['tests', '*.md']`.
   *
   * Hidden files, virtual environments, `__pycache__`, `node_modules`, `cdk.out`, and requirements and lock files are
   * omitted by default. To deploy a hidden file, negate its name: `'!.config'`.
   *
   * @default - all other files are deployed, and count for the asset's hash
   */
  readonly exclude?: string[];

  /**
   * The path of a requirements file or a `pyproject.toml` that lists the packages to install.
   *
   * If the project or its workspace has a `uv.lock`, those versions are installed, which requires uv.
   *
   * Packages are cached in `~/.cache/cdk-custom-resource-kit` until the requirements change. Their commands, such as
   * `alembic`, are omitted. Build a package that must be compiled into a layer.
   *
   * @default - `requirements.txt` in `root`, or else `pyproject.toml` in `root`, or else no packages
   */
  readonly requirements?: string;

  /**
   * The Lambda runtime, which must be Python 3.10 or later.
   *
   * @default - the function's `runtime` if it is set, otherwise Python 3.13
   */
  readonly runtime?: lambda.Runtime;
}
