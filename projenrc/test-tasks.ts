/** The tasks that test, measure and demonstrate. */
import { type awscdk } from 'projen';

// No test leaves this machine, and reading a company's certificates triples the start-up time of Node.js.
const OFFLINE = { NODE_EXTRA_CA_CERTS: '' };
// Compilers and tests create many short-lived objects. With more room for them, Node.js collects less often.
const ROOMY = '$(echo "--max-semi-space-size=64 $NODE_OPTIONS")';

export function addTestTasks(project: awscdk.AwsCdkConstructLibrary): void {
  addEverydayTests(project);
  addFurtherTests(project);
  addBenchmarks(project);
  addDemo(project);
}

function addEverydayTests(project: awscdk.AwsCdkConstructLibrary): void {
  project.testTask.reset();
  project.testTask.say('Compiles everything, checks the types, then runs the quick tests');
  project.testTask.spawn(project.tasks.tryFind('build:all')!);
  project.testTask.spawn(project.tasks.tryFind('check:types')!);
  // `--selectProjects` takes a list, so it must not come last, where it would take a path for a project's name.
  project.testTask.exec('jest --selectProjects=unit --ci', { receiveArgs: true, env: OFFLINE });
  project.testTask.env('NODE_OPTIONS', ROOMY);

  project.addTask('test:near', {
    description: 'Compiles, then runs the suites that mirror the folders of the changed files',
    env: { NODE_OPTIONS: ROOMY },
    steps: [{ spawn: 'build:all' }, { exec: 'node --import tsx scripts/check/near.ts', receiveArgs: true }],
  });
  project.addTask('test:watch', { description: 'Run jest in watch mode', exec: 'jest --watch' });
  project.addTask('test:update', {
    description: 'Update jest snapshots',
    steps: [{ exec: 'jest --updateSnapshot --ci', receiveArgs: true }],
  });

  project.addTask('test:integration', {
    description: 'The tests that need only Node.js, and that npm test omits',
    env: { NODE_OPTIONS: ROOMY },
    steps: [
      { spawn: 'build:all' },
      {
        // They wait a third of their time, so there is one more worker than cores.
        exec: 'scripts/check/plain-path.sh npx jest --ci --ignoreProjects=unit --ignoreProjects=aws --maxWorkers=$(node -p "String(os.availableParallelism() + 1)")',
        receiveArgs: true,
        env: OFFLINE,
      },
    ],
  });
}

function addFurtherTests(project: awscdk.AwsCdkConstructLibrary): void {
  project.addTask('test:mutation', {
    description: 'Measures the tests of deletions, responses, masking and grants. Not part of the gate',
    steps: [{ exec: 'scripts/check/mutate.sh', receiveArgs: true }],
  });

  project.addTask('fuzz', {
    description: 'Every fuzzer, with a fresh seed and more cases than the gate plays',
    steps: [{ spawn: 'build:all' }, { exec: 'scripts/check/fuzz.sh' }],
  });
  project.addTask('test:faults', {
    description: 'Every fault, over every transport, on every Node.js that Lambda offers',
    steps: [{ exec: 'tsx test/runtimes/faults/run.ts', receiveArgs: true }],
  });
  project.addTask('test:python', {
    description: "Functions in Python, with Amazon's runtime client and without (needs python3)",
    steps: [{ spawn: 'build:all' }, { exec: 'test/runtimes/python/run.sh', receiveArgs: true }],
  });
  project.addTask('test:e2e', {
    description: 'Deploys the examples to an independent emulator, which the script installs, starts and stops',
    steps: [{ spawn: 'build:all' }, { exec: 'test/emulators/ministack/run.sh', receiveArgs: true }],
  });
  project.addTask('test:smoke', {
    description: 'Installs the packed package in an app, and takes that through the CLI, on any operating system',
    steps: [{ spawn: 'build:all' }, { exec: 'node --import tsx test/package/smoke/run.ts' }],
  });
  project.addTask('test:wine', {
    description: 'The same steps with the Windows builds of Node.js and Python, under Wine. Not part of the gate',
    steps: [{ spawn: 'build:all' }, { exec: 'node --import tsx test/package/smoke/run.ts --wine' }],
  });
  // No task: Ctrl-C has to reach the command itself, which then deletes what it created.
  project.package.setScript(
    'test:aws',
    'projen build:all && node scripts/install.mjs test/emulators/ministack/cdk && exec node --import tsx test/aws/run.ts',
  );
}

function addBenchmarks(project: awscdk.AwsCdkConstructLibrary): void {
  project.addTask('bench', {
    description: 'Every figure beside its peers, which are installed in bench/ only',
    steps: [
      { exec: 'node scripts/install.mjs bench' },
      { spawn: 'build:all' },
      { exec: 'test/runtimes/aws-lambda-ric/with.sh tsx bench/index.ts', receiveArgs: true },
    ],
  });
  project.addTask('bench:faults', {
    description: 'The fault matrix: this library beside its peers',
    steps: [
      { exec: 'node scripts/install.mjs bench' },
      { spawn: 'build:all' },
      { exec: 'test/runtimes/aws-lambda-ric/with.sh tsx bench/faults.ts', receiveArgs: true },
    ],
  });
}

function addDemo(project: awscdk.AwsCdkConstructLibrary): void {
  project.addTask('services', {
    description: 'Fakes the services that the examples call (Auth0, PostgreSQL …), to try the examples locally',
    exec: 'tsx test/support/fakes/index.ts',
  });
  project.addTask('demo', {
    description: 'The main job on embedded parts: no AWS account, no Docker (--verbose shows every event)',
    steps: [
      {
        say: 'Compiles everything, then plays the lifecycles of five stacks locally, step by step',
      },
      { spawn: 'build:all' },
      { exec: 'node --import tsx demo/database-user/demo.ts', receiveArgs: true },
      { exec: 'node --import tsx demo/migration/demo.ts', receiveArgs: true },
      { exec: 'node --import tsx demo/long-restore/demo.ts', receiveArgs: true },
      { exec: 'node --import tsx demo/website-config/demo.ts', receiveArgs: true },
      { exec: 'node --import tsx demo/website/demo.ts', receiveArgs: true },
    ],
  });
}
