import * as harness from '../../api/harness.ts';
import type { OpenRun } from '../../harness/cluster/replay.ts';
import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { hasFailed } from '../../harness/cluster/simulation.ts';
import { goOnByChance, openByHand, playByHand } from '../../harness/protocol/by-hand.ts';
import type { LoadedModule } from '../../harness/protocol/kit.ts';
import { kitOf } from '../../harness/protocol/known.ts';
import type { Stage } from '../../harness/protocol/stage.ts';
import { besideReference } from '../../harness/suite/cause/beside-reference.ts';
import { findCause } from '../../harness/suite/cause/find-cause.ts';
import { repeatRun } from '../../harness/suite/cause/repeat-run.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { holdOnTrial, RealmHolder } from '../../harness/suite/realm-holder.ts';
import type { EngineSetup } from '../../play/compile-play.ts';
import { positionIn, type Position } from '../../play/position.ts';
import '../../protocols/index.ts';

/** The learner's files by task: each is evaluated when it is called. */
type Yours = Readonly<Record<string, (harness: object) => LoadedModule>>;

export interface Asked {
  /** The protocol's usual unless given. */
  readonly stage?: Stage | undefined;
  readonly schedule: Schedule;
  /** So many steps more, by chance. */
  readonly more?: { readonly steps: number; readonly seed: number };
  /** Not where that leads, but what the reference would do there; of a run that has failed, the call at fault. */
  readonly isBesideReference?: true;
}

/** What comes back: that somebody hears; each step as it begins, with its place in the schedule, so that the page knows of one that never ends; and then where all of them have led. */
export type Said =
  | 'I hear'
  | { readonly begins: ScheduleStep; readonly place: number }
  | { readonly position: Position }
  | { readonly fault: string }
  | { readonly cause: Cause | null | undefined };

/** Runs the learner's code in a thread beside the page, and answers each schedule that comes from there. */
export function start(
  { task, part, exports }: EngineSetup,
  yours: Yours,
  references: Readonly<Record<string, LoadedModule>>,
): void {
  // Whatever the code throws as it is evaluated is the answer of whoever loads it.
  const load = (id: string): Promise<LoadedModule> =>
    Promise.resolve().then(() => yours[id]?.(harness) ?? references[id] ?? {});
  const own = Object.keys(yours).filter((id) => id !== task);
  const submission = {
    task,
    part,
    exports,
    submissionFile: '',
    submission: () => load(task),
    own: Object.fromEntries(own.map((id) => [id, { file: '', load: () => load(id) }])),
    references: Object.fromEntries(
      Object.entries(references).map(([id, reference]) => [id, () => Promise.resolve(reference)]),
    ),
  };
  const holder = new RealmHolder(submission);
  const onTrial = holdOnTrial(submission);
  const say = (said: Said): void => postMessage(said);
  let open: OpenRun | undefined;
  let openAt: Stage | undefined;

  /** Undefined where it can't be told, and null where the reference does the same. */
  const findBeside = async ({ schedule, stage }: Asked, isOver: boolean): Promise<Cause | null | undefined> => {
    if (!onTrial || (await onTrial.load(0))) return undefined;
    const again = repeatRun(async (open) => {
      say('I hear');
      return (await playByHand(part, schedule, open, stage)).run;
    });
    return isOver ? (await findCause(onTrial, again, kitOf(part)))?.cause : besideReference(onTrial, again);
  };

  const answer = async (asked: Asked): Promise<void> => {
    const { schedule, stage, more } = asked;
    say('I hear');
    if (asked.isBesideReference)
      return say({ cause: await findBeside(asked, open !== undefined && hasFailed(open.run)) });
    const fault = await holder.load(0);
    if (fault) return say({ fault: fault.summary });
    if (!isEqual(stage ?? null, openAt ?? null)) {
      open?.close();
      open = undefined;
      openAt = stage;
    }
    const played = open?.run.schedule ?? [];
    const parting = played.findIndex((step, place) => !isEqual(step, schedule[place]));
    // Only a way back, or another one, begins with fresh servers.
    if (!open || parting >= 0) {
      open?.close();
      open = await openByHand(part, (birth) => holder.openNode(0, birth), stage);
    }
    const run = open;
    for (let place = run.run.schedule.length; place < schedule.length; place++) {
      // What came back once will do so again: a sign of life now and then is enough.
      if (place >= parting) say({ begins: schedule[place] as ScheduleStep, place });
      else if (place % 100 === 0) say('I hear');
      await run.play(schedule.slice(place, place + 1));
    }
    if (more)
      await goOnByChance(run, randomFor(more.seed, 'goes on by itself'), more.steps, (step, place) =>
        say({ begins: step, place: schedule.length + place }),
      );
    say({ position: positionIn(run) });
  };
  self.addEventListener('message', ({ data }: MessageEvent<Asked>) => void answer(data));
}
