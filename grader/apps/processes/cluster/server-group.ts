import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { randomFor } from '../../../harness/kernel/random.ts';
import { Network } from '../../../harness/network/network.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { parseEnvelope, type Body, type Envelope } from '../wire.ts';
import type { Guardian } from './child-processes.ts';
import { NodeProcess, describeCrash, type ExitStatus, type NodeCommand } from './node-process.ts';

/** Messages beyond this limit are dropped. */
const MAX_IN_FLIGHT = 100_000;
const EXCERPT_LENGTH = 160;
const ERROR_LENGTH = 600;

/** The behaviour of links that are not cut. Like Maelstrom's network, they never duplicate messages. */
const linkOptions = { delayMsMin: 0, delayMsMax: 10, loss: 0.01, duplication: 0, late: 0.03, lateMsMax: 200 } as const;

/** A node exited, failed to start or violated the wire protocol. */
export interface NodeFailure {
  readonly node: string;
  readonly message: string;
  readonly failedToStart?: true;
  readonly isTimeout?: true;
  /** Set if the process ended. `lastLine` is from its standard error. */
  readonly exit?: { readonly status: ExitStatus; readonly lastLine: string };
}

export interface GroupSettings {
  readonly nodes: readonly string[];
  readonly seed: number;
  readonly command: (id: string, folder: string) => NodeCommand;
  /** The folder for the nodes' state, their logs and the history. */
  readonly folder: string;
  readonly initMsMax: number;
  /** A node that writes more lines per second than this fails. */
  readonly linesPerSecondMax: number;
}

export interface GroupOptions extends GroupSettings {
  /** The watchdog that kills the nodes if the grader dies. */
  readonly guardian: Guardian;
  /** Called for each message addressed to a client. */
  readonly onClientMessage: (envelope: Envelope) => void;
  readonly onFailure: (failure: NodeFailure) => void;
}

interface Server {
  readonly id: string;
  readonly folder: string;
  process: NodeProcess | undefined;
  starting: Promise<void> | undefined;
  isPaused: boolean;
  /** Set while waiting for the node's reply to `init`. */
  onInit: ((reply: Body) => void) | undefined;
}

/**
 * Manages the node processes and routes messages between them over a lossy network. Client messages reach any running
 * node without delay or loss.
 */
export class ServerGroup {
  readonly #options: GroupOptions;
  readonly #servers: ReadonlyMap<string, Server>;
  readonly #network: Network<{ readonly from: string; readonly to: string }>;
  readonly #timers = new Set<NodeJS.Timeout>();
  #isStopped = false;
  /** Counts of messages between nodes. */
  delivered = 0;
  lost = 0;

  constructor(options: GroupOptions) {
    this.#options = options;
    this.#network = new Network(linkOptions, randomFor(options.seed, 'network'));
    this.#servers = new Map(
      options.nodes.map((id) => [
        id,
        {
          id,
          folder: join(options.folder, id),
          process: undefined,
          starting: undefined,
          isPaused: false,
          onInit: undefined,
        },
      ]),
    );
  }

  get ids(): readonly string[] {
    return this.#options.nodes;
  }

  get down(): readonly string[] {
    return [...this.#servers.values()].filter(({ process }) => !process?.isUp).map(({ id }) => id);
  }

  get paused(): readonly string[] {
    return [...this.#servers.values()].filter(({ isPaused }) => isPaused).map(({ id }) => id);
  }

  pidOf(id: string): number | undefined {
    return this.#server(id).process?.pid;
  }

  /** Starts a node and sends it `init`. Resolves when it replies, times out or is killed. */
  start(id: string): Promise<void> {
    const server = this.#server(id);
    if (server.process?.isUp) return Promise.resolve();
    server.starting ??= this.#start(server).finally(() => {
      server.starting = undefined;
    });
    return server.starting;
  }

  async #start(server: Server): Promise<void> {
    // Wait for the node's previous process to exit, so that two never use the same disk at once.
    await server.process?.exited;
    if (this.#isStopped) return;
    mkdirSync(server.folder, { recursive: true });
    try {
      server.process = this.#spawn(server);
    } catch (error) {
      // Node.js throws some errors instead of emitting them, such as for a script on Windows.
      return this.#failToStart(server, (error as Error).message);
    }
    server.isPaused = false;
    await this.#init(server, server.process);
  }

  #spawn(server: Server): NodeProcess {
    const { id } = server;
    const { command, folder, guardian, linesPerSecondMax } = this.#options;
    return new NodeProcess({
      command: command(id, server.folder),
      folder: server.folder,
      logFile: join(folder, `${id}.log`),
      guardian,
      linesPerSecondMax,
      onLine: (line) => this.#handleLine(server, line),
      onOutputLimit: (reason) => this.#fail(server, `wrote ${reason}, and was terminated.`),
      onSpawnError: (reason) => this.#failToStart(server, reason),
      onUnexpectedExit: (status, stderrTail) => {
        const reason = typeof status === 'number' ? `exited with code ${status}` : `was terminated by ${status}`;
        const exit = { status, lastLine: stderrTail.trimEnd().split('\n').at(-1) ?? '' };
        this.#fail(server, `${reason}. ${excerpt(describeCrash(stderrTail), ERROR_LENGTH)}`.trimEnd(), { exit });
      },
    });
  }

  #failToStart(server: Server, reason: string): void {
    const advice = 'Check the program\'s name. For a script, name its interpreter too: --bin "python3 kv.py".';
    this.#fail(server, `could not be started: ${reason}. ${advice}`, { failedToStart: true });
  }

  async kill(id: string): Promise<void> {
    const server = this.#server(id);
    // Release a `start` call that is still waiting for the reply to `init`.
    server.onInit?.({ type: 'init_ok' });
    server.isPaused = false;
    await server.process?.kill();
  }

  pause(id: string): void {
    const server = this.#server(id);
    if (!server.process?.isUp) return;
    server.isPaused = true;
    server.process.pause();
  }

  resume(id: string): void {
    const server = this.#server(id);
    server.isPaused = false;
    server.process?.resume();
  }

  cut(links: readonly (readonly [string, string])[]): void {
    this.#network.cutOnly(links);
  }

  /** Sends a client's message. Returns false, without sending it, if the node is down or still initializing. */
  fromClient(envelope: Envelope): boolean {
    const server = this.#server(envelope.dest);
    if (!server.process?.isUp || server.onInit) return false;
    server.process.send(envelope);
    return true;
  }

  /** Kills every node. */
  async end(): Promise<void> {
    this.#isStopped = true;
    for (const timer of this.#timers) clearTimeout(timer);
    await Promise.all(this.ids.map((id) => this.kill(id)));
  }

  #server(id: string): Server {
    const server = this.#servers.get(id);
    if (!server) throw new RangeError(`There is no node ${id}.`);
    return server;
  }

  async #init(server: Server, process: NodeProcess): Promise<void> {
    const { nodes, initMsMax } = this.#options;
    const reply = await new Promise<Body | null>((resolve) => {
      const timeout = this.#after(initMsMax, () => resolve(null));
      server.onInit = (body) => {
        this.#cancelTimer(timeout);
        resolve(body);
      };
      process.send({
        src: 'c0',
        dest: server.id,
        body: { type: 'init', msg_id: 1, node_id: server.id, node_ids: nodes },
      });
    });
    if (server.process === process) server.onInit = undefined;
    if (!process.isUp || this.#isStopped) return;
    if (reply === null)
      this.#fail(
        server,
        `did not answer init within ${initMsMax / 1000} seconds. Its first message must be {"type":"init_ok","in_reply_to":1}.`,
        { isTimeout: true },
      );
    else if (reply.type !== 'init_ok')
      this.#fail(server, `answered init with ${excerpt(JSON.stringify(reply))}; it must answer with init_ok.`);
  }

  #handleLine(server: Server, line: string): void {
    if (this.#isStopped) return;
    const parsed = parseEnvelope(line, this.ids);
    if ('problem' in parsed) {
      return this.#fail(
        server,
        `wrote a line that isn't a message, because ${parsed.problem}: ${excerpt(line)}. Standard output is only for messages; logs go to standard error.`,
      );
    }
    const { envelope } = parsed;
    const { src, dest } = envelope;
    // Maelstrom lets a server forward a client's request with the original `src`.
    const isForwarded = isClientId(src) && this.#servers.has(dest);
    if (src !== server.id && !isForwarded)
      return this.#fail(server, `sent a message with the wrong \`src\`, ${excerpt(src)}: ${excerpt(line)}`);
    if (this.#servers.has(dest)) return this.#post(server.id, envelope);
    const body = envelope.body as Body;
    // `c0` is the client name reserved for `init`.
    if (dest === 'c0') return server.onInit?.(body);
    if (isClientId(dest)) return this.#options.onClientMessage({ src, dest, body });
    this.#fail(
      server,
      `sent a message to ${excerpt(dest)}, but the only valid recipients are ${this.ids.join(', ')} and the clients.`,
    );
  }

  #post(from: string, envelope: Envelope<unknown>): void {
    const decision = this.#network.decideDelivery({ from, to: envelope.dest });
    if (decision.kind !== 'delays' || decision.delaysMs.length === 0 || this.#timers.size > MAX_IN_FLIGHT) {
      this.lost++;
      return;
    }
    for (const delayMs of decision.delaysMs) this.#after(delayMs, () => this.#deliver(from, envelope));
  }

  /** Drops the message if its link is cut at arrival time, even if it was sent before the cut. */
  #deliver(from: string, envelope: Envelope<unknown>): void {
    const { process } = this.#server(envelope.dest);
    if (!process?.isUp || this.#network.isCut(from, envelope.dest)) {
      this.lost++;
      return;
    }
    this.delivered++;
    process.send(envelope);
  }

  #fail({ id }: Server, problem: string, kind: Omit<NodeFailure, 'node' | 'message'> = {}): void {
    if (this.#isStopped) return;
    this.#options.onFailure({ node: id, message: `${id} ${problem}`, ...kind });
  }

  #after(ms: number, run: () => void): NodeJS.Timeout {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      run();
    }, ms);
    this.#timers.add(timer);
    return timer;
  }

  #cancelTimer(timer: NodeJS.Timeout): void {
    clearTimeout(timer);
    this.#timers.delete(timer);
  }
}

export function nodeNames(count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}

function isClientId(id: string): boolean {
  return /^c\d+$/.test(id);
}

function excerpt(text: string, length = EXCERPT_LENGTH): string {
  return escapeText(text.length > length ? `${text.slice(0, length)}…` : text);
}
