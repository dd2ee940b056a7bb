solutions/task-20-tendermint/accepted/awaited-writes.ts:
  - release: 0.1.0+de4fee02
    textDigest: 6cc80696c6341150472b752e19e69b110c12a9b3
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Plain,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        Step,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
        TendermintVote,
      } from '#harness';

      // The paper's rule with tallies of power, kept as votes come. Each write is awaited before what it covers is sent, so handlers overlap;
      // a later round is entered with more than two thirds there, and own votes take the way of everybody else's.
      // It heeds only those timeouts of votes that it remembers having started.

      /** Power by what was voted for, and who has been counted. */
      interface Tally {
        readonly power: Record<string, number>;
        readonly counted: Record<string, true>;
        total: number;
      }

      interface Book {
        readonly proposals: Proposal[];
        readonly prevote: Tally;
        readonly precommit: Tally;
      }

      const nothing = '-';

      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const said = Object.values(state.signed) as Signed<TendermintMessage>[];
        for (const message of said) count(state, message, ctx);
        for (const message of said) ctx.broadcast(message);
        await (state.step === 'propose' ? begin(state, state.round, ctx) : proceed(state, ctx));
      }

      export async function onProposal(
        state: ValidatorState,
        message: Signed<Proposal>,
        ctx: TendermintContext,
      ): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrevote(
        state: ValidatorState,
        message: Signed<Prevote>,
        ctx: TendermintContext,
      ): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrecommit(
        state: ValidatorState,
        message: Signed<Precommit>,
        ctx: TendermintContext,
      ): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): Promise<void> {
        if (timeout.height !== state.height || timeout.round !== state.round) return;
        if (timeout.step !== 'propose' && state.own[`${timeout.round} ${timeout.step}`] !== true) return;
        if (timeout.step === 'precommit') return begin(state, timeout.round + 1, ctx);
        if (timeout.step === state.step) await vote(state, timeout.step === 'propose' ? 'prevote' : 'precommit', null, ctx);
      }

      async function begin(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validRound, validValue } = state;
        const isMine = ctx.proposer(height, round) === ctx.id;
        if (!isMine) ctx.schedule({ step: 'propose', height, round }, wait(round));
        else if (!(`${round} proposal` in state.signed))
          await say(
            state,
            { type: 'proposal', height, round, validRound, value: validRound === -1 ? ctx.getValue() : validValue },
            ctx,
          );
        await proceed(state, ctx);
      }

      function wait(round: number): number {
        return Math.round(90 * 1.4 ** round);
      }

      /** One step at a time: each of them comes back here, with the state as it is then. */
      async function proceed(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const decided = decidedValue(state, ctx);
        if (decided) return nextHeight(state, decided.value, ctx);
        const ahead = laterRound(state, ctx);
        if (ahead !== undefined) return begin(state, ahead, ctx);
        const here = bookOf(state, state.round);
        if (state.step === 'propose') {
          const proposal = here.proposals.find((one) => isShown(state, one, ctx));
          if (!proposal) patience(state, ctx);
          return proposal && vote(state, 'prevote', mayPrevote(state, proposal, ctx) ? ctx.idOf(proposal.value) : null, ctx);
        }
        const shown = here.proposals.find(
          ({ value }) => ctx.isValid(value) && isMost(here.prevote.power[ctx.idOf(value)], ctx),
        );
        if (shown) {
          state.validValue = shown.value;
          state.validRound = state.round;
        }
        if (state.step === 'prevote' && shown) {
          state.lockedValue = shown.value;
          state.lockedRound = state.round;
          return vote(state, 'precommit', ctx.idOf(shown.value), ctx);
        }
        if (state.step === 'prevote' && isMost(here.prevote.power[nothing], ctx)) return vote(state, 'precommit', null, ctx);
        await Promise.resolve();
        patience(state, ctx);
      }

      function isShown(state: ValidatorState, { value, validRound, round }: Proposal, ctx: TendermintContext): boolean {
        return (
          validRound === -1 || (validRound < round && isMost(bookOf(state, validRound).prevote.power[ctx.idOf(value)], ctx))
        );
      }

      function mayPrevote(
        { lockedRound, lockedValue }: ValidatorState,
        { value, validRound }: Proposal,
        ctx: TendermintContext,
      ): boolean {
        if (!ctx.isValid(value)) return false;
        if (lockedRound === -1 || ctx.idOf(lockedValue) === ctx.idOf(value)) return true;
        return validRound >= lockedRound;
      }

      function decidedValue(state: ValidatorState, ctx: TendermintContext): { readonly value: Plain } | undefined {
        const books = Object.values(booksOf(state));
        const proposals = books.flatMap((book) => book.proposals);
        return proposals.find(
          ({ value }) => ctx.isValid(value) && books.some(({ precommit }) => isMost(precommit.power[ctx.idOf(value)], ctx)),
        );
      }

      async function nextHeight(state: ValidatorState, value: Plain, ctx: TendermintContext): Promise<void> {
        ctx.commit(value);
        Object.assign(state, {
          height: state.height + 1,
          round: 0,
          step: 'propose' satisfies Step,
          lockedValue: null,
          lockedRound: -1,
          validValue: null,
          validRound: -1,
        });
        Object.assign(state, { signed: {}, log: {}, own: {} });
        const written = ctx.persist();
        const { height } = state;
        await written;
        // Another handler may have begun by now.
        if (state.height === height && state.round === 0 && state.step === 'propose') await begin(state, 0, ctx);
      }

      function laterRound(state: ValidatorState, ctx: TendermintContext): number | undefined {
        const rounds = Object.keys(booksOf(state)).map(Number);
        return rounds.find((round) => {
          const { prevote, precommit } = bookOf(state, round);
          return round > state.round && (isMost(prevote.total, ctx) || isMost(precommit.total, ctx));
        });
      }

      function patience(state: ValidatorState, ctx: TendermintContext): void {
        const { height, round } = state;
        for (const step of ['prevote', 'precommit'] as const) {
          if (
            (step === 'prevote' && state.step !== step) ||
            !isMost(bookOf(state, round)[step].total, ctx) ||
            state.own[`${round} ${step}`] === true
          )
            continue;
          state.own[`${round} ${step}`] = true;
          ctx.schedule({ step, height, round }, wait(round));
        }
      }

      async function vote(
        state: ValidatorState,
        type: TendermintVote['type'],
        id: string | null,
        ctx: TendermintContext,
      ): Promise<void> {
        const { height, round } = state;
        state.step = type;
        await say(state, { type, height, round, id }, ctx);
        await proceed(state, ctx);
      }

      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        state.signed[`${content.round} ${content.type}`] = message;
        await ctx.persist();
        ctx.broadcast(message);
        count(state, message, ctx);
      }

      function count(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        if (message.height !== state.height) return;
        const book = bookOf(state, message.round);
        if (message.type === 'proposal') {
          const isNew = !book.proposals.some(({ value }) => ctx.idOf(value) === ctx.idOf(message.value));
          if (isNew && message.signer === ctx.proposer(message.height, message.round)) book.proposals.push(message);
          return;
        }
        const tally = book[message.type];
        const id = message.id ?? nothing;
        const { signer } = message;
        if (!(signer in tally.counted)) tally.total += ctx.power(signer);
        tally.counted[signer] = true;
        if (`${signer} ${id}` in tally.counted) return;
        tally.counted[`${signer} ${id}`] = true;
        tally.power[id] = (tally.power[id] ?? 0) + ctx.power(signer);
      }

      function booksOf(state: ValidatorState): Record<number, Book> {
        return (state.log['books'] ??= {}) as Record<number, Book>;
      }

      function bookOf(state: ValidatorState, round: number): Book {
        const tally = (): Tally => ({ power: {}, counted: {}, total: 0 });
        return (booksOf(state)[round] ??= { proposals: [], prevote: tally(), precommit: tally() });
      }

      function isMost(power: number | undefined, ctx: TendermintContext): boolean {
        return (power ?? 0) * 3 > 2 * ctx.totalPower;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Plain, Precommit, Prevote, Proposal, Signed, Step, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // The paper's rule with tallies of power, kept as votes come. Each write is awaited before what it covers is sent, so handlers overlap;
      // a later round is entered with more than two thirds there, and own votes take the way of everybody else's.
      // It heeds only those timeouts of votes that it remembers having started.

      /** Power by what was voted for, and who has been counted. */
      interface Tally {
        readonly power: Record<string, number>;
        readonly counted: Record<string, true>;
        total: number;
      }

      interface Book {
        readonly proposals: Proposal[];
        readonly prevote: Tally;
        readonly precommit: Tally;
      }

      const nothing = '-';

      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const said = Object.values(state.signed) as Signed<TendermintMessage>[];
        for (const message of said) count(state, message, ctx);
        for (const message of said) ctx.broadcast(message);
        await (state.step === 'propose' ? begin(state, state.round, ctx) : proceed(state, ctx));
      }

      export async function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): Promise<void> {
        if (timeout.height !== state.height || timeout.round !== state.round) return;
        if (timeout.step !== 'propose' && state.own[`${timeout.round} ${timeout.step}`] !== true) return;
        if (timeout.step === 'precommit') return begin(state, timeout.round + 1, ctx);
        if (timeout.step === state.step) await vote(state, timeout.step === 'propose' ? 'prevote' : 'precommit', null, ctx);
      }

      async function begin(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validRound, validValue } = state;
        const isMine = ctx.proposer(height, round) === ctx.id;
        if (!isMine) ctx.schedule({ step: 'propose', height, round }, wait(round));
        else if (!(`${round} proposal` in state.signed)) await say(state, { type: 'proposal', height, round, validRound, value: validRound === -1 ? ctx.getValue() : validValue }, ctx);
        await proceed(state, ctx);
      }

      function wait(round: number): number {
        return Math.round(90 * 1.4 ** round);
      }

      /** One step at a time: each of them comes back here, with the state as it is then. */
      async function proceed(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const decided = decidedValue(state, ctx);
        if (decided) return nextHeight(state, decided.value, ctx);
        const ahead = laterRound(state, ctx);
        if (ahead !== undefined) return begin(state, ahead, ctx);
        const here = bookOf(state, state.round);
        if (state.step === 'propose') {
          const proposal = here.proposals.find((one) => isShown(state, one, ctx));
          if (!proposal) patience(state, ctx);
          return proposal && vote(state, 'prevote', mayPrevote(state, proposal, ctx) ? ctx.idOf(proposal.value) : null, ctx);
        }
        const shown = here.proposals.find(({ value }) => ctx.isValid(value) && isMost(here.prevote.power[ctx.idOf(value)], ctx));
        if (shown) {
          state.validValue = shown.value;
          state.validRound = state.round;
        }
        if (state.step === 'prevote' && shown) {
          state.lockedValue = shown.value;
          state.lockedRound = state.round;
          return vote(state, 'precommit', ctx.idOf(shown.value), ctx);
        }
        if (state.step === 'prevote' && isMost(here.prevote.power[nothing], ctx)) return vote(state, 'precommit', null, ctx);
        await Promise.resolve();
        patience(state, ctx);
      }

      function isShown(state: ValidatorState, { value, validRound, round }: Proposal, ctx: TendermintContext): boolean {
        return validRound === -1 || (validRound < round && isMost(bookOf(state, validRound).prevote.power[ctx.idOf(value)], ctx));
      }

      function mayPrevote({ lockedRound, lockedValue }: ValidatorState, { value, validRound }: Proposal, ctx: TendermintContext): boolean {
        if (!ctx.isValid(value)) return false;
        if (lockedRound === -1 || ctx.idOf(lockedValue) === ctx.idOf(value)) return true;
        return validRound >= lockedRound;
      }

      function decidedValue(state: ValidatorState, ctx: TendermintContext): { readonly value: Plain } | undefined {
        const books = Object.values(booksOf(state));
        const proposals = books.flatMap((book) => book.proposals);
        return proposals.find(({ value }) => ctx.isValid(value) && books.some(({ precommit }) => isMost(precommit.power[ctx.idOf(value)], ctx)));
      }

      async function nextHeight(state: ValidatorState, value: Plain, ctx: TendermintContext): Promise<void> {
        ctx.commit(value);
        Object.assign(state, { height: state.height + 1, round: 0, step: 'propose' satisfies Step, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1 });
        Object.assign(state, { signed: {}, log: {}, own: {} });
        const written = ctx.persist();
        const { height } = state;
        await written;
        // Another handler may have begun by now.
        if (state.height === height && state.round === 0 && state.step === 'propose') await begin(state, 0, ctx);
      }

      function laterRound(state: ValidatorState, ctx: TendermintContext): number | undefined {
        const rounds = Object.keys(booksOf(state)).map(Number);
        return rounds.find((round) => {
          const { prevote, precommit } = bookOf(state, round);
          return round > state.round && (isMost(prevote.total, ctx) || isMost(precommit.total, ctx));
        });
      }

      function patience(state: ValidatorState, ctx: TendermintContext): void {
        const { height, round } = state;
        for (const step of ['prevote', 'precommit'] as const) {
          if ((step === 'prevote' && state.step !== step) || !isMost(bookOf(state, round)[step].total, ctx) || state.own[`${round} ${step}`] === true) continue;
          state.own[`${round} ${step}`] = true;
          ctx.schedule({ step, height, round }, wait(round));
        }
      }

      async function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): Promise<void> {
        const { height, round } = state;
        state.step = type;
        await say(state, { type, height, round, id }, ctx);
        await proceed(state, ctx);
      }

      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        state.signed[`${content.round} ${content.type}`] = message;
        await ctx.persist();
        ctx.broadcast(message);
        count(state, message, ctx);
      }

      function count(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        if (message.height !== state.height) return;
        const book = bookOf(state, message.round);
        if (message.type === 'proposal') {
          const isNew = !book.proposals.some(({ value }) => ctx.idOf(value) === ctx.idOf(message.value));
          if (isNew && message.signer === ctx.proposer(message.height, message.round)) book.proposals.push(message);
          return;
        }
        const tally = book[message.type];
        const id = message.id ?? nothing;
        const { signer } = message;
        if (!(signer in tally.counted)) tally.total += ctx.power(signer);
        tally.counted[signer] = true;
        if (`${signer} ${id}` in tally.counted) return;
        tally.counted[`${signer} ${id}`] = true;
        tally.power[id] = (tally.power[id] ?? 0) + ctx.power(signer);
      }

      function booksOf(state: ValidatorState): Record<number, Book> {
        return (state.log['books'] ??= {}) as Record<number, Book>;
      }

      function bookOf(state: ValidatorState, round: number): Book {
        const tally = (): Tally => ({ power: {}, counted: {}, total: 0 });
        return (booksOf(state)[round] ??= { proposals: [], prevote: tally(), precommit: tally() });
      }

      function isMost(power: number | undefined, ctx: TendermintContext): boolean {
        return (power ?? 0) * 3 > 2 * ctx.totalPower;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Plain, Precommit, Prevote, Proposal, Signed, Step, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // The paper's rule with tallies of power, kept as votes come. Each write is awaited before what it covers is sent, so handlers overlap;
      // a later round is entered with more than two thirds there, and own votes take the way of everybody else's.

      /** Power by what was voted for, and who has been counted. */
      interface Tally {
        readonly power: Record<string, number>;
        readonly counted: Record<string, true>;
        total: number;
      }

      interface Book {
        readonly proposals: Proposal[];
        readonly prevote: Tally;
        readonly precommit: Tally;
      }

      const nothing = '-';

      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const said = Object.values(state.signed) as Signed<TendermintMessage>[];
        for (const message of said) count(state, message, ctx);
        for (const message of said) ctx.broadcast(message);
        await (state.step === 'propose' ? begin(state, state.round, ctx) : proceed(state, ctx));
      }

      export async function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Promise<void> {
        count(state, message, ctx);
        await proceed(state, ctx);
      }

      export async function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): Promise<void> {
        if (timeout.height !== state.height || timeout.round !== state.round) return;
        if (timeout.step === 'precommit') return begin(state, timeout.round + 1, ctx);
        if (timeout.step === state.step) await vote(state, timeout.step === 'propose' ? 'prevote' : 'precommit', null, ctx);
      }

      async function begin(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validRound, validValue } = state;
        const isMine = ctx.proposer(height, round) === ctx.id;
        if (!isMine) ctx.schedule({ step: 'propose', height, round }, wait(round));
        else if (!(`${round} proposal` in state.signed)) await say(state, { type: 'proposal', height, round, validRound, value: validRound === -1 ? ctx.getValue() : validValue }, ctx);
        await proceed(state, ctx);
      }

      function wait(round: number): number {
        return Math.round(90 * 1.4 ** round);
      }

      /** One step at a time: each of them comes back here, with the state as it is then. */
      async function proceed(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const decided = decidedValue(state, ctx);
        if (decided) return nextHeight(state, decided.value, ctx);
        const ahead = laterRound(state, ctx);
        if (ahead !== undefined) return begin(state, ahead, ctx);
        const here = bookOf(state, state.round);
        if (state.step === 'propose') {
          const proposal = here.proposals.find((one) => isShown(state, one, ctx));
          return proposal && vote(state, 'prevote', mayPrevote(state, proposal, ctx) ? ctx.idOf(proposal.value) : null, ctx);
        }
        const shown = here.proposals.find(({ value }) => ctx.isValid(value) && isMost(here.prevote.power[ctx.idOf(value)], ctx));
        if (shown) {
          state.validValue = shown.value;
          state.validRound = state.round;
        }
        if (state.step === 'prevote' && shown) {
          state.lockedValue = shown.value;
          state.lockedRound = state.round;
          return vote(state, 'precommit', ctx.idOf(shown.value), ctx);
        }
        if (state.step === 'prevote' && isMost(here.prevote.power[nothing], ctx)) return vote(state, 'precommit', null, ctx);
        await Promise.resolve();
        patience(state, ctx);
      }

      function isShown(state: ValidatorState, { value, validRound, round }: Proposal, ctx: TendermintContext): boolean {
        return validRound === -1 || (validRound < round && isMost(bookOf(state, validRound).prevote.power[ctx.idOf(value)], ctx));
      }

      function mayPrevote({ lockedRound, lockedValue }: ValidatorState, { value, validRound }: Proposal, ctx: TendermintContext): boolean {
        if (!ctx.isValid(value)) return false;
        if (lockedRound === -1 || ctx.idOf(lockedValue) === ctx.idOf(value)) return true;
        return validRound >= lockedRound;
      }

      function decidedValue(state: ValidatorState, ctx: TendermintContext): { readonly value: Plain } | undefined {
        const books = Object.values(booksOf(state));
        const proposals = books.flatMap((book) => book.proposals);
        return proposals.find(({ value }) => ctx.isValid(value) && books.some(({ precommit }) => isMost(precommit.power[ctx.idOf(value)], ctx)));
      }

      async function nextHeight(state: ValidatorState, value: Plain, ctx: TendermintContext): Promise<void> {
        ctx.commit(value);
        Object.assign(state, { height: state.height + 1, round: 0, step: 'propose' satisfies Step, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1 });
        Object.assign(state, { signed: {}, log: {}, own: {} });
        const written = ctx.persist();
        const { height } = state;
        await written;
        // Another handler may have begun by now.
        if (state.height === height && state.round === 0 && state.step === 'propose') await begin(state, 0, ctx);
      }

      function laterRound(state: ValidatorState, ctx: TendermintContext): number | undefined {
        const rounds = Object.keys(booksOf(state)).map(Number);
        return rounds.find((round) => {
          const { prevote, precommit } = bookOf(state, round);
          return round > state.round && (isMost(prevote.total, ctx) || isMost(precommit.total, ctx));
        });
      }

      function patience(state: ValidatorState, ctx: TendermintContext): void {
        const { height, round } = state;
        for (const step of ['prevote', 'precommit'] as const) {
          if ((step === 'prevote' && state.step !== step) || !isMost(bookOf(state, round)[step].total, ctx) || state.own[`${round} ${step}`] === true) continue;
          state.own[`${round} ${step}`] = true;
          ctx.schedule({ step, height, round }, wait(round));
        }
      }

      async function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): Promise<void> {
        const { height, round } = state;
        state.step = type;
        await say(state, { type, height, round, id }, ctx);
        await proceed(state, ctx);
      }

      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        state.signed[`${content.round} ${content.type}`] = message;
        await ctx.persist();
        ctx.broadcast(message);
        count(state, message, ctx);
      }

      function count(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        if (message.height !== state.height) return;
        const book = bookOf(state, message.round);
        if (message.type === 'proposal') {
          const isNew = !book.proposals.some(({ value }) => ctx.idOf(value) === ctx.idOf(message.value));
          if (isNew && message.signer === ctx.proposer(message.height, message.round)) book.proposals.push(message);
          return;
        }
        const tally = book[message.type];
        const id = message.id ?? nothing;
        const { signer } = message;
        if (!(signer in tally.counted)) tally.total += ctx.power(signer);
        tally.counted[signer] = true;
        if (`${signer} ${id}` in tally.counted) return;
        tally.counted[`${signer} ${id}`] = true;
        tally.power[id] = (tally.power[id] ?? 0) + ctx.power(signer);
      }

      function booksOf(state: ValidatorState): Record<number, Book> {
        return (state.log['books'] ??= {}) as Record<number, Book>;
      }

      function bookOf(state: ValidatorState, round: number): Book {
        const tally = (): Tally => ({ power: {}, counted: {}, total: 0 });
        return (booksOf(state)[round] ??= { proposals: [], prevote: tally(), precommit: tally() });
      }

      function isMost(power: number | undefined, ctx: TendermintContext): boolean {
        return (power ?? 0) * 3 > 2 * ctx.totalPower;
      }
solutions/task-20-tendermint/accepted/locked-first.ts:
  - release: 0.1.0+de4fee02
    textDigest: e5d9b93cc5e4dd61feb473d060f43aad2448dc8e
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        Plain,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
        TendermintVote,
      } from '#harness';

      // The older generation of the rule: who is locked prevotes what it is locked on, and any later prevotes of more than two thirds for something
      // else, nil too, unlock it. Messages lie in one list, handlers are async, and rounds are skipped with more than two thirds of one kind of vote.

      type Kind = TendermintVote['type'];

      /** Validators that are locked on what is decided never prevote nil, so that prevotes of nil show that it isn't. Kwon 2014, and CometBFT until 2022. */
      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        state.log['messages'] = Object.values(state.signed);
        for (const message of messagesOf(state)) ctx.broadcast(message);
        if (state.step === 'propose') await enterRound(state, state.round, ctx);
        await goOn(state, ctx);
      }

      export async function onProposal(
        state: ValidatorState,
        message: Signed<Proposal>,
        ctx: TendermintContext,
      ): Promise<void> {
        if (message.signer === ctx.proposer(message.height, message.round)) await take(state, message, ctx);
      }

      export async function onPrevote(
        state: ValidatorState,
        message: Signed<Prevote>,
        ctx: TendermintContext,
      ): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onPrecommit(
        state: ValidatorState,
        message: Signed<Precommit>,
        ctx: TendermintContext,
      ): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onTimeout(
        state: ValidatorState,
        { step, height, round }: Timeout,
        ctx: TendermintContext,
      ): Promise<void> {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') await prevote(state, ctx);
        else if (step === 'prevote' && state.step === 'prevote') await precommit(state, ctx);
        else if (step === 'precommit') await enterRound(state, round + 1, ctx);
        await goOn(state, ctx);
      }

      async function take(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): Promise<void> {
        if (message.height !== state.height) return;
        const messages = messagesOf(state);
        if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);
        await goOn(state, ctx);
      }

      /** Everything that may have become possible, until nothing has. */
      async function goOn(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        for (let before = ''; before !== placeOf(state);) {
          before = placeOf(state);
          unlock(state, ctx);
          if (finish(state, ctx)) await enterRound(state, 0, ctx);
          const ahead = messagesOf(state)
            .filter(({ type, round }) => type !== 'proposal' && round > state.round)
            .map(({ round }) => round);
          const reached = ahead.filter(
            (round) => isMost(anyOf(state, 'prevote', round), ctx) || isMost(anyOf(state, 'precommit', round), ctx),
          );
          if (reached.length > 0) await enterRound(state, Math.max(...reached), ctx);
          if (state.step === 'propose' && isComplete(state, ctx)) await prevote(state, ctx);
          if (state.step === 'prevote' && isReadyToPrecommit(state, ctx)) await precommit(state, ctx);
        }
        if (state.step === 'prevote') waitFor(state, 'prevote', ctx);
        waitFor(state, 'precommit', ctx);
      }

      function placeOf({ height, round, step }: ValidatorState): string {
        return `${height} ${round} ${step}`;
      }

      async function enterRound(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validValue, validRound } = state;
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, 120 + 80 * round);
        if (proposalsOf(state, round).length > 0) return;
        const value = validRound < 0 ? ctx.getValue() : validValue;
        await say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** There is a proposal, and the prevotes by which it is valid, if it says so. */
      function isComplete(state: ValidatorState, ctx: TendermintContext): boolean {
        return candidate(state, ctx) !== undefined;
      }

      function candidate(state: ValidatorState, ctx: TendermintContext): Proposal | undefined {
        const { round } = state;
        return proposalsOf(state, round).find(
          ({ value, validRound }) =>
            validRound < round && (validRound < 0 || isMost(votersFor(state, 'prevote', validRound, ctx.idOf(value)), ctx)),
        );
      }

      async function prevote(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const found = candidate(state, ctx);
        const proposed = found && ctx.isValid(found.value) ? ctx.idOf(found.value) : null;
        await vote(state, 'prevote', state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed, ctx);
      }

      function isReadyToPrecommit(state: ValidatorState, ctx: TendermintContext): boolean {
        const id = mostPrevoted(state, state.round, ctx);
        return id === null || (id !== undefined && valueNamed(state, id, ctx) !== undefined);
      }

      async function precommit(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const { round } = state;
        const id = mostPrevoted(state, round, ctx);
        const found = typeof id === 'string' ? valueNamed(state, id, ctx) : undefined;
        if (found) {
          Object.assign(state, { lockedValue: found.value, lockedRound: round, validValue: found.value, validRound: round });
        }
        await vote(state, 'precommit', found ? (id as string) : null, ctx);
      }

      /** Prevotes of more than two thirds from a round after the lock's, for anything else. Those for a value make it the valid one, too. */
      function unlock(state: ValidatorState, ctx: TendermintContext): void {
        for (let round = Math.max(0, state.validRound + 1, state.lockedRound + 1); round <= state.round; round++) {
          const id = mostPrevoted(state, round, ctx);
          if (id === undefined || (round === state.round && state.step === 'propose')) continue;
          const found = id === null ? undefined : valueNamed(state, id, ctx);
          if (found && round > state.validRound) Object.assign(state, { validValue: found.value, validRound: round });
          if (state.lockedRound >= 0 && state.lockedRound < round && id !== ctx.idOf(state.lockedValue))
            Object.assign(state, { lockedValue: null, lockedRound: -1 });
        }
      }

      /** Whether something is decided now; then the next height is there. */
      function finish(state: ValidatorState, ctx: TendermintContext): boolean {
        const rounds = new Set(
          messagesOf(state)
            .filter(({ type }) => type === 'precommit')
            .map(({ round }) => round),
        );
        for (const { value } of messagesOf(state).filter(
          (message): message is Signed<Proposal> => message.type === 'proposal',
        )) {
          if (
            !ctx.isValid(value) ||
            ![...rounds].some((round) => isMost(votersFor(state, 'precommit', round, ctx.idOf(value)), ctx))
          )
            continue;
          ctx.commit(value);
          Object.assign(state, {
            height: state.height + 1,
            round: 0,
            step: 'propose',
            lockedValue: null,
            lockedRound: -1,
            validValue: null,
            validRound: -1,
            signed: {},
            own: {},
            log: { messages: [] },
          });
          void ctx.persist();
          return true;
        }
        return false;
      }

      function waitFor(state: ValidatorState, step: Kind, ctx: TendermintContext): void {
        const { height, round, own } = state;
        if (own[step] === round || !isMost(anyOf(state, step, round), ctx)) return;
        own[step] = round;
        ctx.schedule({ step, height, round }, 120 + 80 * round);
      }

      async function vote(state: ValidatorState, type: Kind, id: string | null, ctx: TendermintContext): Promise<void> {
        state.step = type;
        await say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** It counts at once, also for what others say meanwhile, and leaves when it is written. */
      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        messagesOf(state).push(message);
        state.signed[`${content.round} ${content.type}`] = message;
        await ctx.persist();
        ctx.broadcast(message);
      }

      function messagesOf(state: ValidatorState): Signed<TendermintMessage>[] {
        return (state.log['messages'] ??= []) as Signed<TendermintMessage>[];
      }

      function proposalsOf(state: ValidatorState, round: number): readonly Proposal[] {
        return messagesOf(state).filter(
          (message): message is Signed<Proposal> => message.type === 'proposal' && message.round === round,
        );
      }

      function valueNamed(state: ValidatorState, id: string, ctx: TendermintContext): { readonly value: Plain } | undefined {
        return messagesOf(state).find(
          (message): message is Signed<Proposal> =>
            message.type === 'proposal' && ctx.idOf(message.value) === id && ctx.isValid(message.value),
        );
      }

      /** What more than two thirds have prevoted in a round: an id, or null for nil; undefined for nothing. */
      function mostPrevoted(state: ValidatorState, round: number, ctx: TendermintContext): string | null | undefined {
        const ids = messagesOf(state).flatMap((message) =>
          message.type === 'prevote' && message.round === round ? [message.id] : [],
        );
        return ids.find((id) => isMost(votersFor(state, 'prevote', round, id), ctx));
      }

      function votersFor(state: ValidatorState, type: Kind, round: number, id: string | null): ReadonlySet<NodeId> {
        return new Set(
          messagesOf(state).flatMap((message) =>
            message.type === type && message.round === round && message.id === id ? [message.signer] : [],
          ),
        );
      }

      function anyOf(state: ValidatorState, type: Kind, round: number): ReadonlySet<NodeId> {
        return new Set(
          messagesOf(state).flatMap((message) => (message.type === type && message.round === round ? [message.signer] : [])),
        );
      }

      function isMost(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        let power = 0;
        for (const voter of voters) power += ctx.power(voter);
        return power * 3 > ctx.totalPower * 2;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { NodeId, Plain, Precommit, Prevote, Proposal, Signed, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // The older generation of the rule: who is locked prevotes what it is locked on, and any later prevotes of more than two thirds for something
      // else, nil too, unlock it. Messages lie in one list, handlers are async, and rounds are skipped with more than two thirds of one kind of vote.

      type Kind = TendermintVote['type'];

      /** Validators that are locked on what is decided never prevote nil, so that prevotes of nil show that it isn't. Kwon 2014, and CometBFT until 2022. */
      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        state.log['messages'] = Object.values(state.signed);
        for (const message of messagesOf(state)) ctx.broadcast(message);
        if (state.step === 'propose') await enterRound(state, state.round, ctx);
        await goOn(state, ctx);
      }

      export async function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Promise<void> {
        if (message.signer === ctx.proposer(message.height, message.round)) await take(state, message, ctx);
      }

      export async function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): Promise<void> {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') await prevote(state, ctx);
        else if (step === 'prevote' && state.step === 'prevote') await precommit(state, ctx);
        else if (step === 'precommit') await enterRound(state, round + 1, ctx);
        await goOn(state, ctx);
      }

      async function take(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): Promise<void> {
        if (message.height !== state.height) return;
        const messages = messagesOf(state);
        if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);
        await goOn(state, ctx);
      }

      /** Everything that may have become possible, until nothing has. */
      async function goOn(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        for (let before = ''; before !== placeOf(state); ) {
          before = placeOf(state);
          unlock(state, ctx);
          if (finish(state, ctx)) await enterRound(state, 0, ctx);
          const ahead = messagesOf(state).filter(({ type, round }) => type !== 'proposal' && round > state.round).map(({ round }) => round);
          const reached = ahead.filter((round) => isMost(anyOf(state, 'prevote', round), ctx) || isMost(anyOf(state, 'precommit', round), ctx));
          if (reached.length > 0) await enterRound(state, Math.max(...reached), ctx);
          if (state.step === 'propose' && isComplete(state, ctx)) await prevote(state, ctx);
          if (state.step === 'prevote' && isReadyToPrecommit(state, ctx)) await precommit(state, ctx);
        }
        if (state.step === 'prevote') waitFor(state, 'prevote', ctx);
        waitFor(state, 'precommit', ctx);
      }

      function placeOf({ height, round, step }: ValidatorState): string {
        return `${height} ${round} ${step}`;
      }

      async function enterRound(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validValue, validRound } = state;
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, 120 + 80 * round);
        if (proposalsOf(state, round).length > 0) return;
        const value = validRound < 0 ? ctx.getValue() : validValue;
        await say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** There is a proposal, and the prevotes by which it is valid, if it says so. */
      function isComplete(state: ValidatorState, ctx: TendermintContext): boolean {
        return candidate(state, ctx) !== undefined;
      }

      function candidate(state: ValidatorState, ctx: TendermintContext): Proposal | undefined {
        const { round } = state;
        return proposalsOf(state, round).find(({ value, validRound }) => validRound < round && (validRound < 0 || isMost(votersFor(state, 'prevote', validRound, ctx.idOf(value)), ctx)));
      }

      async function prevote(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const found = candidate(state, ctx);
        const proposed = found && ctx.isValid(found.value) ? ctx.idOf(found.value) : null;
        await vote(state, 'prevote', state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed, ctx);
      }

      function isReadyToPrecommit(state: ValidatorState, ctx: TendermintContext): boolean {
        const id = mostPrevoted(state, state.round, ctx);
        return id === null || (id !== undefined && valueNamed(state, id, ctx) !== undefined);
      }

      async function precommit(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const { round } = state;
        const id = mostPrevoted(state, round, ctx);
        const found = typeof id === 'string' ? valueNamed(state, id, ctx) : undefined;
        if (found) {
          Object.assign(state, { lockedValue: found.value, lockedRound: round, validValue: found.value, validRound: round });
        }
        await vote(state, 'precommit', found ? (id as string) : null, ctx);
      }

      /** Prevotes of more than two thirds from a round after the lock's, for anything else. Those for a value make it the valid one, too. */
      function unlock(state: ValidatorState, ctx: TendermintContext): void {
        for (let round = Math.max(0, state.validRound + 1, state.lockedRound + 1); round <= state.round; round++) {
          const id = mostPrevoted(state, round, ctx);
          if (id === undefined || (round === state.round && state.step === 'propose')) continue;
          const found = id === null ? undefined : valueNamed(state, id, ctx);
          if (found && round > state.validRound) Object.assign(state, { validValue: found.value, validRound: round });
          if (state.lockedRound >= 0 && state.lockedRound < round && id !== ctx.idOf(state.lockedValue)) Object.assign(state, { lockedValue: null, lockedRound: -1 });
        }
      }

      /** Whether something is decided now; then the next height is there. */
      function finish(state: ValidatorState, ctx: TendermintContext): boolean {
        const rounds = new Set(messagesOf(state).filter(({ type }) => type === 'precommit').map(({ round }) => round));
        for (const { value } of messagesOf(state).filter((message): message is Signed<Proposal> => message.type === 'proposal')) {
          if (!ctx.isValid(value) || ![...rounds].some((round) => isMost(votersFor(state, 'precommit', round, ctx.idOf(value)), ctx))) continue;
          ctx.commit(value);
          Object.assign(state, { height: state.height + 1, round: 0, step: 'propose', lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, signed: {}, own: {}, log: { messages: [] } });
          void ctx.persist();
          return true;
        }
        return false;
      }

      function waitFor(state: ValidatorState, step: Kind, ctx: TendermintContext): void {
        const { height, round, own } = state;
        if (own[step] === round || !isMost(anyOf(state, step, round), ctx)) return;
        own[step] = round;
        ctx.schedule({ step, height, round }, 120 + 80 * round);
      }

      async function vote(state: ValidatorState, type: Kind, id: string | null, ctx: TendermintContext): Promise<void> {
        state.step = type;
        await say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** It counts at once, also for what others say meanwhile, and leaves when it is written. */
      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        messagesOf(state).push(message);
        state.signed[`${content.round} ${content.type}`] = message;
        await ctx.persist();
        ctx.broadcast(message);
      }

      function messagesOf(state: ValidatorState): Signed<TendermintMessage>[] {
        return (state.log['messages'] ??= []) as Signed<TendermintMessage>[];
      }

      function proposalsOf(state: ValidatorState, round: number): readonly Proposal[] {
        return messagesOf(state).filter((message): message is Signed<Proposal> => message.type === 'proposal' && message.round === round);
      }

      function valueNamed(state: ValidatorState, id: string, ctx: TendermintContext): { readonly value: Plain } | undefined {
        return messagesOf(state).find((message): message is Signed<Proposal> => message.type === 'proposal' && ctx.idOf(message.value) === id && ctx.isValid(message.value));
      }

      /** What more than two thirds have prevoted in a round: an id, or null for nil; undefined for nothing. */
      function mostPrevoted(state: ValidatorState, round: number, ctx: TendermintContext): string | null | undefined {
        const ids = messagesOf(state).flatMap((message) => (message.type === 'prevote' && message.round === round ? [message.id] : []));
        return ids.find((id) => isMost(votersFor(state, 'prevote', round, id), ctx));
      }

      function votersFor(state: ValidatorState, type: Kind, round: number, id: string | null): ReadonlySet<NodeId> {
        return new Set(messagesOf(state).flatMap((message) => (message.type === type && message.round === round && message.id === id ? [message.signer] : [])));
      }

      function anyOf(state: ValidatorState, type: Kind, round: number): ReadonlySet<NodeId> {
        return new Set(messagesOf(state).flatMap((message) => (message.type === type && message.round === round ? [message.signer] : [])));
      }

      function isMost(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        let power = 0;
        for (const voter of voters) power += ctx.power(voter);
        return power * 3 > ctx.totalPower * 2;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, Plain, Precommit, Prevote, Proposal, Signed, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // The older generation of the rule: who is locked prevotes what it is locked on, and any later prevotes of more than two thirds for something
      // else, nil too, unlock it. Messages lie in one list, handlers are async, and rounds are skipped with more than two thirds of one kind of vote.

      type Kind = TendermintVote['type'];

      /** Validators that are locked on what is decided never prevote nil, so that prevotes of nil show that it isn't. Kwon 2014, and CometBFT until 2022. */
      export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        state.log['messages'] = Object.values(state.signed);
        for (const message of messagesOf(state)) ctx.broadcast(message);
        if (state.step === 'propose') await enterRound(state, state.round, ctx);
        await goOn(state, ctx);
      }

      export async function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Promise<void> {
        if (message.signer === ctx.proposer(message.height, message.round)) await take(state, message, ctx);
      }

      export async function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Promise<void> {
        await take(state, message, ctx);
      }

      export async function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): Promise<void> {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') await prevote(state, ctx);
        else if (step === 'prevote' && state.step === 'prevote') await precommit(state, ctx);
        else if (step === 'precommit') await enterRound(state, round + 1, ctx);
        await goOn(state, ctx);
      }

      async function take(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): Promise<void> {
        if (message.height !== state.height) return;
        const messages = messagesOf(state);
        if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);
        await goOn(state, ctx);
      }

      /** Everything that may have become possible, until nothing has. */
      async function goOn(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        for (let before = ''; before !== placeOf(state); ) {
          before = placeOf(state);
          unlock(state, ctx);
          if (finish(state, ctx)) await enterRound(state, 0, ctx);
          const ahead = messagesOf(state).filter(({ type, round }) => type !== 'proposal' && round > state.round).map(({ round }) => round);
          const reached = ahead.filter((round) => isMost(anyOf(state, 'prevote', round), ctx) || isMost(anyOf(state, 'precommit', round), ctx));
          if (reached.length > 0) await enterRound(state, Math.max(...reached), ctx);
          if (state.step === 'propose' && isComplete(state, ctx)) await prevote(state, ctx);
          if (state.step === 'prevote' && isReadyToPrecommit(state, ctx)) await precommit(state, ctx);
        }
        if (state.step === 'prevote') waitFor(state, 'prevote', ctx);
        waitFor(state, 'precommit', ctx);
      }

      function placeOf({ height, round, step }: ValidatorState): string {
        return `${height} ${round} ${step}`;
      }

      async function enterRound(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
        state.round = round;
        state.step = 'propose';
        const { height, validValue, validRound } = state;
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, 120 + 80 * round);
        if (proposalsOf(state, round).length > 0) return;
        const value = validRound < 0 ? ctx.getValue() : validValue;
        await say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** There is a proposal, and the prevotes by which it is valid, if it says so. */
      function isComplete(state: ValidatorState, ctx: TendermintContext): boolean {
        return candidate(state, ctx) !== undefined;
      }

      function candidate(state: ValidatorState, ctx: TendermintContext): Proposal | undefined {
        const { round } = state;
        return proposalsOf(state, round).find(({ value, validRound }) => validRound < round && (validRound < 0 || isMost(votersFor(state, 'prevote', validRound, ctx.idOf(value)), ctx)));
      }

      async function prevote(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const found = candidate(state, ctx);
        const proposed = found && ctx.isValid(found.value) ? ctx.idOf(found.value) : null;
        await vote(state, 'prevote', state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed, ctx);
      }

      function isReadyToPrecommit(state: ValidatorState, ctx: TendermintContext): boolean {
        const id = mostPrevoted(state, state.round, ctx);
        return id === null || (id !== undefined && valueNamed(state, id, ctx) !== undefined);
      }

      async function precommit(state: ValidatorState, ctx: TendermintContext): Promise<void> {
        const { round } = state;
        const id = mostPrevoted(state, round, ctx);
        const found = typeof id === 'string' ? valueNamed(state, id, ctx) : undefined;
        if (found) {
          Object.assign(state, { lockedValue: found.value, lockedRound: round, validValue: found.value, validRound: round });
        }
        await vote(state, 'precommit', found ? (id as string) : null, ctx);
      }

      /** Prevotes of more than two thirds from a round after the lock's, for anything else. Those for a value make it the valid one, too. */
      function unlock(state: ValidatorState, ctx: TendermintContext): void {
        for (let round = Math.max(0, state.validRound + 1, state.lockedRound + 1); round <= state.round; round++) {
          const id = mostPrevoted(state, round, ctx);
          if (id === undefined || (round === state.round && state.step === 'propose')) continue;
          const found = id === null ? undefined : valueNamed(state, id, ctx);
          if (found && round > state.validRound) Object.assign(state, { validValue: found.value, validRound: round });
          if (state.lockedRound >= 0 && state.lockedRound < round && id !== ctx.idOf(state.lockedValue)) Object.assign(state, { lockedValue: null, lockedRound: -1 });
        }
      }

      /** Whether something is decided now; then the next height is there. */
      function finish(state: ValidatorState, ctx: TendermintContext): boolean {
        const rounds = new Set(messagesOf(state).filter(({ type }) => type === 'precommit').map(({ round }) => round));
        for (const { value } of messagesOf(state).filter((message): message is Signed<Proposal> => message.type === 'proposal')) {
          if (!ctx.isValid(value) || ![...rounds].some((round) => isMost(votersFor(state, 'precommit', round, ctx.idOf(value)), ctx))) continue;
          ctx.commit(value);
          Object.assign(state, { height: state.height + 1, round: 0, step: 'propose', lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, signed: {}, own: {}, log: { messages: [] } });
          void ctx.persist();
          return true;
        }
        return false;
      }

      function waitFor(state: ValidatorState, step: Kind, ctx: TendermintContext): void {
        const { height, round, own } = state;
        if (own[step] === round || !isMost(anyOf(state, step, round), ctx)) return;
        own[step] = round;
        ctx.schedule({ step, height, round }, 120 + 80 * round);
      }

      async function vote(state: ValidatorState, type: Kind, id: string | null, ctx: TendermintContext): Promise<void> {
        state.step = type;
        await say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      async function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): Promise<void> {
        const message = ctx.sign(content);
        messagesOf(state).push(message);
        state.signed[`${content.round} ${content.type}`] = message;
        void ctx.persist();
        ctx.broadcast(message);
      }

      function messagesOf(state: ValidatorState): Signed<TendermintMessage>[] {
        return (state.log['messages'] ??= []) as Signed<TendermintMessage>[];
      }

      function proposalsOf(state: ValidatorState, round: number): readonly Proposal[] {
        return messagesOf(state).filter((message): message is Signed<Proposal> => message.type === 'proposal' && message.round === round);
      }

      function valueNamed(state: ValidatorState, id: string, ctx: TendermintContext): { readonly value: Plain } | undefined {
        return messagesOf(state).find((message): message is Signed<Proposal> => message.type === 'proposal' && ctx.idOf(message.value) === id && ctx.isValid(message.value));
      }

      /** What more than two thirds have prevoted in a round: an id, or null for nil; undefined for nothing. */
      function mostPrevoted(state: ValidatorState, round: number, ctx: TendermintContext): string | null | undefined {
        const ids = messagesOf(state).flatMap((message) => (message.type === 'prevote' && message.round === round ? [message.id] : []));
        return ids.find((id) => isMost(votersFor(state, 'prevote', round, id), ctx));
      }

      function votersFor(state: ValidatorState, type: Kind, round: number, id: string | null): ReadonlySet<NodeId> {
        return new Set(messagesOf(state).flatMap((message) => (message.type === type && message.round === round && message.id === id ? [message.signer] : [])));
      }

      function anyOf(state: ValidatorState, type: Kind, round: number): ReadonlySet<NodeId> {
        return new Set(messagesOf(state).flatMap((message) => (message.type === type && message.round === round ? [message.signer] : [])));
      }

      function isMost(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        let power = 0;
        for (const voter of voters) power += ctx.power(voter);
        return power * 3 > ctx.totalPower * 2;
      }
solutions/task-20-tendermint/accepted/replayed-log.ts:
  - release: 0.1.0+de4fee02
    textDigest: 93321b227ac42291689113dd417851377035cd65
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        Plain,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
        TendermintVote,
      } from '#harness';

      // What is on disk is a log of all that happened at this height: messages heard and said, and timeouts. After a restart the validator
      // goes through it once more, and so comes to its round, step and lock; what it signs then is what it had signed.

      type Happening =
        | { readonly kind: 'message'; readonly message: Signed<TendermintMessage> }
        | { readonly kind: 'timeout'; readonly timeout: Timeout };

      /** What was heard: by `round/type/id`, who has said so, in Sets; and proposals by `round/id`. */
      interface Votes {
        readonly by: Map<string, Set<NodeId>>;
        readonly proposals: Map<string, Proposal>;
        readonly scheduled: Set<string>;
      }

      /** What it had said is in the log and is not signed anew; all that follows from the log and is not in it had never left. */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        const log = [...logOf(state)];
        Object.assign(state, {
          round: 0,
          step: 'propose',
          lockedValue: null,
          lockedRound: -1,
          validValue: null,
          validRound: -1,
          log: {},
        });
        for (const happening of log)
          if (happening.kind === 'message' && happening.message.signer === ctx.id) ctx.broadcast(happening.message);
        enter(state, 0, ctx);
        for (const happening of log) happen(state, happening, ctx);
      }

      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): void {
        if (timeout.height === state.height && timeout.round === state.round)
          record(state, { kind: 'timeout', timeout }, ctx);
        // Any timeout is an occasion to save what was heard since the last write.
        void ctx.persist();
      }

      function record(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        logOf(state).push(happening);
        happen(state, happening, ctx);
      }

      function happen(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        if ((happening.kind === 'message' ? happening.message : happening.timeout).height !== state.height) return;
        if (happening.kind === 'message') hear(state, happening.message, ctx);
        else expire(state, happening.timeout, ctx);
        follow(state, ctx);
      }

      function hear(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { by, proposals } = votesOf(state);
        const { type, round, signer } = message;
        const isProposal = type === 'proposal';
        if (isProposal && signer !== ctx.proposer(message.height, round)) return;
        const id = isProposal ? ctx.idOf(message.value) : message.id;
        const key = `${round}/${type}/${String(id)}`;
        by.set(key, (by.get(key) ?? new Set()).add(signer));
        if (isProposal && !proposals.has(`${round}/${String(id)}`)) proposals.set(`${round}/${String(id)}`, message);
      }

      function expire(state: ValidatorState, { step, round }: Timeout, ctx: TendermintContext): void {
        if (round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') enter(state, round + 1, ctx);
      }

      function enter(state: ValidatorState, round: number, ctx: TendermintContext): void {
        state.round = round;
        state.step = 'propose';
        const { height } = state;
        if (ctx.proposer(height, round) !== ctx.id) ctx.schedule({ step: 'propose', height, round }, 150 * (round + 1));
        else
          say(
            state,
            {
              type: 'proposal',
              height,
              round,
              value: state.validRound < 0 ? ctx.getValue() : state.validValue,
              validRound: state.validRound,
            },
            ctx,
          );
      }

      function follow(state: ValidatorState, ctx: TendermintContext): void {
        const before = (): string => [state.height, state.round, state.step, state.validRound].join(' ');
        for (let last = ''; last !== before();) {
          last = before();
          if (decide(state, ctx)) enter(state, 0, ctx);
          skip(state, ctx);
          if (state.step === 'propose') considerProposal(state, ctx);
          if (state.step !== 'propose') considerPrevotes(state, ctx);
        }
        if (state.step === 'prevote') schedule(state, 'prevote', ctx);
        schedule(state, 'precommit', ctx);
      }

      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        const { by, proposals } = votesOf(state);
        for (const [key, voters] of by) {
          const [, type, id] = key.split('/') as [string, string, string];
          const value =
            type === 'precommit' && isQuorum(voters, ctx)
              ? [...proposals].find(([place]) => place.endsWith(`/${id}`))?.[1].value
              : undefined;
          if (value === undefined || !ctx.isValid(value)) continue;
          ctx.commit(value);
          Object.assign(state, {
            height: state.height + 1,
            lockedValue: null,
            lockedRound: -1,
            validValue: null,
            validRound: -1,
            log: {},
            signed: {},
          });
          void ctx.persist();
          return true;
        }
        return false;
      }

      /** With messages of more than a third in a later round. */
      function skip(state: ValidatorState, ctx: TendermintContext): void {
        const rounds = new Set([...votesOf(state).by.keys()].map((key) => parseFloat(key)));
        for (const round of [...rounds].filter((one) => one > state.round).sort((a, b) => b - a)) {
          const there = ['proposal', 'prevote', 'precommit'].flatMap((type) => [...votersOf(state, round, type)]);
          if (3 * powerOf(new Set(there), ctx) > ctx.totalPower) return enter(state, round, ctx);
        }
      }

      function considerProposal(state: ValidatorState, ctx: TendermintContext): void {
        const { round, lockedRound, lockedValue } = state;
        const ready = proposalsIn(state, round).find(
          ({ value, validRound }) =>
            validRound === -1 ||
            (validRound < round && isQuorum(votersOf(state, validRound, 'prevote', ctx.idOf(value)), ctx)),
        );
        if (!ready) return;
        const id = ctx.idOf(ready.value);
        const mayDiffer = lockedRound === -1 || (ready.validRound !== -1 && ready.validRound >= lockedRound);
        vote(state, 'prevote', ctx.isValid(ready.value) && (mayDiffer || ctx.idOf(lockedValue) === id) ? id : null, ctx);
      }

      function considerPrevotes(state: ValidatorState, ctx: TendermintContext): void {
        const { round } = state;
        const found = proposalsIn(state, round).find(
          ({ value }) => ctx.isValid(value) && isQuorum(votersOf(state, round, 'prevote', ctx.idOf(value)), ctx),
        );
        if (found) {
          const { value } = found;
          Object.assign(state, { validValue: value, validRound: round });
          if (state.step !== 'prevote') return;
          lock(state, value, round);
          vote(state, 'precommit', ctx.idOf(value), ctx);
        } else if (state.step === 'prevote' && isQuorum(votersOf(state, round, 'prevote', null), ctx))
          vote(state, 'precommit', null, ctx);
      }

      function lock(state: ValidatorState, value: Plain, round: number): void {
        state.lockedValue = value;
        state.lockedRound = round;
      }

      function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): void {
        const { height, round } = state;
        state.step = type;
        say(state, { type, height, round, id }, ctx);
      }

      /** Once in each place. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const isSaid = logOf(state).some(
          (one) =>
            one.kind === 'message' &&
            one.message.signer === ctx.id &&
            one.message.type === content.type &&
            one.message.round === content.round,
        );
        if (isSaid) return;
        const message = ctx.sign(content);
        logOf(state).push({ kind: 'message', message });
        hear(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function schedule(state: ValidatorState, step: TendermintVote['type'], ctx: TendermintContext): void {
        const { height, round } = state;
        const { scheduled } = votesOf(state);
        if (scheduled.has(`${step} ${round}`) || !isQuorum(votersOf(state, round, step), ctx)) return;
        scheduled.add(`${step} ${round}`);
        ctx.schedule({ step, height, round }, 150 * (round + 1));
      }

      function logOf(state: ValidatorState): Happening[] {
        return (state.signed['log'] ??= []) as Happening[];
      }

      function votesOf(state: ValidatorState): Votes {
        return (state.log['votes'] ??= { by: new Map(), proposals: new Map(), scheduled: new Set() }) as Votes;
      }

      function proposalsIn(state: ValidatorState, round: number): readonly Proposal[] {
        return [...votesOf(state).proposals]
          .filter(([place]) => place.startsWith(`${round}/`))
          .map(([, proposal]) => proposal);
      }

      /** Who has voted for this id in this round; for any, without one. */
      function votersOf(state: ValidatorState, round: number, type: string, id?: string | null): ReadonlySet<NodeId> {
        const start = `${round}/${type}/`;
        const found = [...votesOf(state).by].filter(([key]) =>
          id === undefined ? key.startsWith(start) : key === `${start}${String(id)}`,
        );
        return new Set(found.flatMap(([, voters]) => [...voters]));
      }

      function powerOf(voters: ReadonlySet<NodeId>, ctx: TendermintContext): number {
        return [...voters].map((voter) => ctx.power(voter)).reduce((sum, power) => sum + power, 0);
      }

      function isQuorum(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        return powerOf(voters, ctx) >= Math.floor((2 * ctx.totalPower) / 3) + 1;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { NodeId, Plain, Precommit, Prevote, Proposal, Signed, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // What is on disk is a log of all that happened at this height: messages heard and said, and timeouts. After a restart the validator
      // goes through it once more, and so comes to its round, step and lock; what it signs then is what it had signed.

      type Happening = { readonly kind: 'message'; readonly message: Signed<TendermintMessage> } | { readonly kind: 'timeout'; readonly timeout: Timeout };

      /** What was heard: by `round/type/id`, who has said so, in Sets; and proposals by `round/id`. */
      interface Votes {
        readonly by: Map<string, Set<NodeId>>;
        readonly proposals: Map<string, Proposal>;
        readonly scheduled: Set<string>;
        latest: number;
      }

      /** What it had said is in the log and is not signed anew; all that follows from the log and is not in it had never left. */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        const log = [...logOf(state)];
        Object.assign(state, { round: 0, step: 'propose', lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {} });
        for (const happening of log) if (happening.kind === 'message' && happening.message.signer === ctx.id) ctx.broadcast(happening.message);
        enter(state, 0, ctx);
        for (const happening of log) happen(state, happening, ctx);
      }

      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): void {
        if (timeout.height === state.height && timeout.round === state.round) record(state, { kind: 'timeout', timeout }, ctx);
        // Any timeout is an occasion to save what was heard since the last write.
        void ctx.persist();
      }

      function record(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        logOf(state).push(happening);
        happen(state, happening, ctx);
      }

      function happen(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        if ((happening.kind === 'message' ? happening.message : happening.timeout).height !== state.height) return;
        if (happening.kind === 'message') hear(state, happening.message, ctx);
        else expire(state, happening.timeout, ctx);
        follow(state, ctx);
      }

      function hear(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { by, proposals } = votesOf(state);
        const { type, round, signer } = message;
        const isProposal = type === 'proposal';
        if (isProposal && signer !== ctx.proposer(message.height, round)) return;
        const id = isProposal ? ctx.idOf(message.value) : message.id;
        const key = `${round}/${type}/${String(id)}`;
        by.set(key, (by.get(key) ?? new Set()).add(signer));
        votesOf(state).latest = Math.max(votesOf(state).latest, round);
        if (isProposal && !proposals.has(`${round}/${String(id)}`)) proposals.set(`${round}/${String(id)}`, message);
      }

      function expire(state: ValidatorState, { step, round }: Timeout, ctx: TendermintContext): void {
        if (round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') enter(state, round + 1, ctx);
      }

      function enter(state: ValidatorState, round: number, ctx: TendermintContext): void {
        state.round = round;
        state.step = 'propose';
        const { height } = state;
        if (ctx.proposer(height, round) !== ctx.id) ctx.schedule({ step: 'propose', height, round }, 150 * (round + 1));
        else say(state, { type: 'proposal', height, round, value: state.validRound < 0 ? ctx.getValue() : state.validValue, validRound: state.validRound }, ctx);
      }

      function follow(state: ValidatorState, ctx: TendermintContext): void {
        const before = (): string => [state.height, state.round, state.step, state.validRound].join(' ');
        for (let last = ''; last !== before(); ) {
          last = before();
          if (decide(state, ctx)) enter(state, 0, ctx);
          skip(state, ctx);
          if (state.step === 'propose') considerProposal(state, ctx);
          if (state.step !== 'propose') considerPrevotes(state, ctx);
        }
        if (state.step === 'prevote') schedule(state, 'prevote', ctx);
        schedule(state, 'precommit', ctx);
      }

      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        const { by, proposals } = votesOf(state);
        for (const [key, voters] of by) {
          const [, type, id] = key.split('/') as [string, string, string];
          const value = type === 'precommit' && isQuorum(voters, ctx) ? [...proposals].find(([place]) => place.endsWith(`/${id}`))?.[1].value : undefined;
          if (value === undefined || !ctx.isValid(value)) continue;
          ctx.commit(value);
          Object.assign(state, { height: state.height + 1, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {}, signed: {} });
          void ctx.persist();
          return true;
        }
        return false;
      }

      /** With messages of more than a third in a later round. */
      function skip(state: ValidatorState, ctx: TendermintContext): void {
        const { latest } = votesOf(state);
        for (let round = latest; round > state.round; round--) {
          const there = ['proposal', 'prevote', 'precommit'].flatMap((type) => [...votersOf(state, round, type)]);
          if (3 * powerOf(new Set(there), ctx) > ctx.totalPower) return enter(state, round, ctx);
        }
      }

      function considerProposal(state: ValidatorState, ctx: TendermintContext): void {
        const { round, lockedRound, lockedValue } = state;
        const ready = proposalsIn(state, round).find(({ value, validRound }) => validRound === -1 || (validRound < round && isQuorum(votersOf(state, validRound, 'prevote', ctx.idOf(value)), ctx)));
        if (!ready) return;
        const id = ctx.idOf(ready.value);
        const mayDiffer = lockedRound === -1 || (ready.validRound !== -1 && ready.validRound >= lockedRound);
        vote(state, 'prevote', ctx.isValid(ready.value) && (mayDiffer || ctx.idOf(lockedValue) === id) ? id : null, ctx);
      }

      function considerPrevotes(state: ValidatorState, ctx: TendermintContext): void {
        const { round } = state;
        const found = proposalsIn(state, round).find(({ value }) => ctx.isValid(value) && isQuorum(votersOf(state, round, 'prevote', ctx.idOf(value)), ctx));
        if (found) {
          const { value } = found;
          Object.assign(state, { validValue: value, validRound: round });
          if (state.step !== 'prevote') return;
          lock(state, value, round);
          vote(state, 'precommit', ctx.idOf(value), ctx);
        } else if (state.step === 'prevote' && isQuorum(votersOf(state, round, 'prevote', null), ctx)) vote(state, 'precommit', null, ctx);
      }

      function lock(state: ValidatorState, value: Plain, round: number): void {
        state.lockedValue = value;
        state.lockedRound = round;
      }

      function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): void {
        const { height, round } = state;
        state.step = type;
        say(state, { type, height, round, id }, ctx);
      }

      /** Once in each place. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const isSaid = logOf(state).some((one) => one.kind === 'message' && one.message.signer === ctx.id && one.message.type === content.type && one.message.round === content.round);
        if (isSaid) return;
        const message = ctx.sign(content);
        logOf(state).push({ kind: 'message', message });
        hear(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function schedule(state: ValidatorState, step: TendermintVote['type'], ctx: TendermintContext): void {
        const { height, round } = state;
        const { scheduled } = votesOf(state);
        if (scheduled.has(`${step} ${round}`) || !isQuorum(votersOf(state, round, step), ctx)) return;
        scheduled.add(`${step} ${round}`);
        ctx.schedule({ step, height, round }, 150 * (round + 1));
      }

      function logOf(state: ValidatorState): Happening[] {
        return (state.signed['log'] ??= []) as Happening[];
      }

      function votesOf(state: ValidatorState): Votes {
        return (state.log['votes'] ??= { by: new Map(), proposals: new Map(), scheduled: new Set(), latest: 0 }) as Votes;
      }

      function proposalsIn(state: ValidatorState, round: number): readonly Proposal[] {
        return [...votesOf(state).proposals].filter(([place]) => place.startsWith(`${round}/`)).map(([, proposal]) => proposal);
      }

      /** Who has voted for this id in this round; for any, without one. */
      function votersOf(state: ValidatorState, round: number, type: string, id?: string | null): ReadonlySet<NodeId> {
        const start = `${round}/${type}/`;
        const found = [...votesOf(state).by].filter(([key]) => (id === undefined ? key.startsWith(start) : key === `${start}${String(id)}`));
        return new Set(found.flatMap(([, voters]) => [...voters]));
      }

      function powerOf(voters: ReadonlySet<NodeId>, ctx: TendermintContext): number {
        return [...voters].map((voter) => ctx.power(voter)).reduce((sum, power) => sum + power, 0);
      }

      function isQuorum(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        return powerOf(voters, ctx) >= Math.floor((2 * ctx.totalPower) / 3) + 1;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, Plain, Precommit, Prevote, Proposal, Signed, TendermintContext, TendermintMessage, Timeout, ValidatorState, TendermintVote } from '#harness';

      // What is on disk is a log of all that happened at this height: messages heard and said, and timeouts. After a restart the validator
      // goes through it once more, and so comes to its round, step and lock; what it signs then is what it had signed.

      type Happening = { readonly kind: 'message'; readonly message: Signed<TendermintMessage> } | { readonly kind: 'timeout'; readonly timeout: Timeout };

      /** What was heard: by `round/type/id`, who has said so, in Sets; and proposals by `round/id`. */
      interface Votes {
        readonly by: Map<string, Set<NodeId>>;
        readonly proposals: Map<string, Proposal>;
        readonly scheduled: Set<string>;
        latest: number;
      }

      /** What it had said is in the log and is not signed anew; all that follows from the log and is not in it had never left. */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        const log = [...logOf(state)];
        Object.assign(state, { round: 0, step: 'propose', lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {} });
        for (const happening of log) if (happening.kind === 'message' && happening.message.signer === ctx.id) ctx.broadcast(happening.message);
        enter(state, 0, ctx);
        for (const happening of log) happen(state, happening, ctx);
      }

      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        record(state, { kind: 'message', message }, ctx);
      }

      export function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): void {
        if (timeout.height === state.height && timeout.round === state.round) record(state, { kind: 'timeout', timeout }, ctx);
      }

      function record(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        logOf(state).push(happening);
        happen(state, happening, ctx);
      }

      function happen(state: ValidatorState, happening: Happening, ctx: TendermintContext): void {
        if ((happening.kind === 'message' ? happening.message : happening.timeout).height !== state.height) return;
        if (happening.kind === 'message') hear(state, happening.message, ctx);
        else expire(state, happening.timeout, ctx);
        follow(state, ctx);
      }

      function hear(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { by, proposals } = votesOf(state);
        const { type, round, signer } = message;
        const isProposal = type === 'proposal';
        if (isProposal && signer !== ctx.proposer(message.height, round)) return;
        const id = isProposal ? ctx.idOf(message.value) : message.id;
        const key = `${round}/${type}/${String(id)}`;
        by.set(key, (by.get(key) ?? new Set()).add(signer));
        votesOf(state).latest = Math.max(votesOf(state).latest, round);
        if (isProposal && !proposals.has(`${round}/${String(id)}`)) proposals.set(`${round}/${String(id)}`, message);
      }

      function expire(state: ValidatorState, { step, round }: Timeout, ctx: TendermintContext): void {
        if (round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') enter(state, round + 1, ctx);
      }

      function enter(state: ValidatorState, round: number, ctx: TendermintContext): void {
        state.round = round;
        state.step = 'propose';
        const { height } = state;
        if (ctx.proposer(height, round) !== ctx.id) ctx.schedule({ step: 'propose', height, round }, 150 * (round + 1));
        else say(state, { type: 'proposal', height, round, value: state.validRound < 0 ? ctx.getValue() : state.validValue, validRound: state.validRound }, ctx);
      }

      function follow(state: ValidatorState, ctx: TendermintContext): void {
        const before = (): string => [state.height, state.round, state.step, state.validRound].join(' ');
        for (let last = ''; last !== before(); ) {
          last = before();
          if (decide(state, ctx)) enter(state, 0, ctx);
          skip(state, ctx);
          if (state.step === 'propose') considerProposal(state, ctx);
          if (state.step !== 'propose') considerPrevotes(state, ctx);
        }
        if (state.step === 'prevote') schedule(state, 'prevote', ctx);
        schedule(state, 'precommit', ctx);
      }

      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        const { by, proposals } = votesOf(state);
        for (const [key, voters] of by) {
          const [, type, id] = key.split('/') as [string, string, string];
          const value = type === 'precommit' && isQuorum(voters, ctx) ? [...proposals].find(([place]) => place.endsWith(`/${id}`))?.[1].value : undefined;
          if (value === undefined || !ctx.isValid(value)) continue;
          ctx.commit(value);
          Object.assign(state, { height: state.height + 1, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {}, signed: {} });
          void ctx.persist();
          return true;
        }
        return false;
      }

      /** With messages of more than a third in a later round. */
      function skip(state: ValidatorState, ctx: TendermintContext): void {
        const { latest } = votesOf(state);
        for (let round = latest; round > state.round; round--) {
          const there = ['proposal', 'prevote', 'precommit'].flatMap((type) => [...votersOf(state, round, type)]);
          if (3 * powerOf(new Set(there), ctx) > ctx.totalPower) return enter(state, round, ctx);
        }
      }

      function considerProposal(state: ValidatorState, ctx: TendermintContext): void {
        const { round, lockedRound, lockedValue } = state;
        const ready = proposalsIn(state, round).find(({ value, validRound }) => validRound === -1 || (validRound < round && isQuorum(votersOf(state, validRound, 'prevote', ctx.idOf(value)), ctx)));
        if (!ready) return;
        const id = ctx.idOf(ready.value);
        const mayDiffer = lockedRound === -1 || (ready.validRound !== -1 && ready.validRound >= lockedRound);
        vote(state, 'prevote', ctx.isValid(ready.value) && (mayDiffer || ctx.idOf(lockedValue) === id) ? id : null, ctx);
      }

      function considerPrevotes(state: ValidatorState, ctx: TendermintContext): void {
        const { round } = state;
        const found = proposalsIn(state, round).find(({ value }) => ctx.isValid(value) && isQuorum(votersOf(state, round, 'prevote', ctx.idOf(value)), ctx));
        if (found) {
          const { value } = found;
          Object.assign(state, { validValue: value, validRound: round });
          if (state.step !== 'prevote') return;
          lock(state, value, round);
          vote(state, 'precommit', ctx.idOf(value), ctx);
        } else if (state.step === 'prevote' && isQuorum(votersOf(state, round, 'prevote', null), ctx)) vote(state, 'precommit', null, ctx);
      }

      function lock(state: ValidatorState, value: Plain, round: number): void {
        state.lockedValue = value;
        state.lockedRound = round;
      }

      function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): void {
        const { height, round } = state;
        state.step = type;
        say(state, { type, height, round, id }, ctx);
      }

      /** Once in each place. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const isSaid = logOf(state).some((one) => one.kind === 'message' && one.message.signer === ctx.id && one.message.type === content.type && one.message.round === content.round);
        if (isSaid) return;
        const message = ctx.sign(content);
        logOf(state).push({ kind: 'message', message });
        hear(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function schedule(state: ValidatorState, step: TendermintVote['type'], ctx: TendermintContext): void {
        const { height, round } = state;
        const { scheduled } = votesOf(state);
        if (scheduled.has(`${step} ${round}`) || !isQuorum(votersOf(state, round, step), ctx)) return;
        scheduled.add(`${step} ${round}`);
        ctx.schedule({ step, height, round }, 150 * (round + 1));
      }

      function logOf(state: ValidatorState): Happening[] {
        return (state.signed['log'] ??= []) as Happening[];
      }

      function votesOf(state: ValidatorState): Votes {
        return (state.log['votes'] ??= { by: new Map(), proposals: new Map(), scheduled: new Set(), latest: 0 }) as Votes;
      }

      function proposalsIn(state: ValidatorState, round: number): readonly Proposal[] {
        return [...votesOf(state).proposals].filter(([place]) => place.startsWith(`${round}/`)).map(([, proposal]) => proposal);
      }

      /** Who has voted for this id in this round; for any, without one. */
      function votersOf(state: ValidatorState, round: number, type: string, id?: string | null): ReadonlySet<NodeId> {
        const start = `${round}/${type}/`;
        const found = [...votesOf(state).by].filter(([key]) => (id === undefined ? key.startsWith(start) : key === `${start}${String(id)}`));
        return new Set(found.flatMap(([, voters]) => [...voters]));
      }

      function powerOf(voters: ReadonlySet<NodeId>, ctx: TendermintContext): number {
        return [...voters].map((voter) => ctx.power(voter)).reduce((sum, power) => sum + power, 0);
      }

      function isQuorum(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
        return powerOf(voters, ctx) >= Math.floor((2 * ctx.totalPower) / 3) + 1;
      }
solutions/task-20-tendermint/real-bugs/round-books.ts:
  - release: 1.0.0
    textDigest: 01116d531d2a90c1dabe68b4b69edee71af22b6d
solutions/task-20-tendermint/tendermint.ts:
  - release: 1.1.0
    textDigest: 91913afe45e215109409c41999403a0757e7fe32
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 20: Tendermint.
      //
      // Messages arrive in any order, so a handler only stores its message and then tries all rules. A validator locks each
      // value that it precommits. The locks stop a later round from deciding another value. Line and section numbers refer to
      // Buchman, Kwon & Milosevic 2018 and its Algorithm 1.
      //
      // Lesson steps: 1 onProposal, store, signAndBroadcast, vote, startRound, tryRules, prevoteRule; 2 onPrevote,
      // onPrecommit, lockRule, nilRule, decideRule; 3 onTimeout, startVoteTimeout, skipRule; 4 prevoteRule; 5 lockRule,
      // startRound, prevoteRule; 6 onStart.

      import type {
        NodeId,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        Step,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
      } from '#harness';

      /** The validators that have voted for each id. */
      type Votes = Record<string, NodeId[]>;

      /** The messages of one round. */
      interface Round {
        /** By the id of the value. A Byzantine proposer may send several proposals. */
        proposals: Record<string, Signed<Proposal>>;
        prevotes: Votes;
        precommits: Votes;
      }

      type VoteKind = 'prevote' | 'precommit';

      /**
       * The key of the votes for nil. A Byzantine vote with the id 'nil' also counts as nil. That is harmless, because its
       * signer could have voted nil anyway.
       */
      const NIL = 'nil';

      const INITIAL_TIMEOUT_MS = 100;
      const TIMEOUT_INCREMENT_MS = 60;

      /** Returns the length of a round's timeouts. They grow without a limit, so some round will be long enough (§3). */
      const timeoutMs = (round: number): number => INITIAL_TIMEOUT_MS + round * TIMEOUT_INCREMENT_MS;

      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        // A crash erases `state.log`, so store this validator's own messages again; it sends nothing to itself. Also resend
        // them: the crash may have come before a message was sent, and the others may need that message for a quorum.
        for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {
          store(state, message, ctx);
          ctx.broadcast(message);
        }
        // If `state.step` is not 'propose', this validator has already prevoted in this round. If it went back to 'propose',
        // it could sign a conflicting vote (CometBFT specification, crash recovery).
        if (state.step === 'propose') startRound(state, state.round, ctx);
        tryRules(state, ctx);
      }

      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        // Algorithm 1 has no handler for each kind of message. Store whatever arrives, and then try every rule.
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        // A timeout can't be cancelled. A stale one could cut the current round short, or go back to an earlier round.
        if (height !== state.height || round !== state.round) return;
        // Check the step too. If this validator has already voted, a vote for nil could be equivocation (lines 57 and 61).
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') startRound(state, round + 1, ctx);
        tryRules(state, ctx);
      }

      /** Adds a message of any round to the log. Storing a message twice has no effect. */
      function store(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { type, height, round, signer } = message;
        // The log holds only the current height. The node already filters by height, so this check is only a precaution.
        if (height !== state.height) return;
        // Only the proposer's proposals count. Otherwise a Byzantine validator could send its own proposals in every round,
        // so that no value gets a quorum of prevotes (line 22).
        if (type === 'proposal') {
          if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;
          return;
        }
        // Keep a signer's conflicting votes too. Another validator may have decided with either vote, and this validator
        // must be able to see the same quorum.
        const messages = roundOf(state, round);
        messages[`${type}s`] = withVote(messages[`${type}s`], message.id ?? NIL, signer);
      }

      /** Signs a message, records it as this validator's own, and sends it to all other validators. */
      function signAndBroadcast(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const message = ctx.sign(content);
        state.signed[`${content.type} ${content.round}`] = message;
        store(state, message, ctx);
        // Persist before sending. Otherwise a crash could erase a vote that others have seen, and this validator could sign a
        // conflicting one (CometBFT specification, crash recovery).
        // No await is needed: the node delays everything that this validator sends after ctx.persist() until the write is
        // done. Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
        ctx.broadcast(message);
      }

      /** Moves to the step `type`, and votes in the current round. An `id` of null is a vote for nil. */
      function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): void {
        // Set the step first, so that any write that saves the vote also saves the step.
        state.step = type satisfies Step;
        signAndBroadcast(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** Enters a round. The proposer proposes, and every other validator starts its 'propose' timeout (lines 11 to 21). */
      function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
        const { height } = state;
        // The lock stays as it is, because another validator may have decided the locked value in an earlier round.
        state.round = round;
        state.step = 'propose';
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
        // This validator may have proposed before a crash. A second, different proposal would be equivocation.
        if (`proposal ${round}` in state.signed) return;
        // Propose validValue again if there is one. Validators that have locked it would prevote nil for any new value.
        const { validRound } = state;
        const value = validRound >= 0 ? state.validValue : ctx.getValue();
        signAndBroadcast(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** Applies rules until none applies, and then starts any timeouts that are due. A rule returns whether it applied. */
      function tryRules(state: ValidatorState, ctx: TendermintContext): void {
        const rules = [decideRule, skipRule, prevoteRule, lockRule, nilRule];
        while (rules.some((rule) => rule(state, ctx))) {
          // One action can enable another rule. For example, this validator's own vote may complete a quorum.
        }
        startVoteTimeout(state, 'prevote', ctx);
        startVoteTimeout(state, 'precommit', ctx);
      }

      /** Prevotes for the value of a proposal in the current round, or for nil (lines 22 to 33). */
      function prevoteRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // If `state.step` is not 'propose', this validator has already prevoted in this round.
        if (state.step !== 'propose') return false;
        const { round, lockedRound } = state;
        for (const [id, { value, validRound }] of Object.entries(roundOf(state, round).proposals)) {
          // A Byzantine proposer can invent a validRound to override locks. So the round must be an earlier one, and this
          // validator must see that round's quorum of prevotes itself (line 28).
          if (validRound >= round) continue;
          if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;
          // The locked value may have been decided. A quorum that is older than the lock doesn't rule that out, so it can't
          // override the lock (lines 22 and 28). This is the lesson's test `lockedRound <= validRound`, except that any
          // negative validRound counts as -1.
          const canVoteFreely = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;
          const isAcceptable = ctx.isValid(value) && (canVoteFreely || ctx.idOf(state.lockedValue) === id);
          vote(state, 'prevote', isAcceptable ? id : null, ctx);
          return true;
        }
        return false;
      }

      /**
       * Remembers a value with a quorum of prevotes in the current round as validValue. In the step 'prevote', also locks
       * the value and precommits it (lines 36 to 43).
       */
      function lockRule(state: ValidatorState, ctx: TendermintContext): boolean {
        const { round, step } = state;
        // The rule applies only after this validator's prevote. It applies once per round, or tryRules would never end.
        if (step === 'propose' || state.validRound === round) return false;
        const { proposals, prevotes } = roundOf(state, round);
        for (const [id, { value }] of Object.entries(proposals)) {
          // At most one value per round can get a quorum, so correct validators never lock different values in one round.
          if (!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)) continue;
          // Remember the value even after a precommit for nil, because other validators may have locked it.
          state.validValue = value;
          state.validRound = round;
          // In the step 'precommit', a second precommit would be equivocation.
          if (step === 'prevote') {
            // Lock first, so that any write that saves the vote also saves the lock.
            state.lockedValue = value;
            state.lockedRound = round;
            vote(state, 'precommit', id, ctx);
          }
          return true;
        }
        return false;
      }

      /** Precommits nil if the current round has a quorum of prevotes for nil (line 44). */
      function nilRule(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)) return false;
        // Keep the lock. Locked validators prevote nil for other values, so this quorum doesn't rule out an earlier decision.
        vote(state, 'precommit', null, ctx);
        return true;
      }

      /** Decides a value that has a quorum of precommits in one round, and starts the next height (lines 49 to 54). */
      function decideRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // In a cluster of one validator, its own votes decide every height, so the loop in tryRules would never end. Stop
        // deciding after the last height (see "Details" in the lesson).
        if (ctx.power(ctx.id) === ctx.totalPower && state.height > state.config.lastHeight) return false;
        // Try every round. Validators that have decided in another round won't vote at this height again.
        for (const { proposals, precommits } of Object.values(roundsOf(state))) {
          for (const [id, { value }] of Object.entries(proposals)) {
            // Never add up different rounds. Only a quorum in one round shows that enough validators hold the lock together.
            if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;
            ctx.commit(value);
            startNextHeight(state, ctx);
            return true;
          }
        }
        return false;
      }

      /** Clears the state of the decided height, and starts round 0 of the next height. */
      function startNextHeight(state: ValidatorState, ctx: TendermintContext): void {
        state.height++;
        state.lockedValue = null;
        state.lockedRound = -1;
        state.validValue = null;
        state.validRound = -1;
        state.log = {};
        state.signed = {};
        state.own = {};
        startRound(state, 0, ctx);
        // Persist last. An earlier write would save the new height with the old height's round and step.
        void ctx.persist();
      }

      /** Starts the 'prevote' or 'precommit' timeout if the current round has a quorum of any such votes (lines 34, 47). */
      function startVoteTimeout(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
        const { height, round } = state;
        // The 'prevote' timeout matters only between this validator's prevote and its precommit.
        if (step === 'prevote' && state.step !== step) return;
        // Start each timeout once per round. A crash erases both `state.own` and the timeouts, so they then start again.
        const key = `${step} ${round}`;
        if (key in state.own) return;
        // Once there is a quorum, the remaining votes may never come. So wait for them only until the timeout fires.
        const votes = roundOf(state, round)[`${step}s`];
        if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;
        state.own[key] = true;
        ctx.schedule({ step, height, round }, timeoutMs(round));
      }

      /** Catches up to the highest later round that has messages from more than a third of the power (line 55). */
      function skipRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // More than a third of the power includes a correct validator, so Byzantine validators alone can't force a skip.
        const laterRounds = Object.keys(roundsOf(state))
          .map(Number)
          .filter((round) => round > state.round && 3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower);
        if (laterRounds.length === 0) return false;
        startRound(state, Math.max(...laterRounds), ctx);
        return true;
      }

      /** Returns `state.log` with its type: the messages of the current height, by round. */
      function roundsOf(state: ValidatorState): Record<number, Round> {
        return state.log as unknown as Record<number, Round>;
      }

      /** Returns the messages of a round, and creates the record on first use. */
      function roundOf(state: ValidatorState, round: number): Round {
        return (roundsOf(state)[round] ??= { proposals: {}, prevotes: {}, precommits: {} });
      }

      /** Returns `votes` with the vote of `signer` for `id` added. */
      function withVote(votes: Votes, id: string, signer: NodeId): Votes {
        // A Byzantine validator can send any string as an id, even the name of an inherited property such as 'constructor'.
        const voters = Object.hasOwn(votes, id) ? (votes[id] as NodeId[]) : [];
        // Record each signer once, or a duplicate vote would count its power twice.
        if (voters.includes(signer)) return votes;
        // If `id` is '__proto__', `votes[id] = …` would change the object's prototype, but `{ [id]: … }` creates an ordinary
        // property.
        return { ...votes, [id]: [...voters, signer] };
      }

      /** Returns the validators that have signed any message of a round, without duplicates. */
      function signersIn({ proposals, prevotes, precommits }: Round): readonly NodeId[] {
        const proposers = Object.values(proposals).map(({ signer }) => signer);
        return [...new Set([...proposers, ...Object.values(prevotes).flat(), ...Object.values(precommits).flat()])];
      }

      /** Returns the total voting power of `voters`, which must have no duplicates. */
      function powerOf(voters: readonly NodeId[], ctx: TendermintContext): number {
        return voters.reduce((sum, voter) => sum + ctx.power(voter), 0);
      }

      /** Whether `voters`, which must have no duplicates, form a quorum. */
      function isQuorum(voters: readonly NodeId[] | undefined, ctx: TendermintContext): boolean {
        // Strictly more than two thirds of the power (Algorithm 1), so that any two quorums share a correct validator.
        return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 20: Tendermint.
      //
      // Messages arrive in any order, so a handler only stores its message and then tries all rules. A validator locks each
      // value that it precommits. The locks stop a later round from deciding another value. Line and section numbers refer to
      // Buchman, Kwon & Milosevic 2018 and its Algorithm 1.
      //
      // Lesson steps: 1 onProposal, store, signAndBroadcast, vote, startRound, tryRules, prevoteRule; 2 onPrevote,
      // onPrecommit, lockRule, nilRule, decideRule; 3 onTimeout, startVoteTimeout, skipRule; 4 prevoteRule; 5 lockRule,
      // startRound, prevoteRule; 6 onStart.

      import type {
        NodeId,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        Step,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
      } from '#harness';

      /** The validators that have voted for each id. */
      type Votes = Record<string, NodeId[]>;

      /** The messages of one round. */
      interface Round {
        /** By the id of the value. A Byzantine proposer may send several proposals. */
        proposals: Record<string, Signed<Proposal>>;
        prevotes: Votes;
        precommits: Votes;
      }

      type VoteKind = 'prevote' | 'precommit';

      /**
       * The key of the votes for nil. A Byzantine vote with the id 'nil' also counts as nil. That is harmless, because its
       * signer could have voted nil anyway.
       */
      const NIL = 'nil';

      const INITIAL_TIMEOUT_MS = 100;
      const TIMEOUT_INCREMENT_MS = 60;

      /** Returns the length of a round's timeouts. They grow without a limit, so some round will be long enough (§3). */
      const timeoutMs = (round: number): number => INITIAL_TIMEOUT_MS + round * TIMEOUT_INCREMENT_MS;

      /**
       * The validator starts, or restarts with what is on its disk. After a restart, send again what it has signed at this
       * height, to everybody and to itself: its last message may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        // A crash erases `state.log`, so store this validator's own messages again; it sends nothing to itself. Also resend
        // them: the crash may have come before a message was sent, and the others may need that message for a quorum.
        for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {
          store(state, message, ctx);
          ctx.broadcast(message);
        }
        // If `state.step` is not 'propose', this validator has already prevoted in this round. If it went back to 'propose',
        // it could sign a conflicting vote (CometBFT specification, crash recovery).
        if (state.step === 'propose') startRound(state, state.round, ctx);
        tryRules(state, ctx);
      }

      /** Algorithm 1 has no handler for each kind of message. Store whatever arrives, and then try every rule. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        store(state, message, ctx);
        tryRules(state, ctx);
      }

      /** Lines 57 to 67. The timeout was started for one step, height and round, and this validator may have moved on since. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        // A timeout can't be cancelled. A stale one could cut the current round short, or go back to an earlier round.
        if (height !== state.height || round !== state.round) return;
        // Check the step too. If this validator has already voted, a vote for nil could be equivocation (lines 57 and 61).
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') startRound(state, round + 1, ctx);
        tryRules(state, ctx);
      }

      /** Adds a message of any round to the log. Storing a message twice has no effect. */
      function store(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { type, height, round, signer } = message;
        // The log holds only the current height. The node already filters by height, so this check is only a precaution.
        if (height !== state.height) return;
        // Only the proposer's proposals count. Otherwise a Byzantine validator could send its own proposals in every round,
        // so that no value gets a quorum of prevotes (line 22).
        if (type === 'proposal') {
          if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;
          return;
        }
        // Keep a signer's conflicting votes too. Another validator may have decided with either vote, and this validator
        // must be able to see the same quorum.
        const messages = roundOf(state, round);
        messages[`${type}s`] = withVote(messages[`${type}s`], message.id ?? NIL, signer);
      }

      /** Signs a message, records it as this validator's own, and sends it to all other validators. */
      function signAndBroadcast(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const message = ctx.sign(content);
        state.signed[`${content.type} ${content.round}`] = message;
        store(state, message, ctx);
        // Persist before sending. Otherwise a crash could erase a vote that others have seen, and this validator could sign a
        // conflicting one (CometBFT specification, crash recovery).
        // No await is needed: the node delays everything that this validator sends after ctx.persist() until the write is
        // done. Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
        ctx.broadcast(message);
      }

      /** Moves to the step `type`, and votes in the current round. An `id` of null is a vote for nil. */
      function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): void {
        // Set the step first, so that any write that saves the vote also saves the step.
        state.step = type satisfies Step;
        signAndBroadcast(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** Enters a round. The proposer proposes, and every other validator starts its 'propose' timeout (lines 11 to 21). */
      function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
        const { height } = state;
        // The lock stays as it is, because another validator may have decided the locked value in an earlier round.
        state.round = round;
        state.step = 'propose';
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
        // This validator may have proposed before a crash. A second, different proposal would be equivocation.
        if (`proposal ${round}` in state.signed) return;
        // Propose validValue again if there is one. Validators that have locked it would prevote nil for any new value.
        const { validRound } = state;
        const value = validRound >= 0 ? state.validValue : ctx.getValue();
        signAndBroadcast(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** Applies rules until none applies, and then starts any timeouts that are due. A rule returns whether it applied. */
      function tryRules(state: ValidatorState, ctx: TendermintContext): void {
        const rules = [decideRule, skipRule, prevoteRule, lockRule, nilRule];
        while (rules.some((rule) => rule(state, ctx))) {
          // One action can enable another rule. For example, this validator's own vote may complete a quorum.
        }
        startVoteTimeout(state, 'prevote', ctx);
        startVoteTimeout(state, 'precommit', ctx);
      }

      /** Prevotes for the value of a proposal in the current round, or for nil (lines 22 to 33). */
      function prevoteRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // If `state.step` is not 'propose', this validator has already prevoted in this round.
        if (state.step !== 'propose') return false;
        const { round, lockedRound } = state;
        for (const [id, { value, validRound }] of Object.entries(roundOf(state, round).proposals)) {
          // A Byzantine proposer can invent a validRound to override locks. So the round must be an earlier one, and this
          // validator must see that round's quorum of prevotes itself (line 28).
          if (validRound >= round) continue;
          if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;
          // The locked value may have been decided. A quorum that is older than the lock doesn't rule that out, so it can't
          // override the lock (lines 22 and 28). This is the lesson's test `lockedRound <= validRound`, except that any
          // negative validRound counts as -1.
          const canVoteFreely = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;
          const isAcceptable = ctx.isValid(value) && (canVoteFreely || ctx.idOf(state.lockedValue) === id);
          vote(state, 'prevote', isAcceptable ? id : null, ctx);
          return true;
        }
        return false;
      }

      /**
       * Remembers a value with a quorum of prevotes in the current round as validValue. In the step 'prevote', also locks
       * the value and precommits it (lines 36 to 43).
       */
      function lockRule(state: ValidatorState, ctx: TendermintContext): boolean {
        const { round, step } = state;
        // The rule applies only after this validator's prevote. It applies once per round, or tryRules would never end.
        if (step === 'propose' || state.validRound === round) return false;
        const { proposals, prevotes } = roundOf(state, round);
        for (const [id, { value }] of Object.entries(proposals)) {
          // At most one value per round can get a quorum, so correct validators never lock different values in one round.
          if (!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)) continue;
          // Remember the value even after a precommit for nil, because other validators may have locked it.
          state.validValue = value;
          state.validRound = round;
          // In the step 'precommit', a second precommit would be equivocation.
          if (step === 'prevote') {
            // Lock first, so that any write that saves the vote also saves the lock.
            state.lockedValue = value;
            state.lockedRound = round;
            vote(state, 'precommit', id, ctx);
          }
          return true;
        }
        return false;
      }

      /** Precommits nil if the current round has a quorum of prevotes for nil (line 44). */
      function nilRule(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)) return false;
        // Keep the lock. Locked validators prevote nil for other values, so this quorum doesn't rule out an earlier decision.
        vote(state, 'precommit', null, ctx);
        return true;
      }

      /** Decides a value that has a quorum of precommits in one round, and starts the next height (lines 49 to 54). */
      function decideRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // In a cluster of one validator, its own votes decide every height, so the loop in tryRules would never end. Stop
        // deciding after the last height (see "Details" in the lesson).
        if (ctx.power(ctx.id) === ctx.totalPower && state.height > state.config.lastHeight) return false;
        // Try every round. Validators that have decided in another round won't vote at this height again.
        for (const { proposals, precommits } of Object.values(roundsOf(state))) {
          for (const [id, { value }] of Object.entries(proposals)) {
            // Never add up different rounds. Only a quorum in one round shows that enough validators hold the lock together.
            if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;
            ctx.commit(value);
            startNextHeight(state, ctx);
            return true;
          }
        }
        return false;
      }

      /** Clears the state of the decided height, and starts round 0 of the next height. */
      function startNextHeight(state: ValidatorState, ctx: TendermintContext): void {
        state.height++;
        state.lockedValue = null;
        state.lockedRound = -1;
        state.validValue = null;
        state.validRound = -1;
        state.log = {};
        state.signed = {};
        state.own = {};
        startRound(state, 0, ctx);
        // Persist last. An earlier write would save the new height with the old height's round and step.
        void ctx.persist();
      }

      /** Starts the 'prevote' or 'precommit' timeout if the current round has a quorum of any such votes (lines 34, 47). */
      function startVoteTimeout(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
        const { height, round } = state;
        // The 'prevote' timeout matters only between this validator's prevote and its precommit.
        if (step === 'prevote' && state.step !== 'prevote') return;
        // Start each timeout once per round. A crash erases both `state.own` and the timeouts, so they then start again.
        const key = `${step} ${round}`;
        if (key in state.own) return;
        // Once there is a quorum, the remaining votes may never come. So wait for them only until the timeout fires.
        const votes = roundOf(state, round)[`${step}s`];
        if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;
        state.own[key] = true;
        ctx.schedule({ step, height, round }, timeoutMs(round));
      }

      /** Catches up to the highest later round that has messages from more than a third of the power (line 55). */
      function skipRule(state: ValidatorState, ctx: TendermintContext): boolean {
        // More than a third of the power includes a correct validator, so Byzantine validators alone can't force a skip.
        const laterRounds = Object.keys(roundsOf(state))
          .map(Number)
          .filter((round) => round > state.round && 3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower);
        if (laterRounds.length === 0) return false;
        startRound(state, Math.max(...laterRounds), ctx);
        return true;
      }

      /** Returns `state.log` with its type: the messages of the current height, by round. */
      function roundsOf(state: ValidatorState): Record<number, Round> {
        return state.log as unknown as Record<number, Round>;
      }

      /** Returns the messages of a round, and creates the record on first use. */
      function roundOf(state: ValidatorState, round: number): Round {
        return (roundsOf(state)[round] ??= { proposals: {}, prevotes: {}, precommits: {} });
      }

      /** Returns `votes` with the vote of `signer` for `id` added. */
      function withVote(votes: Votes, id: string, signer: NodeId): Votes {
        // A Byzantine validator can send any string as an id, even the name of an inherited property such as 'constructor'.
        const voters = Object.hasOwn(votes, id) ? (votes[id] as NodeId[]) : [];
        // Record each signer once, or a duplicate vote would count its power twice.
        if (voters.includes(signer)) return votes;
        // If `id` is '__proto__', `votes[id] = …` would change the object's prototype, but `{ [id]: … }` creates an ordinary
        // property.
        return { ...votes, [id]: [...voters, signer] };
      }

      /** Returns the validators that have signed any message of a round, without duplicates. */
      function signersIn({ proposals, prevotes, precommits }: Round): readonly NodeId[] {
        const proposers = Object.values(proposals).map(({ signer }) => signer);
        return [...new Set([...proposers, ...Object.values(prevotes).flat(), ...Object.values(precommits).flat()])];
      }

      /** Returns the total voting power of `voters`, which must have no duplicates. */
      function powerOf(voters: readonly NodeId[], ctx: TendermintContext): number {
        return voters.reduce((sum, voter) => sum + ctx.power(voter), 0);
      }

      /** Whether `voters`, which must have no duplicates, form a quorum. */
      function isQuorum(voters: readonly NodeId[] | undefined, ctx: TendermintContext): boolean {
        // Strictly more than two thirds of the power (Algorithm 1), so that any two quorums share a correct validator.
        return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        NodeId,
        Precommit,
        Prevote,
        Proposal,
        Signed,
        Step,
        TendermintContext,
        TendermintMessage,
        Timeout,
        ValidatorState,
      } from '#harness';

      /** What was heard in one round: votes by id, with nil under `nil`, each validator once. */
      interface Round {
        proposals: Record<string, Proposal>;
        prevotes: Record<string, NodeId[]>;
        precommits: Record<string, NodeId[]>;
      }

      type VoteKind = 'prevote' | 'precommit';

      const NIL = 'nil';

      /** A round lasts the longer the later it is. Buchman, Kwon & Milosevic 2018, §3.2: timeout(r) = initial + r · delta. */
      const timeoutMs = (round: number): number => 100 + round * 60;

      /**
       * The validator starts, or restarts with what is on its disk. After a restart, send again what it has signed at this
       * height, to everybody and to itself: its last message may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {
          keep(state, message, ctx);
          ctx.broadcast(message);
        }
        if (state.step === 'propose') startRound(state, state.round, ctx);
        advance(state, ctx);
      }

      /** Algorithm 1 has no handler for each kind of message. Store whatever arrives, and then try every rule. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      /** Lines 57 to 67. The timeout was started for one step, height and round, and this validator may have moved on since. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') startRound(state, round + 1, ctx);
        advance(state, ctx);
      }

      /** Lines 11 to 21. */
      function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
        const { height } = state;
        Object.assign(state, { round, step: 'propose' });
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
        // After a restart it may have proposed here before.
        if (`proposal ${round}` in state.signed) return;
        const { validRound } = state;
        const value = validRound >= 0 ? state.validValue : ctx.getValue();
        say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** Tries the rules until none applies any more. */
      function advance(state: ValidatorState, ctx: TendermintContext): void {
        const rules = [decide, skipRounds, prevoteProposal, setValid, precommitNil];
        while (rules.some((rule) => rule(state, ctx)));
        waitInStep(state, 'prevote', ctx);
        waitInStep(state, 'precommit', ctx);
      }

      /** Line 49: precommits of more than two thirds for one value in one round, whichever that is. */
      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        // A lone validator never waits for a message, so the harness can't stop it after the last height.
        if (ctx.power(ctx.id) === ctx.totalPower && state.height > state.config.lastHeight) return false;
        for (const { proposals, precommits } of Object.values(roundsOf(state))) {
          for (const [id, { value }] of Object.entries(proposals)) {
            if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;
            ctx.commit(value);
            Object.assign(state, {
              height: state.height + 1,
              lockedValue: null,
              lockedRound: -1,
              validValue: null,
              validRound: -1,
              log: {},
              signed: {},
              own: {},
            });
            startRound(state, 0, ctx);
            void ctx.persist();
            return true;
          }
        }
        return false;
      }

      /** Line 55: more than one third are in a later round, so a correct one is. */
      function skipRounds(state: ValidatorState, ctx: TendermintContext): boolean {
        const later = Object.keys(roundsOf(state))
          .map(Number)
          .filter((round) => round > state.round && 3 * powerOf(votersIn(roundOf(state, round)), ctx) > ctx.totalPower);
        if (later.length === 0) return false;
        startRound(state, Math.max(...later), ctx);
        return true;
      }

      /** Lines 22 and 28: the first proposal that may be voted on. */
      function prevoteProposal(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'propose') return false;
        const { round, lockedRound } = state;
        for (const [id, { value, validRound }] of Object.entries(roundOf(state, round).proposals)) {
          // A claim that it is valid must be seen to be true.
          if (validRound >= round || (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx))) continue;
          const isFree = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;
          const isGood = ctx.isValid(value) && (isFree || ctx.idOf(state.lockedValue) === id);
          vote(state, 'prevote', isGood ? id : null, ctx);
          return true;
        }
        return false;
      }

      /** Line 36: prevotes of more than two thirds for a value of this round. It is valid; and locked, if this validator is still to precommit. */
      function setValid(state: ValidatorState, ctx: TendermintContext): boolean {
        const { round, step } = state;
        if (step === 'propose' || state.validRound === round) return false;
        const { proposals, prevotes } = roundOf(state, round);
        const found = Object.entries(proposals).find(([id, { value }]) => isQuorum(prevotes[id], ctx) && ctx.isValid(value));
        if (!found) return false;
        const [id, { value }] = found;
        Object.assign(state, { validValue: value, validRound: round });
        if (step === 'prevote') {
          Object.assign(state, { lockedValue: value, lockedRound: round });
          vote(state, 'precommit', id, ctx);
        }
        return true;
      }

      /** Line 44. */
      function precommitNil(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)) return false;
        vote(state, 'precommit', null, ctx);
        return true;
      }

      /** Lines 34 and 47: with votes of more than two thirds, whatever for, a step need not last much longer. */
      function waitInStep(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
        const { height, round } = state;
        const key = `${step} ${round}`;
        if ((step === 'prevote' && state.step !== 'prevote') || key in state.own) return;
        const votes = roundOf(state, round)[`${step}s`];
        if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;
        state.own[key] = true;
        ctx.schedule({ step, height, round }, timeoutMs(round));
      }

      /** The one vote of this kind in this round. */
      function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): void {
        state.step = type satisfies Step;
        say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** Signs, writes all to disk, and only then sends. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const message = ctx.sign(content);
        state.signed[`${content.type} ${content.round}`] = message;
        keep(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function keep(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { type, height, round, signer } = message;
        if (height !== state.height) return;
        if (type === 'proposal') {
          if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;
          return;
        }
        // A liar's id may name an inherited property, such as "constructor". The vote still counts, under a safe key.
        if (message.id !== null && message.id in Object.prototype)
          return keep(state, { ...message, id: `_${message.id}` }, ctx);
        const voters = (roundOf(state, round)[`${type}s`][message.id ?? NIL] ??= []);
        if (!voters.includes(signer)) voters.push(signer);
      }

      function roundsOf(state: ValidatorState): Record<number, Round> {
        return state.log as unknown as Record<number, Round>;
      }

      function roundOf(state: ValidatorState, round: number): Round {
        return (roundsOf(state)[round] ??= { proposals: {}, prevotes: {}, precommits: {} });
      }

      function votersIn({ proposals, prevotes, precommits }: Round): readonly NodeId[] {
        const proposers = Object.values(proposals).map((proposal) => (proposal as Signed<Proposal>).signer);
        return [...new Set([...proposers, ...Object.values(prevotes).flat(), ...Object.values(precommits).flat()])];
      }

      function powerOf(voters: readonly NodeId[], ctx: TendermintContext): number {
        return voters.reduce((sum, voter) => sum + ctx.power(voter), 0);
      }

      /** Strictly more than two thirds of the power. */
      function isQuorum(voters: readonly NodeId[] | undefined, ctx: TendermintContext): boolean {
        return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { NodeId, Precommit, Prevote, Proposal, Signed, Step, TendermintContext, TendermintMessage, Timeout, ValidatorState } from '#harness';

      /** What was heard in one round: votes by id, with nil under `nil`, each validator once. */
      interface Round {
        proposals: Record<string, Proposal>;
        prevotes: Record<string, NodeId[]>;
        precommits: Record<string, NodeId[]>;
      }

      type VoteKind = 'prevote' | 'precommit';

      const NIL = 'nil';

      /** A round lasts the longer the later it is. Buchman, Kwon & Milosevic 2018, §3.2: timeout(r) = initial + r · delta. */
      const timeoutMs = (round: number): number => 100 + round * 60;

      /**
       * The validator starts, or restarts with what is on its disk. After a restart, send again what it has signed at this
       * height, to everybody and to itself: its last message may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {
          keep(state, message, ctx);
          ctx.broadcast(message);
        }
        if (state.step === 'propose') startRound(state, state.round, ctx);
        advance(state, ctx);
      }

      /** Algorithm 1 has no handler for each kind of message. Store whatever arrives, and then try every rule. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      /** Lines 57 to 67. The timeout was started for one step, height and round, and this validator may have moved on since. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') startRound(state, round + 1, ctx);
        advance(state, ctx);
      }

      /** Lines 11 to 21. */
      function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
        const { height } = state;
        Object.assign(state, { round, step: 'propose' });
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
        // After a restart it may have proposed here before.
        if (`proposal ${round}` in state.signed) return;
        const { validRound } = state;
        const value = validRound >= 0 ? state.validValue : ctx.getValue();
        say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** Tries the rules until none applies any more. */
      function advance(state: ValidatorState, ctx: TendermintContext): void {
        const rules = [decide, skipRounds, prevoteProposal, setValid, precommitNil];
        while (rules.some((rule) => rule(state, ctx)));
        waitInStep(state, 'prevote', ctx);
        waitInStep(state, 'precommit', ctx);
      }

      /** Line 49: precommits of more than two thirds for one value in one round, whichever that is. */
      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        for (const { proposals, precommits } of Object.values(roundsOf(state))) {
          for (const [id, { value }] of Object.entries(proposals)) {
            if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;
            ctx.commit(value);
            Object.assign(state, { height: state.height + 1, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {}, signed: {}, own: {} });
            startRound(state, 0, ctx);
            void ctx.persist();
            return true;
          }
        }
        return false;
      }

      /** Line 55: more than one third are in a later round, so a correct one is. */
      function skipRounds(state: ValidatorState, ctx: TendermintContext): boolean {
        const later = Object.keys(roundsOf(state)).map(Number).filter((round) => round > state.round && 3 * powerOf(votersIn(roundOf(state, round)), ctx) > ctx.totalPower);
        if (later.length === 0) return false;
        startRound(state, Math.max(...later), ctx);
        return true;
      }

      /** Lines 22 and 28: the first proposal that may be voted on. */
      function prevoteProposal(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'propose') return false;
        const { round, lockedRound } = state;
        for (const [id, { value, validRound }] of Object.entries(roundOf(state, round).proposals)) {
          // A claim that it is valid must be seen to be true.
          if (validRound >= round || (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx))) continue;
          const isFree = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;
          const isGood = ctx.isValid(value) && (isFree || ctx.idOf(state.lockedValue) === id);
          vote(state, 'prevote', isGood ? id : null, ctx);
          return true;
        }
        return false;
      }

      /** Line 36: prevotes of more than two thirds for a value of this round. It is valid; and locked, if this validator is still to precommit. */
      function setValid(state: ValidatorState, ctx: TendermintContext): boolean {
        const { round, step } = state;
        if (step === 'propose' || state.validRound === round) return false;
        const { proposals, prevotes } = roundOf(state, round);
        const found = Object.entries(proposals).find(([id, { value }]) => isQuorum(prevotes[id], ctx) && ctx.isValid(value));
        if (!found) return false;
        const [id, { value }] = found;
        Object.assign(state, { validValue: value, validRound: round });
        if (step === 'prevote') {
          Object.assign(state, { lockedValue: value, lockedRound: round });
          vote(state, 'precommit', id, ctx);
        }
        return true;
      }

      /** Line 44. */
      function precommitNil(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)) return false;
        vote(state, 'precommit', null, ctx);
        return true;
      }

      /** Lines 34 and 47: with votes of more than two thirds, whatever for, a step need not last much longer. */
      function waitInStep(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
        const { height, round } = state;
        const key = `${step} ${round}`;
        if ((step === 'prevote' && state.step !== 'prevote') || key in state.own) return;
        const votes = roundOf(state, round)[`${step}s`];
        if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;
        state.own[key] = true;
        ctx.schedule({ step, height, round }, timeoutMs(round));
      }

      /** The one vote of this kind in this round. */
      function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): void {
        state.step = type satisfies Step;
        say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** Signs, writes all to disk, and only then sends. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const message = ctx.sign(content);
        state.signed[`${content.type} ${content.round}`] = message;
        keep(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function keep(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { type, height, round, signer } = message;
        if (height !== state.height) return;
        if (type === 'proposal') {
          if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;
          return;
        }
        const voters = (roundOf(state, round)[`${type}s`][message.id ?? NIL] ??= []);
        if (!voters.includes(signer)) voters.push(signer);
      }

      function roundsOf(state: ValidatorState): Record<number, Round> {
        return state.log as unknown as Record<number, Round>;
      }

      function roundOf(state: ValidatorState, round: number): Round {
        return (roundsOf(state)[round] ??= { proposals: {}, prevotes: {}, precommits: {} });
      }

      function votersIn({ proposals, prevotes, precommits }: Round): readonly NodeId[] {
        const proposers = Object.values(proposals).map((proposal) => (proposal as Signed<Proposal>).signer);
        return [...new Set([...proposers, ...Object.values(prevotes).flat(), ...Object.values(precommits).flat()])];
      }

      function powerOf(voters: readonly NodeId[], ctx: TendermintContext): number {
        return voters.reduce((sum, voter) => sum + ctx.power(voter), 0);
      }

      /** Strictly more than two thirds of the power. */
      function isQuorum(voters: readonly NodeId[] | undefined, ctx: TendermintContext): boolean {
        return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { NodeId, Precommit, Prevote, Proposal, Signed, Step, TendermintContext, TendermintMessage, Timeout, ValidatorState } from '#harness';

      /** What was heard in one round: votes by id, with nil under `nil`, each validator once. */
      interface Round {
        proposals: Record<string, Proposal>;
        prevotes: Record<string, NodeId[]>;
        precommits: Record<string, NodeId[]>;
      }

      type VoteKind = 'prevote' | 'precommit';

      const NIL = 'nil';

      /** A round lasts the longer the later it is. Buchman, Kwon & Milosevic 2018, §3.2: timeout(r) = initial + r · delta. */
      const timeoutMs = (round: number): number => 100 + round * 60;

      /**
       * The validator begins, or comes back with what is on its disk. Then what it has signed at this height is heard once more by
       * everybody, itself too: its last word may never have left.
       */
      export function onStart(state: ValidatorState, ctx: TendermintContext): void {
        for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {
          keep(state, message, ctx);
          ctx.broadcast(message);
        }
        if (state.step === 'propose') startRound(state, state.round, ctx);
        advance(state, ctx);
      }

      /** Algorithm 1 has no handler for each kind of message: whatever comes is kept, and then every rule is tried. */
      export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
        keep(state, message, ctx);
        advance(state, ctx);
      }

      /** Lines 57 to 67. A timeout is about one place, and by now this validator may be at another. */
      export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
        if (height !== state.height || round !== state.round) return;
        if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
        if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
        if (step === 'precommit') startRound(state, round + 1, ctx);
        advance(state, ctx);
      }

      /** Lines 11 to 21. */
      function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
        const { height } = state;
        Object.assign(state, { round, step: 'propose' });
        if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
        // After a restart it may have proposed here before.
        if (`proposal ${round}` in state.signed) return;
        const { validRound } = state;
        const value = validRound >= 0 ? state.validValue : ctx.getValue();
        say(state, { type: 'proposal', height, round, value, validRound }, ctx);
      }

      /** Tries the rules until none applies any more. */
      function advance(state: ValidatorState, ctx: TendermintContext): void {
        const rules = [decide, skipRounds, prevoteProposal, setValid, precommitNil];
        while (rules.some((rule) => rule(state, ctx)));
        waitInStep(state, 'prevote', ctx);
        waitInStep(state, 'precommit', ctx);
      }

      /** Line 49: precommits of more than two thirds for one value in one round, whichever that is. */
      function decide(state: ValidatorState, ctx: TendermintContext): boolean {
        for (const { proposals, precommits } of Object.values(roundsOf(state))) {
          for (const [id, { value }] of Object.entries(proposals)) {
            if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;
            ctx.commit(value);
            Object.assign(state, { height: state.height + 1, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1, log: {}, signed: {}, own: {} });
            startRound(state, 0, ctx);
            void ctx.persist();
            return true;
          }
        }
        return false;
      }

      /** Line 55: more than one third are in a later round, so a correct one is. */
      function skipRounds(state: ValidatorState, ctx: TendermintContext): boolean {
        const later = Object.keys(roundsOf(state)).map(Number).filter((round) => round > state.round && 3 * powerOf(votersIn(roundOf(state, round)), ctx) > ctx.totalPower);
        if (later.length === 0) return false;
        startRound(state, Math.max(...later), ctx);
        return true;
      }

      /** Lines 22 and 28: the first proposal that may be voted on. */
      function prevoteProposal(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'propose') return false;
        const { round, lockedRound } = state;
        for (const [id, { value, validRound }] of Object.entries(roundOf(state, round).proposals)) {
          // A claim that it is valid must be seen to be true.
          if (validRound >= round || (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx))) continue;
          const isFree = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;
          const isGood = ctx.isValid(value) && (isFree || ctx.idOf(state.lockedValue) === id);
          vote(state, 'prevote', isGood ? id : null, ctx);
          return true;
        }
        return false;
      }

      /** Line 36: prevotes of more than two thirds for a value of this round. It is valid; and locked, if this validator is still to precommit. */
      function setValid(state: ValidatorState, ctx: TendermintContext): boolean {
        const { round, step } = state;
        if (step === 'propose' || state.validRound === round) return false;
        const { proposals, prevotes } = roundOf(state, round);
        const found = Object.entries(proposals).find(([id, { value }]) => isQuorum(prevotes[id], ctx) && ctx.isValid(value));
        if (!found) return false;
        const [id, { value }] = found;
        Object.assign(state, { validValue: value, validRound: round });
        if (step === 'prevote') {
          Object.assign(state, { lockedValue: value, lockedRound: round });
          vote(state, 'precommit', id, ctx);
        }
        return true;
      }

      /** Line 44. */
      function precommitNil(state: ValidatorState, ctx: TendermintContext): boolean {
        if (state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)) return false;
        vote(state, 'precommit', null, ctx);
        return true;
      }

      /** Lines 34 and 47: with votes of more than two thirds, whatever for, a step need not last much longer. */
      function waitInStep(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
        const { height, round } = state;
        const key = `${step} ${round}`;
        if ((step === 'prevote' && state.step !== 'prevote') || key in state.own) return;
        const votes = roundOf(state, round)[`${step}s`];
        if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;
        state.own[key] = true;
        ctx.schedule({ step, height, round }, timeoutMs(round));
      }

      /** The one vote of this kind in this round. */
      function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): void {
        state.step = type satisfies Step;
        say(state, { type, height: state.height, round: state.round, id }, ctx);
      }

      /** Signs, writes all to disk, and only then sends. */
      function say(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
        const message = ctx.sign(content);
        state.signed[`${content.type} ${content.round}`] = message;
        keep(state, message, ctx);
        void ctx.persist();
        ctx.broadcast(message);
      }

      function keep(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
        const { type, height, round, signer } = message;
        if (height !== state.height) return;
        if (type === 'proposal') {
          if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;
          return;
        }
        const voters = (roundOf(state, round)[`${type}s`][message.id ?? NIL] ??= []);
        if (!voters.includes(signer)) voters.push(signer);
      }

      function roundsOf(state: ValidatorState): Record<number, Round> {
        return state.log as unknown as Record<number, Round>;
      }

      function roundOf(state: ValidatorState, round: number): Round {
        return (roundsOf(state)[round] ??= { proposals: {}, prevotes: {}, precommits: {} });
      }

      function votersIn({ proposals, prevotes, precommits }: Round): readonly NodeId[] {
        const proposers = Object.values(proposals).map((proposal) => (proposal as Signed<Proposal>).signer);
        return [...new Set([...proposers, ...Object.values(prevotes).flat(), ...Object.values(precommits).flat()])];
      }

      function powerOf(voters: readonly NodeId[], ctx: TendermintContext): number {
        return voters.reduce((sum, voter) => sum + ctx.power(voter), 0);
      }

      /** Strictly more than two thirds of the power. */
      function isQuorum(voters: readonly NodeId[] | undefined, ctx: TendermintContext): boolean {
        return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;
      }
