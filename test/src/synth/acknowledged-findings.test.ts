/**
 * The manual lists each finding that the library acknowledges. The test reads the source, because an app would reach
 * only the acknowledgements of the options that it sets.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as ts from 'typescript';

const ROOT = join(__dirname, '..', '..', '..');

/** The functions that acknowledge `AwsSolutions-IAM5` without naming it. */
const FOR_WILDCARDS = /^(?:explainWildcards|createWildcardStatement)\(/;

/** The other ways to acknowledge a finding: of this library, of aws-cdk-lib and of cdk-nag. */
const FOR_RULES =
  /^(?:acknowledgeRules|createExplainedStatement|[^{]*\.(?:acknowledge(?:Warning)?|add\w+Suppressions\w*))\(|^[^{]*\.addMetadata\((?:[\w.]*ACKNOWLEDGED|'cdk_nag|'aws:cdk:ack)/;

/** The functions of src/provider/permissions/permissions.ts that pass on their callers' findings. */
const FORWARDERS = ['explainWildcards', 'createWildcardStatement', 'acknowledge', 'acknowledgeRules'];

const RULE = /^(?:[A-Z][\w.]*-[\w:]+|@aws-cdk\/[\w:-]+)(?=$|\[)/;
const ACTION = /^[a-z\d-]+:[A-Z]\w+$/;

/** Identifies each finding by its rule, and a wildcard also by its first IAM action. */
function identifyFindings(words: readonly string[]): string[] {
  const action = words.find((word) => ACTION.test(word)) ?? '';
  return words.flatMap((word) => RULE.exec(word) ?? []).map((rule) => `${rule} ${action}`.trim());
}

function listNodes(node: ts.Node): ts.Node[] {
  const isForwarder = ts.isFunctionDeclaration(node) && FORWARDERS.includes(node.name?.text ?? '');
  return isForwarder ? [] : [node, ...node.getChildren().flatMap(listNodes)];
}

/** Lists the strings in an expression, and in the file's variables that it uses. */
function listStrings(expression: ts.Node, variables: readonly ts.VariableDeclaration[]): string[] {
  return listNodes(expression).flatMap((node) => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateHead(node)) return [node.text];
    if (!ts.isIdentifier(node) || (ts.isPropertyAssignment(node.parent) && node.parent.name === node)) return [];
    const { initializer } =
      variables.filter(({ name, end }) => name.getText() === node.text && end <= node.pos).at(-1) ?? {};
    return initializer === undefined ? [] : listStrings(initializer, variables);
  });
}

function listAcknowledged(code: string): string[] {
  if (!/acknowledge|Wildcard|Explained|Suppressions|cdk_nag/i.test(code)) return [];
  const nodes = listNodes(ts.createSourceFile('source.ts', code, ts.ScriptTarget.Latest, true));
  const variables = nodes.filter(ts.isVariableDeclaration);
  return nodes.filter(ts.isCallExpression).flatMap((call) => {
    const isWildcard = FOR_WILDCARDS.test(call.getText());
    if (!isWildcard && !FOR_RULES.test(call.getText())) return [];
    const strings = call.arguments.flatMap((argument) => listStrings(argument, variables));
    const findings = identifyFindings(isWildcard ? ['AwsSolutions-IAM5', ...strings] : strings);
    return findings.length > 0 ? findings : [`an unknown rule in ${call.getText()}`];
  });
}

test('the manual has a row for each acknowledgement in the source, and no other', () => {
  const inSource = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => listAcknowledged(readFileSync(join(ROOT, 'src', file), 'utf8')));

  const page = readFileSync(join(ROOT, 'docs/internals/providers.md'), 'utf8');
  const [section = ''] = /^### Findings that the library acknowledges$[^]*?^#/m.exec(page) ?? [];
  const inManual = [...section.matchAll(/^\| (`.+ \| .+) \| .+ \|$/gm)].flatMap(([, ruleAndResource = '']) =>
    identifyFindings(ruleAndResource.split('`')),
  );

  expect(inSource).toContain('AwsSolutions-SF1');
  expect(inManual.sort()).toEqual(inSource.sort());
});

test.each([
  ["Validations.of(role).acknowledge({ id: 'AwsSolutions-IAM4', reason })", 'AwsSolutions-IAM4'],
  ["const actions = ['s3:GetObject']; explainWildcards(scope, why, { actions })", 'AwsSolutions-IAM5 s3:GetObject'],
  ['acknowledgeRules(role, imported)', 'an unknown rule in acknowledgeRules(role, imported)'],
])('a new acknowledgement is found: %s', (code, finding) => {
  expect(listAcknowledged(code)).toEqual([finding]);
});
