import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { rankedLines, type LineRole, type PathLine } from '../../harness/localize/path/call-path.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { Action, WrongFact } from '../../harness/trace/wrong-fact.ts';
import { pathContextOf } from './code-view.ts';
import { noteOf } from './path-view.ts';
import { rarityIn, wordsOf } from './shared-words.ts';
import { clip } from '../../harness/protocol/value-text.ts';

/* Each sentence here either asks, or states what the recorded run shows. None compares the code with the reference. */

const NOTE_LENGTH_MAX = 110;
/** What the first and the second suspect line have in their favour, beside the words that they share with a mistake. */
const SUSPECT_BONUSES = [0.3, 0.2];
const ROLE_REMARKS: Readonly<Record<LineRole, string>> = {
  'uses-undefined': 'Did you expect undefined there?',
  'is-interrupted': 'Does the code after this wait allow for that change?',
  'writes-late': 'What keeps a second call from using the old value during the wait?',
  'skips': 'Is the condition wrong for this case, or one of its values?',
  'passes': 'Should this case get past that check?',
  'leaves-value': 'Later code reads that part of the state.',
};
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

/** Asks about the wrong value or action of a failure. */
export function askAbout(failure: Failure): string {
  const { wrong, finding, error, location } = failure;
  if (isEndlessLoop(failure)) return 'Which value must change for the loop to end, and does every iteration change it?';
  if (finding === 'MESSAGE-STORM' || finding === 'LIVELOCK')
    return 'What starts the next message or attempt, and what would ever stop it?';
  if (error && location)
    return `Which values does line ${location.line} use, and does each have what that line needs in this case?`;
  // The field that breaks an invariant is often set correctly, long after the fault.
  const isLateSymptom = wrong?.kind === 'state' && failure.step !== undefined;
  const question = wrong && !isLateSymptom ? askAboutFact(wrong, failure.rows !== undefined) : undefined;
  return question ?? `In which ${failure.rows ? 'call' : 'event'} does your code first go against that?`;
}

function askAboutFact(fact: WrongFact, isExample: boolean): string | undefined {
  if (fact.kind === 'throw') return undefined;
  if (fact.kind === 'missing')
    return `When is the missing ${nounOf(fact.action)} first due in this case, and what does your code do at that moment?`;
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

/** Returns the two lines of the chain that most often have the fault, the likelier first. */
export function suspectLines({ path }: Failure): readonly PathLine[] {
  const [last, ...earlier] = rankedLines(path);
  const others = earlier.filter(({ line }) => line !== last?.line);
  const cause =
    others.find(({ role }) => role === 'is-interrupted' || role === 'writes-late' || role === 'uses-undefined') ??
    others.find(({ role }) => role !== 'passes') ??
    others[0];
  const isCauseFirst = cause !== undefined && cause.role !== 'passes' && (cause.role !== undefined || !last?.role);
  return (isCauseFirst ? [cause, last] : [last, cause]).filter((line) => line !== undefined);
}

/** Returns the two lines of the chain that a mistake's texts are most about, the likelier first. */
export function linesAbout(texts: string, failure: Failure): readonly PathLine[] {
  const lines = rankedLines(failure.path).filter(({ line }, i, all) => all.findIndex((one) => one.line === line) === i);
  const [wanted, suspects] = [wordsOf(texts), suspectLines(failure)];
  const rarity = rarityIn(lines.map(({ text }) => text));
  const fitOf = (line: PathLine): number => {
    const words = wordsOf(line.text);
    const shared = words.reduce((sum, word) => sum + (wanted.includes(word) ? rarity(word) : 0), 0);
    return shared / Math.sqrt(words.length + 2) + (SUSPECT_BONUSES[suspects.indexOf(line)] ?? 0);
  };
  return lines.sort((a, b) => fitOf(b) - fitOf(a)).slice(0, 2);
}

/** Names a line, with its value and what is odd about it. */
export function describePlace(line: PathLine, failure: Failure): string {
  return [`Look at ${quoteLine(line, failure)}`, line.role && ROLE_REMARKS[line.role]].filter(Boolean).join(' ');
}

export function quoteLine(line: PathLine, failure: Failure): string {
  const note = clip(pathContextOf(failure).rename(noteOf(line)), NOTE_LENGTH_MAX);
  return `line ${line.line}: ${note}${note.endsWith('.') ? '' : '.'}`;
}
