import { clip } from '../../harness/protocol/value-text.ts';
import type { Contrast } from '../../harness/localize/findings.ts';
import type { Failure, Place } from '../../harness/suite/outcome.ts';
import type { WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult } from '../../results/model.ts';
import { pathContextOf } from './code-view.ts';
import { describeTime } from './path-view.ts';
import type { Pointers } from './pointers.ts';
import { readableText } from './readable-text.ts';
import { replayCommandFor } from './replay-command.ts';

/* Each sentence here states what a trial or the recorded run shows, and no more. */

const CONTRASTS_MAX = 2;
const TEXT_LENGTH_MAX = 130;

const LINE_OUTCOMES: Readonly<Partial<Record<Place['proof'], string>>> = {
  'throw': 'throws',
  'endless-loop': 'is in a loop that never ends',
  'timeout': 'was running when the time ran out',
};

/** Says where the code goes wrong and how that is known, or else how to examine the failure. */
export function describePlace(test: FailedTestResult, result: TaskResult, { stepThrough, anyEvent }: Pointers): string {
  const { failure } = test;
  const { place, keyEvents } = failure;
  if (place?.line !== undefined) return `Line ${place.line} ${LINE_OUTCOMES[place.proof] ?? 'goes wrong'}.`;
  if (place?.proof === 'only-call') return `Only ${place.function} and its helpers ran, so it goes wrong there.`;
  if (place?.proof === 'hidden-state')
    return `Your ${place.function} ${failure.cause?.did ?? 'changes data outside the state'}.`;
  if (failure.isScript) return 'Go through the script’s steps, and find the first whose outcome you didn’t expect.';
  if (place) return describeTrial(place, failure);
  if (!keyEvents) return stepThrough;
  return `Follow the values that look wrong back to the lines that wrote them. ${anyEvent}\n${replayCommandFor(result, test)}`;
}

function describeTrial({ kind, function: name, node, number, readsEarlierData }: Place, failure: Failure): string {
  const { rename, hasNumberedCalls } = pathContextOf(failure);
  const doubt = 'The bug may be in an earlier call.';
  if (kind === 'function') return readsEarlierData ? `It shows in ${name}. ${doubt}` : `The bug is in ${name}.`;
  const timeOf = (at: number | undefined): string => {
    const time = describeTime(at, node, hasNumberedCalls);
    return time && ` in ${time}`;
  };
  if (failure.cause?.isWait)
    return `Your ${name} waits for a write${timeOf(failure.cause.call?.number)}, and other events are handled meanwhile. In a trial without that wait, the run passes.`;
  const begun = node === undefined ? (failure.path?.excerpt[0]?.continues?.number ?? number) : number;
  const found = `It ${readsEarlierData ? 'shows' : 'goes wrong'} in ${name}${timeOf(begun)}.${readsEarlierData ? ` ${doubt}` : ''}`;
  const contrasts = neededContrasts(failure);
  if (contrasts.length === 0) return found;
  const shownAt = node === undefined ? failure.cause?.callNumber : failure.cause?.eventNumber;
  const later = shownAt === begun || timeOf(shownAt) === '' ? '' : ` The difference shows${timeOf(shownAt)}.`;
  const side = (of: 'did' | 'should'): string =>
    clip(readableText(rename([...new Set(contrasts.map((one) => one[of]))].join('; '))), TEXT_LENGTH_MAX);
  return `${found}${later}\nWith yours: ${side('did')}.\nWith the reference’s: ${side('should')}.`;
}

/** The reference may do more than is required. So if some differences are about the wrong fact, the others are left out. */
function neededContrasts({ cause, wrong, error }: Failure): readonly Pick<Contrast, 'did' | 'should'>[] {
  // Among the reference's functions, the code may throw another error than the learner sees.
  if (error) return [];
  const { contrasts = [], did, should } = cause ?? {};
  if (contrasts.length === 0) return did === undefined || should === undefined ? [] : [{ did, should }];
  const needed = contrasts.filter((contrast) => wrong && isAbout(contrast, wrong));
  return (needed.length > 0 ? needed : contrasts).slice(0, CONTRASTS_MAX);
}

function isAbout({ about, fields }: Contrast, fact: WrongFact): boolean {
  if (fact.kind === 'throw') return false;
  if (fact.kind === 'result') return about === 'result';
  const isPersist = fact.kind === 'disk' || ('action' in fact && fact.action.kind === 'persist');
  if (about === 'effect') return isPersist ? fields.includes('disk') : 'action' in fact;
  return about === 'state' && 'path' in fact && fields.includes(String(fact.path[0]));
}
