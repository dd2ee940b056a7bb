import { clientsOf } from '../../cluster/run-conditions.ts';
import type { Steps } from '../../cluster/search/steered-cluster.ts';
import type { ObservedRun } from '../../cluster/reactions.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { RequestLog, type DirectRequest } from '../../cluster/search/request-log.ts';
import type { NodeId } from '../../node/node.ts';
import type { Rounds } from './rounds.ts';

/** The filler comes in parts, which every design commits quickly. */
export const FILLER_PART_SIZE = 7;

/** The requests of one search: the workload's commands, and the direct requests of the protocol's `Rounds`. */
export class SearchLoad {
  readonly clients: readonly NodeId[];
  /** The number of requests so far, without repetitions. */
  count = 0;
  readonly #run: ObservedRun;
  readonly #rounds: Rounds;
  readonly #command: ((count: number) => unknown) | undefined;
  readonly #log: RequestLog;
  /** The direct requests, whose numbers begin at 1. */
  readonly #writes: DirectRequest[] = [];
  /** The workload's commands that went straight to a server. */
  readonly #commands: DirectRequest[] = [];
  #commandCount = 0;
  #isLatestServed: (() => boolean) | undefined;

  constructor(run: ObservedRun, rounds: Rounds, scenario: Scenario) {
    this.clients = clientsOf(scenario);
    this.#run = run;
    this.#rounds = rounds;
    this.#command = scenario.workload?.command;
    this.#log = new RequestLog(run, rounds.directSender);
  }

  get takesRequests(): boolean {
    return this.#command !== undefined || this.#rounds.directRequest !== undefined;
  }

  /** Whether requests reach the servers only through client nodes. */
  get isIndirect(): boolean {
    return this.clients.length > 0 && !this.#rounds.directRequest;
  }

  /** Whether the latest request has its result. Undefined if that can't be seen. */
  isServed(): boolean | undefined {
    return this.#isLatestServed?.();
  }

  /** Gives the workload's next command to a free client node, and a direct request to the server. Without client nodes, the server gets the command. */
  *submit(server: NodeId): Steps {
    if (this.clients.length === 0 && this.#command) return yield* this.#submitCommand(server, this.#command);
    const client = this.clients.find((one) => this.#run.isFree(one));
    if (client !== undefined) yield* this.begin(client);
    if (!this.isIndirect) yield* this.write(server);
  }

  /** Gives a free client node the workload's next command. */
  *begin(client: NodeId): Steps {
    if (!this.#command) return;
    this.count++;
    this.#isLatestServed = () => this.#run.isFree(client);
    yield { do: 'ask', node: client, message: this.#command(++this.#commandCount) };
  }

  /** Gives the server a request that makes a new entry. */
  *write(server: NodeId): Steps {
    const { directRequest } = this.#rounds;
    if (directRequest) this.#writes.push(yield* this.#send(server, directRequest(this.#writes.length + 1)));
    else if (this.#command) yield* this.#submitCommand(server, this.#command);
  }

  *fill(server: NodeId): Steps {
    const { filler } = this.#rounds;
    for (let left = FILLER_PART_SIZE; filler && left > 0; left--) yield* this.#send(server, filler.request(this.count));
  }

  /** Asks the server for what the latest confirmed direct request wrote. Returns the read if it must get a result. */
  *read(server: NodeId): Steps<DirectRequest | undefined> {
    const { directRead } = this.#rounds;
    if (!directRead) return undefined;
    const write =
      Math.max(
        0,
        this.#writes.findLastIndex((one) => one.hasResult()),
      ) + 1;
    const read = yield* this.#send(server, directRead.request(write, this.count), directRead.isResult ?? (() => true));
    return directRead.isResult && read;
  }

  /** The requests that their clients would retry. */
  get open(): readonly DirectRequest[] {
    return this.#rounds.retries ? [...this.#commands, ...this.#writes].filter((one) => !one.hasResult()) : [];
  }

  *resubmit(server: NodeId, requests: readonly DirectRequest[]): Steps {
    for (const request of requests) if (!request.hasResult()) yield this.#log.send(server, request);
  }

  *#submitCommand(server: NodeId, command: (count: number) => unknown): Steps {
    this.#commands.push(yield* this.#send(server, command(++this.#commandCount)));
  }

  *#send(server: NodeId, message: unknown, isResult = this.#rounds.retries?.isResult): Steps<DirectRequest> {
    const request = this.#log.track(message, isResult ?? (() => false));
    this.count++;
    this.#isLatestServed = isResult && request.hasResult;
    yield this.#log.send(server, request);
    return request;
  }
}
