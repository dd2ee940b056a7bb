import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { RunResult, TestResult } from '../../results/model.ts';
import { encode } from '../../harness/kernel/codec.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../testing/browser.ts';
import { exampleRun, exampleTrace, hostileText } from '../../testing/example-run.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { renderPage } from './page.ts';
import { renderReplay } from './replay-page.ts';

const workbook = fileURLToPath(new URL('../../..', import.meta.url));
const folder = scratchFolder();

const trace = exampleTrace();
const rule = { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' };
const failure = {
  summary: `Broken at event 4: ${hostileText}`,
  rule,
  got: hostileText,
  step: 4,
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
  did: 'votedFor becomes S1',
  should: 'votedFor stays null',
} as const;
const laterEvents = Array.from({ length: 60 }, (_, i) => ({ ...exampleRun()[1], at: 20 + i }));
const long = resultOf({ failure: { ...failure, cause, trace: encode([...exampleRun(), ...laterEvents]) } });

const report = hasBrowser() ? await writePage(renderPage('html', resultOf({ failure }), workbook), 'report.html') : '';
const withCause = report && (await writePage(renderPage('html', long, workbook), 'long.html'));

async function writePage(text: Promise<string>, name: string): Promise<string> {
  const file = join(folder, name);
  writeFileSync(file, await text);
  return file;
}

describe.runIf(report)('the trace viewer', () => {
  test('opens at the violation and supports keyboard stepping', async () => {
    const { page, problems } = await openPage(report);
    // The viewer draws a run when it becomes visible, which may be after the page loads.
    const [transcript, count] = [page.locator('.told'), page.locator('.count:not(:empty)')];
    expect(await count.textContent()).toBe('4 of 4, event 4, 12 ms');
    expect(await transcript.textContent()).toContain('S1 leads term 1');
    // The submission's output is shown as text.
    expect(await transcript.textContent()).toContain('</script><script>document.title = "owned"</script>');
    expect(await page.title()).not.toBe('owned');
    expect(await page.locator('.viewer img, .viewer script').count()).toBe(0);
    // Keys must work without clicking the viewer first.
    for (const [key, step] of [
      ['Home', 0],
      ['ArrowRight', 1],
      ['j', 2],
      ['k', 1],
      ['ArrowLeft', 0],
      ['ArrowLeft', 0],
      ['v', 4],
    ] as const) {
      await page.keyboard.press(key);
      expect(await count.textContent()).toMatch(new RegExp(`^${step} of 4`));
    }
    await page.keyboard.press('Home');
    expect(await page.locator('.states td').first().textContent()).toBe('follower');
    expect(problems).toEqual([]);
  });

  test.each([
    [1280, 800],
    [390, 844],
  ])('fits diagram, states and controls in %i × %i and opens at the faulty call', async (width, height) => {
    const { page } = await openPage(withCause, { viewport: { width, height } });
    await page.locator('.screen').scrollIntoViewIfNeeded();
    await expect.poll(() => page.locator('.count').textContent()).toBe('2 of 64, event 2, 9 ms');
    expect(await page.locator('.told').textContent()).toContain('onRequestVote (line 12), at S2');
    expect(await page.locator('.picture .correct').textContent()).toBe('Reference: votedFor stays null');
    for (const key of ['v', 'ArrowLeft', 'Home', 'v']) {
      await page.keyboard.press(key);
      for (const part of ['.controls', '.told', '.heads', '.picture .time.now', '.states']) {
        const { y = -1, height: size = 0 } = (await page.locator(part).boundingBox()) ?? {};
        expect([key, part, y >= 0 && y + size <= height]).toEqual([key, part, true]);
      }
    }
    expect(await page.locator('.count').textContent()).toMatch(/^2 of 64/);
  });

  test('sends keys to the focused or most visible run and ignores them in text inputs', async () => {
    const { page } = await openPage(
      await writePage(renderReplay(resultOf({ told: [transcript, transcript] }), null, workbook), 'two.html'),
      { viewport: { width: 1280, height: 800 } },
    );
    const steps = async (): Promise<readonly string[]> =>
      (await page.locator('.count').allTextContents()).map((text) => text.slice(0, 1));
    await expect.poll(steps).toEqual(['4', '4']);
    await page.evaluate('[...document.querySelectorAll(".screen")].at(-1).scrollIntoView()');
    await page.keyboard.press('Home');
    expect(await steps()).toEqual(['4', '0']);
    await page.getByRole('button', { name: 'Previous step' }).first().focus();
    await page.keyboard.press('ArrowLeft');
    expect(await steps()).toEqual(['3', '0']);
    await page.evaluate(
      'document.body.append(document.createElement("input")); document.querySelector("body > input").focus({ preventScroll: true })',
    );
    await page.keyboard.press('Home');
    expect(await steps()).toEqual(['3', '0']);
  });

  test.each(['light', 'dark'] as const)(
    'passes accessibility checks in the %s scheme at phone width',
    async (colorScheme) => {
      const { page } = await openPage(withCause, { colorScheme, viewport: { width: 360, height: 740 } });
      await page.locator('.picture .correct').waitFor();
      expect(await accessibilityProblems(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    },
  );

  test('falls back to the text schedule without JavaScript', async () => {
    const { page } = await openPage(report, { javaScriptEnabled: false });
    expect(await page.locator('.schedule').isVisible()).toBe(true);
    expect(await page.locator('.viewer').count()).toBe(0);
  });

  test("compares a run with the reference's run of the same seed", async () => {
    const [mine, reference] = [
      resultOf({ told: [transcript] }),
      resultOf({ told: [{ ...transcript, trace: (trace as unknown[]).slice(0, -1) as typeof trace }] }),
    ];
    const { page, problems } = await openPage(await writePage(renderReplay(mine, reference, workbook), 'replay.html'));
    const count = page.locator('.count:visible');
    await page.getByRole('button', { name: 'First difference' }).click();
    expect(await count.textContent()).toMatch(/^4 of 4/);
    await page.getByRole('button', { name: 'The reference' }).click();
    expect(await count.textContent()).toMatch(/^3 of 3/);
    expect(problems).toEqual([]);
  });
});
