import type { Scenario, ScriptStep } from '../../../harness/cluster/scenario.ts';
import type { Run } from '../../../harness/cluster/simulation.ts';
import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { emissionOf } from '../../../harness/trace/typed-events.ts';
import { replicasOf, type Attack, type AttackStep } from './parts.ts';
import { pbftMessages, invokes, put, requestOf } from '../script.ts';
import { isLive, isSafe, describeMisjudgment, type Sizes } from './quorum-properties.ts';
import { note, say, wait } from '../../../harness/suite/scenarios/script.ts';
import { plainProblem, type Problem } from '../../../harness/suite/problem.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';

/** An upper limit far above the length of any necessary attack. */
const STEPS_MAX = 1000;
/** Long enough to deliver all messages from correct nodes, but shorter than the client retry timeout. */
const DELIVERY_WAIT_MS = 300;

const kinds: readonly unknown[] = ['pre-prepare', 'prepare', 'commit'];

const operations = { x: put('k', 'x'), y: put('k', 'y') } as const;
/** Message builders for the two client requests that compete for sequence number 1. */
const contested = {
  x: pbftMessages(requestOf('C1', 1, operations.x)),
  y: pbftMessages(requestOf('C2', 1, operations.y)),
} as const;

/** Validates the result of `findAttack`. Returns a problem if it can't be run, or can't prove its claim. */
export function readAttack(claim: unknown, sizes: Sizes): Attack | Problem {
  const { n, f } = sizes;
  if (!isRecord(claim) || (claim['breaks'] !== 'agreement' && claim['breaks'] !== 'progress'))
    return plainProblem(`it returned ${canonicalText(claim)}, which is neither null nor an attack`, wrong.result());
  const { breaks, faulty, steps } = claim as Readonly<Record<string, unknown>> & Pick<Attack, 'breaks'>;
  const replicas = replicasOf(n);
  const isReplicaList = (value: unknown): value is readonly NodeId[] =>
    Array.isArray(value) && value.every((id) => replicas.includes(id as NodeId));
  if (!isReplicaList(faulty))
    return plainProblem(
      `its attack has \`faulty\` ${canonicalText(faulty)}; expected a list of ids from S1 to S${n}`,
      wrong.result('faulty'),
    );
  const faultyIds = [...new Set(faulty)];
  if (faultyIds.length > f)
    return plainProblem(
      `its attack makes ${faultyIds.join(', ')} faulty, but at most ${f} may be faulty`,
      wrong.result('faulty'),
    );
  if (breaks === 'progress' && faultyIds.includes('S1'))
    return plainProblem(
      'its attack on progress uses a faulty primary, which proves nothing: without view changes, a faulty primary can stop progress with any quorum size',
      wrong.result('faulty'),
    );
  // If the size is safe, a faulty primary wouldn't help either, and the replay reports the misjudged size.
  if (breaks === 'agreement' && !isSafe(sizes) && !faultyIds.includes('S1'))
    return plainProblem(
      'its attack on agreement does not make the primary, S1, faulty. Replicas accept a pre-prepare only from the primary, and a correct primary proposes only one request for number 1',
      wrong.result('faulty'),
    );
  if (!Array.isArray(steps) || steps.length > STEPS_MAX)
    return plainProblem(
      `its attack has ${Array.isArray(steps) ? `more than ${STEPS_MAX} steps` : `the steps ${canonicalText(steps)}`}; expected a list of at most ${STEPS_MAX} steps`,
      wrong.result('steps'),
    );
  const invalidIndex = (steps as readonly unknown[]).findIndex(
    (step) =>
      !isRecord(step) ||
      !kinds.includes(step['says']) ||
      (step['request'] !== 'x' && step['request'] !== 'y') ||
      !isReplicaList(step['to']),
  );
  if (invalidIndex >= 0)
    return plainProblem(
      `its attack has an invalid step: ${canonicalText(steps[invalidIndex])}`,
      wrong.result('steps', invalidIndex),
    );
  const stepByCorrectNode = (steps as readonly AttackStep[]).find(({ liar }) => !faultyIds.includes(liar));
  if (stepByCorrectNode)
    return plainProblem(
      `a step of its attack has \`liar\` ${canonicalText(stepByCorrectNode.liar)}, which is not one of the faulty replicas (${faultyIds.join(', ')})`,
      wrong.result('steps', steps.indexOf(stepByCorrectNode), 'liar'),
    );
  return { breaks, faulty: faultyIds, steps: steps as readonly AttackStep[] };
}

/**
 * Builds the scenario that replays an attack on task 17's PBFT nodes. The faulty replicas are puppets: they run no code
 * and send only the messages in `steps`.
 */
export function scenarioOf({ faulty, steps }: Pick<Attack, 'faulty' | 'steps'>, sizes: Sizes, name: string): Scenario {
  const injections = steps.flatMap(({ liar, says, request, to }): readonly ScriptStep[] => {
    const builders = contested[request];
    const message =
      says === 'pre-prepare'
        ? builders.prePrepare(liar)
        : says === 'prepare'
          ? builders.prepare(liar)
          : builders.commit(liar);
    return say(liar, to, message);
  });
  return {
    name,
    servers: sizes.n,
    clients: 2,
    f: sizes.f,
    adversaries: Object.fromEntries(faulty.map((id) => [id, { do: 'puppet' } as const])),
    start: configured(sizes),
    script: [
      invokes('C1', operations.x),
      invokes('C2', operations.y),
      wait(20),
      ...injections,
      wait(DELIVERY_WAIT_MS),
      note('all that was said has arrived'),
    ],
  };
}

/** Returns a scenario `start` that gives every PBFT node these sizes. */
export function configured({ n, f, quorum }: Sizes): NonNullable<Scenario['start']> {
  return Object.fromEntries([...replicasOf(n), 'C1', 'C2'].map((id) => [id, { config: { n, f, quorum } }]));
}

/** The property that an attack broke, if any. */
export type AttackOutcome = 'agreement' | 'progress' | 'none';

export function attackOutcomeOf({ broken, trace }: Run, { faulty }: Pick<Attack, 'faulty'>): AttackOutcome {
  if (broken) return 'agreement';
  const hasExecuted = trace.events
    .map(emissionOf)
    .some((emission) => emission?.effect.kind === 'apply' && !faulty.includes(emission.node));
  return hasExecuted ? 'none' : 'progress';
}

/** Checks the claim that no attack exists. Returns a problem if one does. */
export function checkNoAttack(sizes: Sizes): Problem | undefined {
  const { quorum } = sizes;
  if (!isSafe(sizes))
    return {
      kind: 'misjudged-quorums',
      message: `it finds no attack: it ${describeMisjudgment([quorum], 'safe')}`,
      details: {
        safe: [quorum],
      },
    };
  return isLive(sizes)
    ? undefined
    : {
        kind: 'misjudged-quorums',
        message: `it finds no attack: it ${describeMisjudgment([quorum], 'live')}`,
        details: {
          live: [quorum],
        },
      };
}

/** Returns a problem if the replay's outcome differs from the attack's claim. */
export function checkAttackOutcome({ breaks }: Attack, outcome: AttackOutcome, sizes: Sizes): Problem | undefined {
  if (breaks === outcome) return undefined;
  const replayed = {
    agreement: 'agreement is broken',
    progress: 'no request is executed',
    none: 'requests are executed and the correct replicas agree',
  }[outcome];
  const isSafeAndLive = isSafe(sizes) && isLive(sizes);
  const claimedProperty = breaks === 'agreement' ? 'unsafe' : 'not live';
  const conclusion = isSafeAndLive ? `, so it ${describeMisjudgment([sizes.quorum], claimedProperty)}` : '';
  return {
    kind: 'failed-attack',
    message: `it claims to break ${breaks}, but in the replay ${replayed}${conclusion}`,
    details: {
      breaks,
      isSafe: isSafe(sizes),
      isLive: isLive(sizes),
      ...(isSafeAndLive && { [claimedProperty]: [sizes.quorum] }),
    },
    wrong: isSafeAndLive ? wrong.result() : wrong.result(breaks === 'agreement' ? 'steps' : 'faulty'),
  };
}
