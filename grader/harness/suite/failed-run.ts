import { explainHistory, failedIn, operationsIn } from '../checkers/linearizability/index.ts';
import type { Run } from '../cluster/simulation.ts';
import { encode, type Json } from '../kernel/codec.ts';
import { lastOf, schedule } from '../telling/narrate.ts';
import { isCounted, isCountedAt } from '../telling/transcript.ts';
import type { Stage } from '../protocol/stage.ts';
import { endOfRun } from './end-of-run.ts';
import type { Failure } from './outcome.ts';
import { TestFailure, type Session } from './session.ts';

/** A run of up to so many events is evidence that can be handed on whole; of a longer one, so many are there to be looked at. */
const TRACE_EVENTS_MAX = 600;
/** Lines of a shrunk run that are told in full: all of it, unless it could not be made short. */
const SHRUNK_LINES = 150;

/** What the run belongs to, and where it can be played again. */
interface Where {
  readonly during: string;
  readonly stage?: Stage;
  readonly tags?: readonly string[] | undefined;
}

/** Ends the test over a run that failed; `shrunk` is the same failure with less around it, where there is one. */
export function failOver(
  session: Session,
  run: Run,
  shrunk: Run | null,
  { culprits, ...where }: Where & { readonly culprits: readonly string[] },
): Promise<never> {
  const shown = shrunk ?? run;
  const isShrunk = shrunk !== null && !isMissed(shown);
  return fail(session, shown, {
    ...aboutRun(shown, where, isShrunk),
    seed: run.seed,
    ...(isShrunk && { shrunkFrom: happened(run) }),
    ...(culprits.length > 0 && { culprits }),
  });
}

/** Ends the test over a shortest run that fails, found when so many states had been explored. */
export function failOverExplored(session: Session, run: Run, states: number, where: Where): Promise<never> {
  return fail(session, run, { ...aboutRun(run, where, true), states });
}

async function fail(session: Session, shown: Run, about: About): Promise<never> {
  const { during } = about;
  // What was explored has no seed.
  session.tell(shown, { during, ...(about.seed !== undefined && { seed: about.seed }) }, 'shown');
  if (shown.error) {
    const { node, event, fault, output } = shown.error;
    session.blame(fault, { ...about, during: `${during}; ${node} was handling ${event?.kind ?? 'a reply'}` }, output);
  }
  if (shown.broken) {
    const { rule, violation } = shown.broken;
    const history =
      rule.id === 'LIN' ? await contradictionIn(shown.trace.events.slice(0, shown.broken.step)) : undefined;
    throw new TestFailure('fail', {
      ...about,
      summary: isMissed(shown)
        ? `${rule.name}: ${violation.summary}.`
        : `Broken at event ${about.events}: ${violation.summary}.`,
      rule,
      nodes: violation.nodes,
      ...(!isMissed(shown) && { step: about.events }),
      ...(violation.got !== undefined && { got: violation.got }),
      ...(violation.expected !== undefined && { expected: violation.expected }),
      ...(history && { history }),
    });
  }
  const isStorm = shown.ceiling?.ceiling === 'queue';
  const limit = shown.ceiling?.limit ?? 0;
  throw new TestFailure('learner-error', {
    ...about,
    summary: isStorm
      ? `Message storm: more than ${limit} messages were under way at once.`
      : `Livelock: ${limit} events, and the run still does not end.`,
    finding: isStorm ? 'MESSAGE-STORM' : 'LIVELOCK',
  });
}

function contradictionIn(events: Run['trace']['events']): ReturnType<typeof explainHistory> {
  return explainHistory(operationsIn(events), failedIn(events));
}

type About = Partial<Failure> & { readonly during: string; readonly events: number };

function aboutRun(run: Run, { during, stage, tags }: Where, isShort: boolean): About {
  const events = run.trace.events.slice(0, run.broken?.step);
  return {
    during,
    ...(tags && { tags }),
    servers: run.servers.length,
    events: happened(run),
    ...stopIn(run),
    schedule: scheduleOf(run, events, isShort),
    trace: traceOf(events),
    ...(stage && { playable: { stage, schedule: run.schedule } }),
  };
}

export function traceOf(events: Run['trace']['events']): Json {
  return encode(endOfRun(events, TRACE_EVENTS_MAX));
}

/** Where the rule broke or the code failed: more of the run may have been played since. */
function stopIn({ broken, error }: Run): Pick<Failure, 'stopBefore'> {
  const stopBefore = broken?.stopBefore ?? error?.stopBefore;
  return stopBefore ? { stopBefore } : {};
}

/** Something never came about; then what a server last heard tells more than what changed elsewhere. */
function isMissed({ broken }: Run): boolean {
  return broken !== undefined && !broken.isInvariant;
}

function scheduleOf(run: Run, events: Run['trace']['events'], isShort: boolean): string[] {
  const nodes = run.broken?.violation.nodes ?? [];
  if (isMissed(run) && nodes.length > 0) return lastOf(events, nodes);
  return isShort ? schedule(events, SHRUNK_LINES) : schedule(events);
}

/** How many things happened to the servers. An event that the code failed at is not in the trace. */
function happened({ trace, broken, error }: Run): number {
  const failedAt = error?.event && isCountedAt(error.event) ? 1 : 0;
  return trace.events.slice(0, broken?.step).filter(isCounted).length + failedAt;
}
