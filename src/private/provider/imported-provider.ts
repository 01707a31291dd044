/** A provider that another app or stack has made. This app knows its `ServiceToken` only. */
import { Duration, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { checkServiceToken } from './service-token';
import { checkServiceTimeout } from './times';
import { IResourceProvider, ResourceProviderAttributes } from '../../resource-provider-ref';
import { misuse } from '../checks';
import { setWays } from '../properties/size';

export class ImportedProvider extends Construct implements IResourceProvider {
  public readonly grantPrincipal: iam.IPrincipal = new iam.UnknownPrincipal({ resource: this });
  public readonly serviceToken: string;
  public readonly serviceTimeout?: Duration;

  constructor(scope: Construct, id: string, { serviceToken, serviceTimeout }: ResourceProviderAttributes) {
    super(scope, id);
    checkServiceToken(this, serviceToken);
    checkServiceTimeout(this, { serviceTimeout });
    setWays(this, { isPublished: serviceToken.split(':')[2] === 'sns' });
    this.serviceToken = serviceToken;
    this.serviceTimeout = serviceTimeout;
  }

  public attachInlinePolicy(policy: iam.Policy): void {
    const document = JSON.stringify(Stack.of(policy).resolve(policy.document), undefined, 2);
    const fault = 'the role must be known to attach a policy, got a provider that is imported by its serviceToken';
    throw misuse(this, `${fault}; add this policy to the role of its function\n${document}`);
  }
}
