/**
 * `npm run services`: stands for what the functions of the examples call, at the addresses that their README
 * files name. Prints each request.
 */
import { fillArchive } from './archive';
import { Auth0 } from './auth0';
import { Cloudflare } from './cloudflare';
import { EmbeddedDatabase } from './embedded-database';
import { FlagService } from './flag-service';
import { TinyS3 } from './tiny-s3';

async function main(): Promise<void> {
  await new Auth0((line) => console.log(`Auth0: ${line}`)).start(4001);
  await new Cloudflare((line) => console.log(`Cloudflare: ${line}`)).start(4002);
  await new FlagService((line) => console.log(`flag service: ${line}`)).start(4003);
  await TinyS3.start(4004);
  await fillArchive(await EmbeddedDatabase.start(4005));
  console.log(
    'Auth0, Cloudflare, the flag service, Amazon S3 and PostgreSQL are played on the ports 4001 to 4006 of ' +
      'this machine; end them with Ctrl+C',
  );
}

main().catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
