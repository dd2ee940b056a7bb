import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { codeDiff } from '../../teaching/authoring/puzzles.ts';
import { loadMutant } from '../../teaching/authoring/load-mutant.ts';
import type { Diagram, NamedDiagram } from '../../explain/diagram/diagram.ts';
import { updateAdvice } from '../../testing/update-advice.ts';
import type { CodeChange } from '../../grading/workbook/code-change.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { CHANGE_RUNS_PATH, CODE_CHANGES_PATH, loadChangeRuns } from '../../grading/workbook/load-code-changes.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { applyChange, playChange, type Catalogue, type ChangePlan } from './change-plan.ts';
import { catalogues } from './catalogue/index.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
/** How many timeouts of a stall are recorded, and how many more must pass without progress. */
const [RECORDED_TIMEOUTS, CHECKED_TIMEOUTS] = [3, 30];

interface Witness {
  readonly events: readonly string[];
  readonly diagram: Diagram;
}

/** Checks that the changed code fails in the script as the key says, and that the reference doesn't. */
async function recordWitness(catalogue: Catalogue, plan: ChangePlan, code: string): Promise<Witness> {
  const part = tasks.find(({ id }) => id === plan.task)?.manifest.part ?? '';
  const script = await playChange(catalogue, plan, await loadMutant(root, part, code));
  const control = await playChange(catalogue, plan);
  const { run, sentences } = script;
  expect(control.run.violatedRule, plan.name).toBeUndefined();
  if (plan.breaks === 'safety') {
    expect(run.violatedRule, plan.name).toBeDefined();
    const diagram = run.recording();
    return { events: [...sentences, script.describeViolation?.() ?? diagram.ending?.summary ?? ''], diagram };
  }

  run.note('From now on, every message between running nodes arrives');
  await script.runWithoutFaults(RECORDED_TIMEOUTS);
  const stall = script.describeStall() ?? expect.fail(`${plan.name} makes progress.`);
  run.note(`The cluster is stuck: ${stall}`);
  const diagram = run.recording();
  for (const one of [script, control]) await one.runWithoutFaults(CHECKED_TIMEOUTS);
  expect([script.describeStall(), run.violatedRule], plan.name).toEqual([stall, undefined]);
  expect(control.describeStall(), plan.name).toBeUndefined();
  return { events: [...sentences, `From now on the network is reliable, but ${stall}.`], diagram };
}

test('each run shows what its key says, and the stored changes and runs are up to date', async () => {
  const changes: CodeChange[] = [];
  const runs: Record<string, readonly NamedDiagram[]> = {};
  for (const catalogue of catalogues)
    for (const plan of catalogue.changes) {
      const { name, task, breaks, explanation, card, puzzle } = plan;
      const { reference, changed } = await applyChange(root, plan);
      const witness = breaks === 'nothing' ? undefined : await recordWitness(catalogue, plan, changed);
      if (witness) runs[name] = [{ name: '', diagram: witness.diagram }];
      changes.push({
        name,
        task,
        protocol: catalogue.protocol,
        description: plan.description,
        assumptions: catalogue.assumptions(plan.setup?.servers ?? catalogue.setup.servers),
        breaks,
        explanation,
        events: witness?.events ?? [],
        diff: codeDiff(reference, changed),
        card,
        ...(puzzle !== undefined && { puzzle }),
      });
    }

  const lines = changes.map((change) => JSON.stringify(change));
  await expect(`[\n${lines.join(',\n')}\n]\n`).toMatchFileSnapshot(join(root, CODE_CHANGES_PATH));
  const json = JSON.stringify(runs);
  if (json === JSON.stringify(await loadChangeRuns(root))) return;
  // A file snapshot can't be binary.
  if (expect.getState().snapshotState.snapshotUpdateState !== 'all')
    expect.fail(`${CHANGE_RUNS_PATH} is out of date. ${updateAdvice('quiz')}`);
  writeFileSync(join(root, CHANGE_RUNS_PATH), gzipSync(json, { level: 9 }));
});

test('each change has a unique name, and names a card of its task', () => {
  const plans = catalogues.flatMap(({ changes }) => changes);
  expect(new Set(plans.map(({ name }) => name)).size).toBe(plans.length);
  for (const { task, card } of plans)
    expect(readFileSync(join(root, taskFolder(task), 'interview.md'), 'utf8')).toMatch(new RegExp(`id: ${card}[ ,;]`));
});
