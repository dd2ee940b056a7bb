import type { Message } from '../node/node.ts';
import type { Checker } from '../trace/checker.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { ProtocolAdapter } from './adapter.ts';
import type { NodeFactory } from './node-factory.ts';
import type { ProtocolPresentation } from './presentation.ts';
import type { Protocol } from './protocol.ts';

/** The harness is protocol-agnostic. `grader/protocols` fills this registry by calling `useProtocols`. */
let factories: readonly NodeFactory[] = [];
let presentations: readonly ProtocolPresentation[] = [];
let shippedCheckers: Checkers = {};
let courseCheckers: Checkers = {};
let checkersByTask: ReadonlyMap<string, Checkers> = new Map();

type Checkers = Protocol['checkers'];

/**
 * Registers the protocols. A derived protocol must be listed after those it builds on. The protocols that are not
 * `shipped` are a course's, and can replace no factory or checker of a shipped task.
 */
export function useProtocols(protocols: readonly Protocol[], shipped: readonly Protocol[] = protocols): void {
  const added = protocols.filter((protocol) => !shipped.includes(protocol));
  factories = [...shipped, ...added].flatMap((protocol) => protocol.factories);
  shippedCheckers = mergeCheckers([...added, ...shipped]);
  courseCheckers = mergeCheckers([...shipped, ...added]);
  // Of two entries for a task, the later one counts.
  checkersByTask = new Map([
    ...added.flatMap((protocol) => forItsTasks(protocol, { ...courseCheckers, ...protocol.checkers })),
    ...shipped.flatMap((protocol) => forItsTasks(protocol, shippedCheckers)),
  ]);
  // Try derived protocols first.
  presentations = protocols.flatMap(({ presentation }) => presentation ?? []).reverse();
}

/** Of two checkers with the same name, that of the later protocol counts. */
function mergeCheckers(protocols: readonly Protocol[]): Checkers {
  return Object.fromEntries(protocols.flatMap(({ checkers }) => Object.entries(checkers)));
}

function forItsTasks(protocol: Protocol, checkers: Checkers): readonly (readonly [string, Checkers])[] {
  return protocol.factories.flatMap(({ tasks }) => Object.values(tasks).map((task) => [task, checkers] as const));
}

/** Throws if a protocol lists `part` for `task`, although that name already belongs to another protocol's task. */
export function requireOwnPart(task: string, part: string): void {
  if (taskOf(part) !== task && factories.some(({ tasks }) => tasks[part] === task))
    throw new Error(
      `The part “${part}” of ${task} has the same name as that of ${taskOf(part)}. Rename it in task.json and in its protocol.`,
    );
}

/** Returns the factory for `part` (the name of a task's module), or the default if no protocol defines it. */
export function nodeFactoryOf(part: string): NodeFactory {
  return requireRegistered(
    factories.find(({ tasks }) => part in tasks) ?? factories.find(({ isDefault }) => isDefault),
  );
}

/**
 * Whether the reference can take over a call or a schedule from a submission of `part`. Stand-ins for stubs, the
 * searches for the faulty function and lines, and comparisons of runs all need that.
 */
export function isComparableWithReference(part: string): boolean {
  return !nodeFactoryOf(part).isWholeNode;
}

/** Whether the learner designs the state and the messages in this task, so that reports can't interpret them. */
export function isWholeNodeTask(task: string): boolean {
  return factories.some(({ isWholeNode, tasks }) => isWholeNode && Object.values(tasks).includes(task));
}

/** Returns the folder name of the task that implements `part`, or '' if there is none. */
export function taskOf(part: string): string {
  return nodeFactoryOf(part).tasks[part] ?? '';
}

/**
 * Returns the checkers by name. If protocols share a name, a course's task gets the course's checker. A shipped task
 * gets the shipped one, and so does a caller that names no task.
 */
export function knownCheckers(task?: string): Checkers {
  return task === undefined ? shippedCheckers : (checkersByTask.get(task) ?? courseCheckers);
}

/** Looks up checkers by the names that the suites of `task` use. Throws on an unknown name. */
export function checkersNamed(names: readonly string[], task?: string): readonly Checker[] {
  const checkers = knownCheckers(task);
  return names.map((name) => {
    const checker = checkers[name];
    if (!checker)
      throw new RangeError(`No protocol has a rule “${name}”. There are ${Object.keys(checkers).join(', ')}.`);
    return checker;
  });
}

/**
 * Returns the presentation (a protocol's text and diagram formatting) that recognizes one of the states. Falls back to
 * the first protocol's, as for a client's state.
 */
export function presentationOf(...states: readonly StateCopy[]): ProtocolPresentation {
  return requireRegistered(presentations.find(({ recognizes }) => states.some(recognizes)) ?? presentations.at(-1));
}

/** Returns the adapter of the protocol that recognizes this state. */
export function adapterOf(state: StateCopy): ProtocolAdapter {
  return presentationOf(state).adapter;
}

/** Returns the folder names of the tasks that have a setup (`byHand`) for `grade play`. */
export function playableTasks(include: (factory: NodeFactory) => boolean = () => true): readonly string[] {
  return factories
    .filter(include)
    .flatMap((factory) =>
      Object.entries(factory.tasks).flatMap(([part, task]) => (factory.byHand?.(part) ? [task] : [])),
    )
    .sort();
}

/** Returns the presentation that recognizes the trace's initial states. */
export function presentationOfTrace([first]: readonly TraceEvent[]): ProtocolPresentation {
  return presentationOf(...(first?.kind === 'begin' ? Object.values(first.states) : []));
}

/** Returns the presentations that may interpret a message. */
function presentationsFor(message: Message | undefined): readonly ProtocolPresentation[] {
  const owner = message && presentations.find(({ ownsMessage }) => ownsMessage?.(message));
  return owner ? [owner] : presentations;
}

/** Applies `select` to each presentation that may interpret `message`, and returns the first defined result. */
export function findInPresentations<T>(
  select: (presentation: ProtocolPresentation) => T | undefined,
  message?: Message,
): T | undefined {
  for (const presentation of presentationsFor(message)) {
    const result = select(presentation);
    if (result !== undefined) return result;
  }
  return undefined;
}

export function collectFromPresentations<T>(
  select: (presentation: ProtocolPresentation) => readonly T[] | undefined,
  message?: Message,
): T[] {
  const all: T[] = [];
  // This runs for every sent message, and `flatMap` is many times slower.
  for (const presentation of presentationsFor(message)) all.push(...(select(presentation) ?? []));
  return all;
}

function requireRegistered<T>(found: T | undefined): T {
  if (found === undefined) throw new Error('No protocols are registered: import grader/protocols/index.ts first.');
  return found;
}
