import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { migrateDiagram } from '../../progress/stored-result/migrate-result.ts';
import type { Diagram } from '../../../explain/diagram/diagram.ts';
import type { RunResult, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { encode } from '../../../harness/kernel/json.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { exampleRun, exampleTrace, hostileText } from '../../../testing/example-run.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { renameDiagramFields } from '../../progress/stored-result/rename-fields.ts';
import { renderReport } from './page.ts';
import { emptyWorkbook } from '../../study/workbook.ts';
import { renderReplay } from './replay-page.ts';

const workbook = fileURLToPath(new URL('../../../..', import.meta.url));
const folder = scratchFolder();

const trace = exampleTrace();
const rule = { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' };
const failure = {
  summary: `Broken at event 4: ${hostileText}`,
  rule,
  got: hostileText,
  step: 4,
  servers: 3,
  events: 9,
  schedule: ['    0 ms  S1: its election timer fires'],
  nodes: ['S1'],
  trace,
};
const transcript = { during: 'an election', seed: 7, events: 9, hash: '0', lines: [hostileText], trace };

function resultOf(...tests: readonly Partial<TestResult>[]): RunResult {
  const common = {
    name: 'elects',
    suite: 'cluster',
    source: 'Raft §5.2',
    points: 1,
    verdict: 'fail',
    runs: 1,
    events: 9,
  } as const;
  const task = {
    task: 'task-05-election-restriction',
    title: 'Election restriction',
    file: 'x.ts',
    points: 0,
    maxPoints: 1,
    tests: tests.map((one) => ({ ...common, ...one })),
  };
  return { firstSeed: 7, seeds: 1, tasks: [task] };
}

/** S2's wrong vote, which causes no violation until S1 becomes leader. */
const cause = {
  function: 'onRequestVote',
  line: 12,
  isAlone: true,
  node: 'S2',
  event: 'S1 ──RequestVote(term 1, last entry 0 of term 0)──▶ S2',
  eventNumber: 2,
  did: 'votedFor becomes S1',
  should: 'votedFor stays null',
} as const;
const laterEvents = Array.from({ length: 60 }, (_, i) => ({ ...exampleRun()[1], at: 20 + i }));
const longTrace = encode([...exampleRun(), ...laterEvents]);
const long = resultOf({ failure: fakeFailure({ ...failure, cause, trace: longTrace }) });

const report = hasBrowser()
  ? await writePage(
      renderReport('html', resultOf({ failure: fakeFailure(failure) }), emptyWorkbook, workbook),
      'report.html',
    )
  : '';
const withCause = report && (await writePage(renderReport('html', long, emptyWorkbook, workbook), 'long.html'));

async function writePage(text: Promise<string>, name: string): Promise<string> {
  const file = join(folder, name);
  writeFileSync(file, await text);
  return file;
}

/** A Figure 8 failure as the first releases stored it: without summaries, tokens, outcomes or cut links. */
const earlierDiagram = migrateDiagram(
  renameDiagramFields(
    JSON.parse(readFileSync(new URL('../golden/earlier-diagram.json', import.meta.url), 'utf8')),
  ) as Diagram,
);

/** Returns the row at the cursor of each run that is drawn. */
function rowsIn(page: Page): Promise<readonly number[]> {
  return page.evaluate('[...document.querySelectorAll(".time-slider input")].map((input) => input.valueAsNumber)');
}

async function watchRun(...args: Parameters<typeof openPage>): ReturnType<typeof openPage> {
  const opened = await openPage(...args);
  await opened.page.getByText('Watch this run').click();
  return opened;
}

function click(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name }).first().click();
}

describe.runIf(report)('the end of a run in a report', () => {
  async function openWith(
    name: string,
    drawn: Pick<FailureFields, 'picture' | 'history'>,
  ): ReturnType<typeof openPage> {
    const result = resultOf({ failure: fakeFailure({ summary: 'Wrong.', ...drawn }) });
    return openPage(await writePage(renderReport('html', result, emptyWorkbook, workbook), name));
  }

  test('is a grid of log entries, whose borders tell them apart', async () => {
    const entries = (['committed', 'unwritten'] as const).map((status, era) => [{ text: hostileText, era, status }]);
    const { page, problems } = await openWith('logs.html', {
      picture: {
        header: ['index', ' 1', ''],
        rows: ['S1', 'S2'].map((name) => [name, '', hostileText]),
        legend: '',
        logs: { entries, committedName: 'committed', legend: '' },
      },
    });
    await page.setViewportSize({ width: 390, height: 844 });
    const borders = `[...document.querySelectorAll('.run-picture td .log-entry')].map((one) => getComputedStyle(one).borderStyle)`;
    expect(await page.evaluate(borders)).toEqual(['solid', 'dotted']);
    expect(await page.locator('.run-picture :is(img, script)').count()).toBe(0);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await accessibilityProblems(page)).toEqual([]);
    }
    expect(problems).toEqual([]);
  });

  test('is a timeline for a history', async () => {
    const read = {
      client: 'C1',
      call: 'read "<k>"',
      result: '1',
      isTelling: true,
      invokedAt: 0,
      returnedAt: 1,
      isWrong: true,
    };
    const history = { key: 'k', sentence: 'Stale.', got: '1', expected: '2', shown: [read], others: 0, claim: '' };
    const { page, problems } = await openWith('history.html', { history });
    expect(await page.locator('.run-picture .operation.wrong').textContent()).toContain(read.call);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(problems).toEqual([]);
  });
});

describe.runIf(report)('a run in a report', () => {
  test('opens at the violation and supports keyboard stepping', async () => {
    const { page, problems } = await watchRun(report);
    // A run is drawn when it becomes visible, which may be after the page loads.
    await expect.poll(() => rowsIn(page)).toEqual([4]);
    const caption = await page.locator('.cluster-caption').textContent();
    expect(caption).toContain('S1 leads term 1');
    // The submission's output is shown as text.
    expect(caption).toContain('</script><script>document.title = "owned"</script>');
    expect(await page.title()).not.toBe('owned');
    expect(await page.locator('.viewer img, .viewer script').count()).toBe(0);
    await page.locator('.viewer').scrollIntoViewIfNeeded();
    // Keys must work without clicking the run first.
    for (const [key, row] of [
      ['Home', 0],
      ['ArrowRight', 1],
      ['j', 2],
      ['k', 1],
      ['ArrowLeft', 0],
      ['ArrowLeft', 0],
      ['v', 4],
    ] as const) {
      await page.keyboard.press(key);
      expect(await rowsIn(page)).toEqual([row]);
    }
    await click(page, 'Timeline');
    expect(await page.locator('.timeline-arrow.is-lost').count()).toBe(1);
    await page.locator('.timeline-rows li', { hasText: 'RequestVote' }).click();
    expect(await rowsIn(page)).toEqual([2]);
    await click(page, /^S2/);
    expect(await page.locator('.inspector-fields').textContent()).toContain('votedForS1');
    expect(problems).toEqual([]);
  });

  test.each([
    [1280, 720],
    [390, 844],
  ])('fits in %i × %i, opens at the faulty call, and its timeline follows the cursor', async (width, height) => {
    const { page } = await watchRun(withCause, { viewport: { width, height } });
    await page.locator('.viewer').scrollIntoViewIfNeeded();
    await expect.poll(() => rowsIn(page)).toEqual([2]);
    expect(await page.locator('.cluster-caption').textContent()).toContain('onRequestVote, at S2');
    await click(page, 'Timeline');
    expect(await page.locator('.timeline-reference').textContent()).toBe('Correct code: votedFor stays null');
    await page.evaluate('document.activeElement.blur()');
    const isWithin = async (part: string, top: number, bottom: number): Promise<boolean> => {
      const { y = -1, height: size = 0 } = (await page.locator(part).boundingBox()) ?? {};
      return y >= top && y + size <= bottom + 1;
    };
    for (const key of ['v', 'ArrowLeft', 'Home', 'v', 'v']) {
      await page.keyboard.press(key);
      expect([key, await isWithin('.cluster-layout', 0, height)]).toEqual([key, true]);
      const { y = 0, height: size = 0 } = (await page.locator('.timeline-scroller').boundingBox()) ?? {};
      expect([key, await isWithin('.timeline [aria-current]', y, y + size)]).toEqual([key, true]);
    }
    const drawnRows = page.locator('.timeline-rows li');
    expect(await drawnRows.count()).toBeLessThan(45);
    await page.evaluate('document.querySelector(".timeline-scroller").scrollTop = 1e6');
    await expect.poll(() => drawnRows.last().textContent()).toContain('79 ms');
    expect(await rowsIn(page)).toEqual([2]);
  });

  test('`v` goes to the violation from anywhere, and from there to the cause', async () => {
    const { page } = await watchRun(withCause);
    await page.locator('.viewer').scrollIntoViewIfNeeded();
    await click(page, 'Go to the violation');
    const violation = await rowsIn(page);
    for (const hasFocus of [true, false]) {
      if (!hasFocus) await page.evaluate('document.activeElement.blur()');
      await page.keyboard.press('Home');
      for (const [button, rows] of [
        ['Go to the violation', violation],
        ['Go to the cause', [2]],
        ['Go to the violation', violation],
      ] as const) {
        expect(await page.locator('[aria-keyshortcuts=v]').textContent()).toBe(button);
        await page.keyboard.press('v');
        expect(await rowsIn(page)).toEqual(rows);
      }
    }
  });

  test('sends keys to the focused or most visible run and ignores them in text inputs', async () => {
    const { page } = await openPage(
      await writePage(renderReplay(resultOf({ transcripts: [transcript, transcript] }), null, workbook), 'two.html'),
      { viewport: { width: 1280, height: 800 } },
    );
    await expect.poll(() => rowsIn(page)).toEqual([0, 0]);
    await page.evaluate('[...document.querySelectorAll(".viewer")].at(-1).scrollIntoView()');
    await page.keyboard.press('End');
    expect(await rowsIn(page)).toEqual([0, 4]);
    await page.getByRole('button', { name: 'Step back' }).first().focus();
    await page.keyboard.press('ArrowRight');
    expect(await rowsIn(page)).toEqual([1, 4]);
    await page.evaluate(
      'document.body.append(document.createElement("input")); document.querySelector("body > input").focus({ preventScroll: true })',
    );
    await page.keyboard.press('Home');
    expect(await rowsIn(page)).toEqual([1, 4]);
  });

  test('draws distant runs only for printing, each as a whole timeline', async () => {
    const transcripts = Array.from({ length: 6 }, () => ({ ...transcript, trace: longTrace }));
    const { page } = await openPage(
      await writePage(renderReplay(resultOf({ transcripts }), null, workbook), 'many.html'),
    );
    await page.locator('.ring-node').first().waitFor();
    expect((await rowsIn(page)).length).toBeLessThan(6);
    await page.evaluate(
      'addEventListener("beforeprint", () => (window.printedRows = document.querySelectorAll(".timeline-rows li").length))',
    );
    await page.pdf();
    expect(await page.evaluate('printedRows')).toBe(6 * 65);
    await expect.poll(() => page.locator('.timeline').count()).toBe(0);
  });

  test.each(['light', 'dark'] as const)(
    'passes accessibility checks in the %s scheme at phone width',
    async (colorScheme) => {
      const { page } = await watchRun(withCause, { colorScheme, viewport: { width: 360, height: 740 } });
      await page.locator('.ring-node').first().waitFor();
      expect(await accessibilityProblems(page)).toEqual([]);
      await click(page, 'Timeline');
      await page.locator('.timeline-reference').waitFor();
      expect(await accessibilityProblems(page, { include: ['.viewer'] })).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    },
  );

  test('withholds the cause of a planned failure', async () => {
    const planned = { ...long, tasks: long.tasks.map((task) => ({ ...task, isPlannedFailure: true as const })) };
    const html = await renderReport('html', planned, emptyWorkbook, workbook);
    expect(readFileSync(withCause, 'utf8')).toContain(cause.should);
    expect(html).not.toContain(cause.should);
  });

  test('falls back to the text schedule without JavaScript', async () => {
    const { page } = await watchRun(report, { javaScriptEnabled: false });
    expect(await page.locator('.watched .schedule').isVisible()).toBe(true);
    expect(await page.locator('.viewer').count()).toBe(0);
  });

  test('shows a diagram from an earlier release, and the schedule in place of a damaged one', async () => {
    const damaged = { ...earlierDiagram, arrows: null } as unknown as Diagram;
    const result = resultOf({ failure: fakeFailure(failure), diagram: damaged });
    const [task] = resultOf({ failure: fakeFailure(failure), diagram: earlierDiagram }).tasks as [TaskResult];
    const both = { ...result, tasks: [...result.tasks, { ...task, task: 'task-03-commitment' }] };
    const { page } = await openPage(
      await writePage(renderReport('html', both, emptyWorkbook, workbook), 'earlier.html'),
    );
    await page.evaluate('for (const one of document.querySelectorAll("details:has(.viewer)")) one.open = true');
    for (const viewer of await page.locator('.viewer').all()) await viewer.scrollIntoViewIfNeeded();
    await page.locator('.viewer:has-text("diagram is damaged") + details .schedule').waitFor();
    await expect.poll(() => rowsIn(page)).toEqual([earlierDiagram.fault?.row]);
    expect(await page.locator('.cluster-caption').textContent()).toMatch(/nextCommitIndex.*receives success/);
    await expect.poll(() => page.locator('.ring-node.is-leads').count()).toBeGreaterThan(0);
    expect(await page.locator('.log-grid thead').textContent()).toContain('commitIndex');
    expect(await page.locator('.log-grid .era-cell').count()).toBeGreaterThan(0);
    await click(page, 'Timeline');
    expect(await page.locator('.timeline-reference').textContent()).toContain('commitIndex stays');
  });

  test("compares a run with the reference's run of the same seed", async () => {
    const [mine, reference] = [
      resultOf({ transcripts: [transcript] }),
      resultOf({ transcripts: [{ ...transcript, trace: (trace as unknown[]).slice(0, -1) as typeof trace }] }),
    ];
    const { page, problems } = await openPage(await writePage(renderReplay(mine, reference, workbook), 'replay.html'));
    await click(page, 'First difference');
    expect(await rowsIn(page)).toEqual([4]);
    await click(page, 'The reference');
    expect(await rowsIn(page)).toEqual([3]);
    expect(await page.locator('.cluster-sentence').textContent()).toBe('S3 crashes.');
    expect(problems).toEqual([]);
  });
});
