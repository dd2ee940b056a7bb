import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { SourceMap, type SourceMapPayload } from 'node:module';
import type { Socket } from 'node:net';

type Params = Readonly<Record<string, unknown>>;

/** A minimal debugger for tests, which uses the V8 inspector protocol over a WebSocket. */
export interface InspectorClient {
  readonly send: (method: string, params?: Params) => Promise<Params>;
  /** Waits for the next pause and returns its source-mapped location. */
  readonly waitForPause: () => Promise<PauseLocation>;
  readonly close: () => void;
}

export interface PauseLocation {
  /** The URL of the original source file. `line` is 1-based. */
  readonly source: string;
  readonly line: number;
  readonly functionName: string;
  readonly callFrameId: string;
}

interface Script {
  readonly scriptId: string;
  readonly url: string;
  readonly sourceMapURL?: string;
}

interface Paused {
  readonly callFrames: readonly {
    readonly callFrameId: string;
    readonly functionName: string;
    readonly location: { readonly scriptId: string; readonly lineNumber: number; readonly columnNumber: number };
  }[];
}

/** Attaches to a process that is waiting for a debugger, and lets it run. */
export async function connectInspector(url: string): Promise<InspectorClient> {
  const socket = await openWebSocket(url);
  const scripts = new Map<string, Script>();
  const pendingRequests = new Map<unknown, (result: Params) => void>();
  const pauses: Paused[] = [];
  const waiting: ((paused: Paused) => void)[] = [];
  let lastId = 0;
  onText(socket, (text) => {
    const {
      id,
      method,
      result = {},
      params = {},
    } = JSON.parse(text) as { id?: number; method?: string; result?: Params; params?: Params };
    if (id !== undefined) pendingRequests.get(id)?.(result);
    if (method === 'Debugger.scriptParsed')
      scripts.set((params as unknown as Script).scriptId, params as unknown as Script);
    if (method !== 'Debugger.paused') return;
    const waiter = waiting.shift();
    if (waiter) waiter(params as unknown as Paused);
    else pauses.push(params as unknown as Paused);
  });
  const send = (method: string, params: Params = {}): Promise<Params> =>
    new Promise((resolve) => {
      pendingRequests.set(++lastId, resolve);
      socket.write(encodeFrame(JSON.stringify({ id: lastId, method, params })));
    });
  await send('Runtime.enable');
  await send('Debugger.enable');
  await send('Runtime.runIfWaitingForDebugger');
  return {
    send,
    waitForPause: async () =>
      locatePause(pauses.shift() ?? (await new Promise<Paused>((resolve) => waiting.push(resolve))), scripts),
    close: () => socket.destroy(),
  };
}

async function openWebSocket(url: string): Promise<Socket> {
  const { hostname, port, pathname } = new URL(url);
  const headers = {
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': randomBytes(16).toString('base64'),
  };
  const handshake = request({ hostname, port, path: pathname, headers });
  handshake.end();
  const [, socket] = (await once(handshake, 'upgrade')) as [IncomingMessage, Socket];
  socket.on('error', () => undefined);
  return socket;
}

/** Encodes a WebSocket text frame. Clients must mask their frames; an all-zero mask leaves the payload unchanged. */
function encodeFrame(text: string): Buffer {
  const body = Buffer.from(text);
  const head =
    body.length < 126
      ? Buffer.from([0x81, 0x80 | body.length])
      : Buffer.from([0x81, 0xfe, body.length >> 8, body.length & 255]);
  return Buffer.concat([head, Buffer.alloc(4), body]);
}

/** Reassembles WebSocket messages. A message may span several frames, and a frame several chunks. */
function onText(socket: Socket, onMessage: (text: string) => void): void {
  let rest = Buffer.alloc(0);
  let message: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk]);
    for (let frame = parseFrame(rest); frame; frame = parseFrame(rest)) {
      rest = rest.subarray(frame.end);
      if (frame.opcode > 2) continue;
      message.push(frame.body);
      if (!frame.isLast) continue;
      onMessage(Buffer.concat(message).toString());
      message = [];
    }
  });
}

function parseFrame(
  bytes: Buffer,
): { readonly opcode: number; readonly isLast: boolean; readonly body: Buffer; readonly end: number } | null {
  const [first = 0, lengthByte = 0] = bytes;
  const start = lengthByte === 126 ? 4 : lengthByte === 127 ? 10 : 2;
  if (bytes.length < start) return null;
  const length =
    lengthByte === 126 ? bytes.readUInt16BE(2) : lengthByte === 127 ? Number(bytes.readBigUInt64BE(2)) : lengthByte;
  const end = start + length;
  return bytes.length < end
    ? null
    : { opcode: first & 15, isLast: first >= 128, body: bytes.subarray(start, end), end };
}

function locatePause({ callFrames }: Paused, scripts: ReadonlyMap<string, Script>): PauseLocation {
  const [frame] = callFrames;
  if (!frame) throw new Error('The paused process has no call frame.');
  const { callFrameId, functionName, location } = frame;
  const script = scripts.get(location.scriptId);
  const map = /^data:[^,]*;base64,(.*)$/.exec(script?.sourceMapURL ?? '')?.[1];
  if (map === undefined) return { callFrameId, functionName, source: script?.url ?? '', line: location.lineNumber + 1 };
  const payload = JSON.parse(Buffer.from(map, 'base64').toString()) as SourceMapPayload;
  const entry = new SourceMap(payload).findEntry(location.lineNumber, location.columnNumber);
  if (!('originalSource' in entry)) throw new Error('The source map has no entry for this location.');
  return { callFrameId, functionName, source: entry.originalSource, line: entry.originalLine + 1 };
}
