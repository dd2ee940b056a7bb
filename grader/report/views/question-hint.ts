import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { ValueNames } from '../../harness/diagram/value-names.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { Action, WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import { titleOf } from '../../results/test-title.ts';
import { citationOf, headlineOf, isWrongRow } from './headline.ts';
import { readableText } from './readable-text.ts';

const NOUNS: Readonly<Record<Action['kind'], string>> = {
  send: 'message',
  reply: 'reply',
  persist: 'write to disk',
  timer: 'start of the timer',
  cancel: 'stop of the timer',
  execute: 'execution',
  apply: 'call of ctx.apply',
  decide: 'decision',
};

/** States why the check failed, and asks about the wrong value or action. */
export function questionFor(test: FailedTestResult): string {
  return `${reasonOf(test)} ${askAbout(test.failure)}`;
}

/** Returns the failed check's own reason. */
function reasonOf(test: FailedTestResult): string {
  const { summary, purpose, rule, rows, step, got, expected, valueNames } = test.failure;
  if (isWrongRow(test) && purpose === undefined) return readableText(summary);
  if (rows || !rule || citationOf(test) === undefined) return `The test is “${titleOf(test)}” (${test.source}).`;
  // A run that makes no progress breaks its rule at no event, and its headline states the requirement.
  if (step === undefined || expected === undefined) return headlineOf(test);
  const names = new ValueNames([], valueNames);
  const found = got === undefined ? '' : ` Got: ${names.rename(readableText(got))}.`;
  return `The rule is “${rule.name}” (${rule.source}). Expected: ${names.rename(readableText(expected))}.${found}`;
}

function askAbout(failure: Failure): string {
  const { wrong, finding, place, rows } = failure;
  if (failure.isScript)
    return 'Which step of your script should lead to the violation, and what happens there instead?';
  if (isEndlessLoop(failure)) return 'Which value must change for the loop to end, and does every iteration change it?';
  if (finding === 'MESSAGE-STORM' || finding === 'LIVELOCK')
    return 'What starts the next message or attempt, and what would ever stop it?';
  if (place?.proof === 'throw')
    return `Which values does line ${place.line} use, and does each have what that line needs in this case?`;
  // The value or action that breaks a rule is often right in itself, and follows the fault by many events.
  const isSymptom = place?.number !== undefined && (rows ? wrong?.kind === 'throw' : place.node !== wrong?.node);
  const isLateSymptom = isSymptom || (wrong?.kind === 'state' && failure.step !== undefined);
  const question = wrong && !isLateSymptom ? askAboutFact(wrong, rows !== undefined) : undefined;
  if (question !== undefined) return question;
  return place?.function === undefined
    ? `In which ${rows ? 'call' : 'event'} does your code first go against that?`
    : `What must ${place.function} do in this case? Compare that with what yours did.`;
}

function askAboutFact(fact: WrongFact, isExample: boolean): string | undefined {
  if (fact.kind === 'throw') return undefined;
  if (fact.kind === 'missing')
    return `When is the missing ${nounOf(fact.action)} first due in this case, and what does your code do at that moment?`;
  if (fact.kind === 'action' && fact.action.kind === 'timer') return undefined;
  if (fact.kind === 'action')
    return fact.field === undefined
      ? `What should rule out that ${nounOf(fact.action)} in this case, and where does your code check it?`
      : `What should the \`${fact.field}\` of that ${nounOf(fact.action)} be, and where does your code get it?`;
  const [first] = fact.path;
  const field = typeof first === 'string' ? `\`${first}\`` : undefined;
  if (fact.kind === 'disk')
    return `Which write to disk should contain the change of ${field ?? 'the state'}, and when does it begin?`;
  if (fact.kind === 'result' && isExample)
    return `Work out by hand what this example should return${field ? ` as ${field}` : ''}. At which value does your code first differ?`;
  return field && `Which call or event should give ${field} its value in this case, and what should that value be?`;
}

function nounOf({ kind, with: { type } }: Action): string {
  return kind === 'send' && typeof type === 'string' ? `${type} message` : NOUNS[kind];
}
