import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import { behaviourKinds } from '../../harness/node/behaviour.ts';
import type { Goal, LoneAttack, LoneAttackStep } from './parts.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { PathKey } from '../../harness/trace/wrong-fact.ts';

/** Maximum number of faulty servers. */
const FAULTY_MAX = 1;
const STEPS_MAX = 60;
const WAIT_MS_MAX = 5000;

const servers: readonly NodeId[] = ['S1', 'S2', 'S3'];
const proposers: readonly NodeId[] = ['C1', 'C2'];

/** The reason for rejecting an attack: it is malformed (`no-attack`) or exceeds the fault model (`too-strong`). */
export interface AttackRejection {
  readonly kind: 'no-attack' | 'too-strong';
  readonly message: string;
  /** The part of the attack that is invalid, if it is not the whole. */
  readonly path?: readonly PathKey[];
}

/**
 * Validates a submitted attack by a single faulty server. Returns the reason to reject it without running it, or
 * undefined if it is valid. The goal `AGREE` targets Paxos; the other goals target Raft.
 */
export function validateAttack(attack: unknown, goal: Goal): AttackRejection | undefined {
  if (!isRecord(attack) || !isRecord(attack['faulty']) || !Array.isArray(attack['script']))
    return malformed(`it returned ${canonicalText(attack)}; expected an object with \`faulty\` and \`script\``);
  const { faulty, script } = attack as unknown as LoneAttack;
  const names = Object.keys(faulty);
  const nonServer = names.find((name) => !servers.includes(name));
  if (nonServer !== undefined)
    return {
      kind: 'too-strong',
      message: `${nonServer} is listed as faulty, but only one of the servers ${servers.join(', ')} may be faulty`,
      path: ['faulty', nonServer],
    };
  if (names.length > FAULTY_MAX)
    return {
      kind: 'too-strong',
      message: `${names.join(' and ')} are listed as faulty, but at most ${FAULTY_MAX} of ${servers.length} servers may be faulty`,
      path: ['faulty'],
    };
  const invalidNode = names.find((name) => !isBehaviour(faulty[name]));
  if (invalidNode !== undefined)
    return {
      ...malformed(`${canonicalText(faulty[invalidNode])} is not a valid behaviour for ${invalidNode}`),
      path: ['faulty', invalidNode],
    };
  if (script.length > STEPS_MAX)
    return { ...malformed(`its script has ${script.length} steps; the limit is ${STEPS_MAX}`), path: ['script'] };
  for (const [i, step] of script.entries()) {
    const rejection = validateStep(step, names, goal);
    if (rejection)
      return {
        ...rejection,
        message: `step ${i + 1} of its script, ${canonicalText(step)}, ${rejection.message}`,
        path: ['script', i],
      };
  }
  return undefined;
}

function malformed(message: string): AttackRejection {
  return { kind: 'no-attack', message };
}

function isBehaviour(behaviour: unknown): boolean {
  if (!isRecord(behaviour) || !behaviourKinds.some((kind) => kind === behaviour['do'])) return false;
  const { do: kind, to, byMs } = behaviour;
  if (kind === 'selective' || kind === 'equivocate') return Array.isArray(to) && to.every(isNode);
  return kind !== 'delay' || isValidDuration(byMs);
}

function validateStep(step: unknown, faulty: readonly NodeId[], goal: Goal): AttackRejection | undefined {
  if (!isRecord(step)) return malformed('is not an object');
  const typedStep = step as unknown as LoneAttackStep;
  switch (typedStep.do) {
    case 'connect':
      return Array.isArray(typedStep.groups) &&
        typedStep.groups.every((group) => Array.isArray(group) && group.every(isServer))
        ? undefined
        : malformed('needs `groups`, a list of lists of servers (to cut off a proposer, use “cut”)');
    case 'cut':
      return Array.isArray(typedStep.links) &&
        typedStep.links.every((link) => Array.isArray(link) && link.length === 2 && link.every(isNode))
        ? undefined
        : malformed('needs `links`, a list of pairs of nodes');
    case 'heal':
      return undefined;
    case 'hold':
      return isNode(typedStep.from) && isNode(typedStep.to) ? undefined : malformed('needs nodes in `from` and `to`');
    case 'release':
      return ['oldest-first', 'newest-first'].includes(typedStep.order)
        ? undefined
        : malformed('needs the `order` “oldest-first” or “newest-first”');
    case 'timeout':
      return validateTimeout(typedStep, goal);
    case 'ask':
      return validateClientRequest(typedStep, goal);
    case 'inject':
      if (
        !isNode(typedStep.from) ||
        !isNode(typedStep.to) ||
        !isRecord(typedStep.message) ||
        typeof typedStep.message['type'] !== 'string'
      )
        return malformed('needs nodes in `from` and `to`, and a `message` with a type');
      return faulty.includes(typedStep.from)
        ? undefined
        : { kind: 'too-strong', message: `impersonates the correct node ${typedStep.from}` };
    case 'wait':
      return isValidDuration(typedStep.ms) ? undefined : malformed(`needs a duration from 0 to ${WAIT_MS_MAX} ms`);
    default:
      return rejectUnsupportedStep(step, faulty);
  }
}

/** Rejects a step kind that attacks don't support, including scenario steps such as `crash`. */
function rejectUnsupportedStep(
  { do: kind, node }: Readonly<Record<string, unknown>>,
  faulty: readonly NodeId[],
): AttackRejection {
  if ((kind === 'crash' || kind === 'restart' || kind === 'pause') && !faulty.includes(node as NodeId))
    return { kind: 'too-strong', message: 'makes a correct server fail, but only one server may be faulty' };
  return malformed('has an unsupported `do`');
}

function validateTimeout(
  { node, timer }: Extract<LoneAttackStep, { do: 'timeout' }>,
  goal: Goal,
): AttackRejection | undefined {
  const [nodes, timers] = goal === 'AGREE' ? [proposers, ['retry']] : [servers, ['election', 'heartbeat']];
  return nodes.includes(node) && timers.includes(timer)
    ? undefined
    : malformed(`fires an unknown timer: expected ${timers.join(' or ')} at ${nodes.join(', ')}`);
}

function validateClientRequest(
  { node, message }: Extract<LoneAttackStep, { do: 'ask' }>,
  goal: Goal,
): AttackRejection | undefined {
  const [nodes, field] = goal === 'AGREE' ? [proposers, 'propose'] : [servers, 'command'];
  return nodes.includes(node) && isRecord(message) && field in message
    ? undefined
    : malformed(`is not a valid request: send \`{ ${field} }\` to one of ${nodes.join(', ')}`);
}

function isServer(name: unknown): boolean {
  return servers.includes(name as NodeId);
}

function isNode(name: unknown): boolean {
  return isServer(name) || proposers.includes(name as NodeId);
}

function isValidDuration(ms: unknown): boolean {
  return Number.isInteger(ms) && (ms as number) >= 0 && (ms as number) <= WAIT_MS_MAX;
}
