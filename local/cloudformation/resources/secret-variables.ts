/**
 * Reads the secrets that a function's environment variables refer to.
 *
 * CloudFormation resolves them when it deploys the function. Here, properties are saved and printed, so they keep the
 * references, and only the function's process gets the values.
 */
import { Emulator } from './emulator/emulator';
import { hasSecretReference, resolveSecretReferences } from './emulator/secret-references';
import { FunctionDefinition, parseFunctionArn } from '../../lambda/function-definition';
import { getErrorMessage } from '../../shared/json';

type Variables = Readonly<Record<string, string>>;

export interface SecretVariableSettings {
  readonly emulator?: Emulator;
  /** The variables that the user has set for every function. Their references are not read. */
  readonly overrides: Variables;
  readonly log: (message: string) => void;
}

export class SecretVariables {
  /** The problems that an event or a log line has reported. */
  private readonly reported = new Set<string>();

  constructor(private readonly settings: SecretVariableSettings) {}

  /** Returns a message for each variable that cannot be resolved, for the events of the function's resource. */
  async check(variables: Variables, region: string): Promise<readonly string[]> {
    const { problems } = await this.read(variables, region);
    for (const problem of problems) this.reported.add(problem);
    return problems;
  }

  /** Returns the resolved variables of a process that starts. It logs a problem that no event has reported. */
  async resolve({ functionName, functionArn, environment }: FunctionDefinition): Promise<Variables> {
    const { values, problems } = await this.read(environment, parseFunctionArn(functionArn).region);

    for (const problem of problems) {
      if (!this.reported.has(problem)) this.settings.log(`${functionName}: ${problem}`);
      this.reported.add(problem);
    }
    return values;
  }

  private async read(variables: Variables, region: string): Promise<{ values: Variables; problems: string[] }> {
    const values: Record<string, string> = {};
    const problems: string[] = [];

    for (const [name, value] of Object.entries(variables)) {
      if (!hasSecretReference(value) || Object.hasOwn(this.settings.overrides, name)) continue;
      try {
        values[name] = await this.readValue(value, region);
      } catch (error) {
        const cause = getErrorMessage(error);
        problems.push(
          `The secret in the variable ${name} is not resolved. ${cause} To set it, pass --env ${name}=VALUE.`,
        );
      }
    }
    return { values, problems };
  }

  private async readValue(value: string, region: string): Promise<string> {
    const { emulator } = this.settings;
    if (emulator === undefined) throw new Error('Secrets are read from the emulator of --endpoint, and there is none.');

    const resolved = await resolveSecretReferences(value, region, emulator);
    // Node.js would reject it, with an error that quotes the value.
    if (resolved.includes('\0')) throw new Error('Its value has a null character.');
    return resolved;
  }
}
