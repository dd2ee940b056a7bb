import { describe, expect, test } from 'vitest';
import * as reference from '../../../../solutions/task-19-fault-threshold/fault-threshold.ts';
import { keyEventsIn, logLines } from '../../../explain/transcript/event-log.ts';
import { bindTo, type HiddenTestResult } from '../../../testing/harness/fake-binding.ts';
import { pbftReference, thresholdBinding } from '../../../testing/harness/threshold-binding.ts';
import type { Attack, AttackStep } from './parts.ts';
import { thresholdRules } from './rules.ts';

/** Grades a submission whose `findAttack` returns `result`. */
async function gradeAttack(
  result: unknown,
  [n, f, quorum]: readonly [number, number, number],
): Promise<HiddenTestResult> {
  const { attacks, runTest } = bindTo(
    () => ({ ...reference, findAttack: () => result }),
    import.meta.filename,
    thresholdBinding(pbftReference),
  );
  return runTest(() => attacks({ rule: thresholdRules.attack, rows: [{ n, f, quorum, because: 'because' }] }));
}

const failureText = async (result: unknown, sizes: readonly [number, number, number]): Promise<string | undefined> =>
  (await gradeAttack(result, sizes)).failure?.got;

const allPhases = (request: 'x' | 'y', to: readonly string[], liar = 'S1'): readonly AttackStep[] =>
  (['pre-prepare', 'prepare', 'commit'] as const).map((says) => ({ liar, says, request, to }));
const split: Attack = {
  breaks: 'agreement',
  faulty: ['S1'],
  steps: [...allPhases('x', ['S2']), ...allPhases('y', ['S3'])],
};
const silence: Attack = { breaks: 'progress', faulty: ['S3'], steps: [] };

describe('an attack', () => {
  test('passes if it breaks the claimed property, regardless of step order or extra steps', async () => {
    expect((await gradeAttack(split, [3, 1, 2])).verdict).toBe('pass');
    expect((await gradeAttack({ ...split, steps: [...split.steps].reverse() }, [3, 1, 2])).verdict).toBe('pass');
    expect(
      (
        await gradeAttack(
          { ...split, steps: [...split.steps, ...split.steps, ...allPhases('y', ['S1', 'S2'])] },
          [3, 1, 2],
        )
      ).verdict,
    ).toBe('pass');
    expect((await gradeAttack(silence, [3, 1, 3])).verdict).toBe('pass');
    expect(
      (
        await gradeAttack(
          { ...silence, faulty: ['S2'], steps: allPhases('x', ['S1', 'S3'], 'S2').slice(0, 1) },
          [3, 1, 3],
        )
      ).verdict,
    ).toBe('pass');
  });

  test('may target agreement or progress when both can be broken', async () => {
    expect((await gradeAttack({ ...silence, faulty: ['S2', 'S3'] }, [4, 2, 3])).verdict).toBe('pass');
    const both = {
      breaks: 'agreement',
      faulty: ['S1', 'S2'],
      steps: ['S1', 'S2'].flatMap((liar) => [...allPhases('x', ['S3'], liar), ...allPhases('y', ['S4'], liar)]),
    };
    expect((await gradeAttack(both, [4, 2, 3])).verdict).toBe('pass');
  });

  test('fails with the replayed schedule if it has a different outcome', async () => {
    const stalled = await gradeAttack({ ...silence, breaks: 'agreement' }, [3, 1, 3]);
    expect(stalled.failure).toMatchObject({
      got: 'it claims to break agreement, but in the replay no request is executed',
      during: 'n = 3, f = 1, quorums of 3',
      rule: { id: 'ATTACK' },
    });
    expect(logLines(stalled.failure?.eventLog).at(-1)).toContain('all that was said has arrived');
    expect(await failureText(silence, [3, 1, 2])).toBe(
      'it claims to break progress, but in the replay requests are executed and the correct replicas agree',
    );
    // The primary sends both backups the same request.
    expect(await failureText({ ...split, steps: allPhases('x', ['S2', 'S3']) }, [3, 1, 2])).toBe(
      'it claims to break agreement, but in the replay requests are executed and the correct replicas agree',
    );
  });

  test('needs no replay to explain that a correct primary prevents a split', async () => {
    const steps = [...allPhases('x', ['S1'], 'S2'), ...allPhases('y', ['S3'], 'S2')];
    const { failure } = await gradeAttack({ ...split, faulty: ['S2'], steps }, [3, 1, 2]);
    expect(failure?.got).toContain('does not make the primary, S1, faulty');
    expect(failure?.eventLog).toBeUndefined();
  });

  test("says that a backup's pre-prepare is ignored", async () => {
    const { failure } = await gradeAttack({ ...split, faulty: ['S3'], steps: allPhases('y', ['S2'], 'S3') }, [4, 1, 3]);
    expect(keyEventsIn(failure?.eventLog).flatMap(({ notes }) => notes)).toEqual([
      'S2 ignores it, because S3 is not the primary',
    ]);
  });

  test('says which request reached no correct replica', async () => {
    const steps = [...allPhases('x', ['S2']), ...allPhases('y', ['S1'])];
    expect((await gradeAttack({ ...split, steps }, [3, 1, 2])).failure?.stalledState).toEqual([
      'Request x was proposed to S2, and executed at sequence number 1 by S2. No correct replica got a pre-prepare for y from the primary.',
    ]);
  });

  test('fails when the quorum size is safe and live', async () => {
    expect(await failureText(split, [4, 1, 3])).toBe(
      'it claims to break agreement, but in the replay no request is executed, so it wrongly treats quorums of 3 as unsafe',
    );
    expect(await failureText(silence, [4, 1, 3])).toBe(
      'it claims to break progress, but in the replay requests are executed and the correct replicas agree, so it wrongly treats quorums of 3 as not live',
    );
  });

  test.each([
    [{ ...split, faulty: ['S1', 'S2'] }, 'its attack makes S1, S2 faulty, but at most 1 may be faulty'],
    [{ ...split, faulty: ['S4'] }, 'its attack has `faulty` ["S4"]; expected a list of ids from S1 to S3'],
    [
      { ...split, steps: allPhases('x', ['S3'], 'S2') },
      'a step of its attack has `liar` "S2", which is not one of the faulty replicas (S1)',
    ],
    [
      { ...silence, faulty: ['S1'] },
      'its attack on progress uses a faulty primary, which proves nothing: without view changes, a faulty primary can stop progress with any quorum size',
    ],
    [
      { ...split, steps: [{ liar: 'S1', says: 'commit', request: 'z', to: ['S2'] }] },
      'its attack has an invalid step: {"liar":"S1","request":"z","says":"commit","to":["S2"]}',
    ],
    [
      { ...split, steps: [{ liar: 'S1', says: 'commit', request: 'x', to: ['C1'] }] },
      'its attack has an invalid step: {"liar":"S1","request":"x","says":"commit","to":["C1"]}',
    ],
    [{ ...split, steps: 'lies' }, 'its attack has the steps "lies"; expected a list of at most 1000 steps'],
    [
      { ...split, steps: Array.from({ length: 1001 }, () => split.steps[0]) },
      'its attack has more than 1000 steps; expected a list of at most 1000 steps',
    ],
    [{ ...split, breaks: 'everything' }, /which is neither null nor an attack$/],
    [undefined, 'it returned undefined, which is neither null nor an attack'],
  ])('is rejected if invalid: %o', async (attack, got) => {
    expect(await failureText(attack, [3, 1, 2])).toMatch(
      got instanceof RegExp ? got : new RegExp(`^${RegExp.escape(got)}$`),
    );
  });
});

describe('returning no attack', () => {
  test('passes only if the quorum size is safe and live', async () => {
    expect((await gradeAttack(null, [4, 1, 3])).verdict).toBe('pass');
    expect(await failureText(null, [3, 1, 2])).toBe('it finds no attack: it wrongly treats quorums of 2 as safe');
    expect(await failureText(null, [3, 1, 3])).toBe('it finds no attack: it wrongly treats quorums of 3 as live');
  });
});

test('reports hidden state when identical calls return different attacks', async () => {
  let loads = 0;
  const loadModule = () => {
    const nth = loads++;
    return { ...reference, findAttack: () => ({ ...silence, faulty: [nth === 0 ? 'S2' : 'S3'] }) };
  };
  const { attacks, runTest } = bindTo(loadModule, import.meta.filename, thresholdBinding(pbftReference));
  expect(
    (await runTest(() => attacks({ rule: thresholdRules.attack, rows: [{ n: 3, f: 1, quorum: 3, because: '' }] })))
      .failure?.finding,
  ).toBe('G-HIDDEN-STATE');
});

test('the reference finds an attack whenever one exists, for up to eight replicas', async () => {
  const { attacks, runTest } = bindTo(() => ({ ...reference }), import.meta.filename, thresholdBinding(pbftReference));
  const rows = [3, 4, 5, 6, 7, 8].flatMap((n) =>
    [1, 2, 3]
      .filter((f) => n - f >= 2)
      .flatMap((f) => Array.from({ length: n }, (_, i) => ({ n, f, quorum: i + 1, because: '' }))),
  );
  const ended = await runTest(() => attacks({ rule: thresholdRules.attack, rows }));
  expect(ended.failure).toBeUndefined();
  expect(ended.verdict).toBe('pass');
});
