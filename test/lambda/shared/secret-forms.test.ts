/** Random passwords in each supported quoting. test/runtimes/libraries has the statements of the real Knex. */
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { escapeLiteral } from 'pg';
import { Secrets } from '../../../lambda/shared/secrets';
import { RUNS, SEED } from '../../support/fuzz';

/** Each password begins and ends with this, which no quoting changes. */
const MARK = 'k7Qm';

const character = fc.oneof(fc.constantFrom(...'\'"`\\%?\té'), fc.string({ minLength: 1, maxLength: 1 }));
const passwords = fc.string({ unit: character, maxLength: 24 }).map((middle) => `${MARK}${middle}${MARK}`);

type Quote = (value: string) => string;

const QUOTINGS: Record<string, Quote> = {
  'no quotes': (password) => password,
  'standard SQL': (password) => `'${password.split("'").join("''")}'`,
  PostgreSQL: escapeLiteral,
  MySQL: (password) => `'${password.replace(/['"\\]/g, '\\$&').replaceAll('\t', '\\t')}'`,
  'a URL': encodeURIComponent,
  'a form': (password) => new URLSearchParams({ password }).toString(),
};

const PRINTERS: readonly Quote[] = [
  (sql) => sql,
  (sql) => JSON.stringify({ sql }),
  (sql) => inspect({ sql }),
  // With every kind of quote in a string, `inspect` must escape one of them.
  (sql) => inspect({ sql: `\`a\` "b" ${sql}` }),
  // A reply that holds a string of JSON.
  (sql) => inspect({ SecretString: JSON.stringify({ sql }) }),
  (sql) => JSON.stringify({ SecretString: JSON.stringify({ sql }) }),
];

test.each(Object.entries(QUOTINGS))('a password in %s is masked, also in JSON and inspect', (_name, quote) => {
  const isMasked = (password: string): boolean => {
    const secrets = new Secrets();
    secrets.register(password);
    return PRINTERS.every((print) => !secrets.mask(print(quote(password))).includes(MARK));
  };

  fc.assert(fc.property(passwords, isMasked), { seed: SEED, numRuns: RUNS });
});

test('a password is masked after Knex has numbered its `?` and unescaped its `\\?`', () => {
  const secrets = new Secrets();
  secrets.register('one?two\\?three?');

  expect(secrets.mask("CREATE USER bob PASSWORD 'one$1two?three$2'")).toBe("CREATE USER bob PASSWORD '***'");
});
