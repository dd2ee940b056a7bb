import { explainHistory, failedIn, operationsIn } from '../checkers/linearizability/index.ts';
import type { Run } from '../cluster/simulation.ts';
import { encode, type Json } from '../kernel/codec.ts';
import { endSentence } from '../../base/text/end-sentence.ts';
import { attempt } from '../../explain/attempt.ts';
import type { Story } from '../../explain/findings.ts';
import type { RunFailure } from '../protocol/later-code.ts';
import { nodeFactoryOf, presentationOfTrace } from '../protocol/registry.ts';
import { summarizeStall, summarizeRun } from '../../explain/transcript/narrate.ts';
import { isNumberedEvent, isNumberedNodeEvent } from '../../explain/transcript/transcript.ts';
import type { RunSetup } from '../protocol/stage.ts';
import { describeExceededLimit } from './exceeded-limit.ts';
import { explainStall, type Stall } from '../../explain/explain-stall.ts';
import { storyOf } from '../../explain/story/key-events.ts';
import { wrongFactOf } from '../../explain/wrong-fact-of.ts';
import { traceTail } from '../../explain/transcript/trace-tail.ts';
import type { Failure } from './outcome.ts';
import type { Session } from './session.ts';
import { failWithFault, TestFailure } from './test-failure.ts';

/** A failure includes at most this many trace events, taken from the end of the run. */
const TRACE_EVENTS_MAX = 600;
/** Each step holds two whole states, so large states shorten the trace further, to about this many characters. */
const TRACE_LENGTH_MAX = 3_000_000;
/** The smaller limit for a long run that is not the counterexample. Its trace is copied, drawn and saved all the same. */
const BRIEF_TRACE_LENGTH_MAX = 300_000;
const TRACE_EVENTS_MIN = 10;
/** A trace's length is estimated from this many of its last events. */
const SAMPLED_EVENTS = 30;
/** How many lines of a shrunk run are shown in detail; normally enough for all of it. */
const SHRUNK_LINES = 150;

/** The scenario's or model's name (`during`), and the configuration needed to replay the run (`stage`). */
interface RunOrigin {
  readonly during: string;
  readonly stage?: RunSetup;
  readonly tags?: readonly string[] | undefined;
}

/**
 * Throws the `TestFailure` for a failed run, showing its shrunk version if there is one. `culprits` are the tasks whose
 * solutions are suspected, if the node combines several of the learner's.
 */
export function failWithRun(
  session: Session,
  run: Run,
  shrunk: Run | null,
  { culprits, ...origin }: RunOrigin & { readonly culprits: readonly string[] },
): Promise<never> {
  const shown = shrunk ?? run;
  const isShrunk = shrunk !== null && !isUnmetExpectation(shown);
  return fail(session, shown, {
    ...detailsOf(shown, origin, isShrunk),
    seed: run.seed,
    ...(isShrunk && { shrunkFrom: countEvents(run) }),
    ...(culprits.length > 0 && { culprits }),
  });
}

/** Throws the `TestFailure` for a counterexample found after exploring `states` states. */
export function failWithCounterexample(session: Session, run: Run, states: number, origin: RunOrigin): Promise<never> {
  return fail(session, run, { ...detailsOf(run, origin, true), states });
}

async function fail(session: Session, shown: Run, facts: FailureDetails): Promise<never> {
  const details = { ...facts, ...evidenceOf(shown, session.triage.mayReport(facts)) };
  const { during } = details;
  // Emit the run's transcript, if requested. Runs found by model checking have no seed.
  session.reporter.transcript(shown, { during, ...(details.seed !== undefined && { seed: details.seed }) }, 'shown');
  if (shown.error) {
    const { node, event, fault, output } = shown.error;
    failWithFault(fault, { ...details, during: `${during}; ${node} was handling ${event?.kind ?? 'a reply'}` }, output);
  }
  if (shown.broken) {
    const { rule, violation } = shown.broken;
    const history =
      rule.id === 'LIN' ? await explainNonLinearizable(shown.trace.events.slice(0, shown.broken.step)) : undefined;
    throw new TestFailure('fail', {
      ...details,
      summary: isUnmetExpectation(shown)
        ? `${rule.name}: ${endSentence(violation.summary)}`
        : `Broken at event ${details.events}: ${endSentence(violation.summary)}`,
      rule,
      violation: violation.summary,
      nodes: violation.nodes,
      ...(violation.offendingEntry && { offendingEntry: violation.offendingEntry }),
      ...(!isUnmetExpectation(shown) && { step: details.events }),
      ...(violation.got !== undefined && { got: violation.got }),
      ...(violation.expected !== undefined && { expected: violation.expected }),
      ...(history && { history }),
    });
  }
  if (!shown.ceiling) throw new Error('This run did not fail.');
  const { view } = nodeFactoryOf(session.binding.part);
  throw new TestFailure('learner-error', {
    ...details,
    ...describeExceededLimit(shown.ceiling, shown.trace.events, view),
  });
}

function explainNonLinearizable(events: Run['trace']['events']): ReturnType<typeof explainHistory> {
  return explainHistory(operationsIn(events), failedIn(events));
}

type FailureDetails = Partial<Failure> & { readonly during: string; readonly events: number };

function detailsOf(run: Run, { during, stage, tags }: RunOrigin, isShort: boolean): FailureDetails {
  const events = run.trace.events.slice(0, run.broken?.step);
  const stall = explainStall(run);
  const wrong = wrongFactOf(run, stall);
  return {
    during,
    ...(wrong && { wrong }),
    ...laterCodeOf(events, failureOf(run)),
    ...(tags && { tags }),
    servers: run.servers.length,
    events: countEvents(run),
    ...breakpointOf(run),
    schedule: formatSchedule(run, events, isShort, stall),
    ...(stall && { stalledState: stall.lines }),
    // A storm's schedule takes megabytes. Its seed still replays it.
    ...(stage && (isShort || !run.ceiling) && { playable: { stage, schedule: run.schedule } }),
  };
}

function failureOf({ error, broken }: Run): RunFailure {
  if (error) return { kind: 'throw', node: error.node, event: error.event ?? undefined };
  if (!broken) return { kind: 'limit' };
  return { kind: broken.isInvariant ? 'violation' : 'stall', rule: broken.rule.id, nodes: broken.violation.nodes };
}

export function laterCodeOf(events: Run['trace']['events'], failure: RunFailure): Pick<Failure, 'laterCode'> {
  const laterCode = attempt(() => presentationOfTrace(events).findLaterCode?.(events, failure));
  return laterCode ? { laterCode } : {};
}

/** Selecting the key events costs about as much as the run, and only the counterexample's are shown. */
function evidenceOf(run: Run, mayBeReported: boolean): Story & Pick<Failure, 'trace'> {
  const events = run.trace.events.slice(0, run.broken?.step);
  return mayBeReported
    ? { ...storyOf(run), trace: encodeTraceTail(events) }
    : { trace: encodeTraceTail(events, BRIEF_TRACE_LENGTH_MAX) };
}

/** Encodes a short run in full, because diagnosis reads whole traces, and about `tailLength` characters of a long one. */
export function encodeTraceTail(events: Run['trace']['events'], tailLength = TRACE_LENGTH_MAX): Json {
  const eventLength = JSON.stringify(encode(events.slice(-SAMPLED_EVENTS))).length / SAMPLED_EVENTS;
  const countFitting = (length: number): number =>
    Math.min(TRACE_EVENTS_MAX, Math.max(TRACE_EVENTS_MIN, Math.floor(length / eventLength)));
  return encode(events.length <= countFitting(TRACE_LENGTH_MAX) ? events : traceTail(events, countFitting(tailLength)));
}

/** Returns the debugger breakpoint saved at the moment of failure, since the run may have continued. */
function breakpointOf({ broken, error }: Run): Pick<Failure, 'stopBefore'> {
  const stopBefore = broken?.stopBefore ?? error?.stopBefore;
  return stopBefore ? { stopBefore } : {};
}

/** Whether an expectation went unmet, as opposed to an invariant being violated. */
export function isUnmetExpectation({ broken }: Run): boolean {
  return broken !== undefined && !broken.isInvariant;
}

function formatSchedule(
  run: Run,
  events: Run['trace']['events'],
  isShort: boolean,
  stall: Stall | undefined,
): string[] {
  const nodes = [...new Set([...(run.broken?.violation.nodes ?? []), ...(stall ? [stall.node] : [])])];
  if (isUnmetExpectation(run) && nodes.length > 0) return summarizeStall(events, nodes);
  return isShort ? summarizeRun(events, SHRUNK_LINES) : summarizeRun(events);
}

/**
 * Counts the numbered events up to the failure. An event whose handler threw is missing from the trace, so it is added.
 */
function countEvents({ trace, broken, error }: Run): number {
  const failedAt = error?.event && isNumberedNodeEvent(error.event) ? 1 : 0;
  return trace.events.slice(0, broken?.step).filter(isNumberedEvent).length + failedAt;
}
