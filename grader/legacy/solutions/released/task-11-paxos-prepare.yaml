solutions/task-11-paxos-prepare/accepted/asked-by-rpc.ts:
  - release: 0.1.0+de4fee02
    textDigest: e70153200117d5bf157733db3955d3b8c18e1e8b
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        AcceptorState,
        Ballot,
        From,
        Nack,
        PaxosContext,
        Prepare,
        Promised,
        PromiseReply,
        ProposerState,
      } from '#harness';

      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Another correct design: promises are asked for by RPC, one branch an acceptor, and what `startPrepare`
       * returns is there as soon as a majority is.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        void ctx.persist();
        ctx.setTimer('retry', 250 + Math.floor(ctx.random() * 250));
        const request: Prepare = { type: 'prepare', n };
        return new Promise((resolve) => {
          const branches = ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 200).catch(() => undefined)) as PromiseReply | Nack | undefined;
            if (reply?.type === 'nack') onNack(state, { from, request, reply }, ctx);
            if (reply?.type !== 'promise') return;
            const promises = takePromise(state, { from, request, reply }, ctx);
            if (promises) resolve(promises);
          });
          // Whoever never gets a majority has waited long enough when every branch has ended.
          void Promise.all(branches).then(() => resolve(undefined));
        });
      }

      export function onPromise(): undefined {
        // Nobody calls it: each promise comes to the RPC that has asked for it.
      }

      function takePromise(
        state: ProposerState,
        { from, request, reply }: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): readonly Promised[] | undefined {
        // After the wait: is this still the ballot that was asked about?
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return undefined;
        const others = Object.values(state.promises).filter((one) => one.from !== from);
        if (2 * others.length > ctx.peers.length || others.length < Object.keys(state.promises).length) return undefined;
        state.promises = { ...state.promises, [from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV } };
        return 2 * (others.length + 1) > ctx.peers.length ? Object.values(state.promises) : undefined;
      }

      export function onNack(
        state: ProposerState,
        { request, reply }: From<Prepare | Accept, Nack>,
        ctx: PaxosContext,
      ): void {
        if (state.lastBallot === null || compareBallots(reply.promised, state.lastBallot) > 0)
          state.lastBallot = reply.promised;
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return;
        state.ballot = null;
        ctx.setTimer('retry', 50 + Math.floor(ctx.random() * 250));
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        if (order > 0) {
          state.promised = n;
          void ctx.persist();
        }
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round === other.round) return one.id === other.id ? 0 : one.id > other.id ? 1 : -1;
        return one.round > other.round ? 1 : -1;
      }

      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { id, round: 1 + ((highest as Round | null)?.round ?? 0) };
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Another correct design: promises are asked for by RPC, one branch an acceptor, and what `startPrepare`
       * returns is there as soon as a majority is.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        void ctx.persist();
        ctx.setTimer('retry', 250 + Math.floor(ctx.random() * 250));
        const request: Prepare = { type: 'prepare', n };
        return new Promise((resolve) => {
          const branches = ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 200).catch(() => undefined)) as PromiseReply | Nack | undefined;
            if (reply?.type === 'nack') onNack(state, { from, request, reply }, ctx);
            if (reply?.type !== 'promise') return;
            const promises = takePromise(state, { from, request, reply }, ctx);
            if (promises) resolve(promises);
          });
          // Whoever never gets a majority has waited long enough when every branch has ended.
          void Promise.all(branches).then(() => resolve(undefined));
        });
      }

      export function onPromise(): undefined {
        // Nobody calls it: each promise comes to the RPC that has asked for it.
      }

      function takePromise(state: ProposerState, { from, request, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        // After the wait: is this still the ballot that was asked about?
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return undefined;
        const others = Object.values(state.promises).filter((one) => one.from !== from);
        if (2 * others.length > ctx.peers.length || others.length < Object.keys(state.promises).length) return undefined;
        state.promises = { ...state.promises, [from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV } };
        return 2 * (others.length + 1) > ctx.peers.length ? Object.values(state.promises) : undefined;
      }

      export function onNack(state: ProposerState, { request, reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        if (state.lastBallot === null || compareBallots(reply.promised, state.lastBallot) > 0) state.lastBallot = reply.promised;
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return;
        state.ballot = null;
        ctx.setTimer('retry', 50 + Math.floor(ctx.random() * 250));
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        if (order > 0) {
          state.promised = n;
          void ctx.persist();
        }
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round === other.round) return one.id === other.id ? 0 : one.id > other.id ? 1 : -1;
        return one.round > other.round ? 1 : -1;
      }

      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { id, round: 1 + ((highest as Round | null)?.round ?? 0) };
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Another correct design: promises are asked for by RPC, one branch an acceptor, and what `startPrepare`
       * returns is there as soon as a majority is.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        void ctx.persist();
        ctx.setTimer('retry', 250 + Math.floor(ctx.random() * 250));
        const request: Prepare = { type: 'prepare', n };
        return new Promise((resolve) => {
          const branches = ctx.peers.map(async (from) => {
            const reply = (await ctx.rpc(from, request, 200).catch(() => undefined)) as PromiseReply | Nack | undefined;
            if (reply?.type === 'nack') onNack(state, { from, request, reply }, ctx);
            if (reply?.type !== 'promise') return;
            const promises = onPromise(state, { from, request, reply }, ctx);
            if (promises) resolve(promises);
          });
          // Whoever never gets a majority has waited long enough when every branch has ended.
          void Promise.all(branches).then(() => resolve(undefined));
        });
      }

      export function onPromise(state: ProposerState, { from, request, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        // After the wait: is this still the ballot that was asked about?
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return undefined;
        const others = Object.values(state.promises).filter((one) => one.from !== from);
        if (2 * others.length > ctx.peers.length || others.length < Object.keys(state.promises).length) return undefined;
        state.promises = { ...state.promises, [from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV } };
        return 2 * (others.length + 1) > ctx.peers.length ? Object.values(state.promises) : undefined;
      }

      export function onNack(state: ProposerState, { request, reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        if (state.lastBallot === null || compareBallots(reply.promised, state.lastBallot) > 0) state.lastBallot = reply.promised;
        if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return;
        state.ballot = null;
        ctx.setTimer('retry', 50 + Math.floor(ctx.random() * 250));
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        if (order > 0) {
          state.promised = n;
          void ctx.persist();
        }
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round === other.round) return one.id === other.id ? 0 : one.id > other.id ? 1 : -1;
        return one.round > other.round ? 1 : -1;
      }

      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { id, round: 1 + ((highest as Round | null)?.round ?? 0) };
      }
solutions/task-11-paxos-prepare/accepted/silent-tuples.ts:
  - release: 0.1.0+de4fee02
    textDigest: 826216e5b0274d6686cf394e711f562a05e85a16
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        AcceptorState,
        Ballot,
        From,
        Nack,
        PaxosContext,
        Prepare,
        Promised,
        PromiseReply,
        ProposerState,
      } from '#harness';

      type Tuple = readonly [round: number, id: string];

      /**
       * Another correct design: ballots are pairs; what an acceptor refuses it doesn't answer, and what it
       * has promised it promises again; handlers wait for their writes. C11 comes after C2, and a proposer
       * stays in the round that it knows of where its name is the higher one.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [[roundA, idA], [roundB, idB]] = [a as Tuple, b as Tuple];
        return roundA - roundB || numberOf(idA) - numberOf(idB);
      }

      const numberOf = (id: string): number => Number(id.slice(1));

      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        const [round, last] = (highest ?? [1, '']) as Tuple;
        return [numberOf(id) > numberOf(last) ? round : round + 1, id];
      }

      export async function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<void> {
        const n = nextBallot(state.lastBallot, ctx.id);
        Object.assign(state, { lastBallot: n, ballot: n, promises: {} });
        ctx.setTimer('retry', 80 + Math.floor(120 * ctx.random()));
        await ctx.persist();
        // While it waited another attempt may have begun.
        if (state.ballot === null || compareBallots(state.ballot, n) !== 0) return;
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
      }

      export async function onPrepare(
        state: AcceptorState,
        message: Prepare,
        ctx: PaxosContext,
      ): Promise<PromiseReply | undefined> {
        if (isBelow(message.n, state.promised)) return undefined;
        state.promised = message.n;
        const { acceptedN, acceptedV } = state;
        await ctx.persist();
        return { type: 'promise', n: message.n, acceptedN, acceptedV };
      }

      export function onPromise(
        state: ProposerState,
        { from, reply }: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): readonly Promised[] | undefined {
        const isCurrent = state.ballot !== null && compareBallots(reply.n, state.ballot) === 0;
        if (!isCurrent || from in state.promises) return undefined;
        const before = Object.keys(state.promises).length;
        state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const isEnough = (count: number): boolean => 2 * count > ctx.peers.length;
        return isEnough(before + 1) && !isEnough(before) ? Object.values(state.promises) : undefined;
      }

      /** Nobody sends a nack here but task 12's acceptors. The ballot goes on: a majority may accept it all the same. */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, _ctx: PaxosContext): void {
        if (!isBelow(reply.promised, state.lastBallot)) state.lastBallot = reply.promised;
      }

      function isBelow(n: Ballot, other: Ballot | null): boolean {
        return other !== null && compareBallots(n, other) < 0;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      type Tuple = readonly [round: number, id: string];

      /**
       * Another correct design: ballots are pairs; what an acceptor refuses it doesn't answer, and what it
       * has promised it promises again; handlers wait for their writes. C11 comes after C2, and a proposer
       * stays in the round that it knows of where its name is the higher one.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [[roundA, idA], [roundB, idB]] = [a as Tuple, b as Tuple];
        return roundA - roundB || numberOf(idA) - numberOf(idB);
      }

      const numberOf = (id: string): number => Number(id.slice(1));

      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        const [round, last] = (highest ?? [1, '']) as Tuple;
        return [numberOf(id) > numberOf(last) ? round : round + 1, id];
      }

      export async function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<void> {
        const n = nextBallot(state.lastBallot, ctx.id);
        Object.assign(state, { lastBallot: n, ballot: n, promises: {} });
        ctx.setTimer('retry', 80 + Math.floor(120 * ctx.random()));
        await ctx.persist();
        // While it waited another attempt may have begun.
        if (state.ballot === null || compareBallots(state.ballot, n) !== 0) return;
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
      }

      export async function onPrepare(state: AcceptorState, message: Prepare, ctx: PaxosContext): Promise<PromiseReply | undefined> {
        if (isBelow(message.n, state.promised)) return undefined;
        state.promised = message.n;
        const { acceptedN, acceptedV } = state;
        await ctx.persist();
        return { type: 'promise', n: message.n, acceptedN, acceptedV };
      }

      export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        const isCurrent = state.ballot !== null && compareBallots(reply.n, state.ballot) === 0;
        if (!isCurrent || from in state.promises) return undefined;
        const before = Object.keys(state.promises).length;
        state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const isEnough = (count: number): boolean => 2 * count > ctx.peers.length;
        return isEnough(before + 1) && !isEnough(before) ? Object.values(state.promises) : undefined;
      }

      /** Nobody sends a nack here but task 12's acceptors. The ballot goes on: a majority may accept it all the same. */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, _ctx: PaxosContext): void {
        if (!isBelow(reply.promised, state.lastBallot)) state.lastBallot = reply.promised;
      }

      function isBelow(n: Ballot, other: Ballot | null): boolean {
        return other !== null && compareBallots(n, other) < 0;
      }
solutions/task-11-paxos-prepare/accepted/whole-numbers.ts:
  - release: 0.1.0+de4fee02
    textDigest: 28830399fc508bfb9d6aba06d3f23c66236b8799
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        AcceptorState,
        Ballot,
        From,
        Nack,
        PaxosContext,
        Prepare,
        Promised,
        PromiseReply,
        ProposerState,
      } from '#harness';

      /** Each proposer has one number of every hundred. */
      const STEP = 100;

      /**
       * Another correct design: a ballot is one whole number. When a majority has promised, the proposer waits
       * a moment for those who haven't, and phase 2 gets all that are there by then. `startPrepare` notes in `own`
       * how many promises it takes.
       */
      export const compareBallots = (a: Ballot, b: Ballot): number => Number(a) - Number(b);

      /** The smallest number above `highest` that leaves the proposer's own when divided by a hundred. */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        const own = Number(id.slice(1));
        const known = highest === null ? 0 : Number(highest);
        const inThisHundred = known - (known % STEP) + own;
        return inThisHundred > known ? inThisHundred : inThisHundred + STEP;
      }

      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        state.own['majority'] = (ctx.peers.length >> 1) + 1;
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = state.ballot = n;
        state.promises = {};
        ctx.setTimer('retry', 150 + Math.floor(ctx.random() * 150));
        void ctx.persist().then(() => {
          for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        });
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Nack | undefined {
        if (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };
        const { acceptedN, acceptedV } = state;
        if (n !== state.promised) {
          state.promised = n;
          void ctx.persist();
        }
        ctx.reply({ type: 'promise', n, acceptedN, acceptedV } satisfies PromiseReply);
        return undefined;
      }

      export async function onPromise(
        state: ProposerState,
        { from, request, reply }: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): Promise<readonly Promised[] | undefined> {
        if (request.n !== state.ballot || state.promises[from] !== undefined) return undefined;
        state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const majority = state.own['majority'] as number;
        if (Object.keys(state.promises).length !== majority) return undefined;
        await ctx.after(3);
        return request.n === state.ballot ? Object.values(state.promises) : undefined;
      }

      export function onNack(
        state: ProposerState,
        { request, reply }: From<Prepare | Accept, Nack>,
        ctx: PaxosContext,
      ): void {
        state.lastBallot = Math.max(Number(state.lastBallot ?? 0), Number(reply.promised));
        if (request.n !== state.ballot) return;
        state.ballot = null;
        ctx.setTimer('retry', 20 + Math.floor(ctx.random() * 200));
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      /** Each proposer has one number of every hundred. */
      const STEP = 100;

      /**
       * Another correct design: a ballot is one whole number. When a majority has promised, the proposer waits
       * a moment for those who haven't, and phase 2 gets all that are there by then. `startPrepare` notes in `own`
       * how many promises it takes.
       */
      export const compareBallots = (a: Ballot, b: Ballot): number => Number(a) - Number(b);

      /** The smallest number above `highest` that leaves the proposer's own when divided by a hundred. */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        const own = Number(id.slice(1));
        const known = highest === null ? 0 : Number(highest);
        const inThisHundred = known - (known % STEP) + own;
        return inThisHundred > known ? inThisHundred : inThisHundred + STEP;
      }

      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        state.own['majority'] = (ctx.peers.length >> 1) + 1;
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = state.ballot = n;
        state.promises = {};
        ctx.setTimer('retry', 150 + Math.floor(ctx.random() * 150));
        void ctx.persist().then(() => {
          for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        });
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Nack | undefined {
        if (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };
        const { acceptedN, acceptedV } = state;
        if (n !== state.promised) {
          state.promised = n;
          void ctx.persist();
        }
        ctx.reply({ type: 'promise', n, acceptedN, acceptedV } satisfies PromiseReply);
        return undefined;
      }

      export async function onPromise(state: ProposerState, { from, request, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
        if (request.n !== state.ballot || state.promises[from] !== undefined) return undefined;
        state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const majority = state.own['majority'] as number;
        if (Object.keys(state.promises).length !== majority) return undefined;
        await ctx.after(3);
        return request.n === state.ballot ? Object.values(state.promises) : undefined;
      }

      export function onNack(state: ProposerState, { request, reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        state.lastBallot = Math.max(Number(state.lastBallot ?? 0), Number(reply.promised));
        if (request.n !== state.ballot) return;
        state.ballot = null;
        ctx.setTimer('retry', 20 + Math.floor(ctx.random() * 200));
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      /** Each proposer has one number of every hundred. */
      const STEP = 100;

      /**
       * Another correct design: a ballot is one whole number. When a majority has promised, the proposer waits
       * a moment for those who haven't, and phase 2 gets all that are there by then.
       */
      export const compareBallots = (a: Ballot, b: Ballot): number => Number(a) - Number(b);

      /** The smallest number above `highest` that leaves the proposer's own when divided by a hundred. */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        const own = Number(id.slice(1));
        const known = highest === null ? 0 : Number(highest);
        const inThisHundred = known - (known % STEP) + own;
        return inThisHundred > known ? inThisHundred : inThisHundred + STEP;
      }

      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = state.ballot = n;
        state.promises = {};
        ctx.setTimer('retry', 150 + Math.floor(ctx.random() * 150));
        void ctx.persist().then(() => {
          for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        });
      }

      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Nack | undefined {
        if (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };
        const { acceptedN, acceptedV } = state;
        if (n !== state.promised) {
          state.promised = n;
          void ctx.persist();
        }
        ctx.reply({ type: 'promise', n, acceptedN, acceptedV } satisfies PromiseReply);
        return undefined;
      }

      export async function onPromise(state: ProposerState, { from, request, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
        if (request.n !== state.ballot || state.promises[from] !== undefined) return undefined;
        state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const majority = (ctx.peers.length >> 1) + 1;
        if (Object.keys(state.promises).length !== majority) return undefined;
        await ctx.after(3);
        return request.n === state.ballot ? Object.values(state.promises) : undefined;
      }

      export function onNack(state: ProposerState, { request, reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        state.lastBallot = Math.max(Number(state.lastBallot ?? 0), Number(reply.promised));
        if (request.n !== state.ballot) return;
        state.ballot = null;
        ctx.setTimer('retry', 20 + Math.floor(ctx.random() * 200));
      }
solutions/task-11-paxos-prepare/paxos-prepare.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: a5e7692633bd69c76870191461dc7cbab487380e
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 11: Paxos: prepare and promise.
      //
      // A proposer picks a unique, higher ballot and asks the acceptors to promise it. A promise reports the acceptor's last
      // vote, and says that the acceptor will reject lower ballots. Phase 2 starts once a majority has promised. The proposer
      // retries after a random wait, until it learns the chosen value.
      //
      // Lesson steps: 1 compareBallots, nextBallot; 2 startPrepare; 3 onPrepare; 4 onPromise; 5 scheduleRetry, onNack.

      import type {
        Accept,
        AcceptorState,
        Ballot,
        From,
        Nack,
        PaxosContext,
        Prepare,
        Promised,
        PromiseReply,
        ProposerState,
      } from '#harness';

      /** The form of ballot that this file uses. The proposer's name makes it unique. */
      interface RoundBallot {
        readonly round: number;
        readonly id: string;
      }

      const RETRY_MIN_MS = 100;
      const RETRY_JITTER_MS = 200;

      /**
       * Compares two ballots: below 0 if `a` is lower, above 0 if it is higher, 0 if they are the same. A pure function;
       * other parts call it as `ctx.compare`.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [left, right] = [a as RoundBallot, b as RoundBallot];
        if (left.round !== right.round) return left.round - right.round;
        if (left.id < right.id) return -1;
        if (left.id > right.id) return 1;
        return 0;
      }

      /**
       * A ballot above `highest` (null if none is known) that only the proposer `id` can ever make. A pure function; `id` is
       * C1 to C99, and in task 15 S1 to S99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. Begins a new ballot, and asks the acceptors,
       * `ctx.peers`, to promise it. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        // Persist the ballot before sending it. Otherwise the proposer could crash and then use the same ballot for another
        // value (Paxos Made Simple §2.5).
        // No await is needed: the node delays everything that this proposer sends after ctx.persist() until the write is
        // done. Outside this workbook, wait for the write yourself, or a crash can lose a ballot that you have sent.
        void ctx.persist();
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        scheduleRetry(ctx);
      }

      /**
       * Starts or restarts the retry timer. The wait is random, because proposers with equal waits can preempt each other
       * for ever (Paxos Made Simple §2.4).
       */
      function scheduleRetry(ctx: PaxosContext): void {
        ctx.setTimer('retry', RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS));
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. What the answer promises must be on disk before the
       * answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        if (state.promised !== null) {
          const order = compareBallots(n, state.promised);
          // Reject a ballot that is lower than the promised one. Otherwise a value could be chosen under the lower ballot,
          // and the higher ballot's proposer wouldn't know about that value (Paxos Made Simple §2.2).
          if (order < 0) return { type: 'nack', n, promised: state.promised };
          // An equal ballot means a duplicate or late prepare. Step 3 promises again; sending nothing is also correct.
          // If the first reply was lost, the proposer retries with a new ballot.
          if (order === 0) return undefined;
        }
        state.promised = n;
        // Persist before replying, or a crash could undo a promise that a proposer has counted (Paxos Made Simple §2.5).
        void ctx.persist();
        // Report the last vote, because its value may already be chosen (Paxos Made Simple §2.2, phase 1 (b)).
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      /**
       * An acceptor's promise arrives, perhaps late, perhaps twice. If it completes a majority for the
       * current ballot, returns that ballot's promises, and phase 2 begins; otherwise returns undefined.
       * Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(
        state: ProposerState,
        { from, reply }: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): readonly Promised[] | undefined {
        const { ballot, promises } = state;
        const majority = Math.floor(ctx.peers.length / 2) + 1;
        // A promise for an older ballot is stale: the acceptor may have voted since (Paxos Made Simple §2.2, phase 2 (a)).
        // `ballot` is null after a crash, so every promise is stale until the next attempt starts.
        if (ballot === null || compareBallots(reply.n, ballot) !== 0) return undefined;
        // Phase 2 has already started. Starting it again could send two values under one ballot (Paxos Made Simple §2.2).
        if (Object.keys(promises).length === majority) return undefined;
        // Count each acceptor only once.
        if (promises[from]) return undefined;
        promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const collected = Object.values(promises);
        return collected.length === majority ? collected : undefined;
      }

      /**
       * An acceptor refuses a prepare or an accept, because it has promised a higher ballot. The next attempt
       * must be above that ballot, and must not start at once; the current ballot may still get its majority.
       * Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        // A stale nack must not lower lastBallot, or this proposer could use a ballot twice (Paxos Made Simple §2.5).
        if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;
        // Leave `ballot` and `promises` unchanged: the other acceptors may still form a majority.
        state.lastBallot = reply.promised;
        // Restarting the timer is optional. It gives the proposer with the higher ballot time to finish.
        scheduleRetry(ctx);
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Accept,
        AcceptorState,
        Ballot,
        From,
        Nack,
        PaxosContext,
        Prepare,
        Promised,
        PromiseReply,
        ProposerState,
      } from '#harness';

      /** A ballot as this file makes them. */
      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Compares two ballots: below 0 if `a` is lower, above 0 if it is higher, 0 if they are the same. A pure function;
       * other parts call it as `ctx.compare`.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round !== other.round) return one.round - other.round;
        return one.id < other.id ? -1 : one.id > other.id ? 1 : 0;
      }

      /**
       * A ballot above `highest` (null if none is known) that only the proposer `id` can ever make. A pure function; `id` is
       * C1 to C99, and in task 15 S1 to S99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { round: highest === null ? 1 : (highest as Round).round + 1, id };
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. Begins a new ballot, and asks the acceptors,
       * `ctx.peers`, to promise it. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        // Before anybody hears of this ballot it is on disk: after a crash the next one will be above it.
        void ctx.persist();
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        retryLater(ctx);
      }

      /** Two proposers that always try again at the same moment would refuse each other for ever. */
      function retryLater(ctx: PaxosContext): void {
        ctx.setTimer('retry', 100 + Math.floor(ctx.random() * 200));
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. What the answer promises must be on disk before the
       * answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        // A second copy of the same prepare: its proposer has its answer, or begins anew.
        if (order === 0) return undefined;
        state.promised = n;
        void ctx.persist();
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      /**
       * An acceptor's promise arrives, perhaps late, perhaps twice. If it completes a majority for the
       * current ballot, returns that ballot's promises, and phase 2 begins; otherwise returns undefined.
       * Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(
        state: ProposerState,
        { from, reply }: From<Prepare, PromiseReply>,
        ctx: PaxosContext,
      ): readonly Promised[] | undefined {
        const { ballot, promises } = state;
        const majority = Math.floor(ctx.peers.length / 2) + 1;
        if (ballot === null || compareBallots(reply.n, ballot) !== 0) return undefined;
        if (promises[from] || Object.keys(promises).length === majority) return undefined;
        promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const all = Object.values(promises);
        return all.length === majority ? all : undefined;
      }

      /**
       * An acceptor refuses a prepare or an accept, because it has promised a higher ballot. The next attempt
       * must be above that ballot, and must not start at once; the current ballot may still get its majority.
       * Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;
        state.lastBallot = reply.promised;
        retryLater(ctx);
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      /** A ballot as this file makes them. */
      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Compares two ballots: below 0 if `a` is lower, above 0 if it is higher, 0 if they are the same. A pure function;
       * other parts call it as `ctx.compare`.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round !== other.round) return one.round - other.round;
        return one.id < other.id ? -1 : one.id > other.id ? 1 : 0;
      }

      /**
       * A ballot above `highest` (null if none is known) that only the proposer `id` can ever make. A pure function; `id` is
       * C1 to C99, and in task 15 S1 to S99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { round: highest === null ? 1 : (highest as Round).round + 1, id };
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. Begins a new ballot, and asks the acceptors,
       * `ctx.peers`, to promise it. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        // Before anybody hears of this ballot it is on disk: after a crash the next one will be above it.
        void ctx.persist();
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        retryLater(ctx);
      }

      /** Two proposers that always try again at the same moment would refuse each other for ever. */
      function retryLater(ctx: PaxosContext): void {
        ctx.setTimer('retry', 100 + Math.floor(ctx.random() * 200));
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. What the answer promises must be on disk before the
       * answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        // A second copy of the same prepare: its proposer has its answer, or begins anew.
        if (order === 0) return undefined;
        state.promised = n;
        void ctx.persist();
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      /**
       * An acceptor's promise arrives, perhaps late, perhaps twice. If it completes a majority for the
       * current ballot, returns that ballot's promises, and phase 2 begins; otherwise returns undefined.
       * Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        const { ballot, promises } = state;
        const majority = Math.floor(ctx.peers.length / 2) + 1;
        if (ballot === null || compareBallots(reply.n, ballot) !== 0) return undefined;
        if (promises[from] || Object.keys(promises).length === majority) return undefined;
        promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const all = Object.values(promises);
        return all.length === majority ? all : undefined;
      }

      /**
       * An acceptor refuses a prepare or an accept, because it has promised a higher ballot. The next attempt
       * must be above that ballot, and must not start at once; the current ballot may still get its majority.
       * Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;
        state.lastBallot = reply.promised;
        retryLater(ctx);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Accept, AcceptorState, Ballot, From, Nack, PaxosContext, Prepare, Promised, PromiseReply, ProposerState } from '#harness';

      /** A ballot as this file makes them. */
      interface Round {
        readonly round: number;
        readonly id: string;
      }

      /**
       * Tells which of two ballots is the higher one: below 0 if it is `b`, above 0 if it is `a`, 0 if they
       * are the same. A pure function, and all who ask `ctx.compare` get it.
       */
      export function compareBallots(a: Ballot, b: Ballot): number {
        const [one, other] = [a as Round, b as Round];
        if (one.round !== other.round) return one.round - other.round;
        return one.id < other.id ? -1 : one.id > other.id ? 1 : 0;
      }

      /**
       * A ballot above `highest` (null where none is known) that nobody but the proposer `id` ever makes. A pure
       * function; `id` is C1 to C99. Paxos Made Simple §2.5.
       */
      export function nextBallot(highest: Ballot | null, id: string): Ballot {
        return { round: highest === null ? 1 : (highest as Round).round + 1, id };
      }

      /**
       * Phase 1 (a): there is something to propose, or the timer `retry` fired. A new ballot begins, and the
       * acceptors, `ctx.peers`, are asked for their promises. Paxos Made Simple §2.2, §2.5.
       */
      export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
        const n = nextBallot(state.lastBallot, ctx.id);
        state.lastBallot = n;
        state.ballot = n;
        state.promises = {};
        // Before anybody hears of this ballot it is on disk: after a crash the next one will be above it.
        void ctx.persist();
        for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
        retryLater(ctx);
      }

      /** Two proposers that always try again at the same moment would refuse each other for ever. */
      function retryLater(ctx: PaxosContext): void {
        ctx.setTimer('retry', 100 + Math.floor(ctx.random() * 200));
      }

      /**
       * Phase 1 (b), at an acceptor: a proposer asks for a promise. The answer may leave only when what it
       * promises is on disk; undefined is no answer. Paxos Made Simple §2.2, §2.5.
       */
      export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
        const order = state.promised === null ? 1 : compareBallots(n, state.promised);
        if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
        // A second copy of the same prepare: its proposer has its answer, or begins anew.
        if (order === 0) return undefined;
        state.promised = n;
        void ctx.persist();
        return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
      }

      /**
       * An acceptor has promised, perhaps long ago, perhaps twice. Returns the promises for the ballot under
       * way at the moment when they have become a majority's, and undefined at any other: what is returned
       * begins phase 2. Paxos Made Simple §2.2 (phase 2 (a)).
       */
      export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
        const { ballot, promises } = state;
        const majority = Math.floor(ctx.peers.length / 2) + 1;
        if (ballot === null || compareBallots(reply.n, ballot) !== 0) return undefined;
        if (promises[from] || Object.keys(promises).length === majority) return undefined;
        promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
        const all = Object.values(promises);
        return all.length === majority ? all : undefined;
      }

      /**
       * An acceptor refuses a prepare or an accept, since it has promised a higher ballot. The next attempt
       * has to be above that, and not at once; what is under way may still find its majority. Paxos Made Simple §2.2 (end), §2.4.
       */
      export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
        if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;
        state.lastBallot = reply.promised;
        retryLater(ctx);
      }
