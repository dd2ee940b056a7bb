import { SourceMap } from 'node:module';
import { basename } from 'node:path';
import type { SourceLocation } from '../../harness/cluster/code-error.ts';
import {
  swappableTasks,
  type CodeHost,
  type Instance,
  type LoadFault,
  type PureCall,
  type PureOutcome,
} from '../../harness/cluster/code-host.ts';
import type { NodeInit, HostedNode } from '../../harness/cluster/hosted-node.ts';
import { encode } from '../../harness/kernel/json.ts';
import {
  failureOfTermination,
  notRunAfterLoading,
  notRunAfterStops,
  SLOW_START,
} from '../../harness/suite/termination.ts';
import { HostTerminated } from '../../harness/suite/test-failure.ts';
import { Connection, type DisconnectReason } from './connection.ts';
import type { HostLimits } from './host-process.ts';
import type { Configuration, HostedCode, NamedScript, Script } from './protocol.ts';
import { readLoadFault, readPureOutcome, type LocationMapper } from './read-responses.ts';
import { openRemoteNode } from './remote-node.ts';
import type { HostCommand } from './sandbox.ts';
import { scriptNameOf } from './script-name.ts';

/** The number of concurrent simulation runs: enough that many steps share each round trip to the child process. */
const CONCURRENCY = 32;

export interface ChildCodeHostOptions {
  readonly host: HostCommand;
  readonly limits: HostLimits;
  readonly code: HostedCode;
  /**
   * Reports when the submission's top-level code starts and finishes. Heartbeats are sent while this host is
   * waiting for the child and enforcing its limits.
   */
  readonly onStatus: (status: 'loading' | 'loaded' | 'heartbeat') => void;
}

/**
 * Executes the submission in a child process. Only JSON is exchanged, and every response is validated. An `Instance`
 * identifies one evaluation of the submission's module.
 */
export class ChildCodeHost implements CodeHost {
  readonly width: number;
  /** The tasks whose learner solution `openNode` can replace (`swapped`) with the reference solution. */
  readonly swappable: readonly string[];
  readonly #options: ChildCodeHostOptions;
  readonly #configuration: Configuration;
  readonly #mapLocation: LocationMapper;
  #connection: Connection | undefined;
  readonly #loading = new Map<Instance, Promise<LoadFault | undefined>>();
  #lastHandle = 0;
  #pendingLoads = 0;
  #terminations = 0;
  /** Once set, all remaining tests fail with this error without running. */
  #fatalError: HostTerminated | undefined;

  constructor(options: ChildCodeHostOptions) {
    // `own` holds the learner's solutions to earlier tasks, for tests that combine several.
    const { submission, own, ...rest } = options.code;
    this.#options = options;
    const toNamedScript = (name: string, { code }: { readonly code: string }): NamedScript => ({
      name: scriptNameOf(name),
      code,
    });
    this.#configuration = {
      ...rest,
      submission: toNamedScript(rest.task, submission),
      own: Object.fromEntries(Object.entries(own).map(([task, script]) => [task, toNamedScript(task, script)])),
    };
    const scripts = [[rest.task, submission] as const, ...Object.entries(own)];
    this.#mapLocation = createLocationMapper(new Map(scripts.map(([task, script]) => [scriptNameOf(task), script])));
    // Code with module-level variables gets the same steps in the same order as without isolation.
    this.width = scripts.every(([, script]) => script.isStateless) ? CONCURRENCY : 1;
    this.swappable = swappableTasks(own, rest.task);
  }

  beginTest(): void {
    if (this.#connection?.isOpen) this.#connection.beginTest();
  }

  load(instance: Instance): Promise<LoadFault | undefined> {
    if (this.#fatalError) return Promise.reject(this.#fatalError);
    const connection = this.#connect();
    return this.#loading.getOrInsertComputed(instance, () => this.#load(connection, instance));
  }

  openNode(instance: Instance, init: NodeInit, swapped?: readonly string[]): Promise<HostedNode> {
    return this.#open('node', instance, init, swapped);
  }

  /** Opens a fixture that calls the submission's exports directly, without the rest of a node. */
  openBench(instance: Instance, init: NodeInit): Promise<HostedNode> {
    return this.#open('bench', instance, init);
  }

  callPure(instance: Instance, call: PureCall): Promise<PureOutcome> {
    return this.#currentConnection().request({ op: 'pure', instance, call: encode(call) }, (response) =>
      readPureOutcome(response, this.#mapLocation),
    );
  }

  /** Kills the child process. */
  close(): void {
    this.#connection?.end();
    this.#connection = undefined;
  }

  #open(kind: 'node' | 'bench', instance: Instance, init: NodeInit, swapped?: readonly string[]): Promise<HostedNode> {
    const request = {
      op: 'open',
      handle: ++this.#lastHandle,
      kind,
      instance,
      init: encode(init),
      ...(swapped !== undefined && { swapped }),
    } as const;
    return openRemoteNode(this.#currentConnection(), request, init, this.#mapLocation);
  }

  async #load(connection: Connection, instance: Instance): Promise<LoadFault | undefined> {
    this.#pendingLoads++;
    this.#options.onStatus('loading');
    try {
      return await connection.request({ op: 'load', instance }, (response) => {
        this.#pendingLoads--;
        return readLoadFault(response, this.#mapLocation);
      });
    } finally {
      this.#options.onStatus('loaded');
    }
  }

  /** Returns the connection on which the submission was loaded, even if it has closed since. */
  #currentConnection(): Connection {
    if (!this.#connection) throw new Error('The code under test is not loaded.');
    return this.#connection;
  }

  /** Returns the open connection, or starts a new process, in which all instances must be loaded again. */
  #connect(): Connection {
    if (this.#connection?.isOpen) return this.#connection;
    this.#loading.clear();
    this.#pendingLoads = 0;
    const { host, limits } = this.#options;
    this.#connection = new Connection(host, limits, {
      errorFor: (reason) => this.#handleDisconnect(reason),
      onWait: () => this.#options.onStatus('heartbeat'),
    });
    this.#connection.request({ op: 'configure', ...this.#configuration }, () => undefined).catch(() => undefined);
    // Send this request alone: the submission's time limits start with the first response.
    this.#connection.flush();
    return this.#connection;
  }

  /**
   * Returns the error for the current test. Abandons the remaining tests if the process ended while loading, or has
   * ended too often.
   */
  #handleDisconnect({ kind, hasResponded, protocolError }: DisconnectReason): Error {
    if (kind === 'done') return new Error('The process that runs the code was terminated.');
    // The submission is loaded only after the first response.
    if (kind === 'silent' && !hasResponded)
      return (this.#fatalError = new HostTerminated('grader-error', { kind: 'abort', summary: SLOW_START }));
    const { limits, code } = this.#options;
    const file = basename(code.submission.file);
    const isLoading = this.#pendingLoads > 0;
    this.#terminations++;
    if (isLoading) this.#fatalError = new HostTerminated('not-run', notRunAfterLoading(file));
    else if (this.#terminations >= limits.abnormalExitsMax)
      this.#fatalError = new HostTerminated('not-run', notRunAfterStops(this.#terminations));
    if (protocolError !== undefined)
      return new HostTerminated('crashed', {
        kind: 'abort',
        summary: `${protocolError}. Code under test must not interfere with the grader, so it was terminated`,
      });
    const limitMs = kind === 'slow' ? limits.testMsMax : limits.heartbeatTimeoutMs;
    return new HostTerminated(...failureOfTermination({ kind, isLoading, limitMs, file }));
  }
}

/** The number of wrapper lines that precede a script when it is evaluated. */
const WRAPPER_LINES = 1;

/**
 * Returns a function that maps locations in compiled scripts to the learner's sources. `scripts` is keyed by the names
 * in stack traces.
 */
function createLocationMapper(scripts: ReadonlyMap<string, Script>): LocationMapper {
  const maps = new Map<string, SourceMap>();
  return ({ file, line, column }: SourceLocation) => {
    const script = scripts.get(file);
    if (!script || line <= WRAPPER_LINES || column < 1) return undefined;
    let map = maps.get(file);
    if (!map)
      maps.set(file, (map = new SourceMap(JSON.parse(script.map) as ConstructorParameters<typeof SourceMap>[0])));
    const entry = map.findEntry(line - WRAPPER_LINES - 1, column - 1);
    if (!('originalLine' in entry)) return undefined;
    return { file: script.file, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  };
}
