import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { screenLines } from '../../learning/report/terminal/screen-lines.ts';
import { taskView } from '../../learning/report/views/view.ts';
import { isFaultyPlace } from '../../grading/results/place.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { sample, sampleSize } from '../../testing/sample.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import { oneLineEditsOf } from './one-line-edits.ts';
import { linesReachableFrom } from './reachable-lines.ts';
import { COLUMNS } from './render.ts';
import { linesShownOn, listingsOn, markedLinesOn } from './screen-file.ts';

// Breaks accepted designs on one line, so that every claim about the code can be checked without a label.

const SEED = 1;
const EDITS_PER_DESIGN = sampleSize(20);
/** A test grades every edit of one design, so its time limit grows with the number of edits. */
const timeout = EDITS_PER_DESIGN * 90_000;

/** Most of these keep data in a shape of their own, which the reference can't read. */
const designs = [
  ['task-01-log-replication', 'stop-and-wait'],
  ['task-04-state-machine', 'one-by-one'],
  ['task-05-election-restriction', 'sticky'],
  ['task-06-live-commitment', 'loop-per-peer'],
  ['task-07-apply-channel', 'polled-queue'],
  ['task-12-paxos-accept', 'own-ballot-only'],
  ['task-17-pbft', 'implicit-votes'],
  ['whole-raft', 'ticks'],
] as const;

test.for(sample(designs, 1))('what is said about edits of %s (%s) is true', { timeout }, async ([id, design]) => {
  const source = readFileSync(join(root, solutionFolder(id), 'accepted', `${design}.ts`), 'utf8');
  const edits = shuffled(oneLineEditsOf(source), randomFor(SEED, design)).slice(0, EDITS_PER_DESIGN);
  let failing = 0;
  for (const { line, code } of edits) {
    const options = { seeds: null, firstSeed: SEED, explainsOneStep: true } as const;
    const { result, failure } = await gradeCode(id, code, { options, wanted: () => true });
    if (!failure) continue;
    failing++;
    const screen = screenLines(taskView(result, root), { root, width: COLUMNS, paint: plain }).join('\n');
    const message = `Line ${line} is edited:\n${screen}`;
    const { place, hasStory, finding } = failure;
    if (place?.function !== undefined && isFaultyPlace(place))
      expect(linesReachableFrom(code, place.function), message).toContain(line);
    expect(
      markedLinesOn(screen).filter((marked) => marked !== line),
      message,
    ).toEqual([]);
    if (hasStory && !place && finding !== 'G-HIDDEN-STATE') expect(linesShownOn(screen), message).toEqual([]);
    for (const lines of listingsOn(screen)) expect(lines, message).toEqual([...new Set(lines)].sort((a, b) => a - b));
  }
  expect(failing, 'No edit fails, so nothing was checked. Change the seed').toBeGreaterThan(0);
});
