import { encode, type Json } from '../harness/kernel/codec.ts';
import type { NodeEvent } from '../harness/node/node.ts';
import { freshRaftState, type RaftState } from '../protocols/raft/state.ts';
import type { StateCopy, TraceEvent } from '../harness/trace/events.ts';
import { changedFields } from '../harness/trace/trace.ts';

/** Text that would act in a page or a terminal. */
export const hostileText =
  '</script><script>document.title = "owned"</script><img src=x onerror=alert(1)> \u202e\u001b[31m <!--';

const ask = { type: 'RequestVote', term: 1, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };
const yes = { term: 1, voteGranted: true };

/** S1 asks for votes, S2 gives its vote, what went to S3 is lost; then S1 leads, and prints what it likes. */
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
  const send = (to: string, id: number): TraceEvent => ({
    kind: 'leave',
    at: 5,
    node: 'S1',
    departure: { kind: 'send', to, message: ask, id },
  });
  const begin = Object.fromEntries(states);
  return [
    { kind: 'begin', at: 0, states: begin, disks: begin },
    step(5, 'S1', { kind: 'timer', name: 'election' }, { currentTerm: 1, role: 'candidate', votedFor: 'S1' }),
    send('S2', 1),
    send('S3', 2),
    { kind: 'network', at: 5, what: 'lost', from: 'S1', to: 'S3', message: 'RequestVote' },
    step(9, 'S2', { kind: 'message', from: 'S1', message: ask }, { currentTerm: 1, votedFor: 'S1' }),
    { kind: 'leave', at: 9, node: 'S2', departure: { kind: 'reply', to: 'S1', request: ask, reply: yes, id: 1 } },
    { kind: 'crash', at: 10, node: 'S3', unsent: 0, disk: begin['S3'] as StateCopy },
    step(12, 'S1', { kind: 'reply', from: 'S2', request: ask, reply: yes }, { role: 'leader' }, [hostileText]),
  ];
}

export function exampleTrace(): Json {
  return encode(exampleRun());
}
