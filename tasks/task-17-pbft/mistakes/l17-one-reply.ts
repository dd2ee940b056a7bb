import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-ONE-REPLY',
  title: 'a client accepts a result with fewer than f + 1 matching replies',
  symptom:
    'A Byzantine replica replies first, and the client accepts its false result. Or the client counts duplicate replies, replies with different results, or replies to an older request.',
  why: 'In Raft and Paxos, one reply is enough. Here a single reply may be false, so the client needs matching replies from different replicas.',
  hints: [
    "Which replies has your client counted when it accepts a result? Must one of them be a correct replica's reply to this request, with this result?",
    'The client accepts a result after f + 1 validly signed replies from different replicas, all with the same timestamp and result (Castro & Liskov 1999, §4.1).',
    'Accept a result only when state.config.f + 1 different replicas have sent it, all with the timestamp of the pending request. Up to f replicas may agree on a false result.',
  ],
  source: 'Castro & Liskov 1999, §4.1',
  step: 5,
  affects: ['onReply'],
};
