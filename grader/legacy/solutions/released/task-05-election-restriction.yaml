solutions/task-05-election-restriction/accepted/asked-by-rpc.ts:
  - release: 0.1.0+de4fee02
    textDigest: 8eba5e79bac9bbdcb5972a19d6c48b93a7dc4b8a
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Another correct design: votes are asked for by RPC, one promise a peer, and nobody waits for all of
       * them. Each answer goes where others' answers go.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        leaveTerm(state, state.currentTerm + 1);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        const request: RequestVote = {
          type: 'RequestVote',
          term: state.currentTerm,
          candidateId: ctx.id,
          ...ends(state, ctx),
        };
        for (const from of ctx.peers) {
          void ctx.rpc(from, request, 150).then(
            (reply) => onVoteReply(state, { from, request, reply: reply as RequestVoteReply }, ctx),
            () => undefined,
          );
        }
        if (ctx.peers.length === 0) state.role = 'leader';
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          leaveTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        const wasGranted = reply.voteGranted && state.role === 'candidate' && request.term === state.currentTerm;
        if (!wasGranted) return;
        state.votesGranted = [...state.votesGranted.filter((voter) => voter !== from), from];
        if (2 * state.votesGranted.length > ctx.peers.length + 1) state.role = 'leader';
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
        let mustPersist = false;
        if (message.term > state.currentTerm) {
          leaveTerm(state, message.term);
          mustPersist = true;
        }
        const voteGranted = [null, message.candidateId].includes(state.votedFor) && isUpToDate(message, ends(state, ctx));
        if (voteGranted && state.votedFor === null) {
          state.votedFor = message.candidateId;
          mustPersist = true;
        }
        if (voteGranted) resetElectionTimer(ctx);
        if (mustPersist) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm === voter.lastLogTerm) return candidate.lastLogIndex >= voter.lastLogIndex;
        return candidate.lastLogTerm > voter.lastLogTerm;
      }

      function leaveTerm(state: RaftState, term: number): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      function ends(state: RaftState, { log }: RaftContext): LogEnd {
        const lastLogIndex = log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Another correct design: votes are asked for by RPC, one promise a peer, and nobody waits for all of
       * them. Each answer goes where others' answers go.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        leaveTerm(state, state.currentTerm + 1);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        const request: RequestVote = { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...ends(state, ctx) };
        for (const from of ctx.peers) {
          void ctx.rpc(from, request, 150).then(
            (reply) => onVoteReply(state, { from, request, reply: reply as RequestVoteReply }, ctx),
            () => undefined,
          );
        }
        if (ctx.peers.length === 0) state.role = 'leader';
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          leaveTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        const wasGranted = reply.voteGranted && state.role === 'candidate' && request.term === state.currentTerm;
        if (!wasGranted) return;
        state.votesGranted = [...state.votesGranted.filter((voter) => voter !== from), from];
        if (2 * state.votesGranted.length > ctx.peers.length + 1) state.role = 'leader';
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
        let mustPersist = false;
        if (message.term > state.currentTerm) {
          leaveTerm(state, message.term);
          mustPersist = true;
        }
        const voteGranted = [null, message.candidateId].includes(state.votedFor) && isUpToDate(message, ends(state, ctx));
        if (voteGranted && state.votedFor === null) {
          state.votedFor = message.candidateId;
          mustPersist = true;
        }
        if (voteGranted) resetElectionTimer(ctx);
        if (mustPersist) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm === voter.lastLogTerm) return candidate.lastLogIndex >= voter.lastLogIndex;
        return candidate.lastLogTerm > voter.lastLogTerm;
      }

      function leaveTerm(state: RaftState, term: number): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      function ends(state: RaftState, { log }: RaftContext): LogEnd {
        const lastLogIndex = log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
      }
solutions/task-05-election-restriction/accepted/async-persist.ts:
  - release: 0.1.0+de4fee02
    textDigest: 65159dca59f3a0f50932edfcd6adf60376f0790b
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Another correct design: the handlers wait for their writes. A vote is recorded together with the
       * check that allows it, and what happens after an `await` is done only if it still fits.
       */
      export async function onRequestVote(
        state: RaftState,
        message: RequestVote,
        ctx: RaftContext,
      ): Promise<RequestVoteReply> {
        const voteGranted = judge(state, message, ctx);
        const { currentTerm } = state;
        if (currentTerm !== ctx.disk['currentTerm'] || voteGranted) await ctx.persist();
        return { term: currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        const isLonger = candidate.lastLogIndex - voter.lastLogIndex;
        const isLater = candidate.lastLogTerm - voter.lastLogTerm;
        return isLater > 0 || (isLater === 0 && isLonger >= 0);
      }

      export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
        const term = state.currentTerm + 1;
        Object.assign(state, {
          currentTerm: term,
          role: 'candidate',
          leaderId: null,
          votedFor: ctx.id,
          votesGranted: [ctx.id],
        });
        const end = ownEnd(state, ctx);
        await ctx.persist();
        if (state.currentTerm !== term || state.role !== 'candidate') return;
        if (ctx.peers.length === 0) state.role = 'leader';
        for (const peer of ctx.peers) ctx.send(peer, { type: 'RequestVote', term, candidateId: ctx.id, ...end });
      }

      export async function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): Promise<void> {
        if (reply.term > state.currentTerm) {
          adopt(state, reply.term);
          await ctx.persist();
          return;
        }
        const isCurrent = state.role === 'candidate' && request.term === state.currentTerm;
        if (!isCurrent || !reply.voteGranted || state.votesGranted.includes(from)) return;
        state.votesGranted.push(from);
        if (state.votesGranted.length > (ctx.peers.length + 1) / 2) state.role = 'leader';
      }

      /** Decides and records in one go; nothing is waited for here. */
      function judge(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
        if (message.term < state.currentTerm) return false;
        if (message.term > state.currentTerm) adopt(state, message.term);
        if ((state.votedFor ?? message.candidateId) !== message.candidateId) return false;
        if (!isUpToDate(message, ownEnd(state, ctx))) return false;
        state.votedFor = message.candidateId;
        resetElectionTimer(ctx);
        return true;
      }

      function adopt(state: RaftState, term: number): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      function ownEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const last = state.log.at(-1);
        return { lastLogIndex: ctx.log.lastIndex(state), lastLogTerm: last?.term ?? 0 };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Another correct design: the handlers wait for their writes. A vote is recorded together with the
       * check that allows it, and what happens after an `await` is done only if it still fits.
       */
      export async function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): Promise<RequestVoteReply> {
        const voteGranted = judge(state, message, ctx);
        const { currentTerm } = state;
        if (currentTerm !== ctx.disk['currentTerm'] || voteGranted) await ctx.persist();
        return { term: currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        const isLonger = candidate.lastLogIndex - voter.lastLogIndex;
        const isLater = candidate.lastLogTerm - voter.lastLogTerm;
        return isLater > 0 || (isLater === 0 && isLonger >= 0);
      }

      export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
        const term = state.currentTerm + 1;
        Object.assign(state, { currentTerm: term, role: 'candidate', leaderId: null, votedFor: ctx.id, votesGranted: [ctx.id] });
        const end = ownEnd(state, ctx);
        await ctx.persist();
        if (state.currentTerm !== term || state.role !== 'candidate') return;
        if (ctx.peers.length === 0) state.role = 'leader';
        for (const peer of ctx.peers) ctx.send(peer, { type: 'RequestVote', term, candidateId: ctx.id, ...end });
      }

      export async function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): Promise<void> {
        if (reply.term > state.currentTerm) {
          adopt(state, reply.term);
          await ctx.persist();
          return;
        }
        const isCurrent = state.role === 'candidate' && request.term === state.currentTerm;
        if (!isCurrent || !reply.voteGranted || state.votesGranted.includes(from)) return;
        state.votesGranted.push(from);
        if (state.votesGranted.length > (ctx.peers.length + 1) / 2) state.role = 'leader';
      }

      /** Decides and records in one go; nothing is waited for here. */
      function judge(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
        if (message.term < state.currentTerm) return false;
        if (message.term > state.currentTerm) adopt(state, message.term);
        if ((state.votedFor ?? message.candidateId) !== message.candidateId) return false;
        if (!isUpToDate(message, ownEnd(state, ctx))) return false;
        state.votedFor = message.candidateId;
        resetElectionTimer(ctx);
        return true;
      }

      function adopt(state: RaftState, term: number): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      function ownEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const last = state.log.at(-1);
        return { lastLogIndex: ctx.log.lastIndex(state), lastLogTerm: last?.term ?? 0 };
      }
solutions/task-05-election-restriction/accepted/awaited-polls.ts:
  - release: 0.1.0+de4fee02
    textDigest: 1fa8616e9f10c9f364fa7d43722d5d2d41c39c43
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Another correct design: an election is one async function, which polls the others by RPC, first for PreVotes (thesis §9.6) and then for votes. */
      export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
        if (state.own['isCanvassing'] === true) return;
        const term = state.currentTerm + 1;
        state.own['isCanvassing'] = true;
        const wouldWin = await poll(state, { term, preVote: true }, ctx);
        delete state.own['isCanvassing'];
        if (!wouldWin || state.currentTerm >= term || state.role === 'leader') return;
        Object.assign(state, { currentTerm: term, role: 'candidate', votedFor: ctx.id, leaderId: null });
        void ctx.persist();
        const hasWon = await poll(state, { term }, ctx);
        if (hasWon && state.currentTerm === term) state.role = 'leader';
      }

      /** Whether a majority says yes. Later answers still count for their terms. */
      function poll(state: RaftState, about: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): Promise<boolean> {
        const request: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...endOf(state, ctx), ...about };
        return new Promise((resolve) => {
          let votes = 0;
          const count = (): void => {
            if (2 * ++votes > ctx.peers.length + 1) resolve(true);
          };
          count();
          const answers = ctx.peers.map(async (peer) => {
            const reply = (await ctx.rpc(peer, request, 100)) as RequestVoteReply;
            hearOf(state, reply.term, ctx);
            if (reply.voteGranted) count();
          });
          void Promise.allSettled(answers).then(() => resolve(false));
        });
      }

      export function onVoteReply(): void {
        // Nothing is sent by `ctx.send`, so no answer comes here.
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const isGood = isUpToDate(message, endOf(state, ctx));
        if (message.preVote === true)
          return { term: state.currentTerm, voteGranted: isGood && message.term > state.currentTerm };
        hearOf(state, message.term, ctx);
        const voteGranted =
          isGood && message.term === state.currentTerm && [null, message.candidateId].includes(state.votedFor);
        if (voteGranted) {
          state.votedFor = message.candidateId;
          void ctx.persist();
          resetElectionTimer(ctx);
        }
        return { term: state.currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0;
      }

      function hearOf(state: RaftState, term: Term, ctx: RaftContext): void {
        if (term <= state.currentTerm) return;
        Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
        void ctx.persist();
      }

      function endOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+8649c812
    text: |
      import { resetElectionTimer, type LogEnd, type RaftContext, type RaftState, type RequestVote, type RequestVoteReply, type Term } from '#harness';

      /** Another correct design: an election is one async function, which polls the others by RPC, first for PreVotes (thesis §9.6) and then for votes. */
      export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
        if (state.own['isCanvassing'] === true) return;
        const term = state.currentTerm + 1;
        state.own['isCanvassing'] = true;
        const wouldWin = await poll(state, { term, preVote: true }, ctx);
        delete state.own['isCanvassing'];
        if (!wouldWin || state.currentTerm >= term || state.role === 'leader') return;
        Object.assign(state, { currentTerm: term, role: 'candidate', votedFor: ctx.id, leaderId: null });
        void ctx.persist();
        const hasWon = await poll(state, { term }, ctx);
        if (hasWon && state.currentTerm === term) state.role = 'leader';
      }

      /** Whether a majority says yes. Later answers still count for their terms. */
      function poll(state: RaftState, about: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): Promise<boolean> {
        const request: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...endOf(state, ctx), ...about };
        return new Promise((resolve) => {
          let votes = 0;
          const count = (): void => {
            if (2 * ++votes > ctx.peers.length + 1) resolve(true);
          };
          count();
          const answers = ctx.peers.map(async (peer) => {
            const reply = (await ctx.rpc(peer, request, 100)) as RequestVoteReply;
            hearOf(state, reply.term, ctx);
            if (reply.voteGranted) count();
          });
          void Promise.allSettled(answers).then(() => resolve(false));
        });
      }

      export function onVoteReply(): void {
        // Nothing is sent by `ctx.send`, so no answer comes here.
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const isGood = isUpToDate(message, endOf(state, ctx));
        if (message.preVote === true) return { term: state.currentTerm, voteGranted: isGood && message.term > state.currentTerm };
        hearOf(state, message.term, ctx);
        const voteGranted = isGood && message.term === state.currentTerm && [null, message.candidateId].includes(state.votedFor);
        if (voteGranted) {
          state.votedFor = message.candidateId;
          void ctx.persist();
          resetElectionTimer(ctx);
        }
        return { term: state.currentTerm, voteGranted };
      }

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0;
      }

      function hearOf(state: RaftState, term: Term, ctx: RaftContext): void {
        if (term <= state.currentTerm) return;
        Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
        void ctx.persist();
      }

      function endOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
solutions/task-05-election-restriction/accepted/pre-vote.ts:
  - release: 0.1.0+de4fee02
    textDigest: 22c3471035b7c75c382e664f14b9a5e39a042e77
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** How long a server that hears a leader is sure that there is one, in virtual milliseconds. */
      const QUIET_MS = 150;

      /** The term that this server would run in, and who would vote for it. */
      interface Canvass {
        readonly term: Term;
        readonly voters: readonly NodeId[];
      }

      export const isUpToDate = (candidate: LogEnd, voter: LogEnd): boolean =>
        candidate.lastLogTerm > voter.lastLogTerm ||
        (candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex);

      /**
       * Another correct design: PreVote (thesis §9.6). A server first asks whether it would be elected; only
       * when a majority says so does it begin a new term. What is asked like that changes nothing at the voter.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        if (message.preVote === true) {
          const voteGranted =
            message.term > state.currentTerm && !hasLeader(state, ctx) && isUpToDate(message, endOf(state, ctx));
          return { term: state.currentTerm, voteGranted };
        }
        if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
        const isLater = message.term > state.currentTerm;
        if (isLater) beginTerm(state, message.term);
        const isFree = state.votedFor === null || state.votedFor === message.candidateId;
        const voteGranted = isFree && isUpToDate(message, endOf(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          resetElectionTimer(ctx);
        }
        if (isLater || voteGranted) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.role = 'follower';
        state.leaderId = null;
        const term = state.currentTerm + 1;
        if (isMajority([ctx.id], ctx)) {
          run(state, term, ctx);
          return;
        }
        state.own['canvass'] = { term, voters: [ctx.id] } satisfies Canvass;
        askAll(state, { term, preVote: true }, ctx);
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          beginTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        if (!reply.voteGranted) return;
        if (request.preVote === true) countPreVote(state, from, request.term, ctx);
        else if (state.role === 'candidate' && request.term === state.currentTerm) countVote(state, from, ctx);
      }

      function countPreVote(state: RaftState, from: NodeId, term: Term, ctx: RaftContext): void {
        const canvass = state.own['canvass'] as Canvass | undefined;
        if (canvass?.term !== term || term !== state.currentTerm + 1 || hasLeader(state, ctx)) return;
        const voters = [...new Set([...canvass.voters, from])];
        if (!isMajority(voters, ctx)) {
          state.own['canvass'] = { term, voters } satisfies Canvass;
          return;
        }
        delete state.own['canvass'];
        run(state, term, ctx);
      }

      /** A real candidacy: with its own vote, a server that is alone has won. */
      function run(state: RaftState, term: Term, ctx: RaftContext): void {
        beginTerm(state, term);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        askAll(state, { term }, ctx);
        if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
      }

      function countVote(state: RaftState, from: NodeId, ctx: RaftContext): void {
        if (!state.votesGranted.includes(from)) state.votesGranted.push(from);
        if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
      }

      function askAll(state: RaftState, about: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): void {
        const message: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...endOf(state, ctx), ...about };
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      const isMajority = (voters: readonly NodeId[], ctx: RaftContext): boolean => 2 * voters.length > ctx.peers.length + 1;

      /** A leader has itself; a follower, whoever has spoken to it lately. */
      function hasLeader(state: RaftState, ctx: RaftContext): boolean {
        return state.role === 'leader' || (state.leaderId !== null && ctx.now() - state.heardAtMs < QUIET_MS);
      }

      function beginTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.leaderId = null;
        state.role = 'follower';
      }

      function endOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** How long a server that hears a leader is sure that there is one, in virtual milliseconds. */
      const QUIET_MS = 150;

      /** The term that this server would run in, and who would vote for it. */
      interface Canvass {
        readonly term: Term;
        readonly voters: readonly NodeId[];
      }

      export const isUpToDate = (candidate: LogEnd, voter: LogEnd): boolean =>
        candidate.lastLogTerm > voter.lastLogTerm ||
        (candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex);

      /**
       * Another correct design: PreVote (thesis §9.6). A server first asks whether it would be elected; only
       * when a majority says so does it begin a new term. What is asked like that changes nothing at the voter.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        if (message.preVote === true) {
          const voteGranted = message.term > state.currentTerm && !hasLeader(state, ctx) && isUpToDate(message, endOf(state, ctx));
          return { term: state.currentTerm, voteGranted };
        }
        if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
        const isLater = message.term > state.currentTerm;
        if (isLater) beginTerm(state, message.term);
        const isFree = state.votedFor === null || state.votedFor === message.candidateId;
        const voteGranted = isFree && isUpToDate(message, endOf(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          resetElectionTimer(ctx);
        }
        if (isLater || voteGranted) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.role = 'follower';
        state.leaderId = null;
        const term = state.currentTerm + 1;
        if (isMajority([ctx.id], ctx)) {
          run(state, term, ctx);
          return;
        }
        state.own['canvass'] = { term, voters: [ctx.id] } satisfies Canvass;
        askAll(state, { term, preVote: true }, ctx);
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          beginTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        if (!reply.voteGranted) return;
        if (request.preVote === true) countPreVote(state, from, request.term, ctx);
        else if (state.role === 'candidate' && request.term === state.currentTerm) countVote(state, from, ctx);
      }

      function countPreVote(state: RaftState, from: NodeId, term: Term, ctx: RaftContext): void {
        const canvass = state.own['canvass'] as Canvass | undefined;
        if (canvass?.term !== term || term !== state.currentTerm + 1 || hasLeader(state, ctx)) return;
        const voters = [...new Set([...canvass.voters, from])];
        if (!isMajority(voters, ctx)) {
          state.own['canvass'] = { term, voters } satisfies Canvass;
          return;
        }
        delete state.own['canvass'];
        run(state, term, ctx);
      }

      /** A real candidacy: with its own vote, a server that is alone has won. */
      function run(state: RaftState, term: Term, ctx: RaftContext): void {
        beginTerm(state, term);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        askAll(state, { term }, ctx);
        if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
      }

      function countVote(state: RaftState, from: NodeId, ctx: RaftContext): void {
        if (!state.votesGranted.includes(from)) state.votesGranted.push(from);
        if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
      }

      function askAll(state: RaftState, about: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): void {
        const message: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...endOf(state, ctx), ...about };
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      const isMajority = (voters: readonly NodeId[], ctx: RaftContext): boolean => 2 * voters.length > ctx.peers.length + 1;

      /** A leader has itself; a follower, whoever has spoken to it lately. */
      function hasLeader(state: RaftState, ctx: RaftContext): boolean {
        return state.role === 'leader' || (state.leaderId !== null && ctx.now() - state.heardAtMs < QUIET_MS);
      }

      function beginTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.leaderId = null;
        state.role = 'follower';
      }

      function endOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
solutions/task-05-election-restriction/accepted/sticky.ts:
  - release: 0.1.0+de4fee02
    textDigest: 7165fd27a28cdd9ee493f709713cefedf4745a3c
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Nobody's election timer fires sooner than this after a message of the leader. */
      const ELECTION_TIMEOUT_MS_MIN = 150;

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm > voter.lastLogTerm) return true;
        if (candidate.lastLogTerm < voter.lastLogTerm) return false;
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * Another correct design: a server that has just heard from a leader doesn't let others disturb it
       * (thesis §4.2.3), and such a request leaves no trace, not even its term. The leader refuses too, and
       * learns of later terms from answers. Votes are counted in a set that only `startElection` makes.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const refused: RequestVoteReply = { term: state.currentTerm, voteGranted: false };
        const { term, candidateId } = message;
        if (term < state.currentTerm || hearsLeader(state, ctx)) return refused;
        if (term > state.currentTerm) {
          stepDown(state, term);
          void ctx.persist();
        }
        if (state.votedFor !== null && state.votedFor !== candidateId) return { term, voteGranted: false };
        if (!isUpToDate(message, ownEnd(state, ctx))) return { term, voteGranted: false };
        if (state.votedFor === null) {
          state.votedFor = candidateId;
          void ctx.persist();
        }
        resetElectionTimer(ctx);
        return { term, voteGranted: true };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        const isAlone = ctx.peers.length === 0;
        state.role = isAlone ? 'leader' : 'candidate';
        state.currentTerm++;
        state.votedFor = ctx.id;
        state.own['voters'] = new Set([ctx.id]);
        state.leaderId = null;
        void ctx.persist();
        const message: RequestVote = {
          type: 'RequestVote',
          term: state.currentTerm,
          candidateId: ctx.id,
          ...ownEnd(state, ctx),
        };
        ctx.peers.forEach((peer) => ctx.send(peer, message));
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          stepDown(state, reply.term);
          void ctx.persist();
        } else if (state.role === 'candidate' && reply.voteGranted && request.term === state.currentTerm) {
          const voters = (state.own['voters'] as Set<NodeId>).add(from);
          if (voters.size >= Math.floor((ctx.peers.length + 1) / 2) + 1) state.role = 'leader';
        }
      }

      function hearsLeader(state: RaftState, ctx: RaftContext): boolean {
        if (state.role === 'leader') return true;
        if (state.leaderId === null) return false;
        return ctx.now() - state.heardAtMs < ELECTION_TIMEOUT_MS_MIN;
      }

      function stepDown(state: RaftState, term: Term): void {
        Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
      }

      function ownEnd(state: RaftState, { log }: RaftContext): LogEnd {
        const lastLogIndex = log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Nobody's election timer fires sooner than this after a message of the leader. */
      const ELECTION_TIMEOUT_MS_MIN = 150;

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm > voter.lastLogTerm) return true;
        if (candidate.lastLogTerm < voter.lastLogTerm) return false;
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * Another correct design: a server that has just heard from a leader doesn't let others disturb it
       * (thesis §4.2.3), and such a request leaves no trace, not even its term. The leader refuses too, and
       * learns of later terms from answers. Votes are counted in a set that only `startElection` makes.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const refused: RequestVoteReply = { term: state.currentTerm, voteGranted: false };
        const { term, candidateId } = message;
        if (term < state.currentTerm || hearsLeader(state, ctx)) return refused;
        if (term > state.currentTerm) {
          stepDown(state, term);
          void ctx.persist();
        }
        if (state.votedFor !== null && state.votedFor !== candidateId) return { term, voteGranted: false };
        if (!isUpToDate(message, ownEnd(state, ctx))) return { term, voteGranted: false };
        if (state.votedFor === null) {
          state.votedFor = candidateId;
          void ctx.persist();
        }
        resetElectionTimer(ctx);
        return { term, voteGranted: true };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        const isAlone = ctx.peers.length === 0;
        state.role = isAlone ? 'leader' : 'candidate';
        state.currentTerm++;
        state.votedFor = ctx.id;
        state.own['voters'] = new Set([ctx.id]);
        state.leaderId = null;
        void ctx.persist();
        const message: RequestVote = { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...ownEnd(state, ctx) };
        ctx.peers.forEach((peer) => ctx.send(peer, message));
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          stepDown(state, reply.term);
          void ctx.persist();
        } else if (state.role === 'candidate' && reply.voteGranted && request.term === state.currentTerm) {
          const voters = (state.own['voters'] as Set<NodeId>).add(from);
          if (voters.size >= Math.floor((ctx.peers.length + 1) / 2) + 1) state.role = 'leader';
        }
      }

      function hearsLeader(state: RaftState, ctx: RaftContext): boolean {
        if (state.role === 'leader') return true;
        if (state.leaderId === null) return false;
        return ctx.now() - state.heardAtMs < ELECTION_TIMEOUT_MS_MIN;
      }

      function stepDown(state: RaftState, term: Term): void {
        Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
      }

      function ownEnd(state: RaftState, { log }: RaftContext): LogEnd {
        const lastLogIndex = log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Nobody's election timer fires sooner than this after a message of the leader. */
      const ELECTION_TIMEOUT_MS_MIN = 150;

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm > voter.lastLogTerm) return true;
        if (candidate.lastLogTerm < voter.lastLogTerm) return false;
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * Another correct design: a server that has just heard from a leader doesn't let others disturb it
       * (thesis §4.2.3), and such a request leaves no trace, not even its term.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const refused: RequestVoteReply = { term: state.currentTerm, voteGranted: false };
        const { term, candidateId } = message;
        if (term < state.currentTerm || hearsLeader(state, ctx)) return refused;
        if (term > state.currentTerm) {
          stepDown(state, term);
          void ctx.persist();
        }
        if (state.votedFor !== null && state.votedFor !== candidateId) return { term, voteGranted: false };
        if (!isUpToDate(message, ownEnd(state, ctx))) return { term, voteGranted: false };
        if (state.votedFor === null) {
          state.votedFor = candidateId;
          void ctx.persist();
        }
        resetElectionTimer(ctx);
        return { term, voteGranted: true };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        const isAlone = ctx.peers.length === 0;
        state.role = isAlone ? 'leader' : 'candidate';
        state.currentTerm++;
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        state.leaderId = null;
        void ctx.persist();
        const message: RequestVote = { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...ownEnd(state, ctx) };
        ctx.peers.forEach((peer) => ctx.send(peer, message));
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          stepDown(state, reply.term);
          void ctx.persist();
        } else if (state.role === 'candidate' && reply.voteGranted && request.term === state.currentTerm) {
          const voters = new Set(state.votesGranted).add(from);
          state.votesGranted = [...voters];
          if (voters.size >= Math.floor((ctx.peers.length + 1) / 2) + 1) state.role = 'leader';
        }
      }

      function hearsLeader(state: RaftState, ctx: RaftContext): boolean {
        if (state.role === 'leader' || state.leaderId === null) return false;
        return ctx.now() - state.heardAtMs < ELECTION_TIMEOUT_MS_MIN;
      }

      function stepDown(state: RaftState, term: Term): void {
        Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
      }

      function ownEnd(state: RaftState, { log }: RaftContext): LogEnd {
        const lastLogIndex = log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
      }
solutions/task-05-election-restriction/accepted/votes-by-term.ts:
  - release: 0.1.0+de4fee02
    textDigest: ad6fdd4f4996ef9d9ab2e49461b19592cfdd6b09
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Who voted for this server, by term. */
      type Ballots = Record<Term, Record<NodeId, true>>;

      /**
       * Another correct design: votes are kept by term in a field of its own, log ends are compared as
       * tuples, every answer is made by `ctx.reply` after a write, and terms are dealt with in one place.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        const [a, b] = [candidate, voter].map(({ lastLogTerm, lastLogIndex }) => [lastLogTerm, lastLogIndex] as const);
        return a === undefined || b === undefined || !isSmaller(a, b);
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): undefined {
        heardOf(state, message.term);
        const voteGranted = mayVote(state, message, ctx);
        if (voteGranted) {
          state.votedFor = message.candidateId;
          resetElectionTimer(ctx);
        }
        void ctx.persist();
        ctx.reply({ term: state.currentTerm, voteGranted });
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        heardOf(state, state.currentTerm + 1);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        void ctx.persist();
        const end = lastOf(state, ctx);
        for (const peer of ctx.peers)
          ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...end });
        count(state, ctx.id, state.currentTerm, ctx);
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        if (heardOf(state, answer.reply.term)) void ctx.persist();
        if (answer.reply.voteGranted) count(state, answer.from, answer.request.term, ctx);
      }

      function count(state: RaftState, voter: NodeId, term: Term, ctx: RaftContext): void {
        const ballots = (state.own['ballots'] ??= {}) as Ballots;
        const voters = (ballots[term] ??= {});
        voters[voter] = true;
        const isMine = term === state.currentTerm && state.role === 'candidate' && state.votedFor === ctx.id;
        if (isMine && 2 * Object.keys(voters).length > ctx.peers.length + 1) state.role = 'leader';
      }

      /** True if the term is a later one: it is current from now on. */
      function heardOf(state: RaftState, term: Term): boolean {
        if (term <= state.currentTerm) return false;
        Object.assign(state, { currentTerm: term, votedFor: null, role: 'follower', leaderId: null });
        return true;
      }

      function mayVote(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
        if (message.term !== state.currentTerm) return false;
        switch (state.votedFor) {
          case null:
          case message.candidateId:
            return isUpToDate(message, lastOf(state, ctx));
          default:
            return false;
        }
      }

      function isSmaller(a: readonly [Term, number], b: readonly [Term, number]): boolean {
        return a[0] === b[0] ? a[1] < b[1] : a[0] < b[0];
      }

      function lastOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        const lastLogTerm = ctx.log.termAt(state, lastLogIndex) ?? 0;
        return { lastLogTerm, lastLogIndex };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type NodeId,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /** Who voted for this server, by term. */
      type Ballots = Record<Term, Record<NodeId, true>>;

      /**
       * Another correct design: votes are kept by term in a field of its own, log ends are compared as
       * tuples, every answer is made by `ctx.reply` after a write, and terms are dealt with in one place.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        const [a, b] = [candidate, voter].map(({ lastLogTerm, lastLogIndex }) => [lastLogTerm, lastLogIndex] as const);
        return a === undefined || b === undefined || !isSmaller(a, b);
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): undefined {
        heardOf(state, message.term);
        const voteGranted = mayVote(state, message, ctx);
        if (voteGranted) {
          state.votedFor = message.candidateId;
          resetElectionTimer(ctx);
        }
        void ctx.persist();
        ctx.reply({ term: state.currentTerm, voteGranted });
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        heardOf(state, state.currentTerm + 1);
        state.role = 'candidate';
        state.votedFor = ctx.id;
        void ctx.persist();
        const end = lastOf(state, ctx);
        for (const peer of ctx.peers) ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...end });
        count(state, ctx.id, state.currentTerm, ctx);
      }

      export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
        if (heardOf(state, answer.reply.term)) void ctx.persist();
        if (answer.reply.voteGranted) count(state, answer.from, answer.request.term, ctx);
      }

      function count(state: RaftState, voter: NodeId, term: Term, ctx: RaftContext): void {
        const ballots = (state.own['ballots'] ??= {}) as Ballots;
        const voters = (ballots[term] ??= {});
        voters[voter] = true;
        const isMine = term === state.currentTerm && state.role === 'candidate' && state.votedFor === ctx.id;
        if (isMine && 2 * Object.keys(voters).length > ctx.peers.length + 1) state.role = 'leader';
      }

      /** True if the term is a later one: it is current from now on. */
      function heardOf(state: RaftState, term: Term): boolean {
        if (term <= state.currentTerm) return false;
        Object.assign(state, { currentTerm: term, votedFor: null, role: 'follower', leaderId: null });
        return true;
      }

      function mayVote(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
        if (message.term !== state.currentTerm) return false;
        switch (state.votedFor) {
          case null:
          case message.candidateId:
            return isUpToDate(message, lastOf(state, ctx));
          default:
            return false;
        }
      }

      function isSmaller(a: readonly [Term, number], b: readonly [Term, number]): boolean {
        return a[0] === b[0] ? a[1] < b[1] : a[0] < b[0];
      }

      function lastOf(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        const lastLogTerm = ctx.log.termAt(state, lastLogIndex) ?? 0;
        return { lastLogTerm, lastLogIndex };
      }
solutions/task-05-election-restriction/election.ts:
  - release: 1.1.0
    textDigest: f5f5864f950a86e35e760bacd1293dcd241dec39
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 5: Election restriction.
      //
      // A server votes for at most one candidate per term, and only if the candidate's log is at least as up-to-date as its
      // own. Any two majorities share a server. So a term has at most one leader, and that leader has every committed entry.
      //
      // Lesson steps: 1 and 4 isUpToDate; 1 and 5 onRequestVote; 2 startElection; 3 onVoteReply.

      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        // This checks only that the candidate's log is at least as up-to-date; onRequestVote has the other conditions.
        // Compare terms first. A longer log that ends in a lower term may lack committed entries (Raft §5.4.1).
        if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
        // Equal logs must pass. Otherwise a new cluster with empty logs could never elect a leader.
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const before = { term: state.currentTerm, vote: state.votedFor };
        // Adopt a higher term even if the candidate is then rejected. If this server is the leader, it steps down (Raft
        // §5.1).
        if (message.term > state.currentTerm) adoptTerm(state, message.term);

        // A lower term means a stale request. A vote now would belong to the wrong election (Raft §5.1).
        const isCurrentTerm = message.term === state.currentTerm;
        // A vote for a second candidate could elect two leaders in one term (Raft §5.2).
        const canVote = state.votedFor === null || state.votedFor === message.candidateId;
        // The election restriction: a candidate whose log is behind may lack a committed entry (Raft §5.4.1).
        const voteGranted = isCurrentTerm && canVote && isUpToDate(message, logEnd(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          // Give the candidate time to win (Raft §5.2). If rejections also reset the timer, a candidate with an old log could
          // keep delaying the elections of better candidates.
          resetElectionTimer(ctx);
        }

        // A voter that forgets its vote in a crash could vote again in the same term (Raft Fig. 2, persistent state).
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.currentTerm += 1;
        state.role = 'candidate';
        state.leaderId = null;
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        // Persist before sending: this server's vote for itself must survive a crash too.
        void ctx.persist();
        for (const peer of ctx.peers) {
          ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx) });
        }
        // In a cluster of one server, this server's own vote is enough, and no reply will come.
        winIfMajority(state, ctx);
      }

      export function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        // A newer election has started. Become a follower, even if this server is already the leader (Raft §5.1).
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        // If this server is no longer a candidate, its election is over. A vote also counts only in its own term: the voter
        // may have chosen another candidate in the current term (Raft §5.2).
        if (state.role !== 'candidate' || request.term !== state.currentTerm) return;
        // A rejection doesn't end the election: the other servers may still form a majority.
        if (!reply.voteGranted) return;
        // Count each voter once. Otherwise duplicate replies could elect a leader without a majority.
        if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];
        winIfMajority(state, ctx);
      }

      /** Makes this candidate the leader if more than half of all servers have voted for it (Raft §5.2). */
      function winIfMajority(state: RaftState, ctx: RaftContext): void {
        const clusterSize = ctx.peers.length + 1;
        if (state.votesGranted.length * 2 > clusterSize) state.role = 'leader';
      }

      /** Moves to a higher term as a follower, with no vote and no known leader. The caller must persist. */
      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      /** Returns the index and term of this server's last entry. Both are 0 for an empty log. */
      function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 5: Election restriction.
      //
      // A server votes for at most one candidate per term, and only if the candidate's log is at least as up-to-date as its
      // own. Any two majorities share a server. So a term has at most one leader, and that leader has every committed entry.
      //
      // Lesson steps: 1 isUpToDate; 2 and 3 onRequestVote; 4 startElection; 5 onVoteReply.

      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /**
       * Whether a server whose log ends at `voter` may vote for a candidate whose log ends at `candidate`. A
       * pure function; an empty log ends at index 0 of term 0. Raft §5.4.1.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        // This checks only that the candidate's log is at least as up-to-date; onRequestVote has the other conditions.
        // Compare terms first. A longer log that ends in a lower term may lack committed entries (Raft §5.4.1).
        if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
        // Equal logs must pass. Otherwise a new cluster with empty logs could never elect a leader.
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * A candidate asks this server for its vote. Follows Raft Fig. 2, RequestVote RPC, receiver
       * implementation 1 and 2, and the rules for all servers about terms (§5.1). What the reply promises must
       * be on disk before the reply leaves.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const before = { term: state.currentTerm, vote: state.votedFor };
        // Adopt a higher term even if the candidate is then rejected. If this server is the leader, it steps down (Raft
        // §5.1).
        if (message.term > state.currentTerm) adoptTerm(state, message.term);

        // A lower term means a stale request. A vote now would belong to the wrong election (Raft §5.1).
        const isCurrentTerm = message.term === state.currentTerm;
        // A vote for a second candidate could elect two leaders in one term (Raft §5.2).
        const canVote = state.votedFor === null || state.votedFor === message.candidateId;
        // The election restriction: a candidate whose log is behind may lack a committed entry (Raft §5.4.1).
        const voteGranted = isCurrentTerm && canVote && isUpToDate(message, logEnd(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          // Give the candidate time to win (Raft §5.2). If rejections also reset the timer, a candidate with an old log could
          // keep delaying the elections of better candidates.
          resetElectionTimer(ctx);
        }

        // A voter that forgets its vote in a crash could vote again in the same term (Raft Fig. 2, persistent state).
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      /**
       * The election timer fired (the node has restarted it): this server starts an election. Follows Raft
       * Fig. 2, rules for candidates. The replies arrive at `onVoteReply`.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.currentTerm += 1;
        state.role = 'candidate';
        state.leaderId = null;
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        // Persist before sending: this server's vote for itself must survive a crash too.
        void ctx.persist();
        for (const peer of ctx.peers) {
          ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx) });
        }
        // In a cluster of one server, this server's own vote is enough, and no reply will come.
        winIfMajority(state, ctx);
      }

      /**
       * A reply to one of this server's RequestVotes arrives, perhaps late, perhaps twice. When this server
       * has won, set `role` to `leader`; the node does the rest (nextIndex, heartbeats). Raft §5.2.
       */
      export function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        // A newer election has started. Become a follower, even if this server is already the leader (Raft §5.1).
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        // If this server is no longer a candidate, its election is over. A vote also counts only in its own term: the voter
        // may have chosen another candidate in the current term (Raft §5.2).
        if (state.role !== 'candidate' || request.term !== state.currentTerm) return;
        // A rejection doesn't end the election: the other servers may still form a majority.
        if (!reply.voteGranted) return;
        // Count each voter once. Otherwise duplicate replies could elect a leader without a majority.
        if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];
        winIfMajority(state, ctx);
      }

      /** Makes this candidate the leader if more than half of all servers have voted for it (Raft §5.2). */
      function winIfMajority(state: RaftState, ctx: RaftContext): void {
        const clusterSize = ctx.peers.length + 1;
        if (state.votesGranted.length * 2 > clusterSize) state.role = 'leader';
      }

      /** Moves to a higher term as a follower, with no vote and no known leader. The caller must persist. */
      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      /** Returns the index and term of this server's last entry. Both are 0 for an empty log. */
      function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /**
       * Whether a server whose log ends at `voter` may vote for a candidate whose log ends at `candidate`. A
       * pure function; an empty log ends at index 0 of term 0. Raft §5.4.1.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * A candidate asks this server for its vote. Follows Raft Fig. 2, RequestVote RPC, receiver
       * implementation 1 and 2, and the rules for all servers about terms (§5.1). What the reply promises must
       * be on disk before the reply leaves.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const before = { term: state.currentTerm, vote: state.votedFor };
        // Whatever becomes of the vote: a later term is heard of and counts from now on.
        if (message.term > state.currentTerm) adoptTerm(state, message.term);
        const isFree = state.votedFor === null || state.votedFor === message.candidateId;
        const voteGranted = message.term === state.currentTerm && isFree && isUpToDate(message, logEnd(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          // Only a vote that was given is a reason to wait longer before standing for election oneself.
          resetElectionTimer(ctx);
        }
        if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      /**
       * The election timer fired (the node has restarted it): this server starts an election. Follows Raft
       * Fig. 2, rules for candidates. The replies arrive at `onVoteReply`.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.currentTerm += 1;
        state.role = 'candidate';
        state.leaderId = null;
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        for (const peer of ctx.peers) {
          ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx) });
        }
        countVotes(state, ctx);
      }

      /**
       * A reply to one of this server's RequestVotes arrives, perhaps late, perhaps twice. When this server
       * has won, set `role` to `leader`; the node does the rest (nextIndex, heartbeats). Raft §5.2.
       */
      export function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        // A vote counts in the term for which it was asked.
        if (state.role !== 'candidate' || request.term !== state.currentTerm || !reply.voteGranted) return;
        if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];
        countVotes(state, ctx);
      }

      /** More than half of all servers make a leader; each has been counted once. */
      function countVotes(state: RaftState, ctx: RaftContext): void {
        const servers = ctx.peers.length + 1;
        if (state.votesGranted.length * 2 > servers) state.role = 'leader';
      }

      /** A new term begins: nobody is known to lead it, and no vote has been cast in it. */
      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      /** Where this server's own log ends. */
      function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        resetElectionTimer,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
        type Term,
      } from '#harness';

      /**
       * Whether a candidate whose log ends like `candidate` may have the vote of a server whose log ends
       * like `voter`. A pure function of the two ends; an empty log ends with index 0, of term 0. Raft §5.4.1.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
        return candidate.lastLogIndex >= voter.lastLogIndex;
      }

      /**
       * A candidate asks this server for its vote. Follows Raft Fig. 2, RequestVote RPC, receiver
       * implementation 1 and 2, and the rules for all servers about terms (§5.1).
       * The reply may leave only when what it promises is on disk.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        const before = { term: state.currentTerm, vote: state.votedFor };
        // Whatever becomes of the vote: a later term is heard of and counts from now on.
        if (message.term > state.currentTerm) adoptTerm(state, message.term);
        const isFree = state.votedFor === null || state.votedFor === message.candidateId;
        const voteGranted = message.term === state.currentTerm && isFree && isUpToDate(message, logEnd(state, ctx));
        if (voteGranted) {
          state.votedFor = message.candidateId;
          // Only a vote that was given is a reason to wait longer before standing for election oneself.
          resetElectionTimer(ctx);
        }
        if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();
        return { term: state.currentTerm, voteGranted };
      }

      /**
       * The election timer fired (the node has set it again): this server stands for election.
       * Follows Raft Fig. 2, rules for candidates. The answers come to `onVoteReply`.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        state.currentTerm += 1;
        state.role = 'candidate';
        state.leaderId = null;
        state.votedFor = ctx.id;
        state.votesGranted = [ctx.id];
        void ctx.persist();
        for (const peer of ctx.peers) {
          ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx) });
        }
        countVotes(state, ctx);
      }

      /**
       * A server has answered a RequestVote of this one, perhaps late, perhaps twice. Whoever wins sets
       * `role` to `leader`; the node around it does the rest (nextIndex, heartbeats). Raft §5.2.
       */
      export function onVoteReply(
        state: RaftState,
        { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        // A vote counts in the term for which it was asked.
        if (state.role !== 'candidate' || request.term !== state.currentTerm || !reply.voteGranted) return;
        if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];
        countVotes(state, ctx);
      }

      /** More than half of all servers make a leader; each has been counted once. */
      function countVotes(state: RaftState, ctx: RaftContext): void {
        const servers = ctx.peers.length + 1;
        if (state.votesGranted.length * 2 > servers) state.role = 'leader';
      }

      /** A new term begins: nobody is known to lead it, and no vote has been cast in it. */
      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
        state.leaderId = null;
      }

      /** Where this server's own log ends. */
      function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
        const lastLogIndex = ctx.log.lastIndex(state);
        return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
      }
solutions/task-05-election-restriction/real-bugs/poll-first.ts:
  - release: 1.0.0
    textDigest: 6ef31bde7a98f2f90c4c782d48c07597ea7f729b
