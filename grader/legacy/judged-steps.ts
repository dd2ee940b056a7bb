// The released functions that build a row's `judge` from steps.
/* oxlint-disable typescript/no-deprecated */
import type { Call } from '../harness/suite/fixture.ts';
import { toJudgeResult } from '../harness/suite/row-judge.ts';
import { describeRow, type CallOutcome, type Row, type RowStep, type StepOutcome } from '../harness/suite/row.ts';
import { findWrongStep, inSteps } from '../harness/suite/steps.ts';
import { freshRaftState, type RaftState } from '../protocols/raft/state.ts';

/** @deprecated Use `RowStep`. */
export interface CheckedStep {
  readonly calls: readonly Call[];
  readonly check: (outcome: StepOutcome<RaftState>) => string | undefined;
}

/** @deprecated Use `inSteps`. */
export function checkedSteps(
  state: Partial<RaftState>,
  steps: readonly CheckedStep[],
): Required<Pick<Row<RaftState>, 'state' | 'calls' | 'judge' | 'shown'>> {
  const { calls } = inSteps(steps);
  return {
    state,
    calls,
    judge: (outcomes) => toJudgeResult(findWrongStep(steps, { ...freshRaftState(), ...state }, outcomes)),
    shown: describeRow({ name: '', because: '', self: 'the server starts', state, calls, steps }),
  };
}

/** @deprecated Use `RowStep`. */
export interface JudgedCall<State extends object> {
  readonly call: Call;
  readonly check?: (outcome: CallOutcome<State>, earlier: readonly CallOutcome<State>[]) => string | undefined;
}

/** @deprecated Use `inSteps`. */
export function judgeCallByCall<State extends object>(
  judgedCalls: readonly JudgedCall<State>[],
): Pick<Row<State>, 'calls' | 'judge'> {
  const steps = judgedCalls.map(({ call, check }): RowStep<State> => ({
    calls: [call],
    check: ({ result, state, effects, history }) => check?.({ result, state, effects }, history.slice(0, -1)),
  }));
  return {
    calls: judgedCalls.map(({ call }) => call),
    // These checks don't receive `before`, so the initial state is unused.
    judge: (outcomes) => toJudgeResult(findWrongStep(steps, {} as State, outcomes)),
  };
}
