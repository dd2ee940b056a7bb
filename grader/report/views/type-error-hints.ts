import { endSentence } from '../../harness/kernel/end-sentence.ts';
import type { TaskResult, TypeDiagnostic } from '../../results/model.ts';
import type { HintSequence } from './hints.ts';

const TYPE_ERROR_HINTS: Readonly<
  Record<NonNullable<TypeDiagnostic['kind']>, Readonly<Record<'question' | 'rule' | 'change', string>>>
> = {
  'missing-field': {
    question: 'Which fields does the type of that object declare, and does your object have each of them?',
    rule: 'A message or result needs every required field of its type, with exactly that name. Code that reads a missing field gets undefined.',
    change: 'Give the object every required field of its type.',
  },
  'missing-await': {
    question: 'What does the call on that line return, and what does your code use it as?',
    rule: 'An async function returns a promise, not its result. The result is available only after `await`.',
    change: 'Await the call, or make the called function synchronous if it waits for nothing.',
  },
  'missing-import': {
    question: 'Where does each name on that line come from, and does your file import it?',
    rule: 'The helpers of `#harness` are not global. A file must import each one that it uses.',
    change: 'Then grade again.',
  },
  'async-function': {
    question: 'What does that function return to its caller, and what does contract.ts declare?',
    rule: 'A function that contract.ts declares synchronous must finish before it returns. An async function returns a promise, and its caller does not wait for it.',
    change: 'Remove `async` from the function, and every `await` in it.',
  },
  slip: {
    question: 'What does JavaScript do there, if you read the code exactly as it is written?',
    rule: 'In JavaScript, that code does not do what it appears to. Print its values with console.log, and compare them with what you meant.',
    change: 'Then grade again.',
  },
};

/** Builds the hints for the type error that causes the counterexample, if there is one. */
export function hintsForTypeError(result: TaskResult): HintSequence | undefined {
  const { typeSlips: [error] = [] } = result;
  if (!error?.isCause || error.kind === undefined) return undefined;
  const { kind, line, message, functions } = error;
  const { question, rule, change } = TYPE_ERROR_HINTS[kind];
  return {
    id: JSON.stringify([kind, functions, message.replaceAll(/\bline \d+/g, '')]),
    hints: [`Look at line ${line}. ${question}`, rule, `On line ${line}, ${endSentence(message)} ${change}`],
    secondTitle: 'the rule',
    lastTitle: 'what to change',
    afterLastHint: [],
    above: ['A type error fits this failure.'],
    below: [],
  };
}
