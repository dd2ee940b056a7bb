import type { Scenario } from '../../harness/cluster/scenario.ts';
import { hasFailed, runScenario, type Run } from '../../harness/cluster/simulation.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { schedule } from '../../harness/telling/narrate.ts';
import { reachOf } from '../../harness/telling/reach.ts';
import { CountedSeeds } from '../../harness/suite/counted-seeds.ts';
import { attempt, goals } from './lone-attack.ts';
import { failOver } from '../../harness/suite/failed-run.ts';
import { checkersNamed } from '../../harness/protocol/known.ts';
import { kitOfVictim } from './kit.ts';
import type { Holder } from '../../harness/suite/holder.ts';
import { TestFailure, type Session } from '../../harness/suite/session.ts';
import { mismatch, splitMessage } from '../../harness/suite/mismatch.ts';

/** Reference nodes, a faulty one among them in the shell that the code under test makes. */
export interface ToleranceCase {
  readonly scenario: Scenario;
  readonly rule: Rule;
  readonly seeds: number;
}

/** Scenarios under which a lie that is believed breaks this. */
export interface ViolationCase extends ToleranceCase {
  readonly breaks: keyof typeof goals;
}

/** What holds among PBFT's correct replicas whatever one of four does, and what nobody can do at all. */
const held = ['UNFORGED', 'NO-EQUIV', 'PREP-AGREE', 'BFT-AGREE', 'EXECUTION'];

/** To be called after each run that counts. */
function progressOver(session: Session, all: readonly ToleranceCase[]): () => void {
  const total = all.reduce((sum, { seeds }) => sum + (session.binding.options.seeds ?? seeds), 0);
  let done = 0;
  return () => session.alive(++done, total);
}

export function defineExpectViolation(session: Session) {
  /** Each of these must break what trusts; all that didn't are told. */
  return async function expectViolation(cases: readonly ViolationCase[]): Promise<void> {
    const holder = await session.holding([0]);
    const { seeds: more } = session.binding.options;
    const tellProgress = progressOver(session, cases);
    const failed: { readonly name: string; readonly got: string; readonly run: Run; readonly rule: Rule }[] = [];
    for (const { scenario, breaks, rule, seeds } of cases) {
      holder.during = scenario.name;
      const counted = new CountedSeeds(session, scenario.name, more ?? seeds);
      for (const seed of counted) {
        const { victim } = goals[breaks];
        const play = (by: Holder): Promise<Run> =>
          attempt({ scenario, goal: breaks, seed, stack: `${victim} in its own shell` }, (birth) =>
            by.openNode(0, birth),
          );
        const run = await play(holder);
        session.tell(run, { during: scenario.name, seed }, 'whole');
        session.count(run.handled, { ...reachOf(run.trace.events), ...(run.broken && { 'lies believed': 1 }) });
        // Its own code has failed.
        if (run.error && run.error.node in (scenario.adversaries ?? {}))
          session.blame(
            run.error.fault,
            { during: scenario.name, rule, seed, servers: run.servers.length },
            run.error.output,
          );
        const got = gotOf(run, breaks);
        if (got !== undefined && (await counted.excuses(seed, play, (again) => gotOf(again, breaks) !== undefined)))
          continue;
        tellProgress();
        if (got !== undefined) failed.push({ name: scenario.name, got, run, rule });
        else session.seal(run.trace.hash());
      }
    }
    const [first] = failed;
    if (!first) return;
    const { run, rule, name, got } = first;
    session.tell(run, { during: name, seed: run.seed }, 'shown');
    const rows = failed.map((one) => ({ name: one.name, ...splitMessage(one.got) }));
    throw new TestFailure('fail', {
      during: name,
      rule,
      summary: `The shell harms nobody: ${got}.`,
      rows,
      seed: run.seed,
      servers: run.servers.length,
      schedule: schedule(run.trace.events, 60),
    });
  };
}

function gotOf({ error, ceiling, broken }: Run, breaks: string): string | undefined {
  if (error)
    return mismatch('malformed-message', `${error.node} can’t read what it is told, and stops: ${error.fault.summary}`);
  if (ceiling) return 'the run never ends';
  return broken ? undefined : `nothing breaks: ${breaks} still holds among the correct nodes`;
}

export function defineExpectTolerance(session: Session) {
  /** None of these may break PBFT, nor do what nobody can. */
  return async function expectTolerance(cases: readonly ToleranceCase[]): Promise<void> {
    const holder = await session.holding([0]);
    const { options } = session.binding;
    const tellProgress = progressOver(session, cases);
    for (const { scenario, seeds } of cases) {
      holder.during = scenario.name;
      const counted = new CountedSeeds(session, scenario.name, options.seeds ?? seeds);
      for (const seed of counted) {
        const play = (by: Holder): Promise<Run> =>
          runScenario({
            scenario,
            seed,
            open: (birth) => by.openNode(0, { ...birth, stack: 'pbft in its own shell' }),
            protocol: kitOfVictim('pbft').view,
            checkers: checkersNamed(held),
          });
        const run = await play(holder);
        session.tell(run, { during: scenario.name, seed: run.seed }, 'whole');
        if (hasFailed(run) && (await counted.excuses(seed, play))) continue;
        tellProgress();
        if (hasFailed(run)) await failOver(session, run, null, { during: scenario.name, culprits: [] });
        session.count(run.handled, { ...reachOf(run.trace.events), 'runs of PBFT with a liar': 1 });
        session.seal(run.trace.hash());
      }
    }
  };
}
