import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { startsOf, type Lead } from '../chain/find-leads.ts';
import { followLinks } from '../chain/follow-links.ts';
import type { ReachedLink } from '../chain/link.ts';
import type { Failure } from '../failure.ts';
import type { Place } from '../findings.ts';
import { localNameOf, spansLine } from '../recorder/statements.ts';
import type { TurnStates } from '../recorder/turns.ts';
import { findSlip, type SlipSearch } from '../slips/find-slip.ts';
import type { Suspect } from '../slips/slip.ts';
import {
  callAround,
  findCall,
  linksOfCall,
  mayShowOthersFault,
  readsEarlierData,
  type CallEvidence,
} from './find-call.ts';

export interface PlaceSearch extends Omit<CallEvidence, 'cause' | 'links'>, Pick<SlipSearch, 'isExample' | 'passWith'> {
  readonly failure: Failure;
  readonly leads: readonly Lead[];
  readonly exports: readonly string[];
  /** The line that threw or loops, if any. */
  readonly stoppingLine: number | undefined;
  readonly states: TurnStates;
  /** Reruns the case to record further turns. */
  readonly graphWith: (turns: readonly number[]) => Promise<ExecutionGraph>;
}

/** A place, with the first step of its call. */
export interface PlacedCall extends Pick<Place, 'kind' | 'proof' | 'line' | 'readsEarlierData'> {
  readonly entry: Step;
}

export interface FoundPlace {
  readonly place?: PlacedCall;
  /** The slip whose correction passes. */
  readonly suspect?: Suspect;
  /** The step that threw or loops. */
  readonly stop?: Step | undefined;
  /** Set if the trial's call may only have shown another function's fault. */
  readonly isDoubtful?: true;
  /** That call, and what its outcome depends on. */
  readonly doubted?: { readonly entry: Step; readonly links: readonly ReachedLink[] };
  /** What the wrong fact depends on, the nearest first. */
  readonly ofFact: readonly ReachedLink[];
  /** Those links, after the ones of the trial's call. */
  readonly links: readonly ReachedLink[];
}

/** Finds the most exact place that is proven: a slip's line, a trial's call, or else the line that throws. */
export async function findPlace(graph: ExecutionGraph, search: PlaceSearch): Promise<FoundPlace> {
  const { failure, leads, exports, stoppingLine, lastTurn } = search;
  const { cause } = failure;
  const isStop = ({ statement, turn }: Step): boolean =>
    turn <= lastTurn && statement.kind !== 'entry' && spansLine(statement, stoppingLine);
  // Another call may be waiting on the same line, or have passed it.
  const stop =
    graph.steps.findLast((step) => isStop(step) && (step.outcome === 'throws' || step.hasFailedCall)) ??
    graph.steps.findLast(isStop);
  const factLeads = leads.filter(({ fact }) => fact);
  const ofFact = followLinks(graph, stop ? [{ step: stop }] : startsOf(graph, factLeads));
  const call = findCall(graph, { ...search, cause, links: ofFact });
  const ofCall = call ? linksOfCall(graph, call.entry, ofFact, cause?.deviations ?? []) : [];
  const links = [...ofCall, ...(call || stop ? ofFact : followLinks(graph, startsOf(graph, leads)))];
  const found = { stop, ofFact, links };
  const entryAround = (step: Step): Step =>
    call && isInside(step, call.entry) ? call.entry : callAround(graph, step, exports);

  const suspect = await findSlip(graph, links, { ...search, faultyFunction: cause && localNameOf(cause.function) });
  if (suspect) {
    const { slip, step } = suspect;
    return { ...found, suspect, place: { kind: 'line', proof: 'slip', line: slip.line, entry: entryAround(step) } };
  }
  const isDoubtful = call !== undefined && cause !== undefined && mayShowOthersFault(graph, call.entry, ofCall, cause);
  if (call && cause && !isDoubtful) {
    const isShared = readsEarlierData(graph, call.entry, cause, search.states);
    return { ...found, place: { ...call, ...(isShared && { readsEarlierData: true }) } };
  }
  const proof = isEndlessLoop(failure) ? 'endless-loop' : 'throw';
  const place: PlacedCall | undefined =
    stop && stoppingLine !== undefined
      ? { kind: 'line', proof, line: stoppingLine, entry: entryAround(stop) }
      : cause
        ? undefined
        : call;
  return {
    ...found,
    ...(place && { place }),
    ...(isDoubtful && { isDoubtful, doubted: { entry: call.entry, links: ofCall } }),
  };
}
