solutions/task-06-live-commitment/accepted/heartbeat-only.ts:
  - release: 0.1.0+de4fee02
    textDigest: 61890117daa61ca94387d635e0a8525318ed1381
  - release: 0.1.0+ea5a8d83
    text: |
      import { commitView, nextMessageFor, takeReply } from '#harness';
      import type {
        Applied,
        ClientCommand,
        Eventually,
        RaftContext,
        RaftState,
        ReplicationAnswer,
        WholeParts,
      } from '#harness';

      /**
       * Another correct design: nothing leaves but at a heartbeat, new entries and news of commitment
       * included. Slower by up to one heartbeat, and hardly any messages.
       */
      export function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Eventually<void> {
        const appended = parts.leader.onClientCommand(state, message, ctx);
        const { waiting, currentTerm: term } = state;
        if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
        return appended;
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        ctx.peers.forEach((peer) => ctx.send(peer, nextMessageFor(state, peer, ctx, parts)));
      }

      export function onReplicated(
        state: RaftState,
        answer: ReplicationAnswer,
        ctx: RaftContext,
        parts: WholeParts,
      ): Eventually<void> {
        const taken = takeReply(state, answer, ctx, parts);
        if (taken instanceof Promise) return taken.then(() => onDurable(state, ctx, parts));
        onDurable(state, ctx, parts);
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role === 'leader') {
          state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
          void parts.channel.onCommitAdvanced(state, ctx, parts);
        }
      }

      export function onApplied(state: RaftState, applied: Applied, ctx: RaftContext): void {
        const { index, entry, result } = applied;
        const isOver = (waiter: { readonly index: number }): boolean => waiter.index <= index;
        for (const { term, index: at, request } of state.waiting.filter(isOver)) {
          const isItsOwn = at === index && term === entry.term;
          ctx.reply(isItsOwn ? result : { ok: false, error: 'unknown' }, request);
        }
        state.waiting = state.waiting.filter((waiter) => !isOver(waiter));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import { commitView, nextMessageFor, takeReply } from '#harness';
      import type { Applied, ClientCommand, Eventually, RaftContext, RaftState, ReplicationAnswer, WholeParts } from '#harness';

      /**
       * Another correct design: nothing leaves but at a heartbeat, new entries and news of commitment
       * included. Slower by up to one heartbeat, and hardly any messages.
       */
      export function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Eventually<void> {
        const appended = parts.leader.onClientCommand(state, message, ctx);
        const { waiting, currentTerm: term } = state;
        if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
        return appended;
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        ctx.peers.forEach((peer) => ctx.send(peer, nextMessageFor(state, peer, ctx, parts)));
      }

      export function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Eventually<void> {
        const taken = takeReply(state, answer, ctx, parts);
        if (taken instanceof Promise) return taken.then(() => onDurable(state, ctx, parts));
        onDurable(state, ctx, parts);
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role === 'leader') {
          state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
          void parts.channel.onCommitAdvanced(state, ctx, parts);
        }
      }

      export function onApplied(state: RaftState, applied: Applied, ctx: RaftContext): void {
        const { index, entry, result } = applied;
        const isOver = (waiter: { readonly index: number }): boolean => waiter.index <= index;
        for (const { term, index: at, request } of state.waiting.filter(isOver)) {
          const isItsOwn = at === index && term === entry.term;
          ctx.reply(isItsOwn ? result : { ok: false, error: 'unknown' }, request);
        }
        state.waiting = state.waiting.filter((waiter) => !isOver(waiter));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
solutions/task-06-live-commitment/accepted/loop-per-peer.ts:
  - release: 0.1.0+de4fee02
    textDigest: aedea4dc03c7793a69668cb7f3177b15d64f196e
  - release: 0.1.0+8649c812
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type InstallSnapshotReply,
        type AppendEntriesReply,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type Term,
        type WholeParts,
      } from '#harness';

      /** Virtual milliseconds: so long a peer that has everything is left alone. */
      const PAUSE_MS = 50;

      /**
       * Another correct design: one async loop for each peer, which lives as long as the leadership. A peer
       * that says nothing holds up its own loop and nobody else's.
       */
      export function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
        void parts.leader.onClientCommand(state, message, ctx);
        state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request as number });
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        const loops = (state.own['loops'] ??= {}) as Record<NodeId, Term>;
        for (const peer of ctx.peers) {
          if (loops[peer] === state.currentTerm) continue;
          loops[peer] = state.currentTerm;
          void keepUp(state, peer, ctx, parts);
        }
      }

      async function keepUp(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        const leads = (): boolean => state.role === 'leader' && state.currentTerm === term;
        while (leads()) {
          const request = nextMessageFor(state, peer, ctx, parts);
          let reply;
          try {
            reply = await ctx.rpc(peer, request);
          } catch {
            continue;
          }
          if (!leads()) return;
          await takeReply(state, answerOf(peer, request, reply), ctx, parts);
          if (!leads()) return;
          advance(state, ctx, parts);
          if ((state.nextIndex[peer] ?? 0) > ctx.log.lastIndex(state)) await ctx.after(PAUSE_MS);
        }
      }

      function answerOf(from: NodeId, request: ReplicationAnswer['request'], reply: unknown): ReplicationAnswer {
        return { from, request, reply: reply as AppendEntriesReply & InstallSnapshotReply } as ReplicationAnswer;
      }

      /** Nothing is sent by `ctx.send` here. */
      export function onReplicated(): void {
        return undefined;
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const at = state.waiting.findIndex((waiter) => waiter.index === index && waiter.term === entry.term);
        const [waiter] = at < 0 ? [] : state.waiting.splice(at, 1);
        if (waiter) ctx.reply(result, waiter.request);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        // `replicate` made this note when the leadership began.
        const loops = state.own['loops'] as Record<NodeId, Term>;
        for (const peer of ctx.peers) loops[peer] = 0;
        for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type InstallSnapshotReply,
        type AppendEntriesReply,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type Term,
        type WholeParts,
      } from '#harness';

      /** Virtual milliseconds: so long a peer that has everything is left alone. */
      const PAUSE_MS = 50;

      /**
       * Another correct design: one async loop for each peer, which lives as long as the leadership. A peer
       * that says nothing holds up its own loop and nobody else's.
       */
      export function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
        void parts.leader.onClientCommand(state, message, ctx);
        state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request as number });
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        const loops = (state.own['loops'] ??= {}) as Record<NodeId, Term>;
        for (const peer of ctx.peers) {
          if (loops[peer] === state.currentTerm) continue;
          loops[peer] = state.currentTerm;
          void keepUp(state, peer, ctx, parts);
        }
      }

      async function keepUp(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        const leads = (): boolean => state.role === 'leader' && state.currentTerm === term;
        while (leads()) {
          const request = nextMessageFor(state, peer, ctx, parts);
          let reply;
          try {
            reply = await ctx.rpc(peer, request);
          } catch {
            continue;
          }
          if (!leads()) return;
          await takeReply(state, answerOf(peer, request, reply), ctx, parts);
          if (!leads()) return;
          advance(state, ctx, parts);
          if ((state.nextIndex[peer] ?? 0) > ctx.log.lastIndex(state)) await ctx.after(PAUSE_MS);
        }
      }

      function answerOf(from: NodeId, request: ReplicationAnswer['request'], reply: unknown): ReplicationAnswer {
        return { from, request, reply: reply as AppendEntriesReply & InstallSnapshotReply } as ReplicationAnswer;
      }

      /** Nothing is sent by `ctx.send` here. */
      export function onReplicated(): void {
        return undefined;
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const at = state.waiting.findIndex((waiter) => waiter.index === index && waiter.term === entry.term);
        const [waiter] = at < 0 ? [] : state.waiting.splice(at, 1);
        if (waiter) ctx.reply(result, waiter.request);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
      }
solutions/task-06-live-commitment/accepted/quorum-helper.ts:
  - release: 0.1.0+de4fee02
    textDigest: 3f33291402244f5ff49c4e080cdc0469631a60ca
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: whoever asks all peers waits until a majority has confirmed, and not for the
       * rest. Answers that come later still count, since each is taken where it arrives.
       */
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        const written = Promise.resolve(parts.leader.onClientCommand(state, message, ctx)).then(() => true);
        const { currentTerm: term } = state;
        if (ctx.request !== undefined)
          state.waiting = [...state.waiting, { index: ctx.log.lastIndex(state), term, request: ctx.request }];
        await round(state, written, ctx, parts);
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return round(state, Promise.resolve(true), ctx, parts);
      }

      /** One message to every peer; what a majority has confirmed afterwards is committed. */
      async function round(state: RaftState, self: Promise<boolean>, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        await majorityOf([self, ...ctx.peers.map((peer) => confirmedBy(peer, state, ctx, parts))]);
        if (state.currentTerm === term) advance(state, ctx, parts);
      }

      /** Resolves when more than half have said yes, or when all have spoken. */
      function majorityOf(voices: readonly Promise<boolean>[]): Promise<void> {
        return new Promise((resolve) => {
          let yes = 0;
          let heard = 0;
          for (const voice of voices) {
            void voice.then((isYes) => {
              heard++;
              if (isYes) yes++;
              if (2 * yes > voices.length || heard === voices.length) resolve();
            });
          }
        });
      }

      /** Whether the peer has confirmed what it was sent; false where it said nothing in time. */
      async function confirmedBy(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        const reply = await ctx.rpc(peer, request, 400).catch(() => undefined);
        if (reply === undefined) return false;
        await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
        return 'success' in reply ? reply.success : true;
      }

      export function onReplicated(
        _state: RaftState,
        _answer: ReplicationAnswer,
        _ctx: RaftContext,
        _parts: WholeParts,
      ): void {
        // Every reply is awaited.
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        const commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        if (commitIndex === state.commitIndex) return;
        state.commitIndex = commitIndex;
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const isDue = (one: { index: number; term: number }): boolean => one.index === index && one.term === entry.term;
        const due = state.waiting.filter(isDue);
        state.waiting = state.waiting.filter((one) => !isDue(one));
        due.forEach(({ request }) => ctx.reply(result, request));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const { waiting } = state;
        state.waiting = [];
        waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: whoever asks all peers waits until a majority has confirmed, and not for the
       * rest. Answers that come later still count, since each is taken where it arrives.
       */
      export async function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const written = Promise.resolve(parts.leader.onClientCommand(state, message, ctx)).then(() => true);
        const { currentTerm: term } = state;
        if (ctx.request !== undefined) state.waiting = [...state.waiting, { index: ctx.log.lastIndex(state), term, request: ctx.request }];
        await round(state, written, ctx, parts);
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        return round(state, Promise.resolve(true), ctx, parts);
      }

      /** One message to every peer; what a majority has confirmed afterwards is committed. */
      async function round(state: RaftState, self: Promise<boolean>, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        await majorityOf([self, ...ctx.peers.map((peer) => confirmedBy(peer, state, ctx, parts))]);
        if (state.currentTerm === term) advance(state, ctx, parts);
      }

      /** Resolves when more than half have said yes, or when all have spoken. */
      function majorityOf(voices: readonly Promise<boolean>[]): Promise<void> {
        return new Promise((resolve) => {
          let yes = 0;
          let heard = 0;
          for (const voice of voices) {
            void voice.then((isYes) => {
              heard++;
              if (isYes) yes++;
              if (2 * yes > voices.length || heard === voices.length) resolve();
            });
          }
        });
      }

      /** Whether the peer has confirmed what it was sent; false where it said nothing in time. */
      async function confirmedBy(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<boolean> {
        const request = nextMessageFor(state, peer, ctx, parts);
        const reply = await ctx.rpc(peer, request, 400).catch(() => undefined);
        if (reply === undefined) return false;
        await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
        return 'success' in reply ? reply.success : true;
      }

      export function onReplicated(_state: RaftState, _answer: ReplicationAnswer, _ctx: RaftContext, _parts: WholeParts): void {
        // Every reply is awaited.
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        const commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        if (commitIndex === state.commitIndex) return;
        state.commitIndex = commitIndex;
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const isDue = (one: { index: number; term: number }): boolean => one.index === index && one.term === entry.term;
        const due = state.waiting.filter(isDue);
        state.waiting = state.waiting.filter((one) => !isDue(one));
        due.forEach(({ request }) => ctx.reply(result, request));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const { waiting } = state;
        state.waiting = [];
        waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
      }
solutions/task-06-live-commitment/accepted/self-handling-branches.ts:
  - release: 0.1.0+de4fee02
    textDigest: ea876abd34f8c67d526a8937accdcea9d7b6bc09
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        commitView,
        nextMessageFor,
        RpcTimeout,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: `Promise.all` over branches each of which does with its reply whatever is to
       * be done. The sum of them is awaited, but nothing comes after it.
       */
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        const written = parts.leader.onClientCommand(state, message, ctx);
        const index = ctx.log.lastIndex(state);
        state.waiting.push({ index, term: state.currentTerm, request: ctx.request ?? 0 });
        await Promise.all([written, replicate(state, ctx, parts)]);
      }

      export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
      }

      async function replicateTo(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request);
          if (state.currentTerm !== term || state.role !== 'leader') return;
          await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
        } catch (error) {
          // The next heartbeat tries again.
          if (error instanceof RpcTimeout) return;
          throw error;
        }
        advance(state, ctx, parts);
      }

      export const onReplicated = (): void => undefined;

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const left = [];
        for (const waiter of state.waiting) {
          if (waiter.index !== index) left.push(waiter);
          else if (waiter.term === entry.term) ctx.reply(result, waiter.request);
          else ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        }
        state.waiting = left;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting.length = 0;
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        commitView,
        nextMessageFor,
        RpcTimeout,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: `Promise.all` over branches each of which does with its reply whatever is to
       * be done. The sum of them is awaited, but nothing comes after it.
       */
      export async function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const written = parts.leader.onClientCommand(state, message, ctx);
        const index = ctx.log.lastIndex(state);
        state.waiting.push({ index, term: state.currentTerm, request: ctx.request ?? 0 });
        await Promise.all([written, replicate(state, ctx, parts)]);
      }

      export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
      }

      async function replicateTo(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const term = state.currentTerm;
        const request = nextMessageFor(state, peer, ctx, parts);
        try {
          const reply = await ctx.rpc(peer, request);
          if (state.currentTerm !== term || state.role !== 'leader') return;
          await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
        } catch (error) {
          // The next heartbeat tries again.
          if (error instanceof RpcTimeout) return;
          throw error;
        }
        advance(state, ctx, parts);
      }

      export const onReplicated = (): void => undefined;

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const left = [];
        for (const waiter of state.waiting) {
          if (waiter.index !== index) left.push(waiter);
          else if (waiter.term === entry.term) ctx.reply(result, waiter.request);
          else ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        }
        state.waiting = left;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting.length = 0;
      }
solutions/task-06-live-commitment/accepted/short-lock.ts:
  - release: 0.1.0+de4fee02
    textDigest: c534645a915e1252e469805d648935b854c3a615
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: a mutex around whatever reads and writes the state, and never around an RPC.
       * What was true when the request was made is looked at again when the reply is here.
       */
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<unknown> {
        const refusal = await ctx.runExclusive(() => {
          if (state.role !== 'leader') return { ok: false, error: 'not-leader', leaderId: state.leaderId };
          void parts.leader.onClientCommand(state, message, ctx);
          const { currentTerm: term, waiting } = state;
          if (ctx.request !== undefined) waiting.push({ index: ctx.log.lastIndex(state), term, request: ctx.request });
          return undefined;
        });
        if (refusal) return refusal;
        replicate(state, ctx, parts);
        return undefined;
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) void exchange(state, peer, ctx, parts);
      }

      async function exchange(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const request = await ctx.runExclusive(() =>
          state.role === 'leader' ? nextMessageFor(state, peer, ctx, parts) : undefined,
        );
        if (request === undefined) return;
        const reply = await ctx.rpc(peer, request, 250).catch(() => null);
        if (reply === null) return;
        await ctx.runExclusive(async () => {
          if (state.role !== 'leader' || state.currentTerm !== request.term) return;
          await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          advance(state, ctx, parts);
        });
      }

      export function onReplicated(): void {
        // Replies come to `exchange`.
      }

      export async function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        await ctx.runExclusive(() => advance(state, ctx, parts));
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const mine = state.waiting.find((waiter) => waiter.index === index && waiter.term === entry.term);
        if (!mine) return;
        state.waiting = state.waiting.filter((waiter) => waiter !== mine);
        ctx.reply(result, mine.request);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        let waiter = state.waiting.shift();
        while (waiter) {
          ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
          waiter = state.waiting.shift();
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
        type RaftContext,
        type RaftState,
        type ReplicationAnswer,
        type WholeParts,
      } from '#harness';

      /**
       * Another correct design: a mutex around whatever reads and writes the state, and never around an RPC.
       * What was true when the request was made is looked at again when the reply is here.
       */
      export async function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Promise<unknown> {
        const refusal = await ctx.runExclusive(() => {
          if (state.role !== 'leader') return { ok: false, error: 'not-leader', leaderId: state.leaderId };
          void parts.leader.onClientCommand(state, message, ctx);
          const { currentTerm: term, waiting } = state;
          if (ctx.request !== undefined) waiting.push({ index: ctx.log.lastIndex(state), term, request: ctx.request });
          return undefined;
        });
        if (refusal) return refusal;
        replicate(state, ctx, parts);
        return undefined;
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) void exchange(state, peer, ctx, parts);
      }

      async function exchange(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const request = await ctx.runExclusive(() => (state.role === 'leader' ? nextMessageFor(state, peer, ctx, parts) : undefined));
        if (request === undefined) return;
        const reply = await ctx.rpc(peer, request, 250).catch(() => null);
        if (reply === null) return;
        await ctx.runExclusive(async () => {
          if (state.role !== 'leader' || state.currentTerm !== request.term) return;
          await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
          advance(state, ctx, parts);
        });
      }

      export function onReplicated(): void {
        // Replies come to `exchange`.
      }

      export async function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
        await ctx.runExclusive(() => advance(state, ctx, parts));
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const mine = state.waiting.find((waiter) => waiter.index === index && waiter.term === entry.term);
        if (!mine) return;
        state.waiting = state.waiting.filter((waiter) => waiter !== mine);
        ctx.reply(result, mine.request);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        let waiter = state.waiting.shift();
        while (waiter) {
          ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
          waiter = state.waiting.shift();
        }
      }
solutions/task-06-live-commitment/accepted/told-at-once.ts:
  - release: 0.1.0+de4fee02
    textDigest: 205f706ffa10c1fc7b52b3f47fb949c5c2265249
  - release: 0.1.0+ea5a8d83
    text: |
      import { commitView, nextMessageFor, takeReply } from '#harness';
      import type { Applied, ClientCommand, NodeId, RaftContext, RaftState, ReplicationAnswer, WholeParts } from '#harness';

      /**
       * Another correct design: events alone. New entries go out before the leader's own write, so that all
       * disks write at the same time (thesis §10.2.1), and followers hear of a commitment at once.
       */
      export function propose(state: RaftState, { command }: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
        ctx.log.append(state, { term: state.currentTerm, command });
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        replicate(state, ctx, parts);
        void ctx.persist();
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) send(peer, state, ctx, parts);
      }

      function send(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      export async function onReplicated(
        state: RaftState,
        answer: ReplicationAnswer,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        await takeReply(state, answer, ctx, parts);
        if (state.role !== 'leader') return;
        const isRefused = 'success' in answer.reply && !answer.reply.success;
        // The probe that was refused, and not one that has been answered before.
        const isNews =
          answer.request.type === 'AppendEntries' && answer.request.prevLogIndex === (state.nextIndex[answer.from] ?? 0);
        if (isRefused && isNews) send(answer.from, state, ctx, parts);
        advance(state, ctx, parts);
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        const before = state.commitIndex;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
        if (state.commitIndex > before) replicate(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        for (const [at, waiter] of [...state.waiting].entries()) {
          if (waiter.index !== index) continue;
          state.waiting.splice(at, 1);
          ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
          return;
        }
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import { commitView, nextMessageFor, takeReply } from '#harness';
      import type { Applied, ClientCommand, NodeId, RaftContext, RaftState, ReplicationAnswer, WholeParts } from '#harness';

      /**
       * Another correct design: events alone. New entries go out before the leader's own write, so that all
       * disks write at the same time (thesis §10.2.1), and followers hear of a commitment at once.
       */
      export function propose(state: RaftState, { command }: ClientCommand, ctx: RaftContext, parts: WholeParts): void {
        ctx.log.append(state, { term: state.currentTerm, command });
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        replicate(state, ctx, parts);
        void ctx.persist();
      }

      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) send(peer, state, ctx, parts);
      }

      function send(peer: NodeId, state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      export async function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Promise<void> {
        await takeReply(state, answer, ctx, parts);
        if (state.role !== 'leader') return;
        const isRefused = 'success' in answer.reply && !answer.reply.success;
        // The probe that was refused, and not one that has been answered before.
        const isNews = answer.request.type === 'AppendEntries' && answer.request.prevLogIndex === (state.nextIndex[answer.from] ?? 0);
        if (isRefused && isNews) send(answer.from, state, ctx, parts);
        advance(state, ctx, parts);
      }

      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advance(state, ctx, parts);
      }

      function advance(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        const before = state.commitIndex;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
        if (state.commitIndex > before) replicate(state, ctx, parts);
      }

      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        for (const [at, waiter] of [...state.waiting].entries()) {
          if (waiter.index !== index) continue;
          state.waiting.splice(at, 1);
          ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
          return;
        }
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const waiter of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting = [];
      }
solutions/task-06-live-commitment/live-commitment.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 2b0c4e2f97c90639f064107a3ca6fefd22f1c2f5
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 6: Live commitment.
      //
      // The leader sends to all followers at once and never waits for a particular one. It tries to commit after each event
      // that can complete a majority: a follower's reply, or the end of its own disk write.
      //
      // Lesson steps: 1 onApplied; 2 replicate, propose; 3 onReplicated, onDurable; 4 onSteppedDown.

      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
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
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        // onClientCommand may return a promise. Don't await it yet: another command could be appended meanwhile, and the
        // waiter would get that command's index.
        const commandHandled = parts.leader.onClientCommand(state, message, ctx);
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        // Send the entry now, so that it doesn't wait for the next heartbeat.
        replicate(state, ctx, parts);
        await commandHandled;
        // This call is optional and not in the lesson: onDurable also tries to commit when the write is done.
        advanceCommit(state, ctx, parts);
      }

      /**
       * Sends every peer what it needs next. Called when this server begins to lead,
       * and at every heartbeat, every 50 ms. `nextMessageFor(state, peer, ctx, parts)`
       * makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        // Don't wait for replies: one slow follower would delay the others' heartbeats and cause an election (Raft §5.2).
        for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
      }

      function sendNext(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      /**
       * A reply to something that you sent by `ctx.send` arrives, perhaps late, perhaps twice. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(
        state: RaftState,
        answer: ReplicationAnswer,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        const { from } = answer;
        const previousNextIndex = state.nextIndex[from] ?? 0;
        await takeReply(state, answer, ctx, parts);
        // A reply with a higher term makes this server step down, and only a leader may send entries (Raft §5.1).
        if (state.role !== 'leader') return;
        // A rejection lowers nextIndex. Retry at once, so that repairing a log doesn't take one heartbeat per attempt.
        if ((state.nextIndex[from] ?? 0) < previousNextIndex) sendNext(state, from, ctx, parts);
        advanceCommit(state, ctx, parts);
      }

      /** This server has finished a write to its disk. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advanceCommit(state, ctx, parts);
      }

      /** Raises commitIndex as far as task 3's commit rule allows, and starts applying the newly committed entries. */
      function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        // After stepping down, matchIndex is stale. Counting it could commit an entry that no majority stores (Raft §5.3).
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      /**
       * This server has applied an entry, whoever leads now. If a client waits here for this entry, send
       * it the result, unchanged, by `ctx.reply(response, request)`. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        const waiters = state.waiting.filter((waiter) => waiter.index === index);
        if (waiters.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of waiters) {
          // A different term means that another leader replaced the client's entry. The result then belongs to a different
          // command, so this client must not get it (Raft §5.3: index and term together identify an entry).
          ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
        }
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        // The next leader may commit these entries or replace them, so neither success nor failure is a safe reply.
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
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
      export async function propose(
        state: RaftState,
        message: ClientCommand,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        const isAppended = parts.leader.onClientCommand(state, message, ctx);
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        replicate(state, ctx, parts);
        await isAppended;
        advanceCommit(state, ctx, parts);
      }

      /**
       * Sends every peer what it needs next. Called when this server begins to lead,
       * and at every heartbeat, every 50 ms. `nextMessageFor(state, peer, ctx, parts)`
       * makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
      }

      function sendNext(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      /**
       * A reply to something that you sent by `ctx.send` arrives, perhaps late, perhaps twice. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(
        state: RaftState,
        answer: ReplicationAnswer,
        ctx: RaftContext,
        parts: WholeParts,
      ): Promise<void> {
        const { from } = answer;
        const nextIndex = state.nextIndex[from] ?? 0;
        await takeReply(state, answer, ctx, parts);
        if (state.role !== 'leader') return;
        // A refusal that moved nextIndex back is answered at once; everything else can wait for the heartbeat.
        if ((state.nextIndex[from] ?? 0) < nextIndex) sendNext(state, from, ctx, parts);
        advanceCommit(state, ctx, parts);
      }

      /** This server has finished a write to its disk. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advanceCommit(state, ctx, parts);
      }

      /** Task 3's rule, asked whenever something may have changed its answer. */
      function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      /**
       * This server has applied an entry, whoever leads now. If a client waits here for this entry, send
       * it the result, unchanged, by `ctx.reply(response, request)`. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        // Where another leader's entry has come to lie, this client's is lost, and the result is not its own.
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due)
          ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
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
        const isAppended = parts.leader.onClientCommand(state, message, ctx);
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        replicate(state, ctx, parts);
        await isAppended;
        advanceCommit(state, ctx, parts);
      }

      /**
       * Sends every peer what it needs next. Called when this server begins to lead,
       * and at every heartbeat, every 50 ms. `nextMessageFor(state, peer, ctx, parts)`
       * makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
      }

      function sendNext(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      /**
       * A reply to something that you sent by `ctx.send` arrives, perhaps late, perhaps twice. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const { from } = answer;
        const nextIndex = state.nextIndex[from] ?? 0;
        await takeReply(state, answer, ctx, parts);
        if (state.role !== 'leader') return;
        // A refusal that moved nextIndex back is answered at once; everything else can wait for the heartbeat.
        if ((state.nextIndex[from] ?? 0) < nextIndex) sendNext(state, from, ctx, parts);
        advanceCommit(state, ctx, parts);
      }

      /** This server has finished a write to its disk. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advanceCommit(state, ctx, parts);
      }

      /** Task 3's rule, asked whenever something may have changed its answer. */
      function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      /**
       * This server has applied an entry, whoever leads now. If a client waits here for this entry, send
       * it the result, unchanged, by `ctx.reply(response, request)`. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        // Where another leader's entry has come to lie, this client's is lost, and the result is not its own.
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due) ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        commitView,
        nextMessageFor,
        takeReply,
        type Applied,
        type ClientCommand,
        type NodeId,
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
        const isAppended = parts.leader.onClientCommand(state, message, ctx);
        if (ctx.request !== undefined) {
          state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
        }
        replicate(state, ctx, parts);
        await isAppended;
        advanceCommit(state, ctx, parts);
      }

      /**
       * Sends every peer what it needs next: called when leadership begins and at every heartbeat, each
       * 50 ms. `nextMessageFor(state, peer, ctx, parts)` makes the message. Raft §5.2, §5.3.
       */
      export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
      }

      function sendNext(state: RaftState, peer: NodeId, ctx: RaftContext, parts: WholeParts): void {
        ctx.send(peer, nextMessageFor(state, peer, ctx, parts));
      }

      /**
       * A reply to something that was sent by `ctx.send`: perhaps late, perhaps a second time. Replies
       * that you await by `ctx.rpc` don't come here. `takeReply(state, answer, ctx, parts)`, which may be
       * async, hands it to the part that keeps matchIndex and nextIndex. Raft §5.3, Fig. 2 (leaders).
       */
      export async function onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Promise<void> {
        const { from } = answer;
        const nextIndex = state.nextIndex[from] ?? 0;
        await takeReply(state, answer, ctx, parts);
        if (state.role !== 'leader') return;
        // A refusal that moved nextIndex back is answered at once; everything else can wait for the heartbeat.
        if ((state.nextIndex[from] ?? 0) < nextIndex) sendNext(state, from, ctx, parts);
        advanceCommit(state, ctx, parts);
      }

      /** A write of this server is done. Thesis §10.2.1. */
      export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        advanceCommit(state, ctx, parts);
      }

      /** Task 3's rule, asked whenever something may have changed its answer. */
      function advanceCommit(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        if (state.role !== 'leader') return;
        state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
        void parts.channel.onCommitAdvanced(state, ctx, parts);
      }

      /**
       * An entry was applied on this server, whoever leads now: answer the client that waits for it here,
       * if one does, with its result as it is. `ctx.reply(response, request)` answers. Raft §5.3, §8.
       */
      export function onApplied(state: RaftState, { index, entry, result }: Applied, ctx: RaftContext): void {
        // Where another leader's entry has come to lie, this client's is lost, and the result is not its own.
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due) ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just ceased to lead, and `role` says so. The clients that still wait hear
       * `{ ok: false, error: 'unknown' }`. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
