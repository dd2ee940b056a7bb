solutions/task-10-linearizable-kv/accepted/event-client.ts:
  - release: 0.1.0+de4fee02
    text: |
      // The client uses ctx.send and timers instead of await. It keeps the pending operation in state.own.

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

      const NOT_LEADER = 11;
      const OUTCOME_UNKNOWN = 13;
      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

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
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // The state machine returned an error: a cas didn't match, or the request was stale.
            return { type: 'error', code: request.type === 'cas' ? VALUE_DIFFERS : OUTCOME_UNKNOWN, text: outcome.error };
        }
      }

      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      const ATTEMPT_TIMEOUT_MS = 200;
      const RETRY_PAUSE_MS = 20;
      const MAX_ATTEMPTS = 15;

      /** Attempts are numbered, because a reply may arrive twice or after the next attempt has started. */
      type Attempt = KvRequest & { readonly attempt: number };

      interface PendingOperation {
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
        } satisfies PendingOperation;
        startNextAttempt(state, ctx);
      }

      function startNextAttempt(state: ClientState, ctx: Context): void {
        const pending = state.own['underWay'] as PendingOperation;
        if (pending.attempt === MAX_ATTEMPTS)
          return finish(state, pending.mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER }, ctx);
        const server = state.leaderId ?? (ctx.peers[Math.floor(ctx.random() * ctx.peers.length)] as NodeId);
        const attempt: Attempt = { ...pending.request, attempt: ++pending.attempt };
        ctx.send(server, attempt);
        ctx.setTimer('attempt', ATTEMPT_TIMEOUT_MS);
      }

      export function onReply(state: ClientState, { from, request, reply }: Answer<KvRequest, KvReply>, ctx: Context): void {
        const pending = state.own['underWay'] as PendingOperation | null;
        if (!pending || request.seq !== pending.request.seq) return;
        if (reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS) {
          state.leaderId = from;
          return finish(state, { type: 'ok', result: reply }, ctx);
        }
        // Ignore an error for an earlier attempt: its timeout or its first error has already been counted.
        if ((request as Attempt).attempt !== pending.attempt) return;
        if (reply.code !== NOT_LEADER) pending.mayTakeEffect = true;
        state.leaderId = reply.leaderId ?? null;
        ctx.cancelTimer('attempt');
        ctx.setTimer('pause', RETRY_PAUSE_MS);
      }

      export function onTimer(state: ClientState, name: string, ctx: Context): void {
        const pending = state.own['underWay'] as PendingOperation | null;
        if (!pending) return;
        if (name === 'attempt') {
          pending.mayTakeEffect = true;
          state.leaderId = null;
        }
        startNextAttempt(state, ctx);
      }

      function finish(state: ClientState, outcome: KvOutcome, ctx: Context): void {
        const { caller } = state.own['underWay'] as PendingOperation;
        state.own['underWay'] = null;
        ctx.cancelTimer('attempt');
        ctx.cancelTimer('pause');
        ctx.reply(outcome, caller);
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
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

      /** Whether two JSON values are equal. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [aFields, bFields] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(aFields);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(bFields).length) return false;
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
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
solutions/task-10-linearizable-kv/accepted/forwarding.ts:
  - release: 0.1.0+de4fee02
    text: |
      // A follower forwards each request to the leader. The client keeps using one server as long as it gets results from it.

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

      const NOT_LEADER = 11;
      const OUTCOME_UNKNOWN = 13;
      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

      /** How long a server waits for the leader's reply to a forwarded request. */
      const FORWARD_TIMEOUT_MS = 300;

      /** A request is forwarded at most once. */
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

      /**
       * Returns the leader's result, or else an indefinite error. The network may duplicate a forwarded request, so the
       * leader may reject one copy and execute the other.
       */
      async function forward(request: KvRequest, leaderId: NodeId, ctx: StoreContext): Promise<KvReply> {
        const forwarded: Forwarded = { ...request, isForwarded: true };
        const reply = await replyOrTimeout(ctx.rpc(leaderId, forwarded, FORWARD_TIMEOUT_MS));
        return reply !== undefined && wasExecuted(reply)
          ? reply
          : { type: 'error', code: 0, text: `${leaderId} was asked and gave no result` };
      }

      async function replyOrTimeout(reply: Promise<unknown>): Promise<KvReply | undefined> {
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
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // The state machine returned an error: a cas didn't match, or the request was stale.
            return { type: 'error', code: request.type === 'cas' ? VALUE_DIFFERS : OUTCOME_UNKNOWN, text: outcome.error };
        }
      }

      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      const ATTEMPT_TIMEOUT_MS = 500;
      const RETRY_PAUSE_MS = 25;
      const MAX_ATTEMPTS = 10;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
          const peerCounter = (state.own['place'] as number | undefined) ?? 0;
          const reply = await replyOrTimeout(
            ctx.rpc(ctx.peers[peerCounter % ctx.peers.length] as NodeId, request, ATTEMPT_TIMEOUT_MS),
          );
          if (reply !== undefined && wasExecuted(reply)) return { type: 'ok', result: reply };
          const isRejected = reply?.type === 'error' && reply.code === NOT_LEADER;
          mayTakeEffect ||= !isRejected;
          state.own['place'] = peerCounter + 1;
          await ctx.after(RETRY_PAUSE_MS);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
      }

      function wasExecuted(reply: KvReply): boolean {
        return reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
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

      /** Whether two JSON values are equal. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [aFields, bFields] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(aFields);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(bFields).length) return false;
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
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
    text: |
      // A leader that a majority has recently confirmed holds a lease, and serves reads without the log (thesis §6.4.1).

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

      const NOT_LEADER = 11;
      const OUTCOME_UNKNOWN = 13;
      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

      /** How long a confirmation round waits for each peer. */
      const ROUND_TIMEOUT_MS = 150;

      /** How long no other leader can be elected after a majority hears from this one, allowing for the worst clock drift. */
      const LEASE_MS = Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax);

      /** No other server can become leader before `untilMs` on this server's clock. */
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
          return readWithLease(state, request, ctx, parts);
        await ctx.propose(request, commandOf(request));
        return undefined;
      }

      async function readWithLease(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<KvReply> {
        const index = state.commitIndex;
        if (!holdsLease(state, ctx) && !(await renewLease(state, ctx, parts)))
          return { type: 'error', code: NOT_LEADER, text: 'no majority follows' };
        while (state.lastApplied < index) await ctx.after(2);
        return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
      }

      function holdsLease(state: RaftState, ctx: StoreContext): boolean {
        const lease = state.own['lease'] as Lease | undefined;
        return state.role === 'leader' && lease?.term === state.currentTerm && ctx.now() < lease.untilMs;
      }

      async function renewLease(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        // Start the lease when the messages are sent: every follower that replies hears from this leader after that.
        const sentAtMs = ctx.now();
        if (!(await confirmLeadership(state, ctx, parts))) return false;
        state.own['lease'] = { term, untilMs: sentAtMs + LEASE_MS } satisfies Lease;
        return true;
      }

      /** Denies votes for one election timeout after this server starts or hears from a leader. Thesis §4.2.3. */
      export function admitsVote(state: RaftState, _message: RequestVote, ctx: StoreContext): boolean {
        return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
      }

      /** Sends every peer a message now. Resolves to whether a majority, including this server, still follows this leader. */
      function confirmLeadership(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let outstanding = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void confirmWithPeer(state, peer, term, ctx, parts).then((isFollower) => {
              outstanding--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (outstanding === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` replies in this term. Also passes the reply to task 6's handler. */
      async function confirmWithPeer(
        state: RaftState,
        peer: NodeId,
        term: Term,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, ROUND_TIMEOUT_MS);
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
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // The state machine returned an error: a cas didn't match, or the request was stale.
            return { type: 'error', code: request.type === 'cas' ? VALUE_DIFFERS : OUTCOME_UNKNOWN, text: outcome.error };
        }
      }

      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      const ATTEMPT_TIMEOUT_MS = 250;
      const RETRY_PAUSE_MS = 30;
      const MAX_ATTEMPTS = 12;

      /**
       * Performs one operation, with retries. Returns `fail` only if the operation can never take effect, and `info` if
       * its outcome is unknown. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // Every attempt has the same seq, so the servers execute the operation at most once.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let peerCounter = state.seq;
        for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
          const server = state.leaderId ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
          const reply = await sendAttempt(server, request, ctx);
          if (reply && wasExecuted(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // A timed-out attempt may still commit, even if a retry is rejected.
          const error = reply as KvError | undefined;
          if (error?.code !== NOT_LEADER) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(RETRY_PAUSE_MS);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
      }

      /** Returns the server's reply, or undefined after a timeout. */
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

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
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

      /** Whether two JSON values are equal. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [aFields, bFields] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(aFields);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(bFields).length) return false;
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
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
    text: |
      // The client never reports `fail`: an operation either has a result or an unknown outcome. The servers use custom
      // error codes for a request without a result.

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

      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

      export async function onRequest(
        _state: RaftState,
        { clientId, seq, ...operation }: KvRequest,
        ctx: StoreContext,
        _parts: WholeParts,
      ): Promise<undefined> {
        await ctx.propose({ clientId, seq, ...operation }, { ...commandOf(operation), clientId, seq });
      }

      function commandOf(operation: KvOperation): Command {
        const { type, key } = operation;
        if (type === 'read') return { op: 'get', key };
        return type === 'write'
          ? { op: 'put', key, value: operation.value }
          : { op: 'cas', key, expected: operation.from, value: operation.to };
      }

      /** Custom error codes start at 1000, and are always indefinite. */
      const NOT_LEADER = 1001;
      const OUTCOME_UNKNOWN = 1002;

      export function toReply({ type }: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) {
          if (type === 'read')
            return outcome.value === null ? { type: 'error', code: KEY_MISSING } : { type: 'read_ok', value: outcome.value };
          return { type: `${type}_ok` };
        }
        if ('leaderId' in outcome) return { type: 'error', code: NOT_LEADER, leaderId: outcome.leaderId };
        if (outcome.error === 'unknown' || type !== 'cas') return { type: 'error', code: OUTCOME_UNKNOWN };
        return { type: 'error', code: VALUE_DIFFERS };
      }

      /** How long the client keeps retrying one operation. */
      const OPERATION_TIMEOUT_MS = 2500;

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        state.seq += 1;
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
        const deadlineMs = ctx.now() + OPERATION_TIMEOUT_MS;
        // Try the servers in turn, starting at a random one.
        for (let peerCounter = Math.floor(ctx.random() * ctx.peers.length); ctx.now() < deadlineMs; peerCounter++) {
          const reply = await ctx.rpc(ctx.peers[peerCounter % ctx.peers.length] as NodeId, request, 180).catch(ignoreTimeout);
          const result = reply as KvReply | undefined;
          if (result && (result.type !== 'error' || result.code < 1000)) return { type: 'ok', result };
          await ctx.after(10);
        }
        return { type: 'info' };
      }

      function ignoreTimeout(error: unknown): undefined {
        if (!(error instanceof RpcTimeout)) throw error;
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        const isMissing = value === undefined;
        if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
        if (isMissing) return { value, result: { type: 'error', code: KEY_MISSING, text: 'nothing there' } };
        if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
        return canonicalJson(value) === canonicalJson(operation.from)
          ? { value: operation.to, result: { type: 'cas_ok' } }
          : { value, result: { type: 'error', code: VALUE_DIFFERS } };
      }

      /** Returns JSON with the fields of each object sorted. */
      function canonicalJson(value: Plain): string {
        if (typeof value !== 'object' || value === null) return JSON.stringify(value);
        if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(canonicalJson).join()}]`;
        const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(
          ([name, item]) => `${JSON.stringify(name)}:${canonicalJson(item)}`,
        );
        return `{${fields.sort().join()}}`;
      }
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
    text: |
      // Writes go through the log. Reads use a read index, and concurrent reads share one round of messages that confirms
      // the leader (thesis §6.4).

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

      const NOT_LEADER = 11;
      const OUTCOME_UNKNOWN = 13;
      const KEY_MISSING = 20;
      const VALUE_DIFFERS = 22;

      /** How long a confirmation round waits for each peer. */
      const ROUND_TIMEOUT_MS = 150;

      /** A read that waits for `round`, the first confirmation round that starts after the read arrived. */
      interface WaitingRead {
        readonly request: KvRequest;
        readonly caller: RequestId;
        readonly index: Index;
        readonly round: number;
      }

      /** Rounds are numbered, so that each read can name the round that it needs. */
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
        // A round in progress doesn't count: its replies may have been sent before this read arrived.
        const round = rounds.begun + 1;
        rounds.reads = [...rounds.reads, { request, caller, index: state.commitIndex, round }];
        if (!rounds.isUnderWay) void runRound(state, ctx, parts);
      }

      async function runRound(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<void> {
        const rounds = roundsOf(state);
        rounds.isUnderWay = true;
        const round = ++rounds.begun;
        const isConfirmed = await confirmLeadership(state, ctx, parts);
        rounds.isUnderWay = false;
        const readyReads = rounds.reads.filter((read) => read.round <= round);
        rounds.reads = rounds.reads.filter((read) => read.round > round);
        if (rounds.reads.length > 0) void runRound(state, ctx, parts);
        for (const read of readyReads) void replyToRead(state, read, isConfirmed, ctx);
      }

      async function replyToRead(
        state: RaftState,
        { request, caller, index }: WaitingRead,
        isConfirmed: boolean,
        ctx: StoreContext,
      ): Promise<void> {
        // A read that isn't served has no effect, so a definite error is safe.
        if (!isConfirmed)
          return ctx.reply({ type: 'error', code: NOT_LEADER, text: 'no majority follows' } satisfies KvReply, caller);
        while (state.lastApplied < index) await ctx.after(2);
        ctx.reply(toReply(request, ctx.query(state, { op: 'get', key: request.key })), caller);
      }

      /** Sends every peer a message now. Resolves to whether a majority, including this server, still follows this leader. */
      function confirmLeadership(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
        // This server may have stepped down during the previous round, and must not send entries in another leader's term.
        if (state.role !== 'leader') return Promise.resolve(false);
        const term = state.currentTerm;
        const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
        let followers = 1;
        let outstanding = ctx.peers.length;
        return new Promise((resolve) => {
          if (followers >= majority) resolve(true);
          for (const peer of ctx.peers) {
            void confirmWithPeer(state, peer, term, ctx, parts).then((isFollower) => {
              outstanding--;
              if (isFollower) followers++;
              if (followers >= majority) resolve(true);
              else if (outstanding === 0) resolve(false);
            });
          }
        });
      }

      /** Whether `peer` replies in this term. Also passes the reply to task 6's handler. */
      async function confirmWithPeer(
        state: RaftState,
        peer: NodeId,
        term: Term,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request, ROUND_TIMEOUT_MS);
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
            return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
          default:
            // The state machine returned an error: a cas didn't match, or the request was stale.
            return { type: 'error', code: request.type === 'cas' ? VALUE_DIFFERS : OUTCOME_UNKNOWN, text: outcome.error };
        }
      }

      function successReply({ type }: KvRequest, value: Plain): KvReply {
        if (type !== 'read') return { type: `${type}_ok` };
        return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
      }

      // At the client.

      const ATTEMPT_TIMEOUT_MS = 250;
      const RETRY_PAUSE_MS = 30;
      const MAX_ATTEMPTS = 12;

      /**
       * Performs one operation, with retries. Returns `fail` only if the operation can never take effect, and `info` if
       * its outcome is unknown. Raft §8, thesis §6.3.
       */
      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        // Every attempt has the same seq, so the servers execute the operation at most once.
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        let mayTakeEffect = false;
        let peerCounter = state.seq;
        // Use the known leader for all attempts of this operation. A hint only affects the next operation.
        const knownLeader = state.leaderId;
        for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
          const server = knownLeader ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
          const reply = await sendAttempt(server, request, ctx);
          if (reply && wasExecuted(reply)) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          }
          // A timed-out attempt may still commit, even if a retry is rejected.
          const error = reply as KvError | undefined;
          if (error?.code !== NOT_LEADER) mayTakeEffect = true;
          state.leaderId = error?.leaderId ?? null;
          if (error) await ctx.after(RETRY_PAUSE_MS);
        }
        return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
      }

      /** Returns the server's reply, or undefined after a timeout. */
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

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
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

      /** Whether two JSON values are equal. The order of an object's fields doesn't matter. */
      function isDeepEqual(a: Plain, b: Plain): boolean {
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
        const [aFields, bFields] = [a, b] as unknown as readonly [
          Readonly<Record<string, Plain>>,
          Readonly<Record<string, Plain>>,
        ];
        const names = Object.keys(aFields);
        if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(bFields).length) return false;
        return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
      }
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
    text: |
      // Read index: reads wait in a queue at the leader, and each probes the peers under a token of its own.
      // The reply to a probe confirms its read and all reads that were queued before it.
      import { nextMessageFor, RpcTimeout } from '#harness';
      import type {
        ClientState,
        Command,
        Context,
        KvOperation,
        KvOutcome,
        KvReply,
        KvRequest,
        NodeId,
        Plain,
        ProposalOutcome,
        RaftState,
        ReplicationAnswer,
        StoreContext,
        WholeParts,
      } from '#harness';

      const NOT_LEADER = 11;
      const UNKNOWN = 13;
      const MISSING_KEY = 20;
      const VALUE_DIFFERS = 22;
      const POLL_MS = 4;
      const POLLS_MAX = 200;
      const POLLS_PER_PROBE = 20;
      const ATTEMPTS_MAX = 12;

      interface PendingRead {
        readonly token: string;
        readonly confirmers: NodeId[];
      }

      interface ReadQueue {
        issued: number;
        pending: PendingRead[];
      }

      const failure = (code: number): KvReply => ({ type: 'error', code });

      function isEqual(left: unknown, right: unknown): boolean {
        if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return left === right;
        if (Array.isArray(left) !== Array.isArray(right)) return false;
        const fields = new Map<string, unknown>(Object.entries(right));
        return (
          Object.keys(left).length === fields.size &&
          Object.entries(left).every(([name, value]) => fields.has(name) && isEqual(value, fields.get(name)))
        );
      }

      export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
        if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
        if (value === undefined) return { value, result: failure(MISSING_KEY) };
        if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
        if (!isEqual(value, operation.from)) return { value, result: failure(VALUE_DIFFERS) };
        return { value: operation.to, result: { type: 'cas_ok' } };
      }

      function toCommand(request: KvRequest): Command {
        const common = { key: request.key, clientId: request.clientId, seq: request.seq };
        if (request.type === 'read') return { op: 'get', ...common };
        if (request.type === 'write') return { op: 'put', value: request.value, ...common };
        return { op: 'cas', expected: request.from, value: request.to, ...common };
      }

      function queueOf(state: RaftState): ReadQueue {
        state.own['readQueue'] ??= { issued: 0, pending: [] };
        return state.own['readQueue'] as ReadQueue;
      }

      async function unlessTimeout<Reply>(call: Promise<Reply>): Promise<Reply | undefined> {
        try {
          return await call;
        } catch (error) {
          if (error instanceof RpcTimeout) return undefined;
          throw error;
        }
      }

      async function probe(
        state: RaftState,
        peer: NodeId,
        token: string,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<void> {
        const request = nextMessageFor(state, peer, ctx, parts);
        const reply = await unlessTimeout(ctx.rpc(peer, request));
        if (reply === undefined) return;
        if (reply.term === request.term && request.term === state.currentTerm) {
          const { pending } = queueOf(state);
          const position = pending.map((read) => read.token).lastIndexOf(token);
          for (const { confirmers } of pending.slice(0, position + 1)) {
            if (!confirmers.includes(peer)) confirmers.push(peer);
          }
        }
        await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
      }

      async function serveRead(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<KvReply> {
        const term = state.currentTerm;
        const stillLeads = (): boolean => state.role === 'leader' && state.currentTerm === term;
        const refusal = (): KvReply => ({
          type: 'error',
          code: NOT_LEADER,
          leaderId: state.leaderId === ctx.id ? null : state.leaderId,
        });

        for (let polls = 0; parts.noop?.canServeRead(state, ctx) !== true; polls++) {
          if (!stillLeads() || polls === POLLS_MAX) return refusal();
          await ctx.after(POLL_MS);
        }
        const readIndex = state.commitIndex;
        const queue = queueOf(state);
        const read: PendingRead = { token: String(++queue.issued), confirmers: [ctx.id] };
        queue.pending.push(read);
        try {
          for (let polls = 0; polls < POLLS_MAX && stillLeads(); polls++) {
            const isConfirmed = 2 * read.confirmers.length > ctx.peers.length + 1;
            if (!isConfirmed && polls % POLLS_PER_PROBE === 0) {
              for (const peer of ctx.peers) {
                if (!read.confirmers.includes(peer)) void probe(state, peer, read.token, ctx, parts);
              }
            }
            if (isConfirmed && state.lastApplied >= readIndex) {
              return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
            }
            await ctx.after(POLL_MS);
          }
          return refusal();
        } finally {
          queue.pending = queue.pending.filter((other) => other !== read);
        }
      }

      export async function onRequest(
        state: RaftState,
        request: KvRequest,
        ctx: StoreContext,
        parts: WholeParts,
      ): Promise<KvReply | undefined> {
        if (request.type === 'read' && state.role === 'leader') return serveRead(state, request, ctx, parts);
        await ctx.propose(request, toCommand(request));
        return undefined;
      }

      export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
        if (outcome.ok) {
          if (request.type === 'write') return { type: 'write_ok' };
          if (request.type === 'cas') return { type: 'cas_ok' };
          return outcome.value === null ? failure(MISSING_KEY) : { type: 'read_ok', value: outcome.value };
        }
        if (outcome.error === 'not-leader') {
          return { type: 'error', code: NOT_LEADER, leaderId: 'leaderId' in outcome ? outcome.leaderId : null };
        }
        if (request.type !== 'cas' || outcome.error === 'unknown' || outcome.error === 'not-ready') return failure(UNKNOWN);
        return failure(outcome.error === 'no such key' ? MISSING_KEY : VALUE_DIFFERS);
      }

      function nextServer(state: ClientState, ctx: Context): NodeId {
        const turn = (state.own['turn'] as number | undefined) ?? 0;
        state.own['turn'] = turn + 1;
        return ctx.peers[turn % ctx.peers.length] as NodeId;
      }

      export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
        const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
        for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
          const server = state.leaderId ?? nextServer(state, ctx);
          const reply = (await unlessTimeout(ctx.rpc(server, request, 250))) as KvReply | undefined;
          if (reply === undefined) {
            state.leaderId = null;
          } else if (reply.type !== 'error' || reply.code === MISSING_KEY || reply.code === VALUE_DIFFERS) {
            state.leaderId = server;
            return { type: 'ok', result: reply };
          } else {
            state.leaderId = reply.leaderId ?? null;
            await ctx.after(30);
          }
        }
        state.leaderId = null;
        return { type: 'info' };
      }
