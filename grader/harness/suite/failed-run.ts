import { endSentence } from '../../base/text/grammar.ts';
import type { RunLimitExceeded } from '../cluster/cluster.ts';
import type { ProtocolView } from '../cluster/scenario.ts';
import type { Run } from '../cluster/simulation.ts';
import { defined } from '../kernel/invariant.ts';
import { nodeFactoryOf } from '../protocol/registry.ts';
import { isNumberedEvent, isNumberedNodeEvent, type TraceEvent } from '../trace/events.ts';
import type { FailedRunCase, FailedSimulation, RunOrigin } from './failed-case.ts';
import type { CommonRunFacts, StallFacts, ViolationFacts, LimitFacts } from './failure-facts.ts';
import { TestFailure, failureOfFault } from './test-failure.ts';

/** Returns the failure that ends the test. `part` is the submission's. */
export function failureOfRun(failedCase: FailedRunCase | FailedSimulation, part: string): TestFailure {
  const { run } = failedCase;
  const { runSetup, culprits = [], ...origin } = failedCase.origin;
  const { broken, error, exceeded } = run;
  // The run may have continued after the failure, so it has saved the breakpoint.
  const stopBefore = broken?.stopBefore ?? error?.stopBefore;
  const facts = {
    ...origin,
    servers: run.servers.length,
    events: countEvents(run),
    ...(culprits.length > 0 && { culprits }),
    ...(stopBefore && { stopBefore }),
    // A storm's schedule takes megabytes. Its seed still replays it.
    ...(runSetup && (isMinimal(failedCase.origin) || !exceeded) && { playable: { runSetup, schedule: run.schedule } }),
  };
  if (error) {
    const { node, event, fault, output } = error;
    const during = `${origin.during}; ${node} was handling ${event?.kind ?? 'a reply'}`;
    return failureOfFault(
      fault,
      { kind: 'throw', ...facts, during, runName: origin.during, wrong: { kind: 'throw', node } },
      output,
      failedCase,
    );
  }
  if (broken) return new TestFailure('fail', brokenRuleFacts(broken, facts), failedCase);
  const { view } = nodeFactoryOf(part);
  const limit = describeExceededLimit(defined(exceeded, 'the reason for a failed run'), run.trace.events, view);
  return new TestFailure('learner-error', { kind: 'limit', ...facts, ...limit }, failedCase);
}

function brokenRuleFacts(
  { rule, violation, isInvariant }: NonNullable<Run['broken']>,
  run: Omit<CommonRunFacts, 'summary'>,
): ViolationFacts | StallFacts {
  const { summary, nodes, offendingEntry, got, expected } = violation;
  const facts = {
    ...run,
    rule,
    violation: summary,
    nodes,
    ...(offendingEntry && { offendingEntry }),
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
  };
  return isInvariant
    ? {
        kind: 'violation',
        ...facts,
        summary: `Broken at event ${run.events}: ${endSentence(summary)}`,
        event: run.events,
      }
    : { kind: 'stall', ...facts, summary: `${rule.name}: ${endSentence(summary)}` };
}

/** Whether the run was shrunk, or is the model checker's shortest. */
export function isMinimal({ shrunkFrom, states }: RunOrigin): boolean {
  return shrunkFrom !== undefined || states !== undefined;
}

/** Whether an expectation went unmet, as opposed to an invariant being violated. */
export function isUnmetExpectation({ broken }: Run): boolean {
  return broken !== undefined && !broken.isInvariant;
}

/**
 * Counts the numbered events up to the failure. An event whose handler threw is missing from the trace, so it is added.
 */
export function countEvents({ trace, broken, error }: Run): number {
  const failedAt = error?.event && isNumberedNodeEvent(error.event) ? 1 : 0;
  return trace.events.slice(0, broken?.step).filter(isNumberedEvent).length + failedAt;
}

/** Explains a run that was stopped at one of its limits. */
function describeExceededLimit(
  exceeded: RunLimitExceeded,
  events: readonly TraceEvent[],
  { liveness, describeStorm }: ProtocolView,
): Pick<LimitFacts, 'summary' | 'finding' | 'got' | 'expected'> {
  const isStorm = exceeded.kind === 'queue' || exceeded.kind === 'messages';
  const got = (isStorm ? describeStorm?.(events) : undefined) ?? describeMostFrequent(events);
  return {
    summary: `${isStorm ? 'Message storm' : 'Livelock'}: the run was stopped at ${describeLimit(exceeded)}.`,
    finding: isStorm ? 'MESSAGE-STORM' : 'LIVELOCK',
    ...(got !== undefined && { got }),
    expected: `progress (${liveness.source}) with far fewer ${isStorm ? 'messages' : 'events'}`,
  };
}

export function describeLimit({ kind, limit }: RunLimitExceeded): string {
  const units = {
    events: 'events',
    simultaneous: 'events without any time passing',
    messages: 'messages',
    queue: 'messages and timers pending at once',
  };
  return `more than ${limit} ${units[kind]}`;
}

function describeMostFrequent(events: readonly TraceEvent[]): string | undefined {
  const nodesByActivity = new Map<string, string[]>();
  for (const event of events) {
    const activity = activityOf(event);
    if (activity === undefined || !('node' in event)) continue;
    nodesByActivity.getOrInsertComputed(activity, () => []).push(event.node);
  }
  const [top] = [...nodesByActivity].sort(([, a], [, b]) => b.length - a.length);
  if (!top) return undefined;
  const [activity, nodes] = top;
  return `${[...new Set(nodes)].sort().join(', ')} ${activity} ${nodes.length} times in ${events.at(-1)?.at} ms`;
}

function activityOf(event: TraceEvent): string | undefined {
  if (event.kind === 'step' && event.event.kind === 'timer') return `handled the timer “${event.event.name}”`;
  if (event.kind === 'written') return 'wrote to disk';
  return event.kind === 'leave' && event.departure.kind === 'send' ? `sent ${event.departure.message.type}` : undefined;
}

/**
 * Explains why a submission behaved differently with a fresh module instance and a copied state. A run can't
 * distinguish the two causes.
 */
export const HIDDEN_STATE_EXPLANATION =
  'Perhaps your code keeps data outside the state, such as in a module-level variable. Or it compares objects with === or includes, or changes an object that two state fields share.';
