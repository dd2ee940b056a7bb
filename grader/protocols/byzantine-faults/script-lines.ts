import { formatList } from '../../base/text/grammar.ts';
import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { abridgedValue } from '../../harness/protocol/value-text.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import type { ExampleLine } from '../../explain/failure.ts';
import type { EmittedEffect, Link, TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { describeAdversaries, listLinks } from '../../explain/transcript/describe-event.ts';
import { describeMessage, describeReply, describeRequest } from '../../explain/transcript/describe.ts';
import { lastIndexOf, type RaftTypes } from '../raft/trace-types.ts';
import type { Goal, LoneAttackStep } from './parts.ts';

/** A run of an attack's script. */
export interface ScriptRun {
  readonly script: readonly LoneAttackStep[];
  readonly events: readonly TraceEvent[];
  /** The length of the trace before each step that was played. */
  readonly stepStarts: readonly number[];
}

/** Something that a node did. Nodes that did the same share a sentence, so the verb has both forms. */
interface Action {
  readonly node: NodeId;
  readonly verb: readonly [singular: string, plural: string];
  readonly object: string;
}

/** Lists the faulty server, and then each step of the script with what happened during it. */
export function scriptLines(goal: Goal, { script, events, stepStarts }: ScriptRun): readonly ExampleLine[] {
  const [faulty = 'No server is faulty'] = events[0]?.kind === 'begin' ? describeAdversaries(events[0]) : [];
  const steps = script.slice(0, stepStarts.length).map((step, i): ExampleLine => {
    const during = events.slice(stepStarts[i], stepStarts[i + 1]);
    const sentences = [
      ...describeRestoredLinks(events.slice(0, stepStarts[i]), during),
      ...describeActions(during.flatMap(goal === 'AGREE' ? paxosActionsOf : raftActionsOf)),
      ...describeUndelivered(during),
    ];
    const outcome = sentences.length > 0 ? sentences.join(' ') : describeInaction(step, during);
    return { call: i + 1, text: outcome === undefined ? describeStep(step) : `${describeStep(step)}: ${outcome}` };
  });
  const endsEarly = ['timeout', 'ask', 'inject', 'release'].includes(script[stepStarts.length - 1]?.do ?? '');
  return [
    { text: `${faulty}.` },
    ...steps,
    ...(endsEarly ? [{ text: 'The run ends here, so no further message arrives.' }] : []),
  ];
}

/** Starts with the step's `do`, so that the learner finds it in the code. */
function describeStep(step: LoneAttackStep): string {
  switch (step.do) {
    case 'connect':
      return `connect ${step.groups.map((group) => `{${group.join(' ')}}`).join(' ') || 'nothing'}`;
    case 'cut':
      return `cut ${listLinks(step.links) || 'nothing'}`;
    case 'heal':
      return 'heal';
    case 'hold':
      return `hold ${step.from}→${step.to}`;
    case 'release':
      return `release ${step.order}`;
    case 'timeout':
      return `timeout ${step.node} (${step.timer})`;
    case 'ask':
      return `ask ${step.node} to ${describeRequest(step.message)}`;
    case 'inject':
      return `inject ${step.message.type} ${step.from}→${step.to}`;
    case 'wait':
      return `wait ${step.ms} ms`;
  }
}

/** Says so if a step that could have had an effect had none at all. */
function describeInaction(step: LoneAttackStep, during: readonly TraceEvent[]): string | undefined {
  if (step.do === 'ask' && during.length === 0) return `${step.node} ignores it, because it is still proposing.`;
  const isIdle = during.every((event) => event.kind === 'step' && event.changed.length === 0);
  return isIdle && step.do !== 'hold' && step.do !== 'release' ? 'Nothing changes.' : undefined;
}

/** Each change of the links replaces the previous one, which the step itself doesn't show. */
function describeRestoredLinks(earlier: readonly TraceEvent[], during: readonly TraceEvent[]): readonly string[] {
  const [before, after] = [earlier, during].map((events) => events.findLast((event) => event.kind === 'links')?.cut);
  const restored = after ? (before ?? []).filter((link) => !after.some((other) => isEqual(link, other))) : [];
  return restored.length > 0 ? [`This restores ${listLinks(restored)}.`] : [];
}

function describeUndelivered(during: readonly TraceEvent[]): readonly string[] {
  const outcomes = [
    ['cut', 'lost'],
    ['held', 'held'],
  ] as const;
  return outcomes.flatMap(([what, outcome]) => {
    const links = new Map<string, Link>();
    for (const event of during)
      if (event.kind === 'network' && event.what === what)
        links.set(`${event.from} ${event.to}`, [event.from, event.to]);
    const sorted = [...links.keys()].sort().flatMap((key) => [links.get(key) as Link]);
    return sorted.length > 0 ? [`Messages are ${outcome} on ${listLinks(sorted)}.`] : [];
  });
}

/** Gives each distinct action one sentence, in the order of first occurrence. */
function describeActions(actions: readonly Action[]): readonly string[] {
  const groups = new Map<string, { readonly action: Action; readonly nodes: Set<NodeId> }>();
  for (const action of actions) {
    const key = `${action.verb[0]} ${action.object}`;
    groups.getOrInsertComputed(key, () => ({ action, nodes: new Set<NodeId>() })).nodes.add(action.node);
  }
  return [...groups.values()].map(
    ({ action: { verb, object }, nodes }) =>
      `${formatList([...nodes].sort())} ${verb[nodes.size > 1 ? 1 : 0]} ${object}.`,
  );
}

function actionOf(node: NodeId, verb: string, object: string): Action {
  return { node, verb: [verb === 'reply' ? 'replies' : `${verb}s`, verb], object };
}

/** Votes and acknowledgements are read from the replies, because a faulty server's state doesn't show its lies. */
function raftActionsOf(event: TraceEvent): readonly Action[] {
  if (event.kind === 'step') return raftChangesOf(event as unknown as StepEvent<RaftTypes>);
  return event.kind === 'leave' ? raftRepliesOf(event.node, event.departure) : [];
}

function raftChangesOf({ node, event, before, after }: StepEvent<RaftTypes>): readonly Action[] {
  const term = `term ${abridgedValue(after.currentTerm)}`;
  const isNewTerm = after.currentTerm !== before.currentTerm;
  const isLeader = after.role === 'leader';
  // A vote's sentence has the term.
  const isAskedToVote = event.kind === 'message' && event.message.type === 'RequestVote';
  const candidates = [
    isNewTerm && after.role === 'candidate' && actionOf(node, 'stand', `for election in ${term}`),
    before.role === 'leader' && !isLeader && actionOf(node, 'step', 'down'),
    isNewTerm && after.role === 'follower' && !isAskedToVote && actionOf(node, 'enter', term),
    before.role !== 'leader' && isLeader && actionOf(node, 'become', `the leader of ${term}`),
    isLeader &&
      lastIndexOf(after) > lastIndexOf(before) &&
      actionOf(node, 'append', describeEntries(lastIndexOf(before), lastIndexOf(after))),
    isLeader &&
      after.commitIndex > before.commitIndex &&
      actionOf(node, 'commit', describeEntries(before.commitIndex, after.commitIndex)),
    event.kind === 'client' && !isLeader && { node, verb: ['is', 'are'] as const, object: 'not a leader' },
  ];
  return candidates.filter((action) => action !== false);
}

/** An injected request may have any fields, and so may a faulty server's reply. */
function raftRepliesOf(node: NodeId, effect: EmittedEffect): readonly Action[] {
  if (effect.kind !== 'reply' || !isRecord(effect.reply)) return [];
  const { to, reply } = effect;
  const { type, term, prevLogIndex, entries }: Readonly<Record<string, unknown>> = { ...effect.request };
  if (type === 'RequestVote') {
    const election = `for ${to} in term ${abridgedValue(term)}`;
    return [reply['voteGranted'] ? actionOf(node, 'vote', election) : actionOf(node, 'refuse', `to vote ${election}`)];
  }
  if (type !== 'AppendEntries' || typeof prevLogIndex !== 'number' || !Array.isArray(entries) || entries.length === 0)
    return [];
  const sent = describeEntries(prevLogIndex, prevLogIndex + entries.length);
  return [actionOf(node, reply['success'] ? 'acknowledge' : 'reject', `${sent} from ${to}`)];
}

function describeEntries(previousIndex: number, lastIndex: number): string {
  return lastIndex === previousIndex + 1 ? `entry ${lastIndex}` : `entries ${previousIndex + 1} to ${lastIndex}`;
}

function paxosActionsOf(event: TraceEvent): readonly Action[] {
  if (event.kind !== 'leave') return [];
  const { node, departure: effect } = event;
  if (effect.kind === 'decide') return [actionOf(node, 'learn', abridgedValue(effect.value))];
  if (effect.kind === 'reply') return [actionOf(node, 'reply', describeReply(effect.request, effect.reply))];
  return effect.kind === 'send' && isClient(node) ? [actionOf(node, 'send', describeMessage(effect.message))] : [];
}
