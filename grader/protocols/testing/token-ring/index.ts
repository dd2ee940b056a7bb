import { isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { Protocol } from '../../../harness/protocol/protocol.ts';
import { action } from '../../../harness/protocol/state-change.ts';
import { fixtureProgram } from '../../../harness/suite/fixture-program.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StateCopy } from '../../../harness/trace/events.ts';
import type { ProtocolTypes } from '../../../harness/trace/typed-events.ts';
import { defineFactory, safetyOnlyView } from '../../../harness/protocol/define.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { nodeOf, fresh, type RingPart, type RingState, type Token } from './node.ts';

/** The state fields that survive a crash. */
const durable = ['holds', 'turn'];

const ringFactory = defineFactory<{ readonly ring: RingPart }>({
  tasks: { ring: 'task-77-token-ring' },
  // A node consists of a single task module ("part").
  partsWith: (part) => [part],
  programOf: ({ ring }) => nodeOf(ring, durable),
  // Builds the single-node fixture for unit tests.
  benchOf: (module, parts) =>
    fixtureProgram<RingState>(module, parts, { fresh, durable, contextOf: (_state, context) => context }),
  view: safetyOnlyView,
});

interface RingTypes extends ProtocolTypes {
  readonly state: Readonly<RingState>;
}

type Holders = readonly NodeId[];

/** Checks that at most one server holds the token. No server holds it while it is in transit. */
const oneHolder = defineChecker<RingTypes, Holders>({
  id: 'ONE-TOKEN',
  name: 'One server holds the token',
  source: 'Le Lann 1977',
  initial: [],
  onBegin: (_holders, { states }) => Object.keys(states).filter((id) => states[id]?.holds),
  onStep(holders, { node, after }) {
    const others = holders.filter((id) => id !== node);
    if (!after.holds) return others;
    if (others.length === 0) return [node];
    return new Broken({
      summary: `${node} takes the token, and ${others.join(' and ')} holds it.`,
      nodes: [node, ...others],
    });
  },
});

const isToken = (message: unknown): message is Token => isRecord(message) && message['type'] === 'token';

const holds = (state: StateCopy): boolean => state['holds'] === true;

/** A minimal protocol for testing that a new protocol needs only its own folder. Servers pass a token around a ring. */
export const tokenRing = {
  name: 'Token ring',
  factories: [ringFactory],
  checkers: { 'ONE-TOKEN': oneHolder },
  presentation: {
    recognizes: (state) => 'holds' in state && 'turn' in state,
    adapter: {
      // The fields that `changes` reports.
      toldFields: ['holds'],
      // Fields to ignore when two solutions are compared.
      freeFields: [],
      disk: (state) => (holds(state) ? 'the token' : 'no token'),
      changes: ({ after, changed }) =>
        changed.includes('holds') ? [action(`${holds(after) ? 'has' : 'gives away'} the token`)] : [],
      isTurningPoint: ({ changed }) => changed.includes('holds'),
      reached: ({ after, changed }) => (changed.includes('holds') && holds(after) ? ['tokens taken'] : []),
      message: (message) => (isToken(message) ? `token(turn ${message.turn})` : undefined),
      fields: ({ turn }) => ({ turn: String(turn) }),
      // A node's status in the diagram. `era` selects its colour.
      standing: (state, eraOf) => ({
        era: eraOf(`turn ${String(state['turn'])}`),
        role: holds(state) ? 'leads' : 'follows',
        text: holds(state) ? 'holds the token' : 'waits',
      }),
    },
    observe: () => ({}),
  },
} satisfies Protocol;
