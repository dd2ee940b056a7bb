import { isPrompt, type OpenNode } from '../harness/cluster/held-node.ts';
import type { NextStep } from '../harness/cluster/next-steps.ts';
import { OpenRun } from '../harness/cluster/replay.ts';
import type { Choice, Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import type { NodeId } from '../harness/node/node.ts';
import { nodesByHand, openByHand, openingOf } from '../harness/protocol/by-hand.ts';
import type { HandPlay } from '../harness/protocol/kit.ts';
import { shrinkList } from '../harness/trace/shrink.ts';
import type { PuzzlePlan } from './mutant.ts';

/** A cluster with a mistake in it, and the rule that this is to break. */
export interface Breakable extends Pick<PuzzlePlan, 'breaks' | 'setup'> {
  readonly part: string;
  readonly open: OpenNode;
}

/** What exploration has found, with writes that take their time; as far as that is possible. */
export async function playedByHand(
  { part, breaks, open }: Breakable,
  play: HandPlay,
  schedule: Schedule,
): Promise<Schedule> {
  const nodes = nodesByHand(part) ?? { servers: [], clients: [] };
  const model = await OpenRun.begin({
    ...play,
    ...nodes,
    seed: 1,
    start: {},
    open,
    checkers: [],
    atOnce: { mayFire: () => true },
  });
  const run = await openByHand(part, open, { checkers: [breaks] });
  await run.play(openingOf(part));
  const begun = run.run.schedule.length;
  for (const { node } of run.next()) await finishWork(run, node);
  let cutShort: NodeId | undefined;
  for (const [i, step] of schedule.entries()) {
    const { choice } = step;
    if (choice.do === 'crash' && choice.afterEffects !== undefined) cutShort = choice.node;
    else if (i >= begun) {
      const same = offeredLike(offeredBy(run), choice, parcelIn(model, choice));
      if (!same) break;
      await run.play([same.step]);
      // What had not left by then never does.
      if (cutShort === undefined) await finishWork(run, same.node);
      else
        await run.play(
          run
            .next()
            .filter(({ node, step: next }) => node === cutShort && next.choice.do === 'crash')
            .map(({ step: next }) => next),
        );
      cutShort = undefined;
    }
    await model.play([step]);
  }
  model.close();
  run.close();
  return run.run.schedule;
}

/** Whatever a player may choose. */
export function offeredBy(run: OpenRun): readonly NextStep[] {
  return [...run.next(), ...run.faults()];
}

function parcelIn(run: OpenRun, choice: Choice): NextStep['parcel'] {
  return choice.do === 'deliver' ? offeredBy(run).find(({ step }) => isEqual(step.choice, choice))?.parcel : undefined;
}

/** A message is known by what it says, since steps have other numbers here. */
function offeredLike(offered: readonly NextStep[], choice: Choice, parcel: NextStep['parcel']): NextStep | undefined {
  if (choice.do !== 'deliver') return offered.find(({ step }) => isEqual(step.choice, choice));
  const contents = ({ from, to, message, reply }: NonNullable<NextStep['parcel']>): unknown => [
    from,
    to,
    message,
    reply?.value,
  ];
  return (
    parcel &&
    offered.find(
      (one) => one.step.choice.do === 'deliver' && one.parcel && isEqual(contents(one.parcel), contents(parcel)),
    )
  );
}

/** Its writes reach the disk, and its machine does what it has to do. */
async function finishWork(run: OpenRun, node: NodeId): Promise<void> {
  const isWork = ({ do: what, ...choice }: Choice): boolean =>
    what === 'written' || (what === 'fire' && 'timer' in choice && isPrompt(choice.timer));
  for (let next = run.next(); ; next = run.next()) {
    const work = next.find((one) => one.node === node && isWork(one.step.choice));
    if (!work) return;
    await run.play([work.step]);
  }
}

/** The steps after the opening, without whatever can be left out; null where they don't break the rule. */
export async function shortened(
  { part, breaks, open }: Breakable,
  opening: Schedule,
  schedule: Schedule,
): Promise<Schedule | null> {
  const attempt = async (steps: Schedule): Promise<Schedule | null> => {
    const run = await openByHand(part, open, { checkers: [breaks] });
    await run.play([...opening, ...steps]);
    run.close();
    return run.run.broken ? run.run.schedule.slice(opening.length) : null;
  };
  const whole = await attempt(schedule.slice(opening.length));
  return (
    whole &&
    shrinkList<ScheduleStep, Schedule | null>(whole, {
      attempt,
      judge: (needed) => needed,
      isSpent: () => false,
      width: 1,
    })
  );
}

/** With the numbers, and the requests, that a player's clicks would give it; null where that doesn't break the rule any more. */
export async function asClicked({ part, breaks, open }: Breakable, schedule: Schedule): Promise<Schedule | null> {
  const run = await openByHand(part, open, { checkers: [breaks] });
  const start = openingOf(part);
  await run.play(start);
  const ids = new Map(start.map(({ id }) => [id, id]));
  for (const { id, choice } of schedule.slice(start.length)) {
    const same = 'cause' in choice ? { ...choice, cause: ids.get(choice.cause) ?? 0 } : choice;
    const offered = offeredBy(run).find(
      ({ step }) => isEqual(step.choice, same) || (choice.do === 'ask' && isAlike(step.choice, choice)),
    );
    if (!offered) break;
    ids.set(id, offered.step.id);
    await run.play([offered.step]);
  }
  run.close();
  return run.run.broken ? run.run.schedule : null;
}

/** Requests are numbered too: one is like another where the same client wants the same kind of thing. */
function isAlike(choice: Choice, { node, message }: Extract<Choice, { do: 'ask' }>): boolean {
  const kindOf = (request: unknown): unknown => (isRecord(request) ? request['type'] : undefined);
  return choice.do === 'ask' && choice.node === node && kindOf(choice.message) === kindOf(message);
}
