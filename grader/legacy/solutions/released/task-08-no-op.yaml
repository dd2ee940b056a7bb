solutions/task-08-no-op/accepted/after-applying.ts:
  - release: 0.1.0+de4fee02
    textDigest: 67773d648902c1bfce5e172747957d7cfb0dbe67
  - release: 0.1.0+3955a851
    text: |
      import type { LogEntry, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: it works on the array, and is more careful than it need be. A read has to
       * wait until the machine has applied an entry of this term.
       */
      export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {
        if (firstOfTerm(state) !== undefined) return;
        const entry: LogEntry = { term: state.currentTerm, command: { op: 'noop' } };
        state.log.push(entry);
        await ctx.persist();
      }

      export function canServeRead(state: RaftState): boolean {
        if (state.role !== 'leader') return false;
        const first = firstOfTerm(state);
        return first !== undefined && first < state.lastApplied;
      }

      /** Position in the array of the first entry of the current term. */
      function firstOfTerm({ log, currentTerm }: RaftState): number | undefined {
        const at = log.findIndex(({ term }) => term >= currentTerm);
        return at < 0 ? undefined : at;
      }
solutions/task-08-no-op/accepted/own-record.ts:
  - release: 0.1.0+de4fee02
    textDigest: 41c03d9b1a5598aa3bce1ecfdf3653e9190b7024
  - release: 0.1.0+8649c812
    text: |
      import type { Command, Index, RaftContext, RaftState, Term } from '#harness';

      /** Where this server put its latest no-op, and in which term. */
      interface Record {
        readonly term: Term;
        readonly index: Index;
      }

      /** Another correct design: it keeps a record of its own instead of looking at the log. */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        const { currentTerm: term } = state;
        if (recordOf(state)?.term === term) return;
        const index = ctx.log.lastIndex(state) + 1;
        state.own['noop'] = { term, index } satisfies Record;
        // What else is written in it is for people who read the log.
        const command = { op: 'noop', by: ctx.id, why: `elected in term ${term}` } as Command;
        ctx.log.append(state, { term, command });
        void ctx.persist();
      }

      /** Only when the no-op itself is committed. */
      export function canServeRead(state: RaftState): boolean {
        if (state.role !== 'leader') return false;
        // `onElected` made it in the step that won this term.
        const record = recordOf(state) as Record;
        return state.commitIndex >= record.index;
      }

      function recordOf(state: RaftState): Record | undefined {
        return state.own['noop'] as Record | undefined;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Command, Index, RaftContext, RaftState, Term } from '#harness';

      /** Where this server put its latest no-op, and in which term. */
      interface Record {
        readonly term: Term;
        readonly index: Index;
      }

      /** Another correct design: it keeps a record of its own instead of looking at the log. */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        const { currentTerm: term } = state;
        if (recordOf(state)?.term === term) return;
        const index = ctx.log.lastIndex(state) + 1;
        state.own['noop'] = { term, index } satisfies Record;
        // What else is written in it is for people who read the log.
        const command = { op: 'noop', by: ctx.id, why: `elected in term ${term}` } as Command;
        ctx.log.append(state, { term, command });
        void ctx.persist();
      }

      /** Only when the no-op itself is committed. */
      export function canServeRead(state: RaftState): boolean {
        const record = recordOf(state);
        if (state.role !== 'leader' || record?.term !== state.currentTerm) return false;
        return state.commitIndex >= record.index;
      }

      function recordOf(state: RaftState): Record | undefined {
        return state.own['noop'] as Record | undefined;
      }
solutions/task-08-no-op/accepted/zero-delay.ts:
  - release: 0.1.0+de4fee02
    textDigest: 0bde264cad8d8a84a71e2272d507871fc0907d1d
  - release: 0.1.0+3955a851
    text: |
      import type { RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: winning only sets an event of no delay, and the entry is made when that
       * comes. By then another server may lead, or another vote may have set the same event.
       */
      export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {
        const term = state.currentTerm;
        await ctx.after(0);
        if (state.role !== 'leader' || state.currentTerm !== term) return;
        if (ctx.log.entriesFrom(state, 1).some((entry) => entry.term === term)) return;
        ctx.log.append(state, { term, command: { op: 'noop' } });
        await ctx.persist();
      }

      /** The commitIndex of a leader is the end of what it can vouch for when an entry of its term lies at or below it. */
      export function canServeRead({ role, log, commitIndex, currentTerm }: RaftState): boolean {
        const committed = log.slice(0, commitIndex);
        return role === 'leader' && committed.some(({ term }) => term === currentTerm);
      }
solutions/task-08-no-op/no-op.ts:
  - release: 1.1.0
    textDigest: 9b99cb733d51fe5a277a31ed0b74060c3880e199
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 8: No-op on election.
      //
      // A new leader doesn't know which of its entries are committed. It appends a no-op in its own term, because committing
      // that entry commits all earlier entries too. Until then, the leader serves no reads.
      //
      // Lesson steps: 1 onElected; 2 and 3 canServeRead.

      import type { RaftContext, RaftState } from '#harness';

      export function onElected(state: RaftState, ctx: RaftContext): void {
        // Late and duplicate votes call this function again. Only this leader creates entries in this term, and its first
        // entry is the no-op. So if the last entry is from this term, the log already has the no-op.
        if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;
        // The commit rule counts copies only for entries from the current term (Raft §5.4.2).
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });
        // No await is needed: the node counts the leader's own copy only when the write is done. Outside this workbook, wait
        // for the write yourself, or a crash can lose an entry that you have counted.
        void ctx.persist();
      }

      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        // True means that commitIndex covers everything committed in earlier terms. A follower's commitIndex may be behind. A
        // leader's may be behind too, until its no-op is committed. A read could then miss a completed write (Raft §8). This
        // check doesn't detect a leader that has been replaced; see task 10.
        return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 8: No-op on election.
      //
      // A new leader doesn't know which of its entries are committed. It appends a no-op in its own term, because committing
      // that entry commits all earlier entries too. Until then, the leader serves no reads.
      //
      // Lesson steps: 1 and 2 onElected; 3 canServeRead.

      import type { RaftContext, RaftState } from '#harness';

      /**
       * This server has won an election, or one more vote has arrived while it leads. Append one
       * entry with `{ op: 'noop' }`, of the current term, once a term, and persist it; the node
       * replicates it. Raft §5.4.2, §8.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        // Late and duplicate votes call this function again. Only this leader creates entries in this term, and its first
        // entry is the no-op. So if the last entry is from this term, the log already has the no-op.
        if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;
        // The commit rule counts copies only for entries from the current term (Raft §5.4.2).
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });
        // No await is needed: the node counts the leader's own copy only when the write is done. Outside this workbook, wait
        // for the write yourself, or a crash can lose an entry that you have counted.
        void ctx.persist();
      }

      /**
       * Whether this server can be sure that its commitIndex covers everything that was committed before.
       * Only a leader can, and only once it has committed an entry of its own term. Raft §8, thesis §6.4.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        // True means that commitIndex covers everything committed in earlier terms. A follower's commitIndex may be behind. A
        // leader's may be behind too, until its no-op is committed. A read could then miss a completed write (Raft §8). This
        // check doesn't detect a leader that has been replaced; see task 10.
        return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { RaftContext, RaftState } from '#harness';

      /**
       * This server has won an election, or one more vote has arrived while it leads. Append one
       * entry with `{ op: 'noop' }`, of the current term, once a term, and persist it; the node
       * replicates it. Raft §5.4.2, §8.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        // Only this leader makes entries of this term: if the log ends with one, it is there.
        if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });
        void ctx.persist();
      }

      /**
       * Whether this server can be sure that its commitIndex covers everything that was committed before.
       * Only a leader can, and only once it has committed an entry of its own term. Raft §8, thesis §6.4.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { RaftContext, RaftState } from '#harness';

      /**
       * An election is won, or a vote came late while this server leads: the log gets one entry with
       * `{ op: 'noop' }`, of the current term, once a term. Persist it; the assembly replicates it.
       * Raft §5.4.2, §8.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        // Only this leader makes entries of this term: if the log ends with one, it is there.
        if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });
        void ctx.persist();
      }

      /**
       * Whether commitIndex may be trusted to cover everything that was committed before: only at a
       * leader, and only when an entry of its own term is committed. Raft §8, thesis §6.4.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;
      }
