solutions/task-10-linearizable-kv/accepted/event-client.ts:
  - release: 0.1.0+de4fee02
    textDigest: 32714cf233a4f3dd7a04607f6b2cb80c0dc5732b
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        type Answer,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type RequestId,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      export async function onRequest(
        _state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<undefined> {
        await ctx.propose(request, commandOf(request));
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: 11,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client: no promise, but a note of what is under way.

      const attemptMs = 200;
      const pauseMs = 20;
      const attemptsMax = 15;

      /** Attempts are told apart: an answer may come twice, or when the next attempt has been made. */
      type Attempt = KvRequest & { readonly attempt: number };

      interface UnderWay {
        readonly request: KvRequest;
        readonly caller: RequestId;
        attempt: number;
        mayTakeEffect: boolean;
      }

      export function perform(state: ClientState, operation: KvOperation, ctx: Context): undefined {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        state.own['underWay'] = {
          request,
          caller: ctx.request as RequestId,
          attempt: 0,
          mayTakeEffect: false,
        } satisfies UnderWay;
        tryNext(state, ctx);
      }

      function tryNext(state: ClientState, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay;
        if (underWay.attempt === attemptsMax)
          return finish(state, underWay.mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 }, ctx);
        const server = state.leaderId ?? (ctx.peers[Math.floor(ctx.random() * ctx.peers.length)] as NodeId);
        const attempt: Attempt = { ...underWay.request, attempt: ++underWay.attempt };
        ctx.send(server, attempt);
        ctx.setTimer('attempt', attemptMs);
      }

      export function onReply(state: ClientState, { from, request, reply }: Answer<KvRequest, KvReply>, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay | null;
        if (!underWay || request.seq !== underWay.request.seq) return;
        if (reply.type !== 'error' || reply.code === 20 || reply.code === 22) {
          state.leaderId = from;
          return finish(state, { type: 'ok', result: reply }, ctx);
        }
        // Whether an earlier attempt was refused is no news: it is in doubt already, or it was refused before.
        if ((request as Attempt).attempt !== underWay.attempt) return;
        if (reply.code !== 11) underWay.mayTakeEffect = true;
        state.leaderId = reply.leaderId ?? null;
        ctx.cancelTimer('attempt');
        ctx.setTimer('pause', pauseMs);
      }

      export function onTimer(state: ClientState, name: string, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay | null;
        if (!underWay) return;
        if (name === 'attempt') {
          underWay.mayTakeEffect = true;
          state.leaderId = null;
        }
        tryNext(state, ctx);
      }

      function finish(state: ClientState, outcome: KvOutcome, ctx: Context): void {
        const { caller } = state.own['underWay'] as UnderWay;
        state.own['underWay'] = null;
        ctx.cancelTimer('attempt');
        ctx.cancelTimer('pause');
        ctx.reply(outcome, caller);
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        type Answer,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type RequestId,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      export async function onRequest(_state: RaftState, request: KvRequest, ctx: StoreContext, _parts: WholeParts): Promise<undefined> {
        await ctx.propose(request, commandOf(request));
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client: no promise, but a note of what is under way.

      const attemptMs = 200;
      const pauseMs = 20;
      const attemptsMax = 15;

      /** Attempts are told apart: an answer may come twice, or when the next attempt has been made. */
      type Attempt = KvRequest & { readonly attempt: number };

      interface UnderWay {
        readonly request: KvRequest;
        readonly caller: RequestId;
        attempt: number;
        mayTakeEffect: boolean;
      }

      export function perform(state: ClientState, operation: KvOperation, ctx: Context): undefined {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        state.own['underWay'] = { request, caller: ctx.request as RequestId, attempt: 0, mayTakeEffect: false } satisfies UnderWay;
        tryNext(state, ctx);
      }

      function tryNext(state: ClientState, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay;
        if (underWay.attempt === attemptsMax) return finish(state, underWay.mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 }, ctx);
        const server = state.leaderId ?? (ctx.peers[Math.floor(ctx.random() * ctx.peers.length)] as NodeId);
        const attempt: Attempt = { ...underWay.request, attempt: ++underWay.attempt };
        ctx.send(server, attempt);
        ctx.setTimer('attempt', attemptMs);
      }

      export function onReply(state: ClientState, { from, request, reply }: Answer<KvRequest, KvReply>, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay | null;
        if (!underWay || request.seq !== underWay.request.seq) return;
        if (reply.type !== 'error' || reply.code === 20 || reply.code === 22) {
          state.leaderId = from;
          return finish(state, { type: 'ok', result: reply }, ctx);
        }
        // Whether an earlier attempt was refused is no news: it is in doubt already, or it was refused before.
        if ((request as Attempt).attempt !== underWay.attempt) return;
        if (reply.code !== 11) underWay.mayTakeEffect = true;
        state.leaderId = reply.leaderId ?? null;
        ctx.cancelTimer('attempt');
        ctx.setTimer('pause', pauseMs);
      }

      export function onTimer(state: ClientState, name: string, ctx: Context): void {
        const underWay = state.own['underWay'] as UnderWay | null;
        if (!underWay) return;
        if (name === 'attempt') {
          underWay.mayTakeEffect = true;
          state.leaderId = null;
        }
        tryNext(state, ctx);
      }

      function finish(state: ClientState, outcome: KvOutcome, ctx: Context): void {
        const { caller } = state.own['underWay'] as UnderWay;
        state.own['underWay'] = null;
        ctx.cancelTimer('attempt');
        ctx.cancelTimer('pause');
        ctx.reply(outcome, caller);
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
solutions/task-10-linearizable-kv/accepted/follower-reads.ts:
  - release: 1.4.0
    textDigest: 049c75aca695706116168f8ac52b28350a3a3a82
solutions/task-10-linearizable-kv/accepted/forwarding.ts:
  - release: 0.1.0+de4fee02
    textDigest: 24f0c0873a8107c01c23e7d02426cc4f95faacfd
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // At the server: whoever is asked sees to it that the leader hears of it.

      /** So long a server waits for the leader's answer to what it has handed on. */
      const forwardMs = 300;

      /** A request that has come by way of another server; it goes no further. */
      type Forwarded = KvRequest & { readonly isForwarded?: true };

      export async function onRequest(
        state: RaftState,
        request: Forwarded,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<KvReply | undefined> {
        const { leaderId } = state;
        if (state.role !== 'leader' && leaderId !== null && leaderId !== ctx.id && request.isForwarded !== true)
          return forward(request, leaderId, ctx);
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      /** Between servers a message may come twice: the first copy is refused, perhaps, and the second one isn't. So nothing but a result is certain. */
      async function forward(request: KvRequest, leaderId: NodeId, ctx: StoreContext): Promise<KvReply> {
        const handedOn: Forwarded = { ...request, isForwarded: true };
        const reply = await answerOf(ctx.rpc(leaderId, handedOn, forwardMs));
        return reply !== undefined && isResult(reply)
          ? reply
          : { type: 'error', code: 0, text: `${leaderId} was asked and gave no result` };
      }

      async function answerOf(reply: Promise<unknown>): Promise<KvReply | undefined> {
        try {
          return (await reply) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: 11,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client: it keeps to one server for as long as that gives results.

      const attemptMs = 500;
      const pauseMs = 25;
      const attemptsMax = 10;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let isOpen = false;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const place = (state.own['place'] as number | undefined) ?? 0;
          const reply = await answerOf(ctx.rpc(ctx.peers[place % ctx.peers.length] as NodeId, request, attemptMs));
          if (reply !== undefined && isResult(reply)) return { type: 'ok', result: reply };
          const isRefused = reply?.type === 'error' && reply.code === 11;
          isOpen ||= !isRefused;
          state.own['place'] = place + 1;
          await ctx.after(pauseMs);
        }
        return isOpen ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // At the server: whoever is asked sees to it that the leader hears of it.

      /** So long a server waits for the leader's answer to what it has handed on. */
      const forwardMs = 300;

      /** A request that has come by way of another server; it goes no further. */
      type Forwarded = KvRequest & { readonly isForwarded?: true };

      export async function onRequest(state: RaftState, request: Forwarded, ctx: StoreContext, _parts: WholeParts): Promise<KvReply | undefined> {
        const { leaderId } = state;
        if (state.role !== 'leader' && leaderId !== null && leaderId !== ctx.id && request.isForwarded !== true) return forward(request, leaderId, ctx);
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      /** Between servers a message may come twice: the first copy is refused, perhaps, and the second one isn't. So nothing but a result is certain. */
      async function forward(request: KvRequest, leaderId: NodeId, ctx: StoreContext): Promise<KvReply> {
        const handedOn: Forwarded = { ...request, isForwarded: true };
        const reply = await answerOf(ctx.rpc(leaderId, handedOn, forwardMs));
        return reply !== undefined && isResult(reply) ? reply : { type: 'error', code: 0, text: `${leaderId} was asked and gave no result` };
      }

      async function answerOf(reply: Promise<unknown>): Promise<KvReply | undefined> {
        try {
          return (await reply) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client: it keeps to one server for as long as that gives results.

      const attemptMs = 500;
      const pauseMs = 25;
      const attemptsMax = 10;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let isOpen = false;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const place = (state.own['place'] as number | undefined) ?? 0;
          const reply = await answerOf(ctx.rpc(ctx.peers[place % ctx.peers.length] as NodeId, request, attemptMs));
          if (reply !== undefined && isResult(reply)) return { type: 'ok', result: reply };
          const isRefused = reply?.type === 'error' && reply.code === 11;
          isOpen ||= !isRefused;
          state.own['place'] = place + 1;
          await ctx.after(pauseMs);
        }
        return isOpen ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
solutions/task-10-linearizable-kv/accepted/lease-reads.ts:
  - release: 0.1.0+de4fee02
    textDigest: 40e406e0d87789dbc7f221fc2f1fa99509ea97b4
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        clockDriftMax,
        nextMessageFor,
        raftTiming,
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Milliseconds,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type ReplicationAnswer,
        type RequestVote,
        type StoreContext,
        type Term,
        type WholeParts,
      } from '#harness';

      // At the server: a leader that was followed a moment ago serves reads by itself (thesis §6.4.1).

      /** Patience with one peer in a round. */
      const roundMs = 150;

      /** So long nobody else is elected once a majority has heard this leader, on the slowest leader's clock against the fastest voter's. */
      const leaseMs = Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax);

      /** Until when, on this server's clock, nobody else can lead. */
      interface Lease {
        readonly term: Term;
        readonly untilMs: Milliseconds;
      }

      export async function onRequest(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<KvReply | undefined> {
        if (request.type === 'read' && parts.noop?.canServeRead(state, ctx) === true)
          return readAt(state, request, ctx, parts);
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      async function readAt(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<KvReply> {
        const index = state.commitIndex;
        if (!holdsLease(state, ctx) && !(await renewLease(state, ctx, parts)))
          return { type: 'error', code: 11, text: 'no majority follows' };
        while (state.lastApplied < index) await ctx.after(2);
        return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
      }

      function holdsLease(state: RaftState, ctx: StoreContext): boolean {
        const lease = state.own['lease'] as Lease | undefined;
        return state.role === 'leader' && lease?.term === state.currentTerm && ctx.now() < lease.untilMs;
      }

      async function renewLease(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        // From the moment of sending: those who answer have heard of this leader after it.
        const fromMs = ctx.now();
        if (!(await isFollowed(state, ctx, parts))) return false;
        state.own['lease'] = { term, untilMs: fromMs + leaseMs } satisfies Lease;
        return true;
      }

      /** Who has just heard of a leader, or doesn't know whether it has, lets nobody else be elected. Thesis §4.2.3. */
      export function admitsVote(state: RaftState, _message: RequestVote, ctx: StoreContext): boolean {
        return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
      }

      /** Whether a majority, this server included, answers messages that are sent now as those of its leader. */
      function isFollowed(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let open = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void follows(state, peer, term, ctx, parts).then((isFollower) => {
              open--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (open === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` answers in this term. What else its answer says is part 6's affair. */
      async function follows(
        state: RaftState,
        peer: NodeId,
        term: Term,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, roundMs);
          await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          return reply.term === term && state.currentTerm === term && state.role === 'leader';
        } catch (error) {
          if (error instanceof RpcTimeout) return false;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: 11,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        clockDriftMax,
        nextMessageFor,
        raftTiming,
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type Milliseconds,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type ReplicationAnswer,
        type RequestVote,
        type StoreContext,
        type Term,
        type WholeParts,
      } from '#harness';

      // At the server: a leader that was followed a moment ago serves reads by itself (thesis §6.4.1).

      /** Patience with one peer in a round. */
      const roundMs = 150;

      /** So long nobody else is elected once a majority has heard this leader, on the slowest leader's clock against the fastest voter's. */
      const leaseMs = Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax);

      /** Until when, on this server's clock, nobody else can lead. */
      interface Lease {
        readonly term: Term;
        readonly untilMs: Milliseconds;
      }

      export async function onRequest(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<KvReply | undefined> {
        if (request.type === 'read' && parts.noop?.canServeRead(state, ctx) === true) return readAt(state, request, ctx, parts);
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      async function readAt(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<KvReply> {
        const index = state.commitIndex;
        if (!holdsLease(state, ctx) && !(await renewLease(state, ctx, parts))) return { type: 'error', code: 11, text: 'no majority follows' };
        while (state.lastApplied < index) await ctx.after(2);
        return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
      }

      function holdsLease(state: RaftState, ctx: StoreContext): boolean {
        const lease = state.own['lease'] as Lease | undefined;
        return state.role === 'leader' && lease?.term === state.currentTerm && ctx.now() < lease.untilMs;
      }

      async function renewLease(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        // From the moment of sending: those who answer have heard of this leader after it.
        const fromMs = ctx.now();
        if (!(await isFollowed(state, ctx, parts))) return false;
        state.own['lease'] = { term, untilMs: fromMs + leaseMs } satisfies Lease;
        return true;
      }

      /** Who has just heard of a leader, or doesn't know whether it has, lets nobody else be elected. Thesis §4.2.3. */
      export function admitsVote(state: RaftState, _message: RequestVote, ctx: StoreContext): boolean {
        return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
      }

      /** Whether a majority, this server included, answers messages that are sent now as those of its leader. */
      function isFollowed(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let open = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void follows(state, peer, term, ctx, parts).then((isFollower) => {
              open--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (open === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` answers in this term. What else its answer says is part 6's affair. */
      async function follows(state: RaftState, peer: NodeId, term: Term, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, roundMs);
          await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          return reply.term === term && state.currentTerm === term && state.role === 'leader';
        } catch (error) {
          if (error instanceof RpcTimeout) return false;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
solutions/task-10-linearizable-kv/accepted/never-fails.ts:
  - release: 0.1.0+de4fee02
    textDigest: c502559216720c291a01c850230b7304abb904b9
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // A client that calls nothing failed: an operation has a result, or nobody knows.

      export async function onRequest(
        _state: RaftState,
        { clientId, seq, ...operation }: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<undefined> {
        await ctx.propose({ clientId, seq, ...operation }, { ...inTheLog(operation), clientId, seq });
      }

      function inTheLog(operation: KvOperation): Command {
        const { type, key } = operation;
        if (type === 'read') return { op: 'get', key };
        return type === 'write'
          ? { op: 'put', key, value: operation.value }
          : { op: 'cas', key, expected: operation.from, value: operation.to };
      }

      /** Errors of this store's own: from 1000 on nothing is definite. */
      const NOT_HERE = 1001;
      const NOBODY_KNOWS = 1002;

      export function toReply({ type }: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) {
          if (type === 'read')
            return outcome.value === null ? { type: 'error', code: 20 } : { type: 'read_ok', value: outcome.value };
          return { type: `${type}_ok` };
        }
        if ('leaderId' in outcome) return { type: 'error', code: NOT_HERE, leaderId: outcome.leaderId };
        if (outcome.error === 'unknown' || type !== 'cas') return { type: 'error', code: NOBODY_KNOWS };
        return { type: 'error', code: 22 };
      }

      /** So long one operation may take. */
      const patienceMs = 2500;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        state.seq += 1;
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
        const untilMs = ctx.now() + patienceMs;
        // All servers in turn, beginning anywhere.
        for (let place = Math.floor(ctx.random() * ctx.peers.length); ctx.now() < untilMs; place++) {
          const reply = await ctx.rpc(ctx.peers[place % ctx.peers.length] as NodeId, request, 180).catch(unlessTimeout);
          const result = reply as KvReply | undefined;
          if (result && (result.type !== 'error' || result.code < 1000)) return { type: 'ok', result };
          await ctx.after(10);
        }
        return { type: 'info' };
      }

      function unlessTimeout(error: unknown): undefined {
        if (!(error instanceof RpcTimeout)) throw error;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        const isMissing = value === undefined;
        if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
        if (isMissing) return { value, result: { type: 'error', code: 20, text: 'nothing there' } };
        if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
        return textOf(value) === textOf(operation.from)
          ? { value: operation.to, result: { type: 'cas_ok' } }
          : { value, result: { type: 'error', code: 22 } };
      }

      /** JSON with the fields of objects in order. */
      function textOf(value: Plain): string {
        if (typeof value !== 'object' || value === null) return JSON.stringify(value);
        if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(textOf).join()}]`;
        const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(
          ([name, item]) => `${JSON.stringify(name)}:${textOf(item)}`,
        );
        return `{${fields.sort().join()}}`;
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      // A client that calls nothing failed: an operation has a result, or nobody knows.

      export async function onRequest(_state: RaftState, { clientId, seq, ...operation }: KvRequest, ctx: StoreContext, _parts: WholeParts): Promise<undefined> {
        await ctx.propose({ clientId, seq, ...operation }, { ...inTheLog(operation), clientId, seq });
      }

      function inTheLog(operation: KvOperation): Command {
        const { type, key } = operation;
        if (type === 'read') return { op: 'get', key };
        return type === 'write' ? { op: 'put', key, value: operation.value } : { op: 'cas', key, expected: operation.from, value: operation.to };
      }

      /** Errors of this store's own: from 1000 on nothing is definite. */
      const NOT_HERE = 1001;
      const NOBODY_KNOWS = 1002;

      export function toReply({ type }: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) {
          if (type === 'read') return outcome.value === null ? { type: 'error', code: 20 } : { type: 'read_ok', value: outcome.value };
          return { type: `${type}_ok` };
        }
        if ('leaderId' in outcome) return { type: 'error', code: NOT_HERE, leaderId: outcome.leaderId };
        if (outcome.error === 'unknown' || type !== 'cas') return { type: 'error', code: NOBODY_KNOWS };
        return { type: 'error', code: 22 };
      }

      /** So long one operation may take. */
      const patienceMs = 2500;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        state.seq += 1;
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
        const untilMs = ctx.now() + patienceMs;
        // All servers in turn, beginning anywhere.
        for (let place = Math.floor(ctx.random() * ctx.peers.length); ctx.now() < untilMs; place++) {
          const reply = await ctx.rpc(ctx.peers[place % ctx.peers.length] as NodeId, request, 180).catch(unlessTimeout);
          const result = reply as KvReply | undefined;
          if (result && (result.type !== 'error' || result.code < 1000)) return { type: 'ok', result };
          await ctx.after(10);
        }
        return { type: 'info' };
      }

      function unlessTimeout(error: unknown): undefined {
        if (!(error instanceof RpcTimeout)) throw error;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        const isMissing = value === undefined;
        if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
        if (isMissing) return { value, result: { type: 'error', code: 20, text: 'nothing there' } };
        if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
        return textOf(value) === textOf(operation.from) ? { value: operation.to, result: { type: 'cas_ok' } } : { value, result: { type: 'error', code: 22 } };
      }

      /** JSON with the fields of objects in order. */
      function textOf(value: Plain): string {
        if (typeof value !== 'object' || value === null) return JSON.stringify(value);
        if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(textOf).join()}]`;
        const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(([name, item]) => `${JSON.stringify(name)}:${textOf(item)}`);
        return `{${fields.sort().join()}}`;
      }
solutions/task-10-linearizable-kv/accepted/read-index.ts:
  - release: 0.1.0+de4fee02
    textDigest: 34b5b81e9cc3722e5b8b5cdc9c2d50f54cd836e9
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        nextMessageFor,
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type Index,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type ReplicationAnswer,
        type RequestId,
        type StoreContext,
        type Term,
        type WholeParts,
      } from '#harness';

      // At the server: writes go through the log; reads that come together share a round of messages (thesis §6.4).

      /** Patience with one peer in a round. */
      const roundMs = 150;

      /** A read that waits for a round to begin and end: whoever is followed then has led when the read came. */
      interface WaitingRead {
        readonly request: KvRequest;
        readonly caller: RequestId;
        readonly index: Index;
        readonly round: number;
      }

      /** Rounds are counted, so that it is plain which one a read needs. */
      interface Rounds {
        begun: number;
        isUnderWay: boolean;
        reads: readonly WaitingRead[];
      }

      function roundsOf({ own }: RaftState): Rounds {
        return (own['rounds'] ??= { begun: 0, isUnderWay: false, reads: [] } satisfies Rounds) as Rounds;
      }

      export async function onRequest(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<undefined> {
        const caller = ctx.request;
        if (request.type !== 'read' || caller === undefined || parts.noop?.canServeRead(state, ctx) !== true) {
          await ctx.propose(request, commandOf(request));
          return;
        }
        const rounds = roundsOf(state);
        // One that is under way may have been answered before this read was here.
        const round = rounds.begun + 1;
        rounds.reads = [...rounds.reads, { request, caller, index: state.commitIndex, round }];
        if (!rounds.isUnderWay) void holdRound(state, ctx, parts);
      }

      async function holdRound(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<void> {
        const rounds = roundsOf(state);
        rounds.isUnderWay = true;
        const round = ++rounds.begun;
        const isConfirmed = await isFollowed(state, ctx, parts);
        rounds.isUnderWay = false;
        const due = rounds.reads.filter((read) => read.round <= round);
        rounds.reads = rounds.reads.filter((read) => read.round > round);
        if (rounds.reads.length > 0) void holdRound(state, ctx, parts);
        for (const read of due) void answer(state, read, isConfirmed, ctx);
      }

      async function answer(
        state: RaftState,
        { request, caller, index }: WaitingRead,
        isConfirmed: boolean,
        ctx: StoreContext,
      ): Promise<void> {
        // A read that was not carried out has no effect, and so it has failed for certain.
        if (!isConfirmed)
          return ctx.reply({ type: 'error', code: 11, text: 'no majority follows' } satisfies KvReply, caller);
        while (state.lastApplied < index) await ctx.after(2);
        ctx.reply(toReply(request, ctx.query(state, { op: 'get', key: request.key })), caller);
      }

      /** Whether a majority, this server included, answers messages that are sent now as those of its leader. */
      function isFollowed(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        // It may have been deposed during the round before, and must not send entries in another leader's term.
        if (state.role !== 'leader') return Promise.resolve(false);
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let open = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void follows(state, peer, term, ctx, parts).then((isFollower) => {
              open--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (open === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` answers in this term. What else its answer says is part 6's affair. */
      async function follows(
        state: RaftState,
        peer: NodeId,
        term: Term,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, roundMs);
          await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          return reply.term === term && state.currentTerm === term && state.role === 'leader';
        } catch (error) {
          if (error instanceof RpcTimeout) return false;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: 11,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        // Whom it knows as the leader, it asks for the whole operation. What it hears meanwhile is for the next one.
        const known = state.leaderId;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = known ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        nextMessageFor,
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type Index,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type ReplicationAnswer,
        type RequestId,
        type StoreContext,
        type Term,
        type WholeParts,
      } from '#harness';

      // At the server: writes go through the log; reads that come together share a round of messages (thesis §6.4).

      /** Patience with one peer in a round. */
      const roundMs = 150;

      /** A read that waits for a round to begin and end: whoever is followed then has led when the read came. */
      interface WaitingRead {
        readonly request: KvRequest;
        readonly caller: RequestId;
        readonly index: Index;
        readonly round: number;
      }

      /** Rounds are counted, so that it is plain which one a read needs. */
      interface Rounds {
        begun: number;
        isUnderWay: boolean;
        reads: readonly WaitingRead[];
      }

      function roundsOf({ own }: RaftState): Rounds {
        return (own['rounds'] ??= { begun: 0, isUnderWay: false, reads: [] } satisfies Rounds) as Rounds;
      }

      export async function onRequest(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<undefined> {
        const caller = ctx.request;
        if (request.type !== 'read' || caller === undefined || parts.noop?.canServeRead(state, ctx) !== true) {
          await ctx.propose(request, commandOf(request));
          return;
        }
        const rounds = roundsOf(state);
        // One that is under way may have been answered before this read was here.
        const round = rounds.begun + 1;
        rounds.reads = [...rounds.reads, { request, caller, index: state.commitIndex, round }];
        if (!rounds.isUnderWay) void holdRound(state, ctx, parts);
      }

      async function holdRound(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<void> {
        const rounds = roundsOf(state);
        rounds.isUnderWay = true;
        const round = ++rounds.begun;
        const isConfirmed = await isFollowed(state, ctx, parts);
        rounds.isUnderWay = false;
        const due = rounds.reads.filter((read) => read.round <= round);
        rounds.reads = rounds.reads.filter((read) => read.round > round);
        if (rounds.reads.length > 0) void holdRound(state, ctx, parts);
        for (const read of due) void answer(state, read, isConfirmed, ctx);
      }

      async function answer(state: RaftState, { request, caller, index }: WaitingRead, isConfirmed: boolean, ctx: StoreContext): Promise<void> {
        // A read that was not carried out has no effect, and so it has failed for certain.
        if (!isConfirmed) return ctx.reply({ type: 'error', code: 11, text: 'no majority follows' } satisfies KvReply, caller);
        while (state.lastApplied < index) await ctx.after(2);
        ctx.reply(toReply(request, ctx.query(state, { op: 'get', key: request.key })), caller);
      }

      /** Whether a majority, this server included, answers messages that are sent now as those of its leader. */
      function isFollowed(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        // It may have been deposed during the round before, and must not send entries in another leader's term.
        if (state.role !== 'leader') return Promise.resolve(false);
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let open = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void follows(state, peer, term, ctx, parts).then((isFollower) => {
              open--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (open === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` answers in this term. What else its answer says is part 6's affair. */
      async function follows(state: RaftState, peer: NodeId, term: Term, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, roundMs);
          await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          return reply.term === term && state.currentTerm === term && state.role === 'leader';
        } catch (error) {
          if (error instanceof RpcTimeout) return false;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        // Whom it knows as the leader, it asks for the whole operation. What it hears meanwhile is for the next one.
        const known = state.leaderId;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = known ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        nextMessageFor,
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type Index,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type ReplicationAnswer,
        type RequestId,
        type StoreContext,
        type Term,
        type WholeParts,
      } from '#harness';

      // At the server: writes go through the log; reads that come together share a round of messages (thesis §6.4).

      /** Patience with one peer in a round. */
      const roundMs = 150;

      /** A read that waits for a round to begin and end: whoever is followed then has led when the read came. */
      interface WaitingRead {
        readonly request: KvRequest;
        readonly caller: RequestId;
        readonly index: Index;
        readonly round: number;
      }

      /** Rounds are counted, so that it is plain which one a read needs. */
      interface Rounds {
        begun: number;
        isUnderWay: boolean;
        reads: readonly WaitingRead[];
      }

      function roundsOf({ own }: RaftState): Rounds {
        return (own['rounds'] ??= { begun: 0, isUnderWay: false, reads: [] } satisfies Rounds) as Rounds;
      }

      export async function onRequest(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<undefined> {
        const caller = ctx.request;
        if (request.type !== 'read' || caller === undefined || parts.noop?.canServeRead(state, ctx) !== true) {
          await ctx.propose(request, commandOf(request));
          return;
        }
        const rounds = roundsOf(state);
        // One that is under way may have been answered before this read was here.
        const round = rounds.begun + 1;
        rounds.reads = [...rounds.reads, { request, caller, index: state.commitIndex, round }];
        if (!rounds.isUnderWay) void holdRound(state, ctx, parts);
      }

      async function holdRound(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<void> {
        const rounds = roundsOf(state);
        rounds.isUnderWay = true;
        const round = ++rounds.begun;
        const isConfirmed = await isFollowed(state, ctx, parts);
        rounds.isUnderWay = false;
        const due = rounds.reads.filter((read) => read.round <= round);
        rounds.reads = rounds.reads.filter((read) => read.round > round);
        if (rounds.reads.length > 0) void holdRound(state, ctx, parts);
        for (const read of due) void answer(state, read, isConfirmed, ctx);
      }

      async function answer(state: RaftState, { request, caller, index }: WaitingRead, isConfirmed: boolean, ctx: StoreContext): Promise<void> {
        // A read that was not carried out has no effect, and so it has failed for certain.
        if (!isConfirmed) return ctx.reply({ type: 'error', code: 11, text: 'no majority follows' } satisfies KvReply, caller);
        while (state.lastApplied < index) await ctx.after(2);
        ctx.reply(toReply(request, ctx.query(state, { op: 'get', key: request.key })), caller);
      }

      /** Whether a majority, this server included, answers messages that are sent now as those of its leader. */
      function isFollowed(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let open = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void follows(state, peer, term, ctx, parts).then((isFollower) => {
              open--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (open === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` answers in this term. What else its answer says is part 6's affair. */
      async function follows(state: RaftState, peer: NodeId, term: Term, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, roundMs);
          await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          return reply.term === term && state.currentTerm === term && state.role === 'leader';
        } catch (error) {
          if (error instanceof RpcTimeout) return false;
          throw error;
        }
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
solutions/task-10-linearizable-kv/linearizable-kv.ts:
  - release: 1.1.0
    textDigest: a6c901e83a743668b3c022f9669e23180b47c86d
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 10: Linearizable KV under partitions.
      //
      // Every operation goes through the log, including reads, and takes effect when its entry is committed. The client
      // retries with the same sequence number, so the sessions execute its operation at most once. The client returns `fail`
      // only if none of its attempts can take effect. The error codes come from the test tool Maelstrom.
      //
      // Lesson steps: 1 specify; 2 and 5 onRequest; 3 toReply; 4 perform.

      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      /** Definite: the server isn't the leader and did nothing. Maelstrom's name for it is `temporarily-unavailable`. */
      const NOT_LEADER = 11;
      /** Indefinite: the command may or may not take effect. Maelstrom's name for it is `crash`. */
      const OUTCOME_UNKNOWN = 13;
      /** Definite: a read or cas found no such key. Maelstrom's name for it is `key-does-not-exist`. */
      const KEY_MISSING = 20;
      /** Definite: a cas found a value other than `from`. Maelstrom's name for it is `precondition-failed`. */
      const VALUE_DIFFERS = 22;

      // At the server.

      export async function onRequest(
        _state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<KvReply | undefined> {
        // Put reads into the log too. A partitioned leader may have stale data, but that leader can't commit the read, so it
        // never returns the stale value (Raft §8).
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      /** Converts a request into a state machine command. `clientId` and `seq` let the sessions detect a retry. */
      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        // The error NOT_LEADER below is definite only for this attempt: an earlier attempt may still take effect.
        if (outcome.ok) return successReply(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: NOT_LEADER,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            // The next leader may still commit the entry, so a definite error would be wrong (Raft §8).
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // A read or write fails only if its seq is lower than the session's (task 7). OUTCOME_UNKNOWN is safe, because it
            // promises nothing. A cas with a lower seq gets VALUE_DIFFERS, which is harmless: its client no longer waits.
            if (request.type !== 'cas') return { type: 'error', code: OUTCOME_UNKNOWN, text: outcome.error };
            return {
              type: 'error',
              code: outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS,
              text: outcome.error,
            };
        }
      }

      /** Returns the reply for a command that succeeded. The state machine reads a missing key as `null`. */
      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      const ATTEMPT_TIMEOUT_MS = 250;
      const RETRY_PAUSE_MS = 30;
      const MAX_ATTEMPTS = 12;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // Every attempt has the same seq, so the servers execute the operation at most once (Raft §8, thesis §6.3).
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        // The position in ctx.peers. It starts at seq, so that different operations start at different servers. Following a
        // leader hint doesn't change it. Otherwise a stale hint could keep leading back to an unreachable server.
        let peerCounter = state.seq;
        for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
          const server = state.leaderId ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
          const reply = await sendAttempt(server, request, ctx);
          if (reply && wasExecuted(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // The attempt has no result: `error` is the server's error, or undefined after a timeout.
          const error = reply as KvError | undefined;
          // An attempt that timed out or got an indefinite error may still commit, even if a retry is rejected (Raft §8).
          // So this flag is never cleared.
          if (error?.code !== NOT_LEADER) mayTakeEffect = true;
          // Follow the hint, if any. After a timeout, forget the leader: that server may never reply again.
          state.leaderId = error?.leaderId ?? null;
          // Errors arrive quickly. Without a pause, the client could use up its attempts during one election.
          if (error) await ctx.after(RETRY_PAUSE_MS);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
      }

      /** Sends the request to one server. Returns its reply, or undefined after a timeout. */
      async function sendAttempt(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Whether the reply is the operation's result. KEY_MISSING and VALUE_DIFFERS are results: they describe the key. */
      function wasExecuted(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS;
      }

      // The register that the store promises to be.

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        // The sequential specification that defines linearizability (Herlihy & Wing 1990, §2).
        // This is a model of one key (a register). The store must behave like this model.
        // Compare with undefined to detect a missing key: 0, false and '' are ordinary values.
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: KEY_MISSING } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: KEY_MISSING } };
            if (!isDeepEqual(value, operation.from)) return { value, result: { type: 'error', code: VALUE_DIFFERS } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two JSON values are equal at every depth. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        if (Array.isArray(a) !== Array.isArray(b)) return false;
        const aFields = a as Record<string, Plain>;
        const bFields = b as Record<string, Plain>;
        const names = Object.keys(aFields);
        if (names.length !== Object.keys(bFields).length) return false;
        // Without hasOwn, a field named `__proto__` would be compared with the prototype of `b`.
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 10: Linearizable KV under partitions.
      //
      // Every operation goes through the log, including reads, and takes effect when its entry is committed. The client
      // retries with the same sequence number, so the sessions execute its operation at most once. The client returns `fail`
      // only if none of its attempts can take effect. The error codes come from the test tool Maelstrom.
      //
      // Lesson steps: 1 specify; 2 onRequest; 3 toReply; 4 perform.

      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
        type Plain,
        type ProposalOutcome,
        type RaftState,
        type StoreContext,
        type WholeParts,
      } from '#harness';

      /** Definite: the server isn't the leader and did nothing. Maelstrom's name for it is `temporarily-unavailable`. */
      const NOT_LEADER = 11;
      /** Indefinite: the command may or may not take effect. Maelstrom's name for it is `crash`. */
      const OUTCOME_UNKNOWN = 13;
      /** Definite: a read or cas found no such key. Maelstrom's name for it is `key-does-not-exist`. */
      const KEY_MISSING = 20;
      /** Definite: a cas found a value other than `from`. Maelstrom's name for it is `precondition-failed`. */
      const VALUE_DIFFERS = 22;

      // At the server.

      /**
       * A request arrives: from a client, or from a server that forwards it, and then perhaps late or twice. Returns
       * the reply, or undefined if `ctx.propose` or `ctx.reply` gives it. Answer a read with a value that the key held
       * at some moment since the read began. Raft §8, thesis §6.3, §6.4.
       */
      export async function onRequest(
        _state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<KvReply | undefined> {
        // Put reads into the log too. A partitioned leader may have stale data, but that leader can't commit the read, so it
        // never returns the stale value (Raft §8).
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      /** Converts a request into a state machine command. `clientId` and `seq` let the sessions detect a retry. */
      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      /**
       * The reply to `request`, given the outcome of its command. A definite error is allowed only if the command has
       * not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        // The error NOT_LEADER below is definite only for this attempt: an earlier attempt may still take effect.
        if (outcome.ok) return successReply(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: NOT_LEADER,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            // The next leader may still commit the entry, so a definite error would be wrong (Raft §8).
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // A read or write fails only if its seq is lower than the session's (task 7). OUTCOME_UNKNOWN is safe, because it
            // promises nothing. A cas with a lower seq gets VALUE_DIFFERS, which is harmless: its client no longer waits.
            if (request.type !== 'cas') return { type: 'error', code: OUTCOME_UNKNOWN, text: outcome.error };
            return {
              type: 'error',
              code: outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS,
              text: outcome.error,
            };
        }
      }

      /** Returns the reply for a command that succeeded. The state machine reads a missing key as `null`. */
      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      const ATTEMPT_TIMEOUT_MS = 250;
      const RETRY_PAUSE_MS = 30;
      const MAX_ATTEMPTS = 12;

      /**
       * Performs a client's operation from beginning to end; `ctx.peers` are the servers. Returns how it ended: `fail`
       * only if it has not taken effect and never will, `info` if nobody knows. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // Every attempt has the same seq, so the servers execute the operation at most once (Raft §8, thesis §6.3).
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        // The position in ctx.peers. It starts at seq, so that different operations start at different servers. Following a
        // leader hint doesn't change it. Otherwise a stale hint could keep leading back to an unreachable server.
        let peerCounter = state.seq;
        for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
          const server = state.leaderId ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
          const reply = await sendAttempt(server, request, ctx);
          if (reply && wasExecuted(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // The attempt has no result: `error` is the server's error, or undefined after a timeout.
          const error = reply as KvError | undefined;
          // An attempt that timed out or got an indefinite error may still commit, even if a retry is rejected (Raft §8).
          // So this flag is never cleared.
          if (error?.code !== NOT_LEADER) mayTakeEffect = true;
          // Follow the hint, if any. After a timeout, forget the leader: that server may never reply again.
          state.leaderId = error?.leaderId ?? null;
          // Errors arrive quickly. Without a pause, the client could use up its attempts during one election.
          if (error) await ctx.after(RETRY_PAUSE_MS);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
      }

      /** Sends the request to one server. Returns its reply, or undefined after a timeout. */
      async function sendAttempt(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Whether the reply is the operation's result. KEY_MISSING and VALUE_DIFFERS are results: they describe the key. */
      function wasExecuted(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS;
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with no other operation at the same time: what the key holds afterwards, and what
       * the client is told. `value` is undefined if there is no such key. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        // This is a model of one key (a register). The store must behave like this model.
        // Compare with undefined to detect a missing key: 0, false and '' are ordinary values.
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: KEY_MISSING } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: KEY_MISSING } };
            if (!isDeepEqual(value, operation.from)) return { value, result: { type: 'error', code: VALUE_DIFFERS } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two JSON values are equal at every depth. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        if (Array.isArray(a) !== Array.isArray(b)) return false;
        const aFields = a as Record<string, Plain>;
        const bFields = b as Record<string, Plain>;
        const names = Object.keys(aFields);
        if (names.length !== Object.keys(bFields).length) return false;
        // Without hasOwn, a field named `__proto__` would be compared with the prototype of `b`.
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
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
      export async function onRequest(
        _state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<KvReply | undefined> {
        // Reads too: where its entry lies in the log, a read sees all that was committed before it.
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      /**
       * The reply to `request`, given the outcome of its command. A definite error is allowed only if the command has
       * not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return {
              type: 'error',
              code: 11,
              text: 'another server leads',
              ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
            };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            if (request.type !== 'cas') return { type: 'error', code: 13, text: outcome.error };
            return { type: 'error', code: outcome.error === 'no such key' ? 20 : 22, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * Performs a client's operation from beginning to end; `ctx.peers` are the servers. Returns how it ended: `fail`
       * only if it has not taken effect and never will, `info` if nobody knows. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with no other operation at the same time: what the key holds afterwards, and what
       * the client is told. `value` is undefined if there is no such key. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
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
        // Reads too: where its entry lies in the log, a read sees all that was committed before it.
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      /**
       * The reply to `request`, given the outcome of its command. A definite error is allowed only if the command has
       * not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            if (request.type !== 'cas') return { type: 'error', code: 13, text: outcome.error };
            return { type: 'error', code: outcome.error === 'no such key' ? 20 : 22, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * Performs a client's operation from beginning to end; `ctx.peers` are the servers. Returns how it ended: `fail`
       * only if it has not taken effect and never will, `info` if nobody knows. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with no other operation at the same time: what the key holds afterwards, and what
       * the client is told. `value` is undefined if there is no such key. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        RpcTimeout,
        type ClientState,
        type Command,
        type Context,
        type KvError,
        type KvOperation,
        type KvOutcome,
        type KvReply,
        type KvRequest,
        type NodeId,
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
        // Reads too: where its entry lies in the log, a read sees all that was committed before it.
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      function commandOf(request: KvRequest): Command {
        const { key, clientId, seq } = request;
        switch (request.type) {
          case 'read':
            return { op: 'get', key, clientId, seq };
          case 'write':
            return { op: 'put', key, value: request.value, clientId, seq };
          case 'cas':
            return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
        }
      }

      /**
       * What the sender of `request` hears, given what became of its command. An error may only be a definite one
       * where the command has not taken effect and never will. Raft §8.
       */
      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) return success(request, outcome.value);
        switch (outcome.error) {
          case 'not-leader':
            return { type: 'error', code: 11, text: 'another server leads', ...('leaderId' in outcome && { leaderId: outcome.leaderId }) };
          case 'unknown':
            return { type: 'error', code: 13, text: 'leadership was lost while the command was in the log' };
          default:
            // The machine's own words: a cas that didn't find what it wants. Nothing else can be refused there, unless its time is over.
            return { type: 'error', code: request.type === 'cas' ? 22 : 13, text: outcome.error };
        }
      }

      function success({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      /** So long it waits for an answer before it asks again, so long between two questions, and so often it asks. */
      const attemptMs = 250;
      const pauseMs = 30;
      const attemptsMax = 12;

      /**
       * A client's operation, from its beginning to its end: `ctx.peers` are the servers. Returns how it ended. `fail`
       * is only for what has not taken effect and never will; what nobody knows is `info`. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // One number for all attempts: whoever executes one of them knows the others.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let turn = state.seq;
        for (let attempt = 0; attempt < attemptsMax; attempt++) {
          const server = state.leaderId ?? (ctx.peers[turn++ % ctx.peers.length] as NodeId);
          const reply = await ask(server, request, ctx);
          if (reply && isResult(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // What one attempt has left open, no refusal of another one settles.
          const error = reply as KvError | undefined;
          if (error?.code !== 11) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(pauseMs);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: 11 };
      }

      /** The reply; undefined where none came in time. */
      async function ask(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
        try {
          return (await ctx.rpc(server, request, attemptMs)) as KvReply;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      /** Errors 20 and 22 say what the store held: the operation was executed. */
      function isResult(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === 20 || reply.code === 22;
      }

      // The register that the store promises to be.

      /**
       * One operation on one key, with nobody else about: what the key holds afterwards, and what the client hears.
       * `value` is undefined where the key is missing. A pure function. Herlihy & Wing 1990, §2.
       */
      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        switch (operation.type) {
          case 'read':
            return { value, result: value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value } };
          case 'write':
            return { value: operation.value, result: { type: 'write_ok' } };
          case 'cas':
            if (value === undefined) return { value, result: { type: 'error', code: 20 } };
            if (!isSame(value, operation.from)) return { value, result: { type: 'error', code: 22 } };
            return { value: operation.to, result: { type: 'cas_ok' } };
        }
      }

      /** Whether two values are written alike in JSON, but for the order of an object's fields. */
      function isSame(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [some, others] = [a, b] as unknown as readonly [Readonly<Record<string, Plain>>, Readonly<Record<string, Plain>>];
        const names = Object.keys(some);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(others).length) return false;
        return names.every((name) => Object.hasOwn(others, name) && isSame(some[name], others[name]));
      }
solutions/task-10-linearizable-kv/real-bugs/read-queue.ts:
  - release: 1.0.0
    textDigest: a7e5c2eae7ad6a74074ad8906178e21d76eae34c
