solutions/task-14-multi-paxos/accepted/asked-by-rpc.ts:
  - release: 0.1.0+de4fee02
    textDigest: 031c861e12dd64570556dfa286887b01d0c42f0c
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      const PATIENCE_MS = 80;

      /**
       * Another correct design: the others are asked by RPC, each in a branch of its own that asks again until it is answered
       * or the ballot is over. Followers are told how far the chosen values go; acceptors answer when their write is done.
       * A command waits a moment for others, which then travel together with it.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(state.promised);
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: state.lastApplied + 1, promises: {} });
        state.promises[ctx.id] = told(state, state.fromSlot);
        await ctx.persist();
        const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
        await Promise.all(
          ctx.peers.map(async (from) => {
            if (!rules(state, n, ctx)) return;
            const reply = await answerTo<PromiseSlots>(from, request, ctx);
            if (reply?.type === 'promise') takePromise(state, { from, request, reply }, ctx);
            if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
          }),
        );
      }

      async function answerTo<Reply extends PromiseSlots | AcceptedSlot>(
        to: NodeId,
        request: PrepareSlots | AcceptSlot,
        ctx: MultiPaxosContext,
      ): Promise<Reply | Nack | undefined> {
        try {
          return (await ctx.rpc(to, request, PATIENCE_MS)) as Reply | Nack;
        } catch {
          return undefined;
        }
      }

      function told(state: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        return Object.entries(state.accepted)
          .map(([slot, vote]) => ({ slot: Number(slot), ...vote }))
          .filter(({ slot }) => slot >= fromSlot && slot <= toSlot);
      }

      /** Whether this server still leads by this ballot, or tries to. */
      const rules = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        state.role !== 'follower' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      export function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): Nack | Promise<PromiseSlots> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        const accepted = told(state, fromSlot, toSlot);
        return ctx.persist().then(() => ({ type: 'promise', n, accepted }));
      }

      /** Compared with what is promised; where it is not behind, it is promised now. */
      function isBehind(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return true;
        onBallot(state, n, ctx);
        return false;
      }

      function takePromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        if (state.role !== 'candidate' || !rules(state, request.n, ctx)) return;
        state.promises = { ...state.promises, [from]: reply.accepted };
        const all = Object.values(state.promises) as (readonly SlotVote[])[];
        if (all.length < quorum(ctx)) return;
        const values = new Map<Slot, SlotVote>();
        for (const vote of all.flat().sort((one, other) => ctx.compare(one.n, other.n))) values.set(vote.slot, vote);
        state.role = 'leader';
        state.votes = {};
        state.nextSlot = state.fromSlot;
        const end = Math.max(state.fromSlot - 1, ...values.keys());
        while (state.nextSlot <= end) put(state, values.get(state.nextSlot)?.v ?? { op: 'noop' }, ctx);
      }

      const quorum = ({ peers }: MultiPaxosContext): number => Math.ceil((peers.length + 2) / 2);

      export async function propose(state: ReplicaState, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        await ctx.after(5);
        if (rules(state, n, ctx)) put(state, v, ctx);
      }

      function put(state: ReplicaState, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        const slot = state.nextSlot++;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const peer of ctx.peers) void ask(state, peer, { type: 'accept', n, slot, v }, ctx);
      }

      async function ask(state: ReplicaState, from: NodeId, request: AcceptSlot, ctx: MultiPaxosContext): Promise<void> {
        while (rules(state, request.n, ctx) && !hasAnswered(state, request.slot, from)) {
          const reply = await answerTo<AcceptedSlot>(from, request, ctx);
          if (reply?.type === 'accepted') takeVote(state, { from, request, reply }, ctx);
          if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
        }
      }

      const hasAnswered = ({ votes }: ReplicaState, slot: Slot, from: NodeId): boolean =>
        ((votes[slot] ?? []) as readonly NodeId[]).includes(from);

      export async function onAccept(
        state: ReplicaState,
        { n, slot, v }: AcceptSlot,
        ctx: MultiPaxosContext,
      ): Promise<AcceptedSlot | Nack> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      function takeVote(
        state: ReplicaState,
        { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        if (state.role !== 'leader' || !rules(state, n, ctx) || !(slot in state.votes) || hasAnswered(state, slot, from))
          return;
        const voters = [...(state.votes[slot] as readonly NodeId[]), from];
        state.votes[slot] = voters;
        if (voters.length !== quorum(ctx)) return;
        learn(state, { slot, v }, ctx);
        tell(state, ctx);
      }

      function tell(state: ReplicaState, ctx: MultiPaxosContext): void {
        let chosenUpTo = state.fromSlot - 1;
        for (let slot = state.fromSlot; ((state.votes[slot] ?? []) as readonly NodeId[]).length >= quorum(ctx); slot++)
          chosenUpTo = slot;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot as Ballot, chosenUpTo });
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return;
        for (const { slot, n, v } of told(state, 1, message.chosenUpTo))
          if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        if (slot in state.chosen) return;
        state.chosen[slot] = v;
        for (let next = state.lastApplied + 1; next in state.chosen; next++) {
          const command = state.chosen[next] as Command;
          const result = executeOnce(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      type Sessions = Record<string, { readonly seq: number; readonly result: ApplyResult } | undefined>;

      function executeOnce(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const sessions = state.sessions as Sessions;
        const { clientId = '', seq = 0 } = command;
        const mine = sessions[`#${clientId}`];
        const isRepeated = clientId !== '' && mine !== undefined && seq <= mine.seq;
        const fresh = ctx.execute(state.machine, { index, command: isRepeated ? { op: 'noop' } : command });
        const result = isRepeated ? (seq === mine.seq ? mine.result : ({ ok: false, error: 'old' } as const)) : fresh;
        if (clientId !== '' && !isRepeated) sessions[`#${clientId}`] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        const isOver = state.ballot !== null && ctx.compare(state.ballot, n) < 0;
        if (isOver) Object.assign(state, { role: 'follower', ballot: null });
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        tell(state, ctx);
      }

      export function onPromise(): void {
        // Nobody calls it: each promise comes to the RPC that has asked for it.
      }

      export function onAccepted(): void {
        // The same holds for votes.
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      const PATIENCE_MS = 80;

      /**
       * Another correct design: the others are asked by RPC, each in a branch of its own that asks again until it is answered
       * or the ballot is over. Followers are told how far the chosen values go; acceptors answer when their write is done.
       * A command waits a moment for others, which then travel together with it.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(state.promised);
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: state.lastApplied + 1, promises: {} });
        state.promises[ctx.id] = told(state, state.fromSlot);
        await ctx.persist();
        const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
        await Promise.all(
          ctx.peers.map(async (from) => {
            if (!rules(state, n, ctx)) return;
            const reply = await answerTo<PromiseSlots>(from, request, ctx);
            if (reply?.type === 'promise') takePromise(state, { from, request, reply }, ctx);
            if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
          }),
        );
      }

      async function answerTo<Reply extends PromiseSlots | AcceptedSlot>(to: NodeId, request: PrepareSlots | AcceptSlot, ctx: MultiPaxosContext): Promise<Reply | Nack | undefined> {
        try {
          return (await ctx.rpc(to, request, PATIENCE_MS)) as Reply | Nack;
        } catch {
          return undefined;
        }
      }

      function told(state: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        return Object.entries(state.accepted)
          .map(([slot, vote]) => ({ slot: Number(slot), ...vote }))
          .filter(({ slot }) => slot >= fromSlot && slot <= toSlot);
      }

      /** Whether this server still leads by this ballot, or tries to. */
      const rules = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => state.role !== 'follower' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): Nack | Promise<PromiseSlots> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        const accepted = told(state, fromSlot, toSlot);
        return ctx.persist().then(() => ({ type: 'promise', n, accepted }));
      }

      /** Compared with what is promised; where it is not behind, it is promised now. */
      function isBehind(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return true;
        onBallot(state, n, ctx);
        return false;
      }

      function takePromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (state.role !== 'candidate' || !rules(state, request.n, ctx)) return;
        state.promises = { ...state.promises, [from]: reply.accepted };
        const all = Object.values(state.promises) as (readonly SlotVote[])[];
        if (all.length < quorum(ctx)) return;
        const values = new Map<Slot, SlotVote>();
        for (const vote of all.flat().sort((one, other) => ctx.compare(one.n, other.n))) values.set(vote.slot, vote);
        state.role = 'leader';
        state.votes = {};
        state.nextSlot = state.fromSlot;
        const end = Math.max(state.fromSlot - 1, ...values.keys());
        while (state.nextSlot <= end) put(state, values.get(state.nextSlot)?.v ?? { op: 'noop' }, ctx);
      }

      const quorum = ({ peers }: MultiPaxosContext): number => Math.ceil((peers.length + 2) / 2);

      export async function propose(state: ReplicaState, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        await ctx.after(5);
        if (rules(state, n, ctx)) put(state, v, ctx);
      }

      function put(state: ReplicaState, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        const slot = state.nextSlot++;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const peer of ctx.peers) void ask(state, peer, { type: 'accept', n, slot, v }, ctx);
      }

      async function ask(state: ReplicaState, from: NodeId, request: AcceptSlot, ctx: MultiPaxosContext): Promise<void> {
        while (rules(state, request.n, ctx) && !hasAnswered(state, request.slot, from)) {
          const reply = await answerTo<AcceptedSlot>(from, request, ctx);
          if (reply?.type === 'accepted') takeVote(state, { from, request, reply }, ctx);
          if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
        }
      }

      const hasAnswered = ({ votes }: ReplicaState, slot: Slot, from: NodeId): boolean => ((votes[slot] ?? []) as readonly NodeId[]).includes(from);

      export async function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): Promise<AcceptedSlot | Nack> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      function takeVote(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        if (state.role !== 'leader' || !rules(state, n, ctx) || !(slot in state.votes) || hasAnswered(state, slot, from)) return;
        const voters = [...(state.votes[slot] as readonly NodeId[]), from];
        state.votes[slot] = voters;
        if (voters.length !== quorum(ctx)) return;
        learn(state, { slot, v }, ctx);
        tell(state, ctx);
      }

      function tell(state: ReplicaState, ctx: MultiPaxosContext): void {
        let chosenUpTo = state.fromSlot - 1;
        for (let slot = state.fromSlot; ((state.votes[slot] ?? []) as readonly NodeId[]).length >= quorum(ctx); slot++) chosenUpTo = slot;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot as Ballot, chosenUpTo });
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return;
        for (const { slot, n, v } of told(state, 1, message.chosenUpTo)) if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        if (slot in state.chosen) return;
        state.chosen[slot] = v;
        for (let next = state.lastApplied + 1; next in state.chosen; next++) {
          const command = state.chosen[next] as Command;
          const result = executeOnce(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      type Sessions = Record<string, { readonly seq: number; readonly result: ApplyResult } | undefined>;

      function executeOnce(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const sessions = state.sessions as Sessions;
        const { clientId = '', seq = 0 } = command;
        const mine = sessions[`#${clientId}`];
        const isRepeated = clientId !== '' && mine !== undefined && seq <= mine.seq;
        const fresh = ctx.execute(state.machine, { index, command: isRepeated ? { op: 'noop' } : command });
        const result = isRepeated ? (seq === mine.seq ? mine.result : ({ ok: false, error: 'old' } as const)) : fresh;
        if (clientId !== '' && !isRepeated) sessions[`#${clientId}`] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        const isOver = state.ballot !== null && ctx.compare(state.ballot, n) < 0;
        if (isOver) Object.assign(state, { role: 'follower', ballot: null });
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        tell(state, ctx);
      }

      export function onPromise(): void {
        // Nobody calls it: each promise comes to the RPC that has asked for it.
      }

      export function onAccepted(): void {
        // The same holds for votes.
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      const PATIENCE_MS = 80;

      /**
       * Another correct design: the others are asked by RPC, each in a branch of its own that asks again until it is answered
       * or the ballot is over. Followers are told how far the chosen values go; acceptors answer when their write is done.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(state.promised);
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: state.lastApplied + 1, promises: {} });
        state.promises[ctx.id] = told(state, state.fromSlot);
        await ctx.persist();
        const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
        await Promise.all(
          ctx.peers.map(async (from) => {
            if (!rules(state, n, ctx)) return;
            const reply = await answerTo<PromiseSlots>(from, request, ctx);
            if (reply?.type === 'promise') onPromise(state, { from, request, reply }, ctx);
            if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
          }),
        );
      }

      async function answerTo<Reply extends PromiseSlots | AcceptedSlot>(to: NodeId, request: PrepareSlots | AcceptSlot, ctx: MultiPaxosContext): Promise<Reply | Nack | undefined> {
        try {
          return (await ctx.rpc(to, request, PATIENCE_MS)) as Reply | Nack;
        } catch {
          return undefined;
        }
      }

      function told(state: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        return Object.entries(state.accepted)
          .map(([slot, vote]) => ({ slot: Number(slot), ...vote }))
          .filter(({ slot }) => slot >= fromSlot && slot <= toSlot);
      }

      /** Whether this server still leads by this ballot, or tries to. */
      const rules = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => state.role !== 'follower' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): Nack | Promise<PromiseSlots> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        const accepted = told(state, fromSlot, toSlot);
        return ctx.persist().then(() => ({ type: 'promise', n, accepted }));
      }

      /** Compared with what is promised; where it is not behind, it is promised now. */
      function isBehind(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return true;
        onBallot(state, n, ctx);
        return false;
      }

      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (state.role !== 'candidate' || !rules(state, request.n, ctx)) return;
        state.promises = { ...state.promises, [from]: reply.accepted };
        const all = Object.values(state.promises) as (readonly SlotVote[])[];
        if (all.length < quorum(ctx)) return;
        const values = new Map<Slot, SlotVote>();
        for (const vote of all.flat().sort((one, other) => ctx.compare(one.n, other.n))) values.set(vote.slot, vote);
        state.role = 'leader';
        state.votes = {};
        state.nextSlot = state.fromSlot;
        const end = Math.max(state.fromSlot - 1, ...values.keys());
        while (state.nextSlot <= end) propose(state, values.get(state.nextSlot)?.v ?? { op: 'noop' }, ctx);
      }

      const quorum = ({ peers }: MultiPaxosContext): number => Math.ceil((peers.length + 2) / 2);

      export function propose(state: ReplicaState, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        const slot = state.nextSlot++;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const peer of ctx.peers) void ask(state, peer, { type: 'accept', n, slot, v }, ctx);
      }

      async function ask(state: ReplicaState, from: NodeId, request: AcceptSlot, ctx: MultiPaxosContext): Promise<void> {
        while (rules(state, request.n, ctx) && !hasAnswered(state, request.slot, from)) {
          const reply = await answerTo<AcceptedSlot>(from, request, ctx);
          if (reply?.type === 'accepted') onAccepted(state, { from, request, reply }, ctx);
          if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
        }
      }

      const hasAnswered = ({ votes }: ReplicaState, slot: Slot, from: NodeId): boolean => ((votes[slot] ?? []) as readonly NodeId[]).includes(from);

      export async function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): Promise<AcceptedSlot | Nack> {
        if (isBehind(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        if (state.role !== 'leader' || !rules(state, n, ctx) || !(slot in state.votes) || hasAnswered(state, slot, from)) return;
        const voters = [...(state.votes[slot] as readonly NodeId[]), from];
        state.votes[slot] = voters;
        if (voters.length !== quorum(ctx)) return;
        learn(state, { slot, v }, ctx);
        tell(state, ctx);
      }

      function tell(state: ReplicaState, ctx: MultiPaxosContext): void {
        let chosenUpTo = state.fromSlot - 1;
        for (let slot = state.fromSlot; ((state.votes[slot] ?? []) as readonly NodeId[]).length >= quorum(ctx); slot++) chosenUpTo = slot;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot as Ballot, chosenUpTo });
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return;
        for (const { slot, n, v } of told(state, 1, message.chosenUpTo)) if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        if (slot in state.chosen) return;
        state.chosen[slot] = v;
        for (let next = state.lastApplied + 1; next in state.chosen; next++) {
          const command = state.chosen[next] as Command;
          const result = executeOnce(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      type Sessions = Record<string, { readonly seq: number; readonly result: ApplyResult } | undefined>;

      function executeOnce(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const sessions = state.sessions as Sessions;
        const { clientId = '', seq = 0 } = command;
        const mine = sessions[`#${clientId}`];
        const isRepeated = clientId !== '' && mine !== undefined && seq <= mine.seq;
        const fresh = ctx.execute(state.machine, { index, command: isRepeated ? { op: 'noop' } : command });
        const result = isRepeated ? (seq === mine.seq ? mine.result : ({ ok: false, error: 'old' } as const)) : fresh;
        if (clientId !== '' && !isRepeated) sessions[`#${clientId}`] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        const isOver = state.ballot !== null && ctx.compare(state.ballot, n) < 0;
        if (isOver) Object.assign(state, { role: 'follower', ballot: null });
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        tell(state, ctx);
      }
solutions/task-14-multi-paxos/accepted/by-batches.ts:
  - release: 0.1.0+de4fee02
    textDigest: e3fdf94c252ed7d953b8b02396fee1cbc08fb550
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      /** So many slots are prepared at once. */
      const BATCH = 10;

      /** What a leader or candidate remembers besides. */
      interface Phase1 {
        /** The batch under way; all before it is prepared. */
        from: Slot;
        isOpen: boolean;
        /** Commands that wait for the next batch. */
        queue: Command[];
      }

      const phase1 = (state: ReplicaState): Phase1 => state.own['phase1'] as Phase1;

      /**
       * Another correct design: phase 1 goes batch by batch, all under one ballot; when one is full, or has told of anything, the next is prepared
       * before a command is proposed. Chosen values are told one by one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        become(state, 'candidate', n);
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.own['phase1'] = { from: state.fromSlot, isOpen: true, queue: [] } satisfies Phase1;
        beginBatch(state, ctx);
      }

      function become(state: ReplicaState, role: ReplicaState['role'], ballot: Ballot | null): void {
        state.role = role;
        state.ballot = ballot;
      }

      function beginBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        state.promises = { [ctx.id]: tell(state, from, from + BATCH - 1) };
        void ctx.persist();
        askForBatch(state, ctx);
      }

      function askForBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        for (const peer of ctx.peers)
          if (!(peer in state.promises))
            ctx.send(peer, { type: 'prepare', n: state.ballot as Ballot, fromSlot: from, toSlot: from + BATCH - 1 });
      }

      function tell(state: ReplicaState, from: Slot, to: Slot | undefined): SlotVote[] {
        const last = to ?? Math.max(0, ...Object.keys(state.accepted).map(Number));
        const told: SlotVote[] = [];
        for (let slot = from; slot <= last; slot++) {
          const vote = state.accepted[slot];
          if (vote) told.push({ slot, ...vote });
        }
        return told;
      }

      export function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): PromiseSlots | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        void ctx.persist();
        return { type: 'promise', n, accepted: tell(state, fromSlot, toSlot) };
      }

      function isRefused(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        onBallot(state, n, ctx);
        return ctx.compare(n, state.promised as Ballot) < 0;
      }

      export function onPromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        if (!isMine(state, request.n, ctx)) return;
        const batch = phase1(state);
        if (!batch.isOpen || request.fromSlot !== batch.from) return;
        state.promises[from] = reply.accepted;
        const told = Object.values(state.promises) as (readonly SlotVote[])[];
        if (told.length * 2 <= ctx.peers.length + 1) return;
        batch.isOpen = false;
        if (state.role === 'candidate') {
          become(state, 'leader', state.ballot);
          state.votes = {};
          state.nextSlot = state.fromSlot;
        }
        settleBatch(state, told.flat(), ctx);
      }

      const isMine = ({ role, ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        role !== 'follower' && ballot !== null && ctx.compare(ballot, n) === 0;

      function settleBatch(state: ReplicaState, told: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const last = Math.max(...told.map(({ slot }) => slot));
        while (state.nextSlot <= last) {
          const slot = state.nextSlot++;
          const here = told.filter((vote) => vote.slot === slot);
          const best = here.find((one) => here.every((other) => ctx.compare(one.n, other.n) >= 0));
          proposeIn(state, slot, best?.v ?? { op: 'noop' }, ctx);
        }
        // Whoever has accepted something here may have gone on behind this batch: commands wait until that is known.
        if (told.length > 0) return nextBatch(state, ctx);
        drain(state, ctx);
      }

      function nextBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        batch.from += BATCH;
        batch.isOpen = true;
        beginBatch(state, ctx);
      }

      function drain(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        while (!batch.isOpen && batch.queue.length > 0) {
          if (state.nextSlot >= batch.from + BATCH) return nextBatch(state, ctx);
          proposeIn(state, state.nextSlot++, batch.queue.shift() as Command, ctx);
        }
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        phase1(state).queue.push(command);
        drain(state, ctx);
      }

      function proposeIn(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const to of ctx.peers) ctx.send(to, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        const voters = state.votes[slot] as NodeId[] | undefined;
        if (state.role !== 'leader' || !isMine(state, n, ctx) || voters === undefined || voters.includes(from)) return;
        voters.push(from);
        if (voters.length * 2 <= ctx.peers.length + 1) return;
        for (const to of ctx.peers) ctx.send(to, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('slot' in message) learn(state, message, ctx);
      }

      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] = v;
        const due = state.lastApplied + 1;
        const command = state.chosen[due];
        if (command === undefined) return;
        const result = apply(state, due, command, ctx);
        state.lastApplied = due;
        ctx.apply(due, command, result);
        const next = state.chosen[due + 1];
        if (next) learn(state, { slot: due + 1, v: next }, ctx);
      }

      function apply(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const who = JSON.stringify([command.clientId ?? null]);
        const seq = command.seq ?? null;
        const before = state.sessions[who] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        if (seq !== null && before && before.seq >= seq) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return before.seq > seq ? { ok: false, error: 'superseded' } : before.result;
        }
        const result = ctx.execute(state.machine, { index, command });
        if (seq !== null) state.sessions[who] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) become(state, 'follower', null);
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (phase1(state).isOpen) askForBatch(state, ctx);
        for (const [key, voters] of Object.entries(state.votes) as unknown as [string, NodeId[]][]) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || slot in state.chosen) continue;
          for (const to of ctx.peers.filter((peer) => !voters.includes(peer)))
            ctx.send(to, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /** So many slots are prepared at once. */
      const BATCH = 10;

      /** What a leader or candidate remembers besides. */
      interface Phase1 {
        /** The batch under way; all before it is prepared. */
        from: Slot;
        isOpen: boolean;
        /** Commands that wait for the next batch. */
        queue: Command[];
      }

      const phase1 = (state: ReplicaState): Phase1 => state.own['phase1'] as Phase1;

      /**
       * Another correct design: phase 1 goes batch by batch, all under one ballot; when one is full, or has told of anything, the next is prepared
       * before a command is proposed. Chosen values are told one by one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        become(state, 'candidate', n);
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.own['phase1'] = { from: state.fromSlot, isOpen: true, queue: [] } satisfies Phase1;
        beginBatch(state, ctx);
      }

      function become(state: ReplicaState, role: ReplicaState['role'], ballot: Ballot | null): void {
        state.role = role;
        state.ballot = ballot;
      }

      function beginBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        state.promises = { [ctx.id]: tell(state, from, from + BATCH - 1) };
        void ctx.persist();
        askForBatch(state, ctx);
      }

      function askForBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        for (const peer of ctx.peers) if (!(peer in state.promises)) ctx.send(peer, { type: 'prepare', n: state.ballot as Ballot, fromSlot: from, toSlot: from + BATCH - 1 });
      }

      function tell(state: ReplicaState, from: Slot, to: Slot | undefined): SlotVote[] {
        const last = to ?? Math.max(0, ...Object.keys(state.accepted).map(Number));
        const told: SlotVote[] = [];
        for (let slot = from; slot <= last; slot++) {
          const vote = state.accepted[slot];
          if (vote) told.push({ slot, ...vote });
        }
        return told;
      }

      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        void ctx.persist();
        return { type: 'promise', n, accepted: tell(state, fromSlot, toSlot) };
      }

      function isRefused(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        onBallot(state, n, ctx);
        return ctx.compare(n, state.promised as Ballot) < 0;
      }

      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (!isMine(state, request.n, ctx)) return;
        const batch = phase1(state);
        if (!batch.isOpen || request.fromSlot !== batch.from) return;
        state.promises[from] = reply.accepted;
        const told = Object.values(state.promises) as (readonly SlotVote[])[];
        if (told.length * 2 <= ctx.peers.length + 1) return;
        batch.isOpen = false;
        if (state.role === 'candidate') {
          become(state, 'leader', state.ballot);
          state.votes = {};
          state.nextSlot = state.fromSlot;
        }
        settleBatch(state, told.flat(), ctx);
      }

      const isMine = ({ role, ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => role !== 'follower' && ballot !== null && ctx.compare(ballot, n) === 0;

      function settleBatch(state: ReplicaState, told: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const last = Math.max(...told.map(({ slot }) => slot));
        while (state.nextSlot <= last) {
          const slot = state.nextSlot++;
          const here = told.filter((vote) => vote.slot === slot);
          const best = here.find((one) => here.every((other) => ctx.compare(one.n, other.n) >= 0));
          proposeIn(state, slot, best?.v ?? { op: 'noop' }, ctx);
        }
        // Whoever has accepted something here may have gone on behind this batch: commands wait until that is known.
        if (told.length > 0) return nextBatch(state, ctx);
        drain(state, ctx);
      }

      function nextBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        batch.from += BATCH;
        batch.isOpen = true;
        beginBatch(state, ctx);
      }

      function drain(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        while (!batch.isOpen && batch.queue.length > 0) {
          if (state.nextSlot >= batch.from + BATCH) return nextBatch(state, ctx);
          proposeIn(state, state.nextSlot++, batch.queue.shift() as Command, ctx);
        }
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        phase1(state).queue.push(command);
        drain(state, ctx);
      }

      function proposeIn(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const to of ctx.peers) ctx.send(to, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const voters = state.votes[slot] as NodeId[] | undefined;
        if (state.role !== 'leader' || !isMine(state, n, ctx) || voters === undefined || voters.includes(from)) return;
        voters.push(from);
        if (voters.length * 2 <= ctx.peers.length + 1) return;
        for (const to of ctx.peers) ctx.send(to, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('slot' in message) learn(state, message, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] = v;
        const due = state.lastApplied + 1;
        const command = state.chosen[due];
        if (command === undefined) return;
        const result = apply(state, due, command, ctx);
        state.lastApplied = due;
        ctx.apply(due, command, result);
        const next = state.chosen[due + 1];
        if (next) learn(state, { slot: due + 1, v: next }, ctx);
      }

      function apply(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const who = JSON.stringify([command.clientId ?? null]);
        const seq = command.seq ?? null;
        const before = state.sessions[who] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        if (seq !== null && before && before.seq >= seq) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return before.seq > seq ? { ok: false, error: 'superseded' } : before.result;
        }
        const result = ctx.execute(state.machine, { index, command });
        if (seq !== null) state.sessions[who] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) become(state, 'follower', null);
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (phase1(state).isOpen) askForBatch(state, ctx);
        for (const [key, voters] of Object.entries(state.votes) as unknown as [string, NodeId[]][]) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || slot in state.chosen) continue;
          for (const to of ctx.peers.filter((peer) => !voters.includes(peer))) ctx.send(to, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /** So many slots are prepared at once. */
      const BATCH = 10;

      /** What a leader or candidate remembers besides. */
      interface Phase1 {
        /** The batch under way; all before it is prepared. */
        from: Slot;
        isOpen: boolean;
        /** Commands that wait for the next batch. */
        queue: Command[];
      }

      const phase1 = (state: ReplicaState): Phase1 => state.own['phase1'] as Phase1;

      /**
       * Another correct design: phase 1 goes batch by batch, all under one ballot; when one is full, the next is prepared before
       * anything is proposed there. Chosen values are told one by one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        become(state, 'candidate', n);
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.own['phase1'] = { from: state.fromSlot, isOpen: true, queue: [] } satisfies Phase1;
        beginBatch(state, ctx);
      }

      function become(state: ReplicaState, role: ReplicaState['role'], ballot: Ballot | null): void {
        state.role = role;
        state.ballot = ballot;
      }

      function beginBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        state.promises = { [ctx.id]: tell(state, from, from + BATCH - 1) };
        void ctx.persist();
        askForBatch(state, ctx);
      }

      function askForBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const { from } = phase1(state);
        for (const peer of ctx.peers) if (!(peer in state.promises)) ctx.send(peer, { type: 'prepare', n: state.ballot as Ballot, fromSlot: from, toSlot: from + BATCH - 1 });
      }

      function tell(state: ReplicaState, from: Slot, to: Slot | undefined): SlotVote[] {
        const last = to ?? Math.max(0, ...Object.keys(state.accepted).map(Number));
        const told: SlotVote[] = [];
        for (let slot = from; slot <= last; slot++) {
          const vote = state.accepted[slot];
          if (vote) told.push({ slot, ...vote });
        }
        return told;
      }

      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        void ctx.persist();
        return { type: 'promise', n, accepted: tell(state, fromSlot, toSlot) };
      }

      function isRefused(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        onBallot(state, n, ctx);
        return ctx.compare(n, state.promised as Ballot) < 0;
      }

      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (!isMine(state, request.n, ctx)) return;
        const batch = phase1(state);
        if (!batch.isOpen || request.fromSlot !== batch.from) return;
        state.promises[from] = reply.accepted;
        const told = Object.values(state.promises) as (readonly SlotVote[])[];
        if (told.length * 2 <= ctx.peers.length + 1) return;
        batch.isOpen = false;
        if (state.role === 'candidate') {
          become(state, 'leader', state.ballot);
          state.votes = {};
          state.nextSlot = state.fromSlot;
        }
        settleBatch(state, told.flat(), ctx);
      }

      const isMine = ({ role, ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => role !== 'follower' && ballot !== null && ctx.compare(ballot, n) === 0;

      function settleBatch(state: ReplicaState, told: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const last = Math.max(...told.map(({ slot }) => slot));
        while (state.nextSlot <= last) {
          const slot = state.nextSlot++;
          const here = told.filter((vote) => vote.slot === slot);
          const best = here.find((one) => here.every((other) => ctx.compare(one.n, other.n) >= 0));
          proposeIn(state, slot, best?.v ?? { op: 'noop' }, ctx);
        }
        // If the batch is full, others may have gone on behind it.
        if (state.nextSlot >= phase1(state).from + BATCH) return nextBatch(state, ctx);
        drain(state, ctx);
      }

      function nextBatch(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        batch.from += BATCH;
        batch.isOpen = true;
        beginBatch(state, ctx);
      }

      function drain(state: ReplicaState, ctx: MultiPaxosContext): void {
        const batch = phase1(state);
        while (!batch.isOpen && batch.queue.length > 0) {
          if (state.nextSlot >= batch.from + BATCH) return nextBatch(state, ctx);
          proposeIn(state, state.nextSlot++, batch.queue.shift() as Command, ctx);
        }
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        phase1(state).queue.push(command);
        drain(state, ctx);
      }

      function proposeIn(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = [ctx.id];
        void ctx.persist();
        for (const to of ctx.peers) ctx.send(to, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (isRefused(state, n, ctx)) return { type: 'nack', n, promised: state.promised as Ballot };
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const voters = state.votes[slot] as NodeId[] | undefined;
        if (state.role !== 'leader' || !isMine(state, n, ctx) || voters === undefined || voters.includes(from)) return;
        voters.push(from);
        if (voters.length * 2 <= ctx.peers.length + 1) return;
        for (const to of ctx.peers) ctx.send(to, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('slot' in message) learn(state, message, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] = v;
        const due = state.lastApplied + 1;
        const command = state.chosen[due];
        if (command === undefined) return;
        const result = apply(state, due, command, ctx);
        state.lastApplied = due;
        ctx.apply(due, command, result);
        const next = state.chosen[due + 1];
        if (next) learn(state, { slot: due + 1, v: next }, ctx);
      }

      function apply(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const who = JSON.stringify([command.clientId ?? null]);
        const seq = command.seq ?? null;
        const before = state.sessions[who] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        if (seq !== null && before && before.seq >= seq) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return before.seq > seq ? { ok: false, error: 'superseded' } : before.result;
        }
        const result = ctx.execute(state.machine, { index, command });
        if (seq !== null) state.sessions[who] = { seq, result };
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) become(state, 'follower', null);
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (phase1(state).isOpen) askForBatch(state, ctx);
        for (const [key, voters] of Object.entries(state.votes) as unknown as [string, NodeId[]][]) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || slot in state.chosen) continue;
          for (const to of ctx.peers.filter((peer) => !voters.includes(peer))) ctx.send(to, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
      }
solutions/task-14-multi-paxos/accepted/decided-at-once.ts:
  - release: 0.1.0+de4fee02
    textDigest: 038dc08d6cabd19167a2435f852c43931f9bb43a
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      /**
       * Another correct design: each chosen value is told by itself, acceptors that refuse stay silent, handlers wait for their
       * writes, and a leader writes while the others are asked: its own vote counts when it is on disk.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(highestHeard(state));
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: firstOpen(state), promises: {} });
        await ctx.persist();
        if (!isCurrent(state, n, ctx)) return;
        state.promises[ctx.id] = openVotes(state, state.fromSlot);
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      const highestHeard = (state: ReplicaState): Ballot | null =>
        (state.own['heard'] as Ballot | undefined) ?? state.promised;

      function firstOpen({ chosen }: ReplicaState): Slot {
        let slot = 1;
        while (slot in chosen) slot++;
        return slot;
      }

      function openVotes({ accepted }: ReplicaState, from: Slot, to?: Slot): SlotVote[] {
        return Object.entries(accepted).flatMap(([key, vote]) =>
          Number(key) < from || Number(key) > (to ?? Infinity) ? [] : [{ slot: Number(key), ...vote }],
        );
      }

      const isCurrent = ({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        ballot !== null && ctx.compare(ballot, n) === 0;

      export async function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): Promise<PromiseSlots | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        const accepted = openVotes(state, fromSlot, toSlot);
        await ctx.persist();
        return { type: 'promise', n, accepted };
      }

      /** From the first thing that it does for a ballot on, an acceptor has promised it. */
      function mayAnswer(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        const order = state.promised === null ? 1 : ctx.compare(n, state.promised);
        if (order > 0) state.promised = n;
        onBallot(state, n, ctx);
        return order >= 0;
      }

      export function onPromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): Promise<void> | undefined {
        for (const vote of reply.accepted) onBallot(state, vote.n, ctx);
        if (state.role !== 'candidate' || !isCurrent(state, request.n, ctx)) return undefined;
        state.promises[from] = reply.accepted;
        const quorum = Object.values(state.promises) as (readonly SlotVote[])[];
        if (2 * quorum.length <= ctx.peers.length + 1) return undefined;
        state.role = 'leader';
        state.votes = {};
        const told = quorum.flat();
        const last = told.reduce((max, { slot }) => Math.max(max, slot), state.fromSlot - 1);
        state.nextSlot = last + 1;
        const asked: Promise<void>[] = [];
        for (let slot = state.fromSlot; slot <= last; slot++) {
          const [best] = told.filter((vote) => vote.slot === slot).sort((one, other) => ctx.compare(other.n, one.n));
          asked.push(ask(state, slot, best ? best.v : { op: 'noop' }, ctx));
        }
        return Promise.all(asked).then(() => undefined);
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
        const slot = state.nextSlot;
        state.nextSlot = slot + 1;
        return ask(state, slot, command, ctx);
      }

      async function ask(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = {};
        for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
        await ctx.persist();
        count(state, ctx.id, { n, slot, v }, ctx);
      }

      export async function onAccept(
        state: ReplicaState,
        { n, slot, v }: AcceptSlot,
        ctx: MultiPaxosContext,
      ): Promise<AcceptedSlot | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(
        state: ReplicaState,
        { from, request }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        count(state, from, request, ctx);
      }

      function count(
        state: ReplicaState,
        from: NodeId,
        { n, slot, v }: Omit<AcceptSlot, 'type'>,
        ctx: MultiPaxosContext,
      ): void {
        if (state.role !== 'leader' || !isCurrent(state, n, ctx) || slot in state.chosen) return;
        const voters = state.votes[slot] as Record<NodeId, true>;
        voters[from] = true;
        if (2 * Object.keys(voters).length <= ctx.peers.length + 1) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('v' in message) learn(state, message, ctx);
      }

      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] = v;
        while (state.lastApplied + 1 in state.chosen) {
          const next = state.lastApplied + 1;
          const command = state.chosen[next] as Command;
          const result = resultOf(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      function resultOf(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq = 0 } = command;
        if (clientId === undefined) return ctx.execute(state.machine, { index, command });
        const last = state.sessions[`of ${clientId}`] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        const isNew = last === undefined || last.seq < seq;
        const result = ctx.execute(state.machine, { index, command: isNew ? command : { op: 'noop' } });
        if (!isNew) return last.seq === seq ? last.result : { ok: false, error: 'too old' };
        state.sessions[`of ${clientId}`] = { seq, result };
        return result;
      }

      /** Whoever was refused or deposed waits longer than the others before it tries again. */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        const heard = highestHeard(state);
        if (heard === null || ctx.compare(heard, n) < 0) state.own['heard'] = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        Object.assign(state, { role: 'follower', ballot: null, promises: {}, votes: {} });
        ctx.setTimer('election', 250 + Math.floor(ctx.random() * 150));
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        for (const slot of Object.keys(state.votes).map(Number)) {
          const vote = state.accepted[slot];
          if (slot in state.chosen || !vote) continue;
          for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v: vote.v });
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /**
       * Another correct design: each chosen value is told by itself, acceptors that refuse stay silent, handlers wait for their
       * writes, and a leader writes while the others are asked: its own vote counts when it is on disk.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(highestHeard(state));
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: firstOpen(state), promises: {} });
        await ctx.persist();
        if (!isCurrent(state, n, ctx)) return;
        state.promises[ctx.id] = openVotes(state, state.fromSlot);
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      const highestHeard = (state: ReplicaState): Ballot | null => (state.own['heard'] as Ballot | undefined) ?? state.promised;

      function firstOpen({ chosen }: ReplicaState): Slot {
        let slot = 1;
        while (slot in chosen) slot++;
        return slot;
      }

      function openVotes({ accepted }: ReplicaState, from: Slot, to?: Slot): SlotVote[] {
        return Object.entries(accepted).flatMap(([key, vote]) => (Number(key) < from || Number(key) > (to ?? Infinity) ? [] : [{ slot: Number(key), ...vote }]));
      }

      const isCurrent = ({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => ballot !== null && ctx.compare(ballot, n) === 0;

      export async function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): Promise<PromiseSlots | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        const accepted = openVotes(state, fromSlot, toSlot);
        await ctx.persist();
        return { type: 'promise', n, accepted };
      }

      /** From the first thing that it does for a ballot on, an acceptor has promised it. */
      function mayAnswer(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        const order = state.promised === null ? 1 : ctx.compare(n, state.promised);
        if (order > 0) state.promised = n;
        onBallot(state, n, ctx);
        return order >= 0;
      }

      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): Promise<void> | undefined {
        for (const vote of reply.accepted) onBallot(state, vote.n, ctx);
        if (state.role !== 'candidate' || !isCurrent(state, request.n, ctx)) return undefined;
        state.promises[from] = reply.accepted;
        const quorum = Object.values(state.promises) as (readonly SlotVote[])[];
        if (2 * quorum.length <= ctx.peers.length + 1) return undefined;
        state.role = 'leader';
        state.votes = {};
        const told = quorum.flat();
        const last = told.reduce((max, { slot }) => Math.max(max, slot), state.fromSlot - 1);
        state.nextSlot = last + 1;
        const asked: Promise<void>[] = [];
        for (let slot = state.fromSlot; slot <= last; slot++) {
          const [best] = told.filter((vote) => vote.slot === slot).sort((one, other) => ctx.compare(other.n, one.n));
          asked.push(ask(state, slot, best ? best.v : { op: 'noop' }, ctx));
        }
        return Promise.all(asked).then(() => undefined);
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
        const slot = state.nextSlot;
        state.nextSlot = slot + 1;
        return ask(state, slot, command, ctx);
      }

      async function ask(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = {};
        for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
        await ctx.persist();
        count(state, ctx.id, { n, slot, v }, ctx);
      }

      export async function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): Promise<AcceptedSlot | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        count(state, from, request, ctx);
      }

      function count(state: ReplicaState, from: NodeId, { n, slot, v }: Omit<AcceptSlot, 'type'>, ctx: MultiPaxosContext): void {
        if (state.role !== 'leader' || !isCurrent(state, n, ctx) || slot in state.chosen) return;
        const voters = state.votes[slot] as Record<NodeId, true>;
        voters[from] = true;
        if (2 * Object.keys(voters).length <= ctx.peers.length + 1) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('v' in message) learn(state, message, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] = v;
        while (state.lastApplied + 1 in state.chosen) {
          const next = state.lastApplied + 1;
          const command = state.chosen[next] as Command;
          const result = resultOf(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      function resultOf(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq = 0 } = command;
        if (clientId === undefined) return ctx.execute(state.machine, { index, command });
        const last = state.sessions[`of ${clientId}`] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        const isNew = last === undefined || last.seq < seq;
        const result = ctx.execute(state.machine, { index, command: isNew ? command : { op: 'noop' } });
        if (!isNew) return last.seq === seq ? last.result : { ok: false, error: 'too old' };
        state.sessions[`of ${clientId}`] = { seq, result };
        return result;
      }

      /** Whoever was refused or deposed waits longer than the others before it tries again. */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        const heard = highestHeard(state);
        if (heard === null || ctx.compare(heard, n) < 0) state.own['heard'] = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        Object.assign(state, { role: 'follower', ballot: null, promises: {}, votes: {} });
        ctx.setTimer('election', 250 + Math.floor(ctx.random() * 150));
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        for (const slot of Object.keys(state.votes).map(Number)) {
          const vote = state.accepted[slot];
          if (slot in state.chosen || !vote) continue;
          for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v: vote.v });
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /**
       * Another correct design: each chosen value is told by itself, acceptors that refuse stay silent, handlers wait for their
       * writes, and a leader writes while the others are asked: its own vote counts when it is on disk.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(highestHeard(state));
        Object.assign(state, { role: 'candidate', ballot: n, promised: n, fromSlot: firstOpen(state), promises: {} });
        await ctx.persist();
        if (!isCurrent(state, n, ctx)) return;
        state.promises[ctx.id] = openVotes(state, state.fromSlot);
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      const highestHeard = (state: ReplicaState): Ballot | null => (state.own['heard'] as Ballot | undefined) ?? state.promised;

      function firstOpen({ chosen }: ReplicaState): Slot {
        let slot = 1;
        while (slot in chosen) slot++;
        return slot;
      }

      function openVotes({ accepted }: ReplicaState, from: Slot, to?: Slot): SlotVote[] {
        return Object.entries(accepted).flatMap(([key, vote]) => (Number(key) < from || Number(key) > (to ?? Infinity) ? [] : [{ slot: Number(key), ...vote }]));
      }

      const isCurrent = ({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => ballot !== null && ctx.compare(ballot, n) === 0;

      export async function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): Promise<PromiseSlots | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        const accepted = openVotes(state, fromSlot, toSlot);
        await ctx.persist();
        return { type: 'promise', n, accepted };
      }

      /** From the first thing that it does for a ballot on, an acceptor has promised it. */
      function mayAnswer(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        const order = state.promised === null ? 1 : ctx.compare(n, state.promised);
        if (order > 0) state.promised = n;
        onBallot(state, n, ctx);
        return order >= 0;
      }

      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): Promise<void> | undefined {
        if (state.role !== 'candidate' || !isCurrent(state, request.n, ctx)) return undefined;
        state.promises[from] = reply.accepted;
        const quorum = Object.values(state.promises) as (readonly SlotVote[])[];
        if (2 * quorum.length <= ctx.peers.length + 1) return undefined;
        state.role = 'leader';
        state.votes = {};
        const told = quorum.flat();
        const last = told.reduce((max, { slot }) => Math.max(max, slot), state.fromSlot - 1);
        state.nextSlot = last + 1;
        const asked: Promise<void>[] = [];
        for (let slot = state.fromSlot; slot <= last; slot++) {
          const [best] = told.filter((vote) => vote.slot === slot).sort((one, other) => ctx.compare(other.n, one.n));
          asked.push(ask(state, slot, best ? best.v : { op: 'noop' }, ctx));
        }
        return Promise.all(asked).then(() => undefined);
      }

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
        const slot = state.nextSlot;
        state.nextSlot = slot + 1;
        return ask(state, slot, command, ctx);
      }

      async function ask(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = {};
        for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
        await ctx.persist();
        count(state, ctx.id, { n, slot, v }, ctx);
      }

      export async function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): Promise<AcceptedSlot | undefined> {
        if (!mayAnswer(state, n, ctx)) return undefined;
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        count(state, from, request, ctx);
      }

      function count(state: ReplicaState, from: NodeId, { n, slot, v }: Omit<AcceptSlot, 'type'>, ctx: MultiPaxosContext): void {
        if (state.role !== 'leader' || !isCurrent(state, n, ctx) || slot in state.chosen) return;
        const voters = (state.votes[slot] ??= {}) as Record<NodeId, true>;
        voters[from] = true;
        if (2 * Object.keys(voters).length <= ctx.peers.length + 1) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('v' in message) learn(state, message, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] = v;
        while (state.lastApplied + 1 in state.chosen) {
          const next = state.lastApplied + 1;
          const command = state.chosen[next] as Command;
          const result = resultOf(state, next, command, ctx);
          state.lastApplied = next;
          ctx.apply(next, command, result);
        }
      }

      function resultOf(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq = 0 } = command;
        if (clientId === undefined) return ctx.execute(state.machine, { index, command });
        const last = state.sessions[`of ${clientId}`] as { readonly seq: number; readonly result: ApplyResult } | undefined;
        const isNew = last === undefined || last.seq < seq;
        const result = ctx.execute(state.machine, { index, command: isNew ? command : { op: 'noop' } });
        if (!isNew) return last.seq === seq ? last.result : { ok: false, error: 'too old' };
        state.sessions[`of ${clientId}`] = { seq, result };
        return result;
      }

      /** Whoever was refused or deposed waits longer than the others before it tries again. */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        const heard = highestHeard(state);
        if (heard === null || ctx.compare(heard, n) < 0) state.own['heard'] = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        Object.assign(state, { role: 'follower', ballot: null, promises: {}, votes: {} });
        ctx.setTimer('election', 250 + Math.floor(ctx.random() * 150));
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        for (const slot of Object.keys(state.votes).map(Number)) {
          const vote = state.accepted[slot];
          if (slot in state.chosen || !vote) continue;
          for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v: vote.v });
        }
      }
solutions/task-14-multi-paxos/accepted/one-at-a-time.ts:
  - release: 0.1.0+de4fee02
    textDigest: 56e442769e00cf09b0c2784376530fcc37f9b61d
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      interface Proposal {
        readonly slot: Slot;
        readonly v: Command;
      }

      /** What a leader has to propose, in the order of the slots; only the first one is under way. */
      const todo = (state: ReplicaState): Proposal[] => (state.own['todo'] ??= []) as Proposal[];

      /**
       * Another correct design: a slot is proposed when the one before it is chosen; followers are told how far the chosen
       * values go with each heartbeat alone; sessions remember a few results, not only the last one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.promised = n;
        state.ballot = n;
        state.role = 'candidate';
        state.own = {};
        state.fromSlot = 1 + state.lastApplied;
        state.promises = { [ctx.id]: true };
        merge(state, promiseOf(state, state.fromSlot), ctx);
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      function promiseOf(state: ReplicaState, fromSlot: Slot, toSlot = Number.MAX_SAFE_INTEGER): SlotVote[] {
        const votes: SlotVote[] = [];
        for (const key in state.accepted) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (vote !== undefined && slot >= fromSlot && slot <= toSlot) votes.push({ slot, n: vote.n, v: vote.v });
        }
        return votes;
      }

      /** Of each slot the highest vote heard of. */
      function merge(state: ReplicaState, votes: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const best = (state.own['best'] ??= {}) as Record<Slot, SlotVote>;
        for (const vote of votes) {
          const known = best[vote.slot];
          if (known === undefined || ctx.compare(known.n, vote.n) < 0) best[vote.slot] = vote;
        }
      }

      export function onPrepare(state: ReplicaState, message: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        const refusal = refuse(state, message.n, ctx);
        if (refusal) return refusal;
        void ctx.persist();
        return { type: 'promise', n: message.n, accepted: promiseOf(state, message.fromSlot, message.toSlot) };
      }

      function refuse(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Nack | undefined {
        if (state.promised && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        return undefined;
      }

      export function onPromise(
        state: ReplicaState,
        { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        const isMine = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;
        if (!isMine) return;
        state.promises[from] = true;
        merge(state, reply.accepted, ctx);
        if (Object.keys(state.promises).length < majority(ctx)) return;
        state.role = 'leader';
        state.votes = {};
        const best = state.own['best'] as Record<Slot, SlotVote>;
        const last = Math.max(state.fromSlot - 1, ...Object.keys(best).map(Number));
        for (let slot = state.fromSlot; slot <= last; slot++) todo(state).push({ slot, v: best[slot]?.v ?? { op: 'noop' } });
        state.nextSlot = last + 1;
        goOn(state, ctx);
      }

      const majority = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2) + 1;

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        todo(state).push({ slot: state.nextSlot, v: command });
        state.nextSlot++;
        if (todo(state).length === 1) goOn(state, ctx);
      }

      function goOn(state: ReplicaState, ctx: MultiPaxosContext): void {
        const [first] = todo(state);
        const n = state.ballot;
        if (!first || n === null) return;
        state.votes = { [first.slot]: [ctx.id] };
        state.accepted[first.slot] = { n, v: first.v };
        void ctx.persist();
        send(first, n, ctx);
      }

      /** At first to just enough servers for a majority, always the same ones. A heartbeat asks all. */
      function send({ slot, v }: Proposal, n: Ballot, ctx: MultiPaxosContext, count = Math.ceil(ctx.peers.length / 2)): void {
        for (const peer of ctx.peers.slice(0, count)) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        const refusal = refuse(state, n, ctx);
        if (refusal) return refusal;
        state.accepted = { ...state.accepted, [slot]: { n, v } };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        const [first] = todo(state);
        if (state.role !== 'leader' || state.ballot === null || ctx.compare(state.ballot, n) !== 0 || first?.slot !== slot)
          return;
        const voters = new Set(state.votes[slot] as readonly NodeId[]).add(from);
        state.votes[slot] = [...voters];
        if (voters.size < majority(ctx)) return;
        todo(state).shift();
        learn(state, first, ctx);
        goOn(state, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        const upTo = 'chosenUpTo' in message ? message.chosenUpTo : 0;
        for (const { slot, n, v } of promiseOf(state, state.lastApplied + 1, upTo))
          if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: Proposal, ctx: MultiPaxosContext): void {
        if (!(slot in state.chosen)) state.chosen = { ...state.chosen, [slot]: v };
        for (;;) {
          const due = state.lastApplied + 1;
          const command = state.chosen[due];
          if (command === undefined) return;
          state.lastApplied = due;
          ctx.apply(due, command, once(state, due, command, ctx));
        }
      }

      /** So many results of a client are remembered. */
      const REMEMBERED = 3;

      type Results = readonly { readonly seq: number; readonly result: ApplyResult }[];

      function once(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return ctx.execute(state.machine, { index, command });
        const known = (state.sessions[`${clientId}'s`] ?? []) as Results;
        const newest = known.at(-1)?.seq ?? -Infinity;
        if (seq <= newest) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return known.find((one) => one.seq === seq)?.result ?? { ok: false, error: 'forgotten' };
        }
        const result = ctx.execute(state.machine, { index, command });
        state.sessions[`${clientId}'s`] = [...known, { seq, result }].slice(-REMEMBERED);
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        state.ballot = null;
        state.role = 'follower';
        state.own = {};
      }

      /** All before the slot under way is chosen: below `fromSlot`, or one after the other under this ballot. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot;
        if (n === null) return;
        const [first] = todo(state);
        if (first) send(first, n, ctx, ctx.peers.length);
        const chosenUpTo = (first?.slot ?? state.nextSlot) - 1;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, chosenUpTo });
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      interface Proposal {
        readonly slot: Slot;
        readonly v: Command;
      }

      /** What a leader has to propose, in the order of the slots; only the first one is under way. */
      const todo = (state: ReplicaState): Proposal[] => (state.own['todo'] ??= []) as Proposal[];

      /**
       * Another correct design: a slot is proposed when the one before it is chosen; followers are told how far the chosen
       * values go with each heartbeat alone; sessions remember a few results, not only the last one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.promised = n;
        state.ballot = n;
        state.role = 'candidate';
        state.own = {};
        state.fromSlot = 1 + state.lastApplied;
        state.promises = { [ctx.id]: true };
        merge(state, promiseOf(state, state.fromSlot), ctx);
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      function promiseOf(state: ReplicaState, fromSlot: Slot, toSlot = Number.MAX_SAFE_INTEGER): SlotVote[] {
        const votes: SlotVote[] = [];
        for (const key in state.accepted) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (vote !== undefined && slot >= fromSlot && slot <= toSlot) votes.push({ slot, n: vote.n, v: vote.v });
        }
        return votes;
      }

      /** Of each slot the highest vote heard of. */
      function merge(state: ReplicaState, votes: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const best = (state.own['best'] ??= {}) as Record<Slot, SlotVote>;
        for (const vote of votes) {
          const known = best[vote.slot];
          if (known === undefined || ctx.compare(known.n, vote.n) < 0) best[vote.slot] = vote;
        }
      }

      export function onPrepare(state: ReplicaState, message: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        const refusal = refuse(state, message.n, ctx);
        if (refusal) return refusal;
        void ctx.persist();
        return { type: 'promise', n: message.n, accepted: promiseOf(state, message.fromSlot, message.toSlot) };
      }

      function refuse(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Nack | undefined {
        if (state.promised && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        return undefined;
      }

      export function onPromise(state: ReplicaState, { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        const isMine = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;
        if (!isMine) return;
        state.promises[from] = true;
        merge(state, reply.accepted, ctx);
        if (Object.keys(state.promises).length < majority(ctx)) return;
        state.role = 'leader';
        state.votes = {};
        const best = state.own['best'] as Record<Slot, SlotVote>;
        const last = Math.max(state.fromSlot - 1, ...Object.keys(best).map(Number));
        for (let slot = state.fromSlot; slot <= last; slot++) todo(state).push({ slot, v: best[slot]?.v ?? { op: 'noop' } });
        state.nextSlot = last + 1;
        goOn(state, ctx);
      }

      const majority = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2) + 1;

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        todo(state).push({ slot: state.nextSlot, v: command });
        state.nextSlot++;
        if (todo(state).length === 1) goOn(state, ctx);
      }

      function goOn(state: ReplicaState, ctx: MultiPaxosContext): void {
        const [first] = todo(state);
        const n = state.ballot;
        if (!first || n === null) return;
        state.votes = { [first.slot]: [ctx.id] };
        state.accepted[first.slot] = { n, v: first.v };
        void ctx.persist();
        send(first, n, ctx);
      }

      /** At first to just enough servers for a majority, always the same ones. A heartbeat asks all. */
      function send({ slot, v }: Proposal, n: Ballot, ctx: MultiPaxosContext, count = Math.ceil(ctx.peers.length / 2)): void {
        for (const peer of ctx.peers.slice(0, count)) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        const refusal = refuse(state, n, ctx);
        if (refusal) return refusal;
        state.accepted = { ...state.accepted, [slot]: { n, v } };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const [first] = todo(state);
        if (state.role !== 'leader' || state.ballot === null || ctx.compare(state.ballot, n) !== 0 || first?.slot !== slot) return;
        const voters = new Set(state.votes[slot] as readonly NodeId[]).add(from);
        state.votes[slot] = [...voters];
        if (voters.size < majority(ctx)) return;
        todo(state).shift();
        learn(state, first, ctx);
        goOn(state, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        const upTo = 'chosenUpTo' in message ? message.chosenUpTo : 0;
        for (const { slot, n, v } of promiseOf(state, state.lastApplied + 1, upTo)) if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: Proposal, ctx: MultiPaxosContext): void {
        if (!(slot in state.chosen)) state.chosen = { ...state.chosen, [slot]: v };
        for (;;) {
          const due = state.lastApplied + 1;
          const command = state.chosen[due];
          if (command === undefined) return;
          state.lastApplied = due;
          ctx.apply(due, command, once(state, due, command, ctx));
        }
      }

      /** So many results of a client are remembered. */
      const REMEMBERED = 3;

      type Results = readonly { readonly seq: number; readonly result: ApplyResult }[];

      function once(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return ctx.execute(state.machine, { index, command });
        const known = (state.sessions[`${clientId}'s`] ?? []) as Results;
        const newest = known.at(-1)?.seq ?? -Infinity;
        if (seq <= newest) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return known.find((one) => one.seq === seq)?.result ?? { ok: false, error: 'forgotten' };
        }
        const result = ctx.execute(state.machine, { index, command });
        state.sessions[`${clientId}'s`] = [...known, { seq, result }].slice(-REMEMBERED);
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        state.ballot = null;
        state.role = 'follower';
        state.own = {};
      }

      /** All before the slot under way is chosen: below `fromSlot`, or one after the other under this ballot. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot;
        if (n === null) return;
        const [first] = todo(state);
        if (first) send(first, n, ctx, ctx.peers.length);
        const chosenUpTo = (first?.slot ?? state.nextSlot) - 1;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, chosenUpTo });
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      interface Proposal {
        readonly slot: Slot;
        readonly v: Command;
      }

      /** What a leader has to propose, in the order of the slots; only the first one is under way. */
      const todo = (state: ReplicaState): Proposal[] => (state.own['todo'] ??= []) as Proposal[];

      /**
       * Another correct design: a slot is proposed when the one before it is chosen; followers are told how far the chosen
       * values go with each heartbeat alone; sessions remember a few results, not only the last one.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.promised = n;
        state.ballot = n;
        state.role = 'candidate';
        state.own = {};
        state.fromSlot = 1 + state.lastApplied;
        state.promises = { [ctx.id]: true };
        merge(state, promiseOf(state, state.fromSlot), ctx);
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      function promiseOf(state: ReplicaState, fromSlot: Slot, toSlot = Number.MAX_SAFE_INTEGER): SlotVote[] {
        const votes: SlotVote[] = [];
        for (const key in state.accepted) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (vote !== undefined && slot >= fromSlot && slot <= toSlot) votes.push({ slot, n: vote.n, v: vote.v });
        }
        return votes;
      }

      /** Of each slot the highest vote heard of. */
      function merge(state: ReplicaState, votes: readonly SlotVote[], ctx: MultiPaxosContext): void {
        const best = (state.own['best'] ??= {}) as Record<Slot, SlotVote>;
        for (const vote of votes) {
          const known = best[vote.slot];
          if (known === undefined || ctx.compare(known.n, vote.n) < 0) best[vote.slot] = vote;
        }
      }

      export function onPrepare(state: ReplicaState, message: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        const refusal = refuse(state, message.n, ctx);
        if (refusal) return refusal;
        void ctx.persist();
        return { type: 'promise', n: message.n, accepted: promiseOf(state, message.fromSlot, message.toSlot) };
      }

      function refuse(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Nack | undefined {
        if (state.promised && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        return undefined;
      }

      export function onPromise(state: ReplicaState, { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        const isMine = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;
        if (!isMine) return;
        state.promises[from] = true;
        merge(state, reply.accepted, ctx);
        if (Object.keys(state.promises).length < majority(ctx)) return;
        state.role = 'leader';
        state.votes = {};
        const best = state.own['best'] as Record<Slot, SlotVote>;
        const last = Math.max(state.fromSlot - 1, ...Object.keys(best).map(Number));
        for (let slot = state.fromSlot; slot <= last; slot++) todo(state).push({ slot, v: best[slot]?.v ?? { op: 'noop' } });
        state.nextSlot = last + 1;
        goOn(state, ctx);
      }

      const majority = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2) + 1;

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        todo(state).push({ slot: state.nextSlot, v: command });
        state.nextSlot++;
        if (todo(state).length === 1) goOn(state, ctx);
      }

      function goOn(state: ReplicaState, ctx: MultiPaxosContext): void {
        const [first] = todo(state);
        const n = state.ballot;
        if (!first || n === null) return;
        state.votes = { [first.slot]: [ctx.id] };
        state.accepted[first.slot] = { n, v: first.v };
        void ctx.persist();
        send(first, n, ctx);
      }

      function send({ slot, v }: Proposal, n: Ballot, ctx: MultiPaxosContext): void {
        for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        const refusal = refuse(state, n, ctx);
        if (refusal) return refusal;
        state.accepted = { ...state.accepted, [slot]: { n, v } };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const [first] = todo(state);
        if (state.role !== 'leader' || state.ballot === null || ctx.compare(state.ballot, n) !== 0 || first?.slot !== slot) return;
        const voters = new Set(state.votes[slot] as readonly NodeId[]).add(from);
        state.votes[slot] = [...voters];
        if (voters.size < majority(ctx)) return;
        todo(state).shift();
        learn(state, first, ctx);
        goOn(state, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        const upTo = 'chosenUpTo' in message ? message.chosenUpTo : 0;
        for (const { slot, n, v } of promiseOf(state, state.lastApplied + 1, upTo)) if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: Proposal, ctx: MultiPaxosContext): void {
        if (!(slot in state.chosen)) state.chosen = { ...state.chosen, [slot]: v };
        for (;;) {
          const due = state.lastApplied + 1;
          const command = state.chosen[due];
          if (command === undefined) return;
          state.lastApplied = due;
          ctx.apply(due, command, once(state, due, command, ctx));
        }
      }

      /** So many results of a client are remembered. */
      const REMEMBERED = 3;

      type Results = readonly { readonly seq: number; readonly result: ApplyResult }[];

      function once(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return ctx.execute(state.machine, { index, command });
        const known = (state.sessions[`${clientId}'s`] ?? []) as Results;
        const newest = known.at(-1)?.seq ?? -Infinity;
        if (seq <= newest) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return known.find((one) => one.seq === seq)?.result ?? { ok: false, error: 'forgotten' };
        }
        const result = ctx.execute(state.machine, { index, command });
        state.sessions[`${clientId}'s`] = [...known, { seq, result }].slice(-REMEMBERED);
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        state.ballot = null;
        state.role = 'follower';
        state.own = {};
      }

      /** All before the slot under way is chosen: below `fromSlot`, or one after the other under this ballot. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = state.ballot;
        if (n === null) return;
        const [first] = todo(state);
        if (first) send(first, n, ctx);
        const chosenUpTo = (first?.slot ?? state.nextSlot) - 1;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, chosenUpTo });
      }
solutions/task-14-multi-paxos/accepted/slot-by-slot.ts:
  - release: 0.1.0+de4fee02
    textDigest: 487cc185e2426dd97a0c8ecdb37dd33b35879dce
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      const majority = (ctx: MultiPaxosContext): number => Math.floor((ctx.peers.length + 1) / 2) + 1;

      function highest(state: ReplicaState, ctx: MultiPaxosContext): Ballot | null {
        const heard = (state.own['heard'] ?? null) as Ballot | null;
        if (heard === null) return state.promised;
        if (state.promised === null) return heard;
        return ctx.compare(heard, state.promised) > 0 ? heard : state.promised;
      }

      function firstUnknown(state: ReplicaState): Slot {
        let slot = 1;
        while (state.chosen[slot] !== undefined) slot++;
        return slot;
      }

      function told(state: ReplicaState, from: Slot, to = Infinity): SlotVote[] {
        return Object.entries(state.accepted)
          .map(([slot, vote]) => ({ slot: Number(slot), n: vote.n, v: vote.v }))
          .filter(({ slot }) => slot >= from && slot <= to);
      }

      const stillLeads = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        state.role === 'leader' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      /**
       * Another correct design: each slot asks each acceptor by itself until it has an answer, and the heartbeat has nothing to do.
       * Every request is remembered by itself, as Paxos Made Moderately Complex §2 has it, so that an earlier one may come later; and
       * who asks again for what was executed is answered at once.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(highest(state, ctx));
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        state.fromSlot = firstUnknown(state);
        state.promises = {};
        state.votes = {};
        const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
        const mine = told(state, state.fromSlot);
        await ctx.persist();
        await Promise.all([
          onPromise(state, { from: ctx.id, request, reply: { type: 'promise', n, accepted: mine } }, ctx),
          ...ctx.peers.map(async (peer) => {
            const reply = (await ctx.rpc(peer, request).catch(() => undefined)) as PromiseSlots | Nack | undefined;
            if (reply?.type === 'promise') await onPromise(state, { from: peer, request, reply }, ctx);
            if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
          }),
        ]);
      }

      export async function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): Promise<PromiseSlots | Nack> {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.promised = n;
        const accepted = told(state, fromSlot, toSlot);
        await ctx.persist();
        return { type: 'promise', n, accepted };
      }

      export async function onPromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): Promise<void> {
        if (state.role !== 'candidate' || state.ballot === null || ctx.compare(request.n, state.ballot) !== 0) return;
        state.promises[from] = reply.accepted;
        const all = Object.values(state.promises) as SlotVote[][];
        if (all.length < majority(ctx)) return;
        state.role = 'leader';
        const best = new Map<Slot, SlotVote>();
        for (const vote of all.flat()) {
          const known = best.get(vote.slot);
          if (!known || ctx.compare(vote.n, known.n) > 0) best.set(vote.slot, vote);
        }
        const last = Math.max(state.fromSlot - 1, ...best.keys(), ...Object.keys(state.chosen).map(Number));
        state.nextSlot = last + 1;
        const open: Promise<void>[] = [];
        for (let slot = state.fromSlot; slot <= last; slot++) {
          if (state.chosen[slot] === undefined) open.push(drive(state, slot, best.get(slot)?.v ?? { op: 'noop' }, ctx));
        }
        await Promise.all(open);
      }

      export async function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
        const known = resultOf(state, command);
        if (known !== undefined) return ctx.reply(known);
        await drive(state, state.nextSlot++, command, ctx);
      }

      const requestOf = ({ clientId, seq }: Command): string | undefined =>
        clientId === undefined ? undefined : JSON.stringify([clientId, seq]);

      function resultOf({ sessions }: ReplicaState, command: Command): ApplyResult | undefined {
        const request = requestOf(command);
        return request === undefined ? undefined : (sessions[request] as ApplyResult | undefined);
      }

      async function drive(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        const request: AcceptSlot = { type: 'accept', n, slot, v };
        state.accepted[slot] = { n, v };
        state.votes[slot] = [];
        const onDisk = ctx.persist();
        await Promise.all([
          onDisk.then(() => onAccepted(state, { from: ctx.id, request, reply: { type: 'accepted', n, slot } }, ctx)),
          ...ctx.peers.map((peer) => ask(state, peer, request, ctx)),
        ]);
      }

      /** Until this peer has answered, or the value is chosen, or somebody else leads. */
      async function ask(state: ReplicaState, peer: NodeId, request: AcceptSlot, ctx: MultiPaxosContext): Promise<void> {
        while (stillLeads(state, request.n, ctx) && state.chosen[request.slot] === undefined) {
          const reply = (await ctx.rpc(peer, request, 100).catch(() => undefined)) as AcceptedSlot | Nack | undefined;
          if (reply?.type === 'nack') return onBallot(state, reply.promised, ctx);
          if (reply?.type === 'accepted') return onAccepted(state, { from: peer, request, reply }, ctx);
        }
      }

      export async function onAccept(
        state: ReplicaState,
        { n, slot, v }: AcceptSlot,
        ctx: MultiPaxosContext,
      ): Promise<AcceptedSlot | Nack> {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.promised = n;
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        if (!stillLeads(state, n, ctx) || state.chosen[slot] !== undefined) return;
        const votes = new Set((state.votes[slot] ?? []) as NodeId[]).add(from);
        state.votes[slot] = [...votes];
        if (votes.size < majority(ctx)) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('slot' in message) learn(state, message, ctx);
      }

      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] ??= v;
        for (let next = state.lastApplied + 1; state.chosen[next] !== undefined; next++) {
          const command = state.chosen[next] as Command;
          state.lastApplied = next;
          const known = resultOf(state, command);
          const result = ctx.execute(state.machine, { index: next, command: known === undefined ? command : { op: 'noop' } });
          const request = requestOf(command);
          if (request !== undefined) state.sessions[request] = known ?? result;
          ctx.apply(next, command, known ?? result);
        }
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        const top = highest(state, ctx);
        if (top === null || ctx.compare(n, top) > 0) state.own['heard'] = n;
        if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) {
          state.role = 'follower';
          state.ballot = null;
        }
      }

      export function onHeartbeat(): void {
        // Each slot asks again by itself, and whoever lags behind catches up.
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      const majority = (ctx: MultiPaxosContext): number => Math.floor((ctx.peers.length + 1) / 2) + 1;

      function highest(state: ReplicaState, ctx: MultiPaxosContext): Ballot | null {
        const heard = (state.own['heard'] ?? null) as Ballot | null;
        if (heard === null) return state.promised;
        if (state.promised === null) return heard;
        return ctx.compare(heard, state.promised) > 0 ? heard : state.promised;
      }

      function firstUnknown(state: ReplicaState): Slot {
        let slot = 1;
        while (state.chosen[slot] !== undefined) slot++;
        return slot;
      }

      function told(state: ReplicaState, from: Slot, to = Infinity): SlotVote[] {
        return Object.entries(state.accepted)
          .map(([slot, vote]) => ({ slot: Number(slot), n: vote.n, v: vote.v }))
          .filter(({ slot }) => slot >= from && slot <= to);
      }

      const stillLeads = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        state.role === 'leader' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      /**
       * Another correct design: each slot asks each acceptor by itself until it has an answer, and the heartbeat has nothing to do.
       * Every request is remembered by itself, as Paxos Made Moderately Complex §2 has it, so that an earlier one may come later; and
       * who asks again for what was executed is answered at once.
       */
      export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
        const n = ctx.nextBallot(highest(state, ctx));
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        state.fromSlot = firstUnknown(state);
        state.promises = {};
        state.votes = {};
        const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
        const mine = told(state, state.fromSlot);
        await ctx.persist();
        await Promise.all([
          onPromise(state, { from: ctx.id, request, reply: { type: 'promise', n, accepted: mine } }, ctx),
          ...ctx.peers.map(async (peer) => {
            const reply = (await ctx.rpc(peer, request).catch(() => undefined)) as PromiseSlots | Nack | undefined;
            if (reply?.type === 'promise') await onPromise(state, { from: peer, request, reply }, ctx);
            if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
          }),
        ]);
      }

      export async function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): Promise<PromiseSlots | Nack> {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.promised = n;
        const accepted = told(state, fromSlot, toSlot);
        await ctx.persist();
        return { type: 'promise', n, accepted };
      }

      export async function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): Promise<void> {
        if (state.role !== 'candidate' || state.ballot === null || ctx.compare(request.n, state.ballot) !== 0) return;
        state.promises[from] = reply.accepted;
        const all = Object.values(state.promises) as SlotVote[][];
        if (all.length < majority(ctx)) return;
        state.role = 'leader';
        const best = new Map<Slot, SlotVote>();
        for (const vote of all.flat()) {
          const known = best.get(vote.slot);
          if (!known || ctx.compare(vote.n, known.n) > 0) best.set(vote.slot, vote);
        }
        const last = Math.max(state.fromSlot - 1, ...best.keys(), ...Object.keys(state.chosen).map(Number));
        state.nextSlot = last + 1;
        const open: Promise<void>[] = [];
        for (let slot = state.fromSlot; slot <= last; slot++) {
          if (state.chosen[slot] === undefined) open.push(drive(state, slot, best.get(slot)?.v ?? { op: 'noop' }, ctx));
        }
        await Promise.all(open);
      }

      export async function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
        const known = resultOf(state, command);
        if (known !== undefined) return ctx.reply(known);
        await drive(state, state.nextSlot++, command, ctx);
      }

      const requestOf = ({ clientId, seq }: Command): string | undefined => (clientId === undefined ? undefined : JSON.stringify([clientId, seq]));

      function resultOf({ sessions }: ReplicaState, command: Command): ApplyResult | undefined {
        const request = requestOf(command);
        return request === undefined ? undefined : (sessions[request] as ApplyResult | undefined);
      }

      async function drive(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
        const n = state.ballot as Ballot;
        const request: AcceptSlot = { type: 'accept', n, slot, v };
        state.accepted[slot] = { n, v };
        state.votes[slot] = [];
        const onDisk = ctx.persist();
        await Promise.all([
          onDisk.then(() => onAccepted(state, { from: ctx.id, request, reply: { type: 'accepted', n, slot } }, ctx)),
          ...ctx.peers.map((peer) => ask(state, peer, request, ctx)),
        ]);
      }

      /** Until this peer has answered, or the value is chosen, or somebody else leads. */
      async function ask(state: ReplicaState, peer: NodeId, request: AcceptSlot, ctx: MultiPaxosContext): Promise<void> {
        while (stillLeads(state, request.n, ctx) && state.chosen[request.slot] === undefined) {
          const reply = (await ctx.rpc(peer, request, 100).catch(() => undefined)) as AcceptedSlot | Nack | undefined;
          if (reply?.type === 'nack') return onBallot(state, reply.promised, ctx);
          if (reply?.type === 'accepted') return onAccepted(state, { from: peer, request, reply }, ctx);
        }
      }

      export async function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): Promise<AcceptedSlot | Nack> {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.promised = n;
        state.accepted[slot] = { n, v };
        await ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        if (!stillLeads(state, n, ctx) || state.chosen[slot] !== undefined) return;
        const votes = new Set((state.votes[slot] ?? []) as NodeId[]).add(from);
        state.votes[slot] = [...votes];
        if (votes.size < majority(ctx)) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
        learn(state, { slot, v }, ctx);
      }

      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if ('slot' in message) learn(state, message, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] ??= v;
        for (let next = state.lastApplied + 1; state.chosen[next] !== undefined; next++) {
          const command = state.chosen[next] as Command;
          state.lastApplied = next;
          const known = resultOf(state, command);
          const result = ctx.execute(state.machine, { index: next, command: known === undefined ? command : { op: 'noop' } });
          const request = requestOf(command);
          if (request !== undefined) state.sessions[request] = known ?? result;
          ctx.apply(next, command, known ?? result);
        }
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        const top = highest(state, ctx);
        if (top === null || ctx.compare(n, top) > 0) state.own['heard'] = n;
        if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) {
          state.role = 'follower';
          state.ballot = null;
        }
      }

      export function onHeartbeat(): void {
        // Each slot asks again by itself, and whoever lags behind catches up.
      }
solutions/task-14-multi-paxos/accepted/thrifty.ts:
  - release: 0.1.0+de4fee02
    textDigest: 60d163bb4cb6015890505825ce85b3850bbb399f
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      /** What a leader has asked for in a slot, and who has accepted. */
      interface Pending {
        readonly v: Command;
        readonly by: NodeId[];
      }

      /**
       * Another correct design: those who have promised are asked first, and everybody only with the next heartbeat. Followers are
       * told nothing of chosen values: they catch up. A candidate that has not won soon tries again, sooner than the timer has it.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.ballot = ctx.nextBallot(above(state.promised, (state.own['seen'] as Ballot | undefined) ?? null, ctx));
        state.promised = state.ballot;
        state.role = 'candidate';
        state.fromSlot = 1;
        while (state.fromSlot in state.chosen) state.fromSlot++;
        state.promises = {};
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n: state.ballot, fromSlot: state.fromSlot });
        ctx.setTimer('election', 70 + Math.floor(ctx.random() * 100));
      }

      function above(a: Ballot | null, b: Ballot | null, ctx: MultiPaxosContext): Ballot | null {
        if (a === null || b === null) return a ?? b;
        return ctx.compare(a, b) > 0 ? a : b;
      }

      export function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot = Infinity }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): PromiseSlots | Nack {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0)
          return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        onBallot(state, n, ctx);
        void ctx.persist();
        return { type: 'promise', n, accepted: votesOf(state).filter(({ slot }) => slot >= fromSlot && slot <= toSlot) };
      }

      const votesOf = ({ accepted }: ReplicaState): readonly SlotVote[] =>
        Object.keys(accepted).map((key) => ({ ...(accepted[Number(key)] as SlotVote), slot: Number(key) }));

      export function onPromise(
        state: ReplicaState,
        { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        if (state.role !== 'candidate' || !isUnderWay(state, n, ctx)) return;
        state.promises[from] = reply.accepted;
        const others = Object.values(state.promises) as (readonly SlotVote[])[];
        if (others.length < needed(ctx)) return;
        state.role = 'leader';
        state.votes = {};
        const open = [...others.flat(), ...votesOf(state)].filter(({ slot }) => slot >= state.fromSlot);
        state.nextSlot = open.reduce((next, { slot }) => Math.max(next, slot + 1), state.fromSlot);
        for (let slot = state.fromSlot; slot < state.nextSlot; slot++) {
          const top = open
            .filter((vote) => vote.slot === slot)
            .reduce<SlotVote | undefined>(
              (best, vote) => (best && ctx.compare(best.n, vote.n) >= 0 ? best : vote),
              undefined,
            );
          put(state, slot, top ? top.v : { op: 'noop' }, ctx);
        }
      }

      const isUnderWay = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
        state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      /** So many others make a majority together with this server. */
      const needed = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2);

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        put(state, state.nextSlot, command, ctx);
        state.nextSlot += 1;
      }

      function put(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = { v, by: [] } satisfies Pending;
        void ctx.persist();
        for (const peer of Object.keys(state.promises)) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0)
          return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        const pending = state.votes[slot] as Pending | undefined;
        if (state.role !== 'leader' || !isUnderWay(state, n, ctx) || !pending || pending.by.includes(from)) return;
        pending.by.push(from);
        if (pending.by.length === needed(ctx)) learn(state, { slot, v: pending.v }, ctx);
      }

      /** Nobody sends these here; a leader of another design might. */
      export function onDecide(state: ReplicaState, { n }: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, n, ctx);
      }

      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] = v;
        for (;;) {
          const command = state.chosen[state.lastApplied + 1];
          if (!command) return;
          state.lastApplied += 1;
          const result = outcome(state, command, ctx);
          ctx.apply(state.lastApplied, command, result);
        }
      }

      function outcome(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const index = state.lastApplied;
        const key = command.clientId === undefined ? undefined : `c:${command.clientId}`;
        const last = key === undefined ? undefined : (state.sessions[key] as readonly [number, ApplyResult] | undefined);
        if (last && (command.seq ?? 0) <= last[0]) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return last[0] === command.seq ? last[1] : { ok: false, error: 'stale' };
        }
        const result = ctx.execute(state.machine, { index, command });
        if (key !== undefined) state.sessions[key] = [command.seq ?? 0, result];
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        state.own['seen'] = above((state.own['seen'] as Ballot | undefined) ?? null, n, ctx);
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        state.ballot = null;
        state.role = 'follower';
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        for (const [key, pending] of Object.entries(state.votes) as unknown as [string, Pending][]) {
          if (pending.by.length >= needed(ctx)) continue;
          for (const peer of ctx.peers)
            if (!pending.by.includes(peer))
              ctx.send(peer, { type: 'accept', n: state.ballot as Ballot, slot: Number(key), v: pending.v });
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /** What a leader has asked for in a slot, and who has accepted. */
      interface Pending {
        readonly v: Command;
        readonly by: NodeId[];
      }

      /**
       * Another correct design: those who have promised are asked first, and everybody only with the next heartbeat. Followers are
       * told nothing of chosen values: they catch up. A candidate that has not won soon tries again, sooner than the timer has it.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.ballot = ctx.nextBallot(above(state.promised, (state.own['seen'] as Ballot | undefined) ?? null, ctx));
        state.promised = state.ballot;
        state.role = 'candidate';
        state.fromSlot = 1;
        while (state.fromSlot in state.chosen) state.fromSlot++;
        state.promises = {};
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n: state.ballot, fromSlot: state.fromSlot });
        ctx.setTimer('election', 70 + Math.floor(ctx.random() * 100));
      }

      function above(a: Ballot | null, b: Ballot | null, ctx: MultiPaxosContext): Ballot | null {
        if (a === null || b === null) return a ?? b;
        return ctx.compare(a, b) > 0 ? a : b;
      }

      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot = Infinity }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        onBallot(state, n, ctx);
        void ctx.persist();
        return { type: 'promise', n, accepted: votesOf(state).filter(({ slot }) => slot >= fromSlot && slot <= toSlot) };
      }

      const votesOf = ({ accepted }: ReplicaState): readonly SlotVote[] => Object.keys(accepted).map((key) => ({ ...(accepted[Number(key)] as SlotVote), slot: Number(key) }));

      export function onPromise(state: ReplicaState, { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (state.role !== 'candidate' || !isUnderWay(state, n, ctx)) return;
        state.promises[from] = reply.accepted;
        const others = Object.values(state.promises) as (readonly SlotVote[])[];
        if (others.length < needed(ctx)) return;
        state.role = 'leader';
        state.votes = {};
        const open = [...others.flat(), ...votesOf(state)].filter(({ slot }) => slot >= state.fromSlot);
        state.nextSlot = open.reduce((next, { slot }) => Math.max(next, slot + 1), state.fromSlot);
        for (let slot = state.fromSlot; slot < state.nextSlot; slot++) {
          const top = open.filter((vote) => vote.slot === slot).reduce<SlotVote | undefined>((best, vote) => (best && ctx.compare(best.n, vote.n) >= 0 ? best : vote), undefined);
          put(state, slot, top ? top.v : { op: 'noop' }, ctx);
        }
      }

      const isUnderWay = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean => state.ballot !== null && ctx.compare(state.ballot, n) === 0;

      /** So many others make a majority together with this server. */
      const needed = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2);

      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        put(state, state.nextSlot, command, ctx);
        state.nextSlot += 1;
      }

      function put(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
        const n = state.ballot as Ballot;
        state.accepted[slot] = { n, v };
        state.votes[slot] = { v, by: [] } satisfies Pending;
        void ctx.persist();
        for (const peer of Object.keys(state.promises)) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      export function onAccepted(state: ReplicaState, { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const pending = state.votes[slot] as Pending | undefined;
        if (state.role !== 'leader' || !isUnderWay(state, n, ctx) || !pending || pending.by.includes(from)) return;
        pending.by.push(from);
        if (pending.by.length === needed(ctx)) learn(state, { slot, v: pending.v }, ctx);
      }

      /** Nobody sends these here; a leader of another design might. */
      export function onDecide(state: ReplicaState, { n }: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, n, ctx);
      }

      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] = v;
        for (;;) {
          const command = state.chosen[state.lastApplied + 1];
          if (!command) return;
          state.lastApplied += 1;
          const result = outcome(state, command, ctx);
          ctx.apply(state.lastApplied, command, result);
        }
      }

      function outcome(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const index = state.lastApplied;
        const key = command.clientId === undefined ? undefined : `c:${command.clientId}`;
        const last = key === undefined ? undefined : (state.sessions[key] as readonly [number, ApplyResult] | undefined);
        if (last && (command.seq ?? 0) <= last[0]) {
          ctx.execute(state.machine, { index, command: { op: 'noop' } });
          return last[0] === command.seq ? last[1] : { ok: false, error: 'stale' };
        }
        const result = ctx.execute(state.machine, { index, command });
        if (key !== undefined) state.sessions[key] = [command.seq ?? 0, result];
        return result;
      }

      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        state.own['seen'] = above((state.own['seen'] as Ballot | undefined) ?? null, n, ctx);
        if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
        state.ballot = null;
        state.role = 'follower';
      }

      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        for (const [key, pending] of Object.entries(state.votes) as unknown as [string, Pending][]) {
          if (pending.by.length >= needed(ctx)) continue;
          for (const peer of ctx.peers) if (!pending.by.includes(peer)) ctx.send(peer, { type: 'accept', n: state.ballot as Ballot, slot: Number(key), v: pending.v });
        }
      }
solutions/task-14-multi-paxos/multi-paxos.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 65722d322cf135d68e4fa7017d8a72691632be4a
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 14: Multi-Paxos.
      //
      // A candidate runs phase 1 once, finishes the previous leader's slots, and then needs only phase 2 for each command.
      // This leader announces chosen slots with a watermark (see "Details" in the lesson), instead of one `decide` per slot.
      //
      // Lesson steps: 1 learn; 2 onBallot, onPrepare, onAccept; 3 startPrepare; 4 startPhase2, onPromise, takeOver, propose;
      // 5 onAccepted, onDecide; 6 onHeartbeat.

      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      /**
       * Phase 1 (a): this server has heard of no leader for a while, or its own attempt has failed. Begins a new ballot that
       * covers every slot from the first one whose chosen value this server doesn't know. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        // Start after the executed slots, not after the accepted ones: this server's own vote doesn't prove a value chosen.
        state.fromSlot = state.lastApplied + 1;
        // This server is an acceptor too, so it makes the first promise.
        state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };
        // That promise must survive a crash (Paxos Made Simple §2.5).
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      /** Returns this acceptor's votes in the slots from `fromSlot` to `toSlot`, inclusive. */
      function votesFrom({ accepted }: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        const slots = Object.keys(accepted)
          .map(Number)
          .filter((slot) => fromSlot <= slot && slot <= toSlot);
        return slots.map((slot) => ({ slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));
      }

      /**
       * Phase 1 (b), at an acceptor. What the answer promises must be on disk before the answer leaves; return undefined to
       * give no answer. Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): PromiseSlots | Nack {
        // This solution always replies, so it never returns undefined.
        // This acceptor won't vote under a lower ballot, so the nack tells the candidate which ballot to exceed.
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        void ctx.persist();
        // Report executed slots too. Otherwise, a candidate that is behind could propose a no-op in a slot that already has
        // a chosen value (Paxos Made Simple §2.2, §3).
        return { type: 'promise', n, accepted: votesFrom(state, fromSlot, toSlot) };
      }

      /**
       * A promise arrives, perhaps late, perhaps twice. The first majority for the current ballot makes this server
       * the leader. Paxos Made Simple §3.
       */
      export function onPromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        // Ignore the promise if this server already leads: calling takeOver again could propose a second value in one slot
        // under this ballot. Also ignore a promise for an earlier ballot, which may omit newer votes (Paxos Made Simple
        // §2.2).
        if (state.role !== 'candidate' || !isOwnBallot(state, request.n, ctx)) return;
        // Store the promise under its sender, so that a duplicate counts once.
        state.promises[from] = reply.accepted;
        if (isMajority(Object.keys(state.promises), ctx)) takeOver(state, ctx);
      }

      /** Whether `n` is this server's current ballot, as a candidate or as the leader. */
      function isOwnBallot({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        return ballot !== null && ctx.compare(ballot, n) === 0;
      }

      /** Whether these distinct servers are more than half of the cluster, which consists of the peers and this server. */
      function isMajority(ids: readonly NodeId[], { peers }: MultiPaxosContext): boolean {
        return ids.length > (peers.length + 1) / 2;
      }

      interface Proposal {
        readonly slot: Slot;
        readonly v: Command;
      }

      /** Becomes the leader, and proposes a value in each slot from `fromSlot` to the last slot that a promise reports. */
      function takeOver(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.role = 'leader';
        // Votes that were counted for an earlier ballot must not count for this one.
        state.votes = {};
        const highestVotes = highestVotePerSlot(state, ctx);
        const lastSlot = Math.max(state.fromSlot - 1, ...highestVotes.keys());
        const proposals: Proposal[] = [];
        for (let slot = state.fromSlot; slot <= lastSlot; slot++) {
          // A reported value may already be chosen, so propose it again (Paxos Made Simple §2.2, P2c). Fill the other slots
          // with no-ops, because a gap would block every later command (§3).
          proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });
        }
        state.nextSlot = lastSlot + 1;
        startPhase2(state, proposals, ctx);
      }

      /** Returns the vote with the highest ballot for each slot that the collected promises report. */
      function highestVotePerSlot(state: ReplicaState, ctx: MultiPaxosContext): ReadonlyMap<Slot, SlotVote> {
        const highestVotes = new Map<Slot, SlotVote>();
        for (const vote of Object.values(state.promises as Record<NodeId, readonly SlotVote[]>).flat()) {
          const highest = highestVotes.get(vote.slot);
          if (!highest || ctx.compare(vote.n, highest.n) > 0) highestVotes.set(vote.slot, vote);
        }
        return highestVotes;
      }

      /** A client's command arrives at a leader, which must get it chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);
      }

      /** Casts the leader's own vote for each proposal, and sends the accept requests under the leader's ballot. */
      function startPhase2(state: ReplicaState, proposals: readonly Proposal[], ctx: MultiPaxosContext): void {
        const n = state.ballot;
        // The null check is only for the type checker: a leader has a ballot. Without proposals, there is nothing to write.
        if (n === null || proposals.length === 0) return;
        for (const { slot, v } of proposals) {
          state.accepted[slot] = { n, v };
          state.votes[slot] = [ctx.id];
        }
        // The leader's own votes count towards a majority, so they must survive a crash too (Paxos Made Simple §2.5).
        void ctx.persist();
        for (const { slot, v } of proposals) {
          for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
        }
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        // This solution always replies, so it never returns undefined.
        // Reject a ballot below the promised one. If this acceptor voted now, the leader of the promised ballot wouldn't know
        // of the vote, and could get a different value chosen in the same slot (Paxos Made Simple §2.2, P1a).
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        // Raise the promise too, so that a delayed request with a lower ballot can't overwrite this vote.
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      /**
       * An acceptor has accepted; its answer may come late or twice. Once a majority has accepted the value in this slot
       * under this ballot, it is chosen. Paxos Made Simple §2.3.
       */
      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        // Votes from different ballots don't add up, even if they are for the same value (Paxos Made Simple §2.3).
        if (state.role !== 'leader' || !isOwnBallot(state, n, ctx)) return;
        const voters = state.votes[slot] as readonly NodeId[] | undefined;
        // A duplicate reply must not count twice. startPhase2 sets `votes[slot]`, so `!voters` is only a precaution.
        if (!voters || voters.includes(from)) return;
        const previousWatermark = chosenUpTo(state, ctx);
        state.votes[slot] = [...voters, from];
        if (!isMajority([...voters, from], ctx)) return;
        learn(state, { slot, v }, ctx);
        if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);
      }

      /**
       * Returns the watermark: each slot up to it is below `fromSlot`, or has a majority under this leader's ballot.
       * Don't use `lastApplied` instead: this leader may have executed a value that a higher ballot chose. A follower that
       * accepted this leader's value in that slot would wrongly conclude that the accepted value was chosen.
       */
      function chosenUpTo({ fromSlot, votes }: ReplicaState, ctx: MultiPaxosContext): Slot {
        let slot = fromSlot - 1;
        while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;
        return slot;
      }

      /** Tells every peer up to which slot the log is chosen. The message carries no values. */
      function sendWatermark(state: ReplicaState, ctx: MultiPaxosContext): void {
        // Only for the type checker: a leader always has a ballot.
        if (state.ballot === null) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot, chosenUpTo: chosenUpTo(state, ctx) });
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your own `onAccepted` and `onHeartbeat` use. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        // The type also allows the lesson's form, with one slot and its value. This solution sends only watermarks.
        if (!('chosenUpTo' in message)) return learn(state, message, ctx);
        for (let slot = state.lastApplied + 1; slot <= message.chosenUpTo; slot++) {
          const vote = state.accepted[slot];
          // A vote under another ballot may be for a value that was never chosen (Paxos Made Simple §2.2, §2.3). Skip that
          // slot: the node fetches its chosen value later.
          if (vote && ctx.compare(vote.n, message.n) === 0) learn(state, { slot, v: vote.v }, ctx);
        }
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps this server knows it already. Puts it into
       * `state.chosen`, and executes the slots that are next in order, each client's request once. Reports every slot, in
       * order, by `ctx.apply(slot, command, result)`, and moves `state.lastApplied` along. Paxos Made Simple §3; Raft §8.
       */
      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] ??= v;
        // Stop at the first gap, because all servers must execute the commands in the same order (Paxos Made Simple §3).
        while (state.chosen[state.lastApplied + 1] !== undefined) {
          state.lastApplied++;
          const command = state.chosen[state.lastApplied] as Command;
          const result = executeOnce(state, command, ctx);
          ctx.apply(state.lastApplied, command, result);
        }
      }

      /** A client's last executed request, and its result. */
      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /** Executes the command as slot `lastApplied`, unless it is a duplicate. Returns the result for its client. */
      function executeOnce(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        // The prefix keeps an id such as 'constructor' from matching a property that every object inherits.
        const key = `client ${clientId ?? ''}`;
        const session = state.sessions[key] as Session | undefined;
        // A retried request can be chosen in two slots, but must take effect only once (Raft §8).
        if (seq !== undefined && session !== undefined && seq <= session.seq) {
          // The state machine must still see every slot.
          ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });
          if (seq === session.seq) return session.result;
          // The client no longer waits for this older request, so any result will do.
          return { ok: false, error: 'a later request of this client was executed already' };
        }
        const result = ctx.execute(state.machine, { index: state.lastApplied, command });
        if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;
        return result;
      }

      /**
       * Some server has promised or uses this ballot. If this server leads, or tries to lead, under a lower one, it must
       * stop. Paxos Made Simple §2.4, §3.
       */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        // `promised` never decreases. Raising it also makes this server's next ballot higher than `n`.
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;
        // Another server is taking over, so step down. Two active leaders would keep preempting each other
        // (Paxos Made Simple §2.4).
        state.role = 'follower';
        state.ballot = null;
      }

      /** Called every 50 ms at a leader: asks the servers again that have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        // A slot whose accept requests were lost blocks all later slots, so resend them without waiting for a new command.
        for (const [key, voters] of Object.entries(state.votes as Record<string, readonly NodeId[]>)) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          // Skip slots that have a majority. Each slot in `votes` is also in `accepted`, so `!vote` only narrows the type.
          if (!vote || isMajority(voters, ctx)) continue;
          for (const peer of ctx.peers) {
            if (!voters.includes(peer)) ctx.send(peer, { type: 'accept', n: vote.n, slot, v: vote.v });
          }
        }
        sendWatermark(state, ctx);
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        AcceptedSlot,
        AcceptSlot,
        ApplyResult,
        Ballot,
        Command,
        Decide,
        From,
        MultiPaxosContext,
        Nack,
        NodeId,
        PrepareSlots,
        PromiseSlots,
        ReplicaState,
        Slot,
        SlotVote,
      } from '#harness';

      /**
       * Phase 1 (a): this server has heard of no leader for a while, or its own attempt has failed. Begins a new ballot that
       * covers every slot from the first one whose chosen value this server doesn't know. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      /** What this acceptor has accepted in these slots. */
      function votesFrom({ accepted }: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        const slots = Object.keys(accepted)
          .map(Number)
          .filter((slot) => fromSlot <= slot && slot <= toSlot);
        return slots.map((slot) => ({ slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));
      }

      /**
       * Phase 1 (b), at an acceptor. What the answer promises must be on disk before the answer leaves; return undefined to
       * give no answer. Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(
        state: ReplicaState,
        { n, fromSlot, toSlot }: PrepareSlots,
        ctx: MultiPaxosContext,
      ): PromiseSlots | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        void ctx.persist();
        return { type: 'promise', n, accepted: votesFrom(state, fromSlot, toSlot) };
      }

      /**
       * A promise arrives, perhaps late, perhaps twice. The first majority for the current ballot makes this server
       * the leader. Paxos Made Simple §3.
       */
      export function onPromise(
        state: ReplicaState,
        { from, request, reply }: From<PrepareSlots, PromiseSlots>,
        ctx: MultiPaxosContext,
      ): void {
        if (state.role !== 'candidate' || !isOwn(state, request.n, ctx)) return;
        state.promises[from] = reply.accepted;
        if (isMajority(Object.keys(state.promises), ctx)) lead(state, ctx);
      }

      function isOwn({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        return ballot !== null && ctx.compare(ballot, n) === 0;
      }

      const isMajority = (ids: readonly NodeId[], { peers }: MultiPaxosContext): boolean =>
        ids.length > (peers.length + 1) / 2;

      /** P2c, slot by slot: where the promises leave a slot open, and others behind it are not, a no-op fills it. Paxos Made Simple §3. */
      function lead(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.role = 'leader';
        state.votes = {};
        const highest = new Map<Slot, SlotVote>();
        for (const vote of Object.values(state.promises as Record<NodeId, readonly SlotVote[]>).flat()) {
          const known = highest.get(vote.slot);
          if (!known || ctx.compare(vote.n, known.n) > 0) highest.set(vote.slot, vote);
        }
        state.nextSlot = Math.max(state.fromSlot, ...[...highest.keys()].map((slot) => slot + 1));
        const open = Array.from({ length: state.nextSlot - state.fromSlot }, (_, i) => state.fromSlot + i);
        ask(
          state,
          open.map((slot) => ({ slot, v: highest.get(slot)?.v ?? { op: 'noop' } })),
          ctx,
        );
      }

      /** A client's command arrives at a leader, which must get it chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        ask(state, [{ slot: state.nextSlot++, v: command }], ctx);
      }

      /** Phase 2 (a) under the ballot that this server leads: it accepts first itself, and that is on disk before the others are asked. */
      function ask(
        state: ReplicaState,
        proposals: readonly { readonly slot: Slot; readonly v: Command }[],
        ctx: MultiPaxosContext,
      ): void {
        const n = state.ballot;
        if (n === null || proposals.length === 0) return;
        for (const { slot, v } of proposals) {
          state.accepted[slot] = { n, v };
          state.votes[slot] = [ctx.id];
        }
        void ctx.persist();
        for (const { slot, v } of proposals) for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      /**
       * An acceptor has accepted; its answer may come late or twice. Once a majority has accepted the value in this slot
       * under this ballot, it is chosen. Paxos Made Simple §2.3.
       */
      export function onAccepted(
        state: ReplicaState,
        { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
        ctx: MultiPaxosContext,
      ): void {
        const voters = state.votes[slot] as readonly NodeId[] | undefined;
        if (state.role !== 'leader' || !isOwn(state, n, ctx) || !voters || voters.includes(from)) return;
        const before = chosenUpTo(state, ctx);
        state.votes[slot] = [...voters, from];
        if (!isMajority([...voters, from], ctx)) return;
        learn(state, { slot, v }, ctx);
        if (chosenUpTo(state, ctx) > before) tellFollowers(state, ctx);
      }

      /** The longest prefix whose every slot lies below `fromSlot`, or was accepted under this ballot by a majority that this leader counted. */
      function chosenUpTo({ fromSlot, votes }: ReplicaState, ctx: MultiPaxosContext): Slot {
        let slot = fromSlot - 1;
        while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;
        return slot;
      }

      function tellFollowers(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (state.ballot === null) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot, chosenUpTo: chosenUpTo(state, ctx) });
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your own `onAccepted` and `onHeartbeat` use. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return learn(state, message, ctx);
        for (let slot = state.lastApplied + 1; slot <= message.chosenUpTo; slot++) {
          const vote = state.accepted[slot];
          // Under another ballot another value may have been accepted here.
          if (vote && ctx.compare(vote.n, message.n) === 0) learn(state, { slot, v: vote.v }, ctx);
        }
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps this server knows it already. Puts it into
       * `state.chosen`, and executes the slots that are next in order, each client's request once. Reports every slot, in
       * order, by `ctx.apply(slot, command, result)`, and moves `state.lastApplied` along. Paxos Made Simple §3; Raft §8.
       */
      export function learn(
        state: ReplicaState,
        { slot, v }: { readonly slot: Slot; readonly v: Command },
        ctx: MultiPaxosContext,
      ): void {
        state.chosen[slot] ??= v;
        for (let next = state.chosen[state.lastApplied + 1]; next !== undefined; next = state.chosen[state.lastApplied + 1]) {
          state.lastApplied++;
          ctx.apply(state.lastApplied, next, execute(state, next, ctx));
        }
      }

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /** What the command comes to. A request that lies in two slots has one result, and for the machine the second slot is a no-op. */
      function execute(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        const key = `client ${clientId ?? ''}`;
        const session = state.sessions[key] as Session | undefined;
        if (seq !== undefined && session !== undefined && seq <= session.seq) {
          ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });
          return seq === session.seq
            ? session.result
            : { ok: false, error: 'a later request of this client was executed already' };
        }
        const result = ctx.execute(state.machine, { index: state.lastApplied, command });
        if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;
        return result;
      }

      /**
       * Some server has promised or uses this ballot. If this server leads, or tries to lead, under a lower one, it must
       * stop. Paxos Made Simple §2.4, §3.
       */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;
        state.role = 'follower';
        state.ballot = null;
      }

      /** Called every 50 ms at a leader: asks the servers again that have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        for (const [key, voters] of Object.entries(state.votes as Record<string, readonly NodeId[]>)) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || isMajority(voters, ctx)) continue;
          for (const peer of ctx.peers)
            if (!voters.includes(peer)) ctx.send(peer, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
        tellFollowers(state, ctx);
      }
  - release: 0.1.0+8649c812
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /**
       * Phase 1 (a): this server has heard of no leader for a while, or its own attempt has failed. Begins a new ballot that
       * covers every slot from the first one whose chosen value this server doesn't know. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      /** What this acceptor has accepted in these slots. */
      function votesFrom({ accepted }: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        const slots = Object.keys(accepted).map(Number).filter((slot) => fromSlot <= slot && slot <= toSlot);
        return slots.map((slot) => ({ slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));
      }

      /**
       * Phase 1 (b), at an acceptor. What the answer promises must be on disk before the answer leaves; return undefined to
       * give no answer. Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        void ctx.persist();
        return { type: 'promise', n, accepted: votesFrom(state, fromSlot, toSlot) };
      }

      /**
       * A promise arrives, perhaps late, perhaps twice. The first majority for the current ballot makes this server
       * the leader. Paxos Made Simple §3.
       */
      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (state.role !== 'candidate' || !isOwn(state, request.n, ctx)) return;
        state.promises[from] = reply.accepted;
        if (isMajority(Object.keys(state.promises), ctx)) lead(state, ctx);
      }

      function isOwn({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        return ballot !== null && ctx.compare(ballot, n) === 0;
      }

      const isMajority = (ids: readonly NodeId[], { peers }: MultiPaxosContext): boolean => ids.length > (peers.length + 1) / 2;

      /** P2c, slot by slot: where the promises leave a slot open, and others behind it are not, a no-op fills it. Paxos Made Simple §3. */
      function lead(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.role = 'leader';
        state.votes = {};
        const highest = new Map<Slot, SlotVote>();
        for (const vote of Object.values(state.promises as Record<NodeId, readonly SlotVote[]>).flat()) {
          const known = highest.get(vote.slot);
          if (!known || ctx.compare(vote.n, known.n) > 0) highest.set(vote.slot, vote);
        }
        state.nextSlot = Math.max(state.fromSlot, ...[...highest.keys()].map((slot) => slot + 1));
        const open = Array.from({ length: state.nextSlot - state.fromSlot }, (_, i) => state.fromSlot + i);
        ask(state, open.map((slot) => ({ slot, v: highest.get(slot)?.v ?? { op: 'noop' } })), ctx);
      }

      /** A client's command arrives at a leader, which must get it chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        ask(state, [{ slot: state.nextSlot++, v: command }], ctx);
      }

      /** Phase 2 (a) under the ballot that this server leads: it accepts first itself, and that is on disk before the others are asked. */
      function ask(state: ReplicaState, proposals: readonly { readonly slot: Slot; readonly v: Command }[], ctx: MultiPaxosContext): void {
        const n = state.ballot;
        if (n === null || proposals.length === 0) return;
        for (const { slot, v } of proposals) {
          state.accepted[slot] = { n, v };
          state.votes[slot] = [ctx.id];
        }
        void ctx.persist();
        for (const { slot, v } of proposals) for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      /**
       * An acceptor has accepted; its answer may come late or twice. Once a majority has accepted the value in this slot
       * under this ballot, it is chosen. Paxos Made Simple §2.3.
       */
      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const voters = state.votes[slot] as readonly NodeId[] | undefined;
        if (state.role !== 'leader' || !isOwn(state, n, ctx) || !voters || voters.includes(from)) return;
        const before = chosenUpTo(state, ctx);
        state.votes[slot] = [...voters, from];
        if (!isMajority([...voters, from], ctx)) return;
        learn(state, { slot, v }, ctx);
        if (chosenUpTo(state, ctx) > before) tellFollowers(state, ctx);
      }

      /** The longest prefix whose every slot lies below `fromSlot`, or was accepted under this ballot by a majority that this leader counted. */
      function chosenUpTo({ fromSlot, votes }: ReplicaState, ctx: MultiPaxosContext): Slot {
        let slot = fromSlot - 1;
        while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;
        return slot;
      }

      function tellFollowers(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (state.ballot === null) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot, chosenUpTo: chosenUpTo(state, ctx) });
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your own `onAccepted` and `onHeartbeat` use. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return learn(state, message, ctx);
        for (let slot = state.lastApplied + 1; slot <= message.chosenUpTo; slot++) {
          const vote = state.accepted[slot];
          // Under another ballot another value may have been accepted here.
          if (vote && ctx.compare(vote.n, message.n) === 0) learn(state, { slot, v: vote.v }, ctx);
        }
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps this server knows it already. Puts it into
       * `state.chosen`, and executes the slots that are next in order, each client's request once. Reports every slot, in
       * order, by `ctx.apply(slot, command, result)`, and moves `state.lastApplied` along. Paxos Made Simple §3; Raft §8.
       */
      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] ??= v;
        for (let next = state.chosen[state.lastApplied + 1]; next !== undefined; next = state.chosen[state.lastApplied + 1]) {
          state.lastApplied++;
          ctx.apply(state.lastApplied, next, execute(state, next, ctx));
        }
      }

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /** What the command comes to. A request that lies in two slots has one result, and for the machine the second slot is a no-op. */
      function execute(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        const key = `client ${clientId ?? ''}`;
        const session = state.sessions[key] as Session | undefined;
        if (seq !== undefined && session !== undefined && seq <= session.seq) {
          ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });
          return seq === session.seq ? session.result : { ok: false, error: 'a later request of this client was executed already' };
        }
        const result = ctx.execute(state.machine, { index: state.lastApplied, command });
        if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;
        return result;
      }

      /**
       * Some server has promised or uses this ballot. If this server leads, or tries to lead, under a lower one, it must
       * stop. Paxos Made Simple §2.4, §3.
       */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;
        state.role = 'follower';
        state.ballot = null;
      }

      /** Called every 50 ms at a leader: asks the servers again that have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        for (const [key, voters] of Object.entries(state.votes as Record<string, readonly NodeId[]>)) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || isMajority(voters, ctx)) continue;
          for (const peer of ctx.peers) if (!voters.includes(peer)) ctx.send(peer, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
        tellFollowers(state, ctx);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { AcceptedSlot, AcceptSlot, ApplyResult, Ballot, Command, Decide, From, MultiPaxosContext, Nack, NodeId, PrepareSlots, PromiseSlots, ReplicaState, Slot, SlotVote } from '#harness';

      /**
       * Phase 1 (a): nobody has led for a while, or this server's own attempt has come to nothing. A new ballot begins, for every
       * slot from the first whose value this server doesn't know to be chosen. Paxos Made Simple §3.
       */
      export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
        const n = ctx.nextBallot(state.promised);
        state.role = 'candidate';
        state.ballot = n;
        state.promised = n;
        state.fromSlot = state.lastApplied + 1;
        state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };
        void ctx.persist();
        for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
      }

      /** What this acceptor has accepted in these slots. */
      function votesFrom({ accepted }: ReplicaState, fromSlot: Slot, toSlot = Infinity): SlotVote[] {
        const slots = Object.keys(accepted).map(Number).filter((slot) => fromSlot <= slot && slot <= toSlot);
        return slots.map((slot) => ({ slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));
      }

      /**
       * Phase 1 (b), at an acceptor. The answer may leave only when what it promises is on disk; undefined is no answer.
       * Paxos Made Simple §2.2, §2.5, §3.
       */
      export function onPrepare(state: ReplicaState, { n, fromSlot, toSlot }: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        void ctx.persist();
        return { type: 'promise', n, accepted: votesFrom(state, fromSlot, toSlot) };
      }

      /** A promise came, perhaps late, perhaps twice: the first majority for the ballot under way makes this server the leader. Paxos Made Simple §3. */
      export function onPromise(state: ReplicaState, { from, request, reply }: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
        if (state.role !== 'candidate' || !isOwn(state, request.n, ctx)) return;
        state.promises[from] = reply.accepted;
        if (isMajority(Object.keys(state.promises), ctx)) lead(state, ctx);
      }

      function isOwn({ ballot }: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
        return ballot !== null && ctx.compare(ballot, n) === 0;
      }

      const isMajority = (ids: readonly NodeId[], { peers }: MultiPaxosContext): boolean => ids.length > (peers.length + 1) / 2;

      /** P2c, slot by slot: where the promises leave a slot open, and others behind it are not, a no-op fills it. Paxos Made Simple §3. */
      function lead(state: ReplicaState, ctx: MultiPaxosContext): void {
        state.role = 'leader';
        state.votes = {};
        const highest = new Map<Slot, SlotVote>();
        for (const vote of Object.values(state.promises as Record<NodeId, readonly SlotVote[]>).flat()) {
          const known = highest.get(vote.slot);
          if (!known || ctx.compare(vote.n, known.n) > 0) highest.set(vote.slot, vote);
        }
        state.nextSlot = Math.max(state.fromSlot, ...[...highest.keys()].map((slot) => slot + 1));
        const open = Array.from({ length: state.nextSlot - state.fromSlot }, (_, i) => state.fromSlot + i);
        ask(state, open.map((slot) => ({ slot, v: highest.get(slot)?.v ?? { op: 'noop' } })), ctx);
      }

      /** A client's command at a leader: sees to it that the command is chosen in some slot. Paxos Made Simple §3. */
      export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
        ask(state, [{ slot: state.nextSlot++, v: command }], ctx);
      }

      /** Phase 2 (a) under the ballot that this server leads: it accepts first itself, and that is on disk before the others are asked. */
      function ask(state: ReplicaState, proposals: readonly { readonly slot: Slot; readonly v: Command }[], ctx: MultiPaxosContext): void {
        const n = state.ballot;
        if (n === null || proposals.length === 0) return;
        for (const { slot, v } of proposals) {
          state.accepted[slot] = { n, v };
          state.votes[slot] = [ctx.id];
        }
        void ctx.persist();
        for (const { slot, v } of proposals) for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a leader asks it to accept a value in one slot. The answer may leave only when what it says
       * is on disk; undefined is no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        onBallot(state, n, ctx);
        state.accepted[slot] = { n, v };
        void ctx.persist();
        return { type: 'accepted', n, slot };
      }

      /** An acceptor has accepted, perhaps long ago, perhaps told twice: what a majority has accepted under the ballot is chosen. Paxos Made Simple §2.3. */
      export function onAccepted(state: ReplicaState, { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
        const voters = state.votes[slot] as readonly NodeId[] | undefined;
        if (state.role !== 'leader' || !isOwn(state, n, ctx) || !voters || voters.includes(from)) return;
        const before = chosenUpTo(state, ctx);
        state.votes[slot] = [...voters, from];
        if (!isMajority([...voters, from], ctx)) return;
        learn(state, { slot, v }, ctx);
        if (chosenUpTo(state, ctx) > before) tellFollowers(state, ctx);
      }

      /** The longest prefix whose every slot lies below `fromSlot`, or was accepted under this ballot by a majority that this leader counted. */
      function chosenUpTo({ fromSlot, votes }: ReplicaState, ctx: MultiPaxosContext): Slot {
        let slot = fromSlot - 1;
        while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;
        return slot;
      }

      function tellFollowers(state: ReplicaState, ctx: MultiPaxosContext): void {
        if (state.ballot === null) return;
        for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n: state.ballot, chosenUpTo: chosenUpTo(state, ctx) });
      }

      /** The leader of `n` tells what is chosen, in whichever of the two ways your `onAccepted` and `onHeartbeat` tell it. */
      export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
        onBallot(state, message.n, ctx);
        if (!('chosenUpTo' in message)) return learn(state, message, ctx);
        for (let slot = state.lastApplied + 1; slot <= message.chosenUpTo; slot++) {
          const vote = state.accepted[slot];
          // Under another ballot another value may have been accepted here.
          if (vote && ctx.compare(vote.n, message.n) === 0) learn(state, { slot, v: vote.v }, ctx);
        }
      }

      /**
       * The value of this slot is chosen, whatever the ballot; perhaps it is known already. It goes into `state.chosen`; and the
       * machine executes what has its turn, each client's request once: `ctx.apply(slot, command, result)` reports every slot, in
       * their order, and `state.lastApplied` says how far it is. Paxos Made Simple §3; Raft §8.
       */
      export function learn(state: ReplicaState, { slot, v }: { readonly slot: Slot; readonly v: Command }, ctx: MultiPaxosContext): void {
        state.chosen[slot] ??= v;
        for (let next = state.chosen[state.lastApplied + 1]; next !== undefined; next = state.chosen[state.lastApplied + 1]) {
          state.lastApplied++;
          ctx.apply(state.lastApplied, next, execute(state, next, ctx));
        }
      }

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /** What the command comes to. A request that lies in two slots has one result, and for the machine the second slot is a no-op. */
      function execute(state: ReplicaState, command: Command, ctx: MultiPaxosContext): ApplyResult {
        const { clientId, seq } = command;
        const key = `client ${clientId ?? ''}`;
        const session = state.sessions[key] as Session | undefined;
        if (seq !== undefined && session !== undefined && seq <= session.seq) {
          ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });
          return seq === session.seq ? session.result : { ok: false, error: 'a later request of this client was executed already' };
        }
        const result = ctx.execute(state.machine, { index: state.lastApplied, command });
        if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;
        return result;
      }

      /** Some server has promised or uses this ballot: what this server leads, or tries to, under a lower one has come to its end. Paxos Made Simple §2.4, §3. */
      export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
        if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;
        if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;
        state.role = 'follower';
        state.ballot = null;
      }

      /** Called now and then at a leader: asks those again who have not answered, and tells again what is chosen. */
      export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
        for (const [key, voters] of Object.entries(state.votes as Record<string, readonly NodeId[]>)) {
          const slot = Number(key);
          const vote = state.accepted[slot];
          if (!vote || isMajority(voters, ctx)) continue;
          for (const peer of ctx.peers) if (!voters.includes(peer)) ctx.send(peer, { type: 'accept', n: vote.n, slot, v: vote.v });
        }
        tellFollowers(state, ctx);
      }
solutions/task-14-multi-paxos/real-bugs/open-proposals.ts:
  - release: 1.0.0
    textDigest: 50601d595af400d2fe2fccd97d840b78be27b0fe
