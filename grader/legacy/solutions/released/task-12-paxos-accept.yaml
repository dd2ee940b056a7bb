solutions/task-12-paxos-accept/accepted/asked-by-rpc.ts:
  - release: 0.1.0+de4fee02
    textDigest: 424807a8b8afd05c0c45fae3a6489db00e2f0c9f
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        Accepted,
        AcceptorState,
        Ballot,
        Nack,
        NodeId,
        PaxosContext,
        Plain,
        Promised,
        ProposerState,
      } from '#harness';

      /**
       * Another correct design: acceptors are asked by RPC, and each branch counts its own answer. A refusal is
       * left to the next attempt, which will be told of the higher ballot.
       */
      export async function startAccept(
        state: ProposerState,
        promises: readonly Promised[],
        ctx: PaxosContext,
      ): Promise<void> {
        const n = state.ballot;
        if (n === null) return;
        const request: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        await Promise.all(
          ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 300).catch(() => undefined)) as Accepted | Nack | undefined;
            if (reply?.type === 'accepted') onAccepted(state, { from, n, v: request.v }, ctx);
          }),
        );
      }

      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        const accepted = promises.filter(({ acceptedN }) => acceptedN !== null);
        const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));
        return highest ? highest.acceptedV : state.proposal?.v;
      }

      export async function onAccept(
        state: AcceptorState,
        { n, v }: Accept,
        ctx: PaxosContext,
      ): Promise<Accepted | undefined> {
        const { promised } = state;
        const mayAccept = promised === null || ctx.compare(promised, n) <= 0;
        if (!mayAccept) return undefined;
        // A second copy of the same request: the first one has its answer, or gets it when the write is done.
        if (state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0) return undefined;
        Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });
        await ctx.persist();
        return { type: 'accepted', n, v };
      }

      /** For each ballot, who has accepted it. Ballots may be objects, so they lie in a list; its order must not tell in which order votes came. */
      export function onAccepted(
        state: ProposerState,
        { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        if (state.chosen !== null) return;
        const tallies = (state.votes['tallies'] ?? []) as readonly { readonly n: Ballot; readonly by: readonly NodeId[] }[];
        const known = tallies.find((tally) => ctx.compare(tally.n, n) === 0)?.by ?? [];
        const by = [...new Set([...known, from])].sort();
        state.votes['tallies'] = [...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }].sort((a, b) =>
          ctx.compare(a.n, b.n),
        );
        if (2 * by.length <= ctx.peers.length) return;
        state.chosen = { v };
        ctx.decide(v);
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * Another correct design: acceptors are asked by RPC, and each branch counts its own answer. A refusal is
       * left to the next attempt, which will be told of the higher ballot.
       */
      export async function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Promise<void> {
        const n = state.ballot;
        if (n === null) return;
        const request: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        await Promise.all(
          ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 300).catch(() => undefined)) as Accepted | Nack | undefined;
            if (reply?.type === 'accepted') onAccepted(state, { from, n, v: request.v }, ctx);
          }),
        );
      }

      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        const accepted = promises.filter(({ acceptedN }) => acceptedN !== null);
        const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));
        return highest ? highest.acceptedV : state.proposal?.v;
      }

      export async function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Promise<Accepted | undefined> {
        const { promised } = state;
        const mayAccept = promised === null || ctx.compare(promised, n) <= 0;
        if (!mayAccept) return undefined;
        // A second copy of the same request: the first one has its answer, or gets it when the write is done.
        if (state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0) return undefined;
        Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });
        await ctx.persist();
        return { type: 'accepted', n, v };
      }

      /** For each ballot, who has accepted it. Ballots may be objects, so they lie in a list; its order must not tell in which order votes came. */
      export function onAccepted(state: ProposerState, { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain }, ctx: PaxosContext): void {
        if (state.chosen !== null) return;
        const tallies = (state.votes['tallies'] ?? []) as readonly { readonly n: Ballot; readonly by: readonly NodeId[] }[];
        const known = tallies.find((tally) => ctx.compare(tally.n, n) === 0)?.by ?? [];
        const by = [...new Set([...known, from])].sort();
        state.votes['tallies'] = [...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }].sort((a, b) => ctx.compare(a.n, b.n));
        if (2 * by.length <= ctx.peers.length) return;
        state.chosen = { v };
        ctx.decide(v);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * Another correct design: acceptors are asked by RPC, and each branch counts its own answer. A refusal is
       * left to the next attempt, which will be told of the higher ballot.
       */
      export async function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Promise<void> {
        const n = state.ballot;
        if (n === null) return;
        const request: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        await Promise.all(
          ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 300).catch(() => undefined)) as Accepted | Nack | undefined;
            if (reply?.type === 'accepted') onAccepted(state, { from, n, v: request.v }, ctx);
          }),
        );
      }

      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        const accepted = promises.filter(({ acceptedN }) => acceptedN !== null);
        const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));
        return highest ? highest.acceptedV : state.proposal?.v;
      }

      export async function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Promise<Accepted | undefined> {
        const { promised } = state;
        const mayAccept = promised === null || ctx.compare(promised, n) <= 0;
        if (!mayAccept) return undefined;
        // A second copy of the same request: the first one has its answer, or gets it when the write is done.
        if (state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0) return undefined;
        Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });
        await ctx.persist();
        return { type: 'accepted', n, v };
      }

      /** Counts those who have accepted the ballot that it was told of last; a higher one starts anew. */
      export function onAccepted(state: ProposerState, { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain }, ctx: PaxosContext): void {
        const tally = state.votes as { n?: Ballot; by?: NodeId[] };
        const order = tally.n === undefined ? 1 : ctx.compare(n, tally.n);
        if (state.chosen !== null || order < 0) return;
        if (order > 0) Object.assign(tally, { n, by: [] });
        const by = new Set(tally.by).add(from);
        tally.by = [...by].sort();
        if (2 * by.size <= ctx.peers.length) return;
        state.chosen = { v };
        ctx.decide(v);
      }
solutions/task-12-paxos-accept/accepted/only-promisers.ts:
  - release: 0.1.0+de4fee02
    textDigest: 29c9d94caa60bd7cd134f0ba85c032ff85025b8c
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        Accepted,
        AcceptorState,
        Ballot,
        Nack,
        NodeId,
        PaxosContext,
        Plain,
        Promised,
        ProposerState,
      } from '#harness';

      interface Tally {
        readonly n: Ballot;
        by: NodeId[];
      }

      /**
       * Another correct design: only those who have promised are asked to accept, as the paper has it; votes are
       * kept by ballot, all of them; and an acceptor that refuses stays silent.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        const { ballot } = state;
        if (ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        for (const { from } of promises) ctx.send(from, { type: 'accept', n: ballot, v });
      }

      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        const best = promises.reduce<Promised | undefined>(
          (found, one) => (one.acceptedN !== null && isAbove(one.acceptedN, found?.acceptedN ?? null, ctx) ? one : found),
          undefined,
        );
        return best === undefined ? (state.proposal as { readonly v: Plain }).v : best.acceptedV;
      }

      function isAbove(n: Ballot, other: Ballot | null, ctx: PaxosContext): boolean {
        return other === null || ctx.compare(n, other) > 0;
      }

      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): undefined {
        if (state.promised !== null && isAbove(state.promised, n, ctx)) return undefined;
        const isKnown = state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0;
        state.promised = state.acceptedN = n;
        state.acceptedV = v;
        if (!isKnown) void ctx.persist();
        const answer: Accepted | Nack = { type: 'accepted', n, v };
        ctx.reply(answer);
        return undefined;
      }

      export function onAccepted(
        state: ProposerState,
        vote: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        const tallies = (state.votes['tallies'] ??= []) as Tally[];
        let tally = tallies.find(({ n }) => ctx.compare(n, vote.n) === 0);
        if (tally === undefined) {
          tally = { n: vote.n, by: [] };
          tallies.push(tally);
        }
        if (!tally.by.includes(vote.from)) tally.by = [...tally.by, vote.from];
        if (state.chosen !== null || tally.by.length < Math.floor(ctx.peers.length / 2) + 1) return;
        state.chosen = { v: vote.v };
        ctx.decide(vote.v);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      interface Tally {
        readonly n: Ballot;
        by: NodeId[];
      }

      /**
       * Another correct design: only those who have promised are asked to accept, as the paper has it; votes are
       * kept by ballot, all of them; and an acceptor that refuses stays silent.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        const { ballot } = state;
        if (ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        for (const { from } of promises) ctx.send(from, { type: 'accept', n: ballot, v });
      }

      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        const best = promises.reduce<Promised | undefined>((found, one) => (one.acceptedN !== null && isAbove(one.acceptedN, found?.acceptedN ?? null, ctx) ? one : found), undefined);
        return best === undefined ? (state.proposal as { readonly v: Plain }).v : best.acceptedV;
      }

      function isAbove(n: Ballot, other: Ballot | null, ctx: PaxosContext): boolean {
        return other === null || ctx.compare(n, other) > 0;
      }

      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): undefined {
        if (state.promised !== null && isAbove(state.promised, n, ctx)) return undefined;
        const isKnown = state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0;
        state.promised = state.acceptedN = n;
        state.acceptedV = v;
        if (!isKnown) void ctx.persist();
        const answer: Accepted | Nack = { type: 'accepted', n, v };
        ctx.reply(answer);
        return undefined;
      }

      export function onAccepted(state: ProposerState, vote: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain }, ctx: PaxosContext): void {
        const tallies = ((state.votes['tallies'] ??= []) as Tally[]);
        let tally = tallies.find(({ n }) => ctx.compare(n, vote.n) === 0);
        if (tally === undefined) {
          tally = { n: vote.n, by: [] };
          tallies.push(tally);
        }
        if (!tally.by.includes(vote.from)) tally.by = [...tally.by, vote.from];
        if (state.chosen !== null || tally.by.length < Math.floor(ctx.peers.length / 2) + 1) return;
        state.chosen = { v: vote.v };
        ctx.decide(vote.v);
      }
solutions/task-12-paxos-accept/accepted/own-ballot-only.ts:
  - release: 0.1.0+de4fee02
    textDigest: 6dd476579bf6ac52bbb95acfd546dc799d310616
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        Accepted,
        AcceptorState,
        Ballot,
        Nack,
        NodeId,
        PaxosContext,
        Plain,
        Promised,
        ProposerState,
      } from '#harness';

      /**
       * Another correct design: a proposer counts acceptances of its ballot under way and of no other, by value
       * of nothing but the acceptors' names; acceptors answer when their write is done. The count relies on what
       * `startAccept` has noted in `own`.
       */
      export const chooseValue = (state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain => {
        const told = promises.flatMap(({ acceptedN: n, acceptedV: v }) => (n === null ? [] : [{ n, v }]));
        const top = told.find((one) => told.every((other) => ctx.compare(one.n, other.n) >= 0));
        return top === undefined ? state.proposal?.v : top.v;
      };

      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        const n = state.ballot as Ballot;
        const message: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        state.votes = {};
        state.own['asked'] = ctx.peers.length;
        for (const acceptor of ctx.peers) ctx.send(acceptor, message);
      }

      export function onAccept(state: AcceptorState, message: Accept, ctx: PaxosContext): Nack | undefined {
        const { n, v } = message;
        const { request } = ctx;
        if (state.promised !== null && ctx.compare(state.promised, n) > 0)
          return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        [state.acceptedN, state.acceptedV] = [n, v];
        void ctx.persist().then(() => ctx.reply({ type: 'accepted', n, v } satisfies Accepted, request));
        return undefined;
      }

      export function onAccepted(
        state: ProposerState,
        { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
        ctx: PaxosContext,
      ): void {
        if (state.ballot === null || ctx.compare(state.ballot, n) !== 0 || state.chosen) return;
        state.votes[from] = true;
        if (Object.keys(state.votes).length > (state.own['asked'] as number) / 2) {
          ctx.decide(v);
          state.chosen = { v };
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * Another correct design: a proposer counts acceptances of its ballot under way and of no other, by value
       * of nothing but the acceptors' names; acceptors answer when their write is done. The count relies on what
       * `startAccept` has noted in `own`.
       */
      export const chooseValue = (state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain => {
        const told = promises.flatMap(({ acceptedN: n, acceptedV: v }) => (n === null ? [] : [{ n, v }]));
        const top = told.find((one) => told.every((other) => ctx.compare(one.n, other.n) >= 0));
        return top === undefined ? state.proposal?.v : top.v;
      };

      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        const n = state.ballot as Ballot;
        const message: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        state.votes = {};
        state.own['asked'] = ctx.peers.length;
        for (const acceptor of ctx.peers) ctx.send(acceptor, message);
      }

      export function onAccept(state: AcceptorState, message: Accept, ctx: PaxosContext): Nack | undefined {
        const { n, v } = message;
        const { request } = ctx;
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        [state.acceptedN, state.acceptedV] = [n, v];
        void ctx.persist().then(() => ctx.reply({ type: 'accepted', n, v } satisfies Accepted, request));
        return undefined;
      }

      export function onAccepted(state: ProposerState, { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain }, ctx: PaxosContext): void {
        if (state.ballot === null || ctx.compare(state.ballot, n) !== 0 || state.chosen) return;
        state.votes[from] = true;
        if (Object.keys(state.votes).length > (state.own['asked'] as number) / 2) {
          ctx.decide(v);
          state.chosen = { v };
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * Another correct design: a proposer counts acceptances of its ballot under way and of no other, by value
       * of nothing but the acceptors' names; acceptors answer when their write is done.
       */
      export const chooseValue = (state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain => {
        const told = promises.flatMap(({ acceptedN: n, acceptedV: v }) => (n === null ? [] : [{ n, v }]));
        const top = told.find((one) => told.every((other) => ctx.compare(one.n, other.n) >= 0));
        return top === undefined ? state.proposal?.v : top.v;
      };

      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        const n = state.ballot as Ballot;
        const message: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
        state.votes = {};
        for (const acceptor of ctx.peers) ctx.send(acceptor, message);
      }

      export function onAccept(state: AcceptorState, message: Accept, ctx: PaxosContext): Nack | undefined {
        const { n, v } = message;
        const { request } = ctx;
        if (state.promised !== null && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
        state.promised = n;
        [state.acceptedN, state.acceptedV] = [n, v];
        void ctx.persist().then(() => ctx.reply({ type: 'accepted', n, v } satisfies Accepted, request));
        return undefined;
      }

      export function onAccepted(state: ProposerState, { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain }, ctx: PaxosContext): void {
        if (state.ballot === null || ctx.compare(state.ballot, n) !== 0 || state.chosen) return;
        state.votes[from] = true;
        if (Object.keys(state.votes).length > ctx.peers.length / 2) {
          ctx.decide(v);
          state.chosen = { v };
        }
      }
solutions/task-12-paxos-accept/paxos-accept.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 0bf00dadcc3691f57a26f977ded571ed204d1107
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 12: Paxos: accept and accepted.
      //
      // A value may already be chosen under a lower ballot, so the proposer adopts the value of the highest ballot that its
      // promises report. An acceptor votes for that value unless it has promised a higher ballot. The value is chosen when a
      // majority has voted for it under one ballot.
      //
      // Lesson steps: 1 chooseValue; 2 startAccept; 3 onAccept; 4 onAccepted.

      import type {
        Accept,
        Accepted,
        AcceptorState,
        Ballot,
        Nack,
        NodeId,
        PaxosContext,
        Plain,
        Promised,
        ProposerState,
      } from '#harness';

      /**
       * The value to propose under the current ballot, given the promises of a majority for it. If these allow any
       * value, propose `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        let highest: Ballot | null = null;
        // The proposer's own value survives only if no promise reports a vote.
        let value = state.proposal?.v;
        for (const { acceptedN, acceptedV } of promises) {
          // Check the ballot, not the value: 0, '', false and null are valid values.
          if (acceptedN === null) continue;
          // Keep the vote with the highest ballot. If a value was chosen under an earlier ballot, that vote has the chosen
          // value. Votes with lower ballots might have other values (Paxos Made Simple §2.2, P2c).
          if (highest !== null && ctx.compare(acceptedN, highest) <= 0) continue;
          highest = acceptedN;
          value = acceptedV;
        }
        return value;
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. Asks the acceptors, `ctx.peers`, to accept one value
       * under it; when one accepts, `onAccepted` is called. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        // Only for the type checker: the node calls startAccept only when state.ballot is set.
        if (state.ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        // Every acceptor gets the same value: chooseValue relies on each ballot having only one (Paxos Made Simple §2.2).
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        // Reject a ballot that is lower than the promised one. If this acceptor voted for it, the promised ballot's proposer
        // wouldn't know about that vote, and two values could be chosen (Paxos Made Simple §2.2, P1a). An equal ballot is
        // fine: it is the one that this acceptor promised.
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        // This acceptor may have missed the prepare. Set `promised` too, or a delayed request with a lower ballot could
        // overwrite the vote (Phase2b in Lamport's TLA+ module Paxos).
        state.promised = n;
        state.acceptedN = n;
        state.acceptedV = v;
        // Persist before replying, or a crash could erase a vote that a proposer has counted (Paxos Made Simple §2.5).
        // No await is needed: the node delays everything that this acceptor sends after ctx.persist() until the write is
        // done. Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
        return { type: 'accepted', n, v };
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
        // The proposer learns that a value is chosen when it has received a majority of votes for one ballot.
        // Report that value only once.
        if (state.chosen !== null) return;
        // For each acceptor, the highest ballot among its votes that have arrived. The lesson counts only votes for
        // state.ballot. This code also counts a late vote for an earlier ballot, unless a newer vote from that acceptor has
        // arrived. That is optional.
        const votes = state.votes as Record<NodeId, Ballot>;
        const previousVote = votes[from];
        // A late vote must not replace a newer one, or the current ballot could lose its majority.
        if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return;
        votes[from] = n;
        // Votes from different ballots don't add up, even for the same value: a later ballot could still choose another value
        // (Paxos Made Simple §2.2, §2.3).
        const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);
        if (matchingVotes.length <= ctx.peers.length / 2) return;
        state.chosen = { v };
        ctx.decide(v);
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        Accepted,
        AcceptorState,
        Ballot,
        Nack,
        NodeId,
        PaxosContext,
        Plain,
        Promised,
        ProposerState,
      } from '#harness';

      /**
       * The value to propose under the current ballot, given the promises of a majority for it. If these allow any
       * value, propose `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        let highest: Ballot | null = null;
        let value = state.proposal?.v;
        for (const { acceptedN, acceptedV } of promises) {
          if (acceptedN === null || (highest !== null && ctx.compare(acceptedN, highest) <= 0)) continue;
          highest = acceptedN;
          value = acceptedV;
        }
        return value;
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. Asks the acceptors, `ctx.peers`, to accept one value
       * under it; when one accepts, `onAccepted` is called. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        if (state.ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0)
          return { type: 'nack', n, promised: state.promised };
        // To accept is to promise, too: nothing lower may take the place of this.
        state.promised = n;
        state.acceptedN = n;
        state.acceptedV = v;
        void ctx.persist();
        return { type: 'accepted', n, v };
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
        if (state.chosen !== null) return;
        // An acceptor's later vote takes the place of its earlier one, which was of a lower ballot.
        const votes = state.votes as Record<NodeId, Ballot>;
        const known = votes[from];
        if (known !== undefined && ctx.compare(known, n) >= 0) return;
        votes[from] = n;
        const holders = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);
        if (holders.length <= ctx.peers.length / 2) return;
        state.chosen = { v };
        ctx.decide(v);
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * The value to propose under the current ballot, given the promises of a majority for it. If these allow any
       * value, propose `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        let highest: Ballot | null = null;
        let value = state.proposal?.v;
        for (const { acceptedN, acceptedV } of promises) {
          if (acceptedN === null || (highest !== null && ctx.compare(acceptedN, highest) <= 0)) continue;
          highest = acceptedN;
          value = acceptedV;
        }
        return value;
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. Asks the acceptors, `ctx.peers`, to accept one value
       * under it; when one accepts, `onAccepted` is called. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        if (state.ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. What the answer says must be on disk
       * before the answer leaves; return undefined to give no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        // To accept is to promise, too: nothing lower may take the place of this.
        state.promised = n;
        state.acceptedN = n;
        state.acceptedV = v;
        void ctx.persist();
        return { type: 'accepted', n, v };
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
        if (state.chosen !== null) return;
        // An acceptor's later vote takes the place of its earlier one, which was of a lower ballot.
        const votes = state.votes as Record<NodeId, Ballot>;
        const known = votes[from];
        if (known !== undefined && ctx.compare(known, n) >= 0) return;
        votes[from] = n;
        const holders = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);
        if (holders.length <= ctx.peers.length / 2) return;
        state.chosen = { v };
        ctx.decide(v);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, Accepted, AcceptorState, Ballot, Nack, NodeId, PaxosContext, Plain, Promised, ProposerState } from '#harness';

      /**
       * What the ballot under way has to propose, given the promises of a majority for it; any value will
       * do where they leave it open, and then it is `state.proposal.v`. Paxos Made Simple §2.2 (P2c).
       */
      export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
        let highest: Ballot | null = null;
        let value = state.proposal?.v;
        for (const { acceptedN, acceptedV } of promises) {
          if (acceptedN === null || (highest !== null && ctx.compare(acceptedN, highest) <= 0)) continue;
          highest = acceptedN;
          value = acceptedV;
        }
        return value;
      }

      /**
       * Phase 2 (a): a majority has promised `state.ballot`. The acceptors, `ctx.peers`, are asked to accept one
       * value under it; what they answer comes to `onAccepted`. Paxos Made Simple §2.2.
       */
      export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
        if (state.ballot === null) return;
        const v = chooseValue(state, promises, ctx);
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });
      }

      /**
       * Phase 2 (b), at an acceptor: a proposer asks it to accept a value. The answer may leave only when what
       * it says is on disk; undefined is no answer. Paxos Made Simple §2.2 (P1a), §2.5.
       */
      export function onAccept(state: AcceptorState, { n, v }: Accept, ctx: PaxosContext): Accepted | Nack | undefined {
        if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };
        // To accept is to promise, too: nothing lower may take the place of this.
        state.promised = n;
        state.acceptedN = n;
        state.acceptedV = v;
        void ctx.persist();
        return { type: 'accepted', n, v };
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
        if (state.chosen !== null) return;
        // An acceptor's later vote takes the place of its earlier one, which was of a lower ballot.
        const votes = state.votes as Record<NodeId, Ballot>;
        const known = votes[from];
        if (known !== undefined && ctx.compare(known, n) >= 0) return;
        votes[from] = n;
        const holders = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);
        if (holders.length <= ctx.peers.length / 2) return;
        state.chosen = { v };
        ctx.decide(v);
      }
