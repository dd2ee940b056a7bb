import { attributeToCall, canonicalText, describeDifferences, isEqual, plainProblem, wrong } from '#harness/suite';
import type { Call, CheckResult, WrongFact } from '#harness/suite';
import type { Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { threeServerDefaults, type Outcome, type ReplicaRow } from './calls.ts';

/** The result of a command that succeeds. */
export const ok = (value: unknown = null): unknown => ({ ok: true, value });

interface ExecutionExample extends Pick<ReplicaRow, 'name' | 'tags' | 'because'> {
  readonly calls: readonly Call[];
  /** The results that must be reported, from slot 1 on. An undefined element matches any result. */
  readonly results: readonly unknown[];
}

/** Builds a row that requires the replica to execute one slot per expected result, in slot order. */
export function executedRow({ calls, results: expected, ...row }: ExecutionExample): ReplicaRow {
  return {
    ...threeServerDefaults,
    ...row,
    calls,
    leaves: { lastApplied: expected.length },
    check: (outcomes) => {
      const applied = appliedIn(outcomes);
      const slots = applied.map(({ index }) => index).join(', ');
      if (slots !== expected.map((_, i) => i + 1).join(', '))
        return {
          kind: 'wrong-slots',
          message: `it executed ${slots === '' ? 'nothing' : `slots ${slots}`}; expected ${expected.length === 0 ? 'nothing' : `slots ${expected.map((_, i) => i + 1).join(', ')}`}`,
          wrong: findWrongSlot(outcomes, expected.length),
        };
      const unrecorded = checkLearnedCommands(calls, outcomes);
      if (unrecorded !== undefined) return unrecorded;
      const incorrect = applied.find(
        ({ result }, i) =>
          expected[i] !== undefined &&
          canonicalText(normalizeResult(result)) !== canonicalText(normalizeResult(expected[i])),
      );
      return (
        incorrect && {
          kind: 'wrong-result',
          message: `slot ${incorrect.index} had the result ${canonicalText(incorrect.result)}; expected ${canonicalText(normalizeResult(expected[incorrect.index - 1]))}`,
          wrong: wrongApply(incorrect, outcomes, 'result'),
        }
      );
    },
    explains: ['state', 'wrong-slots', 'wrong-result'],
  };
}

const appliedIn = (outcomes: readonly Outcome[]): readonly { index: Slot; entry: unknown; result: unknown }[] =>
  outcomes.flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === 'apply' ? [effect] : [])));

function wrongApply(effect: { readonly index: Slot }, outcomes: readonly Outcome[], field?: string): WrongFact {
  const index = outcomes.findIndex((outcome) => appliedIn([outcome]).some((one) => one === effect));
  return attributeToCall(index, wrong.action('apply', { index: effect.index }, field));
}

/** Finds the first departure from executing slots 1 to `count` in order. */
function findWrongSlot(outcomes: readonly Outcome[], count: number): WrongFact {
  const applied = appliedIn(outcomes);
  const misplaced = applied.find(({ index }, i) => i >= count || index !== i + 1);
  return misplaced ? wrongApply(misplaced, outcomes) : wrong.missing('apply', { index: applied.length + 1 });
}

/** Requires each learned command to be in `state.chosen`, and to be reported unchanged. */
function checkLearnedCommands(calls: readonly Call[], outcomes: readonly Outcome[]): CheckResult {
  const applied = appliedIn(outcomes);
  for (const call of calls.filter((one) => one.call === 'learn')) {
    const { slot, v } = call.with as Pick<SlotVote, 'slot' | 'v'>;
    const [recorded, reported] = [outcomes.at(-1)?.state.chosen[slot], applied[slot - 1]];
    if (!isEqual(recorded, v))
      return plainProblem(describeDifferences(`state.chosen[${slot}]`, recorded, v), wrong.state('chosen', slot));
    if (reported && !isEqual(reported.entry, v))
      return plainProblem(
        `it passed ctx.apply ${canonicalText(reported.entry)} for slot ${slot}; expected the chosen command, ${canonicalText(v)}`,
        wrongApply(reported, outcomes, 'entry'),
      );
  }
  return undefined;
}

/** Normalizes a result: drops the error message and treats a missing value as null. */
function normalizeResult(result: unknown): unknown {
  const { ok: isOk, value } = (result ?? {}) as { readonly ok?: unknown; readonly value?: unknown };
  return isOk === true ? { ok: true, value: value ?? null } : { ok: isOk };
}
