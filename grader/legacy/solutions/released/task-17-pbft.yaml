solutions/task-17-pbft/accepted/certificates.ts:
  - release: 0.1.0+de4fee02
    textDigest: b386a5bd214eac7c3d70837aab5dfe2f3ba85d24
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        PbftClientState,
        PbftCommit,
        PbftContext,
        PbftPrepare,
        PbftReply,
        PbftRequest,
        PbftState,
        Plain,
        PrePrepare,
        Signed,
      } from '#harness';

      // Handlers are async, votes lie in Maps of Sets, and what is committed goes into a list of its own from which it is executed in turn.

      /** `prepare 0 1 3fa4…`: who has signed one. */
      type Certificates = Map<string, Set<NodeId>>;

      export async function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Promise<void> {
        if (!(await isAuthentic(message, message.client, ctx))) return;
        if (timestampOf(state, message.client) >= message.timestamp) return answerAgain(state, message, ctx);
        if (ctx.id !== ctx.primaryOf(state.view)) return ctx.send(ctx.primaryOf(state.view), message);
        const waiting = waitingOf(state);
        const digest = ctx.digest(message);
        if (waiting.some((one) => one.digest === digest)) return;
        if (state.seq === state.high) return;
        state.seq++;
        const prePrepare = ctx.sign({
          type: 'pre-prepare' as const,
          view: state.view,
          seq: state.seq,
          digest,
          request: message,
        });
        waiting.push(prePrepare);
        ctx.peers.forEach((peer) => ctx.send(peer, prePrepare));
      }

      export async function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Promise<void> {
        const { view, seq, digest, request } = message;
        if (!isOfInterest(state, message)) return;
        if (!(await isAuthentic(message, ctx.primaryOf(view), ctx)) || !(await isAuthentic(request, request.client, ctx)))
          return;
        if (ctx.digest(request) !== digest) return;
        // Nothing else may have been accepted, and nothing is awaited between this look and the push.
        const waiting = waitingOf(state);
        if (waiting.some((one) => one.view === view && one.seq === seq)) return;
        waiting.push(message);
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        certify(state, prepare, ctx.id);
        ctx.peers.forEach((peer) => ctx.send(peer, prepare));
        advance(state, ctx);
      }

      export async function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): Promise<void> {
        if (message.replica === ctx.primaryOf(message.view)) return;
        await onVote(state, message, ctx);
      }

      export async function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Promise<void> {
        await onVote(state, message, ctx);
      }

      export async function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): Promise<{ readonly result: Plain } | undefined> {
        const { replica, client, timestamp, result } = message;
        if (!ctx.peers.includes(replica)) return undefined;
        if (client !== ctx.id || timestamp !== state.request?.timestamp || !(await isAuthentic(message, replica, ctx)))
          return undefined;
        const said = (state.replies['said'] ??= new Map<string, Set<NodeId>>()) as Certificates;
        const key = ctx.digest(result);
        said.set(key, (said.get(key) ?? new Set()).add(replica));
        return (said.get(key)?.size ?? 0) < state.config.f + 1 ? undefined : { result };
      }

      async function onVote(
        state: PbftState,
        message: Signed<PbftPrepare> | Signed<PbftCommit>,
        ctx: PbftContext,
      ): Promise<void> {
        // Clients can sign as well, and have no vote.
        if (!ctx.peers.includes(message.replica)) return;
        if (!isOfInterest(state, message) || !(await isAuthentic(message, message.replica, ctx))) return;
        certify(state, message, message.replica);
        advance(state, ctx);
      }

      /** A check that takes its time. */
      async function isAuthentic(message: Signed<object>, node: NodeId, ctx: PbftContext): Promise<boolean> {
        return message.signer === node && ctx.verify(message);
      }

      function isOfInterest(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && state.low < seq && seq <= state.high;
      }

      function advance(state: PbftState, ctx: PbftContext): void {
        for (const one of waitingOf(state)) {
          const { view, seq, digest } = one;
          if (certified(state, 'prepare', one).size < state.config.quorum - 1 || certified(state, 'commit', one).has(ctx.id))
            continue;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          certify(state, commit, ctx.id);
          ctx.peers.forEach((peer) => ctx.send(peer, commit));
        }
        while (executeNext(state, ctx));
      }

      function executeNext(state: PbftState, ctx: PbftContext): boolean {
        const next = waitingOf(state).find(({ view, seq }) => view === state.view && seq === state.lastExecuted + 1);
        // Its own commit says that it is prepared here.
        if (
          !next ||
          !certified(state, 'commit', next).has(ctx.id) ||
          certified(state, 'commit', next).size < state.config.quorum
        )
          return false;
        const { seq, request } = next;
        const { client, timestamp } = request;
        state.lastExecuted = seq;
        if (timestampOf(state, client) < timestamp) {
          state.sessions[client] = { timestamp, result: ctx.execute(seq, request) };
          answerAgain(state, request, ctx);
        }
        return true;
      }

      /** The last result, to whoever asks for that. */
      function answerAgain(state: PbftState, { client, timestamp }: PbftRequest, ctx: PbftContext): void {
        const { result, timestamp: last } = state.sessions[client] as { readonly timestamp: number; readonly result: Plain };
        if (last === timestamp)
          ctx.send(
            client,
            ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result }),
          );
      }

      function timestampOf(state: PbftState, client: NodeId): number {
        return (state.sessions[client] as { readonly timestamp: number } | undefined)?.timestamp ?? 0;
      }

      function waitingOf(state: PbftState): PrePrepare[] {
        return (state.log['accepted'] ??= []) as PrePrepare[];
      }

      function certify(state: PbftState, vote: PbftPrepare | PbftCommit, replica: NodeId): void {
        const certificates = (state.log['certificates'] ??= new Map<string, Set<NodeId>>()) as Certificates;
        const key = `${vote.type} ${vote.view} ${vote.seq} ${vote.digest}`;
        certificates.set(key, (certificates.get(key) ?? new Set()).add(replica));
      }

      function certified(
        state: PbftState,
        type: 'prepare' | 'commit',
        { view, seq, digest }: PrePrepare,
      ): ReadonlySet<NodeId> {
        return (state.log['certificates'] as Certificates | undefined)?.get(`${type} ${view} ${seq} ${digest}`) ?? new Set();
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      // Handlers are async, votes lie in Maps of Sets, and what is committed goes into a list of its own from which it is executed in turn.

      /** `prepare 0 1 3fa4…`: who has signed one. */
      type Certificates = Map<string, Set<NodeId>>;

      export async function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Promise<void> {
        if (!(await isAuthentic(message, message.client, ctx))) return;
        if (timestampOf(state, message.client) >= message.timestamp) return answerAgain(state, message, ctx);
        if (ctx.id !== ctx.primaryOf(state.view)) return ctx.send(ctx.primaryOf(state.view), message);
        const waiting = waitingOf(state);
        const digest = ctx.digest(message);
        if (waiting.some((one) => one.digest === digest)) return;
        if (state.seq === state.high) return;
        state.seq++;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view: state.view, seq: state.seq, digest, request: message });
        waiting.push(prePrepare);
        ctx.peers.forEach((peer) => ctx.send(peer, prePrepare));
      }

      export async function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Promise<void> {
        const { view, seq, digest, request } = message;
        if (!isOfInterest(state, message)) return;
        if (!(await isAuthentic(message, ctx.primaryOf(view), ctx)) || !(await isAuthentic(request, request.client, ctx))) return;
        if (ctx.digest(request) !== digest) return;
        // Nothing else may have been accepted, and nothing is awaited between this look and the push.
        const waiting = waitingOf(state);
        if (waiting.some((one) => one.view === view && one.seq === seq)) return;
        waiting.push(message);
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        certify(state, prepare, ctx.id);
        ctx.peers.forEach((peer) => ctx.send(peer, prepare));
        advance(state, ctx);
      }

      export async function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): Promise<void> {
        if (message.replica === ctx.primaryOf(message.view)) return;
        await onVote(state, message, ctx);
      }

      export async function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Promise<void> {
        await onVote(state, message, ctx);
      }

      export async function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): Promise<{ readonly result: Plain } | undefined> {
        const { replica, client, timestamp, result } = message;
        if (!ctx.peers.includes(replica)) return undefined;
        if (client !== ctx.id || timestamp !== state.request?.timestamp || !(await isAuthentic(message, replica, ctx))) return undefined;
        const said = (state.replies['said'] ??= new Map<string, Set<NodeId>>()) as Certificates;
        const key = ctx.digest(result);
        said.set(key, (said.get(key) ?? new Set()).add(replica));
        return (said.get(key)?.size ?? 0) < state.config.f + 1 ? undefined : { result };
      }

      async function onVote(state: PbftState, message: Signed<PbftPrepare> | Signed<PbftCommit>, ctx: PbftContext): Promise<void> {
        // Clients can sign as well, and have no vote.
        if (!ctx.peers.includes(message.replica)) return;
        if (!isOfInterest(state, message) || !(await isAuthentic(message, message.replica, ctx))) return;
        certify(state, message, message.replica);
        advance(state, ctx);
      }

      /** A check that takes its time. */
      async function isAuthentic(message: Signed<object>, node: NodeId, ctx: PbftContext): Promise<boolean> {
        return message.signer === node && ctx.verify(message);
      }

      function isOfInterest(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && state.low < seq && seq <= state.high;
      }

      function advance(state: PbftState, ctx: PbftContext): void {
        for (const one of waitingOf(state)) {
          const { view, seq, digest } = one;
          if (certified(state, 'prepare', one).size < state.config.quorum - 1 || certified(state, 'commit', one).has(ctx.id)) continue;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          certify(state, commit, ctx.id);
          ctx.peers.forEach((peer) => ctx.send(peer, commit));
        }
        while (executeNext(state, ctx));
      }

      function executeNext(state: PbftState, ctx: PbftContext): boolean {
        const next = waitingOf(state).find(({ view, seq }) => view === state.view && seq === state.lastExecuted + 1);
        // Its own commit says that it is prepared here.
        if (!next || !certified(state, 'commit', next).has(ctx.id) || certified(state, 'commit', next).size < state.config.quorum) return false;
        const { seq, request } = next;
        const { client, timestamp } = request;
        state.lastExecuted = seq;
        if (timestampOf(state, client) < timestamp) {
          state.sessions[client] = { timestamp, result: ctx.execute(seq, request) };
          answerAgain(state, request, ctx);
        }
        return true;
      }

      /** The last result, to whoever asks for that. */
      function answerAgain(state: PbftState, { client, timestamp }: PbftRequest, ctx: PbftContext): void {
        const { result, timestamp: last } = state.sessions[client] as { readonly timestamp: number; readonly result: Plain };
        if (last === timestamp) ctx.send(client, ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result }));
      }

      function timestampOf(state: PbftState, client: NodeId): number {
        return (state.sessions[client] as { readonly timestamp: number } | undefined)?.timestamp ?? 0;
      }

      function waitingOf(state: PbftState): PrePrepare[] {
        return (state.log['accepted'] ??= []) as PrePrepare[];
      }

      function certify(state: PbftState, vote: PbftPrepare | PbftCommit, replica: NodeId): void {
        const certificates = (state.log['certificates'] ??= new Map<string, Set<NodeId>>()) as Certificates;
        const key = `${vote.type} ${vote.view} ${vote.seq} ${vote.digest}`;
        certificates.set(key, (certificates.get(key) ?? new Set()).add(replica));
      }

      function certified(state: PbftState, type: 'prepare' | 'commit', { view, seq, digest }: PrePrepare): ReadonlySet<NodeId> {
        return (state.log['certificates'] as Certificates | undefined)?.get(`${type} ${view} ${seq} ${digest}`) ?? new Set();
      }
solutions/task-17-pbft/accepted/implicit-votes.ts:
  - release: 0.1.0+de4fee02
    textDigest: 76a81ad58006ca5c759c957f0bd318473beacc25
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        PbftClientState,
        PbftCommit,
        PbftContext,
        PbftPrepare,
        PbftReply,
        PbftRequest,
        PbftState,
        Plain,
        PrePrepare,
        Signed,
      } from '#harness';

      // Own votes are not stored: they follow from what was accepted and prepared. Votes are counted by signer, whatever replica they
      // name, and of a replica's votes at one place the first one alone. The primary has one request under way at a time,
      // and the others wait for a number (§4.2); the last result is sent again to whoever asks again.

      /** By digest, and by kind of vote, who has signed one: all of it belongs to one view and number. */
      interface Place {
        prePrepare?: PrePrepare;
        committing?: true;
        votes: Record<string, Record<NodeId, true>>;
      }

      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        const { client, timestamp } = message;
        if (message.signer !== client || !ctx.verify(message)) return;
        const last = state.sessions[client] as Signed<PbftReply> | undefined;
        if (last && last.timestamp > timestamp) return;
        if (last?.timestamp === timestamp) {
          ctx.send(client, last);
          return;
        }
        if (ctx.primaryOf(state.view) === ctx.id) assign(state, message, ctx);
      }

      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        const { request } = message;
        const isInOrder =
          ctx.verify(message) &&
          message.signer === ctx.primaryOf(state.view) &&
          ctx.verify(request) &&
          request.signer === request.client &&
          ctx.digest(request) === message.digest;
        if (!place || !isInOrder || place.prePrepare) return;
        place.prePrepare = message;
        tellAll('prepare', message, ctx);
        goOn(state, place, ctx);
      }

      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        // The primary has said what it has to say.
        if (message.signer !== ctx.primaryOf(message.view)) count(state, message, ctx);
      }

      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        count(state, message, ctx);
      }

      export function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): { readonly result: Plain } | undefined {
        const { signer, timestamp, client, result } = message;
        if (
          client !== ctx.id ||
          timestamp !== state.request?.timestamp ||
          !ctx.peers.includes(signer) ||
          !ctx.verify(message)
        )
          return undefined;
        // A replica's first word counts.
        state.replies[signer] ??= ctx.digest(result);
        const equal = Object.values(state.replies).filter((one) => one === ctx.digest(result));
        return equal.length > state.config.f ? { result } : undefined;
      }

      function assign(state: PbftState, request: Signed<PbftRequest>, ctx: PbftContext): void {
        const { view } = state;
        const digest = ctx.digest(request);
        const given = (state.own['given'] ??= {}) as Record<string, number>;
        if (given[digest] !== undefined) return;
        if (state.seq >= state.high || state.seq > state.lastExecuted) {
          (
            (state.own['queue'] as Signed<PbftRequest>[] | undefined) ?? (state.own['queue'] = [] as Signed<PbftRequest>[])
          ).push(request);
          return;
        }
        given[digest] = ++state.seq;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request });
        const place = placeOf(state, prePrepare);
        if (place) place.prePrepare = prePrepare;
        for (const backup of ctx.peers) ctx.send(backup, prePrepare);
      }

      function count(state: PbftState, message: Signed<PbftPrepare | PbftCommit>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        // What comes back of its own is counted already.
        if (!place || !ctx.peers.includes(message.signer) || !ctx.verify(message)) return;
        // Whoever has said something else before is faulty, and 2f + 1 others are not.
        if (Object.entries(place.votes).some(([said, by]) => said.startsWith(message.type) && message.signer in by)) return;
        const key = `${message.type} ${message.digest}`;
        (place.votes[key] ??= {})[message.signer] = true;
        goOn(state, place, ctx);
      }

      function goOn(state: PbftState, place: Place, ctx: PbftContext): void {
        const { prePrepare } = place;
        if (prePrepare && !place.committing && isPrepared(state, place, ctx)) {
          place.committing = true;
          tellAll('commit', prePrepare, ctx);
        }
        for (;;) {
          const next = placeOf(state, { view: state.view, seq: state.lastExecuted + 1 });
          if (!next?.prePrepare || !isCommitted(state, next)) return;
          state.lastExecuted += 1;
          execute(state, next.prePrepare, ctx);
          for (const request of (state.own['queue'] as Signed<PbftRequest>[] | undefined)?.splice(0) ?? [])
            assign(state, request, ctx);
        }
      }

      /** Others' prepares, and its own if it is a backup: 2f. */
      function isPrepared(state: PbftState, place: Place, ctx: PbftContext): boolean {
        const own = ctx.primaryOf(state.view) === ctx.id ? 0 : 1;
        return own + othersFor('prepare', place) >= state.config.quorum - 1;
      }

      /** Others' commits, and its own: 2f + 1. */
      function isCommitted(state: PbftState, place: Place): boolean {
        return place.committing === true && 1 + othersFor('commit', place) >= state.config.quorum;
      }

      function othersFor(type: 'prepare' | 'commit', { prePrepare, votes }: Place): number {
        return Object.keys(votes[`${type} ${prePrepare?.digest ?? ''}`] ?? {}).length;
      }

      function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
        const { client, timestamp } = request;
        if (((state.sessions[client] as PbftReply | undefined)?.timestamp ?? 0) >= timestamp) return;
        const reply = ctx.sign({
          type: 'reply' as const,
          view,
          timestamp,
          client,
          replica: ctx.id,
          result: ctx.execute(seq, request),
        });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function tellAll(type: 'prepare' | 'commit', { view, seq, digest }: PrePrepare, ctx: PbftContext): void {
        const message = ctx.sign({ type, view, seq, digest, replica: ctx.id });
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      /** Undefined for what is of no interest. */
      function placeOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Place | undefined {
        if (view !== state.view || seq <= state.low || seq > state.high) return undefined;
        return ((state.log as Record<string, Place>)[`v${view} n${seq}`] ??= { votes: {} });
      }
  - release: 0.1.0+8649c812
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      // Own votes are not stored: they follow from what was accepted and prepared. Votes are counted by signer, whatever replica they
      // name, and of a replica's votes at one place the first one alone. The primary has one request under way at a time,
      // and the others wait for a number (§4.2); the last result is sent again to whoever asks again.

      /** By digest, and by kind of vote, who has signed one: all of it belongs to one view and number. */
      interface Place {
        prePrepare?: PrePrepare;
        committing?: true;
        votes: Record<string, Record<NodeId, true>>;
      }

      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        const { client, timestamp } = message;
        if (message.signer !== client || !ctx.verify(message)) return;
        const last = state.sessions[client] as Signed<PbftReply> | undefined;
        if (last && last.timestamp > timestamp) return;
        if (last?.timestamp === timestamp) {
          ctx.send(client, last);
          return;
        }
        if (ctx.primaryOf(state.view) === ctx.id) assign(state, message, ctx);
      }

      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        const { request } = message;
        const isInOrder = ctx.verify(message) && message.signer === ctx.primaryOf(state.view) && ctx.verify(request) && request.signer === request.client && ctx.digest(request) === message.digest;
        if (!place || !isInOrder || place.prePrepare) return;
        place.prePrepare = message;
        tellAll('prepare', message, ctx);
        goOn(state, place, ctx);
      }

      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        // The primary has said what it has to say.
        if (message.signer !== ctx.primaryOf(message.view)) count(state, message, ctx);
      }

      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        count(state, message, ctx);
      }

      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        const { signer, timestamp, client, result } = message;
        if (client !== ctx.id || timestamp !== state.request?.timestamp || !ctx.peers.includes(signer) || !ctx.verify(message)) return undefined;
        // A replica's first word counts.
        state.replies[signer] ??= ctx.digest(result);
        const equal = Object.values(state.replies).filter((one) => one === ctx.digest(result));
        return equal.length > state.config.f ? { result } : undefined;
      }

      function assign(state: PbftState, request: Signed<PbftRequest>, ctx: PbftContext): void {
        const { view } = state;
        const digest = ctx.digest(request);
        const given = (state.own['given'] ??= {}) as Record<string, number>;
        if (given[digest] !== undefined) return;
        if (state.seq >= state.high || state.seq > state.lastExecuted) {
          (state.own['queue'] as Signed<PbftRequest>[] | undefined ?? (state.own['queue'] = [] as Signed<PbftRequest>[])).push(request);
          return;
        }
        given[digest] = ++state.seq;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request });
        const place = placeOf(state, prePrepare);
        if (place) place.prePrepare = prePrepare;
        for (const backup of ctx.peers) ctx.send(backup, prePrepare);
      }

      function count(state: PbftState, message: Signed<PbftPrepare | PbftCommit>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        // What comes back of its own is counted already.
        if (!place || !ctx.peers.includes(message.signer) || !ctx.verify(message)) return;
        // Whoever has said something else before is faulty, and 2f + 1 others are not.
        if (Object.entries(place.votes).some(([said, by]) => said.startsWith(message.type) && message.signer in by)) return;
        const key = `${message.type} ${message.digest}`;
        (place.votes[key] ??= {})[message.signer] = true;
        goOn(state, place, ctx);
      }

      function goOn(state: PbftState, place: Place, ctx: PbftContext): void {
        const { prePrepare } = place;
        if (prePrepare && !place.committing && isPrepared(state, place, ctx)) {
          place.committing = true;
          tellAll('commit', prePrepare, ctx);
        }
        for (;;) {
          const next = placeOf(state, { view: state.view, seq: state.lastExecuted + 1 });
          if (!next?.prePrepare || !isCommitted(state, next)) return;
          state.lastExecuted += 1;
          execute(state, next.prePrepare, ctx);
          for (const request of (state.own['queue'] as Signed<PbftRequest>[] | undefined)?.splice(0) ?? []) assign(state, request, ctx);
        }
      }

      /** Others' prepares, and its own if it is a backup: 2f. */
      function isPrepared(state: PbftState, place: Place, ctx: PbftContext): boolean {
        const own = ctx.primaryOf(state.view) === ctx.id ? 0 : 1;
        return own + othersFor('prepare', place) >= state.config.quorum - 1;
      }

      /** Others' commits, and its own: 2f + 1. */
      function isCommitted(state: PbftState, place: Place): boolean {
        return place.committing === true && 1 + othersFor('commit', place) >= state.config.quorum;
      }

      function othersFor(type: 'prepare' | 'commit', { prePrepare, votes }: Place): number {
        return Object.keys(votes[`${type} ${prePrepare?.digest ?? ''}`] ?? {}).length;
      }

      function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
        const { client, timestamp } = request;
        if (((state.sessions[client] as PbftReply | undefined)?.timestamp ?? 0) >= timestamp) return;
        const reply = ctx.sign({ type: 'reply' as const, view, timestamp, client, replica: ctx.id, result: ctx.execute(seq, request) });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function tellAll(type: 'prepare' | 'commit', { view, seq, digest }: PrePrepare, ctx: PbftContext): void {
        const message = ctx.sign({ type, view, seq, digest, replica: ctx.id });
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      /** Undefined for what is of no interest. */
      function placeOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Place | undefined {
        if (view !== state.view || seq <= state.low || seq > state.high) return undefined;
        return ((state.log as Record<string, Place>)[`v${view} n${seq}`] ??= { votes: {} });
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      // Own votes are not stored: they follow from what was accepted and prepared. Votes are counted by signer, whatever replica they
      // name, and of a replica's votes at one place the first one alone. Requests that find no number wait for one; the last result is sent again to whoever asks again.

      /** By digest, and by kind of vote, who has signed one: all of it belongs to one view and number. */
      interface Place {
        prePrepare?: PrePrepare;
        committing?: true;
        votes: Record<string, Record<NodeId, true>>;
      }

      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        const { client, timestamp } = message;
        if (message.signer !== client || !ctx.verify(message)) return;
        const last = state.sessions[client] as Signed<PbftReply> | undefined;
        if (last && last.timestamp > timestamp) return;
        if (last?.timestamp === timestamp) {
          ctx.send(client, last);
          return;
        }
        if (ctx.primaryOf(state.view) === ctx.id) assign(state, message, ctx);
      }

      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        const { request } = message;
        const isInOrder = ctx.verify(message) && message.signer === ctx.primaryOf(state.view) && ctx.verify(request) && request.signer === request.client && ctx.digest(request) === message.digest;
        if (!place || !isInOrder || place.prePrepare) return;
        place.prePrepare = message;
        tellAll('prepare', message, ctx);
        goOn(state, place, ctx);
      }

      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        // The primary has said what it has to say.
        if (message.signer !== ctx.primaryOf(message.view)) count(state, message, ctx);
      }

      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        count(state, message, ctx);
      }

      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        const { signer, timestamp, client, result } = message;
        if (client !== ctx.id || timestamp !== state.request?.timestamp || !ctx.peers.includes(signer) || !ctx.verify(message)) return undefined;
        // A replica's first word counts.
        state.replies[signer] ??= ctx.digest(result);
        const equal = Object.values(state.replies).filter((one) => one === ctx.digest(result));
        return equal.length > state.config.f ? { result } : undefined;
      }

      function assign(state: PbftState, request: Signed<PbftRequest>, ctx: PbftContext): void {
        const { view } = state;
        const digest = ctx.digest(request);
        const given = (state.own['given'] ??= {}) as Record<string, number>;
        if (given[digest] !== undefined) return;
        if (state.seq >= state.high) {
          (state.own['queue'] as Signed<PbftRequest>[] | undefined ?? (state.own['queue'] = [] as Signed<PbftRequest>[])).push(request);
          return;
        }
        given[digest] = ++state.seq;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request });
        const place = placeOf(state, prePrepare);
        if (place) place.prePrepare = prePrepare;
        for (const backup of ctx.peers) ctx.send(backup, prePrepare);
      }

      function count(state: PbftState, message: Signed<PbftPrepare | PbftCommit>, ctx: PbftContext): void {
        const place = placeOf(state, message);
        // What comes back of its own is counted already.
        if (!place || !ctx.peers.includes(message.signer) || !ctx.verify(message)) return;
        // Whoever has said something else before is faulty, and 2f + 1 others are not.
        if (Object.entries(place.votes).some(([said, by]) => said.startsWith(message.type) && message.signer in by)) return;
        const key = `${message.type} ${message.digest}`;
        (place.votes[key] ??= {})[message.signer] = true;
        goOn(state, place, ctx);
      }

      function goOn(state: PbftState, place: Place, ctx: PbftContext): void {
        const { prePrepare } = place;
        if (prePrepare && !place.committing && isPrepared(state, place, ctx)) {
          place.committing = true;
          tellAll('commit', prePrepare, ctx);
        }
        for (;;) {
          const next = placeOf(state, { view: state.view, seq: state.lastExecuted + 1 });
          if (!next?.prePrepare || !isCommitted(state, next)) return;
          state.lastExecuted += 1;
          execute(state, next.prePrepare, ctx);
        }
      }

      /** Others' prepares, and its own if it is a backup: 2f. */
      function isPrepared(state: PbftState, place: Place, ctx: PbftContext): boolean {
        const own = ctx.primaryOf(state.view) === ctx.id ? 0 : 1;
        return own + othersFor('prepare', place) >= state.config.quorum - 1;
      }

      /** Others' commits, and its own: 2f + 1. */
      function isCommitted(state: PbftState, place: Place): boolean {
        return place.committing === true && 1 + othersFor('commit', place) >= state.config.quorum;
      }

      function othersFor(type: 'prepare' | 'commit', { prePrepare, votes }: Place): number {
        return Object.keys(votes[`${type} ${prePrepare?.digest ?? ''}`] ?? {}).length;
      }

      function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
        const { client, timestamp } = request;
        if (((state.sessions[client] as PbftReply | undefined)?.timestamp ?? 0) >= timestamp) return;
        const reply = ctx.sign({ type: 'reply' as const, view, timestamp, client, replica: ctx.id, result: ctx.execute(seq, request) });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function tellAll(type: 'prepare' | 'commit', { view, seq, digest }: PrePrepare, ctx: PbftContext): void {
        const message = ctx.sign({ type, view, seq, digest, replica: ctx.id });
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      /** Undefined for what is of no interest. */
      function placeOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Place | undefined {
        if (view !== state.view || seq <= state.low || seq > state.high) return undefined;
        return ((state.log as Record<string, Place>)[`v${view} n${seq}`] ??= { votes: {} });
      }
solutions/task-17-pbft/accepted/primary-prepares.ts:
  - release: 0.1.0+de4fee02
    textDigest: 7a18bea0888da7c1e7d54be4ea9025c7382742d5
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        PbftClientState,
        PbftCommit,
        PbftContext,
        PbftPrepare,
        PbftReply,
        PbftRequest,
        PbftState,
        Plain,
        PrePrepare,
        Signed,
      } from '#harness';

      // The primary multicasts a prepare like everybody else, and 2f + 1 prepares of any replicas are needed. Every vote, its own too, lies in one record, by its signature.

      type Vote = Signed<PbftPrepare> | Signed<PbftCommit>;

      interface Log {
        prePrepares?: Signed<PrePrepare>[];
        votes?: Record<string, Vote>;
      }

      interface Session {
        readonly timestamp: number;
        readonly reply: Signed<PbftReply>;
      }

      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        if (!ctx.verify(message) || message.signer !== message.client) return;
        const session = state.sessions[message.client] as Session | undefined;
        if (session && session.timestamp >= message.timestamp) return;
        if (ctx.primaryOf(state.view) !== ctx.id) return;
        const digest = ctx.digest(message);
        const isKnown = prePrepares(state).some((one) => one.digest === digest);
        if (isKnown || state.seq + 1 > state.high) return;
        state.seq += 1;
        const prePrepare = ctx.sign({
          type: 'pre-prepare' as const,
          view: state.view,
          seq: state.seq,
          digest,
          request: message,
        });
        multicast(prePrepare, ctx);
        take(state, prePrepare, ctx);
      }

      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, request } = message;
        if (view !== state.view || seq <= state.low || seq > state.high) return;
        if (message.signer !== ctx.primaryOf(view) || !ctx.verify(message)) return;
        if (request.signer !== request.client || !ctx.verify(request) || ctx.digest(request) !== message.digest) return;
        if (prePrepares(state).some((one) => one.view === view && one.seq === seq)) return;
        take(state, message, ctx);
      }

      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        hear(state, message, ctx);
      }

      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        hear(state, message, ctx);
      }

      export function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): { readonly result: Plain } | undefined {
        if (!ctx.verify(message) || message.signer !== message.replica || !ctx.peers.includes(message.signer))
          return undefined;
        if (message.client !== ctx.id || message.timestamp !== state.request?.timestamp) return undefined;
        const results = state.replies as Record<NodeId, string>;
        results[message.replica] = ctx.digest(message.result);
        const equal = Object.values(results).filter((one) => one === ctx.digest(message.result)).length;
        return equal >= state.config.f + 1 ? { result: message.result } : undefined;
      }

      /** This replica vouches for a pre-prepare, whether it has made it or got it. */
      function take(state: PbftState, prePrepare: Signed<PrePrepare>, ctx: PbftContext): void {
        (state.log as Log).prePrepares = [...prePrepares(state), prePrepare];
        const { view, seq, digest } = prePrepare;
        vote(state, ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id }), ctx);
        goOn(state, ctx);
      }

      function vote(state: PbftState, own: Vote, ctx: PbftContext): void {
        multicast(own, ctx);
        keep(state, own);
      }

      function hear(state: PbftState, message: Vote, ctx: PbftContext): void {
        if (message.view !== state.view || message.seq <= state.low || message.seq > state.high) return;
        if (message.replica !== message.signer || !ctx.verify(message) || !replicas(ctx).includes(message.signer)) return;
        keep(state, message);
        goOn(state, ctx);
      }

      function keep(state: PbftState, message: Vote): void {
        const log = state.log as Log;
        (log.votes ??= {})[message.signature] = message;
      }

      /** Whatever has come about meanwhile: commits to send, and requests to execute. */
      function goOn(state: PbftState, ctx: PbftContext): void {
        for (const one of prePrepares(state)) {
          if (!isPrepared(state, one) || count(state, 'commit', one, ctx.id) > 0) continue;
          const { view, seq, digest } = one;
          vote(state, ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id }), ctx);
        }
        let next = committedAt(state, state.lastExecuted + 1);
        while (next) {
          execute(state, next, ctx);
          next = committedAt(state, state.lastExecuted + 1);
        }
      }

      function isPrepared(state: PbftState, prePrepare: PrePrepare): boolean {
        return count(state, 'prepare', prePrepare) >= state.config.quorum;
      }

      function committedAt(state: PbftState, seq: number): PrePrepare | undefined {
        return prePrepares(state).find(
          (one) =>
            one.view === state.view &&
            one.seq === seq &&
            isPrepared(state, one) &&
            count(state, 'commit', one) >= state.config.quorum,
        );
      }

      function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
        state.lastExecuted = seq;
        const { client, timestamp } = request;
        const session = state.sessions[client] as Session | undefined;
        if (session !== undefined && session.timestamp >= timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = { timestamp, reply } satisfies Session;
        ctx.send(client, reply);
      }

      /** How many replicas, or whether this one, have voted for just this. */
      function count(state: PbftState, type: Vote['type'], { view, seq, digest }: PrePrepare, by?: NodeId): number {
        const matching = votes(state).filter(
          (one) =>
            one.type === type &&
            one.view === view &&
            one.seq === seq &&
            one.digest === digest &&
            (by === undefined || one.signer === by),
        );
        return new Set(matching.map(({ signer }) => signer)).size;
      }

      function multicast(message: Signed<{ readonly type: string }>, ctx: PbftContext): void {
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      function replicas(ctx: PbftContext): readonly NodeId[] {
        return [ctx.id, ...ctx.peers];
      }

      function prePrepares(state: PbftState): readonly Signed<PrePrepare>[] {
        return (state.log as Log).prePrepares ?? [];
      }

      function votes(state: PbftState): readonly Vote[] {
        return Object.values((state.log as Log).votes ?? {});
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      // The primary multicasts a prepare like everybody else, and 2f + 1 prepares of any replicas are needed. Every vote, its own too, lies in one record, by its signature.

      type Vote = Signed<PbftPrepare> | Signed<PbftCommit>;

      interface Log {
        prePrepares?: Signed<PrePrepare>[];
        votes?: Record<string, Vote>;
      }

      interface Session {
        readonly timestamp: number;
        readonly reply: Signed<PbftReply>;
      }

      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        if (!ctx.verify(message) || message.signer !== message.client) return;
        const session = state.sessions[message.client] as Session | undefined;
        if (session && session.timestamp >= message.timestamp) return;
        if (ctx.primaryOf(state.view) !== ctx.id) return;
        const digest = ctx.digest(message);
        const isKnown = prePrepares(state).some((one) => one.digest === digest);
        if (isKnown || state.seq + 1 > state.high) return;
        state.seq += 1;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view: state.view, seq: state.seq, digest, request: message });
        multicast(prePrepare, ctx);
        take(state, prePrepare, ctx);
      }

      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, request } = message;
        if (view !== state.view || seq <= state.low || seq > state.high) return;
        if (message.signer !== ctx.primaryOf(view) || !ctx.verify(message)) return;
        if (request.signer !== request.client || !ctx.verify(request) || ctx.digest(request) !== message.digest) return;
        if (prePrepares(state).some((one) => one.view === view && one.seq === seq)) return;
        take(state, message, ctx);
      }

      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        hear(state, message, ctx);
      }

      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        hear(state, message, ctx);
      }

      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        if (!ctx.verify(message) || message.signer !== message.replica || !ctx.peers.includes(message.signer)) return undefined;
        if (message.client !== ctx.id || message.timestamp !== state.request?.timestamp) return undefined;
        const results = state.replies as Record<NodeId, string>;
        results[message.replica] = ctx.digest(message.result);
        const equal = Object.values(results).filter((one) => one === ctx.digest(message.result)).length;
        return equal >= state.config.f + 1 ? { result: message.result } : undefined;
      }

      /** This replica vouches for a pre-prepare, whether it has made it or got it. */
      function take(state: PbftState, prePrepare: Signed<PrePrepare>, ctx: PbftContext): void {
        (state.log as Log).prePrepares = [...prePrepares(state), prePrepare];
        const { view, seq, digest } = prePrepare;
        vote(state, ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id }), ctx);
        goOn(state, ctx);
      }

      function vote(state: PbftState, own: Vote, ctx: PbftContext): void {
        multicast(own, ctx);
        keep(state, own);
      }

      function hear(state: PbftState, message: Vote, ctx: PbftContext): void {
        if (message.view !== state.view || message.seq <= state.low || message.seq > state.high) return;
        if (message.replica !== message.signer || !ctx.verify(message) || !replicas(ctx).includes(message.signer)) return;
        keep(state, message);
        goOn(state, ctx);
      }

      function keep(state: PbftState, message: Vote): void {
        const log = state.log as Log;
        (log.votes ??= {})[message.signature] = message;
      }

      /** Whatever has come about meanwhile: commits to send, and requests to execute. */
      function goOn(state: PbftState, ctx: PbftContext): void {
        for (const one of prePrepares(state)) {
          if (!isPrepared(state, one) || count(state, 'commit', one, ctx.id) > 0) continue;
          const { view, seq, digest } = one;
          vote(state, ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id }), ctx);
        }
        let next = committedAt(state, state.lastExecuted + 1);
        while (next) {
          execute(state, next, ctx);
          next = committedAt(state, state.lastExecuted + 1);
        }
      }

      function isPrepared(state: PbftState, prePrepare: PrePrepare): boolean {
        return count(state, 'prepare', prePrepare) >= state.config.quorum;
      }

      function committedAt(state: PbftState, seq: number): PrePrepare | undefined {
        return prePrepares(state).find((one) => one.view === state.view && one.seq === seq && isPrepared(state, one) && count(state, 'commit', one) >= state.config.quorum);
      }

      function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
        state.lastExecuted = seq;
        const { client, timestamp } = request;
        const session = state.sessions[client] as Session | undefined;
        if (session !== undefined && session.timestamp >= timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = { timestamp, reply } satisfies Session;
        ctx.send(client, reply);
      }

      /** How many replicas, or whether this one, have voted for just this. */
      function count(state: PbftState, type: Vote['type'], { view, seq, digest }: PrePrepare, by?: NodeId): number {
        const matching = votes(state).filter((one) => one.type === type && one.view === view && one.seq === seq && one.digest === digest && (by === undefined || one.signer === by));
        return new Set(matching.map(({ signer }) => signer)).size;
      }

      function multicast(message: Signed<{ readonly type: string }>, ctx: PbftContext): void {
        for (const peer of ctx.peers) ctx.send(peer, message);
      }

      function replicas(ctx: PbftContext): readonly NodeId[] {
        return [ctx.id, ...ctx.peers];
      }

      function prePrepares(state: PbftState): readonly Signed<PrePrepare>[] {
        return (state.log as Log).prePrepares ?? [];
      }

      function votes(state: PbftState): readonly Vote[] {
        return Object.values((state.log as Log).votes ?? {});
      }
solutions/task-17-pbft/pbft.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 665768a3a9d77cb95a1db59486454cfa71121e18
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 17: PBFT.
      //
      // The primary gives each request a sequence number. The replicas confirm that number in two phases of signed votes,
      // prepares and commits, before they execute the request. Messages can overtake each other, so a replica checks each
      // message, records it in its slot, and then calls `advance`. Section numbers refer to Castro & Liskov 1999.
      //
      // Lesson steps: 1 onRequest; 2 onPrePrepare; 3 onPrepare, advance; 4 onCommit, executeInOrder, execute; 5 onReply.
      // onRequest has three optional additions (see "Details" in the lesson): it resends a stored reply, forwards a request
      // from a backup to the primary, and gives a retried request no second number.

      import type {
        NodeId,
        PbftClientState,
        PbftCommit,
        PbftContext,
        PbftPrepare,
        PbftReply,
        PbftRequest,
        PbftState,
        Plain,
        PrePrepare,
        Signed,
      } from '#harness';

      /** The replicas that have voted for each digest. */
      type Votes = Record<string, NodeId[]>;

      /** This replica's record of one sequence number in one view. */
      interface Slot {
        /** The first valid pre-prepare. */
        accepted: PrePrepare | null;
        /** Votes can arrive before the pre-prepare, so the slot keeps the votes for every digest. */
        prepares: Votes;
        commits: Votes;
        isPrepared: boolean;
      }

      /**
       * A client's request arrives, from the client or from another replica. The primary gives it the next sequence
       * number and multicasts a pre-prepare. If the request was executed before, a replica may send its reply again.
       * Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        // Without this check, a Byzantine replica could issue requests in a client's name (§4.1).
        if (!isSignedBy(message.client, message, ctx)) return;
        // An executed request needs no new number. The client may have missed the reply, so send it again (§4.1).
        const last = lastReply(state, message.client);
        if (last && message.timestamp <= last.timestamp) {
          if (message.timestamp === last.timestamp) ctx.send(message.client, last);
          return;
        }
        const { view, high } = state;
        const primary = ctx.primaryOf(view);
        // Only the primary assigns numbers. A backup forwards the request, in case the primary has missed it (§4.1).
        if (primary !== ctx.id) return ctx.send(primary, message);
        const digest = ctx.digest(message);
        // The backups would reject a number above the high watermark (§4.2). Also ignore a request that already has a number.
        if (state.seq >= high || hasSequenceNumber(state, digest)) return;
        state.seq++;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message });
        slotOf(state, prePrepare).accepted = prePrepare;
        for (const peer of ctx.peers) ctx.send(peer, prePrepare);
        // In a cluster of one replica, the primary alone is a quorum. No vote will arrive, so call `advance` here.
        if (ctx.peers.length === 0) advance(state, slotOf(state, prePrepare), ctx);
      }

      /**
       * A pre-prepare arrives. If everything in it is right, this backup accepts it and multicasts a prepare. You can only
       * rely on its shape: check the signatures, the view, the sequence number and the digest yourself. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, digest, request } = message;
        // Accept only the current view, and only numbers between the watermarks. Without the watermarks, a Byzantine primary
        // could use up all numbers by choosing a huge one (§4.2).
        if (!hasValidViewAndSeq(state, message)) return;
        // The primary must have signed the pre-prepare, or a Byzantine backup could fill the slot first (§4.2).
        if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;
        // The client must have signed the request, or a Byzantine primary could invent requests (§4.2).
        if (!isSignedBy(request.client, request, ctx)) return;
        // Votes carry only the digest. With a false digest, matching votes could stand for different requests (§4.2).
        if (digest !== ctx.digest(request)) return;
        const slot = slotOf(state, message);
        // If this backup voted for two requests in one slot, both requests could reach a quorum (§4.2).
        if (slot.accepted !== null) return;
        slot.accepted = message;
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        // A replica doesn't receive its own multicasts, so it records its own vote here.
        slot.prepares = withVote(slot.prepares, digest, ctx.id);
        for (const peer of ctx.peers) ctx.send(peer, prepare);
        advance(state, slot, ctx);
      }

      /**
       * A backup has accepted a pre-prepare, which may not have arrived here yet. With enough matching prepares this
       * replica multicasts a commit. §4.2.
       */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        // The message is only an unchecked claim: its sender might be Byzantine, or might not be a backup.
        const { view, digest, replica } = message;
        // A vote counts only in the current view, between the watermarks, and for the replica that signed it (§4.2).
        if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;
        // The pre-prepare is already the primary's vote. Counting its prepare too would shrink the quorum to 2f (§4.2).
        if (replica === ctx.primaryOf(view)) return;
        const slot = slotOf(state, message);
        slot.prepares = withVote(slot.prepares, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * Another replica has prepared a request. Once this replica has prepared it too, and has enough matching commits, it
       * executes the request as soon as its turn comes. §4.2.
       */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        // The message is only an unchecked claim: a Byzantine sender may not have prepared anything.
        const { digest, replica } = message;
        // The same checks as for a prepare, except that the primary's commit does count (§4.2).
        if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;
        const slot = slotOf(state, message);
        slot.commits = withVote(slot.commits, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * At the client, while `state.request` is under way: a replica sends its result. Returns `{result}` as soon as it is
       * certain that a correct replica has computed that result, and undefined before. §4.1.
       */
      export function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): { readonly result: Plain } | undefined {
        const { timestamp, client, replica, result } = message;
        // The named replica must have signed the reply, or one Byzantine replica could send all f + 1 replies (§4.1).
        if (!isSignedByReplica(message, ctx)) return undefined;
        // A reply to another client or to an earlier request carries the result of a different operation (§4.1).
        if (client !== ctx.id || timestamp !== state.request?.timestamp) return undefined;
        // Results can be objects, so compare their digests.
        const digest = ctx.digest(result);
        const replies = withVote(state.replies as Votes, digest, replica);
        state.replies = replies;
        // Up to f replicas may agree on a false result. Among f + 1 replicas, at least one is correct (§4.1).
        return votersFor(replies, digest).length >= state.config.f + 1 ? { result } : undefined;
      }

      /** Multicasts a commit if the slot has just become prepared, and then executes committed requests. */
      function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {
        // Early votes stay in the slot until the pre-prepare says which digest to count.
        if (slot.accepted === null) return;
        const { view, seq, digest } = slot.accepted;
        // The pre-prepare is the primary's vote, so prepares from 2f backups complete the quorum (§4.2).
        if (!slot.isPrepared && votersFor(slot.prepares, digest).length >= state.config.quorum - 1) {
          slot.isPrepared = true;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          slot.commits = withVote(slot.commits, digest, ctx.id);
          for (const peer of ctx.peers) ctx.send(peer, commit);
        }
        executeInOrder(state, ctx);
      }

      /** Executes the requests after `lastExecuted`, and stops at the first number that is not committed. */
      function executeInOrder(state: PbftState, ctx: PbftContext): void {
        for (;;) {
          const seq = state.lastExecuted + 1;
          const { accepted, commits, isPrepared } = slotOf(state, { view: state.view, seq });
          // A request is committed once this replica has prepared it and has 2f + 1 matching commits. With fewer commits,
          // the next primary might not learn about the request, and might give its number to another request (§4.2).
          if (accepted === null || !isPrepared || votersFor(commits, accepted.digest).length < state.config.quorum) return;
          state.lastExecuted = seq;
          execute(state, accepted.request, seq, ctx);
        }
      }

      /** Executes a committed request and replies to its client, unless the request is a duplicate or stale. */
      function execute(state: PbftState, request: Signed<PbftRequest>, seq: number, ctx: PbftContext): void {
        const { client, timestamp } = request;
        const last = lastReply(state, client);
        // A Byzantine primary can give one request two numbers. The request must still run only once (§4.1).
        if (last && timestamp <= last.timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      /** Returns the reply to the last request that this replica has executed for `client`. */
      function lastReply(state: PbftState, client: NodeId): Signed<PbftReply> | undefined {
        return state.sessions[client] as Signed<PbftReply> | undefined;
      }

      /** Whether this replica has accepted a pre-prepare for the request with this digest, in any slot. */
      function hasSequenceNumber(state: PbftState, digest: string): boolean {
        return Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.digest === digest);
      }

      /** Whether `node` signed the message. `ctx.verify` alone accepts a valid signature of any node. */
      function isSignedBy(node: NodeId, message: Signed<object>, ctx: PbftContext): boolean {
        return message.signer === node && ctx.verify(message);
      }

      /** Whether `message.replica` is a replica and signed the message. */
      function isSignedByReplica(message: Signed<{ readonly replica: NodeId }>, ctx: PbftContext): boolean {
        // Clients can sign too, but they have no vote. Unlike the lesson, also accept this replica's own vote if a peer sends
        // it back; withVote counts it only once.
        const isReplica = message.replica === ctx.id || ctx.peers.includes(message.replica);
        // Without the signature check, a Byzantine replica could vote under several names (§2, §4.2).
        return isReplica && isSignedBy(message.replica, message, ctx);
      }

      /** Whether a message is for the current view, and its sequence number is between the watermarks. */
      function hasValidViewAndSeq(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && seq > state.low && seq <= state.high;
      }

      /** Returns the slot for a view and a sequence number, and creates it on first use. */
      function slotOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Slot {
        const log = state.log as Record<string, Slot>;
        return (log[`${view}/${seq}`] ??= { accepted: null, prepares: {}, commits: {}, isPrepared: false });
      }

      /** Returns `votes` with the vote of `replica` for `digest` added. */
      function withVote(votes: Votes, digest: string, replica: NodeId): Votes {
        const voters = votersFor(votes, digest);
        // Count each replica once, or one replica could fill a quorum by repeating its vote (§4.2).
        if (voters.includes(replica)) return votes;
        // A Byzantine replica can send the digest '__proto__'. `votes[digest] = …` would then change the object's prototype,
        // but `{ [digest]: … }` creates an ordinary property.
        return { ...votes, [digest]: [...voters, replica] };
      }

      /** Returns the replicas that have voted for `digest`. */
      function votersFor(votes: Votes, digest: string): readonly NodeId[] {
        // A Byzantine replica can send any string as a digest, even the name of an inherited property such as 'constructor'.
        return Object.hasOwn(votes, digest) ? (votes[digest] as NodeId[]) : [];
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        PbftClientState,
        PbftCommit,
        PbftContext,
        PbftPrepare,
        PbftReply,
        PbftRequest,
        PbftState,
        Plain,
        PrePrepare,
        Signed,
      } from '#harness';

      /** What is known of one sequence number in one view. */
      interface Slot {
        /** The pre-prepare that was accepted: the first one. */
        accepted: PrePrepare | null;
        /** By digest, who has sent a matching prepare or commit: votes may come before the pre-prepare. */
        prepares: Record<string, NodeId[]>;
        commits: Record<string, NodeId[]>;
        isPrepared: boolean;
      }

      /**
       * A client's request arrives, from the client or from another replica. The primary gives it the next sequence
       * number and multicasts a pre-prepare. If the request was executed before, a replica may send its reply again.
       * Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        if (!isOf(message.client, message, ctx)) return;
        const last = lastReply(state, message.client);
        if (last && message.timestamp <= last.timestamp) {
          if (message.timestamp === last.timestamp) ctx.send(message.client, last);
          return;
        }
        const { view, high } = state;
        const primary = ctx.primaryOf(view);
        if (primary !== ctx.id) return ctx.send(primary, message);
        const digest = ctx.digest(message);
        if (
          state.seq >= high ||
          Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.digest === digest)
        )
          return;
        state.seq++;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message });
        slotOf(state, prePrepare).accepted = prePrepare;
        for (const peer of ctx.peers) ctx.send(peer, prePrepare);
        // A lone replica is its own quorum, and no vote will arrive.
        if (ctx.peers.length === 0) advance(state, slotOf(state, prePrepare), ctx);
      }

      /**
       * A pre-prepare arrives. If everything in it is right, this backup accepts it and multicasts a prepare. You can only
       * rely on its shape: check the signatures, the view, the sequence number and the digest yourself. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, digest, request } = message;
        if (!isCurrent(state, message) || !isOf(ctx.primaryOf(view), message, ctx)) return;
        if (!isOf(request.client, request, ctx) || digest !== ctx.digest(request)) return;
        const slot = slotOf(state, message);
        if (slot.accepted !== null) return;
        slot.accepted = message;
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        addTo(slot.prepares, digest, ctx.id);
        for (const peer of ctx.peers) ctx.send(peer, prepare);
        advance(state, slot, ctx);
      }

      /**
       * A backup has accepted a pre-prepare, which may not have arrived here yet. With enough matching prepares this
       * replica multicasts a commit. §4.2.
       */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        const { view, digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx) || replica === ctx.primaryOf(view)) return;
        const slot = slotOf(state, message);
        addTo(slot.prepares, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * Another replica has prepared a request. Once this replica has prepared it too, and has enough matching commits, it
       * executes the request as soon as its turn comes. §4.2.
       */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        const { digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx)) return;
        const slot = slotOf(state, message);
        addTo(slot.commits, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * At the client, while `state.request` is under way: a replica sends its result. Returns `{result}` as soon as it is
       * certain that a correct replica has computed that result, and undefined before. §4.1.
       */
      export function onReply(
        state: PbftClientState,
        message: Signed<PbftReply>,
        ctx: PbftContext,
      ): { readonly result: Plain } | undefined {
        const { timestamp, client, replica, result } = message;
        if (!isVote(message, ctx) || client !== ctx.id || timestamp !== state.request?.timestamp) return undefined;
        const replies = state.replies as Record<string, NodeId[]>;
        const equal = addTo(replies, ctx.digest(result), replica);
        return equal.length > state.config.f ? { result } : undefined;
      }

      /** What follows from what is there now. */
      function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {
        if (slot.accepted === null) return;
        const { view, seq, digest } = slot.accepted;
        // The pre-prepare is the primary's word, so one less is needed of the backups: 2f.
        if (!slot.isPrepared && votesFor(slot.prepares, digest) >= state.config.quorum - 1) {
          slot.isPrepared = true;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          addTo(slot.commits, digest, ctx.id);
          for (const peer of ctx.peers) ctx.send(peer, commit);
        }
        executeInOrder(state, ctx);
      }

      function executeInOrder(state: PbftState, ctx: PbftContext): void {
        for (;;) {
          const seq = state.lastExecuted + 1;
          const { accepted, commits, isPrepared } = slotOf(state, { view: state.view, seq });
          if (accepted === null || !isPrepared || votesFor(commits, accepted.digest) < state.config.quorum) return;
          state.lastExecuted = seq;
          execute(state, accepted.request, seq, ctx);
        }
      }

      /** A request that was executed under another number takes up this one, and nothing happens. */
      function execute(state: PbftState, request: Signed<PbftRequest>, seq: number, ctx: PbftContext): void {
        const { client, timestamp } = request;
        const last = lastReply(state, client);
        if (last && timestamp <= last.timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function lastReply(state: PbftState, client: NodeId): Signed<PbftReply> | undefined {
        return state.sessions[client] as Signed<PbftReply> | undefined;
      }

      function isOf(node: NodeId, message: Signed<object>, ctx: PbftContext): boolean {
        return message.signer === node && ctx.verify(message);
      }

      /** The replica that it names has signed it. */
      function isVote(message: Signed<{ readonly replica: NodeId }>, ctx: PbftContext): boolean {
        return (message.replica === ctx.id || ctx.peers.includes(message.replica)) && isOf(message.replica, message, ctx);
      }

      function isCurrent(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && seq > state.low && seq <= state.high;
      }

      function slotOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Slot {
        const log = state.log as Record<string, Slot>;
        return (log[`${view}/${seq}`] ??= { accepted: null, prepares: {}, commits: {}, isPrepared: false });
      }

      /** Each replica counts once. */
      function addTo(votes: Record<string, NodeId[]>, digest: string, replica: NodeId): readonly NodeId[] {
        // A liar may send the name of an inherited property, such as "constructor". No real digest looks like that.
        if (digest in Object.prototype) return [];
        const holders = (votes[digest] ??= []);
        if (!holders.includes(replica)) holders.push(replica);
        return holders;
      }

      function votesFor(votes: Record<string, NodeId[]>, digest: string): number {
        return votes[digest]?.length ?? 0;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      /** What is known of one sequence number in one view. */
      interface Slot {
        /** The pre-prepare that was accepted: the first one. */
        accepted: PrePrepare | null;
        /** By digest, who has sent a matching prepare or commit: votes may come before the pre-prepare. */
        prepares: Record<string, NodeId[]>;
        commits: Record<string, NodeId[]>;
        isPrepared: boolean;
      }

      /**
       * A client's request arrives, from the client or from another replica. The primary gives it the next sequence
       * number and multicasts a pre-prepare. If the request was executed before, a replica may send its reply again.
       * Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        if (!isOf(message.client, message, ctx)) return;
        const last = lastReply(state, message.client);
        if (last && message.timestamp <= last.timestamp) {
          if (message.timestamp === last.timestamp) ctx.send(message.client, last);
          return;
        }
        const { view, high } = state;
        const primary = ctx.primaryOf(view);
        if (primary !== ctx.id) return ctx.send(primary, message);
        const digest = ctx.digest(message);
        if (state.seq >= high || Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.digest === digest)) return;
        state.seq++;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message });
        slotOf(state, prePrepare).accepted = prePrepare;
        for (const peer of ctx.peers) ctx.send(peer, prePrepare);
      }

      /**
       * A pre-prepare arrives. If everything in it is right, this backup accepts it and multicasts a prepare. You can only
       * rely on its shape: check the signatures, the view, the sequence number and the digest yourself. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, digest, request } = message;
        if (!isCurrent(state, message) || !isOf(ctx.primaryOf(view), message, ctx)) return;
        if (!isOf(request.client, request, ctx) || digest !== ctx.digest(request)) return;
        const slot = slotOf(state, message);
        if (slot.accepted !== null) return;
        slot.accepted = message;
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        addTo(slot.prepares, digest, ctx.id);
        for (const peer of ctx.peers) ctx.send(peer, prepare);
        advance(state, slot, ctx);
      }

      /**
       * A backup has accepted a pre-prepare, which may not have arrived here yet. With enough matching prepares this
       * replica multicasts a commit. §4.2.
       */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        const { view, digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx) || replica === ctx.primaryOf(view)) return;
        const slot = slotOf(state, message);
        addTo(slot.prepares, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * Another replica has prepared a request. Once this replica has prepared it too, and has enough matching commits, it
       * executes the request as soon as its turn comes. §4.2.
       */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        const { digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx)) return;
        const slot = slotOf(state, message);
        addTo(slot.commits, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * At the client, while `state.request` is under way: a replica sends its result. Returns `{result}` as soon as it is
       * certain that a correct replica has computed that result, and undefined before. §4.1.
       */
      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        const { timestamp, client, replica, result } = message;
        if (!isVote(message, ctx) || client !== ctx.id || timestamp !== state.request?.timestamp) return undefined;
        const replies = state.replies as Record<string, NodeId[]>;
        const equal = addTo(replies, ctx.digest(result), replica);
        return equal.length > state.config.f ? { result } : undefined;
      }

      /** What follows from what is there now. */
      function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {
        if (slot.accepted === null) return;
        const { view, seq, digest } = slot.accepted;
        // The pre-prepare is the primary's word, so one less is needed of the backups: 2f.
        if (!slot.isPrepared && votesFor(slot.prepares, digest) >= state.config.quorum - 1) {
          slot.isPrepared = true;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          addTo(slot.commits, digest, ctx.id);
          for (const peer of ctx.peers) ctx.send(peer, commit);
        }
        executeInOrder(state, ctx);
      }

      function executeInOrder(state: PbftState, ctx: PbftContext): void {
        for (;;) {
          const seq = state.lastExecuted + 1;
          const { accepted, commits, isPrepared } = slotOf(state, { view: state.view, seq });
          if (accepted === null || !isPrepared || votesFor(commits, accepted.digest) < state.config.quorum) return;
          state.lastExecuted = seq;
          execute(state, accepted.request, seq, ctx);
        }
      }

      /** A request that was executed under another number takes up this one, and nothing happens. */
      function execute(state: PbftState, request: Signed<PbftRequest>, seq: number, ctx: PbftContext): void {
        const { client, timestamp } = request;
        const last = lastReply(state, client);
        if (last && timestamp <= last.timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function lastReply(state: PbftState, client: NodeId): Signed<PbftReply> | undefined {
        return state.sessions[client] as Signed<PbftReply> | undefined;
      }

      function isOf(node: NodeId, message: Signed<object>, ctx: PbftContext): boolean {
        return message.signer === node && ctx.verify(message);
      }

      /** The replica that it names has signed it. */
      function isVote(message: Signed<{ readonly replica: NodeId }>, ctx: PbftContext): boolean {
        return (message.replica === ctx.id || ctx.peers.includes(message.replica)) && isOf(message.replica, message, ctx);
      }

      function isCurrent(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && seq > state.low && seq <= state.high;
      }

      function slotOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Slot {
        const log = state.log as Record<string, Slot>;
        return (log[`${view}/${seq}`] ??= { accepted: null, prepares: {}, commits: {}, isPrepared: false });
      }

      /** Each replica counts once. */
      function addTo(votes: Record<string, NodeId[]>, digest: string, replica: NodeId): readonly NodeId[] {
        const holders = (votes[digest] ??= []);
        if (!holders.includes(replica)) holders.push(replica);
        return holders;
      }

      function votesFor(votes: Record<string, NodeId[]>, digest: string): number {
        return votes[digest]?.length ?? 0;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, PbftClientState, PbftCommit, PbftContext, PbftPrepare, PbftReply, PbftRequest, PbftState, Plain, PrePrepare, Signed } from '#harness';

      /** What is known of one sequence number in one view. */
      interface Slot {
        /** The pre-prepare that was accepted: the first one. */
        accepted: PrePrepare | null;
        /** By digest, who has sent a matching prepare or commit: votes may come before the pre-prepare. */
        prepares: Record<string, NodeId[]>;
        commits: Record<string, NodeId[]>;
        isPrepared: boolean;
      }

      /**
       * A client's request, from itself or passed on by another replica. The primary gives it the next sequence number and
       * multicasts a pre-prepare; one that was executed before may be answered as it was then. Castro & Liskov 1999, §4.1, §4.2.
       */
      export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
        if (!isOf(message.client, message, ctx)) return;
        const last = lastReply(state, message.client);
        if (last && message.timestamp <= last.timestamp) {
          if (message.timestamp === last.timestamp) ctx.send(message.client, last);
          return;
        }
        const { view, high } = state;
        const primary = ctx.primaryOf(view);
        if (primary !== ctx.id) return ctx.send(primary, message);
        const digest = ctx.digest(message);
        if (state.seq >= high || Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.digest === digest)) return;
        state.seq++;
        const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message });
        slotOf(state, prePrepare).accepted = prePrepare;
        for (const peer of ctx.peers) ctx.send(peer, prePrepare);
      }

      /**
       * The primary has given a request a sequence number. If all is in order, this backup accepts it and multicasts a prepare. Nothing
       * is known of the message but its shape: who signed what, its view, number and digest are to be looked at. §4.2.
       */
      export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
        const { view, seq, digest, request } = message;
        if (!isCurrent(state, message) || !isOf(ctx.primaryOf(view), message, ctx)) return;
        if (!isOf(request.client, request, ctx) || digest !== ctx.digest(request)) return;
        const slot = slotOf(state, message);
        if (slot.accepted !== null) return;
        slot.accepted = message;
        const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
        addTo(slot.prepares, digest, ctx.id);
        for (const peer of ctx.peers) ctx.send(peer, prepare);
        advance(state, slot, ctx);
      }

      /** A backup has accepted a pre-prepare, which may not have come here yet. With enough of them this replica multicasts a commit. §4.2. */
      export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
        const { view, digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx) || replica === ctx.primaryOf(view)) return;
        const slot = slotOf(state, message);
        addTo(slot.prepares, digest, replica);
        advance(state, slot, ctx);
      }

      /** A replica has a prepared certificate. With enough of them, and one's own, the request is executed as soon as its turn comes. §4.2. */
      export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
        const { digest, replica } = message;
        if (!isCurrent(state, message) || !isVote(message, ctx)) return;
        const slot = slotOf(state, message);
        addTo(slot.commits, digest, replica);
        advance(state, slot, ctx);
      }

      /**
       * At the client, while `state.request` is under way: a replica says what it came to. The result, as {result}, as soon as it is
       * certain that a correct replica has computed it; undefined before. §4.1.
       */
      export function onReply(state: PbftClientState, message: Signed<PbftReply>, ctx: PbftContext): { readonly result: Plain } | undefined {
        const { timestamp, client, replica, result } = message;
        if (!isVote(message, ctx) || client !== ctx.id || timestamp !== state.request?.timestamp) return undefined;
        const replies = state.replies as Record<string, NodeId[]>;
        const equal = addTo(replies, ctx.digest(result), replica);
        return equal.length > state.config.f ? { result } : undefined;
      }

      /** What follows from what is there now. */
      function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {
        if (slot.accepted === null) return;
        const { view, seq, digest } = slot.accepted;
        // The pre-prepare is the primary's word, so one less is needed of the backups: 2f.
        if (!slot.isPrepared && votesFor(slot.prepares, digest) >= state.config.quorum - 1) {
          slot.isPrepared = true;
          const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
          addTo(slot.commits, digest, ctx.id);
          for (const peer of ctx.peers) ctx.send(peer, commit);
        }
        executeInOrder(state, ctx);
      }

      function executeInOrder(state: PbftState, ctx: PbftContext): void {
        for (;;) {
          const seq = state.lastExecuted + 1;
          const { accepted, commits, isPrepared } = slotOf(state, { view: state.view, seq });
          if (accepted === null || !isPrepared || votesFor(commits, accepted.digest) < state.config.quorum) return;
          state.lastExecuted = seq;
          execute(state, accepted.request, seq, ctx);
        }
      }

      /** A request that was executed under another number takes up this one, and nothing happens. */
      function execute(state: PbftState, request: Signed<PbftRequest>, seq: number, ctx: PbftContext): void {
        const { client, timestamp } = request;
        const last = lastReply(state, client);
        if (last && timestamp <= last.timestamp) return;
        const result = ctx.execute(seq, request);
        const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
        state.sessions[client] = reply;
        ctx.send(client, reply);
      }

      function lastReply(state: PbftState, client: NodeId): Signed<PbftReply> | undefined {
        return state.sessions[client] as Signed<PbftReply> | undefined;
      }

      function isOf(node: NodeId, message: Signed<object>, ctx: PbftContext): boolean {
        return message.signer === node && ctx.verify(message);
      }

      /** The replica that it names has signed it. */
      function isVote(message: Signed<{ readonly replica: NodeId }>, ctx: PbftContext): boolean {
        return (message.replica === ctx.id || ctx.peers.includes(message.replica)) && isOf(message.replica, message, ctx);
      }

      function isCurrent(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
        return view === state.view && seq > state.low && seq <= state.high;
      }

      function slotOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Slot {
        const log = state.log as Record<string, Slot>;
        return (log[`${view}/${seq}`] ??= { accepted: null, prepares: {}, commits: {}, isPrepared: false });
      }

      /** Each replica counts once. */
      function addTo(votes: Record<string, NodeId[]>, digest: string, replica: NodeId): readonly NodeId[] {
        const holders = (votes[digest] ??= []);
        if (!holders.includes(replica)) holders.push(replica);
        return holders;
      }

      function votesFor(votes: Record<string, NodeId[]>, digest: string): number {
        return votes[digest]?.length ?? 0;
      }
solutions/task-17-pbft/real-bugs/phase-ladder.ts:
  - release: 1.0.0
    textDigest: 2ecc1e8b17de6c63f5130093528357d125d5f703
