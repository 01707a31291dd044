/**
 * `npm run services`: fakes the services that the examples call, at the addresses that their README files
 * name. Prints each request.
 */
import { fillArchive } from './archive';
import { Auth0 } from './auth0';
import { Cloudflare } from './cloudflare';
import { EmbeddedDatabase } from './embedded-database';
import { FlagService } from './flag-service';
import { FakeS3 } from './s3';

async function main(): Promise<void> {
  await new Auth0((line) => console.log(`Auth0: ${line}`)).start(4001);
  await new Cloudflare((line) => console.log(`Cloudflare: ${line}`)).start(4002);
  await new FlagService((line) => console.log(`flag service: ${line}`)).start(4003);
  await FakeS3.start({ port: 4004 });
  await fillArchive(await EmbeddedDatabase.start(4005));
  console.log(
    'Auth0, Cloudflare, the flag service, Amazon S3 and PostgreSQL are running locally on ports 4001 to 4006. ' +
      'Press Ctrl+C to stop them.',
  );
}

main().catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
