import { encode, type Json } from '../harness/kernel/json.ts';
import type { NodeEvent } from '../harness/node/node.ts';
import { freshRaftState, type RaftState } from '../protocols/raft/state.ts';
import type { StateCopy, TraceEvent } from '../harness/trace/events.ts';
import { changedFields } from '../harness/trace/trace.ts';

/** Markup and control characters that pages and terminals must escape. */
export const hostileText =
  '</script><script>document.title = "owned"</script><img src=x onerror=alert(1)> \u202e\u001b[31m <!--';

const voteRequest = { type: 'RequestVote', term: 1, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };
const voteReply = { term: 1, voteGranted: true };

/** A Raft election: S2 votes for S1, and the request to S3 is lost. S1 becomes leader and prints `hostileText`. */
export function exampleRun(): readonly TraceEvent[] {
  const states = new Map<string, StateCopy>(['S1', 'S2', 'S3'].map((id) => [id, { ...freshRaftState() }]));
  const step = (
    at: number,
    node: string,
    event: NodeEvent,
    changes: Partial<RaftState>,
    output: readonly string[] = [],
  ): TraceEvent => {
    const before = states.get(node) as StateCopy;
    const after = { ...before, ...changes };
    states.set(node, after);
    return { kind: 'step', at, node, event, before, after, changed: changedFields(before, after), output };
  };
  // A 'leave' event records that a node emitted an effect (`departure`), here a message.
  const send = (to: string, id: number): TraceEvent => ({
    kind: 'leave',
    at: 5,
    node: 'S1',
    departure: { kind: 'send', to, message: voteRequest, id },
  });
  const initialStates = Object.fromEntries(states);
  return [
    { kind: 'begin', at: 0, states: initialStates, disks: initialStates },
    step(5, 'S1', { kind: 'timer', name: 'election' }, { currentTerm: 1, role: 'candidate', votedFor: 'S1' }),
    send('S2', 1),
    send('S3', 2),
    { kind: 'network', at: 5, what: 'lost', from: 'S1', to: 'S3', message: 'RequestVote' },
    step(9, 'S2', { kind: 'message', from: 'S1', message: voteRequest }, { currentTerm: 1, votedFor: 'S1' }),
    {
      kind: 'leave',
      at: 9,
      node: 'S2',
      departure: { kind: 'reply', to: 'S1', request: voteRequest, reply: voteReply, id: 1 },
    },
    { kind: 'crash', at: 10, node: 'S3', unsent: 0, disk: initialStates['S3'] as StateCopy },
    step(12, 'S1', { kind: 'reply', from: 'S2', request: voteRequest, reply: voteReply }, { role: 'leader' }, [
      hostileText,
    ]),
  ];
}

export function exampleTrace(): Json {
  return encode(exampleRun());
}
