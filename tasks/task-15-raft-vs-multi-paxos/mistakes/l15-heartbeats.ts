import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the failed test cases of `kindOf`, the learner's message classifier. */
const classificationFailures = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ kind: 'result' }).filter(({ details: { call } }) => call === 'raft.kindOf' || call === 'multiPaxos.kindOf');

const treatsHeartbeatAsReplication = (evidence: Evidence): boolean =>
  classificationFailures(evidence).some(({ value, should }) => value === 'replication' && should === 'heartbeat');

/** Whether `kindOf` makes any error other than classifying a heartbeat as replication. */
const misclassifiesOtherMessages = (evidence: Evidence): boolean =>
  classificationFailures(evidence).some(({ value, should }) => value !== 'replication' || should !== 'heartbeat');

const isTrafficMetric = ({ details: { metric } }: WrongRow): boolean =>
  metric === 'steady.messagesPerCommand' || metric === 'steady.bytesPerCommand' || metric === 'change.messages';

/** Whether this counting error explains every wrong result of `measure`, and all of them err in its direction. */
function explainsWrongMetrics({ rows }: Evidence, error: string, direction: 'too-low' | 'too-high'): boolean {
  const wrongMetrics = rows({ kind: 'wrong-metric' });
  return (
    wrongMetrics.some(isTrafficMetric) &&
    wrongMetrics.every(
      ({ details: { countingErrors, isTooLow } }) =>
        isTooLow === (direction === 'too-low') && Array.isArray(countingErrors) && countingErrors.includes(error),
    )
  );
}

export const mistake: Mistake = {
  id: 'L15-HEARTBEATS',
  step: 1,
  title: 'heartbeats or resent messages count for one stack and not for the other',
  symptom:
    'One stack seems to need many more messages per command, especially when entries arrive slowly. The report ' +
    "counts an idle leader's heartbeats as part of the cost of entries.",
  why:
    'In Multi-Paxos, heartbeats have their own message type. In Raft, they are AppendEntries, like the messages ' +
    'that carry entries. If you classify by type, you separate heartbeats in only one stack.',
  fix: 'Keep heartbeats apart from the other messages, by the same rule for both stacks. An AppendEntries without entries is a heartbeat, and so is the reply to it.',
  hints: [
    'Let the clients wait ten seconds between two entries. For which of your two stacks does the number of messages per command grow?',
    "Raft's heartbeats are AppendEntries that carry no log entries (Raft §5.2). A fair comparison classifies the messages of both sides by the same rule.",
    'Classify by the request. It is a heartbeat if it carries no entries or snapshot, and asks for no vote, ' +
      'promise or missing entries. `requestHasEntries` from readMessage also works for a reply.',
  ],
  fixes: {
    measure:
      'Count each message by its kind, in the same way for both stacks. Heartbeats count only towards heartbeatsPerCommand. Count every other message each time it is sent, even if it is a repeat or gets lost.',
  },
  source: 'Raft §5.2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'kindOf classifies a heartbeat as replication',
      seen: treatsHeartbeatAsReplication,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'a message or byte count includes heartbeats',
      seen: (evidence) => explainsWrongMetrics(evidence, 'with-heartbeats', 'too-high'),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a message or byte count omits resent messages',
      seen: (evidence) => explainsWrongMetrics(evidence, 'without-resends', 'too-low'),
    },
    { kind: 'test', weight: -4, says: 'kindOf also misclassifies other messages', seen: misclassifiesOtherMessages },
  ],
};
