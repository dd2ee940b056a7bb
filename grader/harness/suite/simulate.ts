import { circumstancesOf, clientsOf } from '../cluster/circumstances.ts';
import { defaultCeilings } from '../cluster/cluster.ts';
import type { Birth, HeldNode, OpenNode } from '../cluster/held-node.ts';
import { replay } from '../cluster/replay.ts';
import type { ProtocolView, Scenario } from '../cluster/scenario.ts';
import type { Schedule } from '../cluster/schedule.ts';
import { hasFailed, runScenario, type Run, type SimulationOptions } from '../cluster/simulation.ts';
import type { Checker } from '../trace/checker.ts';
import type { TraceEvent } from '../trace/events.ts';
import { narrate, schedule } from '../telling/narrate.ts';
import { reachOf } from '../telling/reach.ts';
import type { Again } from './cause/trials.ts';
import { repeatRun } from './cause/repeat-run.ts';
import { CountedSeeds } from './counted-seeds.ts';
import { culpritsIn } from './culprits.ts';
import { failOver, traceOf } from './failed-run.ts';
import type { SuiteBinding } from './binding.ts';
import type { Holder, Instance } from './holder.ts';
import { checkersNamed, kitOf } from '../protocol/known.ts';
import type { Stage } from '../protocol/stage.ts';
import { NOT_IN_THE_STATE } from './not-in-the-state.ts';
import { TestFailure, type Session } from './session.ts';
import { calmRun, shrinkRun } from './shrink-run.ts';

export interface Simulated {
  readonly scenario: Scenario;
  readonly checkers: readonly string[];
  /** How many seeds, unless the command line says otherwise. */
  readonly seeds: number;
}

/** Of a test's runs, every so many are repeated with the servers in separate copies of the code. */
const REPEAT_EVERY = 10;
/** So many seeds are looked into where the failing run alone doesn't tell the function at fault. */
const ELSEWHERE = 4;
/** No code that sends what it has to has so many messages under way. */
const STORM_QUEUE = 1000;

/** Runs a scenario from many seeds; the first broken rule ends it. */
export function defineSimulate(session: Session) {
  return (simulated: Simulated): Promise<void> => runSeeds(session, simulated, () => undefined);
}

/** The same with one scenario after the other. */
export function defineSimulateAll(session: Session) {
  return async ({
    scenarios,
    ...simulated
  }: Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] }): Promise<void> => {
    for (const scenario of scenarios) await runSeeds(session, { ...simulated, scenario }, () => undefined);
  };
}

/** The same as `simulate`, and answers with the runs' traces: what happened, for code that judges it. */
export function defineTraces(session: Session) {
  return async function traces(simulated: Simulated): Promise<readonly (readonly TraceEvent[])[]> {
    const all: (readonly TraceEvent[])[] = [];
    await runSeeds(session, simulated, ({ trace }) => all.push(trace.events));
    return all;
  };
}

async function runSeeds(session: Session, simulated: Simulated, hear: (run: Run) => void): Promise<void> {
  const { scenario, seeds } = simulated;
  const { options } = session.binding;
  if (options.onlyScripts && !scenario.script?.length) return;
  const count = options.seeds ?? seeds;
  const { runs } = session;
  let done = 0;
  const holder = await session.holding([0, 1, 2]);
  holder.during = scenario.name;
  const simulation = new Seeds(simulated, session.binding, holder);
  const counted = new CountedSeeds(session, scenario.name, count);
  // Most code that fails does so at once, so the first runs are made alone and more at a time after them.
  for (
    let size = 1, batch = counted.take(size);
    batch.length > 0;
    size = Math.min(holder.width, 2 * size), batch = counted.take(size)
  ) {
    const results = await Promise.all(
      batch.map((seed) =>
        simulation.run(seed, !options.onlyScripts && (runs + seed - options.firstSeed) % REPEAT_EVERY === 0),
      ),
    );
    for (const { run, again } of results) {
      session.tell(run, { during: scenario.name, seed: run.seed }, 'whole');
      if (hasFailed(run) && (await simulation.excuses(run, counted))) continue;
      done++;
      if (hasFailed(run)) {
        const [shrunk, culprits] = options.untilFailure
          ? [null, []]
          : [await simulation.shrink(run), await simulation.culprits(run, count, counted.excused)];
        session.canRepeat(simulation.again(shrunk ?? run), simulation.elsewhere(run));
        await failOver(session, run, shrunk, {
          during: scenario.name,
          tags: scenario.tags,
          stage: stageOf(simulated, run.seed),
          culprits,
        });
      }
      if (again) session.seal(judgeRepetition(run, again, scenario));
      session.count(run.handled, reachOf(run.trace.events));
      session.alive(done, count);
      hear(run);
    }
  }
}

function stageOf({ scenario, checkers }: Simulated, seed: number): Stage {
  const { servers, clients = 0, adversaries = {}, clockRates = {}, start = {} } = scenario;
  return { seed, servers, clients, adversaries, clockRates, start, checkers };
}

/** One scenario under one holder's code, from any seed. */
class Seeds {
  readonly scenario: Scenario;
  readonly holder: Holder;
  readonly firstSeed: number;
  readonly #checkers: readonly Checker[];
  readonly #protocol: ProtocolView;

  constructor({ scenario, checkers }: Simulated, { part, options }: SuiteBinding, holder: Holder) {
    this.scenario = scenario;
    this.firstSeed = options.firstSeed;
    this.holder = holder;
    this.#checkers = checkersNamed(checkers);
    this.#protocol = kitOf(part).view;
  }

  /** A run, and its repetition if one is wanted and the run did not fail. */
  async run(seed: number, isRepeated: boolean): Promise<{ readonly run: Run; readonly again?: Run }> {
    const run = await this.#play(seed);
    if (!isRepeated || hasFailed(run)) return { run };
    return { run, again: await this.#play(seed, { open: this.#openApart, exchangeStates: true }) };
  }

  /** The same failure with as little around it as possible. */
  async shrink(run: Run): Promise<Run | null> {
    const { seed } = run;
    const { width } = this.holder;
    const shortest = await shrinkRun(run, { run: (steps) => this.#replay(run, steps, this.#open), width });
    return (
      shortest ??
      calmRun(run, circumstancesOf(this.scenario, seed), {
        run: (circumstances) => this.#play(seed, { circumstances }),
        width,
      })
    );
  }

  #replay({ seed, servers }: Run, steps: Schedule, open: OpenNode): Promise<Run> {
    const { start = {}, clockRates = {}, adversaries = {} } = this.scenario;
    return replay({
      seed,
      servers,
      clients: clientsOf(this.scenario),
      adversaries,
      clockRates,
      start,
      open,
      checkers: this.#checkers,
      schedule: steps,
    });
  }

  /** Plays a failing run as it was, for whoever tries what puts it right. */
  again(run: Run): Again {
    const { seed, circumstances, ceiling } = run;
    // Of a storm, the beginning is enough.
    const ceilings = ceiling?.ceiling === 'queue' ? { ...defaultCeilings, queue: STORM_QUEUE } : defaultCeilings;
    return repeatRun((open) =>
      circumstances ? this.#play(seed, { open, circumstances, ceilings }) : this.#replay(run, run.schedule, open),
    );
  }

  /** The whole scenario from this seed and a few others. */
  elsewhere({ seed }: Run): readonly Again[] {
    return Array.from({ length: ELSEWHERE }, (_, i) => repeatRun((open) => this.#play(seed + i, { open })));
  }

  /** Whether the scenario was at fault, and not the code: the reference does no better. */
  excuses({ seed }: Run, counted: CountedSeeds): Promise<boolean> {
    return counted.excuses(seed, (reference) => this.#play(seed, { open: (birth) => reference.openNode(0, birth) }));
  }

  /** In a capstone, whose part is at fault: with the reference in its place all runs go right. */
  culprits({ seed }: Run, count: number, excused: ReadonlySet<number>): Promise<readonly string[]> {
    const others = Array.from({ length: count }, (_, i) => this.firstSeed + i).filter(
      (other) => other !== seed && !excused.has(other),
    );
    const seeds = [seed, ...others];
    return culpritsIn(this.holder, (task) => this.#allGoRight(seeds, task));
  }

  async #allGoRight(seeds: readonly number[], swapped: string): Promise<boolean> {
    for (const seed of seeds)
      if (hasFailed(await this.#play(seed, { open: (birth) => this.holder.openNode(0, birth, swapped) }))) return false;
    return true;
  }

  #play(
    seed: number,
    how: Partial<Pick<SimulationOptions, 'open' | 'circumstances' | 'ceilings' | 'exchangeStates'>> = {},
  ): Promise<Run> {
    return runScenario({
      scenario: this.scenario,
      seed,
      open: this.#open,
      protocol: this.#protocol,
      checkers: this.#checkers,
      ...how,
    });
  }

  readonly #open = (birth: Birth): HeldNode | Promise<HeldNode> => this.holder.openNode(0, birth);

  /** Gives every server, and each of its lives, another copy of the code in turn, so that nothing kept outside the state is shared or survives. */
  readonly #openApart = (birth: Birth): HeldNode | Promise<HeldNode> =>
    this.holder.openNode(((Number(birth.node.slice(1)) + birth.life) % 3) as Instance, birth);
}

/** The same seed must give the same run, whichever copy of the code a server runs in. Returns its hash. */
function judgeRepetition(run: Run, again: Run, scenario: Scenario): string {
  if (run.trace.isLike(again.trace)) return run.trace.hash();
  const at = run.trace.events.findIndex((event, i) => narrateOne(event) !== narrateOne(again.trace.events[i]));
  throw new TestFailure('learner-error', {
    during: scenario.name,
    seed: run.seed,
    servers: run.servers.length,
    events: run.handled,
    summary: `With separate copies of the code and of the states, the same seed gives another run. ${NOT_IN_THE_STATE}`,
    finding: 'G-HIDDEN-STATE',
    ...(at >= 0 && { expected: narrateOne(run.trace.events[at]), got: narrateOne(again.trace.events[at]) }),
    schedule: schedule(run.trace.events.slice(0, at + 1), 12),
    trace: traceOf(run.trace.events.slice(0, at + 1)),
  });
}

function narrateOne(event: Run['trace']['events'][number] | undefined): string {
  return event ? `${event.at} ms ${event.kind} ${narrate(event).join('; ')}` : 'the run had ended';
}
