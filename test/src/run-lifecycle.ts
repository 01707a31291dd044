/**
 * Runs a stack's lifecycle without any functions, to test the order in which CloudFormation creates, updates and
 * deletes resources.
 */
import { Stack } from 'aws-cdk-lib';
import { anApp } from './support';
import { LocalCloudFormation, succeeded } from '../../local';

/**
 * Deploys each version of a stack, then deletes the stack.
 *
 * Every custom resource responds immediately. Its `name` property is its physical ID, so changing the name replaces it.
 *
 * @param watched the logical IDs of interest
 * @returns their events, such as `CREATE User`. Operations that overlap are listed as separate events, such as
 * `CREATE_IN_PROGRESS User`
 */
export async function runLifecycle(watched: RegExp, ...versions: ((stack: Stack) => void)[]): Promise<string[]> {
  const assemblies = versions.map((define) => {
    const app = anApp();
    define(new Stack(app, 'Stack'));
    return app.synth();
  });
  const responses = new Map<string, (response: { readonly body: string }) => void>();
  const cloudFormation = new LocalCloudFormation(assemblies[0]!, {
    remote: {
      openResponse: () => {
        const url = `https://responses.example/${responses.size}`;
        const response = new Promise<{ readonly body: string }>((resolve) => responses.set(url, resolve));
        return { url, next: async () => response };
      },
      send: (_serviceToken, request) => {
        const { RequestId, StackId, LogicalResourceId, ResourceProperties } = request;
        const PhysicalResourceId =
          request.RequestType === 'Delete'
            ? request.PhysicalResourceId
            : (ResourceProperties.name ?? LogicalResourceId);
        responses.get(request.ResponseURL)?.({
          body: JSON.stringify({ Status: 'SUCCESS', RequestId, StackId, LogicalResourceId, PhysicalResourceId }),
        });
      },
    },
  });
  try {
    for (const assembly of assemblies) succeeded(await cloudFormation.deploy('Stack', { assembly }));
    succeeded(await cloudFormation.destroy());
    return summarize(
      cloudFormation.events
        .filter(({ logicalId }) => watched.test(logicalId))
        .map(({ logicalId, status }) => `${status} ${logicalId}`),
    );
  } finally {
    await cloudFormation.close();
  }
}

/** Merges the two events of an operation into one line if nothing else happened between them. */
function summarize(events: readonly string[]): string[] {
  return events
    .filter((event, index) => event !== events[index - 1])
    .join('\n')
    .replace(/^(\w+)_IN_PROGRESS (\w+)\n\1_COMPLETE \2$/gm, '$1 $2')
    .split('\n');
}
