/** Deploys examples/shared-provider against a fake Cloudflare. */
import { synthesize, withCloudFormation } from './support';
import { DnsStack } from '../../examples/shared-provider/dns-stack';
import { ServiceStack } from '../../examples/shared-provider/service-stack';
import { Cloudflare } from '../support/fakes/cloudflare';

const HOST = 'd111111abcdef8.cloudfront.net';

test("stacks that share one function create, replace and delete their own names, and cannot take over another's", async () => {
  const cloudflare = await new Cloudflare().start();
  const company = (shop: string) =>
    synthesize((app) => {
      const { provider: dns } = new DnsStack(app, 'Dns', { zoneId: 'zone' });
      new ServiceStack(app, 'Shop', { dns, domainName: shop, host: HOST });
      new ServiceStack(app, 'Blog', { dns, domainName: 'blog.example.com', host: HOST });
    });
  const names = () => [...cloudflare.records.values()].map(({ name }) => name).sort();
  const environment = { CLOUDFLARE_URL: cloudflare.url, AWS_ENDPOINT_URL_SECRETS_MANAGER: cloudflare.url };
  await withCloudFormation(company('shop.example.com'), { lambda: { environment } }, async (cloudFormation) => {
    for (const stack of ['Dns', 'Shop', 'Blog']) {
      expect(await cloudFormation.deploy(stack)).toMatchObject({ status: 'CREATE_COMPLETE' });
    }
    expect(names()).toEqual(['blog.example.com', 'shop.example.com']);

    expect(await cloudFormation.deploy('Shop', { assembly: company('store.example.com') })).toMatchObject({
      status: 'UPDATE_COMPLETE',
    });
    expect(names()).toEqual(['blog.example.com', 'store.example.com']);

    expect(await cloudFormation.deploy('Shop', { assembly: company('blog.example.com') })).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringContaining('A CNAME record with that host already exists.'),
    });
    expect(names()).toEqual(['blog.example.com', 'store.example.com']);

    expect(await cloudFormation.destroy('Shop')).toMatchObject({ status: 'DELETE_COMPLETE' });
    expect(names()).toEqual(['blog.example.com']);
  }).finally(async () => cloudflare.close());
});
