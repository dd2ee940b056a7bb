solutions/task-01-log-replication/accepted/conflict-hints.ts:
  - release: 0.1.0+de4fee02
    textDigest: c946288aff0c04e7c1fd04e2ac3f81f1f8be10f5
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        Index,
        NodeId,
        RaftContext,
        RaftState,
        Term,
      } from '#harness';

      /** Another correct design: the hints of a refusal skip a whole term at once (Raft §5.3, end). */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        state.nextIndex = {};
        state.matchIndex = {};
        for (const peer of ctx.peers) {
          state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
          state.matchIndex[peer] = 0;
        }
      }

      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: ctx.log.entriesFrom(state, prevLogIndex + 1),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          state.role = 'follower';
          state.currentTerm = reply.term;
          state.votedFor = null;
          void ctx.persist();
        } else if (state.role === 'leader' && request.term === state.currentTerm) {
          const known = state.matchIndex[from] ?? 0;
          if (reply.success) {
            const held = request.prevLogIndex + request.entries.length;
            if (held > known) state.matchIndex[from] = held;
            if (held >= (state.nextIndex[from] ?? 1)) state.nextIndex[from] = held + 1;
          } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1 && request.prevLogIndex > known) {
            const hinted = afterHint(state, request.prevLogIndex, reply, ctx);
            state.nextIndex[from] = Math.min(request.prevLogIndex, Math.max(known + 1, hinted));
            ctx.send(from, makeAppendEntries(state, from, ctx));
          }
        }
      }

      /** After this leader's own last entry of the conflicting term, if it has one; else where the follower's begin. */
      function afterHint(state: RaftState, refused: Index, reply: AppendEntriesReply, ctx: RaftContext): Index {
        if (reply.conflictIndex === undefined) return refused;
        const last = reply.conflictTerm === undefined ? undefined : lastOfTerm(state, reply.conflictTerm, refused, ctx);
        return last === undefined ? reply.conflictIndex : last + 1;
      }

      function lastOfTerm(state: RaftState, term: Term, upTo: Index, ctx: RaftContext): Index | undefined {
        for (let index = upTo; index > 0; index--) if (ctx.log.termAt(state, index) === term) return index;
        return undefined;
      }
solutions/task-01-log-replication/accepted/heartbeat-only.ts:
  - release: 0.1.0+de4fee02
    textDigest: 4e6eb820e9460b18a52f6e5fc6db7af40b992cbd
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Another correct design: nothing is sent but what the assembly asks for at each heartbeat, the
       * handler of a command waits for its write, and a refusal halves the distance to what is known.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        for (const peer of ctx.peers) {
          state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
          state.matchIndex[peer] = 0;
        }
      }

      export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {
        state.log.push({ term: state.currentTerm, command: message.command });
        await ctx.persist();
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const from = state.nextIndex[peer] ?? 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex: from - 1,
          prevLogTerm: state.log[from - 2]?.term ?? 0,
          entries: state.log.slice(from - 1),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void | Promise<void> {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          return ctx.persist();
        }
        if (state.role !== 'leader' || reply.term !== state.currentTerm || request.term !== reply.term) return;
        const known = state.matchIndex[from] ?? 0;
        const confirmed = reply.success ? request.prevLogIndex + request.entries.length : known;
        if (confirmed > known) {
          state.matchIndex[from] = confirmed;
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, confirmed + 1);
        } else if (
          !reply.success &&
          request.prevLogIndex > known &&
          request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1
        ) {
          state.nextIndex[from] = known + 1 + Math.floor((request.prevLogIndex - known) / 2);
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Another correct design: nothing is sent but what the assembly asks for at each heartbeat, the
       * handler of a command waits for its write, and a refusal halves the distance to what is known.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        for (const peer of ctx.peers) {
          state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
          state.matchIndex[peer] = 0;
        }
      }

      export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {
        state.log.push({ term: state.currentTerm, command: message.command });
        await ctx.persist();
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const from = state.nextIndex[peer] ?? 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex: from - 1,
          prevLogTerm: state.log[from - 2]?.term ?? 0,
          entries: state.log.slice(from - 1),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void | Promise<void> {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          return ctx.persist();
        }
        if (state.role !== 'leader' || reply.term !== state.currentTerm || request.term !== reply.term) return;
        const known = state.matchIndex[from] ?? 0;
        const confirmed = reply.success ? request.prevLogIndex + request.entries.length : known;
        if (confirmed > known) {
          state.matchIndex[from] = confirmed;
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, confirmed + 1);
        } else if (!reply.success && request.prevLogIndex > known && request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
          state.nextIndex[from] = known + 1 + Math.floor((request.prevLogIndex - known) / 2);
        }
      }
solutions/task-01-log-replication/accepted/pipelined.ts:
  - release: 0.1.0+de4fee02
    textDigest: 806ffab31c7149b2ac3fed29172b00e51aed2d22
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Another correct design: once a peer has confirmed something, nextIndex moves on with each
       * message that is sent, without waiting for the answer (thesis §10.2.2). A refusal falls back
       * to what is known to match, and to one probe at a time.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        const next = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, next]));
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
        state.own['streaming'] = [];
      }

      /** The peers that are sent to ahead of their answers. */
      const streaming = (state: RaftState): readonly NodeId[] => state.own['streaming'] as NodeId[];

      function setStreaming(state: RaftState, peer: NodeId, isStreaming: boolean): void {
        const others = streaming(state).filter((other) => other !== peer);
        state.own['streaming'] = isStreaming ? [...others, peer] : others;
      }

      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        for (const peer of streaming(state)) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const last = ctx.log.lastIndex(state);
        const nextIndex = state.nextIndex[peer] ?? last + 1;
        if (streaming(state).includes(peer)) state.nextIndex[peer] = last + 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex: nextIndex - 1,
          prevLogTerm: ctx.log.termAt(state, nextIndex - 1) ?? 0,
          entries: ctx.log.entriesFrom(state, nextIndex),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const matchIndex = state.matchIndex[from] ?? 0;
        if (reply.success) {
          state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
          setStreaming(state, from, true);
          return;
        }
        if (request.prevLogIndex <= matchIndex) return;
        if (streaming(state).includes(from)) {
          setStreaming(state, from, false);
          state.nextIndex[from] = matchIndex + 1;
        } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
          state.nextIndex[from] = request.prevLogIndex;
        } else {
          return;
        }
        ctx.send(from, makeAppendEntries(state, from, ctx));
      }
solutions/task-01-log-replication/accepted/sent-ahead.ts:
  - release: 0.1.0+de4fee02
    textDigest: 489c0bf74479a8729cbe36e74dc5e968ee7e4be0
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Another correct design: nextIndex says what has not been sent yet. It moves on with every message, even with the attempt that
       * answers a refusal. What is lost shows when the next heartbeat is refused.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        for (const peer of ctx.peers) {
          state.matchIndex[peer] = 0;
          state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
        }
      }

      export function onClientCommand(state: RaftState, { command }: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command });
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const first = state.nextIndex[peer] as number;
        state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex: first - 1,
          prevLogTerm: ctx.log.termAt(state, first - 1) as number,
          entries: ctx.log.entriesFrom(state, first),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const known = state.matchIndex[from] as number;
        if (reply.success) {
          state.matchIndex[from] = Math.max(known, request.prevLogIndex + request.entries.length);
        } else if (request.prevLogIndex > known) {
          state.nextIndex[from] = request.prevLogIndex;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Answer, AppendEntries, AppendEntriesReply, ClientCommand, NodeId, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: nextIndex says what has not been sent yet. It moves on with every message, even with the attempt that
       * answers a refusal. What is lost shows when the next heartbeat is refused.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        for (const peer of ctx.peers) {
          state.matchIndex[peer] = 0;
          state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
        }
      }

      export function onClientCommand(state: RaftState, { command }: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command });
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const first = state.nextIndex[peer] as number;
        state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex: first - 1,
          prevLogTerm: ctx.log.termAt(state, first - 1) as number,
          entries: ctx.log.entriesFrom(state, first),
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(state: RaftState, { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>, ctx: RaftContext): void {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const known = state.matchIndex[from] as number;
        if (reply.success) {
          state.matchIndex[from] = Math.max(known, request.prevLogIndex + request.entries.length);
        } else if (request.prevLogIndex > known) {
          state.nextIndex[from] = request.prevLogIndex;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
solutions/task-01-log-replication/accepted/stop-and-wait.ts:
  - release: 0.1.0+de4fee02
    textDigest: d11494dcd5493304ec86b1ed4f6b8cb1cc8c4300
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        Index,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      const MOST_ENTRIES = 2;

      /**
       * Another correct design: at most one message to each peer awaits its answer, with at most two
       * entries in it, and with none until the place is found where the logs agree (thesis §3.5).
       * A heartbeat sends again what got lost.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        const next = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, next]));
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
        state.own['awaited'] = {};
      }

      /** prevLogIndex of the message to each peer that has no answer yet. */
      function awaited(state: RaftState): Record<NodeId, Index | undefined> {
        return state.own['awaited'] as Record<NodeId, Index | undefined>;
      }

      export function onClientCommand(state: RaftState, { command }: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { command, term: state.currentTerm });
        void ctx.persist();
        for (const peer of ctx.peers) sendIfFree(state, peer, ctx);
      }

      function sendIfFree(state: RaftState, peer: NodeId, ctx: RaftContext): void {
        const nothingToSend = (state.matchIndex[peer] ?? 0) === ctx.log.lastIndex(state);
        if (awaited(state)[peer] !== undefined || nothingToSend) return;
        ctx.send(peer, makeAppendEntries(state, peer, ctx));
      }

      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
        const isFound = prevLogIndex === (state.matchIndex[peer] ?? 0);
        awaited(state)[peer] = prevLogIndex;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: isFound ? ctx.log.entriesFrom(state, prevLogIndex + 1).slice(0, MOST_ENTRIES) : [],
          leaderCommit: state.commitIndex,
        };
      }

      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) return stepDown(state, reply, ctx);
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        // Only the awaited answer counts; what comes late or twice was dealt with before.
        if (awaited(state)[from] !== request.prevLogIndex) return;
        awaited(state)[from] = undefined;
        const known = state.matchIndex[from] ?? 0;
        if (reply.success) {
          const held = Math.max(known, request.prevLogIndex + request.entries.length);
          state.matchIndex[from] = held;
          state.nextIndex[from] = held + 1;
        } else if (request.prevLogIndex > known) {
          state.nextIndex[from] = request.prevLogIndex;
        }
        sendIfFree(state, from, ctx);
      }

      function stepDown(state: RaftState, reply: AppendEntriesReply, ctx: RaftContext): void {
        state.currentTerm = reply.term;
        state.votedFor = null;
        state.role = 'follower';
        void ctx.persist();
      }
solutions/task-01-log-replication/log-replication.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 03b03c21010f4e6358fb068143a8634421d0ddf4
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 1: Log replication.
      //
      // The leader tracks each follower with a guess, nextIndex, and a fact, matchIndex. Rejections lower the guess until the
      // logs agree, and a success raises both numbers. A stale reply never undoes that progress.
      //
      // Lesson steps: 1 becomeLeader; 2 makeAppendEntries; 3 onClientCommand; 4 and 5 onAppendEntriesReply.

      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        // Guess that every follower has the whole log. A wrong guess only costs a retry.
        const nextIndex = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex]));
        // Discard the values from an earlier term: another leader may have replaced those entries since.
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
      }

      /**
       * A client's command arrives at this leader: append it as an entry of the current term, persist,
       * and replicate it. Take nothing but `message.command` from the client. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        // Send before persisting, so that all servers write at the same time. This is safe because the leader's own copy
        // counts towards a majority only when it is on disk (thesis §10.2.1).
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        // No await is needed: the node counts the leader's own copy only when the write is done. Outside this workbook, wait
        // for the write yourself, or a crash can lose an entry that you have counted.
        void ctx.persist();
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        // The `??` defaults in this file are only for the type checker: becomeLeader sets both indices for every peer, and
        // the leader always knows the term at prevLogIndex.
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        const prevLogIndex = nextIndex - 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: ctx.log.entriesFrom(state, nextIndex),
          leaderCommit: state.commitIndex,
        };
      }

      /**
       * A reply to an AppendEntries arrives, perhaps late, perhaps twice, perhaps to a request of an
       * earlier term. On success, raise matchIndex and nextIndex; on a refusal, probe further back; if
       * the reply's term is higher, step down. Raft §5.1, §5.3, Fig. 2 (rules for leaders).
       */
      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        // A newer election has started, so another server may be the leader by now. Step down (Raft §5.1).
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
          return;
        }
        // Ignore the reply if this server is no longer the leader, or if the request is from an earlier term. Another leader
        // may have changed either log since then, so the reply no longer proves that the logs match (Raft §5.1, §5.3).
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;

        const matchIndex = state.matchIndex[from] ?? 0;
        const nextIndex = state.nextIndex[from] ?? 1;
        if (reply.success) {
          // The follower confirms only this request. The log may have grown since, and counting the newer entries could
          // commit an entry that no majority stores (Raft §5.3). Math.max keeps a stale success from lowering either index.
          state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
          state.nextIndex[from] = Math.max(nextIndex, state.matchIndex[from] + 1);
        } else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {
          // The follower rejected the current guess, so retry from one entry earlier (Raft §5.3). The first condition ignores
          // rejections of an older guess. The second keeps nextIndex above matchIndex, and therefore at 1 or above.
          state.nextIndex[from] = nextIndex - 1;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Answer,
        AppendEntries,
        AppendEntriesReply,
        ClientCommand,
        NodeId,
        RaftContext,
        RaftState,
      } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        const next = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, next]));
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
      }

      /**
       * A client's command arrives at this leader: append it as an entry of the current term, persist,
       * and replicate it. Take nothing but `message.command` from the client. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        // The followers may write while this server does (thesis §10.2.1); its own copy counts once it is on disk.
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        const prevLogIndex = nextIndex - 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: ctx.log.entriesFrom(state, nextIndex),
          leaderCommit: state.commitIndex,
        };
      }

      /**
       * A reply to an AppendEntries arrives, perhaps late, perhaps twice, perhaps to a request of an
       * earlier term. On success, raise matchIndex and nextIndex; on a refusal, probe further back; if
       * the reply's term is higher, step down. Raft §5.1, §5.3, Fig. 2 (rules for leaders).
       */
      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
          return;
        }
        // A reply to a request of an earlier term says nothing about the log that this server has now.
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;

        const matchIndex = state.matchIndex[from] ?? 0;
        const nextIndex = state.nextIndex[from] ?? 1;
        if (reply.success) {
          state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
          state.nextIndex[from] = Math.max(nextIndex, state.matchIndex[from] + 1);
        } else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {
          // Only the refusal of the present probe moves it; what is known to match is never probed again.
          state.nextIndex[from] = nextIndex - 1;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Answer, AppendEntries, AppendEntriesReply, ClientCommand, NodeId, RaftContext, RaftState } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        const next = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, next]));
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
      }

      /**
       * A client's command arrives at this leader: append it as an entry of the current term, persist,
       * and replicate it. Take nothing but `message.command` from the client. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        // The followers may write while this server does (thesis §10.2.1); its own copy counts once it is on disk.
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        const prevLogIndex = nextIndex - 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: ctx.log.entriesFrom(state, nextIndex),
          leaderCommit: state.commitIndex,
        };
      }

      /**
       * A reply to an AppendEntries arrives, perhaps late, perhaps twice, perhaps to a request of an
       * earlier term. On success, raise matchIndex and nextIndex; on a refusal, probe further back; if
       * the reply's term is higher, step down. Raft §5.1, §5.3, Fig. 2 (rules for leaders).
       */
      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
          return;
        }
        // A reply to a request of an earlier term says nothing about the log that this server has now.
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;

        const matchIndex = state.matchIndex[from] ?? 0;
        const nextIndex = state.nextIndex[from] ?? 1;
        if (reply.success) {
          state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
          state.nextIndex[from] = Math.max(nextIndex, state.matchIndex[from] + 1);
        } else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {
          // Only the refusal of the present probe moves it; what is known to match is never probed again.
          state.nextIndex[from] = nextIndex - 1;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Answer, AppendEntries, AppendEntriesReply, ClientCommand, NodeId, RaftContext, RaftState } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        const next = ctx.log.lastIndex(state) + 1;
        state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, next]));
        state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
      }

      /**
       * A client's command reached this leader: append it as an entry of the current term, persist,
       * and replicate it. Only `message.command` is the client's to choose. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: message.command });
        // The followers may write while this server does (thesis §10.2.1); its own copy counts once it is on disk.
        for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
        void ctx.persist();
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        const prevLogIndex = nextIndex - 1;
        return {
          type: 'AppendEntries',
          term: state.currentTerm,
          leaderId: ctx.id,
          prevLogIndex,
          prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
          entries: ctx.log.entriesFrom(state, nextIndex),
          leaderCommit: state.commitIndex,
        };
      }

      /**
       * A reply came back: perhaps late, perhaps a second time, perhaps of an earlier term. Raises
       * matchIndex and nextIndex on success, probes further back on a refusal, and steps down when
       * the reply's term is higher. Raft §5.1, §5.3, Fig. 2 (rules for leaders).
       */
      export function onAppendEntriesReply(
        state: RaftState,
        { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          state.currentTerm = reply.term;
          state.votedFor = null;
          state.role = 'follower';
          void ctx.persist();
          return;
        }
        // A reply to a request of an earlier term says nothing about the log that this server has now.
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;

        const matchIndex = state.matchIndex[from] ?? 0;
        const nextIndex = state.nextIndex[from] ?? 1;
        if (reply.success) {
          state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
          state.nextIndex[from] = Math.max(nextIndex, state.matchIndex[from] + 1);
        } else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {
          // Only the refusal of the present probe moves it; what is known to match is never probed again.
          state.nextIndex[from] = nextIndex - 1;
          ctx.send(from, makeAppendEntries(state, from, ctx));
        }
      }
