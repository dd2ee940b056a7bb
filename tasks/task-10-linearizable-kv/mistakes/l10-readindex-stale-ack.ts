import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READINDEX-STALE-ACK',
  title: 'a read counts answers that don’t show that this server still leads',
  symptom:
    'A leader checks that it leads before it reads, and still returns a stale value. The answers that it counted were given before the read came, or by servers that follow another leader by now.',
  why: 'An answer that arrives now looks like news of now. But it says what its sender knew when it answered, and that can be as old as the message that it answers.',
  fix: 'For a read, count only answers in the leader’s own term, to messages that left after the read had come. A read that comes during a round waits for the next one.',
  hints: [
    'An answer from S2 arrives one millisecond after the read. When did S2 send it, and what may S2 have done since?',
    'ReadIndex: the leader notes commitIndex, then sends a new round of heartbeats and waits until a majority has acknowledged it (thesis §6.4). “New” means begun after the read came. Then a server that acknowledges it in your term had not voted in a later term when the read came.',
    'Number the rounds. A read gets the number of the first round that begins after it came, and is answered when that round is confirmed. Count only answers whose term is the one in which you lead.',
  ],
  source: 'Thesis §6.4',
  affects: ['onRequest'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a read waited for answers, and was served though no majority had answered anything that was sent after it came',
      seen: ({ clients }) =>
        clients.reads.some(
          ({ isLogged, isAtOnce, isConfirmed, wasLeader }) => !isLogged && !isAtOnce && !(isConfirmed && wasLeader),
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'reads are answered without any round of messages',
      seen: ({ failed }) => failed('answers no read from one server’s memory alone'),
    },
  ],
};
