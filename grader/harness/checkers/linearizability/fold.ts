import { canonicalText, isRecord } from '../../kernel/plain.ts';
import { type NodeId, isClient } from '../../node/node.ts';
import type { Plain } from '../../node/plain.ts';
import { Broken, type Checker } from '../../trace/checker.ts';
import { possibleResultsAt } from './check.ts';
import {
  BLANK,
  coveredCount,
  coveredWith,
  doneWith,
  isCovered,
  isDone,
  resultSetOf,
  statusAt,
  unusedCount,
  withResultSet,
  ResultSets,
  type IndefiniteCounts,
  type Status,
} from './configuration.ts';
import { TransitionTable } from './transition-table.ts';
import { Frontier } from './frontier.ts';
import { toCompletion, toHistoryEvent, type HistoryEvent } from './history.ts';
import { formatAlternatives, callNoun, resultText, resultTexts } from './format.ts';
import { registerSpecification, type Specification } from './specification.ts';
import type { ProtocolTypes } from '../../trace/typed-events.ts';
import { defineChecker } from '../../trace/define-checker.ts';
import { membersNamed } from '../../trace/subject.ts';
import { wrong } from '../../trace/wrong-fact.ts';

/**
 * The checker's state for one key: pending operations (`open`), operations with an unknown outcome that may still take
 * effect (`indefinite`), and all possible partial linearizations (`configurations`). Completed operations are not
 * stored. Pending ones are identified by client and indefinite ones by call, so the model checker can merge histories
 * that allow the same continuations.
 */
interface KeyMemory {
  readonly open: Readonly<Record<NodeId, Plain>>;
  readonly indefinite: readonly Plain[];
  /** Sorted by canonical text. */
  readonly configurations: readonly StoredConfiguration[];
  /** Whether configurations were dropped at the limit. If so, running out of them doesn't prove a violation. */
  readonly isCut: boolean;
}

interface StoredConfiguration {
  readonly state: Plain;
  /** One per pending operation, sorted by client. */
  readonly statuses: readonly StoredStatus[];
  readonly spare: IndefiniteCounts;
}

/** The unpacked form of a `Status`. */
type StoredStatus = readonly [isDone: boolean, isCovered: boolean, ...results: Plain[]];

export interface LinearizabilityMemory {
  readonly keys: Readonly<Record<string, KeyMemory>>;
  /** The key of each client's pending operation. */
  readonly at: Readonly<Record<NodeId, string>>;
}

const CONFIGURATIONS_MAX = 2000;

export interface FoldOptions {
  readonly specification?: Specification;
  readonly configurationsMax?: number;
}

/**
 * Creates an incremental linearizability checker (Herlihy & Wing 1990, §2). It reports a violation at the first event
 * where an operation ends in a way that no order of the operations so far explains.
 */
export function linearizability({
  specification = registerSpecification,
  configurationsMax = CONFIGURATIONS_MAX,
}: FoldOptions = {}): Checker<LinearizabilityMemory> {
  const codec = new FrontierCodec(specification, configurationsMax);
  const record = (
    memory: LinearizabilityMemory,
    clientEvent: HistoryEvent | undefined,
  ): LinearizabilityMemory | Broken => {
    if (!clientEvent) return memory;
    const { client } = clientEvent;
    if (clientEvent.kind === 'invoke') {
      const key = specification.keyOf?.(clientEvent.call) ?? '';
      // If the client still has a pending operation, that operation becomes indefinite.
      const withoutPending =
        client in memory.at
          ? endOperation(memory, client, codec, (frontier, slot) => frontier.markIndefinite(slot))
          : memory;
      const stored = Object.hasOwn(withoutPending.keys, key) ? withoutPending.keys[key] : undefined;
      return {
        keys: { ...withoutPending.keys, [key]: codec.invoke(stored, client, clientEvent.call) },
        at: { ...withoutPending.at, [client]: key },
      };
    }
    if (!(client in memory.at)) return memory;
    let broken: Broken | undefined;
    const next = endOperation(memory, client, codec, (frontier, slot) => {
      const before = frontier.copy();
      if (clientEvent.kind === 'return')
        frontier.completeWith(slot, codec.transitions.kindOf(callAt(frontier, slot), { result: clientEvent.result }));
      else if (clientEvent.kind === 'fail') frontier.fail(slot);
      else frontier.markIndefinite(slot);
      if (frontier.configurations.length > 0 || frontier.isTruncated) return;
      broken =
        clientEvent.kind === 'return'
          ? wrongResultViolation(client, before, slot, clientEvent.result, codec.transitions, memory.at[client])
          : falseFailureViolation(client, callAt(before, slot));
    });
    return broken ?? next;
  };
  return defineChecker<ProtocolTypes, LinearizabilityMemory>({
    id: 'LIN',
    name: 'Linearizability',
    statement: 'Each operation appears to take effect at one moment between its request and its reply',
    source: 'Herlihy & Wing 1990 §2; Wing & Gong 1993',
    initial: { keys: {}, at: {} },
    onStep: (memory, step) => record(memory, toHistoryEvent(step)),
    onCrash: (memory, crash) => record(memory, toHistoryEvent(crash)),
    onClientReply: (memory, { reply }, node) => (isClient(node) ? record(memory, toCompletion(node, reply)) : memory),
  });
}

/** Returns the memory after `end` has been applied to the client's pending operation. */
function endOperation(
  memory: LinearizabilityMemory,
  client: NodeId,
  codec: FrontierCodec,
  end: (frontier: Frontier, slot: number) => void,
): LinearizabilityMemory {
  const { [client]: key = '', ...at } = memory.at;
  const stored = memory.keys[key];
  if (!stored) return { ...memory, at };
  const { [client]: _ended, ...open } = stored.open;
  const clients = Object.keys(stored.open).sort();
  const frontier = codec.deserialize(stored, clients);
  end(frontier, clients.indexOf(client));
  return {
    keys: {
      ...memory.keys,
      [key]: codec.serialize(
        frontier,
        clients.filter((one) => one !== client),
        open,
        clients,
      ),
    },
    at,
  };
}

function callAt(frontier: Frontier, slot: number): Plain {
  return frontier.slots[slot]?.kind.call;
}

/** Whether a reply is Maelstrom's error 0 (timeout) or 13 (crash). */
function isIndefiniteError(result: Plain): boolean {
  return isRecord(result) && result['type'] === 'error' && (result['code'] === 0 || result['code'] === 13);
}

function wrongResultViolation(
  client: NodeId,
  before: Frontier,
  slot: number,
  result: Plain,
  transitions: TransitionTable,
  key: string | undefined,
): Broken {
  const expected = formatAlternatives(resultTexts(possibleResultsAt(before, slot, transitions)));
  const operation = callNoun(callAt(before, slot));
  if (isIndefiniteError(result))
    return new Broken({
      summary: `${client} reported ${resultText(result)} as the result of its ${operation}, but that error only means that the outcome is unknown`,
      got: `${resultText(result)} as a result`,
      expected: 'a retry, or a report that the outcome is unknown',
      nodes: [client],
      wrong: wrong.action('reply', { type: 'ok' }, 'type'),
    });
  return new Broken({
    summary: `${client}'s ${operation} returned ${resultText(result)}, but every valid order of the operations gives ${expected}`,
    got: resultText(result),
    expected,
    nodes: [client],
    subjects: key ? [membersNamed(key)] : [],
    wrong: wrong.action('reply', { type: 'ok' }, 'result'),
  });
}

function falseFailureViolation(client: NodeId, call: Plain): Broken {
  return new Broken({
    summary: `${client} reports that its ${callNoun(call)} failed, but the results of other operations show that it took effect`,
    got: 'a definite failure',
    expected: 'ok, or an indefinite error (outcome unknown)',
    nodes: [client],
    wrong: wrong.action('reply', { type: 'fail' }, 'type'),
  });
}

/**
 * Converts between plain-data memories and frontiers. Its tables are only caches and don't affect a memory's contents.
 */
class FrontierCodec {
  readonly transitions: TransitionTable;
  readonly #sets = new ResultSets();
  readonly #max: number;

  constructor(specification: Specification, configurationsMax: number) {
    this.transitions = new TransitionTable(specification);
    this.#max = configurationsMax;
  }

  invoke(stored: KeyMemory | undefined, client: NodeId, call: Plain): KeyMemory {
    const clients = Object.keys(stored?.open ?? {}).sort();
    const frontier = stored ? this.deserialize(stored, clients) : new Frontier(this.transitions, this.#sets, this.#max);
    const slot = frontier.invoke({ kind: this.transitions.kindOf(call) });
    const clientsBySlot = clients.toSpliced(slot, 0, client);
    return this.serialize(frontier, [...clientsBySlot].sort(), { ...stored?.open, [client]: call }, clientsBySlot);
  }

  deserialize({ open, indefinite, configurations, isCut }: KeyMemory, clients: readonly NodeId[]): Frontier {
    const frontier = new Frontier(this.transitions, this.#sets, this.#max);
    frontier.isTruncated = isCut;
    frontier.slots.push(...clients.map((client) => ({ kind: this.transitions.kindOf(open[client]) })));
    frontier.indefiniteKinds.push(...indefinite.map((call) => this.transitions.kindOf(call)));
    frontier.configurations = configurations.map(({ state, statuses, spare }) => ({
      state: this.transitions.stateId(state),
      statuses: statuses.map((status) => this.#deserializeStatus(status)),
      counts: spare,
    }));
    return frontier;
  }

  /** Converts a frontier to plain data in canonical order. */
  serialize(
    frontier: Frontier,
    clients: readonly NodeId[],
    open: Readonly<Record<NodeId, Plain>>,
    clientsBySlot: readonly NodeId[],
  ): KeyMemory {
    const slots = clients.map((client) => clientsBySlot.indexOf(client));
    const calls = frontier.indefiniteKinds
      .map((kind, place) => ({ call: kind.call, place, text: canonicalText(kind.call) }))
      .sort(byText);
    const configurations = frontier.configurations.map((one) => {
      const stored: StoredConfiguration = {
        state: this.transitions.states[one.state],
        statuses: slots.map((slot) => this.#serializeStatus(statusAt(one.statuses, slot))),
        spare: calls.flatMap(({ place }) => [unusedCount(one.counts, place), coveredCount(one.counts, place)]),
      };
      return { kept: stored, text: canonicalText(stored) };
    });
    return {
      open,
      indefinite: calls.map(({ call }) => call),
      configurations: configurations.sort(byText).map(({ kept }) => kept),
      isCut: frontier.isTruncated,
    };
  }

  #serializeStatus(status: Status): StoredStatus {
    const results = this.#sets
      .items(resultSetOf(status))
      .map((id) => ({ result: this.transitions.result(id), text: canonicalText(this.transitions.result(id)) }));
    return [isDone(status), isCovered(status), ...results.sort(byText).map(({ result }) => result)];
  }

  #deserializeStatus([wasDone, wasCovered, ...results]: StoredStatus): Status {
    const set = this.#sets.of(results.map((result) => this.transitions.resultId(result)));
    if (wasDone) return doneWith(set);
    return wasCovered ? coveredWith(set) : withResultSet(BLANK, set);
  }
}

function byText(a: { readonly text: string }, b: { readonly text: string }): number {
  return a.text < b.text ? -1 : Number(a.text > b.text);
}
