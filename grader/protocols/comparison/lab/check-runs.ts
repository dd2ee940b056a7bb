import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import type { Problem as RowProblem } from '../../../harness/suite/problem.ts';
import { differingFieldPath } from '../../wrong-facts.ts';
import { stacks, type RunSpec } from '../lab.ts';
import type { ComparisonOptions, Report } from '../report.ts';
import { specKey, type CompletedRuns } from './parse-trace.ts';
import { problemAdder, type Problem } from './report-problem.ts';
import { stackNames } from './stacks.ts';

/** Checks that the listed runs were simulated, match the options, and use equal conditions for both stacks. */
export function checkRuns(
  { stacks: byStack }: Report,
  { n, workload, faults, seeds }: ComparisonOptions,
  completedRuns: CompletedRuns,
): readonly Problem[] {
  const problems: Problem[] = [];
  const add = problemAdder(problems, 'runs', 'stacks');
  const { raft, 'multi-paxos': multiPaxos } = byStack;
  for (const stack of stacks) {
    const { runs } = byStack[stack];
    const invented = runs.find((run) => run.stack !== stack || !completedRuns.has(specKey(run)));
    if (invented) {
      const got = {
        kind: 'invented-run',
        message: `a run that lab.run did not return for this stack: ${canonicalText(invented)}`,
      };
      add(
        `runs of ${stackNames[stack]}`,
        [stack, 'runs', runs.indexOf(invented)],
        got,
        'only specs of traces that lab.run returned',
        'Every number must come from a real call to lab.run.',
      );
    }
    const other = runs.find((run) => !isEqual([run.n, run.workload, run.faults], [n, workload, faults]));
    if (other) {
      const [got, expected] = [other, { n, workload, faults }].map((one) =>
        canonicalText([one.n, one.workload, one.faults]),
      ) as [string, string];
      add(
        `n, workload and faults of ${stackNames[stack]}'s runs`,
        [stack, 'runs', runs.indexOf(other), ...differingFieldPath(other, { n, workload, faults })],
        { kind: 'options-not-followed', message: got },
        expected,
        'Every run must use the n, workload and faults given in the options.',
      );
    }
    const missingSeeds = seeds.filter((seed) => !runs.some((run) => run.seed === seed));
    if (missingSeeds.length > 0) {
      const got = {
        kind: 'missing-seeds',
        message: `${seeds.length - missingSeeds.length} of ${seeds.length} seeds; no run with seed ${missingSeeds.join(', ')}`,
        details: { used: seeds.length - missingSeeds.length },
      };
      add(
        `seeds of ${stackNames[stack]}'s runs`,
        [stack, 'runs'],
        got,
        `a run for each seed: ${seeds.join(', ')}`,
        'A result from a single seed may be due to chance.',
      );
    }
  }
  const at = raft.runs.findIndex((run, i) => !isEqual(conditionsOf(run), conditionsOf(multiPaxos.runs[i])));
  if (at >= 0) {
    const because =
      'Both stacks must run under the same conditions. Otherwise the conditions could explain any difference.';
    add(
      'conditions of the two stacks',
      ['multi-paxos', 'runs', at],
      describeDifference(raft.runs[at], multiPaxos.runs[at]),
      'the same for both stacks, run by run',
      because,
    );
  } else if (raft.runs.length !== multiPaxos.runs.length) {
    const got = `${raft.runs.length} runs of Raft and ${multiPaxos.runs.length} of Multi-Paxos`;
    add(
      'conditions of the two stacks',
      ['multi-paxos', 'runs'],
      got,
      'the same number of runs for both stacks',
      'The stacks are compared run by run.',
    );
  }
  return problems;
}

/** Returns the spec without its `stack` field. */
function conditionsOf(run: RunSpec | undefined): unknown {
  if (!run) return undefined;
  const { stack: _stack, ...rest } = run;
  return rest;
}

function describeDifference(raft: RunSpec | undefined, multiPaxos: RunSpec | undefined): RowProblem | string {
  if (!raft || !multiPaxos) return 'a run of one stack has no matching run in the other stack';
  const [one, other] = [fieldsOf(raft), fieldsOf(multiPaxos)];
  const differing = Object.keys(one).filter((field) => !isEqual(one[field], other[field]));
  const parts = differing.map(
    (field) => `${field} ${canonicalText(one[field])} for Raft, ${canonicalText(other[field])} for Multi-Paxos`,
  );
  return {
    kind: 'unequal-conditions',
    message: parts.join('; '),
    details: { beyondSeed: differing.some((field) => field !== 'seed') },
  };
}

function fieldsOf({ n, seed, workload, faults, tuning }: RunSpec): Readonly<Record<string, unknown>> {
  return { n, seed, ...workload, ...faults, ...tuning };
}
