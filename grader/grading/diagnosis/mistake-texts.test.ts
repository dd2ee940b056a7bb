import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../workbook/discover.ts';
import { firstStepOf } from '../results/lesson-steps.ts';
import { loadCatalogue, type LoadedMistake } from './load-mistakes.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const [catalogue, { tasks }] = await Promise.all([loadCatalogue(root), discover(root)]);
const mistakes = catalogue.mistakes.filter(({ added }) => !added);

const HINT = { lines: 6, columns: 76 } as const;

/** Words that only one family of protocols uses, and the prefixes of the mistakes whose tasks teach it. */
const PROTOCOLS = [
  {
    words:
      /\b(Raft|terms?|currentTerm|votedFor|commitIndex|matchIndex|nextIndex|AppendEntries|RequestVote|InstallSnapshot)\b/,
    // G-STALE-AWAIT is shared, but only Raft's traces show it.
    ids: /^(L([1-9]|10|15|16)-|LS-|MC-|WR-|G-STALE-AWAIT$)/,
  },
  { words: /\b(ballots?|acceptors?|acceptedN|acceptedV)\b/, ids: /^L1[1-6]-/ },
  { words: /\b(pre-prepares?|backups?|primary)\b/, ids: /^(L1[7-9]|VC|VR)-/ },
  { words: /\b(prevotes?|precommits?|validators?)\b/, ids: /^L20-/ },
];

/** Leaves out `why`, which may say that a habit comes from another protocol. */
function textsOf({ title, symptom = '', fix = '', hints, fixes = {}, source = '' }: LoadedMistake): readonly string[] {
  return [title, symptom, fix, ...(hints ?? []), ...Object.values(fixes), source];
}

function lineCountOf(text: string): number {
  return text.match(new RegExp(`\\S.{0,${HINT.columns - 1}}(?= |$)`, 'g'))?.length ?? 0;
}

test('a mistake uses no word of another protocol', () => {
  const foreign = mistakes.flatMap((mistake) =>
    PROTOCOLS.filter(({ ids }) => !ids.test(mistake.id)).flatMap(({ words }) =>
      textsOf(mistake).flatMap((text) => (words.test(text) ? `${mistake.id}: ${text}` : [])),
    ),
  );
  expect(foreign).toEqual([]);
});

test('a hint has at most six lines', () => {
  expect(lineCountOf('word '.repeat(91).trim())).toBe(HINT.lines + 1);
  const long = mistakes.flatMap(({ id, fix = '', hints = [fix], fixes = {} }) =>
    [...hints, ...Object.values(fixes)].flatMap((hint) => (lineCountOf(hint) > HINT.lines ? `${id}: ${hint}` : [])),
  );
  expect(long).toEqual([]);
});

test('a title, hint or fix names no function of a later step', () => {
  const early = mistakes.flatMap(({ id, task, step = Infinity, title, fix, hints = [] }) => {
    const { steps = [] } = tasks.find((one) => one.id === task)?.manifest ?? {};
    // A name such as `compact` is also an ordinary word.
    const names = [title, fix, ...hints].join(' ').match(/\b[a-z]+[A-Z]\w*/g) ?? [];
    return names.filter((name) => firstStepOf(name, steps) > step).map((name) => `${id}: ${name}`);
  });
  expect(early).toEqual([]);
});

test('an entry of fixes is for an exported function, and names none of a later step than its own', () => {
  const problems = mistakes.flatMap(({ id, task, step = Infinity, fixes = {} }) => {
    const { steps = [], exports = [] } = tasks.find((one) => one.id === task)?.manifest ?? {};
    return Object.entries(fixes).flatMap(([key, text]) => {
      if (!exports.includes(key)) return `${id}: ${key} is not exported`;
      const earliest = Math.max(step, firstStepOf(key, steps));
      const names = text.match(/\b[a-z]+[A-Z]\w*/g) ?? [];
      return names.filter((name) => firstStepOf(name, steps) > earliest).map((name) => `${id}, ${key}: ${name}`);
    });
  });
  expect(problems).toEqual([]);
});

test('each mistake has a title of at most two lines, and says what to change', () => {
  expect(mistakes.filter(({ title }) => lineCountOf(`Most likely: ${title}`) > 2).map(({ id }) => id)).toEqual([]);
  expect(mistakes.filter(({ fix, hints }) => !fix === !hints).map(({ id }) => id)).toEqual([]);
});

test("each task's mistake has a step, and a signature that the grader can recognize it by", () => {
  const own = mistakes.filter(({ task }) => task !== null);
  expect(own.filter(({ step, outcomes = [] }) => !step || outcomes.length === 0).map(({ id }) => id)).toEqual([]);
});
