/** The contract of an Auth0 client. The construct and the handler both derive their types from it. */
import * as z from 'zod';
import { defineResource } from 'cdk-custom-resource-kit/contract';

export const oauthClient = defineResource({
  resourceType: 'Custom::OAuthClient',
  properties: z.object({
    /** The name that users see when they log in. */
    name: z.string().min(1),
    /** The URLs that users may be redirected to after they log in. */
    callbacks: z.array(z.string()).default([]),
  }),
  outputs: { clientId: 'string', clientSecret: 'string' },
  // The secret is masked in the console and in logs. Using it in a stack output is an error.
  secretOutputs: ['clientSecret'],
});
