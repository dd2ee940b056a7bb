import { setTimeout as sleep } from 'node:timers/promises';
import type { KvOperation } from '../../../harness/node/kv.ts';
import { formatList, plural } from '../../../base/text/grammar.ts';
import type { History } from '../cluster/history.ts';
import { watchMachineLoad } from '../cluster/machine-load.ts';
import type { ProcessCluster } from '../cluster/process-cluster.ts';
import { RetryingClient, type RetriedOperation } from '../cluster/retrying-client.ts';
import type { ServerStatus } from '../server-state.ts';
import { describeKeys, describeRequest } from './store-messages.ts';
import { helpLines, type StoreCommand } from './parse-command.ts';
import { limitLines, StoreContents } from './store-contents.ts';

/** Without a majority a request should fail, so the client gives up sooner. */
const MINORITY_RETRY_MS = 2000;
const POLL_MS = 50;
const LOAD_SAMPLE_MS = 300;
/** The client name for status requests. It must differ from the sessions' clients, which are c1, c2 and so on. */
const STATUS_CLIENT = 'c1000000000';

export interface LiveStoreOptions {
  readonly cluster: ProcessCluster;
  readonly history: History;
  /** Names the client. With an earlier session's name, the servers would take its requests for retries. */
  readonly session: number;
  /** A task's servers report their status and recognize retries. Other programs may not. */
  readonly isTask: boolean;
  readonly progressMsMax: number;
  /** The servers' files that were changed from outside. */
  readonly changedFiles?: readonly string[];
  readonly watchLoad?: () => () => boolean;
}

/** Carries out the commands of `grade cluster --interactive`, one at a time. */
export class LiveStore {
  /** The number of requests that got no result although a majority was available. */
  stallCount = 0;
  /** Whether a stalled request has no known cause outside the servers' code. */
  hasUnexplainedStall = false;
  readonly #contents: StoreContents;
  readonly #watchLoad: () => () => boolean;
  readonly #options: LiveStoreOptions;
  readonly #cluster: ProcessCluster;
  readonly #client: RetryingClient;
  readonly #isolated = new Set<string>();
  #lastMsgId = 0;

  constructor(options: LiveStoreOptions) {
    const { cluster, history, session, isTask } = options;
    this.#options = options;
    this.#cluster = cluster;
    this.#contents = new StoreContents(history.operations());
    this.#watchLoad = options.watchLoad ?? watchMachineLoad;
    this.#client = new RetryingClient({ cluster, history, name: `c${session}`, hasSessions: isTask });
  }

  get isOverLimit(): boolean {
    return this.#options.isTask && this.#contents.isOverLimit;
  }

  /** Returns the reason why a command must not be executed, if there is one. */
  findRefusal(command: StoreCommand): string | undefined {
    if (!this.#options.isTask) return command.name === 'log' ? "Only a task's servers can show their logs." : undefined;
    return command.name === 'request' ? this.#contents.findExceededLimit(command.operation) : undefined;
  }

  /** Returns the lines to show. They may contain text from the servers. */
  async execute(command: StoreCommand): Promise<readonly string[]> {
    switch (command.name) {
      case 'request':
        return this.#request(command.operation, command.server);
      case 'keys':
        return describeKeys(this.#contents, command.prefix);
      case 'log':
      case 'kill':
      case 'isolate':
      case 'restart': {
        const leader = command.targets.includes('leader') ? await this.#findLeader() : '';
        if (leader === undefined) return ['No server is known to lead, so nothing was changed. Name a server instead.'];
        const servers = new Set(command.targets.map((target) => (target === 'leader' ? leader : target)));
        if (command.name === 'log') return this.#logLines([...servers]);
        return [await this.#change(command.name, [...servers]), ...this.#majorityLines()];
      }
      case 'heal':
        return [await this.#change('heal', this.#cluster.group.ids), ...this.#majorityLines()];
      case 'status':
        return [...(await this.#statusLines()), ...this.#majorityLines()];
      case 'help':
        return [...helpLines, ...(this.#options.isTask ? limitLines() : [])];
      case 'quit':
        await this.#cluster.end();
        return [];
    }
  }

  async #request(operation: KvOperation, server?: string): Promise<readonly string[]> {
    if (server !== undefined) return [describeRequest(operation, await this.#perform(operation, [server], 0))];
    const withinMs = this.#hasMajority() ? this.#options.progressMsMax : MINORITY_RETRY_MS;
    const wasMachineBusy = this.#watchLoad();
    const deadline = performance.now() + withinMs;
    const result = await this.#perform(operation, this.#cluster.group.ids, withinMs);
    const description = describeRequest(operation, result);
    if (result.outcome.type === 'ok' || this.#cluster.hasEnded()) return [description];
    if (!this.#hasMajority() || performance.now() < deadline) return [description, ...this.#majorityLines()];
    this.stallCount++;
    return [description, ...(await this.#explainStall(wasMachineBusy()))];
  }

  async #perform(operation: KvOperation, servers: readonly string[], withinMs: number): Promise<RetriedOperation> {
    const performed = await this.#client.perform(operation, servers, withinMs);
    const { outcome } = performed;
    if (outcome.type !== 'fail') this.#contents.record(operation, outcome.type === 'ok' ? outcome.result : undefined);
    return performed;
  }

  async #explainStall(wasMachineBusy: boolean): Promise<readonly string[]> {
    const { isTask, progressMsMax, changedFiles = [] } = this.#options;
    if (this.isOverLimit) return ['This store is larger than the workbook allows, which makes it slow. Try again.'];
    if (changedFiles.length > 0) return [`The change to ${formatList(changedFiles)} may be the cause.`];
    const statuses = await this.#readStatuses();
    const silent = isTask ? this.#connected().filter((id) => !statuses.has(id)) : [];
    if (wasMachineBusy && (silent.length === 0 || (await this.#isBusyWithout(silent))))
      return ['All processors were busy, and a slow leader loses its followers. Close other programs, and try again.'];
    this.hasUnexplainedStall = true;
    return [
      `A majority was up and connected for ${progressMsMax / 1000} seconds, so this should have succeeded.`,
      ...(silent.length > 0
        ? [`Even \`status\` gets no reply from ${formatList(silent)}. Look for an endless loop.`]
        : []),
    ];
  }

  /** Servers in an endless loop keep the processors busy themselves, so they are paused for the measurement. */
  async #isBusyWithout(servers: readonly string[]): Promise<boolean> {
    const { group } = this.#cluster;
    for (const id of servers) group.pause(id);
    const wasBusy = this.#watchLoad();
    await sleep(LOAD_SAMPLE_MS);
    const isBusy = wasBusy();
    for (const id of servers) group.resume(id);
    return isBusy;
  }

  async #change(action: 'kill' | 'restart' | 'isolate' | 'heal', targets: readonly string[]): Promise<string> {
    const { group } = this.#cluster;
    const { verb, state, isAffected } = {
      kill: { verb: 'Killed', state: 'down', isAffected: (id: string) => !group.down.includes(id) },
      restart: { verb: 'Restarted', state: 'running', isAffected: (id: string) => group.down.includes(id) },
      isolate: { verb: 'Isolated', state: 'isolated', isAffected: (id: string) => !this.#isolated.has(id) },
      heal: { verb: 'Reconnected', state: 'connected', isAffected: (id: string) => this.#isolated.has(id) },
    }[action];
    const servers = targets.filter(isAffected);
    if (servers.length === 0) return `${formatList(targets)} ${targets.length > 1 ? 'are' : 'is'} already ${state}.`;
    const text = `${verb} ${formatList(servers)}.`;
    this.#options.history.note(text);
    if (action === 'kill') await this.#cluster.kill(servers);
    else if (action === 'restart') await this.#cluster.start(servers);
    else if (action === 'heal') this.#isolated.clear();
    else for (const id of servers) this.#isolated.add(id);
    const links = group.ids.flatMap((from) => group.ids.map((to) => [from, to] as const));
    group.cut(links.filter(([from, to]) => from !== to && (this.#isolated.has(from) || this.#isolated.has(to))));
    const failed = servers.filter(isAffected);
    return failed.length > 0 ? `${formatList(failed)} failed to start.` : text;
  }

  /** The servers that are running and can reach each other. */
  #connected(): readonly string[] {
    const { ids, down } = this.#cluster.group;
    return ids.filter((id) => !down.includes(id) && (ids.length === 1 || !this.#isolated.has(id)));
  }

  #hasMajority(): boolean {
    return 2 * this.#connected().length > this.#cluster.group.ids.length;
  }

  #majorityLines(): readonly string[] {
    if (this.#hasMajority()) return [];
    const { ids, down } = this.#cluster.group;
    const remedies = [...(down.length > 0 ? ['`restart`'] : []), ...(this.#isolated.size > 0 ? ['`heal`'] : [])];
    return [
      `No majority: ${this.#connected().length} of ${plural(ids.length, 'server')} up and connected. Type ${formatList(remedies)}.`,
    ];
  }

  /** Returns the leader of the highest term. While the majority has none, waits for its election. */
  async #findLeader(): Promise<string | undefined> {
    if (!this.#options.isTask) return this.#client.lastNode;
    const deadline = performance.now() + this.#options.progressMsMax;
    for (;;) {
      const leaders = [...(await this.#readStatuses())].filter(([, { isLeader }]) => isLeader);
      const leader = leaders.sort(([, a], [, b]) => b.term - a.term)[0]?.[0];
      if (this.#connected().includes(leader ?? '') || !this.#hasMajority() || performance.now() >= deadline)
        return leader;
      await sleep(POLL_MS);
    }
  }

  async #readStatuses(): Promise<ReadonlyMap<string, ServerStatus>> {
    const statuses = new Map<string, ServerStatus>();
    const read = async (node: string): Promise<void> => {
      const status = await this.#inspect(node, 'status');
      if (status) statuses.set(node, status as ServerStatus);
    };
    if (this.#options.isTask) await Promise.all(this.#cluster.group.ids.map(read));
    return statuses;
  }

  /** Returns undefined if the server doesn't reply. */
  async #inspect(node: string, type: 'status' | 'log'): Promise<unknown> {
    const reply = await this.#cluster.call({ client: STATUS_CLIENT, node, msgId: ++this.#lastMsgId }, { type });
    return reply === 'not-sent' ? undefined : reply?.[type];
  }

  async #logLines(servers: readonly string[]): Promise<readonly string[]> {
    const [headings, logs] = await Promise.all([
      this.#statusLines(servers),
      Promise.all(servers.map(async (id) => (await this.#inspect(id, 'log')) as readonly string[] | undefined)),
    ]);
    return headings.flatMap((heading, i) => [heading, ...(logs[i] ?? []).map((line) => `  ${line}`)]);
  }

  async #statusLines(servers = this.#cluster.group.ids): Promise<readonly string[]> {
    const statuses = await this.#readStatuses();
    const { group } = this.#cluster;
    return servers.map((id) => {
      const status = statuses.get(id);
      const facts = group.down.includes(id) ? ['down'] : [`process ${group.pidOf(id)}`];
      if (status) facts.push(`term ${status.term}`, `lastApplied ${status.lastApplied}`);
      else if (this.#options.isTask && !group.down.includes(id)) facts.push("doesn't reply");
      if (status?.isLeader) facts.push('leader');
      if (this.#isolated.has(id)) facts.push('isolated');
      return `${id}: ${facts.join(', ')}`;
    });
  }
}
