/** A server on the loopback interface that the guards take for AWS, so that no test points a client at AWS itself. */
import { createServer } from 'node:net';
import { AWS_APIS } from '../../../local/shared/aws-hosts';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';

/** Not 127.0.0.1, where a function must still reach the Runtime API and the emulator. */
export const STAND_IN_HOST = 'localhost';

/** For a function with an AWS SDK, which could otherwise ask the instance metadata service for credentials. */
export const NO_METADATA = { AWS_EC2_METADATA_DISABLED: 'true' };

export interface AwsStandIn {
  port: number;
  url: string;
  /** How many connections the server has got in the current test. It closes each at once. */
  connections: number;
}

/** Adds the server to the rule for hosts. That affects the sources in local/, and not the compiled package. */
export function useAwsStandIn(): Readonly<AwsStandIn> {
  const aws = { port: 0, url: '', connections: 0 };
  const server = createServer((socket) => {
    aws.connections += 1;
    socket.destroy();
  });

  beforeAll(async () => {
    await listenOnLoopback(server);
    aws.port = Number(formatAddress(server).split(':')[1]);
    aws.url = `https://${STAND_IN_HOST}:${aws.port}`;
    AWS_APIS.push({ host: String.raw`(^|\.)${STAND_IN_HOST}$`, ports: [aws.port] });
  });
  beforeEach(() => void (aws.connections = 0));
  afterAll(() => {
    AWS_APIS.pop();
    server.close();
  });
  return aws;
}
