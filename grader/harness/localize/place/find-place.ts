import { isEndlessLoop } from '../../cluster/code-error.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { startsOf, type Lead } from '../chain/find-leads.ts';
import { followLinks } from '../chain/follow-links.ts';
import type { Link, ReachedLink } from '../chain/link.ts';
import type { FailureFacts, Place } from '../findings.ts';
import { localNameOf, spansLine } from '../path/statements.ts';
import { findSlip, type SlipSearch } from '../slips/find-slip.ts';
import type { Slip } from '../slips/slip.ts';
import type { Suspect } from '../slips/suspect.ts';
import {
  callAround,
  earlierWriteFor,
  findCall,
  linksOfCall,
  mayShowOthersFault,
  type CallEvidence,
} from './find-call.ts';
import { listCall } from './list-call.ts';
import { listChain } from './list-chain.ts';
import type { ListedLine } from './listed-line.ts';
import { describeLink } from '../chain/describe-link.ts';

export interface PlaceSearch extends Omit<CallEvidence, 'cause' | 'links'>, Pick<SlipSearch, 'isExample' | 'passWith'> {
  readonly failure: FailureFacts;
  readonly leads: readonly Lead[];
  readonly exports: readonly string[];
  readonly source: readonly string[];
  /** The line that threw or loops, if any. */
  readonly stoppingLine: number | undefined;
}

/** A call that is proven faulty, or that has the proven line. */
export interface Listing extends Pick<Place, 'kind' | 'proof' | 'line'> {
  readonly entry: Step;
  readonly lines: readonly ListedLine[];
}

export interface FoundPlace {
  readonly listing?: Listing;
  /** Without a listing: how the wrong value arose. After one: a line of another call as context, if any. */
  readonly chain: readonly ListedLine[];
  readonly slip?: Slip;
  /** Set if the trial's call may only have shown another function's fault. */
  readonly isDoubtful?: true;
  /** What the failure depends on, the nearest first. */
  readonly links: readonly ReachedLink[];
}

/** Finds the most exact place that is proven: a slip's line, a trial's call, or a line that throws. */
export async function findPlace(graph: ExecutionGraph, search: PlaceSearch): Promise<FoundPlace> {
  const { failure, leads, exports, source, stoppingLine, lastTurn } = search;
  const { cause } = failure;
  const stop = graph.steps.findLast(
    ({ statement, turn }) => turn <= lastTurn && statement.kind !== 'entry' && spansLine(statement, stoppingLine),
  );
  const factLeads = leads.filter(({ fact }) => fact);
  const ofFact = followLinks(graph, stop ? [{ step: stop }] : startsOf(graph, factLeads));
  const call = findCall(graph, { ...search, cause, links: ofFact });
  const ofCall = call ? linksOfCall(graph, call.entry, ofFact, cause?.deviations ?? []) : [];
  const ofLead = call || stop ? ofFact : followLinks(graph, startsOf(graph, leads));
  const links = [...ofCall, ...ofLead];

  const listAround = (step: Step, first: readonly Link[]): Pick<Listing, 'entry' | 'lines'> => {
    const entry = call && isInside(step, call.entry) ? call.entry : callAround(graph, step, exports);
    const rest = entry === call?.entry ? ofCall : linksOfCall(graph, entry, ofFact, []);
    return {
      entry,
      lines: listCall(graph, entry, [...first.map((link) => ({ ...link, distance: 0 })), ...rest], {
        source,
        closed: [],
      }),
    };
  };
  const suspect = await findSlip(graph, links, {
    ...search,
    fact: factLeads[0],
    faultyFunction: cause && localNameOf(cause.function),
  });
  if (suspect) {
    const { slip, step, context = [] } = suspect;
    const { entry, lines } = listAround(step, [{ step }, ...context]);
    const listing = { kind: 'line', proof: 'slip', line: slip.line, entry } as const;
    return { listing: { ...listing, lines: withSlipNote(lines, suspect) }, chain: [], slip, links };
  }
  const stopsOutsideFaultyCall = cause?.call !== undefined && call !== undefined && stop && !isInside(stop, call.entry);
  if (stop && stoppingLine !== undefined && !stopsOutsideFaultyCall) {
    const proof = isEndlessLoop(failure) ? 'endless-loop' : 'throw';
    return {
      listing: { kind: 'line', proof, line: stoppingLine, ...listAround(stop, [{ step: stop }]) },
      chain: [],
      links,
    };
  }
  if (!call) return { chain: listChain(graph, ofLead), links };
  if (cause && mayShowOthersFault(graph, call.entry, ofCall, cause)) {
    const starts = ofCall.filter(({ parent }) => !parent).slice(0, 1);
    return { chain: listChain(graph, followLinks(graph, starts)), isDoubtful: true, links };
  }
  // A function that fails among the reference's doesn't need the submission's other exports to do so.
  const others = exports.filter((name) => name !== cause?.function).flatMap((name) => localNameOf(name) ?? []);
  const closed = cause?.isAlone && !cause.isGrouped ? others : [];
  // If the trials can't tell the call from those that left its data, the nearest of their writes is context.
  const isExact = call.kind === 'call' && (!cause || cause.isAlone === true);
  const context = stop ? { step: stop } : isExact ? undefined : earlierWriteFor(call.entry, ofCall);
  return {
    listing: { ...call, lines: listCall(graph, call.entry, ofCall, { source, closed }) },
    chain: context ? [{ step: context.step, ...describeLink(graph, context), depth: 0, rank: 0 }] : [],
    links,
  };
}

function withSlipNote(lines: readonly ListedLine[], { slip, note }: Suspect): readonly ListedLine[] {
  const own = lines.findLast(({ step }) => spansLine(step.statement, slip.line));
  const notes = [...(note === undefined || own?.note?.includes(note) ? [] : [note]), ...(own?.note ? [own.note] : [])];
  return lines.map((one) => (one === own ? { ...one, line: slip.line, note: notes.join('; '), isSlip: true } : one));
}
