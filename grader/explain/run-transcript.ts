import type { Run } from '../harness/cluster/simulation.ts';
import { endSentence } from '../base/text/grammar.ts';
import { encode, type Json } from '../harness/kernel/json.ts';
import type { TranscriptHead } from '../harness/suite/outcome.ts';
import type { EntryPlace, Rule } from '../harness/trace/checker.ts';
import { explainStall, type Stall } from './explain-stall.ts';
import { condenseTrace, type CondensedEvent } from './transcript/condense-trace.ts';
import { transcriptOf, type TranscriptEntry } from './transcript/transcript.ts';

/** The full transcript of a run. A cluster run has `entries` instead of `lines`. */
export interface RunTranscript extends TranscriptHead {
  readonly entries?: readonly TranscriptEntry[];
  /** A condensed form of `entries`, grouped by triggering event. */
  readonly story?: readonly CondensedEvent[];
  /** The encoded trace, if requested. */
  readonly trace?: Json;
  readonly ending?: RunEnding;
}

/** The violation or error that ended a run. */
export interface RunEnding {
  readonly summary: string;
  readonly rule?: Rule;
  readonly got?: string;
  readonly expected?: string;
  /** The servers involved. */
  readonly nodes: readonly string[];
  /**
   * Whether the last event violated an invariant. Otherwise an expectation was unmet, or the code threw after that
   * event.
   */
  readonly isEvent: boolean;
  readonly offendingEntry?: EntryPlace;
  /** For an unmet expectation, where the run is stuck. */
  readonly stall?: Stall;
}

export function transcribeRun(run: Run, reported: TranscriptHead, hasTrace: boolean): RunTranscript {
  const { events } = run.trace;
  const ending = endingOf(run);
  return {
    ...reported,
    entries: transcriptOf(events),
    story: condenseTrace(events.slice(0, run.broken?.step), run.error),
    ...(ending && { ending }),
    ...(hasTrace && { trace: encode(events) }),
  };
}

/** Describes the violation or error that ended a run, or returns undefined if there was neither. */
export function endingOf({ trace, broken, error }: Pick<Run, 'trace' | 'broken' | 'error'>): RunEnding | undefined {
  if (error) return { summary: error.fault.summary, nodes: [error.node], isEvent: false };
  if (!broken) return undefined;
  const { rule, violation, isInvariant } = broken;
  const { got, expected, nodes, offendingEntry } = violation;
  const stall = explainStall({ trace, broken });
  return {
    summary: endSentence(violation.summary),
    rule,
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
    nodes,
    ...(offendingEntry && { offendingEntry }),
    isEvent: isInvariant,
    ...(stall && { stall }),
  };
}
