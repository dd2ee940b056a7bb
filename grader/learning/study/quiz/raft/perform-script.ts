import type { OpenNode } from '../../../../harness/cluster/hosted-node.ts';
import type { NextStep } from '../../../../harness/cluster/next-steps.ts';
import type { StepwiseRun } from '../../../../harness/cluster/replay.ts';
import type { Choice } from '../../../../harness/cluster/schedule.ts';
import type { Run } from '../../../../harness/cluster/simulation.ts';
import type { NodeId } from '../../../../harness/node/node.ts';
import { initialSchedule, openManualRun } from '../../../../harness/protocol/manual-run.ts';
import { serverName, type RaftScript, type TermScript } from './model.ts';

/** Raft up to task 5, whose leaders append no no-op. */
export const SCRIPT_PART = 'election';

export interface PerformedScript {
  readonly run: Run;
  /** The virtual time after which `firstShownTerm` begins. */
  readonly shownAfterMs: number;
}

/** Makes real Raft nodes follow the script, by choosing timeouts and deliveries. Throws if they can't. */
export async function performScript(script: RaftScript, open: OpenNode): Promise<PerformedScript> {
  const runSetup = { servers: script.serverCount, atOnce: { timers: [] } };
  const run = await openManualRun(SCRIPT_PART, open, runSetup);
  const currentTerms = new Map<number, number>();
  let shownAfterMs = 0;
  try {
    await run.play(initialSchedule(SCRIPT_PART, runSetup));
    for (const [i, termScript] of script.terms.entries()) {
      const { leader, voters, rounds } = termScript;
      const term = i + 1;
      if (term === script.firstShownTerm) shownAfterMs = run.now();
      await performTerm(run, termScript, term - (currentTerms.get(leader) ?? 0));
      for (const server of [leader, ...voters, ...rounds.flatMap(({ followers }) => followers)])
        currentTerms.set(server, term);
      if (term === script.terms.length) break;
      await takeStep(run, serverName(leader), 'crash');
      await takeStep(run, serverName(leader), 'restart');
    }
    return { run: run.run, shownAfterMs };
  } finally {
    run.close();
  }
}

/** A candidate that has missed some terms needs several timeouts to reach a new one. */
async function performTerm(
  run: StepwiseRun,
  { leader, voters, rounds }: TermScript,
  timeoutCount: number,
): Promise<void> {
  const node = serverName(leader);
  for (let i = 0; i < timeoutCount; i++) await takeStep(run, node, 'fire', 'election');
  await exchange(run, 'RequestVote', [leader, ...voters]);
  for (const { entryCount, followers } of rounds) {
    for (let i = 0; i < entryCount; i++) await takeStep(run, node, 'ask');
    if (followers.length === 0) continue;
    if (entryCount === 0) await takeStep(run, node, 'fire', 'heartbeat');
    await exchange(run, 'AppendEntries', [leader, ...followers]);
  }
}

async function takeStep(run: StepwiseRun, node: NodeId, action: Choice['do'], timer?: string): Promise<void> {
  const next = run
    .next()
    .find(
      ({ node: actor, step: { choice } }) =>
        actor === node && choice.do === action && (choice.do !== 'fire' || choice.timer === timer),
    );
  if (!next) throw new Error(`${node} can't take the script's step "${action}".`);
  await run.play([next.step]);
}

/** Delivers the last step's messages of this type among the servers, and the replies and retries that follow. */
async function exchange(run: StepwiseRun, type: string, servers: readonly number[]): Promise<void> {
  const firstCause = run.run.schedule.at(-1)?.id ?? 0;
  const receivers = servers.map(serverName);
  const isWanted = ({ envelope }: NextStep): boolean =>
    envelope?.message.type === type && envelope.name.cause >= firstCause && receivers.includes(envelope.to);
  for (let next = run.next().find(isWanted); next; next = run.next().find(isWanted)) await run.play([next.step]);
}
