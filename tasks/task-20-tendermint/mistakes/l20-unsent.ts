import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-UNSENT',
  title: 'a validator doesn’t send its signed votes again after a restart, or no longer counts them itself',
  symptom:
    'A validator prevotes while it is cut off, crashes, and comes back. It rightly doesn’t vote a second time. But nobody has received its vote, and if one more validator is silent, all wait for ever.',
  why: 'The signed vote is on disk so that the validator signs no second one. It is easy to overlook that the others need it too, and may never have received it: in most runs they have.',
  fix: 'In onStart, take every message that state.signed holds for this height, store it like a received one, and broadcast it as it is.',
  hints: [
    'Your validator signed a prevote while its link was down. Now it is back from a crash, in step prevote. Who will ever get that vote? And is it still in your own log?',
    'A restarted validator goes through the messages that it had signed, and sends the very same ones again (CometBFT specification, write-ahead log). The others need votes of more than two thirds, for any value, before they even start a timer (Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 34 and 47).',
    'In onStart, before anything else: put each message in state.signed into your log of this height, and call ctx.broadcast(message). Don’t sign it again.',
  ],
  source: 'CometBFT specification, write-ahead log',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only what was signed before a restart gets lost; everything else works',
      seen: ({ failed, rows, tendermint }) =>
        failed('says again after a restart what may never have left') &&
        rows().length === 0 &&
        tendermint.contradictions.length === 0,
    },
  ],
};
