/** Secrets Manager for the tutorial's handler. */
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../support/fakes/http-service';

/** The password in every secret but the administrator's. It needs escaping in SQL. */
export const USER_PASSWORD = "it's-generated";

export class SecretsService extends HttpService {
  constructor(private readonly admin = { username: 'postgres', password: 'local-only' }) {
    super();
  }

  /** The variables that point an AWS client here. */
  get environment(): Record<string, string> {
    return { AWS_ENDPOINT_URL: this.url, AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  }

  /** The same variables, as options of the CLI. */
  get options(): string[] {
    return Object.entries(this.environment).flatMap(([name, value]) => ['--env', `${name}=${value}`]);
  }

  protected respond({ body }: ServiceRequest): ServiceResponse {
    const secret = body.SecretId === 'shop/admin' ? this.admin : { password: USER_PASSWORD };
    return { status: 200, body: { SecretString: JSON.stringify(secret) } };
  }
}
