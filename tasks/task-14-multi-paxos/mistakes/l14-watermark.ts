import type { Evidence, Mistake } from '#mistake';

const otherBallotTest = 'takes nothing for chosen that was accepted under another ballot';

/**
 * Whether a follower, on learning that a slot is chosen, uses a value that it accepted under another ballot. `rows`
 * returns the failed test cases.
 */
const learnsStaleValue = ({ rows }: Evidence): boolean =>
  rows({ test: otherBallotTest, tag: 'other-value-accepted', kind: 'wrong-value-learned' }).length > 0;

/**
 * Whether a leader counts votes correctly, but its watermark ("chosen up to this slot") covers slots chosen under
 * another ballot.
 */
const announcesOtherBallotsSlots = ({ rows }: Evidence): boolean =>
  rows({ test: otherBallotTest, tag: 'chosen-elsewhere' }).length > 0 &&
  rows({ test: otherBallotTest, tag: 'counts-five-servers' }).length === 0;

export const mistake: Mistake = {
  id: 'L14-WATERMARK',
  title: '"chosen up to here" is taken to cover values accepted under other ballots',
  symptom:
    'A follower that was away executes a command that was never chosen. An old leader had asked it to accept that command, and then the new leader said that the slot is chosen.',
  why: 'The leader says that slots up to 7 are chosen, and this server has accepted something in each of them. It is tempting to put the two together. But the chosen value is the one that the leader’s ballot has proposed there.',
  fix: 'A follower uses the watermark only for slots in which it has accepted under the very ballot that the message carries. It learns the rest by catching up. A leader counts only slots below its fromSlot, and slots that a majority has accepted under its own ballot.',
  hints: [
    'This server accepted "a" in slot 5 under ballot 1. The leader of ballot 2 says that slot 5 is chosen. Is it "a"?',
    'A value is chosen when a majority has accepted it under one ballot. Two ballots may carry two values, and only one of them can be chosen (Paxos Made Simple §2.2, §2.3).',
    'In onDecide, compare the ballot of state.accepted[slot] with the message’s n, and learn the value only if they are the same. For the watermark that you send, count a slot by its votes under state.ballot.',
  ],
  source: 'Paxos Made Simple §2.2, §2.3',
  affects: ['onDecide', 'onAccepted', 'onHeartbeat'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a follower takes a value of another ballot for the chosen one',
      seen: learnsStaleValue,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a leader reports a slot as chosen that its own ballot has not chosen',
      seen: announcesOtherBallotsSlots,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'after a leader’s message, a server learned a value that it had accepted under another ballot',
      seen: ({ replicas }) => replicas.learnedOld.length > 0,
    },
  ],
};
