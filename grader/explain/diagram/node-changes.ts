import type { DiagramValue, EraOf, NodeSummary, ReceivedVote } from '../../harness/protocol/diagram-adapter.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Fields, NodeChange, RunningTimer } from './diagram.ts';
import { eraRoleOf, fieldsOf, summaryOf } from './node-state.ts';
import { VoteTallies, formatTally } from './votes.ts';

type FieldValues = Readonly<Record<string, DiagramValue>>;

/** Bounds the list of eras, because faulty code may use any term. */
const ERA_NUMBER_MAX = 999;

export type Change = Omit<NodeChange, 'node'>;

/** Remembers what a diagram displays for each node, and returns only what an event changes. */
export class NodeChanges {
  /** The terms, ballots, views or rounds seen so far. An era's index determines its colour. */
  readonly eras: string[] = [];
  readonly #rename: (text: string) => string;
  readonly #tallies = new VoteTallies();
  readonly #states = new Map<string, StateCopy>();
  /** The fields of each node's memory, without its tallies. */
  readonly #stateFields = new Map<string, FieldValues>();
  /** What was last displayed, keyed by the section and the node. */
  readonly #shownFields = new Map<string, FieldValues>();
  readonly #shownJson = new Map<string, string>();

  /** `rename` shortens the names of values. */
  constructor(rename: (text: string) => string) {
    this.#rename = rename;
  }

  ofState(node: string, state: StateCopy): Change {
    // Unchanged states are shared, and most steps change nothing.
    if (this.#states.get(node) === state) return {};
    this.#states.set(node, state);
    this.#stateFields.set(node, fieldsOf(state, this.#eraOf, this.#rename));
    const standing = eraRoleOf(state, this.#eraOf, node);
    return {
      ...this.#ofFields(node, 'state', this.#fieldsWithTallies(node)),
      ...(standing && this.#ifChanged(node, 'standing', standing)),
      ...this.#ofSummary(node, 'summary', state),
    };
  }

  ofDisk(node: string, disk: StateCopy): Change {
    return {
      ...this.#ofFields(node, 'disk', fieldsOf(disk, this.#eraOf, this.#rename)),
      ...this.#ofSummary(node, 'diskSummary', disk),
      ...this.#ifChanged(node, 'isWriting', false, false),
    };
  }

  ofWriteStart(node: string): Change {
    return this.#ifChanged(node, 'isWriting', true, false);
  }

  ofCrash(node: string, disk: StateCopy): Change {
    this.#tallies.forget(node);
    return { ...this.ofState(node, {}), ...this.ofDisk(node, disk), ...this.#ifChanged(node, 'tallies', [], []) };
  }

  ofVote(node: string, vote: ReceivedVote): Change {
    this.#tallies.record(node, vote);
    return {
      ...this.#ofFields(node, 'state', this.#fieldsWithTallies(node)),
      ...this.#ifChanged(node, 'tallies', this.#tallies.latest(node)),
    };
  }

  ofTimer(node: string, timer: RunningTimer | null): Change {
    return this.#ifChanged(node, 'timer', timer, null);
  }

  readonly #eraOf: EraOf = (name, number = NaN) => {
    const known = this.eras.lastIndexOf(name);
    if (known >= 0) return known;
    const isFree = Number.isInteger(number) && number >= 0 && number <= ERA_NUMBER_MAX && !this.eras[number];
    const index = isFree ? number : this.eras.length;
    while (this.eras.length < index) this.eras.push('');
    this.eras[index] = name;
    return index;
  };

  #fieldsWithTallies(node: string): FieldValues {
    const tallies = this.#tallies.latest(node).map((tally) => [tally.place, formatTally(tally)] as const);
    return { ...this.#stateFields.get(node), ...Object.fromEntries(tallies) };
  }

  #ofFields(node: string, section: 'state' | 'disk', fields: FieldValues): Change {
    const key = `${section} ${node}`;
    const before = this.#shownFields.get(key) ?? {};
    this.#shownFields.set(key, fields);
    const changed = Object.entries(fields).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]),
    );
    const gone = Object.keys(before).filter((name) => !(name in fields));
    if (changed.length + gone.length === 0) return {};
    const different: Fields = Object.fromEntries<DiagramValue | null>([
      ...changed,
      ...gone.map((name) => [name, null] as const),
    ]);
    return { [section]: different };
  }

  #ofSummary(node: string, section: 'summary' | 'diskSummary', state: StateCopy): Change {
    const summary = summaryOf(state, this.#eraOf, node);
    // A node whose protocol has no summaries never gets one, so that the grid shows its fields instead.
    if (!summary && !this.#shownJson.has(`${section} ${node}`)) return {};
    return this.#ifChanged(node, section, this.#withShortNames(summary ?? {}));
  }

  #withShortNames(summary: NodeSummary): NodeSummary {
    if (!summary.columns) return summary;
    const columns = Object.entries(summary.columns).map(
      ([name, value]) => [name, typeof value === 'string' ? this.#rename(value) : value] as const,
    );
    return { ...summary, columns: Object.fromEntries(columns) };
  }

  #ifChanged<Section extends keyof Change>(
    node: string,
    section: Section,
    value: Change[Section],
    initial?: Change[Section],
  ): Change {
    const [key, json] = [`${section} ${node}`, JSON.stringify(value)];
    if (json === (this.#shownJson.get(key) ?? JSON.stringify(initial))) return {};
    this.#shownJson.set(key, json);
    return { [section]: value };
  }
}
