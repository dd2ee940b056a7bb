import { isImmediateTimer, type OpenNode } from '../../harness/cluster/hosted-node.ts';
import type { NextStep } from '../../harness/cluster/next-steps.ts';
import { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { Choice, Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { manualRunNodes, openManualRun, initialSchedule } from '../../harness/protocol/manual-run.ts';
import type { ManualPlaySetup } from '../../harness/protocol/node-factory.ts';
import { shrinkList } from '../../harness/trace/shrink.ts';
import type { PuzzlePlan } from '../../grading/workbook/mutant-types.ts';

/**
 * The cluster of a puzzle, in which a player chooses steps by hand until deliberately buggy code violates the invariant
 * named by `breaks`.
 */
export interface PuzzleCluster extends Pick<PuzzlePlan, 'breaks' | 'setup'> {
  /** Name of the task module that contains the bug. */
  readonly part: string;
  /** Creates a node that runs the buggy code. */
  readonly open: OpenNode;
}

/**
 * Converts a schedule (a list of steps) from the model checker, in which disk writes are instant, into a manual one
 * with explicit write steps. Stops at the first step that a manual run doesn't offer.
 */
export async function toManualSchedule(
  { part, breaks, open }: PuzzleCluster,
  playSetup: ManualPlaySetup,
  schedule: Schedule,
): Promise<Schedule> {
  const nodes = manualRunNodes(part) ?? { servers: [], clients: [] };
  // Replay the original in parallel, with instant writes (`atOnce`), to learn which message each step delivers.
  const originalRun = await StepwiseRun.begin({
    ...playSetup,
    ...nodes,
    seed: 1,
    start: {},
    open,
    checkers: [],
    atOnce: { mayFire: () => true },
  });
  const run = await openManualRun(part, open, { checkers: [breaks] });
  await run.play(initialSchedule(part));
  const initialLength = run.run.schedule.length;
  for (const { node } of run.next()) await finishWork(run, node);
  let crashingNode: NodeId | undefined;
  for (const [i, step] of schedule.entries()) {
    const { choice } = step;
    if (choice.do === 'crash' && choice.afterEffects !== undefined) crashingNode = choice.node;
    else if (i >= initialLength) {
      const equivalent = findEquivalentStep(offeredSteps(run), choice, deliveredMessage(originalRun, choice));
      if (!equivalent) break;
      await run.play([equivalent.step]);
      // A node that crashes mid-step loses its pending effects, so its work is not finished.
      if (crashingNode === undefined) await finishWork(run, equivalent.node);
      else
        await run.play(
          run
            .next()
            .filter(({ node, step: next }) => node === crashingNode && next.choice.do === 'crash')
            .map(({ step: next }) => next),
        );
      crashingNode = undefined;
    }
    await originalRun.play([step]);
  }
  originalRun.close();
  run.close();
  return run.run.schedule;
}

/** Returns the steps and faults that a player can choose next. */
export function offeredSteps(run: StepwiseRun): readonly NextStep[] {
  return [...run.next(), ...run.faults()];
}

function deliveredMessage(run: StepwiseRun, choice: Choice): NextStep['envelope'] {
  return choice.do === 'deliver'
    ? offeredSteps(run).find(({ step }) => isEqual(step.choice, choice))?.envelope
    : undefined;
}

/**
 * Finds the offered step equivalent to `choice`. Deliveries are matched by content, because step ids differ between the
 * two runs.
 */
function findEquivalentStep(
  offered: readonly NextStep[],
  choice: Choice,
  envelope: NextStep['envelope'],
): NextStep | undefined {
  if (choice.do !== 'deliver') return offered.find(({ step }) => isEqual(step.choice, choice));
  const contents = ({ from, to, message, reply }: NonNullable<NextStep['envelope']>): unknown => [
    from,
    to,
    message,
    reply?.value,
  ];
  return (
    envelope &&
    offered.find(
      (option) =>
        option.step.choice.do === 'deliver' &&
        option.envelope &&
        isEqual(contents(option.envelope), contents(envelope)),
    )
  );
}

/** Completes a node's pending disk writes and state machine work. */
async function finishWork(run: StepwiseRun, node: NodeId): Promise<void> {
  const isWork = ({ do: action, ...choice }: Choice): boolean =>
    action === 'written' || (action === 'fire' && 'timer' in choice && isImmediateTimer(choice.timer));
  for (let next = run.next(); ; next = run.next()) {
    const work = next.find((option) => option.node === node && isWork(option.step.choice));
    if (!work) return;
    await run.play([work.step]);
  }
}

/** Minimizes the steps after `opening`, the puzzle's fixed first steps. Returns null if they violate no invariant. */
export async function shrinkSolution(
  { part, breaks, open }: PuzzleCluster,
  opening: Schedule,
  schedule: Schedule,
): Promise<Schedule | null> {
  const attempt = async (steps: Schedule): Promise<Schedule | null> => {
    const run = await openManualRun(part, open, { checkers: [breaks] });
    await run.play([...opening, ...steps]);
    run.close();
    return run.run.broken ? run.run.schedule.slice(opening.length) : null;
  };
  const unshrunk = await attempt(schedule.slice(opening.length));
  return (
    unshrunk &&
    shrinkList<ScheduleStep, Schedule | null>(unshrunk, {
      attempt,
      evaluate: (needed) => needed,
      isBudgetSpent: () => false,
      width: 1,
    })
  );
}

/**
 * Replays a schedule so that it gets the step ids and requests that a player's clicks would produce. Returns null if it
 * no longer violates the rule.
 */
export async function replayAsPlayer(
  { part, breaks, open }: PuzzleCluster,
  schedule: Schedule,
): Promise<Schedule | null> {
  const run = await openManualRun(part, open, { checkers: [breaks] });
  const start = initialSchedule(part);
  await run.play(start);
  const ids = new Map(start.map(({ id }) => [id, id]));
  for (const { id, choice } of schedule.slice(start.length)) {
    const equivalent = 'cause' in choice ? { ...choice, cause: ids.get(choice.cause) ?? 0 } : choice;
    const options = offeredSteps(run);
    const offered =
      options.find(({ step }) => isEqual(step.choice, equivalent)) ??
      options.find(({ step }) => choice.do === 'ask' && isSimilarRequest(step.choice, choice));
    if (!offered) break;
    ids.set(id, offered.step.id);
    await run.play([offered.step]);
  }
  run.close();
  return run.run.broken ? run.run.schedule : null;
}

/** Compares requests by client and type only, because their contents depend on their sequence number. */
function isSimilarRequest(choice: Choice, { node, message }: Extract<Choice, { do: 'ask' }>): boolean {
  const kindOf = (request: unknown): unknown => (isRecord(request) ? request['type'] : undefined);
  return choice.do === 'ask' && choice.node === node && kindOf(choice.message) === kindOf(message);
}
