solutions/electives/viewstamped/accepted/inbox.ts:
  - release: 0.1.0+de4fee02
    textDigest: 789d8fe619640504a24cbb250ecbc5635ef92f7e
  - release: 0.1.0+ea5a8d83
    text: |
      // One inbox holds the last message to arrive of each type and sender, and one function acts on whatever it contains.
      // The primary counts itself only after f StartViewChanges, backups repeat their DoViewChange, and a restart erases all of a peer's messages.
      import type {
        DoViewChange,
        NodeId,
        Received,
        Recovery,
        RecoveryResponse,
        StartView,
        StartViewChange,
        VrContext,
        VrState,
      } from '#harness';

      type Stored = Received<StartViewChange> | Received<DoViewChange> | Received<RecoveryResponse>;

      function inbox(state: VrState): readonly Stored[] {
        return (state.own['inbox'] as Stored[] | undefined) ?? [];
      }

      function keep(state: VrState, stored: Stored): void {
        state.own['inbox'] = [
          stored,
          ...inbox(state).filter((old) => old.type !== stored.type || old.replica !== stored.replica),
        ];
      }

      function isOpen(state: VrState, view: number): boolean {
        return state.status !== 'recovering' && view >= state.view && view > state.lastNormalView;
      }

      function move(state: VrState, view: number, ctx: VrContext): void {
        state.view = view;
        state.status = 'view-change';
        state.own['inbox'] = [];
        ctx.broadcast({ type: 'StartViewChange', view });
      }

      function install(state: VrState, start: Omit<StartView, 'type'>): void {
        state.status = 'normal';
        state.view = start.view;
        state.lastNormalView = start.view;
        state.log = start.log;
        if (start.commitNumber > state.commitNumber) state.commitNumber = start.commitNumber;
        state.own['inbox'] = [];
      }

      function advance(state: VrState, ctx: VrContext): void {
        if (inbox(state).filter((stored) => stored.type === 'StartViewChange').length < ctx.f) return;
        const { view, log, lastNormalView, commitNumber } = state;
        const mine: DoViewChange = { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
        if (ctx.primaryOf(view) !== ctx.id) {
          ctx.send(ctx.primaryOf(view), mine);
          return;
        }
        const votes = [
          ...inbox(state).filter((stored): stored is Received<DoViewChange> => stored.type === 'DoViewChange'),
          mine,
        ];
        if (votes.length <= ctx.f) return;
        const [best = mine] = votes.sort((a, b) => b.lastNormalView - a.lastNormalView || b.log.length - a.log.length);
        const start: StartView = {
          type: 'StartView',
          view,
          log: best.log,
          commitNumber: Math.max(...votes.map((vote) => vote.commitNumber)),
        };
        install(state, start);
        ctx.broadcast(start);
      }

      function takePart(state: VrState, stored: Stored, ctx: VrContext): void {
        if (!isOpen(state, stored.view)) return;
        if (stored.view > state.view) move(state, stored.view, ctx);
        keep(state, stored);
        advance(state, ctx);
      }

      export function onTimeout(state: VrState, ctx: VrContext): void {
        if (state.status !== 'recovering') move(state, state.view + 1, ctx);
        else ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
      }

      export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
        takePart(state, message, ctx);
      }

      export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
        takePart(state, message, ctx);
      }

      export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
        if (isOpen(state, message.view)) install(state, message);
      }

      export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
        ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
      }

      export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
        const { status, view, log, commitNumber } = state;
        if (status !== 'normal') return;
        const extra = ctx.primaryOf(view) === ctx.id ? { log, commitNumber } : {};
        ctx.send(message.replica, { type: 'RecoveryResponse', view, nonce: message.nonce, ...extra });
      }

      export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
        if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
        keep(state, message);
        const answers = inbox(state).filter(
          (stored): stored is Received<RecoveryResponse> => stored.type === 'RecoveryResponse',
        );
        const view = Math.max(...answers.map((answer) => answer.view));
        const source = answers.find((answer) => answer.replica === ctx.primaryOf(view));
        if (answers.length > ctx.f && source?.view === view && source.log !== undefined) {
          install(state, { view, log: source.log, commitNumber: source.commitNumber ?? 0 });
        }
      }

      export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
        state.own['inbox'] = inbox(state).filter((stored) => stored.replica !== replica);
      }
solutions/electives/viewstamped/accepted/per-peer.ts:
  - release: 0.1.0+de4fee02
    textDigest: 4a07bce779a210389aa048da2cfeea5a9eb7b2ad
  - release: 0.1.0+ea5a8d83
    text: |
      // Keeps one record per peer, whose facts are tagged with their view and so need no clearing on a move.
      // A backup repeats its StartViewChange along with its one DoViewChange, and recovery is checked again when a response is discarded.
      import type {
        DoViewChange,
        NodeId,
        Received,
        Recovery,
        RecoveryResponse,
        StartView,
        StartViewChange,
        VrContext,
        VrState,
      } from '#harness';

      interface Peer {
        movedTo?: number;
        vote?: DoViewChange;
        answer?: RecoveryResponse;
      }

      function peer(state: VrState, id: NodeId): Readonly<Peer> {
        return (state.own[id] as Peer | undefined) ?? {};
      }

      function note(state: VrState, id: NodeId, facts: Peer): void {
        state.own[id] = { ...peer(state, id), ...facts };
      }

      /** Moves to the view if it is higher, and says whether this replica is now changing to it. */
      function join(state: VrState, view: number, ctx: VrContext): boolean {
        if (state.status !== 'recovering' && view > state.view) {
          state.view = view;
          state.status = 'view-change';
          ctx.broadcast({ type: 'StartViewChange', view });
        }
        return state.status === 'view-change' && state.view === view;
      }

      function resume(state: VrState, view: number, log: VrState['log'], committed: number): void {
        Object.assign(state, {
          status: 'normal',
          view,
          lastNormalView: view,
          log,
          commitNumber: Math.max(committed, state.commitNumber),
        });
      }

      function tryRecover(state: VrState, ctx: VrContext): void {
        const views = ctx.peers.flatMap((id) => peer(state, id).answer?.view ?? []);
        if (views.length <= ctx.f) return;
        const view = Math.max(...views);
        const { answer } = peer(state, ctx.primaryOf(view));
        if (answer?.view === view && answer.log !== undefined) resume(state, view, answer.log, answer.commitNumber ?? 0);
      }

      export function onTimeout(state: VrState, ctx: VrContext): void {
        if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
        else join(state, state.view + 1, ctx);
      }

      export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
        const { view, replica } = message;
        if (!join(state, view, ctx) || ctx.primaryOf(view) === ctx.id || state.own['votedIn'] === view) return;
        note(state, replica, { movedTo: view });
        if (ctx.peers.filter((id) => peer(state, id).movedTo === view).length < ctx.f) return;
        state.own['votedIn'] = view;
        const { log, lastNormalView, commitNumber } = state;
        ctx.send(ctx.primaryOf(view), { type: 'DoViewChange', view, log, lastNormalView, commitNumber });
        ctx.broadcast({ type: 'StartViewChange', view });
      }

      export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
        const { view, replica } = message;
        if (!join(state, view, ctx) || ctx.primaryOf(view) !== ctx.id) return;
        note(state, replica, { vote: message });
        const votes = ctx.peers.flatMap((id) => peer(state, id).vote ?? []).filter((vote) => vote.view === view);
        if (votes.length < ctx.f) return;
        let { log, lastNormalView, commitNumber } = state;
        for (const vote of votes) {
          commitNumber = Math.max(commitNumber, vote.commitNumber);
          if (
            vote.lastNormalView > lastNormalView ||
            (vote.lastNormalView === lastNormalView && vote.log.length > log.length)
          ) {
            ({ log, lastNormalView } = vote);
          }
        }
        resume(state, view, log, commitNumber);
        ctx.broadcast({ type: 'StartView', view, log, commitNumber });
      }

      export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
        if (state.status === 'recovering') return;
        const lowest = state.status === 'normal' ? state.view + 1 : state.view;
        if (message.view >= lowest) resume(state, message.view, message.log, message.commitNumber);
      }

      export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
        ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
      }

      export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
        if (state.status !== 'normal') return;
        const { view, log, commitNumber } = state;
        const { replica, nonce } = message;
        if (ctx.primaryOf(view) === ctx.id) ctx.send(replica, { type: 'RecoveryResponse', view, nonce, log, commitNumber });
        else ctx.send(replica, { type: 'RecoveryResponse', view, nonce });
      }

      export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
        if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
        const { answer } = peer(state, message.replica);
        if (answer === undefined || message.view >= answer.view) note(state, message.replica, { answer: message });
        tryRecover(state, ctx);
      }

      export function onPeerRestarted(state: VrState, replica: NodeId, ctx: VrContext): void {
        state.own[replica] = {};
        if (state.status === 'recovering') tryRecover(state, ctx);
      }
solutions/electives/viewstamped/viewstamped.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 48e3b1271b8e80eafda89cfbb6afc474aff1d9f1
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for the elective: Viewstamped Replication.
      //
      // A new primary collects the logs of a majority and adopts the most recent one. Majorities overlap, so the adopted log
      // has every committed operation. There is no disk, so a restarted replica fetches a log from the latest primary.
      // Section numbers refer to Viewstamped Replication Revisited (Liskov & Cowling 2012), unless another paper is named.
      //
      // Lesson steps: 1 joinViewChange, onTimeout, onStartViewChange; 2 onDoViewChange, enterView; 3 onStartView,
      // onMissedView; 4 onTimeout, onRecovery; 5 onRecoveryResponse; 6 onPeerRestarted.

      import type {
        DoViewChange,
        NodeId,
        Received,
        Recovery,
        RecoveryResponse,
        StartView,
        StartViewChange,
        VrContext,
        VrState,
      } from '#harness';

      /** The messages that other replicas have sent for the current view change or recovery, by sender. */
      interface Collected {
        /** The senders of a StartViewChange. */
        readonly joined: Set<NodeId>;
        /** Each sender's DoViewChange, which holds its log. */
        readonly logs: Map<NodeId, DoViewChange>;
        readonly responses: Map<NodeId, RecoveryResponse>;
      }

      /** Called after 200 ms without an active primary, and right after a restart. */
      export function onTimeout(state: VrState, ctx: VrContext): void {
        // A Recovery or its responses may be lost, so ask again on every timeout (§4.3).
        if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
        else joinViewChange(state, state.view + 1, ctx);
      }

      /** Handles another replica's announcement that it has moved to a view. */
      export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
        // Move to the message's view if it is higher, and continue only if this replica is now changing to that view. A
        // message for another view must not count towards this view's majority (§4.2, step 1).
        if (!joinViewChange(state, message.view, ctx)) return;
        const { joined } = collected(state);
        joined.add(message.replica);
        const primary = ctx.primaryOf(state.view);
        // f other replicas and this one are a majority (§4.2, step 2). The new primary reads its own log directly.
        // With `===`, further senders cause no second DoViewChange. A duplicate message may cause one, which is harmless.
        if (joined.size === ctx.f && primary !== ctx.id) ctx.send(primary, makeDoViewChange(state));
      }

      /** Handles a log that was sent to this replica as the primary of `message.view`. */
      export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
        // As above, move to a higher view, and continue only while changing to the message's view. A log sent for an earlier
        // view may be stale, and a late message must not start the same view again (§4.2, step 3).
        if (!joinViewChange(state, message.view, ctx)) return;
        const { logs } = collected(state);
        logs.set(message.replica, message);
        // Wait for f logs besides this replica's own. Fewer than f + 1 logs could all lack a committed operation.
        if (logs.size < ctx.f) return;
        const reports = [makeDoViewChange(state), ...logs.values()];
        const mostRecent = reports.reduce((a, b) => (isMoreRecent(b, a) ? b : a));
        // The replica with the most recent log may not know the highest commit number.
        const commitNumber = Math.max(...reports.map((report) => report.commitNumber));
        const startView: StartView = { type: 'StartView', view: state.view, log: mostRecent.log, commitNumber };
        enterView(state, startView);
        ctx.broadcast(startView);
      }

      /** Handles a primary's log, which may be late or a duplicate. */
      export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
        // A stale StartView could lack committed operations. A recovering replica has forgotten its view, so it can't tell
        // whether the message is stale (§4.2, step 5, and §4.3).
        if (state.status === 'recovering' || message.view < state.view) return;
        // Don't enter a view twice. A duplicate's log lacks the operations that this replica has acknowledged since then.
        if (message.view > state.view || state.status === 'view-change') enterView(state, message);
      }

      /** Called when `view` has started, and this replica has not entered it. */
      export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
        // Keep the log until the StartView arrives, because another view change may need it first. §5.2 truncates the log
        // here, which can lose committed operations (Vanlightly 2022).
        ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
      }

      /** Handles the request of a replica that has restarted. */
      export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
        // Respond only in status 'normal'. Otherwise the log may be stale or empty, or the view not yet started (§4.3).
        if (state.status !== 'normal') return;
        const { view, log, commitNumber } = state;
        const response: RecoveryResponse = { type: 'RecoveryResponse', view, nonce: message.nonce };
        // Only the primary is sure to hold every operation that the restarted replica acknowledged in this view.
        ctx.send(message.replica, ctx.primaryOf(view) === ctx.id ? { ...response, log, commitNumber } : response);
      }

      /** Handles a response to this or an earlier recovery. */
      export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
        // A response to an earlier or finished recovery could lack operations that this replica acknowledged later (§4.3).
        if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
        const { responses } = collected(state);
        // Responses can overtake each other. Keep each sender's response with the highest view.
        if (message.view < (responses.get(message.replica)?.view ?? 0)) return;
        responses.set(message.replica, message);
        // This replica remembers nothing, so it can't count itself. Among f + 1 other replicas, at least one took part in the
        // latest completed view change (§4.3).
        if (responses.size <= ctx.f) return;
        const view = Math.max(...[...responses.values()].map((response) => response.view));
        const fromPrimary = responses.get(ctx.primaryOf(view));
        // One replica can be the primary of several views. Its response for an earlier view may have a stale log (§4.3).
        if (fromPrimary?.view !== view) return;
        // The defaults only satisfy the types: a primary's response has both fields.
        enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 });
      }

      /** Called when `replica` turns out to have restarted since it sent its earlier messages. */
      export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
        // The status checks are optional: DoViewChanges exist only during a view change, and responses during a recovery.
        // The peer has forgotten its DoViewChange. It may have recovered into the old view and acknowledged more operations
        // there, so the log that it sent may be incomplete (Michael et al. 2017, §4, §6).
        if (state.status === 'view-change') collected(state).logs.delete(replica);
        // Its response also describes a state that the crash has erased, so it no longer counts towards the f + 1.
        if (state.status === 'recovering') collected(state).responses.delete(replica);
      }

      /** Moves to `view` if it is higher. Returns whether this replica is now changing to `view`. */
      function joinViewChange(state: VrState, view: number, ctx: VrContext): boolean {
        // A recovering replica has lost its log. A majority that included it could lack a committed operation (§4.3).
        // So it never moves, and this function returns false during a recovery.
        if (view > state.view && state.status !== 'recovering') {
          state.view = view;
          state.status = 'view-change';
          // Messages for an earlier view must not count towards this view's majority.
          delete state.own['collected'];
          ctx.broadcast({ type: 'StartViewChange', view });
        }
        return view === state.view && state.status === 'view-change';
      }

      /** Enters a view in normal status, with the given log. Discards the collected messages. */
      function enterView(state: VrState, source: Omit<StartView, 'type'>): void {
        state.view = source.view;
        state.lastNormalView = source.view;
        state.status = 'normal';
        // Keep the operations beyond the commit number too. They may be committed without this replica knowing it.
        state.log = source.log;
        // Never lower the commit number, because the node may already have applied those operations.
        state.commitNumber = Math.max(state.commitNumber, source.commitNumber);
        state.own = {};
      }

      /** Returns this replica's DoViewChange for its current view, with its whole log. */
      function makeDoViewChange({ view, log, lastNormalView, commitNumber }: VrState): DoViewChange {
        return { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
      }

      /** Whether the log of `a` is more recent than the log of `b` (§4.2, step 3). */
      function isMoreRecent(a: DoViewChange, b: DoViewChange): boolean {
        // Compare the views first. A primary that was cut off can have a longer log that lacks committed operations.
        if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;
        // Logs of one view come from one primary, so the longer log contains the shorter one.
        return a.log.length > b.log.length;
      }

      /** Returns the collected messages, and creates the empty collections on first use. */
      function collected(state: VrState): Collected {
        return (state.own['collected'] ??= { joined: new Set(), logs: new Map(), responses: new Map() }) as Collected;
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        DoViewChange,
        NodeId,
        Received,
        Recovery,
        RecoveryResponse,
        StartView,
        StartViewChange,
        VrContext,
        VrState,
      } from '#harness';

      /** What the other replicas have sent for the current view change or recovery. */
      interface Collected {
        readonly joined: Set<NodeId>;
        readonly logs: Map<NodeId, DoViewChange>;
        readonly responses: Map<NodeId, RecoveryResponse>;
      }

      /** Called after 200 ms without an active primary, and right after a restart. */
      export function onTimeout(state: VrState, ctx: VrContext): void {
        if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
        else join(state, state.view + 1, ctx);
      }

      /** Handles another replica's announcement that it has moved to a view. */
      export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
        if (!join(state, message.view, ctx)) return;
        const { joined } = collected(state);
        joined.add(message.replica);
        const primary = ctx.primaryOf(state.view);
        if (joined.size === ctx.f && primary !== ctx.id) ctx.send(primary, ownReport(state));
      }

      /** Handles a log that was sent to this replica as the primary of `message.view`. */
      export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
        if (!join(state, message.view, ctx)) return;
        const { logs } = collected(state);
        logs.set(message.replica, message);
        if (logs.size < ctx.f) return;
        const reports = [ownReport(state), ...logs.values()];
        const best = reports.reduce((a, b) => (isMoreRecent(b, a) ? b : a));
        const commitNumber = Math.max(...reports.map((report) => report.commitNumber));
        const start: StartView = { type: 'StartView', view: state.view, log: best.log, commitNumber };
        enter(state, start);
        ctx.broadcast(start);
      }

      /** Handles a primary's log, which may be late or a duplicate. */
      export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
        if (state.status === 'recovering' || message.view < state.view) return;
        if (message.view > state.view || state.status === 'view-change') enter(state, message);
      }

      /** Called when `view` has started, and this replica has not entered it. */
      export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
        ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
      }

      /** Handles the request of a replica that has restarted. */
      export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
        if (state.status !== 'normal') return;
        const { view, log, commitNumber } = state;
        const response: RecoveryResponse = { type: 'RecoveryResponse', view, nonce: message.nonce };
        ctx.send(message.replica, ctx.primaryOf(view) === ctx.id ? { ...response, log, commitNumber } : response);
      }

      /** Handles a response to this or an earlier recovery. */
      export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
        if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
        const { responses } = collected(state);
        if (message.view < (responses.get(message.replica)?.view ?? 0)) return;
        responses.set(message.replica, message);
        if (responses.size <= ctx.f) return;
        const view = Math.max(...[...responses.values()].map((response) => response.view));
        const primary = responses.get(ctx.primaryOf(view));
        if (primary?.view === view) enter(state, { view, log: primary.log ?? [], commitNumber: primary.commitNumber ?? 0 });
      }

      /** Called when `replica` turns out to have restarted since it sent its earlier messages. */
      export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
        if (state.status === 'view-change') collected(state).logs.delete(replica);
        if (state.status === 'recovering') collected(state).responses.delete(replica);
      }

      /** Moves to `view` if it is higher. Returns whether this replica is now changing to it. */
      function join(state: VrState, view: number, ctx: VrContext): boolean {
        if (view > state.view && state.status !== 'recovering') {
          state.view = view;
          state.status = 'view-change';
          delete state.own['collected'];
          ctx.broadcast({ type: 'StartViewChange', view });
        }
        return view === state.view && state.status === 'view-change';
      }

      function enter(state: VrState, source: Omit<StartView, 'type'>): void {
        state.view = source.view;
        state.lastNormalView = source.view;
        state.status = 'normal';
        state.log = source.log;
        state.commitNumber = Math.max(state.commitNumber, source.commitNumber);
        state.own = {};
      }

      function ownReport({ view, log, lastNormalView, commitNumber }: VrState): DoViewChange {
        return { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
      }

      function isMoreRecent(a: DoViewChange, b: DoViewChange): boolean {
        if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;
        return a.log.length > b.log.length;
      }

      function collected(state: VrState): Collected {
        return (state.own['collected'] ??= { joined: new Set(), logs: new Map(), responses: new Map() }) as Collected;
      }
