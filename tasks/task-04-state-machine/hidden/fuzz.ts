// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { canonicalText, checkFields, drawCluster, drawCounter, drawIndex, drawList, inSteps } from '#harness/suite';
import { plainProblem, property, raftCoreSpace, raftRounds, raftRules, simulate, swarm, wrong } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Random, Row, RowStep } from '#harness/suite';
import type { Command, Index, LogEntry, RaftState } from '#tasks/task-04-state-machine';
import { apply, get, set, type Step } from './calls.ts';
import { checkResult } from './checks.ts';
import { ModelStore } from './random-calls.ts';
import { backlogSimulation } from './scenarios.ts';
import { sizes } from './sizes.ts';

/** Builds a step that applies a command and then mutates the result, as a caller may do. */
function commandStep(index: Index, step: Step): RowStep {
  return {
    calls: [{ ...apply(index, step[0]), mutatesResult: true }],
    check: ({ result }) => checkResult(index, step, result),
  };
}

function outOfOrderStep(random: Random, nextIndex: Index, command: Command): RowStep {
  const index = random.pick([
    nextIndex + 1,
    nextIndex - 1,
    random.between(0, nextIndex - 1),
    nextIndex + drawCounter(random, 1),
  ]);
  return {
    calls: [{ ...apply(index, command), catchesError: true }],
    check: ({ result }) =>
      result === 'refused'
        ? undefined
        : plainProblem(
            `it accepted entry ${index}; expected an Error, because the next entry is ${nextIndex}`,
            wrong.result(),
          ),
  };
}

/**
 * Builds a step that requires equal digests exactly when the contents are equal. `contentsAt` maps the position of each
 * `digest` call to the expected contents at that call.
 */
function digestStep(contentsAt: ReadonlyMap<number, string>): RowStep {
  return {
    calls: [{ call: 'digest', on: 'machine', hasLargeInput: true }],
    check: ({ result, history }) => {
      if (typeof result !== 'string')
        return plainProblem(`it returned ${canonicalText(result)}; expected a string`, wrong.result());
      const contents = contentsAt.get(history.length - 1);
      const mismatch = [...contentsAt].find(
        ([at, other]) => at < history.length && (other === contents) !== (history[at]?.result === result),
      );
      if (!mismatch) return undefined;
      return mismatch[1] === contents
        ? plainProblem(
            `the digest differs from that of call ${mismatch[0] + 1}, although the commands since then must leave the same contents`,
            wrong.result(),
          )
        : plainProblem(
            `the digest equals that of call ${mismatch[0] + 1}, although the commands since then must change the contents`,
            wrong.result(),
          );
    },
  };
}

/** Builds a row of random commands and digests. The row first fills the state machine with `keyCount` keys. */
function drawMachineRow(random: Random, keyCount: number): Row {
  const model = new ModelStore(random);
  const steps: RowStep[] = [];
  const contentsAt = new Map<number, string>();
  let nextIndex = 1;
  const addCommands = (commands: readonly Command[]): void => {
    steps.push(...commands.map((command) => commandStep(nextIndex++, model.execute(command))));
  };
  const addDigest = (): void => {
    contentsAt.set(steps.length, canonicalText(model.contents));
    steps.push(digestStep(contentsAt));
  };
  addCommands(Array.from({ length: keyCount }, (_, i) => set(`k${i}`, i)));
  drawList(random, 24, () => {
    if (random.chance(0.7)) addDigest();
    if (random.chance(0.1)) steps.push(outOfOrderStep(random, nextIndex, model.drawCommand()));
    else addCommands(keyCount < 20 && random.chance(0.1) ? model.drawRebuild() : [model.drawCommand()]);
  });
  addDigest();
  if (random.chance(0.8)) addCommands([...model.contents.keys()].slice(0, 5).map(get));
  return {
    name: 'a mix of commands and digests; the caller mutates every result',
    state: {},
    ...inSteps(steps),
    because: 'Results and digests must depend only on the keys and values that the state machine currently holds.',
  };
}

/** Builds a step that commits the entries of `batch`. The last of them has the index `sets.commitIndex`. */
function commitStep(
  batch: readonly Step[],
  sets: Pick<RaftState, 'log' | 'commitIndex' | 'currentTerm' | 'role'>,
): RowStep {
  const { log, commitIndex } = sets;
  const indices = batch.map((_, i) => commitIndex - batch.length + 1 + i);
  return {
    calls: [{ call: 'applyCommitted', sets }],
    check: ({ state, effects }) => {
      const applied = effects.filter((effect) => effect.kind === 'apply');
      const stray = applied.find(({ index }, i) => index !== indices[i]);
      const reportFact = stray
        ? wrong.effect(stray, 'index')
        : wrong.missing('apply', { index: indices[applied.length] });
      const reason = `each entry up to commitIndex ${commitIndex} is applied once, in order`;
      return (
        checkFields(
          reportFact,
          { indices: applied.map(({ index }) => index) },
          { indices },
          reason,
          'the list of reported ',
        ) ??
        checkFields(wrong.state(), state, { lastApplied: commitIndex }, reason) ??
        checkFields(wrong.state(), state, { log, commitIndex }, 'applyCommitted only reads the log and commitIndex') ??
        applied
          .map(
            ({ index, entry, result }, i) =>
              checkFields(
                wrong.action('apply', { index }, 'entry'),
                entry,
                { ...log[index - 1] },
                'the reported entry must equal the log entry',
                `in the report of entry ${index}, `,
              ) ?? checkResult(index, batch[i] as Step, result, wrong.action('apply', { index }, 'result')),
          )
          .find(Boolean)
      );
    },
  };
}

/**
 * Builds a row with several rounds. Each round replaces the uncommitted entries, as a new leader may, and commits some
 * of the new entries.
 */
function drawLogRow(random: Random): Row {
  const { servers, self } = drawCluster(random, 2);
  const model = new ModelStore(random);
  const committed: LogEntry[] = [];
  let term = drawCounter(random);
  const drawRound = (): RowStep[] => {
    term += 2;
    const batch = drawList(random, 8, () => model.execute(model.drawCommand()));
    committed.push(...batch.map(([command]) => ({ term, command })));
    const log = [...committed, ...drawList(random, 2, () => ({ term, command: model.drawCommand() }))];
    const sets = { log, currentTerm: term + random.between(0, 1), role: random.pick(['follower', 'leader'] as const) };
    const secondBatch = batch.splice(batch.length - drawIndex(random, 0, batch.length));
    const first = commitStep(batch, { ...sets, commitIndex: committed.length - secondBatch.length });
    return secondBatch.length === 0
      ? [first]
      : [first, commitStep(secondBatch, { ...sets, commitIndex: committed.length })];
  };
  const rounds = [drawRound(), ...drawList(random, 3, drawRound)].flat();
  const keys = random.chance(0.8) ? [...model.contents.keys()] : [];
  const reads = [...keys, ...keys].map((key, i) => commandStep(committed.length + 1 + i, model.execute(get(key))));
  return {
    name: `${self} applies its log; the caller of applyCommand mutates every result`,
    self,
    servers,
    state: {},
    ...inSteps([...rounds, ...reads]),
    because: `Each committed entry is applied once, and only commands change the state machine. The committed commands are ${canonicalText(committed.map(({ command }) => command))}.`,
  };
}

const core: ConfigurationSpace = raftCoreSpace(['REPLIES', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'ANSWER']);

export const space: ConfigurationSpace = {
  ...core,
  faults: [...core.faults, 'slow-machine'],
  rounds: { ...raftRounds, holds: [...raftRounds.holds, 'execution'] },
  dimensions: {
    ...core.dimensions,
    machines: {
      'fast machines': {},
      'erratic machines': { machine: { workMsMin: 0, workMsMax: 40 }, stabilizes: true },
      'very slow machines': { machine: { workMsMin: 100, workMsMax: 600 }, stabilizes: true },
    },
    commands: {
      'mixed operations': (_, random) => {
        const model = new ModelStore(random);
        const commands = Array.from({ length: 30 }, () => model.execute(model.drawCommand())[0]);
        return { command: (count) => ({ command: commands[(count - 1) % commands.length] }) };
      },
    },
  },
};

const rule = raftRules.operations;
export const machineCalls: FuzzTarget = property({ rule, row: (random) => drawMachineRow(random, 0), weight: 40 });

export const manyKeys: FuzzTarget = property({
  rule,
  row: (random) => drawMachineRow(random, random.between(0, 300)),
  weight: 2,
});

export const committedLogs: FuzzTarget = property({ rule: raftRules.applying, row: drawLogRow, weight: 20 });

const backlogs: FuzzTarget = {
  weight: 1,
  check: (random) => simulate(backlogSimulation(random.pick([1, 20, 70, 130, 300, 1100]))),
};

export const targets: readonly FuzzTarget[] = [
  machineCalls,
  manyKeys,
  committedLogs,
  backlogs,
  { ...swarm(space, { converges: true, outlasts: true, sizes: [sizes] }), weight: 3 },
];
