/**
 * A debugger that does what VS Code does with the launch.json of docs/test/debugging.md: it pauses as a function's file
 * starts, reads its source map, and sets the breakpoints.
 *
 * @see https://chromedevtools.github.io/devtools-protocol/v8/Debugger/
 */
import { EventEmitter, once } from 'node:events';
import { get } from 'node:http';
import { SourceMap } from 'node:module';
import { Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import * as z from 'zod';

const LOCATION = z.object({ scriptId: z.string(), lineNumber: z.number(), columnNumber: z.number() });
const PAUSED = z.object({
  callFrames: z.tuple([z.object({ callFrameId: z.string(), location: LOCATION })], z.unknown()),
});
const SCRIPT = z.object({ scriptId: z.string(), sourceMapURL: z.string() });
const MESSAGE = z.object({ id: z.number(), method: z.string(), params: z.unknown(), result: z.unknown() }).partial();

const CLOSE_FRAME = 0x88;

export class Debugger {
  /** Attaches as soon as a process listens. */
  static async attach(port: number): Promise<Debugger> {
    for (;;) {
      const socket = await connect(port).catch(async () => delay(20, undefined));
      if (socket !== undefined) return new Debugger(socket);
    }
  }

  private readonly messages = new EventEmitter();
  private readonly maps = new Map<string, string>();
  private received = Buffer.alloc(0);
  private lastId = 0;
  private frameId = '';

  private constructor(private readonly socket: Socket) {
    socket.on('data', (data: Buffer) => this.receive(data)).on('error', () => undefined);
    this.messages.on('Debugger.scriptParsed', (script: unknown) => {
      const { scriptId, sourceMapURL } = SCRIPT.parse(script);
      if (sourceMapURL !== '') this.maps.set(scriptId, sourceMapURL);
    });
  }

  /**
   * Runs to a line of a source file.
   *
   * @returns the place at which the process has stopped, as `file:line`
   */
  async runTo(file: string, line: number): Promise<string> {
    await this.send('Debugger.enable');
    await this.send('Debugger.setBreakpointByUrl', { urlRegex: '/var/task/', lineNumber: 0 });
    const { scriptId } = await this.pauseAfter('Runtime.runIfWaitingForDebugger');
    const map = new SourceMap(JSON.parse(atob(this.maps.get(scriptId)?.split(',')[1] ?? '')));
    const locate = ({ lineNumber, columnNumber }: z.infer<typeof LOCATION>): string => {
      const entry = map.findEntry(lineNumber, columnNumber);
      const isFile = 'originalSource' in entry && entry.originalSource?.startsWith('file:');
      return isFile ? `${fileURLToPath(entry.originalSource)}:${entry.originalLine + 1}` : '';
    };
    let start = { scriptId, lineNumber: 0, columnNumber: 0 };
    // V8 lists at most 1,000 locations at a time.
    while (locate(start) !== `${file}:${line}`) {
      const listed = await this.send('Debugger.getPossibleBreakpoints', { start });
      const { locations } = z.object({ locations: z.array(LOCATION).min(2) }).parse(listed);
      start = locations.find((one) => locate(one) === `${file}:${line}`) ?? locations.at(-1) ?? start;
    }
    await this.send('Debugger.setBreakpoint', { location: start });
    return locate(await this.pauseAfter('Debugger.resume'));
  }

  async evaluate(expression: string): Promise<unknown> {
    const evaluated = await this.send('Debugger.evaluateOnCallFrame', { callFrameId: this.frameId, expression });
    return z.object({ result: z.object({ value: z.unknown() }) }).parse(evaluated).result.value;
  }

  /** Continues, and resolves when the process has ended. */
  async resume(): Promise<void> {
    const closed = new Promise((resolve) => this.socket.once('close', resolve));
    void this.send('Debugger.resume');
    await closed;
  }

  private async pauseAfter(method: string): Promise<z.infer<typeof LOCATION>> {
    const [[paused]] = await Promise.all([once(this.messages, 'Debugger.paused'), this.send(method)]);
    const [{ callFrameId, location }] = PAUSED.parse(paused).callFrames;
    this.frameId = callFrameId;
    return location;
  }

  /** Node.js 20 has no WebSocket client. The frames are those of https://www.rfc-editor.org/rfc/rfc6455#section-5.2. */
  private async send(method: string, params: object = {}): Promise<unknown> {
    this.lastId += 1;
    const body = Buffer.from(JSON.stringify({ id: this.lastId, method, params }));
    // A final text frame with a length of 16 bits, and a mask of zeros.
    const head = Buffer.from([0x81, 0xfe, Math.floor(body.length / 256), body.length % 256, 0, 0, 0, 0]);
    this.socket.write(Buffer.concat([head, body]));
    const [result] = await once(this.messages, String(this.lastId));
    return result;
  }

  private receive(data: Buffer): void {
    this.received = Buffer.concat([this.received, data]);
    // The longest head has 10 bytes, and every message is longer.
    while (this.received.length >= 10) {
      const [start, length] = readHead(this.received);
      if (this.received.length < start + length) return;
      const message = MESSAGE.parse(JSON.parse(this.received.toString('utf8', start, start + length)));
      this.received = this.received.subarray(start + length);
      this.messages.emit(message.method ?? String(message.id), message.params ?? message.result);
    }
    if (this.received[0] === CLOSE_FRAME) this.socket.end();
  }
}

/** @returns the start and the length of the frame's body */
function readHead(frame: Buffer): readonly [number, number] {
  const length = frame.readUInt8(1);
  if (length === 127) return [10, Number(frame.readBigUInt64BE(2))];
  return length === 126 ? [4, frame.readUInt16BE(2)] : [2, length];
}

async function connect(port: number): Promise<Socket> {
  const [response] = await once(get(`http://127.0.0.1:${port}/json/list`, { agent: false }), 'response');
  const [{ id }] = z.tuple([z.object({ id: z.string() })]).parse(await json(response));
  const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Key': btoa('sixteen bytes...') };
  const [, socket] = await once(get(`http://127.0.0.1:${port}/${id}`, { agent: false, headers }), 'upgrade');
  return socket;
}
