lock-service:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Elective: A lock service
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Context,
        type Expire,
        type LockEntry,
        type LockResult,
        type LockState,
        type StorageRead,
        type StorageReply,
        type StorageState,
        type StorageWrite,
      } from '#harness';

      /**
       * Steps 1 and 2. Called on every replica for each committed command, in log
       * order. Returns the command's result, which must be the same on every replica.
       */
      export function applyEntry(
        state: LockState,
        entry: LockEntry,
        ctx: Context,
      ): LockResult {
        return notWritten('applyEntry'); // Replace this line.
      }

      /**
       * Step 3. Called on the leader every 50 ms. Returns an `expire` command for
       * each lease that has run out, and the node appends these commands to the log.
       * Must not change `state.machine`.
       */
      export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
        return notWritten('findExpired'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called on the storage server for each read. Returns the reply.
       */
      export function onRead(
        state: StorageState,
        request: StorageRead,
        ctx: Context,
      ): StorageReply {
        return notWritten('onRead'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called on the storage server for each write. Returns the
       * reply.
       */
      export function onWrite(
        state: StorageState,
        request: StorageWrite,
        ctx: Context,
      ): StorageReply {
        return notWritten('onWrite'); // Replace this line.
      }
  - release: 0.1.0+ea5a8d83
    text: |
      // Elective: A lock service. The statement is in README.md beside this file; `npx grade lock-service` grades it.

      import {
        notWritten,
        type Context,
        type Expire,
        type LockEntry,
        type LockResult,
        type LockState,
        type StorageRead,
        type StorageReply,
        type StorageState,
        type StorageWrite,
      } from '#harness';

      /** Applies a committed command on this replica, and returns its result. */
      export function applyEntry(state: LockState, entry: LockEntry, _ctx: Context): LockResult {
        return notWritten('applyEntry');
      }

      /** Called at the leader every 50 ms. Returns a command for each lease whose time has passed. */
      export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
        return notWritten('findExpired');
      }

      /** Handles a read at the storage server. */
      export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
        return notWritten('onRead');
      }

      /** Handles a write at the storage server. */
      export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
        return notWritten('onWrite');
      }
membership:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Elective: Membership change
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type MembershipContext,
        type MembershipState,
        type NodeId,
        type RequestVote,
      } from '#harness';

      /**
       * Step 1. Called at startup, and whenever entries were added or deleted.
       * Returns the configuration that this server must use now. The node stores it
       * in `state.configuration`.
       */
      export function currentConfiguration(
        state: MembershipState,
        ctx: MembershipContext,
      ): Configuration {
        return notWritten('currentConfiguration'); // Replace this line.
      }

      /**
       * Step 1. Called just before a snapshot replaces the entries up to
       * `state.lastApplied`. Returns the configuration to save with it. The node
       * stores it in `state.baseConfiguration`.
       */
      export function snapshotConfiguration(
        state: MembershipState,
        ctx: MembershipContext,
      ): Configuration {
        return notWritten('snapshotConfiguration'); // Replace this line.
      }

      /**
       * Step 2. Called with the servers that have voted for this candidate, or that
       * have stored an entry. Returns whether they are a quorum. `servers` may
       * contain non-members.
       */
      export function isQuorum(
        state: MembershipState,
        servers: readonly NodeId[],
        ctx: MembershipContext,
      ): boolean {
        return notWritten('isQuorum'); // Replace this line.
      }

      /**
       * Step 2. Called when the election timer fires. Returns whether this server may
       * start an election.
       */
      export function mayCampaign(
        state: MembershipState,
        ctx: MembershipContext,
      ): boolean {
        return notWritten('mayCampaign'); // Replace this line.
      }

      /**
       * Step 2. Called when a RequestVote arrives. Returns whether the node should
       * handle it. If not, the node denies the vote and keeps its own term.
       */
      export function admitsVote(
        state: MembershipState,
        request: RequestVote,
        ctx: MembershipContext,
      ): boolean {
        return notWritten('admitsVote'); // Replace this line.
      }

      /**
       * Steps 3, 5 and 6. Called on the leader when an administrator asks to add or
       * remove a server. Returns an error to reject the request. Otherwise starts the
       * change and returns `undefined`; you reply later with `ctx.reply`.
       */
      export function onChangeRequest(
        state: MembershipState,
        request: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        return notWritten('onChangeRequest'); // Replace this line.
      }

      /**
       * Steps 3, 4 and 5. Called on the leader after every event. Continues the
       * change in progress, and replies when it ends.
       */
      export function advanceChange(
        state: MembershipState,
        ctx: MembershipContext,
      ): void {
        return notWritten('advanceChange'); // Replace this line.
      }

      /**
       * Steps 3 and 5. Called whenever the leader sends entries or heartbeats.
       * Returns the recipients. The node skips the leader's own name.
       */
      export function replicationTargets(
        state: MembershipState,
        ctx: MembershipContext,
      ): readonly NodeId[] {
        return notWritten('replicationTargets'); // Replace this line.
      }

      /**
       * Step 4. Called when this server stops being the leader, perhaps in the middle
       * of a change.
       */
      export function onSteppedDown(
        state: MembershipState,
        ctx: MembershipContext,
      ): void {
        return notWritten('onSteppedDown'); // Replace this line.
      }
  - release: 0.1.0+ea5a8d83
    text: |
      // Elective: Membership change. The statement is in README.md beside this file; `npx grade membership` grades it.

      import {
        notWritten,
        type ChangeReply,
        type ChangeRequest,
        type Configuration,
        type MembershipContext,
        type MembershipState,
        type NodeId,
        type RequestVote,
      } from '#harness';

      /** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
      export function currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration {
        return notWritten('currentConfiguration');
      }

      /** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
      export function snapshotConfiguration(state: MembershipState, _ctx: MembershipContext): Configuration {
        return notWritten('snapshotConfiguration');
      }

      /** Whether these distinct servers suffice to win an election or commit an entry. */
      export function isQuorum(state: MembershipState, servers: readonly NodeId[], _ctx: MembershipContext): boolean {
        return notWritten('isQuorum');
      }

      /** Whether to start an election now that the election timer has fired. */
      export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
        return notWritten('mayCampaign');
      }

      /** Whether to process a RequestVote. False denies the vote without adopting its term. */
      export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
        return notWritten('admitsVote');
      }

      /** Returns the servers to which the leader replicates its log. */
      export function replicationTargets(state: MembershipState, _ctx: MembershipContext): readonly NodeId[] {
        return notWritten('replicationTargets');
      }

      /** Handles a request at the leader. Returns a refusal, or undefined to reply later. */
      export function onChangeRequest(
        state: MembershipState,
        request: ChangeRequest,
        ctx: MembershipContext,
      ): ChangeReply | undefined {
        return notWritten('onChangeRequest');
      }

      /** Called at the leader after every event, with matchIndex and commitIndex up to date. */
      export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
        return notWritten('advanceChange');
      }

      /** Called when this server has lost or given up its leadership. */
      export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
        return notWritten('onSteppedDown');
      }
task-01-log-replication:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 1: Log replication
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type AppendEntriesReply,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /**
       * Step 1. Called once after each election that this server wins. `state.role`
       * is already `'leader'`. Sets `nextIndex` and `matchIndex` for each peer.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        return notWritten('becomeLeader'); // Replace this line.
      }

      /**
       * Step 2. Called for each follower after the election, and then every 50 ms.
       * Returns the heartbeat for `peer`, which may be empty or carry missing
       * entries. The node sends it.
       */
      export function makeAppendEntries(
        state: RaftState,
        peer: NodeId,
        ctx: RaftContext,
      ): AppendEntries {
        return notWritten('makeAppendEntries'); // Replace this line.
      }

      /**
       * Steps 3 and 5. Called when a client's command reaches the leader. Adds the
       * command to the log. You may send the entry at once, or leave that to the next
       * heartbeat.
       */
      export function onClientCommand(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
      ): void {
        return notWritten('onClientCommand'); // Replace this line.
      }

      /**
       * Steps 4, 5 and 6. Called with each reply to an AppendEntries. Updates what
       * the leader knows about the follower.
       */
      export function onAppendEntriesReply(
        state: RaftState,
        answer: Answer<AppendEntries, AppendEntriesReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onAppendEntriesReply'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 1: Log replication. The statement is in README.md beside this file; `npx grade task-01` grades it.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type AppendEntriesReply,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        return notWritten('becomeLeader');
      }

      /**
       * A client's command arrives at this leader: append it as an entry of the current term, persist,
       * and replicate it. Take nothing but `message.command` from the client. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        return notWritten('onClientCommand');
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        return notWritten('makeAppendEntries');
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
        return notWritten('onAppendEntriesReply');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 1: Log replication. The statement is in README.md beside this file; `npx grade task-01` grades it.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type AppendEntriesReply,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /**
       * Called once when this server wins an election. Raft Fig. 2 (volatile state on leaders):
       * nextIndex starts at the leader's last index + 1, matchIndex at 0.
       */
      export function becomeLeader(state: RaftState, ctx: RaftContext): void {
        return notWritten('becomeLeader');
      }

      /**
       * A client's command reached this leader: append it as an entry of the current term, persist,
       * and replicate it. Only `message.command` is the client's to choose. Raft §5.3.
       */
      export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
        return notWritten('onClientCommand');
      }

      /**
       * The AppendEntries that `peer` needs next: the entries from nextIndex on, and the index and
       * term of the entry immediately before them. Raft Fig. 2 (AppendEntries RPC, arguments).
       */
      export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
        return notWritten('makeAppendEntries');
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
        return notWritten('onAppendEntriesReply');
      }
task-02-log-matching:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 2: Log matching
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type AppendEntries,
        type AppendEntriesReply,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /**
       * Steps 1, 2, 3, 4 and 5. Called for each AppendEntries that arrives, in any
       * role. Checks the message and updates the state. Returns the reply, or
       * `undefined` if you send the reply with `ctx.reply`.
       */
      export function onAppendEntries(
        state: RaftState,
        message: AppendEntries,
        ctx: RaftContext,
      ): AppendEntriesReply | undefined {
        return notWritten('onAppendEntries'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 2: Log matching. The statement is in README.md beside this file; `npx grade task-02` grades it.

      import { notWritten, type AppendEntries, type AppendEntriesReply, type RaftContext, type RaftState } from '#harness';

      /**
       * An AppendEntries arrives. Follows Raft Fig. 2, AppendEntries RPC, receiver implementation 1 to
       * 5, after the rule for all servers about higher terms (§5.1). What the reply promises must be
       * on disk before the reply leaves.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
        return notWritten('onAppendEntries');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 2: Log matching. The statement is in README.md beside this file; `npx grade task-02` grades it.

      import { notWritten, type AppendEntries, type AppendEntriesReply, type RaftContext, type RaftState } from '#harness';

      /**
       * A leader's AppendEntries reached this server. Follows Raft Fig. 2, AppendEntries RPC,
       * receiver implementation 1 to 5, after the rule for all servers about higher terms (§5.1).
       * The reply may leave only when what it promises is on disk.
       */
      export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
        return notWritten('onAppendEntries');
      }
task-03-commitment:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 3: Commitment
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type CommitView,
        type Index,
        type QuorumView,
      } from '#harness';

      /**
       * Step 1. Returns the highest index that a majority of the servers have on
       * disk, or 0 if there is none. You call it in step 2. A pure function.
       */
      export function quorumMatch(view: QuorumView): Index {
        return notWritten('quorumMatch'); // Replace this line.
      }

      /**
       * Steps 2 and 3. Called on the leader after each reply and each finished disk
       * write. Returns the new `commitIndex`. A pure function.
       */
      export function nextCommitIndex(view: CommitView): Index {
        return notWritten('nextCommitIndex'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 3: Commitment. The statement is in README.md beside this file; `npx grade task-03` grades it.

      import { notWritten, type CommitView, type Index, type QuorumView } from '#harness';

      /**
       * The highest index that a majority of the voters hold. The leader counts once, with what is
       * on its own disk; the others count with their matchIndex. Raft §5.3, thesis §10.2.1.
       */
      export function quorumMatch(view: QuorumView): Index {
        return notWritten('quorumMatch');
      }

      /**
       * The leader's new commitIndex: the largest N > commitIndex that a majority hold and whose entry
       * is of the current term; the old commitIndex if there is none. Entries of earlier terms are
       * committed along with the first entry of this term, never by counting their copies. Raft §5.4.2,
       * Fig. 2 (rules for leaders), Fig. 8.
       */
      export function nextCommitIndex(view: CommitView): Index {
        return notWritten('nextCommitIndex');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 3: Commitment. The statement is in README.md beside this file; `npx grade task-03` grades it.

      import { notWritten, type CommitView, type Index, type QuorumView } from '#harness';

      /**
       * The highest index that a majority of the voters hold. The leader counts once, with what is
       * on its own disk; the others count with their matchIndex. Raft §5.3, thesis §10.2.1.
       */
      export function quorumMatch(view: QuorumView): Index {
        return notWritten('quorumMatch');
      }

      /**
       * The leader's new commitIndex: the largest N > commitIndex that a majority hold and whose
       * entry is of the current term; the old commitIndex when there is none. Entries of earlier
       * terms commit with the first entry of this one, never by counting their copies.
       * Raft §5.4.2, Fig. 2 (rules for leaders), Fig. 8.
       */
      export function nextCommitIndex(view: CommitView): Index {
        return notWritten('nextCommitIndex');
      }
task-04-state-machine:
  - release: 1.1.0
    text: |
      // Task 4: State machine
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type ApplyResult,
        type Command,
        type Index,
        type Machine,
        type Plain,
        type RaftContext,
        type RaftState,
      } from '#harness';

      type Store = { values: Map<string, Plain> };

      /**
       * Steps 1 and 5. Called each time the server starts. Returns an empty store,
       * such as `{ values: new Map() }`, which becomes `state.machine`. Its type is
       * {@link Store}.
       */
      export function newMachine(): Machine {
        return notWritten('newMachine'); // Replace this line.
      }

      /**
       * Steps 1 and 5. Runs one command on `machine` and returns the result, also for
       * a command that fails. You call it in step 2.
       */
      export function applyCommand(
        machine: Machine,
        entry: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        return notWritten('applyCommand'); // Replace this line.
      }

      /**
       * Steps 2 and 4. Called on every server whenever there may be something new to
       * apply. Applies entries to `state.machine`, raises `lastApplied`, and reports
       * each result with `ctx.apply`.
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        return notWritten('applyCommitted'); // Replace this line.
      }

      /**
       * Step 3. The grader calls it to compare servers. Returns a string that
       * describes the store. Two stores must have the same digest if and only if they
       * have the same keys and values.
       */
      export function digest(machine: Machine): string {
        return notWritten('digest'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 4: State machine
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type ApplyResult,
        type Command,
        type Index,
        type Machine,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /**
       * Steps 1 and 5. Called each time the server starts. Returns an empty store,
       * which becomes `state.machine`.
       */
      export function newMachine(): Machine {
        return notWritten('newMachine'); // Replace this line.
      }

      /**
       * Steps 1 and 5. Runs one command on `machine` and returns the result, also for
       * a command that fails. You call it in step 2.
       */
      export function applyCommand(
        machine: Machine,
        entry: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        return notWritten('applyCommand'); // Replace this line.
      }

      /**
       * Steps 2 and 4. Called on every server whenever there may be something new to
       * apply. Applies entries to `state.machine`, raises `lastApplied`, and reports
       * each result with `ctx.apply`.
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        return notWritten('applyCommitted'); // Replace this line.
      }

      /**
       * Step 3. The grader calls it to compare servers. Returns a string that
       * describes the store. Two stores must have the same digest if and only if they
       * have the same keys and values.
       */
      export function digest(machine: Machine): string {
        return notWritten('digest'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 4: State machine. The statement is in README.md beside this file; `npx grade task-04` grades it.

      import {
        notWritten,
        type ApplyResult,
        type Command,
        type Index,
        type Machine,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /** An empty machine: it has no keys, and entry 1 is due. Any plain data will do. */
      export function newMachine(): Machine {
        return notWritten('newMachine');
      }

      /**
       * Applies the command of the entry at `index` to this machine, and returns its result. Throws an
       * Error, and changes nothing, if `index` isn't the one after the last entry that was applied here.
       * Any other failure is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        return notWritten('applyCommand');
      }

      /**
       * A text that is the same for machines with the same keys and values, whatever their
       * history, and different for all others.
       */
      export function digest(machine: Machine): string {
        return notWritten('digest');
      }

      /**
       * commitIndex may have moved: applies the entries up to it, one by one, moves lastApplied along,
       * and reports each applied entry with its result by `ctx.apply(index, entry, result)`. If this
       * function is async, it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        return notWritten('applyCommitted');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 4: State machine. The statement is in README.md beside this file; `npx grade task-04` grades it.

      import {
        notWritten,
        type ApplyResult,
        type Command,
        type Index,
        type Machine,
        type RaftContext,
        type RaftState,
      } from '#harness';

      /** A machine that has applied nothing: no key is there, and entry 1 is due. Plain data, of any shape. */
      export function newMachine(): Machine {
        return notWritten('newMachine');
      }

      /**
       * Applies the command of the entry at `index` to this machine, and says what came of it.
       * Throws an Error, and changes nothing, if that entry is not the one that is due: the one
       * after the last that was applied here. Anything else is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        return notWritten('applyCommand');
      }

      /**
       * The same text for machines that hold the same values under the same keys, whatever their
       * history, and another text for machines that don't.
       */
      export function digest(machine: Machine): string {
        return notWritten('digest');
      }

      /**
       * commitIndex may have moved: brings the machine and lastApplied up to it, and reports each
       * entry with its result by `ctx.apply(index, entry, result)`, when that has happened. May be
       * async; then it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        return notWritten('applyCommitted');
      }
task-05-election-restriction:
  - release: 1.1.0
    text: |
      // Task 5: Election restriction
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Steps 1 and 5. Returns whether the candidate's log is at least as up-to-date
       * as the voter's. You call it in `onRequestVote`.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return notWritten('isUpToDate'); // Replace this line.
      }

      /**
       * Steps 1, 2 and 6. Called when a candidate asks for this server's vote.
       * Returns the reply, or `undefined` if you send the reply with `ctx.reply`.
       */
      export function onRequestVote(
        state: RaftState,
        message: RequestVote,
        ctx: RaftContext,
      ): RequestVoteReply | undefined {
        return notWritten('onRequestVote'); // Replace this line.
      }

      /**
       * Step 3. Called when the election timer fires. Makes this server a candidate
       * in a new term, and asks each peer for its vote.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        return notWritten('startElection'); // Replace this line.
      }

      /**
       * Step 4. Called with each reply to a RequestVote, which may arrive late or
       * twice. Sets `state.role` to `'leader'` when this server has won the election.
       */
      export function onVoteReply(
        state: RaftState,
        answer: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onVoteReply'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 5: Election restriction
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Steps 1 and 4. Returns whether the candidate's log is at least as up-to-date
       * as the voter's. You call it in `onRequestVote`.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return notWritten('isUpToDate'); // Replace this line.
      }

      /**
       * Steps 1 and 5. Called when a candidate asks for this server's vote. Returns
       * the reply, or `undefined` if you send the reply with `ctx.reply`.
       */
      export function onRequestVote(
        state: RaftState,
        message: RequestVote,
        ctx: RaftContext,
      ): RequestVoteReply | undefined {
        return notWritten('onRequestVote'); // Replace this line.
      }

      /**
       * Step 2. Called when the election timer fires. Makes this server a candidate
       * in a new term, and asks each peer for its vote.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        return notWritten('startElection'); // Replace this line.
      }

      /**
       * Step 3. Called with each reply to a RequestVote, which may arrive late or
       * twice. Sets `state.role` to `'leader'` when this server has won the election.
       */
      export function onVoteReply(
        state: RaftState,
        answer: Answer<RequestVote, RequestVoteReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onVoteReply'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 5: Election restriction. The statement is in README.md beside this file; `npx grade task-05` grades it.

      import {
        notWritten,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Whether a server whose log ends at `voter` may vote for a candidate whose log ends at `candidate`. A
       * pure function; an empty log ends at index 0 of term 0. Raft §5.4.1.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return notWritten('isUpToDate');
      }

      /**
       * A candidate asks this server for its vote. Follows Raft Fig. 2, RequestVote RPC, receiver
       * implementation 1 and 2, and the rules for all servers about terms (§5.1). What the reply promises must
       * be on disk before the reply leaves.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        return notWritten('onRequestVote');
      }

      /**
       * The election timer fired (the node has restarted it): this server starts an election. Follows Raft
       * Fig. 2, rules for candidates. The replies arrive at `onVoteReply`.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        return notWritten('startElection');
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
        return notWritten('onVoteReply');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 5: Election restriction. The statement is in README.md beside this file; `npx grade task-05` grades it.

      import {
        notWritten,
        type Answer,
        type LogEnd,
        type RaftContext,
        type RaftState,
        type RequestVote,
        type RequestVoteReply,
      } from '#harness';

      /**
       * Whether a candidate whose log ends like `candidate` may have the vote of a server whose log ends
       * like `voter`. A pure function of the two ends; an empty log ends with index 0, of term 0. Raft §5.4.1.
       */
      export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
        return notWritten('isUpToDate');
      }

      /**
       * A candidate asks this server for its vote. Follows Raft Fig. 2, RequestVote RPC, receiver
       * implementation 1 and 2, and the rules for all servers about terms (§5.1).
       * The reply may leave only when what it promises is on disk.
       */
      export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
        return notWritten('onRequestVote');
      }

      /**
       * The election timer fired (the node has set it again): this server stands for election.
       * Follows Raft Fig. 2, rules for candidates. The answers come to `onVoteReply`.
       */
      export function startElection(state: RaftState, ctx: RaftContext): void {
        return notWritten('startElection');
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
        return notWritten('onVoteReply');
      }
task-06-live-commitment:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 6: Live commitment
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Applied,
        type ClientCommand,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Steps 1 and 5. Called each time this server applies an entry, in any role.
       * Replies to the clients that wait for it.
       */
      export function onApplied(
        state: RaftState,
        applied: Applied,
        ctx: RaftContext,
      ): void {
        return notWritten('onApplied'); // Replace this line.
      }

      /**
       * Step 2. Called when this server becomes the leader, and then every 50 ms.
       * Sends each peer its next message.
       */
      export function replicate(
        state: RaftState,
        ctx: RaftContext,
        parts: WholeParts,
      ): void {
        return notWritten('replicate'); // Replace this line.
      }

      /**
       * Step 2. Called when a client's command reaches the leader. Gets the command
       * into the log, and lets the client wait for it. Returns nothing, because the
       * client gets its reply later.
       */
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        return notWritten('propose'); // Replace this line.
      }

      /**
       * Step 3. Called when a follower replies to a message that you sent with
       * `ctx.send`. The reply may arrive late or twice.
       */
      export async function onReplicated(
        state: RaftState,
        answer: ReplicationAnswer,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        return notWritten('onReplicated'); // Replace this line.
      }

      /** Step 3. Called when this server finishes a disk write, in any role. */
      export function onDurable(
        state: RaftState,
        ctx: RaftContext,
        parts: WholeParts,
      ): void {
        return notWritten('onDurable'); // Replace this line.
      }

      /**
       * Step 4. Called right after this server stops being the leader. Replies to the
       * clients that are still waiting.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        return notWritten('onSteppedDown'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 6: Live commitment. The statement is in README.md beside this file; `npx grade task-06` grades it.

      import {
        notWritten,
        type Applied,
        type ClientCommand,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * A client's command arrives at this leader. `parts.leader.onClientCommand` appends
       * it, before it awaits anything, and persists; you decide what to send, and when. Keep
       * the request, `ctx.request`, in `state.waiting` as `{ index, term, request }` until
       * it is answered. Raft §5.3, §8.
       */
      export async function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return notWritten('propose');
      }

      /**
       * Sends every peer what it needs next. Called when this server begins to lead,
       * and at every heartbeat, every 50 ms. `nextMessageFor(state, peer, ctx, parts)`
       * makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        return notWritten('replicate');
      }

      /**
       * A reply to something that you sent by `ctx.send` arrives, perhaps late, perhaps twice. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return notWritten('onReplicated');
      }

      /** This server has finished a write to its disk. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        return notWritten('onDurable');
      }

      /**
       * This server has applied an entry, whoever leads now. If a client waits here for this entry, send
       * it the result, unchanged, by `ctx.reply(response, request)`. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        return notWritten('onApplied');
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        return notWritten('onSteppedDown');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 6: Live commitment. The statement is in README.md beside this file; `npx grade task-06` grades it.

      import {
        notWritten,
        type Applied,
        type ClientCommand,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * A client's command reached this leader. `parts.leader.onClientCommand` appends it, before it
       * awaits anything, and persists; what is sent is up to you. The request, `ctx.request`, waits in
       * `state.waiting` as `{ index, term, request }` until it is answered. Raft §5.3, §8.
       */
      export async function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return notWritten('propose');
      }

      /**
       * Sends every peer what it needs next: called when leadership begins and at every heartbeat, each
       * 50 ms. `nextMessageFor(state, peer, ctx, parts)` makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        return notWritten('replicate');
      }

      /**
       * A reply to something that was sent by `ctx.send`: perhaps late, perhaps a second time. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return notWritten('onReplicated');
      }

      /** A write of this server is done. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        return notWritten('onDurable');
      }

      /**
       * An entry was applied on this server, whoever leads now: answer the client that waits for it here,
       * if one does, with its result as it is. `ctx.reply(response, request)` answers. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        return notWritten('onApplied');
      }

      /**
       * This server has just ceased to lead, and `role` says so. The clients that still wait hear
       * `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        return notWritten('onSteppedDown');
      }
task-07-apply-channel:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 7: Apply channel
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type RaftContext,
        type RaftState,
        type WholeParts,
      } from '#harness';

      /**
       * Steps 1, 2 and 3. Called on every server whenever `commitIndex` may have
       * changed. Gets the committed entries applied, and their clients answered. If
       * you return a promise, a follower's reply to the leader waits for it.
       */
      export function onCommitAdvanced(
        state: RaftState,
        ctx: RaftContext,
        parts: WholeParts,
      ): void {
        return notWritten('onCommitAdvanced'); // Replace this line.
      }

      /**
       * Step 2. Called right after this server stops being the leader. Replies to the
       * clients that are still waiting.
       */
      export function onSteppedDown(
        state: RaftState,
        ctx: RaftContext,
        parts: WholeParts,
      ): void {
        return notWritten('onSteppedDown'); // Replace this line.
      }

      // You may also export `onRequest` and `onTimer`: see contract.ts.
  - release: 0.1.0+8649c812
    text: |
      // Task 7: Apply channel. The statement is in README.md beside this file; `npx grade task-07` grades it.

      import { notWritten, type RaftContext, type RaftState, type WholeParts } from '#harness';

      /**
       * commitIndex may have moved. Hands every committed entry to the machine, once and in log order, as
       * fast as the machine can take them; moves `lastApplied` along; reports each entry by
       * `ctx.apply(index, entry, result)`; and answers the client that waits for it. If it returns a
       * promise, a follower's reply to its leader waits for that promise. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        return notWritten('onCommitAdvanced');
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`; they may try again at another server. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        return notWritten('onSteppedDown');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 7: Apply channel. The statement is in README.md beside this file; `npx grade task-07` grades it.

      import { notWritten, type RaftContext, type RaftState, type WholeParts } from '#harness';

      /**
       * commitIndex may have moved. Sees to it that every committed entry comes to the machine, each
       * once and in log order, at the machine's own pace; that `lastApplied` says how far it is; and that
       * `ctx.apply(index, entry, result)` reports each entry, and the client that waits for it is
       * answered. What it returns, if it is a promise, the answer to the leader waits for. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        return notWritten('onCommitAdvanced');
      }

      /**
       * This server has just ceased to lead, and `role` says so. The clients that still wait hear
       * `{ ok: false, error: 'unknown' }`, and may try again elsewhere. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        return notWritten('onSteppedDown');
      }
task-08-no-op:
  - release: 1.1.0
    text: |
      // Task 8: No-op on election
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import { notWritten, type RaftContext, type RaftState } from '#harness';

      /**
       * Steps 1 and 2. Called when this server wins an election, and again for each
       * vote that arrives while it leads that term. Stores this term's no-op.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        return notWritten('onElected'); // Replace this line.
      }

      /**
       * Steps 3 and 4. Called when a client asks for a read. Returns whether this
       * server may serve it now.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return notWritten('canServeRead'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 8: No-op on election
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import { notWritten, type RaftContext, type RaftState } from '#harness';

      /**
       * Step 1. Called when this server wins an election, and again for each vote
       * that arrives while it leads that term. Stores this term's no-op.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        return notWritten('onElected'); // Replace this line.
      }

      /**
       * Steps 2 and 3. Called when a client asks for a read. Returns whether this
       * server may serve it now.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return notWritten('canServeRead'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 8: No-op on election. The statement is in README.md beside this file; `npx grade task-08` grades it.

      import { notWritten, type RaftContext, type RaftState } from '#harness';

      /**
       * This server has won an election, or one more vote has arrived while it leads. Append one
       * entry with `{ op: 'noop' }`, of the current term, once a term, and persist it; the node
       * replicates it. Raft §5.4.2, §8.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        return notWritten('onElected');
      }

      /**
       * Whether this server can be sure that its commitIndex covers everything that was committed before.
       * Only a leader can, and only once it has committed an entry of its own term. Raft §8, thesis §6.4.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return notWritten('canServeRead');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 8: No-op on election. The statement is in README.md beside this file; `npx grade task-08` grades it.

      import { notWritten, type RaftContext, type RaftState } from '#harness';

      /**
       * An election is won, or a vote came late while this server leads: the log gets one entry with
       * `{ op: 'noop' }`, of the current term, once a term. Persist it; the assembly replicates it.
       * Raft §5.4.2, §8.
       */
      export function onElected(state: RaftState, ctx: RaftContext): void {
        return notWritten('onElected');
      }

      /**
       * Whether commitIndex may be trusted to cover everything that was committed before: only at a
       * leader, and only when an entry of its own term is committed. Raft §8, thesis §6.4.
       */
      export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
        return notWritten('canServeRead');
      }
task-09-snapshots:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 9: Snapshots
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type Index,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogEntry,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /**
       * Step 1. This object becomes `ctx.log` for the whole server. Indices start at
       * 1, and an entry keeps its index after compaction.
       */
      export const log = {
        /**
         * Returns the index of the last entry, counting discarded entries too.
         * Returns 0 if there has been no entry.
         */
        lastIndex(state: RaftState): Index {
          return notWritten('log.lastIndex'); // Replace this line.
        },

        /**
         * Returns the term of the entry at `index`, even if it is the snapshot's last
         * entry. Returns 0 at index 0 before the first compaction. Returns
         * `undefined` for any other discarded or missing entry.
         */
        termAt(state: RaftState, index: Index): Term | undefined {
          return notWritten('log.termAt'); // Replace this line.
        },

        /**
         * Returns a new array of the entries from `index` on. It is empty if `index`
         * is discarded or past the end.
         */
        entriesFrom(state: RaftState, index: Index): LogEntry[] {
          return notWritten('log.entriesFrom'); // Replace this line.
        },

        /** Adds the entries at the end of the log. */
        append(state: RaftState, ...entries: readonly LogEntry[]): void {
          return notWritten('log.append'); // Replace this line.
        },

        /**
         * Deletes the entry at `index` and all later entries. Never called for a
         * discarded entry.
         */
        truncateFrom(state: RaftState, index: Index): void {
          return notWritten('log.truncateFrom'); // Replace this line.
        },
      };

      /**
       * Step 2. You call it in step 3. Returns a snapshot from which a server can
       * continue as this one would. Later commands must not change the snapshot.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return notWritten('takeSnapshot'); // Replace this line.
      }

      /**
       * Step 2. Called at a restart if there is a snapshot on disk, and you call it
       * in step 6. Makes this server continue from `state.snapshot`.
       */
      export function restore(state: RaftState, ctx: RaftContext): void {
        return notWritten('restore'); // Replace this line.
      }

      /**
       * Step 3. Called on every server after each event. Replaces applied entries
       * with a snapshot. You decide when to compact and which entries to keep. But
       * `state.log` may hold at most 4 × `snapshotThreshold` applied entries, except
       * while a snapshot is being written.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        return notWritten('compact'); // Replace this line.
      }

      /**
       * Step 4. Called with each AppendEntries before task 2's handler gets it.
       * Returns a message that the handler can check, although this server has
       * discarded some entries.
       */
      export function trim(
        state: RaftState,
        message: AppendEntries,
        ctx: RaftContext,
      ): AppendEntries {
        return notWritten('trim'); // Replace this line.
      }

      /**
       * Step 5. Called each time the leader builds a message for `peer`. Returns an
       * InstallSnapshot if `peer` needs discarded entries. Otherwise returns
       * `undefined`, and the leader sends an AppendEntries.
       */
      export function makeInstallSnapshot(
        state: RaftState,
        peer: NodeId,
        ctx: RaftContext,
      ): InstallSnapshot | undefined {
        return notWritten('makeInstallSnapshot'); // Replace this line.
      }

      /**
       * Step 5. Called with each reply to an InstallSnapshot. Updates the follower's
       * `matchIndex` and `nextIndex`, or steps down. A reply may arrive late, twice,
       * or from an earlier term.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        answer: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onInstallSnapshotReply'); // Replace this line.
      }

      /**
       * Steps 6 and 7. Called when an InstallSnapshot arrives. Installs the leader's
       * snapshot, and always returns a reply with this server's term.
       */
      export function onInstallSnapshot(
        state: RaftState,
        message: InstallSnapshot,
        ctx: RaftContext,
      ): InstallSnapshotReply {
        return notWritten('onInstallSnapshot'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 9: Snapshots. The statement is in README.md beside this file; `npx grade task-09` grades it.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
      } from '#harness';

      /**
       * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
        lastIndex(state) {
          return notWritten('log.lastIndex');
        },
        /**
         * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
         * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
         */
        termAt(state, index) {
          return notWritten('log.termAt');
        },
        /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          return notWritten('log.entriesFrom');
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          return notWritten('log.append');
        },
        /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
        truncateFrom(state, index) {
          return notWritten('log.truncateFrom');
        },
      };

      /**
       * A snapshot of what this server has applied. A server that restores it continues after
       * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
       * entries are applied. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return notWritten('takeSnapshot');
      }

      /**
       * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
       * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        return notWritten('compact');
      }

      /**
       * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
       * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
       * still be working on a command. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        return notWritten('restore');
      }

      /**
       * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
       * need; otherwise undefined. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        return notWritten('makeInstallSnapshot');
      }

      /**
       * The same AppendEntries without what this log has cut off, so that task 2's
       * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
       * is committed, so the leader has the same. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        return notWritten('trim');
      }

      /**
       * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
       * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        return notWritten('onInstallSnapshot');
      }

      /**
       * A reply to an InstallSnapshot arrives, perhaps late, perhaps twice, perhaps to a request of an earlier
       * term. Updates what the leader knows of the peer. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onInstallSnapshotReply');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 9: Snapshots. The statement is in README.md beside this file; `npx grade task-09` grades it.

      import {
        notWritten,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
      } from '#harness';

      /**
       * The log, some of which may have been cut off: all parts reach it through this, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the last entry that this server ever had, cut off or not; 0 when there was none. */
        lastIndex(state) {
          return notWritten('log.lastIndex');
        },
        /**
         * Term of the entry at `index`: of every entry in `state.log`, and of the one that these follow (0 at
         * index 0); undefined where there is no entry, or nobody knows any more.
         */
        termAt(state, index) {
          return notWritten('log.termAt');
        },
        /** The entries from `index` to the end, a new array; empty where `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          return notWritten('log.entriesFrom');
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          return notWritten('log.append');
        },
        /** Deletes the entry at `index` and all that follow it. What was cut off is committed: nobody deletes that. */
        truncateFrom(state, index) {
          return notWritten('log.truncateFrom');
        },
      };

      /**
       * A snapshot of what this server has applied: whoever restores it goes on after `lastIncludedIndex` as
       * this server would. `data` is yours to shape (plain data, as everywhere); it stays as it is, whatever
       * is applied afterwards. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return notWritten('takeSnapshot');
      }

      /**
       * Called after every event. Sees to it that `state.log` doesn't grow for ever: once `snapshotThreshold`
       * applied entries lie in it, a snapshot may take their place. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        return notWritten('compact');
      }

      /**
       * Brings what is volatile to where `state.snapshot` stands. Called at a restart, if there is a snapshot on
       * disk; call it yourself when one was installed. Put a new object into `state.machine`: a command that the
       * old one works on may still be under way. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        return notWritten('restore');
      }

      /**
       * What a leader sends to `peer` in place of AppendEntries: its snapshot, where the log no longer has what
       * AppendEntries to this peer would need; undefined where it has. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        return notWritten('makeInstallSnapshot');
      }

      /**
       * An AppendEntries as the follower's half may see it: it compares `prevLogIndex` and `entries` with the
       * log, where those of this message may have been cut off. What was cut off is committed. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        return notWritten('trim');
      }

      /**
       * A leader's snapshot reached this server, perhaps late, perhaps twice. The reply may leave only when what
       * it promises is on disk. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        return notWritten('onInstallSnapshot');
      }

      /**
       * A reply to InstallSnapshot came back, perhaps late, perhaps twice, perhaps of an earlier term: what the
       * leader knows of the peer afterwards. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        return notWritten('onInstallSnapshotReply');
      }
task-10-linearizable-kv:
  - release: 1.1.0
    text: |
      // Task 10: Linearizable KV under partitions
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type ClientState,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      /**
       * Step 1. A pure model of one key, which only a unit test calls. `value` is the
       * key's current value, or `undefined` if the key is missing. Returns the key's
       * value after the operation, and the client's reply.
       */
      export function specify(
        value: Plain,
        operation: KvOperation,
      ): { readonly value: Plain; readonly result: KvReply } {
        return notWritten('specify'); // Replace this line.
      }

      /**
       * Steps 2 and 6. Called when a request arrives at a server, in any role.
       * Returns the reply, or `undefined` if you have passed the request to
       * `ctx.propose`; the node then replies later.
       */
      export async function onRequest(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<KvReply | undefined> {
        return notWritten('onRequest'); // Replace this line.
      }

      /**
       * Step 3. Called on a server when a proposed command has an outcome. Returns
       * the client's reply. Return a definite error only if this attempt can never
       * take effect.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        return notWritten('toReply'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called on a client for each operation, one at a time. Asks the
       * servers, `ctx.peers`, to execute it. Returns the outcome, or `undefined` if
       * you report it later with `ctx.reply(outcome, request)`.
       */
      export async function perform(
        state: ClientState,
        operation: KvOperation,
        ctx: Context,
      ): Promise<KvOutcome | undefined> {
        return notWritten('perform'); // Replace this line.
      }

      // You may also export `onReply`, `onTimer` and `admitsVote`: see contract.ts.
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 10: Linearizable KV under partitions
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type ClientState,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      /**
       * Step 1. A pure model of one key, which only a unit test calls. `value` is the
       * key's current value, or `undefined` if the key is missing. Returns the key's
       * value after the operation, and the client's reply.
       */
      export function specify(
        value: Plain,
        operation: KvOperation,
      ): { readonly value: Plain; readonly result: KvReply } {
        return notWritten('specify'); // Replace this line.
      }

      /**
       * Steps 2 and 5. Called when a request arrives at a server, in any role.
       * Returns the reply, or `undefined` if you have passed the request to
       * `ctx.propose`; the node then replies later.
       */
      export async function onRequest(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<KvReply | undefined> {
        return notWritten('onRequest'); // Replace this line.
      }

      /**
       * Step 3. Called on a server when a proposed command has an outcome. Returns
       * the client's reply. Return a definite error only if this attempt can never
       * take effect.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        return notWritten('toReply'); // Replace this line.
      }

      /**
       * Step 4. Called on a client for each operation, one at a time. Sends the
       * request to the servers, `ctx.peers`, and retries it. Returns the outcome, or
       * `undefined` if you report it later with `ctx.reply(outcome, request)`.
       */
      export async function perform(
        state: ClientState,
        operation: KvOperation,
        ctx: Context,
      ): Promise<KvOutcome | undefined> {
        return notWritten('perform'); // Replace this line.
      }

      // You may also export `onReply`, `onTimer` and `admitsVote`: see contract.ts.
  - release: 0.1.0+8649c812
    text: |
      // Task 10: Linearizable KV under partitions. The statement is in README.md beside this file; `npx grade task-10` grades it.

      import {
        notWritten,
        type ClientState,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // At the server.

      /**
       * A request arrives: from a client, or from a server that forwards it, and then perhaps late or twice. Returns
       * the reply, or undefined if `ctx.propose` or `ctx.reply` gives it. Answer a read with a value that the key held
       * at some moment since the read began. Raft §8, thesis §6.3, §6.4.
       */
      export async function onRequest(_state: RaftState, request: KvRequest, ctx: StoreContext, _parts: WholeParts): Promise<KvReply | undefined> {
        return notWritten('onRequest');
      }

      /**
       * The reply to `request`, given the outcome of its command. A definite error is allowed only if the command has
       * not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        return notWritten('toReply');
      }

      // At the client.

      /**
       * Performs a client's operation from beginning to end; `ctx.peers` are the servers. Returns how it ended: `fail`
       * only if it has not taken effect and never will, `info` if nobody knows. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        return notWritten('perform');
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with no other operation at the same time: what the key holds afterwards, and what
       * the client is told. `value` is undefined if there is no such key. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        return notWritten('specify');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 10: Linearizable KV under partitions. The statement is in README.md beside this file; `npx grade task-10` grades it.

      import {
        notWritten,
        type ClientState,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // At the server.

      /**
       * A request has reached this server: from a client, or from a server that forwards it, perhaps late, perhaps
       * once more. Returns the reply, or undefined where `ctx.propose` or `ctx.reply` gives it. Whatever
       * is answered to a read was true at some moment since the read began. Raft §8, thesis §6.3, §6.4.
       */
      export async function onRequest(_state: RaftState, request: KvRequest, ctx: StoreContext, _parts: WholeParts): Promise<KvReply | undefined> {
        return notWritten('onRequest');
      }

      /**
       * What the sender of `request` hears, given what became of its command. An error may only be a definite one
       * where the command has not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        return notWritten('toReply');
      }

      // At the client.

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        return notWritten('perform');
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with nobody else about: what the key holds afterwards, and what the client hears.
       * `value` is undefined where the key is missing. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        return notWritten('specify');
      }
task-11-paxos-prepare:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 11: Paxos: prepare and promise
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Accept,
        type AcceptorState,
        type Ballot,
        type From,
        type Nack,
        type NodeId,
        type PaxosContext,
        type Prepare,
        type Promised,
        type PromiseReply,
        type ProposerState,
      } from '#harness';

      /**
       * Step 1. You call it to compare ballots, and phase 2 calls it as
       * `ctx.compare`. Returns a negative number if `a` is lower than `b`, a positive
       * number if it is higher, and 0 if they are equal. A pure function.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        return notWritten('compareBallots'); // Replace this line.
      }

      /**
       * Step 1. You call it in step 2. Returns a ballot above `highest` that only the
       * proposer `id` can create. `highest` is `null` if the proposer hasn't used or
       * seen a ballot yet. A pure function.
       */
      export function nextBallot(highest: Ballot | null, id: NodeId): Ballot {
        return notWritten('nextBallot'); // Replace this line.
      }

      /**
       * Steps 2, 5 and 7. Called when a proposer gets a value to propose, and when
       * its `retry` timer fires. Asks the acceptors to promise a new ballot. Returns
       * nothing, unless you collect the promises with `ctx.rpc`; then you may return
       * them, as `onPromise` does.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        return notWritten('startPrepare'); // Replace this line.
      }

      /**
       * Steps 3 and 6. Called when a prepare reaches an acceptor. Returns a
       * `PromiseReply` or a nack. `undefined` sends no reply.
       */
      export function onPrepare(
        state: AcceptorState,
        message: Prepare,
        ctx: PaxosContext,
      ): PromiseReply | Nack | undefined {
        return notWritten('onPrepare'); // Replace this line.
      }

      /**
       * Step 4. Called on the proposer with each promise, which may arrive late or
       * twice. Returns a majority's promises to start phase 2, and otherwise
       * `undefined`.
       */
      export function onPromise(
        state: ProposerState,
        answer: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): readonly Promised[] | undefined {
        return notWritten('onPromise'); // Replace this line.
      }

      /**
       * Step 5. Called on the proposer when an acceptor rejects a prepare or an
       * accept request. The nack may arrive late. The next attempt must use a ballot
       * above the acceptor's promise.
       */
      export function onNack(
        state: ProposerState,
        answer: From<Prepare | Accept, Nack>,
        ctx: PaxosContext,
      ): void {
        return notWritten('onNack'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 11: Paxos: prepare and promise. The statement is in README.md beside this file; `npx grade task-11` grades it.

      import {
        notWritten,
        type Accept,
        type AcceptorState,
        type Ballot,
        type From,
        type Nack,
        type PaxosContext,
        type Prepare,
        type Promised,
        type PromiseReply,
        type ProposerState,
      } from '#harness';

      /**
       * Compares two ballots: below 0 if `a` is lower, above 0 if it is higher, 0 if they are the same. A pure function;
       * other parts call it as `ctx.compare`.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        return notWritten('compareBallots');
      }

      /**
       * A ballot above `highest` (null if none is known) that only the proposer `id` can ever make. A pure function; `id` is
       * C1 to C99, and in task 15 S1 to S99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return notWritten('nextBallot');
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. Begins a new ballot, and asks the acceptors,
       * `ctx.peers`, to promise it. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        return notWritten('startPrepare');
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. What the answer promises must be on disk before the
       * answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        return notWritten('onPrepare');
      }

      /**
       * An acceptor's promise arrives, perhaps late, perhaps twice. If it completes a majority for the
       * current ballot, returns that ballot's promises, and phase 2 begins; otherwise returns undefined.
       * Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        return notWritten('onPromise');
      }

      /**
       * An acceptor refuses a prepare or an accept, because it has promised a higher ballot. The next attempt
       * must be above that ballot, and must not start at once; the current ballot may still get its majority.
       * Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        return notWritten('onNack');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 11: Paxos: prepare and promise. The statement is in README.md beside this file; `npx grade task-11` grades it.

      import {
        notWritten,
        type Accept,
        type AcceptorState,
        type Ballot,
        type From,
        type Nack,
        type PaxosContext,
        type Prepare,
        type Promised,
        type PromiseReply,
        type ProposerState,
      } from '#harness';

      /**
       * Tells which of two ballots is the higher one: below 0 if it is `b`, above 0 if it is `a`, 0 if they
       * are the same. A pure function, and all who ask `ctx.compare` get it.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        return notWritten('compareBallots');
      }

      /**
       * A ballot above `highest` (null where none is known) that nobody but the proposer `id` ever makes. A pure
       * function; `id` is C1 to C99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return notWritten('nextBallot');
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. A new ballot begins, and the
       * acceptors, `ctx.peers`, are asked for their promises. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        return notWritten('startPrepare');
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. The answer may leave only when what it
       * promises is on disk; undefined is no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        return notWritten('onPrepare');
      }

      /**
       * An acceptor has promised, perhaps long ago, perhaps twice. Returns the promises for the ballot under
       * way at the moment when they have become a majority's, and undefined at any other: what is returned
       * begins phase 2. Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        return notWritten('onPromise');
      }

      /**
       * An acceptor refuses a prepare or an accept, since it has promised a higher ballot. The next attempt
       * has to be above that, and not at once; what is under way may still find its majority. Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        return notWritten('onNack');
      }
task-12-paxos-accept:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 12: Paxos: accept and accepted
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Accept,
        type Accepted,
        type AcceptorState,
        type Ballot,
        type Nack,
        type NodeId,
        type PaxosContext,
        type Plain,
        type Promised,
        type ProposerState,
      } from '#harness';

      /**
       * Step 1. Returns the value that is safe to propose, given the promises of a
       * majority. You call it in step 2.
       */
      export function chooseValue(
        state: ProposerState,
        promises: readonly Promised[],
        ctx: PaxosContext,
      ): Plain {
        return notWritten('chooseValue'); // Replace this line.
      }

      /**
       * Step 2. Called on the proposer once per ballot, when a majority has promised
       * `state.ballot`. Sends the acceptors an accept request.
       */
      export function startAccept(
        state: ProposerState,
        promises: readonly Promised[],
        ctx: PaxosContext,
      ): void {
        return notWritten('startAccept'); // Replace this line.
      }

      /**
       * Step 3. Called when an accept request reaches an acceptor. Returns `Accepted`
       * or a nack. `undefined` sends no reply.
       */
      export function onAccept(
        state: AcceptorState,
        message: Accept,
        ctx: PaxosContext,
      ): Accepted | Nack | undefined {
        return notWritten('onAccept'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called on the proposer with each acceptor's vote, which may
       * arrive late or twice. When a value is chosen, sets `state.chosen` and calls
       * `ctx.decide`, only once.
       */
      export function onAccepted(
        state: ProposerState,
        vote: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        return notWritten('onAccepted'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 12: Paxos: accept and accepted. The statement is in README.md beside this file; `npx grade task-12` grades it.

      import {
        notWritten,
        type Accept,
        type Accepted,
        type AcceptorState,
        type Ballot,
        type Nack,
        type NodeId,
        type PaxosContext,
        type Plain,
        type Promised,
        type ProposerState,
      } from '#harness';

      /**
       * The value to propose under the current ballot, given the promises of a majority for it. If these allow any
       * value, propose `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        return notWritten('chooseValue');
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. Asks the acceptors, `ctx.peers`, to accept one value
       * under it; when one accepts, `onAccepted` is called. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        return notWritten('startAccept');
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        return notWritten('onAccept');
      }

      /**
       * The acceptor `from` has accepted `v` under `n`; its answer may come late or twice. As soon as a value is
       * chosen, put it into `state.chosen` as `{v}`, and report it by `ctx.decide`. Paxos Made Simple §2.2, §2.3.
       */
      export function onAccepted(
        state: ProposerState,
        { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        return notWritten('onAccepted');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 12: Paxos: accept and accepted. The statement is in README.md beside this file; `npx grade task-12` grades it.

      import {
        notWritten,
        type Accept,
        type Accepted,
        type AcceptorState,
        type Ballot,
        type Nack,
        type NodeId,
        type PaxosContext,
        type Plain,
        type Promised,
        type ProposerState,
      } from '#harness';

      /**
       * What the ballot under way has to propose, given the promises of a majority for it; any value will
       * do where they leave it open, and then it is `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        return notWritten('chooseValue');
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. The acceptors, `ctx.peers`, are asked to accept one
       * value under it; what they answer comes to `onAccepted`. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        return notWritten('startAccept');
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. The answer may leave only when what
       * it says is on disk; undefined is no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        return notWritten('onAccept');
      }

      /**
       * The acceptor `from` has accepted `v` under `n`, perhaps long ago, perhaps told twice. As soon as a value
       * is chosen it goes into `state.chosen`, as {v}, and is reported by `ctx.decide`. Paxos Made Simple §2.2, §2.3.
       */
      export function onAccepted(
        state: ProposerState,
        { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        return notWritten('onAccepted');
      }
task-13-paxos-safety:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 13: Paxos safety
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Explanation,
        type PaxosModel,
        type PaxosTrace,
        type Scope,
        type SearchResult,
        type TraceVerdict,
      } from '#harness';

      /**
       * Steps 1, 2 and 3. The grader calls it with the history of one run. Returns
       * `{ ok: true }`, or a violation of a rule together with its witness. A pure
       * function.
       */
      export function checkTrace(trace: PaxosTrace): TraceVerdict {
        return notWritten('checkTrace'); // Replace this line.
      }

      /**
       * Step 4. The grader calls it with the history of one run. Returns an
       * explanation for the first proposal of each ballot, in the order of the
       * history. A pure function.
       */
      export function explain(trace: PaxosTrace): readonly Explanation[] {
        return notWritten('explain'); // Replace this line.
      }

      /**
       * Step 5. The grader calls it with correct and broken models of Paxos. Searches
       * every run of the model within `scope`. Returns the counts of visited states,
       * and a counterexample if a run breaks a rule. A pure function.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        return notWritten('explore'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 13: Paxos safety. The statement is in README.md beside this file; `npx grade task-13` grades it.

      import {
        notWritten,
        type Explanation,
        type PaxosModel,
        type PaxosTrace,
        type Scope,
        type SearchResult,
        type TraceVerdict,
      } from '#harness';

      /**
       * Judges the complete history of a run: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or which of them is
       * broken, and by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        return notWritten('checkTrace');
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and returns events that lead to a broken rule,
       * if there are any. From #harness, `SearchQueue` holds the states that are still to be explored, and `keyOf` makes
       * keys of those that you have seen.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        return notWritten('explore');
      }

      /**
       * For each ballot that proposed something: the acceptors that forced its value, because their promises told of the
       * highest ballot. Paxos Made Simple §2.2 (P2c).
       */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        return notWritten('explain');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 13: Paxos safety. The statement is in README.md beside this file; `npx grade task-13` grades it.

      import {
        notWritten,
        type Explanation,
        type PaxosModel,
        type PaxosTrace,
        type Scope,
        type SearchResult,
        type TraceVerdict,
      } from '#harness';

      /**
       * Judges the history of a run, which holds all that ever happened in it: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or
       * which of them is broken, by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        return notWritten('checkTrace');
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and tells a way to a broken rule, if there is one. `SearchQueue` and
       * `keyOf` of #harness hold what is still to be looked at, and make keys of what has been met.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        return notWritten('explore');
      }

      /** For each ballot that proposed something, which acceptors forced its value on it: those in the overlap of two majorities. Paxos Made Simple §2.2 (P2c). */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        return notWritten('explain');
      }
task-14-multi-paxos:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 14: Multi-Paxos
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type AcceptedSlot,
        type AcceptSlot,
        type Ballot,
        type Command,
        type Decide,
        type From,
        type MultiPaxosContext,
        type Nack,
        type PrepareSlots,
        type PromiseSlots,
        type ReplicaState,
        type Slot,
      } from '#harness';

      /**
       * Step 1. Called with each chosen value that this server had missed, and you
       * call it in step 5. Records the value, and executes the chosen slots that are
       * next in order. Slots arrive in any order, and may arrive twice. A request
       * that is chosen in two slots must take effect only once.
       */
      export function learn(
        state: ReplicaState,
        value: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('learn'); // Replace this line.
      }

      /**
       * Step 2. Called with the ballot of each nack, heartbeat and catch-up message.
       * A server must not use or accept a ballot below one that it has seen.
       */
      export function onBallot(
        state: ReplicaState,
        n: Ballot,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('onBallot'); // Replace this line.
      }

      /**
       * Step 2. Called when a prepare arrives. Returns `PromiseSlots`, with this
       * server's votes in the slots that the prepare covers, or a nack. `undefined`
       * sends no reply.
       */
      export function onPrepare(
        state: ReplicaState,
        message: PrepareSlots,
        ctx: MultiPaxosContext,
      ): PromiseSlots | Nack | undefined {
        return notWritten('onPrepare'); // Replace this line.
      }

      /**
       * Step 2. Called when an accept request arrives. Returns `AcceptedSlot` or a
       * nack. `undefined` sends no reply.
       */
      export function onAccept(
        state: ReplicaState,
        message: AcceptSlot,
        ctx: MultiPaxosContext,
      ): AcceptedSlot | Nack | undefined {
        return notWritten('onAccept'); // Replace this line.
      }

      /**
       * Step 3. Called when this server hasn't heard from a leader for a while. Makes
       * this server a candidate, and starts phase 1 with a new ballot for all open
       * slots.
       */
      export function startPrepare(
        state: ReplicaState,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('startPrepare'); // Replace this line.
      }

      /**
       * Steps 4 and 7. Called with each promise, which may arrive late or twice. With
       * promises from a majority, this server becomes the leader, and continues the
       * work of earlier leaders.
       */
      export function onPromise(
        state: ReplicaState,
        answer: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('onPromise'); // Replace this line.
      }

      /**
       * Step 4. Called when a client's command reaches the leader. Proposes the
       * command in the next free slot.
       */
      export function propose(
        state: ReplicaState,
        command: Command,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('propose'); // Replace this line.
      }

      /**
       * Step 5. Called when a peer has accepted your request. The reply may arrive
       * late or twice. Once a slot's value is chosen, learns the value and announces
       * it to the peers.
       */
      export function onAccepted(
        state: ReplicaState,
        answer: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('onAccepted'); // Replace this line.
      }

      /**
       * Step 5. Called when a leader's `decide` message arrives. Learns the chosen
       * value. You need to handle only the form of `Decide` that your leader sends.
       */
      export function onDecide(
        state: ReplicaState,
        message: Decide,
        ctx: MultiPaxosContext,
      ): void {
        return notWritten('onDecide'); // Replace this line.
      }

      /**
       * Step 6. Called on the leader every 50 ms. Makes sure that lost messages don't
       * block a slot for ever.
       */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        return notWritten('onHeartbeat'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 14: Multi-Paxos. The statement is in README.md beside this file; `npx grade task-14` grades it.

      import {
        notWritten,
        type AcceptedSlot,
        type AcceptSlot,
        type Ballot,
        type Command,
        type Decide,
        type From,
        type MultiPaxosContext,
        type Nack,
        type PrepareSlots,
        type PromiseSlots,
        type ReplicaState,
        type Slot,
      } from '#harness';

      /**
       * Phase 1 (a): this server has heard of no leader for a while, or its own attempt has failed. Begins a new ballot that
       * covers every slot from the first one whose chosen value this server doesn't know. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        return notWritten('startPrepare');
      }

      /**
       * Phase 1 (b), at an acceptor. What the answer promises must be on disk before the answer leaves; return undefined to
       * give no answer. Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        return notWritten('onPrepare');
      }

      /**
       * A promise arrives, perhaps late, perhaps twice. The first majority for the current ballot makes this server
       * the leader. Paxos Made Simple §3.
       */
      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        return notWritten('onPromise');
      }

      /** A client's command arrives at a leader, which must get it chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        return notWritten('propose');
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        return notWritten('onAccept');
      }

      /**
       * An acceptor has accepted; its answer may come late or twice. Once a majority has accepted the value in this slot
       * under this ballot, it is chosen. Paxos Made Simple §2.3.
       */
      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        return notWritten('onAccepted');
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your own `onAccepted` and `onHeartbeat` use. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        return notWritten('onDecide');
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps this server knows it already. Puts it into
       * `state.chosen`, and executes the slots that are next in order, each client's request once. Reports every slot, in
       * order, by `ctx.apply(slot, command, result)`, and moves `state.lastApplied` along. Paxos Made Simple §3; Raft §8.
       */
      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        return notWritten('learn');
      }

      /**
       * Some server has promised or uses this ballot. If this server leads, or tries to lead, under a lower one, it must
       * stop. Paxos Made Simple §2.4, §3.
       */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        return notWritten('onBallot');
      }

      /** Called every 50 ms at a leader: asks the servers again that have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        return notWritten('onHeartbeat');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 14: Multi-Paxos. The statement is in README.md beside this file; `npx grade task-14` grades it.

      import {
        notWritten,
        type AcceptedSlot,
        type AcceptSlot,
        type Ballot,
        type Command,
        type Decide,
        type From,
        type MultiPaxosContext,
        type Nack,
        type PrepareSlots,
        type PromiseSlots,
        type ReplicaState,
        type Slot,
      } from '#harness';

      /**
       * Phase 1 (a): nobody has led for a while, or this server's own attempt has come to nothing. A new ballot begins, for every
       * slot from the first whose value this server doesn't know to be chosen. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        return notWritten('startPrepare');
      }

      /**
       * Phase 1 (b), at an acceptor. The answer may leave only when what it promises is on disk; undefined is no answer.
       * Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        return notWritten('onPrepare');
      }

      /** A promise came, perhaps late, perhaps twice: the first majority for the ballot under way makes this server the leader. Paxos Made Simple §3. */
      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        return notWritten('onPromise');
      }

      /** A client's command at a leader: sees to it that the command is chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        return notWritten('propose');
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. The answer may leave only when what it says
       * is on disk; undefined is no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        return notWritten('onAccept');
      }

      /** An acceptor has accepted, perhaps long ago, perhaps told twice: what a majority has accepted under the ballot is chosen. Paxos Made Simple §2.3. */
      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        return notWritten('onAccepted');
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your `onAccepted` and `onHeartbeat` tell it. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        return notWritten('onDecide');
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps it is known already. It goes into `state.chosen`; and the
       * machine executes what has its turn, each client's request once: `ctx.apply(slot, command, result)` reports every slot, in
       * their order, and `state.lastApplied` says how far it is. Paxos Made Simple §3; Raft §8.
       */
      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        return notWritten('learn');
      }

      /** Some server has promised or uses this ballot: what this server leads, or tries to, under a lower one has come to its end. Paxos Made Simple §2.4, §3. */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        return notWritten('onBallot');
      }

      /** Called now and then at a leader: asks those again who have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        return notWritten('onHeartbeat');
      }
task-15-raft-vs-multi-paxos:
  - release: 1.1.0
    text: |
      // Task 15: Raft versus Multi-Paxos
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Carried,
        type ComparisonOptions,
        type Lab,
        type Measures,
        type MessageKind,
        type Plain,
        type Report,
        type RunTrace,
        type Sent,
      } from '#harness';

      /**
       * Translates Raft's messages into a form that both stacks share. `readMessage`
       * does the parsing.
       */
      export const raft = {
        /**
         * Step 1. Returns the message's purpose: 'election', 'replication' or
         * 'heartbeat'.
         */
        kindOf(sent: Sent): MessageKind {
          return notWritten('raft.kindOf'); // Replace this line.
        },

        /** Step 2. Returns the log entries in the message itself. */
        entriesIn(sent: Sent): readonly Carried[] {
          return notWritten('raft.entriesIn'); // Replace this line.
        },

        /**
         * Step 2. Returns the term of a RequestVote. Returns `undefined` for a
         * pre-vote and for all other messages.
         */
        attemptIn(sent: Sent): Plain | undefined {
          return notWritten('raft.attemptIn'); // Replace this line.
        },
      };

      /**
       * Translates the messages of Multi-Paxos into the same form. `readMessage` does
       * the parsing.
       */
      export const multiPaxos = {
        /**
         * Step 1. Returns the message's purpose: 'election', 'replication' or
         * 'heartbeat'.
         */
        kindOf(sent: Sent): MessageKind {
          return notWritten('multiPaxos.kindOf'); // Replace this line.
        },

        /** Step 2. Returns the log entries in the message itself. */
        entriesIn(sent: Sent): readonly Carried[] {
          return notWritten('multiPaxos.entriesIn'); // Replace this line.
        },

        /**
         * Step 2. Returns the ballot of a `prepare`. Returns `undefined` for all
         * other messages.
         */
        attemptIn(sent: Sent): Plain | undefined {
          return notWritten('multiPaxos.attemptIn'); // Replace this line.
        },
      };

      /**
       * Steps 3 and 4. The grader calls it with the trace of one run, and so does
       * your `runComparison`. Returns the metrics of the run's steady phase and of
       * its leader change. `phasesOf` splits the trace.
       */
      export function measure(trace: RunTrace): Measures {
        return notWritten('measure'); // Replace this line.
      }

      /**
       * Steps 5 and 6. The grader calls it with the conditions and the seeds. Returns
       * a report with both stacks' metrics and your claims. `benchmarkStack` runs a
       * stack, and `buildReport` assembles the report.
       */
      export async function runComparison(
        options: ComparisonOptions,
        lab: Lab,
      ): Promise<Report> {
        return notWritten('runComparison'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 15: Raft versus Multi-Paxos
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Carried,
        type ComparisonOptions,
        type Lab,
        type Measures,
        type MessageKind,
        type Plain,
        type Report,
        type RunTrace,
        type Sent,
      } from '#harness';

      /**
       * Translates Raft's messages into a form that both stacks share. Your `measure`
       * calls these functions.
       */
      export const raft = {
        /**
         * Step 1. Returns the message's purpose: 'election', 'replication' or
         * 'heartbeat'.
         */
        kindOf(sent: Sent): MessageKind {
          return notWritten('raft.kindOf'); // Replace this line.
        },

        /** Step 2. Returns the log entries in the message itself. */
        entriesIn(sent: Sent): readonly Carried[] {
          return notWritten('raft.entriesIn'); // Replace this line.
        },

        /**
         * Step 2. Returns the term of a RequestVote. Returns `undefined` for a
         * pre-vote and for all other messages.
         */
        attemptIn(sent: Sent): Plain | undefined {
          return notWritten('raft.attemptIn'); // Replace this line.
        },
      };

      /**
       * Translates the messages of Multi-Paxos into the same form. Your `measure`
       * calls these functions.
       */
      export const multiPaxos = {
        /**
         * Step 1. Returns the message's purpose: 'election', 'replication' or
         * 'heartbeat'.
         */
        kindOf(sent: Sent): MessageKind {
          return notWritten('multiPaxos.kindOf'); // Replace this line.
        },

        /** Step 2. Returns the log entries in the message itself. */
        entriesIn(sent: Sent): readonly Carried[] {
          return notWritten('multiPaxos.entriesIn'); // Replace this line.
        },

        /**
         * Step 2. Returns the ballot of a `prepare`. Returns `undefined` for all
         * other messages.
         */
        attemptIn(sent: Sent): Plain | undefined {
          return notWritten('multiPaxos.attemptIn'); // Replace this line.
        },
      };

      /**
       * Steps 3 and 4. The grader calls it with the trace of one run, and so does
       * your `runComparison`. Returns the metrics of the run's steady phase and of
       * its leader change. A pure function.
       */
      export function measure(trace: RunTrace): Measures {
        return notWritten('measure'); // Replace this line.
      }

      /**
       * Steps 5 and 6. The grader calls it with the conditions and the seeds. Runs
       * both stacks with every seed, using `lab.run`. Returns a report with their
       * metrics, their proxies and your claims.
       */
      export async function runComparison(
        options: ComparisonOptions,
        lab: Lab,
      ): Promise<Report> {
        return notWritten('runComparison'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 15: Raft versus Multi-Paxos. The statement is in README.md beside this file; `npx grade task-15` grades it.

      import {
        notWritten,
        type Carried,
        type ComparisonOptions,
        type Lab,
        type Measures,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
      } from '#harness';

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          return notWritten('raft.kindOf');
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          return notWritten('raft.entriesIn');
        },

        /** The term of a RequestVote, unless it is only a pre-vote (`preVote`). */
        attemptIn({ message, request }: Sent) {
          return notWritten('raft.attemptIn');
        },
      };
      /**
       * The same for Multi-Paxos's messages: prepare, accept, decide, heartbeat, catchUp, and the replies to them
       * (promise, accepted, known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings no value. */
        kindOf(sent: Sent) {
          return notWritten('multiPaxos.kindOf');
        },

        /** An accept has one, and so has a decide with a slot; a promise and a `known` may have any number. */
        entriesIn({ message }: Sent): readonly Carried[] {
          return notWritten('multiPaxos.entriesIn');
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          return notWritten('multiPaxos.attemptIn');
        },
      };

      /** The numbers of one run, as the contract defines them. A pure function. */
      export function measure(trace: RunTrace): Measures {
        return notWritten('measure');
      }

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports the numbers of their traces, with
       * claims that follow from these numbers.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        return notWritten('runComparison');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 15: Raft versus Multi-Paxos. The statement is in README.md beside this file; `npx grade task-15` grades it.

      import {
        notWritten,
        type Carried,
        type ComparisonOptions,
        type Lab,
        type Measures,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
      } from '#harness';

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          return notWritten('raft.kindOf');
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          return notWritten('raft.entriesIn');
        },

        /** The term of a RequestVote that isn't only a question (`preVote`). */
        attemptIn({ message, request }: Sent) {
          return notWritten('raft.attemptIn');
        },
      };
      /**
       * The same of Multi-Paxos's: prepare, accept, decide, heartbeat, catchUp, and the replies to them (promise, accepted,
       * known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings nothing. */
        kindOf(sent: Sent) {
          return notWritten('multiPaxos.kindOf');
        },

        /** One of an accept or a decide, any number of a promise or of what is known. */
        entriesIn({ message }: Sent): readonly Carried[] {
          return notWritten('multiPaxos.entriesIn');
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          return notWritten('multiPaxos.attemptIn');
        },
      };

      /** What one run comes to, by the contract's definitions. Pure. */
      export function measure(trace: RunTrace): Measures {
        return notWritten('measure');
      }

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports what their traces come to, with claims
       * that follow from it.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        return notWritten('runComparison');
      }
task-16-byzantine-faults:
  - release: 1.1.0
    text: |
      // Task 16: Byzantine faults
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Addressed,
        type Adversaries,
        type Behaviour,
        type Classified,
        type Goal,
        type Heard,
        type LoneAttack,
        type Message,
        type NodeId,
        type Observation,
        type System,
        type Transport,
        type View,
      } from '#harness';

      /**
       * Step 1. The grader calls it with observations about one node, oldest first.
       * Returns the weakest fault class that explains them, and a witness: the
       * positions of the observations that prove this class. The witness alone must
       * give the same class, and must contain no irrelevant observation.
       */
      export function classifyFault(
        observations: readonly Observation[],
      ): Classified {
        return notWritten('classifyFault'); // Replace this line.
      }

      /**
       * Steps 2 to 4. The grader calls it for each goal, and plays the result on
       * three servers. Returns a script in which at most one faulty server makes the
       * correct nodes violate the property `goal`.
       */
      export function attack(goal: Goal): LoneAttack {
        return notWritten('attack'); // Replace this line.
      }

      /**
       * Step 5. A wrapper that changes the messages of a correct program. `behaviour`
       * selects the fault. You write `equivocate`, and pass the others on to
       * `suppliedFaults`.
       */
      export const byzantine = {
        /**
         * Step 5. Called for each message that the program sends. Returns the
         * messages to send instead.
         */
        sends(behaviour: Behaviour, out: Addressed, view: View): readonly Message[] {
          return notWritten('byzantine.sends'); // Replace this line.
        },

        /**
         * Step 5. Called for each reply that the program sends. Returns the replies
         * to send instead.
         */
        replies(
          behaviour: Behaviour,
          out: { readonly to: NodeId; readonly reply: unknown },
          view: View,
        ): readonly unknown[] {
          return notWritten('byzantine.replies'); // Replace this line.
        },

        /**
         * Step 5. Called when a message arrives. Returns the extra messages to send,
         * and optionally a forged reply.
         */
        hears(
          behaviour: Behaviour,
          heard: { readonly from: NodeId; readonly message: Message },
          view: View,
        ): Heard {
          return notWritten('byzantine.hears'); // Replace this line.
        },
      };

      /**
       * Step 6. The grader calls it to protect a link that corrupts messages. Returns
       * a transport that delivers only intact messages. `digest` computes the hash of
       * a value.
       */
      export function withChecksum(
        transport: Transport,
        digest: (value: unknown) => string,
      ): Transport {
        return notWritten('withChecksum'); // Replace this line.
      }

      /**
       * Step 7. The grader calls it with a cluster and its faulty servers. Returns
       * whether the cluster's protocol stays safe under these faults, with enough
       * correct servers for a quorum.
       */
      export function withstands(system: System, faulty: Adversaries): boolean {
        return notWritten('withstands'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 16: Byzantine faults
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Addressed,
        type Adversaries,
        type Behaviour,
        type Classified,
        type Goal,
        type Heard,
        type LoneAttack,
        type Message,
        type NodeId,
        type Observation,
        type System,
        type Transport,
        type View,
      } from '#harness';

      /**
       * Step 1. The grader calls it with observations about one node, oldest first.
       * Returns the weakest fault class that explains them, and a witness: the
       * positions of the observations that prove this class. The witness alone must
       * give the same class, and must contain no irrelevant observation.
       */
      export function classifyFault(
        observations: readonly Observation[],
      ): Classified {
        return notWritten('classifyFault'); // Replace this line.
      }

      /**
       * Step 2. A wrapper that changes the messages of a correct program. `behaviour`
       * selects the fault.
       */
      export const byzantine = {
        /**
         * Step 2. Called for each message that the program sends. Returns the
         * messages to send instead.
         */
        sends(behaviour: Behaviour, out: Addressed, view: View): readonly Message[] {
          return notWritten('byzantine.sends'); // Replace this line.
        },

        /**
         * Step 2. Called for each reply that the program sends. Returns the replies
         * to send instead.
         */
        replies(
          behaviour: Behaviour,
          out: { readonly to: NodeId; readonly reply: unknown },
          view: View,
        ): readonly unknown[] {
          return notWritten('byzantine.replies'); // Replace this line.
        },

        /**
         * Step 2. Called when a message arrives. Returns the extra messages to send,
         * and optionally a forged reply.
         */
        hears(
          behaviour: Behaviour,
          heard: { readonly from: NodeId; readonly message: Message },
          view: View,
        ): Heard {
          return notWritten('byzantine.hears'); // Replace this line.
        },
      };

      /**
       * Step 3. The grader calls it for each goal, and plays the result on three
       * servers. Returns a script in which at most one faulty server makes the
       * correct nodes violate the property `goal`.
       */
      export function attack(goal: Goal): LoneAttack {
        return notWritten('attack'); // Replace this line.
      }

      /**
       * Step 4. The grader calls it to protect a link that corrupts messages. Returns
       * a transport that delivers only intact messages. `digest` computes the hash of
       * a value.
       */
      export function withChecksum(
        transport: Transport,
        digest: (value: unknown) => string,
      ): Transport {
        return notWritten('withChecksum'); // Replace this line.
      }

      /**
       * Step 5. The grader calls it with a cluster and its faulty servers. Returns
       * whether the cluster's protocol stays safe under these faults, with enough
       * correct servers for a quorum.
       */
      export function withstands(system: System, faulty: Adversaries): boolean {
        return notWritten('withstands'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 16: Byzantine faults. The statement is in README.md beside this file; `npx grade task-16` grades it.

      import {
        notWritten,
        type Addressed,
        type Adversaries,
        type Behaviour,
        type Classified,
        type Goal,
        type Heard,
        type LoneAttack,
        type Message,
        type NodeId,
        type Observation,
        type System,
        type Transport,
        type View,
      } from '#harness';

      /**
       * The weakest class of faults that explains what was observed of one node, and the positions of observations that prove
       * it by themselves. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes allow less.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        return notWritten('classifyFault');
      }

      /** What a faulty server sends, by behaviour. Only a well-formed lie does harm, and a liar can sign only in its own name. */
      export const byzantine = {
        /** What goes to `to` instead of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          return notWritten('byzantine.sends');
        },

        /** What goes out instead of one reply: nothing, or one reply. */
        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { count, lies }: View): readonly unknown[] {
          return notWritten('byzantine.replies');
        },

        /** When a message arrives: what the shell itself says, and what it grants without asking the server's program. */
        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          return notWritten('byzantine.hears');
        },
      };

      /**
       * Three servers, S1 to S3, one of them faulty, and a script that makes the correct nodes break a rule: ES, two
       * leaders in one term (Raft §5.2); LC, a later leader that lacks a committed entry (Raft §5.4); AGREE, two values
       * learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        return notWritten('attack');
      }

      /** Whether the protocol is made for n servers, if these are faulty in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        return notWritten('withstands');
      }

      /**
       * The same transport with a checksum on every message: it doesn't deliver a message in which one bit was flipped on the
       * way. It is no help against a liar, who can compute a new checksum. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return notWritten('withChecksum');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 16: Byzantine faults. The statement is in README.md beside this file; `npx grade task-16` grades it.

      import {
        notWritten,
        type Addressed,
        type Adversaries,
        type Behaviour,
        type Classified,
        type Goal,
        type Heard,
        type LoneAttack,
        type Message,
        type NodeId,
        type Observation,
        type System,
        type Transport,
        type View,
      } from '#harness';

      /**
       * The weakest class of faults whose nodes may do what was observed of one, and the places of observations that
       * alone ask for it. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes bind it.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        return notWritten('classifyFault');
      }

      /** What a faulty server lets out, by behaviour. Lies are well formed, or they harm nobody; and they are its own. */
      export const byzantine = {
        /** What goes to `to` in the place of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          return notWritten('byzantine.sends');
        },

        /** What is replied in the place of one reply: none or one. */
        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { count, lies }: View): readonly unknown[] {
          return notWritten('byzantine.replies');
        },

        /** What is said by itself when a message comes, and what is granted without the server's program hearing of it. */
        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          return notWritten('byzantine.hears');
        },
      };

      /**
       * Three servers, S1 to S3, one of them faulty, and a script under which correct nodes break what they promise: ES, two leaders in
       * a term (Raft §5.2); LC, a later leader without a committed entry (Raft §5.4); AGREE, two values learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        return notWritten('attack');
      }

      /** Whether the protocol is made for so many servers of which these are faulty, and in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        return notWritten('withstands');
      }

      /**
       * The same transport with a checksum on every message: what has been changed on its way, by one bit, is not delivered. Against
       * whoever works out the checksum anew it is no help. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return notWritten('withChecksum');
      }
task-17-pbft:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 17: PBFT
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // Incoming messages have the right shape, but any field may be false. Ignore a
      // message that fails a check.

      import {
        notWritten,
        type PbftClientState,
        type PbftCommit,
        type PbftContext,
        type PbftPrepare,
        type PbftReply,
        type PbftRequest,
        type PbftState,
        type Plain,
        type PrePrepare,
        type Signed,
      } from '#harness';

      /**
       * Step 1. Called on any replica when a client's request arrives, directly or
       * through another replica. The primary gives the request a sequence number, and
       * multicasts a pre-prepare.
       */
      export function onRequest(
        state: PbftState,
        message: Signed<PbftRequest>,
        ctx: PbftContext,
      ): void {
        return notWritten('onRequest'); // Replace this line.
      }

      /**
       * Steps 2 and 3. Called on a backup when a pre-prepare arrives. If the backup
       * accepts it, it multicasts a prepare. Votes for this slot may have arrived
       * already.
       */
      export function onPrePrepare(
        state: PbftState,
        message: Signed<PrePrepare>,
        ctx: PbftContext,
      ): void {
        return notWritten('onPrePrepare'); // Replace this line.
      }

      /**
       * Steps 3 and 6. Called with each prepare, which may arrive early or twice.
       * When the request becomes prepared, multicasts a commit.
       */
      export function onPrepare(
        state: PbftState,
        message: Signed<PbftPrepare>,
        ctx: PbftContext,
      ): void {
        return notWritten('onPrepare'); // Replace this line.
      }

      /**
       * Steps 4 and 6. Called with each commit, which may arrive early or twice.
       * Executes committed requests in order, each only once, and replies to their
       * clients.
       */
      export function onCommit(
        state: PbftState,
        message: Signed<PbftCommit>,
        ctx: PbftContext,
      ): void {
        return notWritten('onCommit'); // Replace this line.
      }

      /**
       * Step 5. Called on a client for each reply that arrives while `state.request`
       * is pending. Returns `{ result }` once enough replicas agree on the result,
       * and `undefined` until then.
       */
      export function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): { readonly result: Plain } | undefined {
        return notWritten('onReply'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 17: PBFT. The statement is in README.md beside this file; `npx grade task-17` grades it.

      import {
        notWritten,
        type PbftClientState,
        type PbftCommit,
        type PbftContext,
        type PbftPrepare,
        type PbftReply,
        type PbftRequest,
        type PbftState,
        type Plain,
        type PrePrepare,
        type Signed,
      } from '#harness';

      /**
       * A client's request arrives, from the client or from another replica. The primary gives it the next sequence
       * number and multicasts a pre-prepare. If the request was executed before, a replica may send its reply again.
       * Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        return notWritten('onRequest');
      }

      /**
       * A pre-prepare arrives. If everything in it is right, this backup accepts it and multicasts a prepare. You can only
       * rely on its shape: check the signatures, the view, the sequence number and the digest yourself. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        return notWritten('onPrePrepare');
      }

      /**
       * A backup has accepted a pre-prepare, which may not have arrived here yet. With enough matching prepares this
       * replica multicasts a commit. §4.2.
       */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        return notWritten('onPrepare');
      }

      /**
       * Another replica has prepared a request. Once this replica has prepared it too, and has enough matching commits, it
       * executes the request as soon as its turn comes. §4.2.
       */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        return notWritten('onCommit');
      }

      /**
       * At the client, while `state.request` is under way: a replica sends its result. Returns `{result}` as soon as it is
       * certain that a correct replica has computed that result, and undefined before. §4.1.
       */
      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        return notWritten('onReply');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 17: PBFT. The statement is in README.md beside this file; `npx grade task-17` grades it.

      import {
        notWritten,
        type PbftClientState,
        type PbftCommit,
        type PbftContext,
        type PbftPrepare,
        type PbftReply,
        type PbftRequest,
        type PbftState,
        type Plain,
        type PrePrepare,
        type Signed,
      } from '#harness';

      /**
       * A client's request, from itself or passed on by another replica. The primary gives it the next sequence number and
       * multicasts a pre-prepare; one that was executed before may be answered as it was then. Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        return notWritten('onRequest');
      }

      /**
       * The primary has given a request a sequence number. If all is in order, this backup accepts it and multicasts a prepare. Nothing
       * is known of the message but its shape: who signed what, its view, number and digest are to be looked at. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        return notWritten('onPrePrepare');
      }

      /** A backup has accepted a pre-prepare, which may not have come here yet. With enough of them this replica multicasts a commit. §4.2. */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        return notWritten('onPrepare');
      }

      /** A replica has a prepared certificate. With enough of them, and one's own, the request is executed as soon as its turn comes. §4.2. */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        return notWritten('onCommit');
      }

      /**
       * At the client, while `state.request` is under way: a replica says what it came to. The result, as {result}, as soon as it is
       * certain that a correct replica has computed it; undefined before. §4.1.
       */
      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        return notWritten('onReply');
      }
task-18-equivocation:
  - release: 1.1.0
    text: |
      // Task 18: Equivocation detection
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // A vote (`PbftBallot`) is a signed pre-prepare, prepare or commit. Incoming
      // messages have the right shape, but any field may be false.

      import {
        notWritten,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /**
       * Step 1. Returns evidence if the vote conflicts with an earlier vote, and
       * `null` otherwise. You call it in `onMessage`, for each vote that this replica
       * receives.
       */
      export function observe(
        state: EvidenceState,
        ballot: Signed<PbftBallot>,
        ctx: EvidenceContext,
      ): Evidence | null {
        return notWritten('observe'); // Replace this line.
      }

      /**
       * Step 2. Called for each incoming message, before PBFT handles it. Collects
       * evidence, and sends new evidence to the other replicas.
       */
      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        return notWritten('onMessage'); // Replace this line.
      }

      /**
       * Step 2. Called after every event. Returns all evidence that this replica has,
       * or `[]` if there is none.
       */
      export function report(
        state: EvidenceState,
        ctx: EvidenceContext,
      ): readonly Evidence[] {
        return notWritten('report'); // Replace this line.
      }

      /**
       * Steps 2 and 5. Returns whether to believe that the signer of these two votes
       * equivocated. You call it for the evidence in a notice. It gets no state,
       * because even an outsider must be able to call it.
       */
      export function verifyEvidence(
        evidence: Evidence,
        ctx: EvidenceContext,
      ): boolean {
        return notWritten('verifyEvidence'); // Replace this line.
      }

      /**
       * Step 3. PBFT calls it to ask whether a digest is prepared or committed.
       * Returns whether `candidate.digest` has enough votes. The votes are already
       * verified.
       */
      export function isCertified(
        state: EvidenceState,
        candidate: Candidate,
        ctx: EvidenceContext,
      ): boolean {
        return notWritten('isCertified'); // Replace this line.
      }

      /**
       * Step 4. Called just before this replica signs a prepare or a commit. Returns
       * the votes to embed in that message, or `[]` for none.
       */
      export function toEmbed(
        state: EvidenceState,
        outgoing: Outgoing,
        ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        return notWritten('toEmbed'); // Replace this line.
      }

      // You may also export `onTimer`: see contract.ts.
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 18: Equivocation detection
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // In this task, a ballot is a signed pre-prepare, prepare or commit. Incoming
      // messages have the right shape, but any field may be false.

      import {
        notWritten,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /**
       * Step 1. Returns evidence if the ballot conflicts with an earlier ballot, and
       * `null` otherwise. You call it in `onMessage`, for each ballot that this
       * replica receives.
       */
      export function observe(
        state: EvidenceState,
        ballot: Signed<PbftBallot>,
        ctx: EvidenceContext,
      ): Evidence | null {
        return notWritten('observe'); // Replace this line.
      }

      /**
       * Step 2. Called for each incoming message, before PBFT handles it. Collects
       * evidence, and sends new evidence to the other replicas.
       */
      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        return notWritten('onMessage'); // Replace this line.
      }

      /**
       * Step 2. Called after every event. Returns all evidence that this replica has,
       * or `[]` if there is none.
       */
      export function report(
        state: EvidenceState,
        ctx: EvidenceContext,
      ): readonly Evidence[] {
        return notWritten('report'); // Replace this line.
      }

      /**
       * Steps 2 and 5. Returns whether to believe that the signer of these two
       * ballots equivocated. You call it for the evidence in a notice. It gets no
       * state, because even an outsider must be able to call it.
       */
      export function verifyEvidence(
        evidence: Evidence,
        ctx: EvidenceContext,
      ): boolean {
        return notWritten('verifyEvidence'); // Replace this line.
      }

      /**
       * Step 3. PBFT calls it to ask whether a digest is prepared or committed.
       * Returns whether `candidate.digest` has enough votes. The votes are already
       * verified.
       */
      export function isCertified(
        state: EvidenceState,
        candidate: Candidate,
        ctx: EvidenceContext,
      ): boolean {
        return notWritten('isCertified'); // Replace this line.
      }

      /**
       * Step 4. Called just before this replica signs a prepare or a commit. Returns
       * the ballots to embed in that message, or `[]` for none.
       */
      export function toEmbed(
        state: EvidenceState,
        outgoing: Outgoing,
        ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        return notWritten('toEmbed'); // Replace this line.
      }

      // You may also export `onTimer`: see contract.ts.
  - release: 0.1.0+8649c812
    text: |
      // Task 18: Equivocation detection. The statement is in README.md beside this file; `npx grade task-18` grades it.

      import {
        notWritten,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /**
       * This replica has received a ballot: by itself, embedded in another message, or passed on by anybody. Returns evidence
       * if it contradicts an earlier ballot; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        return notWritten('observe');
      }

      /**
       * Whether evidence proves its signer faulty. It gets no state, because somebody who knows nothing
       * else must be able to check it.
       */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return notWritten('verifyEvidence');
      }

      /** Every message of another replica comes here first, before PBFT sees it. */
      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        return notWritten('onMessage');
      }

      /** This replica is about to sign a prepare or a commit. Returns the ballots of others to embed in it, or an empty list. */
      export function toEmbed(_state: EvidenceState, { ballot, accepted }: Outgoing, _ctx: EvidenceContext): readonly Signed<PbftBallot>[] {
        return notWritten('toEmbed');
      }

      /**
       * Whether a digest is prepared or committed for a view and sequence number, given all votes for that
       * view and number. PBFT asks this.
       */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        return notWritten('isCertified');
      }

      /** All the evidence that this replica has. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return notWritten('report');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 18: Equivocation detection. The statement is in README.md beside this file; `npx grade task-18` grades it.

      import {
        notWritten,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /**
       * A ballot, come from wherever: in a message of its own, carried along in another, or passed on by anybody. The evidence, if with what
       * was observed before there is any; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        return notWritten('observe');
      }

      /** Whether evidence proves its signer faulty, to somebody who knows nothing else: it gets no state. */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return notWritten('verifyEvidence');
      }

      /** Whatever another replica sends, ballots and else, comes by here before PBFT looks at it. */
      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        return notWritten('onMessage');
      }

      /** This replica is about to sign a prepare or a commit: the ballots of others that it is to carry along, or none. */
      export function toEmbed(_state: EvidenceState, { ballot, accepted }: Outgoing, _ctx: EvidenceContext): readonly Signed<PbftBallot>[] {
        return notWritten('toEmbed');
      }

      /** PBFT asks whether a digest is prepared or committed at a place, given all votes for that place. */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        return notWritten('isCertified');
      }

      /** Whom this replica accuses, and by what. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return notWritten('report');
      }
task-19-fault-threshold:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 19: The 3f+1 threshold
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // All five functions are pure, and the grader calls them directly. There are
      // `n` replicas, up to `f` of them are Byzantine, and a quorum has `quorum`
      // replicas. These are integers, with 1 ≤ quorum ≤ n and 0 ≤ f < n.

      import {
        notWritten,
        type Attack,
        type QuorumRange,
        type QuorumVerdict,
        type SystemModel,
      } from '#harness';

      /**
       * Step 1. Returns the largest number of Byzantine replicas that a cluster of
       * `n` replicas can tolerate.
       */
      export function maxFaults(n: number): number {
        return notWritten('maxFaults'); // Replace this line.
      }

      /**
       * Step 1. Returns the range of quorum sizes that are both safe and live, or
       * `null` if there is no such size.
       */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        return notWritten('quorumRange'); // Replace this line.
      }

      /**
       * Step 2. Returns whether this quorum size is safe, and whether it is live.
       * Includes a counterexample for each property that fails.
       */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        return notWritten('verify'); // Replace this line.
      }

      /**
       * Step 3. Returns an attack that breaks PBFT with this quorum size, or `null`
       * if the size is safe and live. You can assume that f ≥ 1, and that at least
       * two replicas are correct.
       */
      export function findAttack(
        n: number,
        f: number,
        quorum: number,
      ): Attack | null {
        return notWritten('findAttack'); // Replace this line.
      }

      /**
       * Step 4. Returns whether the bound n ≥ 3f + 1 applies under the assumptions of
       * `model`.
       */
      export function needsThirds(model: SystemModel): boolean {
        return notWritten('needsThirds'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 19: The 3f+1 threshold. The statement is in README.md beside this file; `npx grade task-19` grades it.

      import { notWritten, type Attack, type QuorumRange, type QuorumVerdict, type SystemModel } from '#harness';

      /**
       * How many of n replicas may be faulty, at most, if the others must agree and make progress.
       * Pease, Shostak & Lamport 1980.
       */
      export function maxFaults(n: number): number {
        return notWritten('maxFaults');
      }

      /** All quorum sizes that are safe and live among n replicas of which f may be faulty; null if there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        return notWritten('quorumRange');
      }

      /** Whether quorums of this size are safe, and whether they are live, with proof if they are not. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        return notWritten('verify');
      }

      /**
       * An attack on PBFT with quorums of this size that breaks agreement or progress; null if there is none. At most f ≥ 1
       * replicas are faulty, and at least two are correct. `verify` tells which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        return notWritten('findAttack');
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return notWritten('needsThirds');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 19: The 3f+1 threshold. The statement is in README.md beside this file; `npx grade task-19` grades it.

      import { notWritten, type Attack, type QuorumRange, type QuorumVerdict, type SystemModel } from '#harness';

      /** How many of n replicas may be faulty at most, if the others are to agree, and to go on. Pease, Shostak & Lamport 1980. */
      export function maxFaults(n: number): number {
        return notWritten('maxFaults');
      }

      /** All sizes of quorums that are safe and live among n replicas of which f may be faulty; null where there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        return notWritten('quorumRange');
      }

      /** Whether quorums of this size are safe, and whether they are live; and where they aren't, what shows it. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        return notWritten('verify');
      }

      /**
       * An attack of at most f ≥ 1 faulty replicas, two others at least being correct, on PBFT with quorums of this size: one that
       * breaks agreement or progress. Null where there is none. `verify` knows which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        return notWritten('findAttack');
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return notWritten('needsThirds');
      }
task-20-tendermint:
  - release: 1.1.0
    text: |
      // Task 20: Tendermint
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // The node checks each message's signature, and passes you only messages of
      // your current height. They arrive in any order, and their contents may be
      // false. Any event may make an earlier message usable.

      import {
        notWritten,
        type Precommit,
        type Prevote,
        type Proposal,
        type Signed,
        type TendermintContext,
        type Timeout,
        type ValidatorState,
      } from '#harness';

      /**
       * Steps 1, 3 and 7. Called when the validator starts, and when it restarts
       * after a crash. Starts or resumes the current round.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        return notWritten('onStart'); // Replace this line.
      }

      /**
       * Steps 1, 4, 5 and 6. Called when a proposal arrives, for any round. It may
       * lead to a prevote, now or later.
       */
      export function onProposal(
        state: ValidatorState,
        message: Signed<Proposal>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onProposal'); // Replace this line.
      }

      /**
       * Steps 2, 3, 5 and 6. Called when a prevote arrives, for any round. It may
       * lead to a precommit, now or later.
       */
      export function onPrevote(
        state: ValidatorState,
        message: Signed<Prevote>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrevote'); // Replace this line.
      }

      /**
       * Steps 2 and 3. Called when a precommit arrives, for any round. It may lead to
       * a decision, now or later.
       */
      export function onPrecommit(
        state: ValidatorState,
        message: Signed<Precommit>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrecommit'); // Replace this line.
      }

      /**
       * Step 3. Called when a timeout that you started with `ctx.schedule` fires.
       * Votes nil or starts the next round, depending on `timeout.step`. The timeout
       * may be stale, because you can't cancel it.
       */
      export function onTimeout(
        state: ValidatorState,
        timeout: Timeout,
        ctx: TendermintContext,
      ): void {
        return notWritten('onTimeout'); // Replace this line.
      }
  - release: 1.0.0
    text: |
      // Task 20: Tendermint
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // The node checks each message's signature, and passes you only messages of
      // your current height. They arrive in any order, and their contents may be
      // false. Any event may make an earlier message usable.

      import {
        notWritten,
        type Precommit,
        type Prevote,
        type Proposal,
        type Signed,
        type TendermintContext,
        type Timeout,
        type ValidatorState,
      } from '#harness';

      /**
       * Steps 1, 3 and 6. Called when the validator starts, and when it restarts
       * after a crash. Starts or resumes the current round.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        return notWritten('onStart'); // Replace this line.
      }

      /**
       * Steps 1, 4 and 5. Called when a proposal arrives, for any round. It may lead
       * to a prevote, now or later.
       */
      export function onProposal(
        state: ValidatorState,
        message: Signed<Proposal>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onProposal'); // Replace this line.
      }

      /**
       * Steps 2, 3 and 5. Called when a prevote arrives, for any round. It may lead
       * to a precommit, now or later.
       */
      export function onPrevote(
        state: ValidatorState,
        message: Signed<Prevote>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrevote'); // Replace this line.
      }

      /**
       * Steps 2 and 3. Called when a precommit arrives, for any round. It may lead to
       * a decision, now or later.
       */
      export function onPrecommit(
        state: ValidatorState,
        message: Signed<Precommit>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrecommit'); // Replace this line.
      }

      /**
       * Step 3. Called when a timeout that you started with `ctx.schedule` fires.
       * Votes nil or starts the next round, depending on `timeout.step`. The timeout
       * may be stale, because you can't cancel it.
       */
      export function onTimeout(
        state: ValidatorState,
        timeout: Timeout,
        ctx: TendermintContext,
      ): void {
        return notWritten('onTimeout'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Task 20: Tendermint
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // The node checks each message's signature, and passes you only messages of
      // your current height. They arrive in any order, and their contents may be
      // false. Any event may make an earlier message usable.

      import {
        notWritten,
        type Precommit,
        type Prevote,
        type Proposal,
        type Signed,
        type TendermintContext,
        type Timeout,
        type ValidatorState,
      } from '#harness';

      /**
       * Steps 1 and 6. Called when the validator starts, and when it restarts after a
       * crash. Starts or resumes the current round.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        return notWritten('onStart'); // Replace this line.
      }

      /**
       * Steps 1, 4 and 5. Called when a proposal arrives, for any round. It may lead
       * to a prevote, now or later.
       */
      export function onProposal(
        state: ValidatorState,
        message: Signed<Proposal>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onProposal'); // Replace this line.
      }

      /**
       * Steps 2 and 5. Called when a prevote arrives, for any round. It may lead to a
       * precommit, now or later.
       */
      export function onPrevote(
        state: ValidatorState,
        message: Signed<Prevote>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrevote'); // Replace this line.
      }

      /**
       * Step 2. Called when a precommit arrives, for any round. It may lead to a
       * decision, now or later.
       */
      export function onPrecommit(
        state: ValidatorState,
        message: Signed<Precommit>,
        ctx: TendermintContext,
      ): void {
        return notWritten('onPrecommit'); // Replace this line.
      }

      /**
       * Step 3. Called when a timeout that you started with `ctx.schedule` fires.
       * Votes nil or starts the next round, depending on `timeout.step`. The timeout
       * may be stale, because you can't cancel it.
       */
      export function onTimeout(
        state: ValidatorState,
        timeout: Timeout,
        ctx: TendermintContext,
      ): void {
        return notWritten('onTimeout'); // Replace this line.
      }
  - release: 0.1.0+8649c812
    text: |
      // Task 20: Tendermint. The statement is in README.md beside this file; `npx grade task-20` grades it.

      import {
        notWritten,
        type Precommit,
        type Prevote,
        type Proposal,
        type Signed,
        type TendermintContext,
        type Timeout,
        type ValidatorState,
      } from '#harness';

      /**
       * The validator starts, or restarts with what is on its disk. After a restart, send again what it has signed at this
       * height, to everybody and to itself: its last message may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        return notWritten('onStart');
      }

      /** Algorithm 1 has no handler for each kind of message. Store whatever arrives, and then try every rule. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        return notWritten('onProposal');
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        return notWritten('onPrevote');
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        return notWritten('onPrecommit');
      }

      /** Lines 57 to 67. The timeout was started for one step, height and round, and this validator may have moved on since. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        return notWritten('onTimeout');
      }
  - release: 0.1.0+3955a851
    text: |
      // Task 20: Tendermint. The statement is in README.md beside this file; `npx grade task-20` grades it.

      import {
        notWritten,
        type Precommit,
        type Prevote,
        type Proposal,
        type Signed,
        type TendermintContext,
        type Timeout,
        type ValidatorState,
      } from '#harness';

      /**
       * The validator begins, or comes back with what is on its disk. Then what it has signed at this height is heard once more by
       * everybody, itself too: its last word may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        return notWritten('onStart');
      }

      /** Algorithm 1 has no handler for each kind of message: whatever comes is kept, and then every rule is tried. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        return notWritten('onProposal');
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        return notWritten('onPrevote');
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        return notWritten('onPrecommit');
      }

      /** Lines 57 to 67. A timeout is about one place, and by now this validator may be at another. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        return notWritten('onTimeout');
      }
view-change:
  - release: 1.1.0
    text: |
      // Elective: PBFT's view change
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Assignment,
        type NewView,
        type Signed,
        type ViewChange,
        type ViewChangeContext,
        type ViewChangeState,
      } from '#harness';

      /**
       * Step 1. Returns this replica's signed VIEW-CHANGE for `view`, and doesn't
       * send it. You call it in step 4.
       */
      export function makeViewChange(
        state: ViewChangeState,
        view: number,
        ctx: ViewChangeContext,
      ): Signed<ViewChange> {
        return notWritten('makeViewChange'); // Replace this line.
      }

      /**
       * Step 2. Returns whether a correct replica could have sent this VIEW-CHANGE.
       * The result must not depend on this replica's own view or checkpoint. You call
       * it in steps 4 and 6.
       */
      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        return notWritten('isValidViewChange'); // Replace this line.
      }

      /**
       * Step 3. Returns the requests that the new primary must propose, in ascending
       * order of their sequence numbers. You call it in step 6, with valid
       * VIEW-CHANGEs.
       */
      export function planNewView(
        viewChanges: readonly Signed<ViewChange>[],
      ): readonly Assignment[] {
        return notWritten('planNewView'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called when the timer expires, in either status. Moves to the
       * next view.
       */
      export function onTimeout(
        state: ViewChangeState,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onTimeout'); // Replace this line.
      }

      /**
       * Steps 4, 5 and 6. Called with each VIEW-CHANGE, which may be false, late,
       * duplicated or forwarded. With enough messages, joins the view change, starts
       * the timer, or starts the view as its primary.
       */
      export function onViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onViewChange'); // Replace this line.
      }

      /**
       * Steps 6 and 7. Returns whether a backup may accept this NEW-VIEW. The result
       * must not depend on this replica's own view or checkpoint. You call it in
       * `onNewView`.
       */
      export function isValidNewView(
        state: ViewChangeState,
        message: Signed<NewView>,
        ctx: ViewChangeContext,
      ): boolean {
        return notWritten('isValidNewView'); // Replace this line.
      }

      /**
       * Step 6. Called with each NEW-VIEW, which may be false, late or duplicated.
       * Enters the view with `ctx.enterView`, or ignores the message.
       */
      export function onNewView(
        state: ViewChangeState,
        message: Signed<NewView>,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onNewView'); // Replace this line.
      }
  - release: 0.1.0+8bdb4d0c
    text: |
      // Elective: PBFT's view change
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.

      import {
        notWritten,
        type Assignment,
        type NewView,
        type Signed,
        type ViewChange,
        type ViewChangeContext,
        type ViewChangeState,
      } from '#harness';

      /**
       * Step 1. Returns this replica's signed VIEW-CHANGE for `view`, and doesn't
       * send it. You call it in step 4.
       */
      export function makeViewChange(
        state: ViewChangeState,
        view: number,
        ctx: ViewChangeContext,
      ): Signed<ViewChange> {
        return notWritten('makeViewChange'); // Replace this line.
      }

      /**
       * Step 2. Returns whether a correct replica could have sent this VIEW-CHANGE.
       * The result must not depend on this replica's own view or checkpoint. You call
       * it in steps 4 and 5.
       */
      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        return notWritten('isValidViewChange'); // Replace this line.
      }

      /**
       * Step 3. Returns the requests that the new primary must propose, in ascending
       * order of their sequence numbers. You call it in step 5, with valid
       * VIEW-CHANGEs.
       */
      export function planNewView(
        viewChanges: readonly Signed<ViewChange>[],
      ): readonly Assignment[] {
        return notWritten('planNewView'); // Replace this line.
      }

      /**
       * Step 4. Called when the timer expires, in either status. Moves to the next
       * view, and broadcasts a VIEW-CHANGE.
       */
      export function onTimeout(
        state: ViewChangeState,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onTimeout'); // Replace this line.
      }

      /**
       * Steps 4 and 5. Called with each VIEW-CHANGE, which may be false, late,
       * duplicated or forwarded. With enough messages, joins the view change, starts
       * the timer, or starts the view as its primary.
       */
      export function onViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onViewChange'); // Replace this line.
      }

      /**
       * Steps 5 and 6. Returns whether a backup may accept this NEW-VIEW. The result
       * must not depend on this replica's own view or checkpoint. You call it in
       * `onNewView`.
       */
      export function isValidNewView(
        state: ViewChangeState,
        message: Signed<NewView>,
        ctx: ViewChangeContext,
      ): boolean {
        return notWritten('isValidNewView'); // Replace this line.
      }

      /**
       * Step 5. Called with each NEW-VIEW, which may be false, late or duplicated.
       * Enters the view with `ctx.enterView`, or ignores the message.
       */
      export function onNewView(
        state: ViewChangeState,
        message: Signed<NewView>,
        ctx: ViewChangeContext,
      ): void {
        return notWritten('onNewView'); // Replace this line.
      }
  - release: 0.1.0+ea5a8d83
    text: |
      // Elective: PBFT's view change. The statement is in README.md beside this file; `npx grade view-change` grades it.

      import {
        notWritten,
        type Assignment,
        type NewView,
        type Signed,
        type ViewChange,
        type ViewChangeContext,
        type ViewChangeState,
      } from '#harness';

      /** Returns this replica's signed VIEW-CHANGE for `view`. */
      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        return notWritten('makeViewChange');
      }

      /** Whether a VIEW-CHANGE proves all of its claims. */
      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        return notWritten('isValidViewChange');
      }

      /** Returns what a view that starts from these valid messages must propose, by ascending sequence number. */
      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        return notWritten('planNewView');
      }

      /** Whether a NEW-VIEW is one that a correct primary could have sent. */
      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        return notWritten('isValidNewView');
      }

      /** Called when the timer expires, in normal status or during a view change. */
      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        return notWritten('onTimeout');
      }

      /** Handles a VIEW-CHANGE, which has not been checked. */
      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        return notWritten('onViewChange');
      }

      /** Handles a NEW-VIEW, which has not been checked. */
      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        return notWritten('onNewView');
      }
viewstamped:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Elective: Viewstamped Replication
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // Messages may be lost, late or duplicated.

      import {
        notWritten,
        type DoViewChange,
        type NodeId,
        type Received,
        type Recovery,
        type RecoveryResponse,
        type StartView,
        type StartViewChange,
        type VrContext,
        type VrState,
      } from '#harness';

      /**
       * Steps 1 and 4. Called after every 200 ms without a message from the primary.
       * During a recovery, it is called right after the restart and then every 200
       * ms.
       */
      export function onTimeout(state: VrState, ctx: VrContext): void {
        return notWritten('onTimeout'); // Replace this line.
      }

      /** Steps 1 and 6. Called when another replica announces a view change. */
      export function onStartViewChange(
        state: VrState,
        message: Received<StartViewChange>,
        ctx: VrContext,
      ): void {
        return notWritten('onStartViewChange'); // Replace this line.
      }

      /**
       * Steps 2 and 6. Called when another replica's log arrives, only on the primary
       * of the message's view.
       */
      export function onDoViewChange(
        state: VrState,
        message: Received<DoViewChange>,
        ctx: VrContext,
      ): void {
        return notWritten('onDoViewChange'); // Replace this line.
      }

      /**
       * Steps 3 and 6. Called when a primary's StartView arrives, with the log of its
       * view.
       */
      export function onStartView(
        state: VrState,
        message: Received<StartView>,
        ctx: VrContext,
      ): void {
        return notWritten('onStartView'); // Replace this line.
      }

      /**
       * Step 3. Called when operations arrive from a view that this replica hasn't
       * entered.
       */
      export function onMissedView(
        state: VrState,
        view: number,
        ctx: VrContext,
      ): void {
        return notWritten('onMissedView'); // Replace this line.
      }

      /**
       * Step 4. Called when a restarted replica's Recovery arrives. To respond, use
       * `ctx.send`.
       */
      export function onRecovery(
        state: VrState,
        message: Received<Recovery>,
        ctx: VrContext,
      ): void {
        return notWritten('onRecovery'); // Replace this line.
      }

      /**
       * Step 4. Called when a RecoveryResponse arrives, which may belong to an
       * earlier recovery.
       */
      export function onRecoveryResponse(
        state: VrState,
        message: Received<RecoveryResponse>,
        ctx: VrContext,
      ): void {
        return notWritten('onRecoveryResponse'); // Replace this line.
      }

      /**
       * Step 5. Called in any status when a message reveals that `replica` has
       * restarted, before you get that message.
       */
      export function onPeerRestarted(
        state: VrState,
        replica: NodeId,
        ctx: VrContext,
      ): void {
        return notWritten('onPeerRestarted'); // Replace this line.
      }
  - release: 0.1.0+ea5a8d83
    text: |
      // Elective: Viewstamped Replication. The statement is in README.md beside this file; `npx grade viewstamped` grades it.

      import {
        notWritten,
        type DoViewChange,
        type NodeId,
        type Received,
        type Recovery,
        type RecoveryResponse,
        type StartView,
        type StartViewChange,
        type VrContext,
        type VrState,
      } from '#harness';

      /** Called after 200 ms without an active primary, and right after a restart. */
      export function onTimeout(state: VrState, ctx: VrContext): void {
        return notWritten('onTimeout');
      }

      /** Handles another replica's announcement that it has moved to a view. */
      export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
        return notWritten('onStartViewChange');
      }

      /** Handles a log that was sent to this replica as the primary of `message.view`. */
      export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
        return notWritten('onDoViewChange');
      }

      /** Handles a primary's log, which may be late or a duplicate. */
      export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
        return notWritten('onStartView');
      }

      /** Called when `view` has started, and this replica has not entered it. */
      export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
        return notWritten('onMissedView');
      }

      /** Handles the request of a replica that has restarted. */
      export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
        return notWritten('onRecovery');
      }

      /** Handles a response to this or an earlier recovery. */
      export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
        return notWritten('onRecoveryResponse');
      }

      /** Called when `replica` turns out to have restarted since it sent its earlier messages. */
      export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
        return notWritten('onPeerRestarted');
      }
whole-raft:
  - release: 0.1.0+8bdb4d0c
    text: |
      // Elective: The whole of Raft
      //
      // Follow the lesson's steps, and grade after each one. contract.ts lists the
      // types that you can import, and says which functions may be async.
      //
      // `state` is the object that your `fresh` returns. Its fields and your messages
      // are yours to design.

      import { notWritten, type Context, type NodeId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      /** A server's state. It must be plain data. */
      interface State {
        // Add your fields.
      }

      /**
       * Step 1. Returns the state of a server that has never run. After a restart,
       * the disk's fields replace these.
       */
      export function fresh(id: NodeId, peers: readonly NodeId[]): State {
        return notWritten('fresh'); // Replace this line.
      }

      /**
       * Steps 1, 2, 3, 4 and 5. Called for every event. Changes `state`, and acts
       * through `ctx`. For a `message` or `client` event, a returned value other than
       * `undefined` is the reply.
       */
      export function step(state: State, event: ServerEvent, ctx: Context): unknown {
        return notWritten('step'); // Replace this line.
      }

      /**
       * Steps 1 and 2. Called after every event. Returns the server's `Status`, and
       * must not change `state`.
       */
      export function status(state: State): Status {
        return notWritten('status'); // Replace this line.
      }

      /**
       * Steps 3 and 5. Returns the names of the top-level fields that `ctx.persist()`
       * writes. Only they survive a crash.
       */
      export function durableFields(): readonly string[] {
        return notWritten('durableFields'); // Replace this line.
      }
  - release: 0.1.0+de4fee02
    text: |
      // Elective: The whole of Raft. The statement is in README.md beside this file; `npx grade whole-raft` grades it.

      import { notWritten, type Context, type NodeId } from '#harness';
      import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

      /** A server's state. It must be plain data. */
      interface State {
        // Add your fields.
      }

      /** Step 1. Returns the state of a server that has never run. After a restart, the disk's fields replace these. */
      export function fresh(_id: NodeId, _peers: readonly NodeId[]): State {
        return notWritten('fresh');
      }

      /** Steps 1 to 5. Handles one event. For a `message` or `client` event, a returned value is the reply. */
      export function step(state: State, event: ServerEvent, ctx: Context): unknown {
        return notWritten('step');
      }

      /** Steps 1 and 2. Reports the server's term, whether it leads that term, and the index of its last applied entry. */
      export function status(state: State): Status {
        return notWritten('status');
      }

      /** Step 3. Returns the names of the top-level fields that `ctx.persist()` writes. Only they survive a crash. */
      export function durableFields(): readonly string[] {
        return notWritten('durableFields');
      }
