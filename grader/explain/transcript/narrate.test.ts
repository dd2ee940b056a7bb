import { describe, expect, test } from 'vitest';
import { CLIENTS_STOP_NOTE } from '../../harness/trace/notes.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import type { AppendEntries, InstallSnapshot } from '../../protocols/raft/messages.ts';
import { freshRaftState, type RaftState } from '../../protocols/raft/state.ts';
import { logOf } from '../../protocols/raft/script.ts';
import type { EmittedEffect, Link, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { describeMessage } from './describe.ts';
import { logLines, logRows } from './event-log.ts';
import { summarizeStall, narrate, summarizeRun } from './narrate.ts';
import { changedFields } from '../../harness/trace/trace.ts';
import '../../protocols/index.ts';

/** A step of S2, from one state to another. */
function step(
  event: NodeEvent,
  from: Partial<RaftState> = {},
  to: Partial<RaftState> = {},
  at = 5,
): Extract<TraceEvent, { kind: 'step' }> {
  const before = { ...freshRaftState(), ...from } as unknown as StateCopy;
  const after = { ...before, ...to };
  return { kind: 'step', at, node: 'S2', event, before, after, changed: changedFields(before, after), output: [] };
}

const append: AppendEntries = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'S1',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: logOf(1, 2).slice(1),
  leaderCommit: 1,
};
const install: InstallSnapshot = {
  type: 'InstallSnapshot',
  term: 2,
  leaderId: 'S1',
  lastIncludedIndex: 5,
  lastIncludedTerm: 1,
  offset: 0,
  data: {},
  done: true,
};
const preVote = { type: 'RequestVote', preVote: true };
const heartbeat: NodeEvent = { kind: 'timer', name: 'heartbeat' };

describe('describes a step by its trigger and its changes', () => {
  test('an AppendEntries that adds an entry', () => {
    const log = logOf(1, 2);
    const event = step(
      { kind: 'message', from: 'S1', message: append },
      { currentTerm: 1, log: log.slice(0, 1) },
      { currentTerm: 2, log, commitIndex: 1 },
    );
    expect(narrate({ ...event, output: ['got it'] })).toEqual([
      'S1 ──AppendEntries(term 2, prev 1 of term 1, entry 2 of term 2, commit 1)──▶ S2',
      '  S2 currentTerm 1 → 2',
      '  S2 commitIndex 0 → 1',
      '  S2 log [1] → [1 2]',
      'S2 prints: got it',
    ]);
  });

  test('a truncated log, with the first affected index', () => {
    const log = logOf(1, 1, 2);
    const replaced = [...log.slice(0, 1), ...logOf(1, 3).slice(1)];
    expect(narrate(step(heartbeat, { log }, { log: replaced }))).toEqual([
      '  S2 log [1 1 2] → [1 3], truncated from entry 2',
    ]);
  });

  test('a snapshot and the compacted log', () => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null };
    const log = logOf(1, 1, 2);
    expect(narrate(step(heartbeat, { log }, { log: log.slice(2), lastDiscardedIndex: 2, snapshot }))).toEqual([
      '  S2 has a snapshot up to entry 2',
      '  S2 log [1 1 2] → [(1 to 2 discarded) 2]',
    ]);
    const state = { currentTerm: 2, votedFor: null, log: log.slice(2), lastDiscardedIndex: 2, snapshot };
    expect(narrate({ kind: 'restart', at: 0, node: 'S2', state })).toEqual([
      'S2 restarts from its disk: term 2, vote none, snapshot up to entry 2, log [(1 to 2 discarded) 2]',
    ]);
  });

  test('lastApplied, only when it lags behind commitIndex', () => {
    expect(
      narrate(step({ kind: 'timer', name: 'work 1' }, { commitIndex: 3, lastApplied: 1 }, { lastApplied: 2 })),
    ).toEqual(["S2's state machine finishes", '  S2 lastApplied 1 → 2']);
    expect(narrate(step(heartbeat, {}, { commitIndex: 3, lastApplied: 3 }))).toEqual(['  S2 commitIndex 0 → 3']);
    expect(narrate(step(heartbeat, {}, { commitIndex: 3, lastApplied: 2 }))).toEqual([
      '  S2 commitIndex 0 → 3',
      '  S2 lastApplied 0 → 2',
    ]);
  });

  test('an election win, omitting the reset indexes', () => {
    const event = step(
      { kind: 'reply', from: 'S1', request: { type: 'RequestVote' }, reply: { term: 3, voteGranted: true } },
      { role: 'candidate', currentTerm: 3 },
      { role: 'leader', nextIndex: { S1: 1 }, matchIndex: { S1: 0 } },
    );
    expect(narrate(event)).toEqual(['S1 ──vote(term 3)──▶ S2', '  S2 leads term 3']);
  });

  test('a successful reply, with the changes per peer', () => {
    const event = step(
      { kind: 'reply', from: 'S1', request: append, reply: { term: 2, success: true } },
      { role: 'leader', matchIndex: { S1: 0, S3: 0 }, nextIndex: { S1: 2, S3: 2 } },
      { matchIndex: { S1: 2, S3: 0 }, nextIndex: { S1: 3, S3: 2 } },
    );
    expect(narrate(event)).toEqual([
      'S1 ──success(term 2) for AppendEntries(term 2, prev 1 of term 1, entry 2 of term 2, commit 1)──▶ S2',
      '  S2 nextIndex[S1] 2 → 3',
      '  S2 matchIndex[S1] 0 → 2',
    ]);
  });

  test.each<[NodeEvent, string[]]>([
    [{ kind: 'timer', name: 'election' }, ['S2: its election timer fires']],
    [heartbeat, []],
    [{ kind: 'durable' }, []],
    [{ kind: 'start' }, []],
    [{ kind: 'timer', name: 'work 1' }, ["S2's state machine finishes"]],
    [{ kind: 'timer', name: 'soon 1' }, ['S2 continues immediately']],
    [{ kind: 'timer', name: 'after 2' }, ["S2's delay ends"]],
    [{ kind: 'timer', name: 'rpc timeout' }, ["S2's RPC times out"]],
    [{ kind: 'client', message: { command: { op: 'put', key: 'x', value: 1 } } }, ['client ──put x 1──▶ S2']],
    [
      { kind: 'client', message: { command: { op: 'get', key: 'x', clientId: 'c', seq: 3 } } },
      ['client ──get x (c, request 3)──▶ S2'],
    ],
    [{ kind: 'client', message: { read: true } }, ['client ──read──▶ S2']],
    [{ kind: 'client', message: { command: { op: 'noop' } } }, ['client ──{command: noop}──▶ S2']],
    [
      { kind: 'reply', from: 'S1', request: { type: 'RequestVote' }, reply: { term: 3, voteGranted: false } },
      ['S1 ──vote rejection(term 3)──▶ S2'],
    ],
    [
      { kind: 'reply', from: 'S1', request: preVote, reply: { term: 3, voteGranted: true } },
      ['S1 ──pre-vote(term 3)──▶ S2'],
    ],
    [
      { kind: 'reply', from: 'S1', request: install, reply: { term: 2 } },
      ['S1 ──reply(term 2) for InstallSnapshot(term 2, up to entry 5 of term 1)──▶ S2'],
    ],
    [
      { kind: 'reply', from: 'S1', request: install, reply: { term: 2, nextOffset: 3 } },
      ['S1 ──reply(term 2, next offset 3) for InstallSnapshot(term 2, up to entry 5 of term 1)──▶ S2'],
    ],
    [{ kind: 'reply', from: 'S1', request: { type: 'Other' }, reply: [1] }, ['S1 ──reply [1]──▶ S2']],
    [
      { kind: 'reply', from: 'S1', request: { type: 'RequestVote' }, reply: null },
      ['S1 ──vote rejection(term ?)──▶ S2'],
    ],
  ])('%j', (event, lines) => {
    expect(narrate(step(event))).toEqual(lines);
  });
});

describe('messages', () => {
  test.each([
    [{ ...append, entries: [] }, 'AppendEntries(term 2, prev 1 of term 1, no entries, commit 1)'],
    [
      { ...append, prevLogIndex: 0, prevLogTerm: 0, entries: logOf(1, 1, 2) },
      'AppendEntries(term 2, prev 0 of term 0, entries 1 to 2 of term 1, 3 of term 2, commit 1)',
    ],
    [{ ...append, entries: logOf(2) }, 'AppendEntries(term 2, prev 1 of term 1, entry 2 of term 2, commit 1)'],
    [{ ...append, entries: logOf(1, 2, 3, 4, 5, 6, 7, 7) }, /7 of term 6, …, commit 1\)$/],
    [{ ...append, entries: undefined }, /entries undefined/],
    [
      { type: 'RequestVote', term: 2, candidateId: 'S1', lastLogIndex: 3, lastLogTerm: 1 },
      'RequestVote(term 2, last entry 3 of term 1)',
    ],
    [install, 'InstallSnapshot(term 2, up to entry 5 of term 1)'],
    [{ ...install, offset: 4, done: false }, 'InstallSnapshot(term 2, up to entry 5 of term 1, from offset 4)'],
    [{ ...install, offset: 8 }, 'InstallSnapshot(term 2, up to entry 5 of term 1, from offset 8, the last chunk)'],
    [{ type: 'Prepare', n: 3 }, 'Prepare(n: 3)'],
  ])('%j', (message, text) => {
    expect(describeMessage(message)).toEqual(typeof text === 'string' ? text : expect.stringMatching(text));
  });
});

describe('describes cluster events in at most one line', () => {
  const links = (cut: Link[], up: Link[]): TraceEvent => ({ kind: 'links', at: 0, cut, up });
  const network = (what: 'lost' | 'cut' | 'doubled' | 'held'): TraceEvent => ({
    kind: 'network',
    at: 0,
    what,
    from: 'S1',
    to: 'S2',
    message: 'AppendEntries',
  });
  test.each<[string, TraceEvent, string[]]>([
    ['a crash', { kind: 'crash', at: 0, node: 'S1', unsent: 0, disk: {} }, ['S1 crashes']],
    [
      'a crash between effects',
      { kind: 'crash', at: 0, node: 'S1', unsent: 2, disk: {} },
      ['S1 crashes, losing 2 pending effects'],
    ],
    [
      'a restart',
      { kind: 'restart', at: 0, node: 'S1', state: { currentTerm: 2, votedFor: null, log: logOf(1, 2) } },
      ['S1 restarts from its disk: term 2, vote none, log [1 2]'],
    ],
    ['a pause', { kind: 'pause', at: 0, node: 'S1' }, ['S1 pauses']],
    ['its end', { kind: 'resume', at: 0, node: 'S1' }, ['S1 resumes']],
    ['a lost message', network('lost'), ['S1 ──AppendEntries──✕ S2   (lost)']],
    ['a held one', network('held'), ['S1 ──AppendEntries──✕ S2   (held back)']],
    ['a message into a cut', network('cut'), []],
    ['a doubled one', network('doubled'), []],
    [
      'a heal',
      links(
        [],
        [
          ['S1', 'S2'],
          ['S2', 'S1'],
        ],
      ),
      ['all links are up'],
    ],
    [
      'a whole cut',
      links(
        [
          ['S1', 'S2'],
          ['S2', 'S1'],
        ],
        [],
      ),
      ['all links are cut'],
    ],
    [
      'a small cut',
      links(
        [
          ['S1', 'S2'],
          ['S2', 'S1'],
          ['S3', 'S1'],
        ],
        [
          ['S1', 'S3'],
          ['S2', 'S3'],
          ['S3', 'S2'],
          ['S4', 'S1'],
        ],
      ),
      ['links cut: S1↔S2 S3→S1'],
    ],
    [
      'a large cut',
      links(
        [
          ['S1', 'S2'],
          ['S2', 'S1'],
        ],
        [['S2', 'S3']],
      ),
      ['only these links are up: S2→S3'],
    ],
    ["a scenario's note", { kind: 'note', at: 0, text: 'S3 wins' }, ['— plan: S3 wins']],
    ["the simulator's note", { kind: 'note', at: 0, text: CLIENTS_STOP_NOTE }, [`— ${CLIENTS_STOP_NOTE}`]],
  ])('%s', (_name, event, lines) => {
    expect(narrate(event)).toEqual(lines);
  });
});

describe('client replies and applied entries', () => {
  const leave = (effect: EmittedEffect): TraceEvent => ({ kind: 'leave', at: 0, node: 'S1', departure: effect });
  const answer = (reply: unknown, request: unknown = { command: { op: 'get', key: 'x' } }): TraceEvent =>
    leave({ kind: 'answer', request, reply, id: 1 });
  test.each<[TraceEvent, string[]]>([
    [answer({ ok: true, value: null }), ['S1 ──ok──▶ client, for get x']],
    [answer({ ok: true, value: [1] }), ['S1 ──ok, [1]──▶ client, for get x']],
    [answer({ ok: false, error: 'unknown' }), ['S1 ──not ok, unknown──▶ client, for get x']],
    [answer({ ok: true, readIndex: 4 }, { read: true }), ['S1 ──read index 4──▶ client, for read']],
    [answer('what?'), ['S1 ──what?──▶ client, for get x']],
    [answer(null), ['S1 ──null──▶ client, for get x']],
    [leave({ kind: 'apply', index: 3, entry: {}, result: { ok: true, value: 1 } }), ['S1 applies entry 3: ok, 1']],
    [leave({ kind: 'persist' }), []],
  ])('%j', (event, lines) => {
    expect(narrate(event)).toEqual(lines);
  });

  test('the summary includes successful replies, and applied entries only if the run ends with one', () => {
    const apply = (index: number): TraceEvent =>
      leave({ kind: 'apply', index, entry: {}, result: { ok: true, value: null } });
    const end = step({ kind: 'timer', name: 'election' });
    const summarize = (events: TraceEvent[]): string[] =>
      logLines(summarizeRun(events)).map((line) => line.replace(/^ *\d+ ms {2}/, ''));
    expect(
      summarize([apply(1), answer({ ok: false, error: 'not-leader' }), answer({ ok: true, value: null }), end]),
    ).toEqual(['S1 ──ok──▶ client, for get x', 'S2: its election timer fires']);
    expect(summarize([apply(1), end, apply(1)])).toEqual(['S1 applies entry 1: ok', 'S1 applies entry 1: ok']);
  });
});

describe('summarizeRun', () => {
  const vote = (at: number, term: number): TraceEvent =>
    step({ kind: 'timer', name: 'election' }, { currentTerm: term - 1 }, { currentTerm: term }, at);
  const idle = (at: number): TraceEvent => step({ kind: 'message', from: 'S1', message: append }, {}, {}, at);
  const crash = (at: number): TraceEvent => ({ kind: 'crash', at, node: 'S1', unsent: 0, disk: {} });

  test('timestamps each event and omits those that changed nothing', () => {
    expect(logLines(summarizeRun([vote(5, 1), idle(8), vote(120, 2)]))).toEqual([
      '    5 ms  S2: its election timer fires',
      '            S2 currentTerm 0 → 1',
      '  120 ms  S2: its election timer fires',
      '            S2 currentTerm 1 → 2',
    ]);
  });

  test('includes the last event even if it changed nothing', () => {
    expect(logLines(summarizeRun([idle(5), idle(8)]))).toEqual([
      '    8 ms  S1 ──AppendEntries(term 2, prev 1 of term 1, entry 2 of term 2, commit 1)──▶ S2',
    ]);
  });

  test('shows the turning points of a long run and only its end in detail', () => {
    const events = [vote(1, 1), crash(2), vote(3, 2), vote(4, 3), vote(5, 4)];
    expect(logLines(summarizeRun(events, 4))).toEqual([
      '    2 ms  S1 crashes',
      '          … the last events in full',
      '    4 ms  S2: its election timer fires',
      '            S2 currentTerm 2 → 3',
      '    5 ms  S2: its election timer fires',
      '            S2 currentTerm 3 → 4',
    ]);
  });

  test('limits its length for any run', () => {
    const events = Array.from({ length: 5000 }, (_, i) => (i % 2 === 0 ? vote(i, i + 1) : crash(i)));
    const lines = logLines(summarizeRun(events));
    expect(lines.length).toBeLessThan(45);
    expect(lines[0]).toBe('          … earlier events');
    expect(lines.at(-1)).toBe(' 4999 ms  S1 crashes');
  });

  test('returns no lines for an empty trace', () => {
    expect(logLines(summarizeRun([]))).toEqual([]);
  });
});

describe('summarizeStall', () => {
  const received = (from: string, at: number): TraceEvent =>
    step({ kind: 'message', from, message: append }, {}, {}, at);
  const elected: TraceEvent = {
    ...step(heartbeat, { role: 'candidate' }, { role: 'leader', currentTerm: 2 }, 2),
    node: 'S1',
  };
  const committed: TraceEvent = {
    ...step(heartbeat, { role: 'leader' }, { role: 'leader', commitIndex: 3 }, 3),
    node: 'S1',
  };

  test('shows earlier elections, then the last messages received even if they changed nothing', () => {
    const lines = logLines(summarizeStall([elected, committed, ...[10, 20].map((at) => received('S1', at))], ['S2']));
    expect(lines).toEqual([
      '    2 ms    S1 currentTerm 0 → 2',
      '            S1 leads term 2',
      ...[10, 20].map((at) => `   ${at} ms  S1 ──${describeMessage(append)}──▶ S2`),
    ]);
  });

  test('shows the last change and the latest idle steps, and marks the omission', () => {
    const truncated: TraceEvent = step(
      { kind: 'message', from: 'S1', message: append },
      { commitIndex: 1 },
      { commitIndex: 2 },
      1,
    );
    const lines = logLines(
      summarizeStall([truncated, ...Array.from({ length: 12 }, (_, i) => received('S1', 10 + i))], ['S2']),
    );
    expect(lines[0]).toBe('          … the last events of S2');
    expect(lines.slice(1).map((line) => line.trim().split('  ')[0])).toEqual([
      '1 ms',
      expect.stringContaining('commitIndex') as string,
      '20 ms',
      '21 ms',
    ]);
  });

  test('omits events that involve only other nodes', () => {
    expect(logLines(summarizeStall([received('S1', 1)], ['S3']))).toEqual([]);
  });
});

test('a summary has the time, text and changes of each event', () => {
  const at = 1_000_000;
  const timeout = step({ kind: 'timer', name: 'election' }, {}, { currentTerm: 1, role: 'candidate' }, at);
  const [text, ...changes] = narrate(timeout).map((line) => line.trimStart());
  expect(changes).not.toEqual([]);
  expect(logRows(summarizeRun([{ kind: 'note', at, text: 'wait' }, timeout], 1))).toEqual([
    { at, text: '— plan: wait', isRemark: true },
    { text: '… the last events in full' },
    { at, text, changes },
  ]);
});
