solutions/task-02-log-matching/accepted/answers-last.ts:
  - release: 0.1.0+de4fee02
    textDigest: bfa9bfcce8348a8ddecc33ae874881b0def985bf
  - release: 0.1.0+ea5a8d83
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: one write on every path, and the answer is made when it is done. By then
       * this server may be in a later term, and says so: a leader that hears it steps down.
       */
      export async function onAppendEntries(
        state: RaftState,
        message: AppendEntries,
        ctx: RaftContext,
      ): Promise<AppendEntriesReply> {
        const success = takeOver(state, message, ctx);
        await ctx.persist();
        if (success) {
          const verified = message.prevLogIndex + message.entries.length;
          state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, verified));
        }
        return { term: state.currentTerm, success };
      }

      function takeOver(
        state: RaftState,
        { term, prevLogIndex, prevLogTerm, entries }: AppendEntries,
        ctx: RaftContext,
      ): boolean {
        if (term < state.currentTerm) return false;
        if (term > state.currentTerm) {
          state.currentTerm = term;
          state.votedFor = null;
        }
        state.role = 'follower';
        if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) return false;
        for (const [i, entry] of entries.entries()) {
          const index = prevLogIndex + 1 + i;
          if (ctx.log.termAt(state, index) === entry.term) continue;
          ctx.log.truncateFrom(state, index);
          ctx.log.append(state, entry);
        }
        return true;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: one write on every path, and the answer is made when it is done. By then
       * this server may be in a later term, and says so: a leader that hears it steps down.
       */
      export async function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): Promise<AppendEntriesReply> {
        const success = takeOver(state, message, ctx);
        await ctx.persist();
        if (success) {
          const verified = message.prevLogIndex + message.entries.length;
          state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, verified));
        }
        return { term: state.currentTerm, success };
      }

      function takeOver(state: RaftState, { term, prevLogIndex, prevLogTerm, entries }: AppendEntries, ctx: RaftContext): boolean {
        if (term < state.currentTerm) return false;
        if (term > state.currentTerm) {
          state.currentTerm = term;
          state.votedFor = null;
        }
        state.role = 'follower';
        if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) return false;
        for (const [i, entry] of entries.entries()) {
          const index = prevLogIndex + 1 + i;
          if (ctx.log.termAt(state, index) === entry.term) continue;
          ctx.log.truncateFrom(state, index);
          ctx.log.append(state, entry);
        }
        return true;
      }
solutions/task-02-log-matching/accepted/async-persist.ts:
  - release: 0.1.0+de4fee02
    textDigest: a58850de995e23f77078e126c1456225c78e3238
  - release: 0.1.0+3955a851
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: the handler waits for its write. Everything that other messages
       * could disturb is decided before the first `await`; what is promised afterwards is that
       * what this message asked for was on disk.
       */
      export async function onAppendEntries(
        state: RaftState,
        message: AppendEntries,
        ctx: RaftContext,
      ): Promise<AppendEntriesReply> {
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
        const isLater = message.term > state.currentTerm;
        if (isLater) {
          state.currentTerm = message.term;
          state.votedFor = null;
        }
        state.role = 'follower';

        if (ctx.log.termAt(state, message.prevLogIndex) !== message.prevLogTerm) {
          if (isLater) await ctx.persist();
          return { term: message.term, success: false };
        }
        takeOver(state, message, ctx);
        await ctx.persist();
        // Committed entries are never replaced, so this holds even if another leader came in between.
        const verified = message.prevLogIndex + message.entries.length;
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, verified));
        return { term: message.term, success: true };
      }

      function takeOver(state: RaftState, { prevLogIndex, entries }: AppendEntries, ctx: RaftContext): void {
        let index = prevLogIndex;
        for (const entry of entries) {
          index++;
          const present = ctx.log.termAt(state, index);
          if (present === entry.term) continue;
          if (present !== undefined) ctx.log.truncateFrom(state, index);
          ctx.log.append(state, entry);
        }
      }
solutions/task-02-log-matching/accepted/last-entry.ts:
  - release: 0.1.0+de4fee02
    textDigest: 21e01ed07974d4af92b3b45ea2cc168da6543efe
  - release: 0.1.0+ea5a8d83
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState, Term } from '#harness';

      /**
       * Another correct design: messages take turns, so that each finds everything on disk that was confirmed before it. Of a
       * message's entries the last one alone is compared: where that is here, so are all before it (Log Matching).
       */
      export function onAppendEntries(
        state: RaftState,
        message: AppendEntries,
        ctx: RaftContext,
      ): Promise<AppendEntriesReply> {
        return ctx.runExclusive(async () => {
          const success = take(state, message);
          // By the time that this is on disk, another server may have begun a later term.
          const reply = { term: state.currentTerm, success };
          await ctx.persist();
          return reply;
        });
      }

      function take(state: RaftState, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): boolean {
        if (term < state.currentTerm) return false;
        if (term > state.currentTerm) Object.assign(state, { currentTerm: term, votedFor: null });
        state.role = 'follower';
        const termAt = (index: number): Term | undefined => (index === 0 ? 0 : state.log[index - 1]?.term);
        if (termAt(prevLogIndex) !== prevLogTerm) return false;
        const verified = prevLogIndex + entries.length;
        if (termAt(verified) !== (entries.at(-1)?.term ?? prevLogTerm))
          state.log = [...state.log.slice(0, prevLogIndex), ...entries];
        state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, verified));
        return true;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState, Term } from '#harness';

      /**
       * Another correct design: messages take turns, so that each finds everything on disk that was confirmed before it. Of a
       * message's entries the last one alone is compared: where that is here, so are all before it (Log Matching).
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): Promise<AppendEntriesReply> {
        return ctx.runExclusive(async () => {
          const success = take(state, message);
          // By the time that this is on disk, another server may have begun a later term.
          const reply = { term: state.currentTerm, success };
          await ctx.persist();
          return reply;
        });
      }

      function take(state: RaftState, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): boolean {
        if (term < state.currentTerm) return false;
        if (term > state.currentTerm) Object.assign(state, { currentTerm: term, votedFor: null });
        state.role = 'follower';
        const termAt = (index: number): Term | undefined => (index === 0 ? 0 : state.log[index - 1]?.term);
        if (termAt(prevLogIndex) !== prevLogTerm) return false;
        const verified = prevLogIndex + entries.length;
        if (termAt(verified) !== (entries.at(-1)?.term ?? prevLogTerm)) state.log = [...state.log.slice(0, prevLogIndex), ...entries];
        state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, verified));
        return true;
      }
solutions/task-02-log-matching/accepted/rebuilt-array.ts:
  - release: 0.1.0+de4fee02
    textDigest: 71196cd8a5fc5923920e8801cac6b964d37cf362
  - release: 0.1.0+3955a851
    text: |
      import type { AppendEntries, AppendEntriesReply, LogEntry, RaftContext, RaftState, Term } from '#harness';

      /** A reply that also says how far the log is known to be the leader's. */
      interface ReplyWithMatch extends AppendEntriesReply {
        readonly matchIndex: number;
      }

      /**
       * Another correct design: the log is built anew, replies carry a matchIndex of their own, and
       * an entry that is known to be wrong because the check failed on it is deleted at once.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): ReplyWithMatch {
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false, matchIndex: 0 };
        const before = { term: state.currentTerm, log: state.log };
        if (message.term !== state.currentTerm) Object.assign(state, { currentTerm: message.term, votedFor: null });
        state.role = 'follower';

        const success = termAt(state.log, message.prevLogIndex) === message.prevLogTerm;
        state.log = success ? merged(state.log, message) : state.log.slice(0, wrongFrom(state.log, message));
        if (state.currentTerm !== before.term || state.log !== before.log) void ctx.persist();

        const matchIndex = success ? message.prevLogIndex + message.entries.length : 0;
        if (success) state.commitIndex = Math.max(state.commitIndex, Math.min(matchIndex, message.leaderCommit));
        return { term: state.currentTerm, success, matchIndex };
      }

      /** The old log where it agrees with the message; the message where it doesn't. */
      function merged(log: LogEntry[], { prevLogIndex, entries }: AppendEntries): LogEntry[] {
        const isHere = entries.every((entry, i) => log[prevLogIndex + i]?.term === entry.term);
        return isHere ? log : [...log.slice(0, prevLogIndex), ...entries];
      }

      /** How many entries may stay after a refusal: the one at prevLogIndex conflicts with the leader's. */
      function wrongFrom(log: readonly LogEntry[], { prevLogIndex }: AppendEntries): number {
        return log.length >= prevLogIndex ? prevLogIndex - 1 : log.length;
      }

      function termAt(log: readonly LogEntry[], index: number): Term | undefined {
        return index === 0 ? 0 : log[index - 1]?.term;
      }
solutions/task-02-log-matching/accepted/spliced-array.ts:
  - release: 0.1.0+de4fee02
    textDigest: bb5d24b3e8c6c3463990d24d259620cda3c69e0d
  - release: 0.1.0+3955a851
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: the array itself is changed in place, `ctx.log` is not used, every
       * answered message is followed by a write, and the reply is made by `ctx.reply`.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): void {
        const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
        const answer = (success: boolean): void => {
          const reply: AppendEntriesReply = { term: state.currentTerm, success };
          ctx.reply(reply);
        };
        if (term < state.currentTerm) {
          answer(false);
          return;
        }
        if (term > state.currentTerm) {
          state.currentTerm = term;
          state.votedFor = null;
        }
        state.role = 'follower';
        const agrees = prevLogIndex === 0 || state.log[prevLogIndex - 1]?.term === prevLogTerm;
        if (agrees) {
          for (let i = 0; i < entries.length; i++) {
            const entry = entries[i];
            const at = prevLogIndex + i;
            if (entry === undefined || state.log[at]?.term === entry.term) continue;
            state.log.splice(at, state.log.length - at, ...entries.slice(i));
            break;
          }
        }
        void ctx.persist();
        if (agrees && leaderCommit > state.commitIndex) {
          const verified = Math.min(leaderCommit, prevLogIndex + entries.length);
          if (verified > state.commitIndex) state.commitIndex = verified;
        }
        answer(agrees);
      }
solutions/task-02-log-matching/log-matching.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 60a32bad32bbbfa00e8609e7a775e6deff2cd68b
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 2: Log matching.
      //
      // The follower accepts a message only if it has the entry just before the new ones. It truncates its log only at a
      // conflict, commits only entries that the message has verified, and persists its changes before it replies.
      //
      // Lesson steps: 1 to 5 onAppendEntries, in order. conflictHints is optional; see the lesson's "Details".

      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * An AppendEntries arrives. Follows Raft Fig. 2, AppendEntries RPC, receiver implementation 1 to
       * 5, after the rule for all servers about higher terms (§5.1). What the reply promises must be
       * on disk before the reply leaves.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
        // Step 1. Reject a stale leader, which could overwrite committed entries. The reply makes it step down (Raft §5.1).
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };

        let mustPersist = false;
        // Only a higher term clears the vote. Otherwise this server could vote twice in one term (Raft §5.2).
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          mustPersist = true;
        }
        // The sender leads the current term, so a candidate in this term has lost (Raft §5.2).
        state.role = 'follower';

        // The consistency check. Without it, two logs could share an entry but differ before that entry (Raft §5.3).
        const { prevLogIndex, prevLogTerm, entries } = message;
        if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {
          // A new term must survive a crash, even after a rejection.
          // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is
          // done. Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
          if (mustPersist) void ctx.persist();
          return { term: state.currentTerm, success: false, ...conflictHints(state, prevLogIndex, ctx) };
        }

        // Step 2. Skip the entries that the log already has. If it has all of them, firstNew is -1 and the log stays as it
        // is: the message may be late, and truncating could delete committed entries (Raft §5.3).
        const firstNew = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
        if (firstNew >= 0) {
          const index = prevLogIndex + 1 + firstNew;
          // Step 3. If the log has an entry at this index, that entry conflicts with the leader's. Delete it and all later
          // entries (Raft §5.3). With or without a conflict, append the new entries, as in step 2.
          if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
          ctx.log.append(state, ...entries.slice(firstNew));
          mustPersist = true;
        }

        // Step 4. Entries after lastVerified may differ from the leader's, so don't commit them (Raft Fig. 2, rule 5 for the
        // receiver). Math.max keeps a late message from lowering commitIndex.
        const lastVerified = prevLogIndex + entries.length;
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));

        // Step 5. After this reply the leader may commit the entries, so they must survive a crash (Raft Fig. 2).
        // A duplicate message needs no second write: its reply also waits for any write that is still running.
        if (mustPersist) void ctx.persist();
        return { term: state.currentTerm, success: true };
      }

      /**
       * Returns hints that let the leader lower nextIndex faster after a failed check at `index` (Raft §5.3): the term of the
       * entry at `index`, and the first index with that term. If the log is too short, the only hint is its last index + 1.
       */
      function conflictHints(state: RaftState, index: number, ctx: RaftContext): Partial<AppendEntriesReply> {
        const conflictTerm = ctx.log.termAt(state, index);
        if (conflictTerm === undefined) return { conflictIndex: ctx.log.lastIndex(state) + 1 };
        let conflictIndex = index;
        while (conflictIndex > 1 && ctx.log.termAt(state, conflictIndex - 1) === conflictTerm) conflictIndex--;
        return { conflictTerm, conflictIndex };
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * An AppendEntries arrives. Follows Raft Fig. 2, AppendEntries RPC, receiver implementation 1 to
       * 5, after the rule for all servers about higher terms (§5.1). What the reply promises must be
       * on disk before the reply leaves.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
        // 1. A leader of an earlier term is told so.
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };

        let mustPersist = false;
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          mustPersist = true;
        }
        // Whoever was a candidate in this term has lost to the sender.
        state.role = 'follower';

        // 2. The logs must agree on the entry before the new ones.
        const { prevLogIndex, prevLogTerm, entries } = message;
        if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {
          if (mustPersist) void ctx.persist();
          return { term: state.currentTerm, success: false, ...conflictHints(state, prevLogIndex, ctx) };
        }

        // 3. and 4. Entries that are here already stay; the first that differs goes, with all after it.
        const firstNew = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
        if (firstNew >= 0) {
          const index = prevLogIndex + 1 + firstNew;
          if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
          ctx.log.append(state, ...entries.slice(firstNew));
          mustPersist = true;
        }
        if (mustPersist) void ctx.persist();

        // 5. Only what this message has verified is known to be the leader's; beyond it may lie anything.
        const lastVerified = prevLogIndex + entries.length;
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));
        return { term: state.currentTerm, success: true };
      }

      /** Where the leader may look next (Raft §5.3, end): the first entry of the conflicting term, or the end of a short log. */
      function conflictHints(state: RaftState, index: number, ctx: RaftContext): Partial<AppendEntriesReply> {
        const conflictTerm = ctx.log.termAt(state, index);
        if (conflictTerm === undefined) return { conflictIndex: ctx.log.lastIndex(state) + 1 };
        let conflictIndex = index;
        while (conflictIndex > 1 && ctx.log.termAt(state, conflictIndex - 1) === conflictTerm) conflictIndex--;
        return { conflictTerm, conflictIndex };
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

      /**
       * A leader's AppendEntries reached this server. Follows Raft Fig. 2, AppendEntries RPC,
       * receiver implementation 1 to 5, after the rule for all servers about higher terms (§5.1).
       * The reply may leave only when what it promises is on disk.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
        // 1. A leader of an earlier term is told so.
        if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };

        let mustPersist = false;
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          mustPersist = true;
        }
        // Whoever was a candidate in this term has lost to the sender.
        state.role = 'follower';

        // 2. The logs must agree on the entry before the new ones.
        const { prevLogIndex, prevLogTerm, entries } = message;
        if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {
          if (mustPersist) void ctx.persist();
          return { term: state.currentTerm, success: false, ...conflictHints(state, prevLogIndex, ctx) };
        }

        // 3. and 4. Entries that are here already stay; the first that differs goes, with all after it.
        const firstNew = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
        if (firstNew >= 0) {
          const index = prevLogIndex + 1 + firstNew;
          if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
          ctx.log.append(state, ...entries.slice(firstNew));
          mustPersist = true;
        }
        if (mustPersist) void ctx.persist();

        // 5. Only what this message has verified is known to be the leader's; beyond it may lie anything.
        const lastVerified = prevLogIndex + entries.length;
        state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));
        return { term: state.currentTerm, success: true };
      }

      /** Where the leader may look next (Raft §5.3, end): the first entry of the conflicting term, or the end of a short log. */
      function conflictHints(state: RaftState, index: number, ctx: RaftContext): Partial<AppendEntriesReply> {
        const conflictTerm = ctx.log.termAt(state, index);
        if (conflictTerm === undefined) return { conflictIndex: ctx.log.lastIndex(state) + 1 };
        let conflictIndex = index;
        while (conflictIndex > 1 && ctx.log.termAt(state, conflictIndex - 1) === conflictTerm) conflictIndex--;
        return { conflictTerm, conflictIndex };
      }
