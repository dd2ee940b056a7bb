solutions/electives/view-change/accepted/full-log.ts:
  - release: 0.1.0+de4fee02
    textDigest: 0e66cd5eeff5ad590a46475e20bfc759a7ffad1c
  - release: 0.1.0+ea5a8d83
    text: |
      // Follows the paper: logs every VIEW-CHANGE, catches up in several moves, and doesn't double the timeout on leaving
      // normal operation. Any duplicate or invalid vote makes the whole message invalid.
      import type {
        Assignment,
        NewView,
        PreparedCertificate,
        Signed,
        ViewChange,
        ViewChangeContext,
        ViewChangeState,
      } from '#harness';

      type Proposal = Omit<PreparedCertificate['prePrepare'], 'signer' | 'signature'>;
      type Vote = { readonly signer: string };

      const signers = (votes: readonly Vote[]): number => new Set(votes.map((vote) => vote.signer)).size;
      const areEnough = (votes: readonly Vote[], needed: number): boolean =>
        votes.length >= needed && signers(votes) === votes.length;
      const logOf = (state: ViewChangeState): readonly Signed<ViewChange>[] =>
        (state.own['log'] ?? []) as Signed<ViewChange>[];

      function record(state: ViewChangeState, message: Signed<ViewChange>): void {
        if (logOf(state).some((one) => one.signer === message.signer && one.view === message.view)) return;
        state.own['log'] = [...logOf(state), message].filter((one) => one.view >= state.view);
      }

      function isFromPrimary(message: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
        return message.signer === ctx.primaryOf(message.view) && ctx.verify(message);
      }

      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        const { checkpoint, prepared } = state;
        return ctx.sign<ViewChange>({ type: 'view-change', view, checkpoint, prepared });
      }

      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        const holds = ({ prePrepare: head, prepares }: PreparedCertificate): boolean =>
          head.view < message.view &&
          head.seq > message.checkpoint.seq &&
          isFromPrimary(head, ctx) &&
          head.digest === ctx.digest(head.request) &&
          areEnough(prepares, 2 * state.config.f) &&
          prepares.every(
            (vote) =>
              ctx.verify(vote) &&
              vote.signer !== head.signer &&
              vote.view === head.view &&
              vote.seq === head.seq &&
              vote.digest === head.digest,
          );
        return ctx.verify(message) && ctx.isStable(message.checkpoint) && message.prepared.every(holds);
      }

      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        const newestFirst = viewChanges
          .flatMap((one) => one.prepared)
          .map((one) => one.prePrepare)
          .sort((a, b) => b.view - a.view);
        const low = viewChanges.reduce((max, one) => Math.max(max, one.checkpoint.seq), 0);
        const high = newestFirst.reduce((max, one) => Math.max(max, one.seq), low);
        return Array.from({ length: high - low }, (_, index) => low + 1 + index).map((seq) => ({
          seq,
          request: newestFirst.find((one) => one.seq === seq)?.request ?? null,
        }));
      }

      function proposals(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): Proposal[] {
        return planNewView(viewChanges).map(({ seq, request }) => ({
          type: 'pre-prepare',
          view,
          seq,
          digest: ctx.digest(request),
          request,
        }));
      }

      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        const contents = message.prePrepares.map(({ type, view, seq, digest, request }) => ({
          type,
          view,
          seq,
          digest,
          request,
        }));
        return (
          isFromPrimary(message, ctx) &&
          areEnough(message.viewChanges, state.config.quorum) &&
          message.viewChanges.every((one) => one.view === message.view && isValidViewChange(state, one, ctx)) &&
          message.prePrepares.every((one) => isFromPrimary(one, ctx)) &&
          ctx.digest(contents) === ctx.digest(proposals(message.view, message.viewChanges, ctx))
        );
      }

      function move(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
        ctx.stopTimer();
        if (state.status === 'changing') state.timeoutMs *= 2;
        state.status = 'changing';
        state.view = view;
        const message = makeViewChange(state, view, ctx);
        record(state, message);
        ctx.broadcast(message);
      }

      function settle(state: ViewChangeState, ctx: ViewChangeContext): void {
        const ahead = (): Signed<ViewChange>[] =>
          logOf(state).filter((one) => one.view > state.view && one.signer !== ctx.id);
        while (signers(ahead()) > state.config.f) move(state, Math.min(...ahead().map((one) => one.view)), ctx);
        const { view, status, config } = state;
        if (status === 'normal' || signers(logOf(state).filter((one) => one.view >= view)) < config.quorum) return;
        ctx.startTimer();
        const viewChanges = logOf(state).filter((one) => one.view === view);
        if (ctx.primaryOf(view) !== ctx.id || viewChanges.length < config.quorum) return;
        const prePrepares = proposals(view, viewChanges, ctx).map((one) => ctx.sign(one));
        const newView = ctx.sign<NewView>({ type: 'new-view', view, viewChanges, prePrepares });
        ctx.broadcast(newView);
        ctx.enterView(newView);
      }

      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        move(state, state.view + 1, ctx);
        settle(state, ctx);
      }

      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        if (message.view < state.view || !isValidViewChange(state, message, ctx)) return;
        record(state, message);
        settle(state, ctx);
      }

      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        const lowest = state.status === 'changing' ? state.view : state.view + 1;
        if (message.view >= lowest && isValidNewView(state, message, ctx)) ctx.enterView(message);
      }
solutions/electives/view-change/accepted/ranking.ts:
  - release: 0.1.0+de4fee02
    textDigest: 6f2fad499526325a42a5c2ef292bc5a3a41afdc8
  - release: 0.1.0+ea5a8d83
    text: |
      // Ranks the other replicas by their highest VIEW-CHANGE, so that each threshold is a position in that ranking.
      // Surplus bad votes are disregarded, in certificates and in NEW-VIEWs, and certificates are sent in descending order.
      import type {
        Assignment,
        NewView,
        PreparedCertificate,
        Signed,
        ViewChange,
        ViewChangeContext,
        ViewChangeState,
      } from '#harness';

      interface Memory {
        mine: Signed<ViewChange> | null;
        ranking: Signed<ViewChange>[];
      }

      function memory(state: ViewChangeState): Memory {
        state.own['memory'] ??= { mine: null, ranking: [] };
        return state.own['memory'] as Memory;
      }

      /** The highest view that this many other replicas have reached. */
      function reachedBy(state: ViewChangeState, count: number): number {
        return memory(state).ranking[count - 1]?.view ?? -1;
      }

      function firstPerSigner<Vote extends { readonly signer: string }>(votes: readonly Vote[]): Vote[] {
        return votes.filter((vote, index) => votes.findIndex((one) => one.signer === vote.signer) === index);
      }

      function isAuthentic(proposal: PreparedCertificate['prePrepare'], ctx: ViewChangeContext): boolean {
        return (
          ctx.verify(proposal) &&
          proposal.signer === ctx.primaryOf(proposal.view) &&
          proposal.digest === ctx.digest(proposal.request)
        );
      }

      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        const prepared = [...state.prepared].sort((a, b) => b.prePrepare.seq - a.prePrepare.seq);
        return ctx.sign<ViewChange>({ type: 'view-change', view, checkpoint: state.checkpoint, prepared });
      }

      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        for (const { prePrepare, prepares } of message.prepared) {
          const { view, seq, digest, signer } = prePrepare;
          if (view >= message.view || seq <= message.checkpoint.seq || !isAuthentic(prePrepare, ctx)) return false;
          const votes = prepares.filter(
            (one) =>
              one.signer !== signer && one.view === view && one.seq === seq && one.digest === digest && ctx.verify(one),
          );
          if (firstPerSigner(votes).length < 2 * state.config.f) return false;
        }
        return ctx.verify(message) && ctx.isStable(message.checkpoint);
      }

      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        const first = 1 + Math.max(0, ...viewChanges.map((one) => one.checkpoint.seq));
        const oldestFirst = viewChanges
          .flatMap((one) => one.prepared)
          .map((one) => one.prePrepare)
          .sort((a, b) => a.view - b.view);
        const plan: Assignment[] = [];
        for (const { seq, request } of oldestFirst) {
          while (first + plan.length < seq) plan.push({ seq: first + plan.length, request: null });
          if (seq >= first) plan[seq - first] = { seq, request };
        }
        return plan;
      }

      function countedVotes(state: ViewChangeState, message: NewView, ctx: ViewChangeContext): Signed<ViewChange>[] {
        return firstPerSigner(
          message.viewChanges.filter((one) => one.view === message.view && isValidViewChange(state, one, ctx)),
        );
      }

      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        if (message.signer !== ctx.primaryOf(message.view) || !ctx.verify(message)) return false;
        const votes = countedVotes(state, message, ctx);
        if (votes.length < state.config.quorum) return false;
        const proposed = message.prePrepares.map(({ seq, request }) => ({ seq, request }));
        return (
          message.prePrepares.every((one) => one.view === message.view && isAuthentic(one, ctx)) &&
          ctx.digest(proposed) === ctx.digest(planNewView(votes))
        );
      }

      function tryToLead(state: ViewChangeState, ctx: ViewChangeContext): void {
        const { view, config } = state;
        const { mine, ranking } = memory(state);
        if (mine === null || ctx.primaryOf(view) !== ctx.id) return;
        const viewChanges = [mine, ...ranking].filter((one) => one.view === view).slice(0, config.quorum);
        if (viewChanges.length < config.quorum) return;
        const prePrepares = planNewView(viewChanges).map((one) =>
          ctx.sign({ type: 'pre-prepare' as const, view, ...one, digest: ctx.digest(one.request) }),
        );
        const newView = ctx.sign<NewView>({ type: 'new-view', view, viewChanges, prePrepares });
        ctx.broadcast(newView);
        ctx.enterView(newView);
      }

      function reach(state: ViewChangeState, target: number, ctx: ViewChangeContext): void {
        if (target > state.view) {
          const mine = makeViewChange(state, target, ctx);
          memory(state).mine = mine;
          state.view = target;
          state.status = 'changing';
          state.timeoutMs *= 2;
          ctx.stopTimer();
          ctx.broadcast(mine);
        }
        if (state.status === 'changing' && reachedBy(state, 2 * state.config.f) >= state.view) {
          ctx.startTimer();
          tryToLead(state, ctx);
        }
      }

      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        reach(state, state.view + 1, ctx);
      }

      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        if (message.signer === ctx.id || !isValidViewChange(state, message, ctx)) return;
        const own = memory(state);
        own.ranking = firstPerSigner([message, ...own.ranking].sort((a, b) => b.view - a.view));
        reach(state, reachedBy(state, state.config.f + 1), ctx);
      }

      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        if (message.view < state.view || ctx.primaryOf(message.view) === ctx.id) return;
        if (message.view === state.view && state.status === 'normal') return;
        if (isValidNewView(state, message, ctx)) ctx.enterView(message);
      }
solutions/electives/view-change/view-change.ts:
  - release: 1.1.0
    textDigest: 3bba3c5a80c4fd0769db4aa525dff9272d3b14fa
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for the elective: PBFT's view change.
      //
      // A replica that leaves a view reports its prepared certificates. Any 2f + 1 reports include a certificate or a stable
      // checkpoint for each committed request, so the new primary can keep that request at its old number. Any replica may
      // be Byzantine, so the receiver checks the proof of every claim. Section numbers refer to Castro & Liskov 1999.
      //
      // Lesson steps: 1 makeViewChange; 2 isValidViewChange; 3 planNewView; 4 moveTo, onTimeout, onViewChange;
      // 5 onViewChange, startView, isValidNewView, onNewView; 6 isValidNewView.

      import type {
        Assignment,
        NewView,
        NodeId,
        PreparedCertificate,
        Signed,
        ViewChange,
        ViewChangeContext,
        ViewChangeState,
        ViewPrePrepare,
      } from '#harness';

      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        // Include the certificates of executed requests. This replica might be the only one that reports them (§4.4).
        return ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared });
      }

      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        // A forged message could fill a quorum. A false checkpoint would make the new view skip committed requests (§4.4).
        if (!ctx.verify(message) || !ctx.isStable(message.checkpoint)) return false;
        return message.prepared.every((certificate) => {
          const { view, seq } = certificate.prePrepare;
          // A correct replica reports only certificates from earlier views and above its checkpoint. A false certificate
          // could replace a committed request in the plan (§4.4).
          return view < message.view && seq > message.checkpoint.seq && isValidCertificate(state, certificate, ctx);
        });
      }

      /** Whether a certificate has a valid pre-prepare and matching prepares from 2f different backups. */
      function isValidCertificate(
        state: ViewChangeState,
        { prePrepare, prepares }: PreparedCertificate,
        ctx: ViewChangeContext,
      ): boolean {
        const { view, seq, digest } = prePrepare;
        // Count only prepares that match the pre-prepare. Otherwise a Byzantine replica could build a certificate from real
        // prepares for another slot or request (§4.4).
        const matching = prepares.filter((vote) => vote.view === view && vote.seq === seq && vote.digest === digest);
        // The signature on the VIEW-CHANGE doesn't show that these prepares are real, so verify each of them. The primary's
        // prepare doesn't count, because the pre-prepare is already its vote.
        const votes = matching.filter((vote) => ctx.verify(vote) && vote.signer !== ctx.primaryOf(view));
        return isValidPrePrepare(prePrepare, ctx) && countSigners(votes) >= 2 * state.config.f;
      }

      /** Whether the primary of the pre-prepare's view signed it, and its digest matches its request. */
      function isValidPrePrepare(prePrepare: Signed<ViewPrePrepare>, ctx: ViewChangeContext): boolean {
        // Prepares carry only the digest. With a false digest, they would appear to support a different request.
        return isFromPrimary(prePrepare, ctx) && prePrepare.digest === ctx.digest(prePrepare.request);
      }

      /** Whether a message has a valid signature from the primary of the message's own view. */
      function isFromPrimary(signed: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
        return signed.signer === ctx.primaryOf(signed.view) && ctx.verify(signed);
      }

      /** Counts the different signers, so that one replica can't fill a quorum with copies of its message. */
      function countSigners(messages: readonly Signed<object>[]): number {
        return new Set(messages.map(({ signer }) => signer)).size;
      }

      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        const latest = new Map<number, ViewPrePrepare>();
        for (const { prePrepare } of viewChanges.flatMap(({ prepared }) => prepared)) {
          const known = latest.get(prePrepare.seq);
          // The highest view wins, however many certificates an earlier view has. If an earlier view had committed a
          // request, every later view would have proposed that request again (§4.4, §4.5.1).
          if (!known || prePrepare.view > known.view) latest.set(prePrepare.seq, prePrepare);
        }
        // The highest stable checkpoint covers all numbers up to its own. Their certificates may have been discarded.
        const checkpointSeq = Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq));
        // Without any certificate, this is -Infinity and the plan is empty.
        const lastSeq = Math.max(...latest.keys());
        const plan: Assignment[] = [];
        // Replicas execute in order, so a gap would block all later requests. The null request fills the gap (§4.4).
        for (let seq = checkpointSeq + 1; seq <= lastSeq; seq++)
          plan.push({ seq, request: latest.get(seq)?.request ?? null });
        return plan;
      }

      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        const { view, viewChanges, prePrepares } = message;
        // Only the view's primary may start it. Fewer than 2f + 1 signers could all lack a committed request (§4.4).
        if (!isFromPrimary(message, ctx) || countSigners(viewChanges) < state.config.quorum) return false;
        // A VIEW-CHANGE for an earlier view omits the requests that its signer has prepared since then (§4.4).
        if (!viewChanges.every((report) => report.view === view && isValidViewChange(state, report, ctx))) return false;
        // These pre-prepares become part of new certificates, so they must pass the same checks in the next view change.
        if (!prePrepares.every((proposal) => proposal.view === view && isValidPrePrepare(proposal, ctx))) return false;
        // A Byzantine primary could attach valid VIEW-CHANGEs and still drop or replace a request. Recompute its plan (§4.4).
        const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));
        return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));
      }

      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        // The primary may be faulty. That includes a new primary that hasn't started its view in time (§4.4, §4.5.2).
        moveTo(state, state.view + 1, ctx);
      }

      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        const highest = highestViewChanges(state);
        // A late or duplicate message must not replace the signer's newer one, because no replica sends its message again.
        if (message.view <= (highest[message.signer]?.view ?? 0)) return;
        // Store only valid messages. The new primary copies the stored messages into its NEW-VIEW, and one invalid message
        // could make the backups reject that NEW-VIEW (§4.4).
        if (!isValidViewChange(state, message, ctx)) return;
        highest[message.signer] = message;

        // Follow f + 1 replicas, because at least one of them is correct. If f were enough, the Byzantine replicas could
        // replace every correct primary (§4.5.2). Index f of the descending list is position f + 1.
        // The list includes this replica's own message and lower views. None of those is above `state.view`, so they can't
        // cause a move.
        const views = Object.values(highest).map(({ view }) => view);
        const supportedView = views.sort((a, b) => b - a)[state.config.f] ?? 0;
        if (supportedView > state.view) moveTo(state, supportedView, ctx);
        // In normal status, the node controls the timer. A late message must not make the primary start its view again.
        if (state.status !== 'changing') return;

        // Optional: sort by signer, so that the NEW-VIEW lists its VIEW-CHANGEs in a fixed order.
        const received = Object.values(highest).sort((a, b) => (a.signer < b.signer ? -1 : 1));
        // Start the timer only when a quorum has moved. Otherwise this replica could time out again and again, and run ahead
        // of the others (§4.5.2). Higher views count too, because a correct replica may skip this view.
        if (received.filter(({ view }) => view >= state.view).length >= state.config.quorum) ctx.startTimer();
        // The backups accept a NEW-VIEW only with 2f + 1 VIEW-CHANGEs for exactly its view (§4.4).
        const forThisView = received.filter(({ view }) => view === state.view);
        if (ctx.id === ctx.primaryOf(state.view) && forThisView.length >= state.config.quorum)
          startView(state.view, forThisView, ctx);
      }

      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        // Never enter a view twice: a Byzantine primary can send two different valid NEW-VIEWs, and this replica would sign
        // conflicting prepares. Never enter a lower view: a vote there could commit a request that this replica's
        // VIEW-CHANGE omits (§4.4).
        const isAwaited = message.view === state.view && state.status === 'changing';
        if ((isAwaited || message.view > state.view) && isValidNewView(state, message, ctx)) ctx.enterView(message);
      }

      /** Leaves the current view, and broadcasts and stores this replica's VIEW-CHANGE for `view`. */
      function moveTo(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
        state.view = view;
        // This status stops the node from voting. A later vote could commit a request that the VIEW-CHANGE omits (§4.4).
        state.status = 'changing';
        // Even on a slow network, the timeout eventually becomes long enough for a view change to finish (§4.5.2).
        state.timeoutMs *= 2;
        // The old view's timer must not end the new view. onViewChange starts the timer again once a quorum has moved.
        ctx.stopTimer();
        const own = makeViewChange(state, view, ctx);
        // A broadcast reaches only the other replicas, but this replica's message counts towards the quorum too.
        highestViewChanges(state)[ctx.id] = own;
        ctx.broadcast(own);
      }

      /** As the primary of `view`, broadcasts the NEW-VIEW that follows from `viewChanges`, and enters the view. */
      function startView(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): void {
        const prePrepares = planNewView(viewChanges).map(({ seq, request }) =>
          ctx.sign({ type: 'pre-prepare' as const, view, seq, digest: ctx.digest(request), request }),
        );
        const newView = ctx.sign({ type: 'new-view' as const, view, viewChanges, prePrepares });
        ctx.broadcast(newView);
        ctx.enterView(newView);
      }

      /**
       * Returns each signer's highest VIEW-CHANGE. With one message per signer, a Byzantine replica can neither count twice
       * nor fill the memory.
       */
      function highestViewChanges(state: ViewChangeState): Record<NodeId, Signed<ViewChange>> {
        return (state.own['viewChanges'] ??= {}) as Record<NodeId, Signed<ViewChange>>;
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for the elective: PBFT's view change.
      //
      // A replica that leaves a view reports its prepared certificates. Any 2f + 1 reports include a certificate or a stable
      // checkpoint for each committed request, so the new primary can keep that request at its old number. Any replica may
      // be Byzantine, so the receiver checks the proof of every claim. Section numbers refer to Castro & Liskov 1999.
      //
      // Lesson steps: 1 makeViewChange; 2 isValidViewChange; 3 planNewView; 4 isValidNewView; 5 moveTo, onTimeout,
      // onViewChange; 6 onViewChange, startView, onNewView.

      import type {
        Assignment,
        NewView,
        NodeId,
        PreparedCertificate,
        Signed,
        ViewChange,
        ViewChangeContext,
        ViewChangeState,
        ViewPrePrepare,
      } from '#harness';

      /** Returns this replica's signed VIEW-CHANGE for `view`. */
      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        // Include the certificates of executed requests. This replica might be the only one that reports them (§4.4).
        return ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared });
      }

      /** Whether a VIEW-CHANGE proves all of its claims. */
      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        // A forged message could fill a quorum. A false checkpoint would make the new view skip committed requests (§4.4).
        if (!ctx.verify(message) || !ctx.isStable(message.checkpoint)) return false;
        return message.prepared.every((certificate) => {
          const { view, seq } = certificate.prePrepare;
          // A correct replica reports only certificates from earlier views and above its checkpoint. A false certificate
          // could replace a committed request in the plan (§4.4).
          return view < message.view && seq > message.checkpoint.seq && isValidCertificate(state, certificate, ctx);
        });
      }

      /** Whether a certificate has a valid pre-prepare and matching prepares from 2f different backups. */
      function isValidCertificate(
        state: ViewChangeState,
        { prePrepare, prepares }: PreparedCertificate,
        ctx: ViewChangeContext,
      ): boolean {
        const { view, seq, digest } = prePrepare;
        // Count only prepares that match the pre-prepare. Otherwise a Byzantine replica could build a certificate from real
        // prepares for another slot or request (§4.4).
        const matching = prepares.filter((vote) => vote.view === view && vote.seq === seq && vote.digest === digest);
        // The signature on the VIEW-CHANGE doesn't show that these prepares are real, so verify each of them. The primary's
        // prepare doesn't count, because the pre-prepare is already its vote.
        const votes = matching.filter((vote) => ctx.verify(vote) && vote.signer !== ctx.primaryOf(view));
        return isValidPrePrepare(prePrepare, ctx) && countSigners(votes) >= 2 * state.config.f;
      }

      /** Whether the primary of the pre-prepare's view signed it, and its digest matches its request. */
      function isValidPrePrepare(prePrepare: Signed<ViewPrePrepare>, ctx: ViewChangeContext): boolean {
        // Prepares carry only the digest. With a false digest, they would appear to support a different request.
        return isFromPrimary(prePrepare, ctx) && prePrepare.digest === ctx.digest(prePrepare.request);
      }

      /** Whether a message has a valid signature from the primary of the message's own view. */
      function isFromPrimary(signed: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
        return signed.signer === ctx.primaryOf(signed.view) && ctx.verify(signed);
      }

      /** Counts the different signers, so that one replica can't fill a quorum with copies of its message. */
      function countSigners(messages: readonly Signed<object>[]): number {
        return new Set(messages.map(({ signer }) => signer)).size;
      }

      /** Returns what a view that starts from these valid messages must propose, by ascending sequence number. */
      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        const latest = new Map<number, ViewPrePrepare>();
        for (const { prePrepare } of viewChanges.flatMap(({ prepared }) => prepared)) {
          const known = latest.get(prePrepare.seq);
          // The highest view wins, however many certificates an earlier view has. If an earlier view had committed a
          // request, every later view would have proposed that request again (§4.4, §4.5.1).
          if (!known || prePrepare.view > known.view) latest.set(prePrepare.seq, prePrepare);
        }
        // The highest stable checkpoint covers all numbers up to its own. Their certificates may have been discarded.
        const checkpointSeq = Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq));
        // Without any certificate, this is -Infinity and the plan is empty.
        const lastSeq = Math.max(...latest.keys());
        const plan: Assignment[] = [];
        // Replicas execute in order, so a gap would block all later requests. The null request fills the gap (§4.4).
        for (let seq = checkpointSeq + 1; seq <= lastSeq; seq++)
          plan.push({ seq, request: latest.get(seq)?.request ?? null });
        return plan;
      }

      /** Whether a NEW-VIEW is one that a correct primary could have sent. */
      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        const { view, viewChanges, prePrepares } = message;
        // Only the view's primary may start it. Fewer than 2f + 1 signers could all lack a committed request (§4.4).
        if (!isFromPrimary(message, ctx) || countSigners(viewChanges) < state.config.quorum) return false;
        // A VIEW-CHANGE for an earlier view omits the requests that its signer has prepared since then (§4.4).
        if (!viewChanges.every((report) => report.view === view && isValidViewChange(state, report, ctx))) return false;
        // These pre-prepares become part of new certificates, so they must pass the same checks in the next view change.
        if (!prePrepares.every((proposal) => proposal.view === view && isValidPrePrepare(proposal, ctx))) return false;
        // A Byzantine primary could attach valid VIEW-CHANGEs and still drop or replace a request. Recompute its plan (§4.4).
        const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));
        return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));
      }

      /** Called when the timer expires, in normal status or during a view change. */
      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        // The primary may be faulty. That includes a new primary that hasn't started its view in time (§4.4, §4.5.2).
        moveTo(state, state.view + 1, ctx);
      }

      /** Handles a VIEW-CHANGE, which has not been checked. */
      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        const highest = highestViewChanges(state);
        // A late or duplicate message must not replace the signer's newer one, because no replica sends its message again.
        if (message.view <= (highest[message.signer]?.view ?? 0)) return;
        // Store only valid messages. The new primary copies the stored messages into its NEW-VIEW, and one invalid message
        // could make the backups reject that NEW-VIEW (§4.4).
        if (!isValidViewChange(state, message, ctx)) return;
        highest[message.signer] = message;

        // Follow f + 1 replicas, because at least one of them is correct. If f were enough, the Byzantine replicas could
        // replace every correct primary (§4.5.2). Index f of the descending list is position f + 1.
        // Unlike the lesson's list, this one includes this replica's own message and lower views. None of those is above
        // `state.view`, so they can't cause a move.
        const views = Object.values(highest).map(({ view }) => view);
        const supportedView = views.sort((a, b) => b - a)[state.config.f] ?? 0;
        if (supportedView > state.view) moveTo(state, supportedView, ctx);
        // In normal status, the node controls the timer. A late message must not make the primary start its view again.
        if (state.status !== 'changing') return;

        // Optional: sort by signer, so that the NEW-VIEW lists its VIEW-CHANGEs in a fixed order.
        const received = Object.values(highest).sort((a, b) => (a.signer < b.signer ? -1 : 1));
        // Start the timer only when a quorum has moved. Otherwise this replica could time out again and again, and run ahead
        // of the others (§4.5.2). Higher views count too, because a correct replica may skip this view.
        if (received.filter(({ view }) => view >= state.view).length >= state.config.quorum) ctx.startTimer();
        // The backups accept a NEW-VIEW only with 2f + 1 VIEW-CHANGEs for exactly its view (§4.4).
        const forThisView = received.filter(({ view }) => view === state.view);
        if (ctx.id === ctx.primaryOf(state.view) && forThisView.length >= state.config.quorum)
          startView(state.view, forThisView, ctx);
      }

      /** Handles a NEW-VIEW, which has not been checked. */
      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        // Never enter a view twice: a Byzantine primary can send two different valid NEW-VIEWs, and this replica would sign
        // conflicting prepares. Never enter a lower view: a vote there could commit a request that this replica's
        // VIEW-CHANGE omits (§4.4).
        const isAwaited = message.view === state.view && state.status === 'changing';
        if ((isAwaited || message.view > state.view) && isValidNewView(state, message, ctx)) ctx.enterView(message);
      }

      /** Leaves the current view, and broadcasts and stores this replica's VIEW-CHANGE for `view`. */
      function moveTo(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
        state.view = view;
        // This status stops the node from voting. A later vote could commit a request that the VIEW-CHANGE omits (§4.4).
        state.status = 'changing';
        // Even on a slow network, the timeout eventually becomes long enough for a view change to finish (§4.5.2).
        state.timeoutMs *= 2;
        // The old view's timer must not end the new view. onViewChange starts the timer again once a quorum has moved.
        ctx.stopTimer();
        const own = makeViewChange(state, view, ctx);
        // A broadcast reaches only the other replicas, but this replica's message counts towards the quorum too.
        highestViewChanges(state)[ctx.id] = own;
        ctx.broadcast(own);
      }

      /** As the primary of `view`, broadcasts the NEW-VIEW that follows from `viewChanges`, and enters the view. */
      function startView(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): void {
        const prePrepares = planNewView(viewChanges).map(({ seq, request }) =>
          ctx.sign({ type: 'pre-prepare' as const, view, seq, digest: ctx.digest(request), request }),
        );
        const newView = ctx.sign({ type: 'new-view' as const, view, viewChanges, prePrepares });
        ctx.broadcast(newView);
        ctx.enterView(newView);
      }

      /**
       * Returns each signer's highest VIEW-CHANGE. With one message per signer, a Byzantine replica can neither count twice
       * nor fill the memory.
       */
      function highestViewChanges(state: ViewChangeState): Record<NodeId, Signed<ViewChange>> {
        return (state.own['viewChanges'] ??= {}) as Record<NodeId, Signed<ViewChange>>;
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Assignment,
        NewView,
        NodeId,
        PreparedCertificate,
        Signed,
        ViewChange,
        ViewChangeContext,
        ViewChangeState,
        ViewPrePrepare,
      } from '#harness';

      /** Returns this replica's signed VIEW-CHANGE for `view`. */
      export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
        return ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared });
      }

      /** Whether a VIEW-CHANGE proves all of its claims. */
      export function isValidViewChange(
        state: ViewChangeState,
        message: Signed<ViewChange>,
        ctx: ViewChangeContext,
      ): boolean {
        if (!ctx.verify(message) || !ctx.isStable(message.checkpoint)) return false;
        return message.prepared.every((certificate) => {
          const { view, seq } = certificate.prePrepare;
          return view < message.view && seq > message.checkpoint.seq && isValidCertificate(state, certificate, ctx);
        });
      }

      function isValidCertificate(
        state: ViewChangeState,
        { prePrepare, prepares }: PreparedCertificate,
        ctx: ViewChangeContext,
      ): boolean {
        const { view, seq, digest } = prePrepare;
        const matching = prepares.filter((one) => one.view === view && one.seq === seq && one.digest === digest);
        const votes = matching.filter((one) => ctx.verify(one) && one.signer !== ctx.primaryOf(view));
        return isValidPrePrepare(prePrepare, ctx) && countSigners(votes) >= 2 * state.config.f;
      }

      function isValidPrePrepare(prePrepare: Signed<ViewPrePrepare>, ctx: ViewChangeContext): boolean {
        return isFromPrimary(prePrepare, ctx) && prePrepare.digest === ctx.digest(prePrepare.request);
      }

      function isFromPrimary(signed: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
        return signed.signer === ctx.primaryOf(signed.view) && ctx.verify(signed);
      }

      function countSigners(messages: readonly Signed<object>[]): number {
        return new Set(messages.map(({ signer }) => signer)).size;
      }

      /** Returns what a view that starts from these valid messages must propose, by ascending sequence number. */
      export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
        const latest = new Map<number, ViewPrePrepare>();
        for (const { prePrepare } of viewChanges.flatMap(({ prepared }) => prepared)) {
          const known = latest.get(prePrepare.seq);
          if (!known || prePrepare.view > known.view) latest.set(prePrepare.seq, prePrepare);
        }
        const stable = Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq));
        const last = Math.max(...latest.keys());
        const plan: Assignment[] = [];
        for (let seq = stable + 1; seq <= last; seq++) plan.push({ seq, request: latest.get(seq)?.request ?? null });
        return plan;
      }

      /** Whether a NEW-VIEW is one that a correct primary could have sent. */
      export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
        const { view, viewChanges, prePrepares } = message;
        if (!isFromPrimary(message, ctx) || countSigners(viewChanges) < state.config.quorum) return false;
        if (!viewChanges.every((one) => one.view === view && isValidViewChange(state, one, ctx))) return false;
        if (!prePrepares.every((one) => one.view === view && isValidPrePrepare(one, ctx))) return false;
        const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));
        return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));
      }

      /** Called when the timer expires, in normal status or during a view change. */
      export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
        moveTo(state, state.view + 1, ctx);
      }

      /** Handles a VIEW-CHANGE, which has not been checked. */
      export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
        const highest = highestViewChanges(state);
        if (message.view <= (highest[message.signer]?.view ?? 0)) return;
        if (!isValidViewChange(state, message, ctx)) return;
        highest[message.signer] = message;

        const views = Object.values(highest).map(({ view }) => view);
        const supported = views.sort((a, b) => b - a)[state.config.f] ?? 0;
        if (supported > state.view) moveTo(state, supported, ctx);
        if (state.status !== 'changing') return;

        const received = Object.values(highest).sort((a, b) => (a.signer < b.signer ? -1 : 1));
        if (received.filter(({ view }) => view >= state.view).length >= state.config.quorum) ctx.startTimer();
        const current = received.filter(({ view }) => view === state.view);
        if (ctx.id === ctx.primaryOf(state.view) && current.length >= state.config.quorum)
          startView(state.view, current, ctx);
      }

      /** Handles a NEW-VIEW, which has not been checked. */
      export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
        const isAwaited = message.view === state.view && state.status === 'changing';
        if ((isAwaited || message.view > state.view) && isValidNewView(state, message, ctx)) ctx.enterView(message);
      }

      function moveTo(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
        state.view = view;
        state.status = 'changing';
        state.timeoutMs *= 2;
        ctx.stopTimer();
        const own = makeViewChange(state, view, ctx);
        highestViewChanges(state)[ctx.id] = own;
        ctx.broadcast(own);
      }

      function startView(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): void {
        const prePrepares = planNewView(viewChanges).map(({ seq, request }) =>
          ctx.sign({ type: 'pre-prepare' as const, view, seq, digest: ctx.digest(request), request }),
        );
        const newView = ctx.sign({ type: 'new-view' as const, view, viewChanges, prePrepares });
        ctx.broadcast(newView);
        ctx.enterView(newView);
      }

      /** One message per replica, so that a faulty one can neither count twice nor fill the memory. */
      function highestViewChanges(state: ViewChangeState): Record<NodeId, Signed<ViewChange>> {
        return (state.own['viewChanges'] ??= {}) as Record<NodeId, Signed<ViewChange>>;
      }
