import { short } from '../../harness/kernel/short.ts';
import { seen, type Look } from '../../harness/protocol/look.ts';
import { digest } from '../../harness/signing/digest.ts';
import { isTendermintMessage } from './messages.ts';
import { proposerOf } from './reading.ts';
import type { ValidatorState } from './state.ts';

export const tendermintLook: Look = {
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
    } = state as unknown as Partial<ValidatorState>;
    const valueIn = (value: unknown, since: number): string =>
      since === -1 ? '–' : `${short(value)} (round ${since})`;
    return {
      height: seen(height),
      round: seen(round),
      step,
      locked: valueIn(lockedValue, lockedRound),
      valid: valueIn(validValue, validRound),
      decided:
        decisions &&
        (Object.entries(decisions)
          .map(([at, value]) => `${at}: ${short(value)}`)
          .join(', ') ||
          undefined),
    };
  },
  standing: ({ height, round, config }, eraOf, node) => {
    const { powers } = (config ?? {}) as { readonly powers?: Readonly<Record<string, number>> };
    if (typeof height !== 'number' || typeof round !== 'number' || powers === undefined) return undefined;
    const place = `height ${height}, round ${round}`;
    const isProposer = node === proposerOf(height, round, Object.keys(powers));
    return {
      era: eraOf(place),
      role: isProposer ? 'leads' : 'follows',
      text: isProposer ? `proposer, ${place}` : place,
    };
  },
  explains: (message) =>
    isTendermintMessage(message) && message.type === 'proposal'
      ? [digest(message.value), short(message.value)]
      : undefined,
  label: (message, nameOf) => {
    if (message.type === 'gossip') return message.type;
    if (!isTendermintMessage(message)) return undefined;
    return `${message.type} r${message.round}: ${message.type === 'proposal' ? short(message.value) : nameOf(message.id)}`;
  },
  vote: (message, nameOf) => {
    if (!isTendermintMessage(message) || message.type === 'proposal') return undefined;
    return { place: `${message.type}s ${message.round}`, value: nameOf(message.id), voter: message.signer };
  },
};
