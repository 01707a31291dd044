/** Which outputs set `NoEcho`. ../runtimes/python/module/vectors.ts passes the rows to the Python module. */

interface Row {
  /** What the handler passes to `mask`. */
  readonly masked?: unknown;
  readonly outputs: Readonly<Record<string, unknown>>;
  readonly isSecret: boolean;
}

const PASSWORD = 'k8F/q2 mZx7w';
const CREDENTIALS = { host: 'orders.cluster.example.internal', port: 5432, username: 'admin', password: PASSWORD };

const SECRET: readonly Omit<Row, 'isSecret'>[] = [
  ...['password', 'AdminPassword', 'client_secret', 'SecretAccessKey', 'api-key', 'token', 'refreshToken'].map(
    (name) => ({ outputs: { user: 'shop', [name]: 'correct.horse' } }),
  ),
  { outputs: { database: { password: PASSWORD } } },
  { masked: PASSWORD, outputs: { lines: ['first', `login ${PASSWORD}`] } },
  { masked: PASSWORD, outputs: { dsn: `postgres://shop:${encodeURIComponent(PASSWORD)}@db.example/100%` } },
  { masked: 'correct.horse', outputs: { value: 'correct.horse' } },
  { masked: CREDENTIALS, outputs: { login: `admin:${PASSWORD}` } },
  { masked: JSON.stringify(CREDENTIALS), outputs: { login: `admin:${PASSWORD}` } },
];

const HARMLESS: readonly Omit<Row, 'isSecret'>[] = [
  { outputs: { verificationToken: 'site-verification=4f1c', secretName: 'admin', accessKeyId: 'AKIA1', key: 'a' } },
  { outputs: { adminSecret: 'arn:aws:secretsmanager:us-east-1:123456789012:secret:admin-a1B2c3' } },
  { outputs: { hasPassword: true, isSecret: false, password: '' } },
  { masked: 'postgres', outputs: { endpoint: 'postgres.example:5432', arn: 'arn:aws:rds:us-east-1:1:db:postgres' } },
  { masked: 'abc', outputs: { value: 'abcdef' } },
  { masked: CREDENTIALS, outputs: { console: `https://${CREDENTIALS.host}/admin`, port: 5432 } },
  { masked: JSON.stringify(CREDENTIALS), outputs: { console: `https://${CREDENTIALS.host}/admin`, port: 5432 } },
];

export const SECRET_OUTPUTS: readonly Row[] = [
  ...SECRET.map((row) => ({ ...row, isSecret: true })),
  ...HARMLESS.map((row) => ({ ...row, isSecret: false })),
];
