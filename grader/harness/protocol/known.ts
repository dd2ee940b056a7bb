import type { Checker } from '../trace/checker.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { ProtocolKit } from './kit.ts';
import type { Protocol, Telling } from './protocol.ts';

/** The harness knows no protocol by itself: `grader/protocols` hands them in. */
let kits: readonly ProtocolKit[] = [];
let checkers: Readonly<Record<string, Checker>> = {};
let tellings: readonly Telling[] = [];

/** A protocol that builds on others comes after them. */
export function useProtocols(protocols: readonly Protocol[]): void {
  kits = protocols.flatMap((protocol) => protocol.kits);
  checkers = Object.assign({}, ...protocols.map((protocol) => protocol.checkers)) as Readonly<Record<string, Checker>>;
  // Who builds on others looks more closely.
  tellings = protocols.flatMap(({ telling }) => telling ?? []).reverse();
}

/** What nodes with this part are made of; the first protocol's for a part that no task yields. */
export function kitOf(part: string): ProtocolKit {
  return oneOf(kits.find(({ tasks }) => part in tasks) ?? kits[0]);
}

/** Folder name of the task that yields it; empty for a part that none does. */
export function taskOf(part: string): string {
  return kitOf(part).tasks[part] ?? '';
}

export function knownCheckers(): Readonly<Record<string, Checker>> {
  return checkers;
}

/** Rules by the names that suites use. */
export function checkersNamed(names: readonly string[]): readonly Checker[] {
  return names.map((name) => {
    const checker = checkers[name];
    if (!checker)
      throw new RangeError(`No protocol has a rule “${name}”. There are ${Object.keys(checkers).join(', ')}.`);
    return checker;
  });
}

/** Who can tell of a node in such a state; the first protocol of one that none knows, such as a client. */
export function tellingOf(...states: readonly StateCopy[]): Telling {
  return oneOf(tellings.find(({ knows }) => states.some(knows)) ?? tellings.at(-1));
}

/** Folder names of the tasks whose parts can be played by hand. */
export function playableTasks(among: (kit: ProtocolKit) => boolean = () => true): readonly string[] {
  return kits
    .filter(among)
    .flatMap((kit) => Object.entries(kit.tasks).flatMap(([part, task]) => (kit.byHand?.(part) ? [task] : [])))
    .sort();
}

/** What is spoken in a run: its nodes' first states tell. */
export function speakerIn([first]: readonly TraceEvent[]): Telling {
  return tellingOf(...(first?.kind === 'begin' ? Object.values(first.states) : []));
}

/** What the first one says that says anything. */
export function told<T>(by: (telling: Telling) => T | undefined): T | undefined {
  for (const telling of tellings) {
    const said = by(telling);
    if (said !== undefined) return said;
  }
  return undefined;
}

export function allTold<T>(by: (telling: Telling) => readonly T[] | undefined): T[] {
  const all: T[] = [];
  // Asked of every message that leaves: `flatMap` takes many times as long.
  for (const telling of tellings) all.push(...(by(telling) ?? []));
  return all;
}

function oneOf<T>(found: T | undefined): T {
  if (found === undefined) throw new Error('No protocols are known yet: import grader/protocols/index.ts first.');
  return found;
}
