import { conditionHolds, type Condition } from '../../harness/cluster/script-step.ts';
import type { ObservedRun, Reaction } from '../../harness/cluster/reactions.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { lastIndexOf, type RaftStateCopy } from './trace-types.ts';
import type { RaftMessage } from './messages.ts';

/** A condition that a healthy cluster must reach. `otherwise` states the requirement. */
export interface Goal extends Condition {
  readonly otherwise: string;
  readonly rule: Rule;
}

/** Steps of a script. The result is false if the run has become too long, and must end as passed. */
export type Stage = Generator<Reaction, boolean>;

/** A cluster is stuck after this much time without progress. */
const STUCK_MS = 10_000;
/** A leader that retries at once is stuck sooner: after this much time, and this many messages to the follower. */
const BUSY_STUCK = { ms: 500, messages: 1000 } as const;
/** A run that makes progress after this many steps passes, because the rest would be slow to simulate. */
const STEPS_MAX = 12_000;
/** A run passes once its messages have carried this many entries, because the trace keeps a copy of each. */
const ENTRIES_MAX = 1_000_000;
/** A run passes once it has copied this many objects of the servers' states, as happens with a long queue. */
const COPIES_MAX = 200_000;
/** A run passes if this many steps without progress still don't show that it is stuck. */
const IDLE_STEPS_MAX = 30_000;

/**
 * Waits without a deadline, because correct code may probe, send or apply only one entry or chunk per heartbeat.
 * Progress is an index that a server hasn't had before, or a request for a position that it hasn't received before.
 */
export class ProgressWatch {
  readonly #run: ObservedRun;
  readonly #follower: NodeId;
  readonly #seen = new Set<string>();
  #nextEvent = 0;
  /** The number of steps that have shown progress. */
  #progress = 0;
  #steps = 0;
  #entries = 0;
  #copies = 0;
  #messagesToFollower = 0;

  /** `follower` is a server that must catch up. */
  constructor(run: ObservedRun, follower: NodeId) {
    this.#run = run;
    this.#follower = follower;
  }

  /** Waits until all goals hold, and fails the run if the cluster is stuck. */
  *reach(goals: readonly Goal[]): Stage {
    return (yield* this.waitFor(() => this.holds(goals))) && (yield* this.expect(goals));
  }

  /** Fails the run unless all goals hold now. */
  *expect(goals: readonly Goal[]): Stage {
    for (const { otherwise, rule, ...condition } of goals) yield { do: 'expect', all: [condition], otherwise, rule };
    return true;
  }

  holds(goals: readonly Goal[]): boolean {
    return goals.every((goal) => conditionHolds(goal, this.#run.state(goal.node) ?? {}));
  }

  /** Waits until `isDone` returns true, or the cluster is stuck. */
  *waitFor(isDone: () => boolean): Stage {
    while (!isDone()) {
      this.#readNewEvents();
      if (this.#steps > STEPS_MAX || this.#entries > ENTRIES_MAX || this.#copies > COPIES_MAX) return false;
      const [startMs, startSteps, startMessages] = [this.#run.now(), this.#steps, this.#messagesToFollower];
      const progressBefore = this.#progress;
      const hasProgressed = (): boolean => this.#progress > progressBefore;
      const isBusyStuck = (): boolean =>
        this.#run.now() - startMs >= BUSY_STUCK.ms && this.#messagesToFollower - startMessages >= BUSY_STUCK.messages;
      const isUndecided = (): boolean => this.#steps - startSteps > IDLE_STEPS_MAX || this.#copies > COPIES_MAX;
      const isReached = (): boolean => {
        this.#readNewEvents();
        return hasProgressed() || isDone() || isBusyStuck() || isUndecided();
      };
      yield { do: 'await', isReached, withinMs: STUCK_MS };
      if (!hasProgressed()) return !isUndecided();
    }
    return true;
  }

  #readNewEvents(): void {
    const { events } = this.#run;
    for (let event = events[this.#nextEvent]; event; event = events[++this.#nextEvent]) {
      // After a restart, work must be repeated.
      if (event.kind === 'restart') this.#seen.clear();
      if (event.kind !== 'step') continue;
      this.#steps++;
      this.#copies += countCopies(event.after, event.before);
      const message = event.event.kind === 'message' ? (event.event.message as RaftMessage) : undefined;
      if (message && event.node === this.#follower) this.#messagesToFollower++;
      if (message?.type === 'AppendEntries' && Array.isArray(message.entries)) this.#entries += message.entries.length;
      const before = this.#seen.size;
      for (const position of positionsIn(event, message)) this.#seen.add(`${event.node} ${position}`);
      if (this.#seen.size > before) this.#progress++;
    }
  }
}

function positionsIn(
  { after, changed }: Extract<TraceEvent, { kind: 'step' }>,
  message: RaftMessage | undefined,
): readonly string[] {
  const state = after as unknown as RaftStateCopy;
  const positions: string[] = [];
  if (changed.length > 0) {
    const indices = [
      lastIndexOf(state),
      state.commitIndex,
      state.lastApplied,
      ...Object.values({ ...state.matchIndex }),
    ];
    positions.push(indices.join());
  }
  if (message?.type === 'AppendEntries' && message.prevLogIndex >= 0) positions.push(`after ${message.prevLogIndex}`);
  if (message?.type === 'InstallSnapshot') positions.push(`snapshot ${message.lastIncludedIndex} ${message.offset}`);
  return positions;
}

/** Counts the objects in a state that it doesn't share with the previous one. */
function countCopies(after: unknown, before: unknown): number {
  if (after === before || typeof after !== 'object' || after === null) return 0;
  let count = 1;
  if (after instanceof Map) {
    for (const [key, item] of after) count += countCopies(item, before instanceof Map ? before.get(key) : undefined);
    return count;
  }
  const earlier = (before ?? {}) as Readonly<Record<string, unknown>>;
  if (Array.isArray(after)) return after.reduce((sum: number, item, i) => sum + countCopies(item, earlier[i]), count);
  for (const key of Object.keys(after)) count += countCopies(after[key as keyof typeof after], earlier[key]);
  return count;
}
