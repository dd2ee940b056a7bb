import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { TaskResult } from '../../../../grading/results/model.ts';
import { hasBrowser, sharedBrowser } from '../../../../testing/browser.ts';
import { hasFirefox, openInFirefox } from '../../../../testing/firefox.ts';
import { buildTestSite } from '../../../../testing/site.ts';
import { hasWebKit, openInWebKit } from '../../../../testing/webkit.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { referenceIn } from '../../../../grading/workbook/solutions.ts';
import { gradeInBrowser, type Grade } from '../../../../testing/site/grade-in-browser.ts';
import { gradeInTerminal, type GradeTasks } from '../../../../testing/site/grade-in-terminal.ts';
import { isFullRun, sample } from '../../../../testing/sample.ts';

const root = join(import.meta.dirname, '../../../../..');
const { tasks } = await discover(root);
const sampledTasks = sample(tasks, 1);
const reference = (id: string) => readFileSync(referenceIn(root, id) ?? '', 'utf8');

const COMMITMENT = 'task-03-commitment';
const CAPSTONE = 'task-10-linearizable-kv';
/** Further seeds repeat the same code, so only the bugs of task 3 get the default seeds, and only in a full run. */
const SEEDS = 1;
const BUG_SEEDS = isFullRun ? undefined : SEEDS;
const TERM_CHECK = 'if (termAt(quorumIndex) !== currentTerm) return commitIndex;';

function commitmentWith(statement: string) {
  expect(reference(COMMITMENT)).toContain(TERM_CHECK);
  return { [COMMITMENT]: reference(COMMITMENT).replace(TERM_CHECK, statement) };
}

/** Each statement replaces the term check of task 3. The pattern must occur in the result. */
const BUGS = {
  'a wrong comparison': ['if (termAt(quorumIndex) > currentTerm) return commitIndex;', /L3-OLD-TERM/],
  'an error and a print': ['console.log("é", { quorumIndex }); throw new RangeError("no");', /"location":.*commitment/],
  'a misspelt field': ['if (termAt(quorumIndex) !== view.curentTerm) return commitIndex;', /"typeErrors"/],
  'the real clock': [`${TERM_CHECK} Date.now();`, /G-NONDET/],
  "Temporal's clock": [`${TERM_CHECK} Temporal.Now.instant();`, /G-NONDET/],
  'a built-in that only browsers have': [`${TERM_CHECK} Math.sumPrecise([1]);`, /sumPrecise is not a function/],
  'an unhandled rejection': [
    `${TERM_CHECK} void (async () => { await 0; throw new Error("late"); })();`,
    /isUnawaited/,
  ],
  'an endless loop': ['while (termAt(quorumIndex) !== currentTerm);', /ENDLESS-LOOP/],
  'a syntax error': ['if ("é" termAt', /"kind":"syntax"/],
} as const;

/** A correct solution that uses what all three browsers have. */
const WITH_NEW_FEATURES = `import type { CommitView, QuorumView } from '#harness';
export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }: QuorumView): number {
  const holders = new Map<number, Set<string>>();
  for (const id of voters) holders.getOrInsert(id === self ? lastDurableSelf : (matchIndex[id] ?? 0), new Set()).add(id);
  let reached = new Set<string>();
  for (const index of holders.keys().toArray().toSorted((a, b) => b - a)) {
    reached = reached.union(holders.getOrInsertComputed(index, () => new Set()));
    const { yes = [], no = [] } = Object.groupBy(voters, (id) => (reached.has(id) ? 'yes' : 'no'));
    if (yes.length > no.length) return index;
  }
  return 0;
}
export function nextCommitIndex(view: CommitView): number {
  const index = quorumMatch(view);
  return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
}
`;
/** WebKit lacks these, which run while the file loads. */
const NEWEST_BUILT_INS = 'Temporal.Duration.from({ seconds: Iterator.concat([1], [2]).toArray().length });';
const NEWEST_SYNTAX = '{ using stack = new DisposableStack(); }';
const WITH_NEWEST_FEATURES = [WITH_NEW_FEATURES, NEWEST_BUILT_INS, NEWEST_SYNTAX].join('\n');

let site: string;
let inTerminal: GradeTasks;
const terminalResults = new Map<string, TaskResult>();
const keyOf = (task: string, sources: Record<string, string>, seeds?: number) => JSON.stringify([task, sources, seeds]);

/** Grades each submission only once, for all browsers. */
async function terminalResult(task: string, sources: Record<string, string>, seeds?: number): Promise<TaskResult> {
  const key = keyOf(task, sources, seeds);
  const result = terminalResults.get(key) ?? ((await inTerminal([task], sources, seeds))[0] as TaskResult);
  terminalResults.set(key, result);
  return result;
}

/** Grades both ways, and compares everything that is stored: verdicts, hashes, counterexamples, lines and diagnoses. */
async function expectSameResult(inBrowser: Grade, task: string, sources: Record<string, string>, seeds?: number) {
  const expected = await terminalResult(task, sources, seeds);
  const result = await inBrowser(task, sources, seeds);
  // The site's messages name the file without its folder.
  const { problem } = expected;
  const message = problem?.message.replace(`tasks/${task}/`, '');
  expect(result).toEqual({ ...expected, ...(problem && { problem: { ...problem, message } }) });
  return result;
}

async function expectReferenceToPass(inBrowser: Grade, id: string) {
  const { points, maxPoints, tests } = await expectSameResult(inBrowser, id, { [id]: reference(id) }, SEEDS);
  expect(points).toBe(maxPoints);
  expect(tests.some(({ hash }) => hash !== undefined)).toBe(true);
}

async function expectToPass(inBrowser: Grade, source: string) {
  const { points, maxPoints } = await expectSameResult(inBrowser, COMMITMENT, { [COMMITMENT]: source }, SEEDS);
  expect(points).toBe(maxPoints);
}

/** Columns in stack traces differ between engines. */
async function expectSameBugApartFromColumns(inBrowser: Grade, name: keyof typeof BUGS) {
  const [statement, pattern] = BUGS[name];
  const sources = commitmentWith(statement);
  const [result, expected] = [
    await inBrowser(COMMITMENT, sources, BUG_SEEDS),
    await terminalResult(COMMITMENT, sources, BUG_SEEDS),
  ];
  const withoutColumns = (one: TaskResult) =>
    JSON.parse(JSON.stringify(one).replace(/"column":\d+/g, '"column":0')) as unknown;
  expect(withoutColumns(result)).toEqual(withoutColumns(expected));
  expect(JSON.stringify(result)).toMatch(pattern);
}

beforeAll(async () => {
  site = await buildTestSite();
  inTerminal = await gradeInTerminal(root);
  // One command takes half the time of one per task. A capstone would pick up the other references as earlier parts.
  const ids = sampledTasks.filter(({ own }) => !own).map(({ id }) => id);
  for (const result of await inTerminal(ids, Object.fromEntries(ids.map((id) => [id, reference(id)])), SEEDS))
    terminalResults.set(keyOf(result.task, { [result.task]: reference(result.task) }, SEEDS), result);
}, 900_000);

describe.runIf(hasBrowser())('Chromium gives the result of the command line', () => {
  let inChromium: Grade;
  beforeAll(async () => {
    const page = await (await sharedBrowser()).newPage();
    inChromium = await gradeInBrowser(root, site, (url) => page.goto(url, { waitUntil: 'commit' }));
  });

  test.each(sampledTasks.map(({ id }) => id))('for the reference of %s', (id) => expectReferenceToPass(inChromium, id));

  test.each(Object.entries(BUGS))('for %s', async (_, [statement, pattern]) => {
    expect(
      JSON.stringify(await expectSameResult(inChromium, COMMITMENT, commitmentWith(statement), BUG_SEEDS)),
    ).toMatch(pattern);
  });

  test("for today's JavaScript", () => expectToPass(inChromium, WITH_NEWEST_FEATURES));

  test('for a capstone with a faulty, an unfinished and a correct earlier part', async () => {
    const { standIns } = await expectSameResult(
      inChromium,
      CAPSTONE,
      {
        [CAPSTONE]: reference(CAPSTONE),
        ...commitmentWith('throw new Error("no");'),
        'task-01-log-replication': reference('task-01-log-replication'),
        'task-02-log-matching': `${readFileSync(tasks[1]?.submission ?? '', 'utf8')}\n// Started.\n`,
      },
      SEEDS,
    );
    expect(standIns?.find(({ task }) => task === COMMITMENT)?.fails).toBeDefined();
    expect(standIns).toContainEqual({ task: 'task-02-log-matching' });
  });
});

const firefoxTasks = sample([
  'task-07-apply-channel',
  COMMITMENT,
  'task-12-paxos-accept',
  'task-15-raft-vs-multi-paxos',
  'task-17-pbft',
]);

describe.runIf(hasFirefox())('Firefox gives the result of the command line', () => {
  let inFirefox: Grade;
  beforeAll(async () => {
    inFirefox = await gradeInBrowser(root, site, openInFirefox);
  });

  test.each(firefoxTasks)('for the reference of %s', (id) => expectReferenceToPass(inFirefox, id));

  test("for today's JavaScript", () => expectToPass(inFirefox, WITH_NEWEST_FEATURES));

  test.each(['a wrong comparison', 'the real clock', 'an unhandled rejection'] as const)('for %s', (name) =>
    expectSameBugApartFromColumns(inFirefox, name),
  );
});

describe.runIf(hasWebKit())('WebKit gives the result of the command line', () => {
  let inWebKit: Grade;
  beforeAll(async () => {
    inWebKit = await gradeInBrowser(root, site, openInWebKit);
  });

  test(`for the reference of ${COMMITMENT}`, () => expectReferenceToPass(inWebKit, COMMITMENT));

  test('for an unhandled rejection', () => expectSameBugApartFromColumns(inWebKit, 'an unhandled rejection'));

  test("for today's JavaScript", () => expectToPass(inWebKit, WITH_NEW_FEATURES));

  // If WebKit gains these features, compare the results instead.
  test.each([
    [NEWEST_BUILT_INS, 'Iterator.concat, which line 18 of commitment.ts uses.'],
    [NEWEST_SYNTAX, 'the syntax of “using”, which commitment.ts uses.'],
  ])('or names the feature that it lacks in %s', async (statement, message) => {
    const sources = { [COMMITMENT]: `${WITH_NEW_FEATURES}\n${statement}` };
    await expect(inWebKit(COMMITMENT, sources, SEEDS)).rejects.toThrow(`This browser lacks ${message}`);
  });

  test("or names the feature that it lacks for a capstone's earlier part", async () => {
    const sources = {
      [CAPSTONE]: reference(CAPSTONE),
      ...commitmentWith(`${TERM_CHECK} Temporal.Duration.from('PT1S');`),
    };
    await expect(inWebKit(CAPSTONE, sources, SEEDS)).rejects.toThrow(/lacks Temporal, which line \d+ of commitment.ts/);
  });
});
