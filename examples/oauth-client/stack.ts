import * as path from 'node:path';
import { CfnOutput, SecretValue, Stack, type StackProps } from 'aws-cdk-lib';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { oauthClient } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/** An Auth0 client. It takes `name` and `callbacks`, and exposes `clientId` and `clientSecret`. */
export class OAuthClient extends defineConstruct(oauthClient) {}

export interface ShopStackProps extends StackProps {
  /** The URL of the Auth0 tenant, such as `https://shop.eu.auth0.com`. */
  readonly auth0Url: string;
  /** The URLs that users may be redirected to after they log in. */
  readonly callbacks: string[];
}

/** An application whose users log in with Auth0. */
export class ShopStack extends Stack {
  constructor(scope: Construct, id: string, props: ShopStackProps) {
    super(scope, id, props);

    // Create this secret manually, with the credentials of an application that may manage clients:
    // { "clientId": "…", "clientSecret": "…" }
    const management = Secret.fromSecretNameV2(this, 'Management', 'auth0/management');
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
      environment: { AUTH0_URL: props.auth0Url, AUTH0_SECRET: management.secretName },
    });
    management.grantRead(provider);

    const client = new OAuthClient(this, 'Client', { provider, name: 'Shop', callbacks: props.callbacks });

    // The application reads this secret at startup. CloudFormation resolves the value, so it is not in the template.
    const login = new Secret(this, 'Login', {
      secretObjectValue: {
        clientId: SecretValue.unsafePlainText(client.clientId),
        clientSecret: SecretValue.resourceAttribute(client.clientSecret),
      },
    });
    new CfnOutput(this, 'LoginSecret', { value: login.secretArn });
  }
}
