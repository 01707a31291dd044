/**
 * Runs before every test file, and turns off the parts of `App.synth` that no test needs.
 *
 * The CDK validates templates against CloudFormation's schemas, which takes seconds in each file that synthesizes. One
 * test does so on purpose (test/src/synth/nag.integration.test.ts), and cfn-lint checks the same schemas. The CDK also
 * captures a stack trace for each resource, which takes a sixth of the time.
 */
process.env.CDK_VALIDATION = 'false';
process.env.CDK_CONTEXT_JSON = JSON.stringify({ 'aws:cdk:disable-creation-stack-traces': true });
