import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { digest } from '../../harness/signing/digest.ts';
import { isTendermintMessage } from './messages.ts';
import { proposerOf } from './accessors.ts';
import type { ValidatorState } from './state.ts';
import { isGossipRequest, type LongRunConfig } from './gossip.ts';

/** Labels Tendermint validators and messages in diagrams. */
export const tendermintDiagram: DiagramAdapter = {
  fields: (state) => {
    const {
      height,
      round,
      step,
      lockedValue,
      lockedRound = -1,
      validValue,
      validRound = -1,
      decisions,
    } = state as Partial<ValidatorState>;
    const { isLongRun } = (state['config'] ?? {}) as Partial<LongRunConfig>;
    const formatValue = (value: unknown, since: number): string =>
      since === -1 ? '–' : `${inlineValue(value)} (round ${since})`;
    return {
      height: formatIfDefined(height),
      round: formatIfDefined(round),
      step,
      locked: formatValue(lockedValue, lockedRound),
      valid: formatValue(validValue, validRound),
      decided:
        decisions &&
        (Object.entries(decisions)
          .slice(isLongRun ? -1 : 0)
          .map(([at, value]) => `${at}: ${inlineValue(value)}`)
          .join(', ') ||
          undefined),
    };
  },
  // The validator's current round and its role in it. `eraOf` numbers the rounds, so that each gets a colour.
  standing: ({ height, round, config }, eraOf, node) => {
    const { powers } = (config ?? {}) as { readonly powers?: Readonly<Record<string, number>> };
    if (typeof height !== 'number' || typeof round !== 'number' || powers === undefined) return undefined;
    const roundLabel = `height ${height}, round ${round}`;
    const isProposer = node === proposerOf(height, round, Object.keys(powers));
    return {
      era: eraOf(roundLabel),
      role: isProposer ? 'leads' : 'follows',
      text: isProposer ? `proposer, ${roundLabel}` : roundLabel,
    };
  },
  // A proposal reveals the value behind a digest, which gives the digest a readable name.
  explains: (message) =>
    isTendermintMessage(message) && message.type === 'proposal'
      ? [digest(message.value), inlineValue(message.value)]
      : undefined,
  label: (message, nameOf) => {
    if (isGossipRequest(message)) return message.type;
    if (!isTendermintMessage(message)) return undefined;
    return `${message.type} r${message.round}: ${message.type === 'proposal' ? inlineValue(message.value) : nameOf(message.id)}`;
  },
  // Extracts a vote, which the diagram tallies under the label `place`.
  vote: (message, nameOf) => {
    if (!isTendermintMessage(message) || message.type === 'proposal') return undefined;
    const place = `${message.type}s, round ${message.round}${message.height === 1 ? '' : `, height ${message.height}`}`;
    return { place, value: nameOf(message.id), voter: message.signer };
  },
  summary: (state, eraOf, node) => {
    const note = state['height'] === 1 ? undefined : `height ${inlineValue(state['height'])}`;
    const { locked, decided = '–' } = tendermintDiagram.fields(state, eraOf);
    const isProposer = tendermintDiagram.standing(state, eraOf, node)?.role === 'leads';
    return {
      role: isProposer ? 'proposer' : 'validator',
      tallyLegend: 'A quorum has more than two thirds of the voting power.',
      columns: { locked, decided },
      keyNote: note,
      note,
    };
  },
  outcomes: ({ after, changed }) => {
    const { round, lockedRound, lockedValue } = after as Partial<ValidatorState>;
    const isLocking = changed.includes('lockedRound') && lockedRound !== -1;
    return [
      ...(isLocking ? [`locks ${inlineValue(lockedValue)} in round ${inlineValue(lockedRound)}`] : []),
      ...(changed.includes('height') ? [`then starts height ${inlineValue(after['height'])}`] : []),
      ...(changed.includes('lockedRound') && !isLocking && !changed.includes('height') ? ['gives up its lock'] : []),
      ...(changed.includes('round') && !changed.includes('height') ? [`starts round ${inlineValue(round)}`] : []),
    ];
  },
  token: (message, nameOf) => {
    if (isGossipRequest(message)) return { kind: 'heartbeat', text: message.type };
    if (!isTendermintMessage(message)) return undefined;
    if (message.type === 'proposal') return { kind: 'value', text: `proposal ${nameOf(digest(message.value))}` };
    return { kind: message.id === null ? 'refusal' : 'signal', text: `${message.type} ${nameOf(message.id)}` };
  },
  replyToken: (request) => (isGossipRequest(request) ? { kind: 'heartbeat', text: 'missed messages' } : undefined),
};
