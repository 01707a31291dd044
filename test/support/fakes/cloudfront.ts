/** A fake CloudFront with one distribution. An invalidation completes when it is polled for the second time. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { text } from 'node:stream/consumers';

const API = 'xmlns="http://cloudfront.amazonaws.com/doc/2020-05-31/"';

export class FakeCloudFront {
  static async start(): Promise<FakeCloudFront> {
    const cloudFront = new FakeCloudFront();
    cloudFront.server.listen(0, '127.0.0.1');
    await once(cloudFront.server, 'listening');
    return cloudFront;
  }

  /** Paths of each invalidation. */
  readonly invalidations: (readonly string[])[] = [];
  /** Bucket and path of the only origin. */
  origin = { domainName: 'site.s3.eu-west-1.amazonaws.com', path: '' };
  /** Called before every request: the status and code of an error to return. */
  failure?: () => readonly [number, string] | undefined;
  private polls = 0;

  private readonly server: Server = createServer(
    (request, response) =>
      void text(request).then((body) => {
        response.setHeader('content-type', 'text/xml');
        const [failure, code] = this.failure?.() ?? [];
        if (failure !== undefined) {
          const error = `<Error><Code>${code}</Code><Message>${code}</Message></Error>`;
          return response.writeHead(failure).end(`<ErrorResponse>${error}</ErrorResponse>`);
        }
        if (request.url?.endsWith('/config') === true) {
          const { domainName, path } = this.origin;
          const origin = `<Origin><Id>site</Id><DomainName>${domainName}</DomainName><OriginPath>${path}</OriginPath></Origin>`;
          return response.end(
            '<DistributionConfig ' +
              `${API}><Origins><Quantity>1</Quantity><Items>${origin}</Items></Origins></DistributionConfig>`,
          );
        }
        this.polls = request.method === 'POST' ? 0 : this.polls + 1;
        if (request.method === 'POST') {
          this.invalidations.push([...body.matchAll(/<Path>([^<]*)/g)].map(([, path = '']) => path));
        }
        const status = this.polls > 1 ? 'Completed' : 'InProgress';
        return response
          .writeHead(request.method === 'POST' ? 201 : 200)
          .end(`<Invalidation ${API}><Id>I1</Id><Status>${status}</Status></Invalidation>`);
      }),
  );

  private constructor() {}

  get endpoint(): string {
    const address = this.server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  /**
   * Whether a URL has left the caches. Only a final `*` is a wildcard:
   * https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/invalidation-specifying-objects.html
   */
  hasInvalidated(url: string): boolean {
    return this.invalidations
      .flat()
      .some((path) => (path.endsWith('*') ? url.startsWith(path.slice(0, -1)) : url === path));
  }

  async close(): Promise<void> {
    this.server.close();
    this.server.closeAllConnections();
    await once(this.server, 'close');
  }
}
