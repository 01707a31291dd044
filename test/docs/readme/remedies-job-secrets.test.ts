/** Follows docs/write/secrets.md on a secret in a job's environment. */
import { AccessKey, User } from 'aws-cdk-lib/aws-iam';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { DeployTask, Job, type HandlerJobOptions } from '../../../src';
import { theTask } from '../../src/deploy-task/support';
import { aHandler, aStack, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

function synthesizeTask(pass: (key: AccessKey, secret: Secret) => HandlerJobOptions) {
  const stack = aStack();
  const key = new AccessKey(stack, 'Key', { user: new User(stack, 'User') });
  const secret = new Secret(stack, 'Stored', { secretStringValue: key.secretAccessKey });
  new DeployTask(stack, 'Task', { job: Job.fromHandler(aHandler(), pass(key, secret)) });
  return theTask(stack)[1];
}

test("an attribute in a job's environment is copied into the task's version", () => {
  const { version } = synthesizeTask((key) => ({ environment: { KEY: key.secretAccessKey.unsafeUnwrap() } }));

  expect(JSON.stringify(version)).toContain('SecretAccessKey');
});

test("a secret's name and secretArns keep the value out of the task's properties", () => {
  const task = synthesizeTask((_, secret) => ({
    environment: { NAME: secret.secretName },
    secretArns: { ARN: secret },
  }));

  expect(JSON.stringify(task)).not.toContain('SecretAccessKey');
});
