import { isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { ProtocolKit } from '../../../harness/protocol/kit.ts';
import type { Protocol } from '../../../harness/protocol/protocol.ts';
import { benchProgram } from '../../../harness/suite/bench-program.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import type { StateCopy } from '../../../harness/trace/events.ts';
import { nodeOf, fresh, type RingPart, type RingState, type Token } from './node.ts';

/**
 * A small protocol, for the test that a protocol is one folder: servers in a ring hand on a token, and at most one holds it.
 */

const durable = ['holds', 'turn'];

const ringKit: ProtocolKit = {
  tasks: { ring: 'task-77-token-ring' },
  partsWith: (part) => [part],
  programOf: ({ ring }) => nodeOf(ring as unknown as RingPart, durable),
  benchOf: (module, parts) =>
    benchProgram<RingState>(module, parts, { fresh, durable, contextOf: (_state, context) => context }),
  view: {
    leader: () => undefined,
    holds: () => true,
    isOf: () => false,
    lastRequest: null,
    explainLack: () => '',
    liveness: { id: 'LIVE', name: 'Progress', source: 'Le Lann 1977' },
  },
};

type Holders = readonly NodeId[];

/** At any time at most one server holds the token; on its way to the next one, nobody does. */
const oneHolder: Checker<Holders> = {
  id: 'ONE-TOKEN',
  name: 'One server holds the token',
  source: 'Le Lann 1977',
  start: [],
  step: (holders, event) => {
    if (event.kind === 'begin') return Object.keys(event.states).filter((id) => event.states[id]?.['holds'] === true);
    if (event.kind !== 'step') return holders;
    const others = holders.filter((id) => id !== event.node);
    if (event.after['holds'] !== true) return others;
    if (others.length === 0) return [event.node];
    return new Broken({
      summary: `${event.node} takes the token, and ${others.join(' and ')} holds it.`,
      nodes: [event.node, ...others],
    });
  },
};

const isToken = (message: unknown): message is Token => isRecord(message) && message['type'] === 'token';

const holds = (state: StateCopy): boolean => state['holds'] === true;

export const tokenRing = {
  name: 'Token ring',
  kits: [ringKit],
  checkers: { 'ONE-TOKEN': oneHolder },
  telling: {
    knows: (state) => 'holds' in state && 'turn' in state,
    lore: {
      toldFields: ['holds'],
      freeFields: [],
      disk: (state) => (holds(state) ? 'the token' : 'no token'),
      changes: ({ node, after, changed }) =>
        changed.includes('holds') ? [`${node} ${holds(after) ? 'has' : 'gives away'} the token`] : [],
      isTurningPoint: ({ changed }) => changed.includes('holds'),
      reached: ({ after, changed }) => (changed.includes('holds') && holds(after) ? ['tokens taken'] : []),
      message: (message) => (isToken(message) ? `token(turn ${message.turn})` : undefined),
    },
    look: {
      fields: ({ turn }) => ({ turn: String(turn) }),
      standing: (state, eraOf) => ({
        era: eraOf(`turn ${String(state['turn'])}`),
        role: holds(state) ? 'leads' : 'follows',
        text: holds(state) ? 'holds the token' : 'waits',
      }),
    },
    read: () => ({}),
  },
} satisfies Protocol;
