import { openLive } from '../../harness/cluster/live-node.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import type { NodeDisk } from '../../apps/processes/node-disk.ts';
import { NodeSession, type SessionEnd } from '../../apps/processes/node-session.ts';
import type { RealTime } from '../../apps/processes/real-time.ts';
import type { Body, Envelope } from '../../apps/processes/wire.ts';

/** An in-process `NodeSession` whose clock and disk the test controls. */
export interface SessionFixture {
  readonly session: NodeSession;
  readonly sent: readonly Envelope[];
  readonly logged: readonly string[];
  /** The contents of each disk write, oldest first. */
  readonly writes: readonly StateCopy[];
  readonly receive: (src: string, body: object, dest?: string) => Promise<void>;
  readonly receiveLine: (text: string) => Promise<void>;
  readonly advanceTime: (ms: number) => Promise<void>;
  readonly finishWrite: () => Promise<void>;
  /** Returns the bodies sent to `dest`. */
  readonly sentTo: (dest: string) => readonly Body[];
  readonly end: () => Promise<SessionEnd>;
}

export interface SessionFixtureOptions {
  readonly ids?: readonly string[];
  /** How many times the node has started before. */
  readonly incarnation?: number;
  /** The initial disk contents. */
  readonly contents?: StateCopy;
  /** Makes each write wait for `finishWrite`. */
  readonly slowDisk?: boolean;
  /** Makes every disk write fail with this error. */
  readonly writeError?: Error;
}

/** Creates a session and initializes it as `n1`. */
export async function startSession(
  program: NodeProgram<never>,
  { ids = ['n1'], ...options }: SessionFixtureOptions = {},
): Promise<SessionFixture> {
  const fixture = createSessionFixture(program, options);
  await fixture.receive('c0', { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ids });
  return fixture;
}

export function createSessionFixture(
  program: NodeProgram<never>,
  { incarnation = 0, contents = {}, slowDisk = false, writeError }: SessionFixtureOptions = {},
): SessionFixture {
  const sent: Envelope[] = [];
  const logged: string[] = [];
  const writes: StateCopy[] = [];
  const pendingWrites: (() => void)[] = [];
  const time = new FakeClock();
  const write = (fields: StateCopy): Promise<void> => {
    writes.push(fields);
    if (writeError) return Promise.reject(writeError);
    return slowDisk ? new Promise((resolve) => pendingWrites.push(resolve)) : Promise.resolve();
  };
  const openDisk = (): Promise<NodeDisk> => Promise.resolve({ incarnation, contents, write });
  const session = new NodeSession({
    open: (init) => openLive(program as unknown as NodeProgram<object>, init, ['/learner.ts']),
    openDisk,
    seed: 1,
    time,
    send: (line) => sent.push(JSON.parse(line) as Envelope),
    log: (line) => logged.push(line),
  });
  const waitUntilIdle = async (): Promise<void> => {
    // Each step of a node takes a turn or two of the event loop.
    for (let turn = 0; turn < 40; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const line = (text: string): Promise<void> => {
    session.receive(text);
    return waitUntilIdle();
  };
  return {
    session,
    sent,
    logged,
    writes,
    receiveLine: line,
    receive: (src, body, dest = 'n1') => line(JSON.stringify({ src, dest, body })),
    advanceTime: (ms) => {
      time.advance(ms);
      return waitUntilIdle();
    },
    finishWrite: () => {
      pendingWrites.shift()?.();
      return waitUntilIdle();
    },
    sentTo: (dest) => sent.filter((envelope) => envelope.dest === dest).map(({ body }) => body),
    end: () => {
      session.close();
      return session.ended;
    },
  };
}

class FakeClock implements RealTime {
  #now = 0;
  #timers: { readonly at: number; readonly run: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  after(ms: number, run: () => void): () => void {
    const timer = { at: this.#now + ms, run };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  advance(ms: number): void {
    this.#now += ms;
    const due = this.#timers.filter(({ at }) => at <= this.#now);
    this.#timers = this.#timers.filter(({ at }) => at > this.#now);
    for (const { run } of due) run();
  }
}
