// The released functions that build rows with a `judge`, which a course's suite may call or replace.
/* oxlint-disable typescript/no-deprecated */
import type { Call } from '../harness/suite/fixture.ts';
import { describeRow, type CallOutcome, type Row, type RowStep, type StepOutcome } from '../harness/suite/row.ts';
import { findWrongStep, inSteps } from '../harness/suite/steps.ts';
import * as checksum from '../protocols/byzantine-faults/checksum-rows.ts';
import * as faultClasses from '../protocols/byzantine-faults/class-rows.ts';
import * as generatedWrapper from '../protocols/byzantine-faults/generated-wrapper-row.ts';
import * as wrapper from '../protocols/byzantine-faults/wrapper-rows.ts';
import * as comparison from '../protocols/comparison/rows.ts';
import * as paxosModels from '../protocols/paxos/models/rows.ts';
import * as threshold from '../protocols/pbft/threshold/rows.ts';
import { freshRaftState, type RaftState } from '../protocols/raft/state.ts';
import { toJudgeResult, withJudge } from './row-judge.ts';

export const wireRows = addJudgesToBuilder(checksum.wireRows);
export const classRow = addJudgeToBuilder(faultClasses.classRow);
export const everyHistory = addJudgesToBuilder(faultClasses.everyHistory);
export const drawWrapperRow = addJudgeToBuilder(generatedWrapper.drawWrapperRow);
export const hearsRow = addJudgeToBuilder(wrapper.hearsRow);
export const repliesRow = addJudgeToBuilder(wrapper.repliesRow);
export const sendsRow = addJudgeToBuilder(wrapper.sendsRow);
export const entriesRow = addJudgeToBuilder(comparison.entriesRow);
export const measureRow = addJudgeToBuilder(comparison.measureRow);
export const searchRow = addJudgeToBuilder(paxosModels.searchRow);
export const verdictRow = addJudgeToBuilder(paxosModels.verdictRow);
export const rangeRow = addJudgeToBuilder(threshold.rangeRow);
export const sizeRow = addJudgeToBuilder(threshold.sizeRow);
export const verdictsRow = addJudgeToBuilder(threshold.verdictsRow);

function addJudgeToBuilder<Args extends unknown[]>(build: (...args: Args) => Row): (...args: Args) => Row {
  return (...args) => withJudge(build(...args));
}

function addJudgesToBuilder<Args extends unknown[]>(
  build: (...args: Args) => readonly Row[],
): (...args: Args) => readonly Row[] {
  return (...args) => build(...args).map(withJudge);
}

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
