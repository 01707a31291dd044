/**
 * Plays the life of a stack without any function: for tests of the order in which CloudFormation makes,
 * changes and deletes.
 */
import { Stack } from 'aws-cdk-lib';
import { anApp } from './support';
import { LocalCloudFormation, succeeded } from '../../local';

/**
 * Deploys a stack in each version, then deletes it.
 *
 * Every custom resource answers at once. Its property `name` is the id of its thing, so that another name is
 * a replacement.
 *
 * @param watched logical ids of interest
 * @returns what happened to them, such as `CREATE User`; what happened at the same time is left in its parts,
 * such as `CREATE_IN_PROGRESS User`
 */
export async function playLife(watched: RegExp, ...versions: ((stack: Stack) => void)[]): Promise<string[]> {
  const assemblies = versions.map((define) => {
    const app = anApp();
    define(new Stack(app, 'Stack'));
    return app.synth();
  });
  const answers = new Map<string, (answer: { readonly body: string }) => void>();
  const cloudFormation = new LocalCloudFormation(assemblies[0]!, {
    remote: {
      openResponse: () => {
        const url = `https://answers.example/${answers.size}`;
        const answer = new Promise<{ readonly body: string }>((resolve) => answers.set(url, resolve));
        return { url, next: async () => answer };
      },
      send: (_serviceToken, request) => {
        const { RequestId, StackId, LogicalResourceId, ResourceProperties } = request;
        const PhysicalResourceId =
          request.RequestType === 'Delete'
            ? request.PhysicalResourceId
            : (ResourceProperties.name ?? LogicalResourceId);
        answers.get(request.ResponseURL)?.({
          body: JSON.stringify({ Status: 'SUCCESS', RequestId, StackId, LogicalResourceId, PhysicalResourceId }),
        });
      },
    },
  });
  try {
    for (const assembly of assemblies) succeeded(await cloudFormation.deploy('Stack', { assembly }));
    succeeded(await cloudFormation.destroy());
    return inWords(
      cloudFormation.events
        .filter(({ logicalId }) => watched.test(logicalId))
        .map(({ logicalId, status }) => `${status} ${logicalId}`),
    );
  } finally {
    await cloudFormation.close();
  }
}

/** An operation that ends before anything else begins is one line. */
function inWords(events: readonly string[]): string[] {
  return events
    .filter((event, index) => event !== events[index - 1])
    .join('\n')
    .replace(/^(\w+)_IN_PROGRESS (\w+)\n\1_COMPLETE \2$/gm, '$1 $2')
    .split('\n');
}
