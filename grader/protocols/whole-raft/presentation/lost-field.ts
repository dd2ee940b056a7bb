/** Traces a violation to a field that a server relied on, and then lost in a crash. */
import { Timeline } from '../../../explain/story/timeline.ts';
import { supportFor } from '../../../explain/story/support.ts';
import { historyOf, readSubject } from '../../../explain/story/value-history.ts';
import { isClient, type NodeId } from '../../../harness/node/node.ts';
import type { StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import { wrong, type WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { nodeFieldNames, type WholeRaftTypes } from '../trace-types.ts';
import { appliesIn } from './applies.ts';
import { diffField, type Change } from './diff.ts';
import { isElection, type Step } from './step-changes.ts';
import { subjectsOf } from './subjects.ts';

type Event = TypedEvent<WholeRaftTypes>;
type State = WholeRaftTypes['state'];

/** A crash and the restart after it. */
interface Outage {
  readonly node: NodeId;
  readonly memory: State;
  /** The members whose values in `memory` did not come back, durable ones first. */
  readonly losses: readonly Change[];
}

/** Correct servers lose unwritten changes too, so a loss counts only if the violation needs it. */
export function findLostField(events: readonly TraceEvent[]): WrongFact | undefined {
  if (!events.some(({ kind }) => kind === 'crash')) return undefined;
  const timeline = new Timeline(events);
  return findLostVote(timeline) ?? findLostEntry(timeline) ?? findLostTerm(timeline);
}

/** If two servers lead one term, finds a server that voted for both, and forgot its first vote or its term in between. */
function findLostVote(timeline: Timeline): WrongFact | undefined {
  const steps = timeline.steps as readonly Step[];
  const last = (timeline.events as readonly Event[]).at(-1);
  if (last?.kind !== 'leave' || last.departure.kind !== 'decide') return undefined;
  const term = last.departure.value.$leads;
  const votes = steps
    .filter((step) => isElection(step) && step.after.$status?.term === term)
    .flatMap((win) => {
      const candidacy = timeline.stepsBefore(win, true).findLast((step) => step.node === win.node && entersTerm(step));
      return [...supportFor(timeline, win), ...(candidacy ? [candidacy] : [])].map((step: Step) => ({
        step,
        winner: win.node,
      }));
    })
    .filter(({ step }) => step.after.$status?.term === term);
  for (const { step, winner } of votes) {
    const second = votes.find((vote) => vote.step.node === step.node && vote.winner !== winner);
    const outage = second && outageBetween(timeline, step, second.step);
    if (!outage) continue;
    // A volatile field such as leaderId may name the winner too, but a vote doesn't set it.
    const isVote = ({ path, after }: Change): boolean =>
      after === winner && (isDurable(outage.memory, path) || step.changed.includes(String(path[0])));
    const loss = outage.losses.find(isVote) ?? lostTermIn(outage);
    if (loss) return factOf(outage.node, loss.path);
  }
  return undefined;
}

/** Finds a server that acknowledged or applied the violation's entry, and whose crash left it on no majority of disks. */
function findLostEntry(timeline: Timeline): WrongFact | undefined {
  const { events } = timeline;
  const entry = subjectsOf(events, false).find(({ name }) => name !== undefined);
  if (!entry) return undefined;
  const history = historyOf(entry, events);
  const has = (state: StateCopy | undefined): boolean => readSubject(entry, state) !== undefined;
  const [first] = appliesIn(events as readonly Event[]).filter((apply, _, all) => apply.index === all.at(-1)?.index);
  for (const [i, { event: crash, node }] of history.entries()) {
    if (crash.kind !== 'crash' || has(crash.disk)) continue;
    const store = history.slice(0, i).findLast((change) => change.node === node)?.event;
    const isAcknowledged =
      store?.kind === 'step' &&
      timeline
        .consequencesOf(store)
        .some(
          (effect) => effect.kind === 'leave' && effect.departure.kind === 'reply' && !isClient(effect.departure.to),
        );
    const isApplied = first?.node === node && timeline.positionOf(first.event) < timeline.positionOf(crash);
    const data = timeline.dataBefore(crash);
    const servers = [...data].filter(([id]) => !isClient(id));
    const holders = servers.filter(
      ([, { memory, disk }]) => has(disk) || (entry.mayDiscard?.(memory ?? {}) === true && !has(memory)),
    );
    if (!(isAcknowledged || isApplied) || 2 * holders.length > servers.length) continue;
    const memory: State = data.get(node)?.memory ?? {};
    const field = memory.$durable?.find((name) => has({ [name]: memory[name] }));
    if (field !== undefined) return factOf(node, [field]);
  }
  return undefined;
}

/** Finds a server that supported one of two conflicting applies in a term that it had left before a crash. */
function findLostTerm(timeline: Timeline): WrongFact | undefined {
  const events = timeline.events as readonly Event[];
  const [last] = appliesIn(events.slice(-1));
  const first = last && appliesIn(events).find(({ index }) => index === last.index);
  if (!last || !first || first.event === last.event) return undefined;
  const supports: readonly Step[] = [first, last].flatMap(({ event }) => supportFor(timeline, timeline.ownerOf(event)));
  for (const support of supports) {
    const term = support.after.$status?.term ?? Infinity;
    const promise = (timeline.stepsBefore(support) as readonly Step[]).findLast(
      (step) =>
        step.node === support.node &&
        (step.after.$status?.term ?? 0) > term &&
        timeline.consequencesOf(step).some((effect) => effect.kind === 'leave' && effect.departure.kind === 'reply'),
    );
    const outage = promise && outageBetween(timeline, promise, support);
    const loss = outage && lostTermIn(outage);
    if (loss) return factOf(support.node, loss.path);
  }
  return undefined;
}

function outageBetween(timeline: Timeline, first: Step, second: TraceEvent): Outage | undefined {
  const { node } = first;
  const between = timeline.events.slice(timeline.positionOf(first), timeline.positionOf(second));
  const crash = between.find((event) => event.kind === 'crash' && event.node === node);
  const restart = between.find((event) => event.kind === 'restart' && event.node === node);
  if (!crash || restart?.kind !== 'restart') return undefined;
  const memory: State = timeline.dataBefore(crash).get(node)?.memory ?? {};
  const losses = [...new Set([...(memory.$durable ?? []), ...Object.keys(memory)])]
    .filter((field) => !nodeFieldNames.includes(field))
    .flatMap((field) => diffField(field, restart.state, memory));
  return { node, memory, losses };
}

/** An index may have the same value as the term, so the member's name must fit too. */
function lostTermIn({ memory, losses }: Outage): Change | undefined {
  return losses.find(
    ({ path, after }) => after === memory.$status?.term && /^(?:current_?)?term$/i.test(String(path.at(-1))),
  );
}

function entersTerm({ before, after }: Step): boolean {
  return before.$status?.term !== after.$status?.term;
}

function isDurable({ $durable = [] }: State, [field]: readonly unknown[]): boolean {
  return $durable.includes(String(field));
}

function factOf(node: NodeId, path: readonly unknown[]): WrongFact {
  return { ...wrong.disk(...path.map(String)), node };
}
