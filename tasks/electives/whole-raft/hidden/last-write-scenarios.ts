// Runs in which a server crashes right after a write, even if it has begun the next one in the same handler.

import { canonicalText, connect, heal, isEqual, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { readOp, WRITES_PER_SNAPSHOT } from './calls.ts';
import { Driver, ELECTION_MS, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, CheckedLoad, clientsWith, fastCluster, scripted } from './scenarios.ts';

/** How a server's log compares with that of the others when it first crashes. */
export const LOG_SHAPES = ['matching', 'short', 'longer', 'conflicting'] as const;

interface CrashSize {
  readonly servers: number;
  readonly log: (typeof LOG_SHAPES)[number];
  /** Large values make every design take a snapshot. */
  readonly values: 'small' | 'large';
}

const FEW_WRITES = 3;
const CRASHES_MAX = 8;
/** How long a script waits for an entry to be applied. */
const APPLY_MS = 300;
/** Enough for the writes of one handler. */
const HANDLER_WRITES_MS = 4;

/**
 * Restarts a server after its first write of each kind. Two writes are of one kind if they change the same fields, and
 * both make the disk larger or neither does. So one run meets each half of a change that takes two writes.
 */
class WriteCrasher {
  readonly #driver: Driver;
  readonly #server: NodeId;
  readonly #kinds = new Set<string>();
  #disk: ReturnType<Driver['run']['disk']>;

  constructor(driver: Driver, server: NodeId) {
    this.#driver = driver;
    this.#server = server;
    this.#disk = driver.run.disk(server);
  }

  /** Gives up after `withinMs` without a crash. */
  *runUntil(isReached: () => boolean, withinMs: number): Steps {
    const findEnding = () => (this.#hasWrittenNewKind() ? 'crash' : isReached() && 'reached');
    while ((yield* this.#driver.waitFor(findEnding, withinMs)) === 'crash') yield* this.#driver.reboot([this.#server]);
  }

  #hasWrittenNewKind(): boolean {
    const [before, after] = [this.#disk, this.#driver.run.disk(this.#server)];
    if (after === before || this.#kinds.size >= CRASHES_MAX) return false;
    this.#disk = after;
    const changed = Object.keys(after).filter((field) => !isEqual(before[field], after[field]));
    const kind = `${changed.join()} ${canonicalText(after).length > canonicalText(before).length}`;
    if (changed.length === 0 || this.#kinds.has(kind)) return false;
    this.#kinds.add(kind);
    return true;
  }
}

/** A bare majority needs the server during its crashes. The next majority shares as few others with it as possible. */
export function crashAfterEachKindOfWrite({ servers, log, values }: CrashSize): Scenario {
  const subject = servers === 1 ? 'a single server' : `one of ${servers} servers has a ${log} log, and`;
  const name = `${subject} crashes after each kind of write${values === 'large' ? ', up to a snapshot' : ''}`;
  const disk = { writeMsMin: 1, writeMsMax: 1 };
  const options = { ...clientsWith(1, { retries: false }), servers, network: fastCluster.network, disk };
  return scripted(name, options, function* (d) {
    const load = new CheckedLoad(d, values);
    const count = values === 'large' ? WRITES_PER_SNAPSHOT : FEW_WRITES;
    const old = yield* load.requireCommit(d.servers);
    yield* d.requireWrites('C1');
    const server = log === 'short' ? (d.except(old)[0] as NodeId) : old;
    if (log !== 'matching') yield* diverge(d, load, server, log, count);
    const leader = d.leaderOf(d.except(server));
    const others = d.except(server).toSorted((a, b) => Number(b === leader) - Number(a === leader));
    const group = [server, ...others.slice(0, servers >> 1)];
    yield note(`${server} restarts after each kind of write`);
    yield connect(group);
    yield* d.inject('crash', d.except(...group));
    yield* d.inject('restart', [server]);
    yield* writeWithCrashes(d, load, server, group, log === 'matching' ? count : FEW_WRITES);
    const next = [server, ...others.toReversed().slice(0, servers >> 1)];
    yield connect(next);
    yield* d.inject('crash', d.except(...next));
    yield* d.inject('restart', next);
    yield* load.submit(yield* d.requireLeader(next));
    yield* load.requireCommit(next);
    yield* d.requireCaughtUp(next);
    yield heal;
    yield* d.inject('restart', d.servers);
    yield* d.requireResult('C1', readOp());
  });
}

/** Cuts the server off and crashes it. It alone gets some entries, or it misses `count` entries, or both. */
function* diverge(d: Driver, load: CheckedLoad, server: NodeId, log: CrashSize['log'], count: number): Steps {
  const others = d.except(server);
  yield connect(others);
  if (log !== 'short') yield* load.submit(server, 2 * FEW_WRITES);
  yield wait(ANSWER_MS);
  yield* d.inject('crash', [server]);
  yield* d.requireLeader(others);
  if (log === 'longer') return;
  const leader = yield* load.requireCommit(others);
  const index = d.status(leader).lastApplied + count;
  yield* load.submit(leader, count);
  yield* d.waitFor(() => d.status(leader).lastApplied >= index, ELECTION_MS);
}

function* writeWithCrashes(
  d: Driver,
  load: CheckedLoad,
  server: NodeId,
  group: readonly NodeId[],
  count: number,
): Steps {
  const crasher = new WriteCrasher(d, server);
  for (let i = 0; i < count; i++) {
    yield* crasher.runUntil(() => d.leaderOf(group) !== undefined, ELECTION_MS);
    const leader = d.leaderOf(group);
    if (leader === undefined) return;
    const { lastApplied } = d.status(leader);
    yield* load.submit(leader);
    yield* crasher.runUntil(() => d.status(leader).lastApplied > lastApplied || !d.status(leader).isLeader, APPLY_MS);
    // A status may be ahead of the disk.
    yield* crasher.runUntil(() => false, HANDLER_WRITES_MS);
  }
  // The server's last writes may follow the last commit.
  yield* crasher.runUntil(() => false, 2 * ANSWER_MS);
}
