import { capitalize } from '../../../base/text/capitalize.ts';
import type { Contrast } from '../../../explain/findings.ts';
import type { Failure } from '../../../explain/failure.ts';
import type { WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { pathContextOf } from './code-view.ts';
import { describeTime } from './path-view.ts';
import { readableText } from './readable-text.ts';

const LENGTH_MAX: Readonly<Record<Contrast['about'], number>> = { state: 50, result: 50, effect: 90 };
/** An object literal, a nested field path or an abbreviated value, which a learner would have to decode. */
const RAW_VALUE = /…|\{\w+: |\]\.\w+\./;

/**
 * Compares the call that a trial has replaced with the reference's. Returns undefined if the screen has the difference
 * already, or if it can't be said in a short sentence.
 */
export function describeComparison(failure: Failure, isPlanned = false): string | undefined {
  const { place, cause, error } = failure;
  // Among the reference's functions, the code may throw another error than the learner sees.
  if (place?.proof !== 'trial' || !cause || error) return undefined;
  const { rename, hasNumberedCalls } = pathContextOf(failure);
  const timeOf = (number: number | undefined): string => {
    const time = describeTime(number, place.node, hasNumberedCalls);
    return time ? `in ${time}` : 'here';
  };
  if (cause.isWait)
    return `Your ${cause.function} waits for a write ${timeOf(cause.call?.number)}, and other events are handled meanwhile. If the write took no time, this run would pass.`;
  // The reference can't use the submission's private data, so it may do less than a correct function would.
  // A planned failure is known to come from what the step adds.
  if (place.readsEarlierData && !isPlanned) return undefined;
  const contrast = neededContrasts(failure)
    .map((one) => ({ ...one, did: readableText(rename(one.did)), should: readableText(rename(one.should)) }))
    .find(({ about, did, should }) => [did, should].every((text) => isPlain(text, about)));
  if (!contrast || place.kind !== 'call') return undefined;
  const { about, did, should } = contrast;
  const time = timeOf(place.node === undefined ? cause.callNumber : cause.eventNumber);
  const opening = capitalize(time);
  const withCorrect = `${opening}, with a correct ${cause.function},`;
  if (about === 'state') return `${withCorrect} ${should}. With yours, ${did}.`;
  // The function may only have returned a value, on which the node then acts.
  if (about === 'effect' && place.node !== undefined)
    return `${withCorrect} ${place.node} ${should}. With yours, it ${did}.`;
  return `${opening}, a correct ${cause.function} ${should}. Yours ${did}.`;
}

function isPlain(text: string, about: Contrast['about']): boolean {
  return text.length <= LENGTH_MAX[about] && !RAW_VALUE.test(text);
}

/** The reference may do more than is required. So if some differences are about the wrong fact, the others are left out. */
function neededContrasts({ cause, wrong, rows, example = [] }: Failure): readonly Contrast[] {
  const { contrasts = [], callNumber } = cause ?? {};
  const needed = contrasts.filter((contrast) => wrong && isAbout(contrast, wrong));
  if (needed.length === 0) return contrasts;
  // An example's headline has both values of the call that was checked.
  const lastLine = example.findLast(({ call }) => call !== undefined);
  const checkedCall = wrong?.call ?? lastLine?.lastCall ?? lastLine?.call;
  const isInHeadline = rows !== undefined && (checkedCall === undefined || callNumber === checkedCall);
  return isInHeadline ? [] : needed;
}

function isAbout({ about, fields }: Contrast, fact: WrongFact): boolean {
  if (fact.kind === 'throw') return false;
  if (fact.kind === 'result') return about === 'result';
  const isPersist = fact.kind === 'disk' || ('action' in fact && fact.action.kind === 'persist');
  if (about === 'effect') return isPersist ? fields.includes('disk') : 'action' in fact;
  return about === 'state' && 'path' in fact && fields.includes(String(fact.path[0]));
}
