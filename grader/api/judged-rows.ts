// The released functions that build rows with a `judge`, which a course's suite may call or replace.
import { withJudge } from '../harness/suite/row-judge.ts';
import type { Row } from '../harness/suite/row.ts';
import * as checksum from '../protocols/byzantine-faults/checksum-rows.ts';
import * as faultClasses from '../protocols/byzantine-faults/class-rows.ts';
import * as generatedWrapper from '../protocols/byzantine-faults/generated-wrapper-row.ts';
import * as wrapper from '../protocols/byzantine-faults/wrapper-rows.ts';
import * as comparison from '../protocols/comparison/rows.ts';
import * as paxosModels from '../protocols/paxos/models/rows.ts';
import * as threshold from '../protocols/pbft/threshold/rows.ts';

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
