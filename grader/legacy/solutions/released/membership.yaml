solutions/electives/membership/accepted/all-rounds.ts:
  - release: 0.1.0+de4fee02
    textDigest: 9d888d42bff38a7ff5eccf7388fcc8e1607ff663
  - release: 0.1.0+ea5a8d83
    text: |
      // A patient leader with the highest limits, which always runs all twenty rounds and judges only the last. A request
      // becomes a job that advanceChange moves through its stages, using deadlines instead of elapsed times.
      import {
        raftTiming,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type MembershipContext,
        type MembershipState,
        type NodeId,
        type RequestVote,
      } from '#harness';

      const FAST_ROUND_MS = 300;
      const ROUNDS = 20;
      const STALL_MS = 2000;

      interface Round {
        readonly count: number;
        readonly goal: number;
        readonly slowAtMs: number;
      }

      interface Syncing {
        readonly kind: 'syncing';
        readonly server: NodeId;
        readonly round: Round;
        readonly matched: number;
        readonly stalledAtMs: number;
      }

      type Stage = Syncing | { readonly kind: 'appended'; readonly index: number } | { readonly kind: 'failed' };

      interface Job {
        readonly caller: MembershipContext['request'];
        stage: Stage;
      }

      const jobOf = (state: MembershipState): Job | null | undefined => state.own['job'] as Job | null | undefined;

      function latest(state: MembershipState, entries: MembershipState['log']): Configuration {
        return entries.reduce<Configuration>(
          (found, { command }, offset) =>
            command.op === 'configure' ? { index: state.lastDiscardedIndex + 1 + offset, servers: command.servers } : found,
          state.baseConfiguration,
        );
      }

      function retired({ configuration, commitIndex }: MembershipState, id: NodeId): boolean {
        return configuration.index <= commitIndex && !configuration.servers.includes(id);
      }

      function beginRound(state: MembershipState, count: number, ctx: MembershipContext): Round {
        return { count, goal: ctx.log.lastIndex(state), slowAtMs: ctx.now() + FAST_ROUND_MS };
      }

      function append(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): Stage {
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers } });
        void ctx.persist();
        return { kind: 'appended', index: ctx.log.lastIndex(state) };
      }

      function sync(state: MembershipState, stage: Syncing, ctx: MembershipContext): Stage {
        const { server, round } = stage;
        const matched = state.matchIndex[server] ?? 0;
        const next = matched > stage.matched ? { ...stage, matched, stalledAtMs: ctx.now() + STALL_MS } : stage;
        if (matched < round.goal) return ctx.now() < next.stalledAtMs ? next : { kind: 'failed' };
        if (round.count < ROUNDS) return sync(state, { ...next, round: beginRound(state, round.count + 1, ctx) }, ctx);
        return ctx.now() < round.slowAtMs ? append(state, [server, ...state.configuration.servers], ctx) : { kind: 'failed' };
      }

      function close(state: MembershipState, job: Job, reply: ChangeReply, ctx: MembershipContext): void {
        state.own['job'] = null;
        ctx.reply(reply, job.caller);
      }

      export function currentConfiguration(state: MembershipState): Configuration {
        return latest(state, state.log);
      }

      export function snapshotConfiguration(state: MembershipState): Configuration {
        return latest(state, state.log.slice(0, state.lastApplied - state.lastDiscardedIndex));
      }

      export function isQuorum({ configuration }: MembershipState, servers: readonly NodeId[]): boolean {
        const missing = configuration.servers.filter((member) => !servers.includes(member));
        return 2 * missing.length < configuration.servers.length;
      }

      export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
        return !retired(state, ctx.id);
      }

      export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
        return state.role !== 'leader' && ctx.now() > state.heardAtMs + raftTiming.electionTimeoutMsMin;
      }

      export function replicationTargets(state: MembershipState, ctx: MembershipContext): readonly NodeId[] {
        const stage = jobOf(state)?.stage;
        const newcomers = stage?.kind === 'syncing' ? [stage.server] : [];
        return [...new Set([ctx.id, ...newcomers, ...state.configuration.servers])];
      }

      export function onChangeRequest(
        state: MembershipState,
        { type, server }: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        const { index, servers } = state.configuration;
        const valid = type === 'AddServer' ? !servers.includes(server) : servers.includes(server) && servers.length > 1;
        if (jobOf(state) || index > state.commitIndex) return { ok: false, error: 'busy' };
        if (!valid) return { ok: false, error: 'invalid' };
        if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };

        const stage: Stage =
          type === 'RemoveServer'
            ? append(
                state,
                servers.filter((member) => member !== server),
                ctx,
              )
            : { kind: 'syncing', server, round: beginRound(state, 1, ctx), matched: 0, stalledAtMs: ctx.now() + STALL_MS };
        state.own['job'] = { caller: ctx.request, stage } satisfies Job;
        return undefined;
      }

      export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
        const job = jobOf(state);
        if (job) {
          if (job.stage.kind === 'syncing') job.stage = sync(state, job.stage, ctx);
          if (job.stage.kind === 'failed') close(state, job, { ok: false, error: 'timeout' }, ctx);
          if (job.stage.kind === 'appended' && job.stage.index <= state.commitIndex) close(state, job, { ok: true }, ctx);
        }
        if (retired(state, ctx.id)) state.role = 'follower';
      }

      export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
        const job = jobOf(state);
        if (job) close(state, job, { ok: false, error: 'unknown' }, ctx);
      }
solutions/electives/membership/accepted/lowest-limits.ts:
  - release: 0.1.0+de4fee02
    textDigest: dcbab4979093caf7daefe54bbd5148a798c6d518
  - release: 0.1.0+ea5a8d83
    text: |
      // An impatient leader with the lowest limits, which derives every configuration from the log's history. It keeps
      // replicating to a removed server until the removal commits, and admits votes whenever it knows no leader.
      import {
        raftTiming,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type MembershipContext,
        type MembershipState,
        type NodeId,
        type RequestVote,
      } from '#harness';

      const FAST_ROUND_MS = 150;
      const MAX_ROUNDS = 3;
      const STALL_MS = 300;

      /** A log index and the time at which it was observed. */
      interface Mark {
        index: number;
        atMs: number;
      }

      interface Newcomer {
        server: NodeId;
        roundsLeft: number;
        round: Mark;
        progress: Mark;
      }

      interface Own {
        caller?: { request: MembershipContext['request'] };
        newcomer?: Newcomer;
      }

      const own = (state: MembershipState): Own => state.own;

      function history(state: MembershipState): Configuration[] {
        return state.log.flatMap(({ command }, offset) =>
          command.op === 'configure' ? [{ index: state.lastDiscardedIndex + offset + 1, servers: [...command.servers] }] : [],
        );
      }

      function asOf(state: MembershipState, last: number): Configuration {
        return (
          history(state)
            .filter(({ index }) => index <= last)
            .pop() ?? state.baseConfiguration
        );
      }

      function settled(state: MembershipState): boolean {
        return currentConfiguration(state).index <= state.commitIndex;
      }

      function members(state: MembershipState): readonly NodeId[] {
        return currentConfiguration(state).servers;
      }

      function configure(state: MembershipState, servers: NodeId[], ctx: MembershipContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers: servers.sort() } });
        void ctx.persist();
      }

      function answer(state: MembershipState, reply: ChangeReply, ctx: MembershipContext): void {
        const { caller } = own(state);
        if (caller) ctx.reply(reply, caller.request);
        delete own(state).caller;
        delete own(state).newcomer;
      }

      export function currentConfiguration(state: MembershipState): Configuration {
        return asOf(state, Infinity);
      }

      export function snapshotConfiguration(state: MembershipState): Configuration {
        return asOf(state, state.lastApplied);
      }

      export function isQuorum(state: MembershipState, servers: readonly NodeId[]): boolean {
        return members(state).reduce((lead, member) => lead + (servers.includes(member) ? 1 : -1), 0) > 0;
      }

      export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
        return !settled(state) || members(state).includes(ctx.id);
      }

      export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
        const silent = ctx.now() >= state.heardAtMs + raftTiming.electionTimeoutMsMin;
        return state.role !== 'leader' && (state.leaderId === null || silent);
      }

      export function replicationTargets(state: MembershipState, ctx: MembershipContext): readonly NodeId[] {
        const { index, servers } = currentConfiguration(state);
        const previous = settled(state) ? [] : asOf(state, index - 1).servers;
        return ctx.peers.filter(
          (peer) => servers.includes(peer) || previous.includes(peer) || peer === own(state).newcomer?.server,
        );
      }

      export function onChangeRequest(
        state: MembershipState,
        { type, server }: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        const adding = type === 'AddServer';
        const others = members(state).filter((member) => member !== server);
        if (adding === members(state).includes(server) || others.length === 0) return { ok: false, error: 'invalid' };
        if (own(state).caller || !settled(state)) return { ok: false, error: 'busy' };
        if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };

        own(state).caller = { request: ctx.request };
        if (adding) {
          own(state).newcomer = {
            server,
            roundsLeft: MAX_ROUNDS,
            round: { index: ctx.log.lastIndex(state), atMs: ctx.now() },
            progress: { index: state.matchIndex[server] ?? 0, atMs: ctx.now() },
          };
        } else {
          configure(state, others, ctx);
        }
        return undefined;
      }

      function observe(state: MembershipState, newcomer: Newcomer, ctx: MembershipContext): 'ready' | 'behind' | 'failed' {
        const atMs = ctx.now();
        const index = state.matchIndex[newcomer.server] ?? 0;
        if (index > newcomer.progress.index) newcomer.progress = { index, atMs };
        if (index < newcomer.round.index) return atMs - newcomer.progress.atMs >= STALL_MS ? 'failed' : 'behind';
        if (atMs - newcomer.round.atMs < FAST_ROUND_MS) return 'ready';
        newcomer.roundsLeft--;
        newcomer.round = { index: ctx.log.lastIndex(state), atMs };
        return newcomer.roundsLeft > 0 ? 'behind' : 'failed';
      }

      export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
        const { newcomer } = own(state);
        if (newcomer) {
          const verdict = observe(state, newcomer, ctx);
          if (verdict === 'failed') answer(state, { ok: false, error: 'timeout' }, ctx);
          if (verdict === 'ready') {
            delete own(state).newcomer;
            configure(state, [...members(state), newcomer.server], ctx);
          }
        } else if (settled(state)) {
          answer(state, { ok: true }, ctx);
          if (!members(state).includes(ctx.id)) state.role = 'follower';
        }
      }

      export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
        answer(state, { ok: false, error: 'unknown' }, ctx);
      }
solutions/electives/membership/membership.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 52a8922ce79c87ccd9571ed6f55d75c3c21b60d2
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for the elective: Membership change.
      //
      // The leader adds or removes one server at a time, so every majority of the old configuration overlaps every majority
      // of the new one. A configuration is a log entry, and takes effect as soon as it is in a server's log. The leader
      // records the change in progress in `state.own`, and replies once its entry is committed.
      //
      // Lesson steps: 1 currentConfiguration, snapshotConfiguration; 2 isQuorum, mayCampaign, admitsVote; 3 onChangeRequest,
      // advanceChange, replicationTargets; 4 onSteppedDown, advanceChange; 5 advanceCatchUp; 6 onChangeRequest.

      import {
        raftTiming,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type Index,
        type MembershipContext,
        type MembershipState,
        type Milliseconds,
        type NodeId,
        type RequestId,
        type RequestVote,
      } from '#harness';

      /** The leader gives up on a new server after this many slow rounds. */
      const ROUNDS_MAX = 10;
      /** The leader gives up on a new server whose matchIndex hasn't grown for this long. */
      const STALL_MS = 600;

      /** A new server that is copying the leader's log, and is not a member yet. */
      interface CatchUp {
        readonly server: NodeId;
        /** `target` is the leader's last index when the round began. */
        round: { readonly number: number; readonly target: Index; readonly startMs: Milliseconds };
        /** The server's highest matchIndex so far, and the time of its last increase. */
        progress: { readonly matchIndex: Index; readonly atMs: Milliseconds };
      }

      /** The change in progress. Its entry is in the log unless a server is still catching up. */
      interface Change {
        readonly request: RequestId | undefined;
        catchUp?: CatchUp;
      }

      /** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
      export function currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration {
        // A configuration takes effect as soon as it is in the log, even uncommitted (Raft thesis §4.1). Search each time,
        // because a new leader may have overwritten the entry that the previous search found.
        return configurationAt(state, ctx.log.lastIndex(state));
      }

      /** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
      export function snapshotConfiguration(state: MembershipState, _ctx: MembershipContext): Configuration {
        // A later configuration may still be overwritten. The server must then return to this one, which only the snapshot
        // will hold (Raft thesis §5.1).
        return configurationAt(state, state.lastApplied);
      }

      /** Returns the latest configuration at or before index `last`, or the base configuration if the log has none. */
      function configurationAt(state: MembershipState, last: Index): Configuration {
        for (let index = last; index > state.lastDiscardedIndex; index--) {
          const command = state.log[index - state.lastDiscardedIndex - 1]?.command;
          if (command?.op === 'configure') return { index, servers: command.servers };
        }
        return state.baseConfiguration;
      }

      /** Whether these distinct servers suffice to win an election or commit an entry. */
      export function isQuorum(state: MembershipState, servers: readonly NodeId[], _ctx: MembershipContext): boolean {
        const members = state.configuration.servers;
        // Count only members, or two quorums might not overlap. If this server is not a member, don't count it either
        // (Raft thesis §4.1, §4.2.2).
        return 2 * servers.filter((id) => members.includes(id)).length > members.length;
      }

      /** Whether to start an election now that the election timer has fired. */
      export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
        // A member may always start an election. So may a server whose removal is not known to be committed: it may hold the
        // only copy of the new configuration, so the cluster may need it as leader (Raft thesis §4.2.2).
        return state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex;
      }

      /** Whether to process a RequestVote. False denies the vote without adopting its term. */
      export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
        // A removed server gets no heartbeats and keeps starting elections. Each higher term would force the leader to step
        // down (Raft thesis §4.2.3). The leader needs its own check, because no heartbeats update its `heardAtMs`.
        if (state.role === 'leader') return false;
        // Don't check membership. This server's configuration may be stale, and the candidate may need its vote
        // (Raft thesis §4.1).
        return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
      }

      /** Returns the servers to which the leader replicates its log. */
      export function replicationTargets(state: MembershipState, _ctx: MembershipContext): readonly NodeId[] {
        const catchUp = changeOf(state)?.catchUp;
        // A new server receives the log before it is a member (Raft thesis §4.2.1).
        return catchUp ? [...state.configuration.servers, catchUp.server] : state.configuration.servers;
      }

      /** Handles a request at the leader. Returns a refusal, or undefined to reply later. */
      export function onChangeRequest(
        state: MembershipState,
        request: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        // An earlier leader may have begun a change that this leader has never seen. The majorities of the two changes might
        // not overlap. Committing an entry of this term first prevents the election of a server that holds the other change.
        // That commit also covers every configuration from an earlier term in this leader's log. The Raft thesis lacks this
        // rule; Ongaro published it in 2015.
        if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };
        // With two changes in progress, servers could be two configurations apart, and elect two leaders (Raft thesis §4.1).
        if (changeOf(state)) return { ok: false, error: 'busy' };

        const { server } = request;
        const members = state.configuration.servers;
        const change: Change = { request: ctx.request };
        if (request.type === 'AddServer') {
          if (members.includes(server)) return { ok: false, error: 'invalid' };
          // Append nothing yet. An empty server could block all commits until it has copied the log (Raft thesis §4.2.1).
          change.catchUp = { server, round: beginRound(state, 1, ctx), progress: { matchIndex: 0, atMs: ctx.now() } };
        } else {
          // A cluster without members could never form a quorum again.
          if (!members.includes(server) || members.length === 1) return { ok: false, error: 'invalid' };
          const remaining = members.filter((id) => id !== server);
          appendConfiguration(state, remaining, ctx);
        }
        state.own['change'] = change;
        return undefined;
      }

      /** Called at the leader after every event, with matchIndex and commitIndex up to date. */
      export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
        const change = changeOf(state);
        if (change?.catchUp) {
          const status = advanceCatchUp(state, change.catchUp, ctx);
          if (status === 'failed') finishChange(state, { ok: false, error: 'timeout' }, ctx);
          if (status === 'done') {
            appendConfiguration(state, [...state.configuration.servers, change.catchUp.server], ctx);
            delete change.catchUp;
          }
          // Return even after an append. `state.configuration` is still the old, committed configuration, so the code below
          // would reply too early.
          return;
        }
        // A new leader could still overwrite an uncommitted configuration, so don't report success yet (Raft thesis §4.1).
        if (state.configuration.index > state.commitIndex) return;
        finishChange(state, { ok: true }, ctx);
        // A removed leader leads until its removal is committed, and then makes way for a member (Raft thesis §4.2.2). Check
        // this even without a recorded change, because the removal may have begun in an earlier term.
        if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';
      }

      /** Called when this server has lost or given up its leadership. */
      export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
        // The next leader may commit the entry or overwrite it, so the outcome is unknown. Stepping down doesn't erase
        // `state.own`, and a leftover record would let this server resume the change in a later term.
        finishChange(state, { ok: false, error: 'unknown' }, ctx);
      }

      /**
       * Records the new server's progress and begins the next round when it is due (Raft thesis §4.2.1). Returns 'done' if
       * the server has caught up enough to become a member, 'failed' if the leader should give up, and otherwise 'running'.
       */
      function advanceCatchUp(
        state: MembershipState,
        catchUp: CatchUp,
        ctx: MembershipContext,
      ): 'running' | 'done' | 'failed' {
        const matchIndex = state.matchIndex[catchUp.server] ?? 0;
        if (matchIndex > catchUp.progress.matchIndex) catchUp.progress = { matchIndex, atMs: ctx.now() };
        const { round, progress } = catchUp;
        // Compare with the round's fixed target: on a busy cluster, the server may never reach the leader's last index. Give
        // up if the server seems to be down, because this change blocks all others.
        if (matchIndex < round.target) return ctx.now() - progress.atMs > STALL_MS ? 'failed' : 'running';
        // The leader can append only a few entries during a short round, so the server is now close enough.
        if (ctx.now() - round.startMs < raftTiming.electionTimeoutMsMax) return 'done';
        // A server that is too slow would otherwise keep the change open for ever.
        if (round.number === ROUNDS_MAX) return 'failed';
        catchUp.round = beginRound(state, round.number + 1, ctx);
        return 'running';
      }

      /** Returns a round that starts now, with the leader's last index as its target. */
      function beginRound(state: MembershipState, number: number, ctx: MembershipContext): CatchUp['round'] {
        return { number, target: ctx.log.lastIndex(state), startMs: ctx.now() };
      }

      /** Appends and persists a configuration. The node updates `state.configuration` after the handler returns. */
      function appendConfiguration(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers } });
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
      }

      /** Replies to the recorded change's request, if there is one, and deletes the record. */
      function finishChange(state: MembershipState, reply: ChangeReply, ctx: MembershipContext): void {
        const change = changeOf(state);
        if (change) ctx.reply(reply, change.request);
        delete state.own['change'];
      }

      /** Returns the change that this leader has in progress, if any. */
      function changeOf(state: MembershipState): Change | undefined {
        return state.own['change'] as Change | undefined;
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        raftTiming,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type Index,
        type MembershipContext,
        type MembershipState,
        type Milliseconds,
        type NodeId,
        type RequestId,
        type RequestVote,
      } from '#harness';

      const ROUNDS_MAX = 10;
      const STALL_MS = 600;

      interface CatchUp {
        readonly server: NodeId;
        round: { readonly number: number; readonly target: Index; readonly startMs: Milliseconds };
        progress: { readonly matchIndex: Index; readonly atMs: Milliseconds };
      }

      /** The change in progress. Its entry is in the log unless a server is still catching up. */
      interface Change {
        readonly request: RequestId | undefined;
        catchUp?: CatchUp;
      }

      /** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
      export function currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration {
        return configurationAt(state, ctx.log.lastIndex(state));
      }

      /** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
      export function snapshotConfiguration(state: MembershipState, _ctx: MembershipContext): Configuration {
        return configurationAt(state, state.lastApplied);
      }

      function configurationAt(state: MembershipState, last: Index): Configuration {
        for (let index = last; index > state.lastDiscardedIndex; index--) {
          const command = state.log[index - state.lastDiscardedIndex - 1]?.command;
          if (command?.op === 'configure') return { index, servers: command.servers };
        }
        return state.baseConfiguration;
      }

      /** Whether these distinct servers suffice to win an election or commit an entry. */
      export function isQuorum(state: MembershipState, servers: readonly NodeId[], _ctx: MembershipContext): boolean {
        const members = state.configuration.servers;
        return 2 * servers.filter((id) => members.includes(id)).length > members.length;
      }

      /** Whether to start an election now that the election timer has fired. */
      export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
        return state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex;
      }

      /** Whether to process a RequestVote. False denies the vote without adopting its term. */
      export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
        if (state.role === 'leader') return false;
        return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
      }

      /** Returns the servers to which the leader replicates its log. */
      export function replicationTargets(state: MembershipState, _ctx: MembershipContext): readonly NodeId[] {
        const catchUp = changeOf(state)?.catchUp;
        return catchUp ? [...state.configuration.servers, catchUp.server] : state.configuration.servers;
      }

      /** Handles a request at the leader. Returns a refusal, or undefined to reply later. */
      export function onChangeRequest(
        state: MembershipState,
        request: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        // This also guarantees that every configuration from an earlier term is committed.
        if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };
        if (changeOf(state)) return { ok: false, error: 'busy' };

        const { server } = request;
        const members = state.configuration.servers;
        const change: Change = { request: ctx.request };
        if (request.type === 'AddServer') {
          if (members.includes(server)) return { ok: false, error: 'invalid' };
          change.catchUp = { server, round: beginRound(state, 1, ctx), progress: { matchIndex: 0, atMs: ctx.now() } };
        } else {
          if (!members.includes(server) || members.length === 1) return { ok: false, error: 'invalid' };
          const remaining = members.filter((id) => id !== server);
          appendConfiguration(state, remaining, ctx);
        }
        state.own['change'] = change;
        return undefined;
      }

      /** Called at the leader after every event, with matchIndex and commitIndex up to date. */
      export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
        const change = changeOf(state);
        if (change?.catchUp) {
          const status = advanceCatchUp(state, change.catchUp, ctx);
          if (status === 'failed') finish(state, { ok: false, error: 'timeout' }, ctx);
          if (status === 'done') {
            appendConfiguration(state, [...state.configuration.servers, change.catchUp.server], ctx);
            delete change.catchUp;
          }
          return;
        }
        if (state.configuration.index > state.commitIndex) return;
        finish(state, { ok: true }, ctx);
        if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';
      }

      /** Called when this server has lost or given up its leadership. */
      export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
        finish(state, { ok: false, error: 'unknown' }, ctx);
      }

      function advanceCatchUp(
        state: MembershipState,
        catchUp: CatchUp,
        ctx: MembershipContext,
      ): 'running' | 'done' | 'failed' {
        const matchIndex = state.matchIndex[catchUp.server] ?? 0;
        if (matchIndex > catchUp.progress.matchIndex) catchUp.progress = { matchIndex, atMs: ctx.now() };
        const { round, progress } = catchUp;
        if (matchIndex < round.target) return ctx.now() - progress.atMs > STALL_MS ? 'failed' : 'running';
        if (ctx.now() - round.startMs < raftTiming.electionTimeoutMsMax) return 'done';
        if (round.number === ROUNDS_MAX) return 'failed';
        catchUp.round = beginRound(state, round.number + 1, ctx);
        return 'running';
      }

      function beginRound(state: MembershipState, number: number, ctx: MembershipContext): CatchUp['round'] {
        return { number, target: ctx.log.lastIndex(state), startMs: ctx.now() };
      }

      function appendConfiguration(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): void {
        ctx.log.append(state, { term: state.currentTerm, command: { op: 'configure', servers } });
        void ctx.persist();
      }

      function finish(state: MembershipState, reply: ChangeReply, ctx: MembershipContext): void {
        const change = changeOf(state);
        if (change) ctx.reply(reply, change.request);
        delete state.own['change'];
      }

      function changeOf(state: MembershipState): Change | undefined {
        return state.own['change'] as Change | undefined;
      }
