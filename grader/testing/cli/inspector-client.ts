import { once } from 'node:events';
import { SourceMap, type SourceMapPayload } from 'node:module';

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
  const socket = new WebSocket(url);
  await once(socket, 'open');
  const scripts = new Map<string, Script>();
  const pendingRequests = new Map<unknown, (result: Params) => void>();
  const pauses: Paused[] = [];
  const waiting: ((paused: Paused) => void)[] = [];
  let lastId = 0;
  socket.addEventListener('message', ({ data }) => {
    const {
      id,
      method,
      result = {},
      params = {},
    } = JSON.parse(data as string) as { id?: number; method?: string; result?: Params; params?: Params };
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
      socket.send(JSON.stringify({ id: lastId, method, params }));
    });
  await send('Runtime.enable');
  await send('Debugger.enable');
  await send('Runtime.runIfWaitingForDebugger');
  return {
    send,
    waitForPause: async () =>
      locatePause(pauses.shift() ?? (await new Promise<Paused>((resolve) => waiting.push(resolve))), scripts),
    close: () => socket.close(),
  };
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
