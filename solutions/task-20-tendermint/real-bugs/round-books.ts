// Every round has a book of its proposals, its votes and the timeouts that were started.
// After each event, a list of rules runs over the books until none applies.
import type {
  NodeId,
  Proposal,
  Signed,
  Step,
  TendermintContext,
  TendermintMessage,
  TendermintVote,
  Timeout,
  ValidatorState,
} from '#harness';

type VoteType = TendermintVote['type'];

interface RoundBook {
  readonly round: number;
  readonly proposals: Signed<Proposal>[];
  readonly votes: Signed<TendermintVote>[];
  readonly timeouts: Step[];
}

const allBooks = (state: ValidatorState): RoundBook[] => Object.values(state.log) as RoundBook[];

function bookOf(state: ValidatorState, round: number): RoundBook {
  return ((state.log as Record<string, RoundBook>)[round] ??= { round, proposals: [], votes: [], timeouts: [] });
}

function record(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
  const book = bookOf(state, message.round);
  if ([...book.proposals, ...book.votes].some((known) => known.signature === message.signature)) return;
  if (message.type !== 'proposal') book.votes.push(message);
  else if (message.signer === ctx.proposer(message.height, message.round)) book.proposals.push(message);
}

function powerOf(messages: readonly { readonly signer: NodeId }[], ctx: TendermintContext): number {
  return [...new Set(messages.map(({ signer }) => signer))].reduce((sum, signer) => sum + ctx.power(signer), 0);
}

/** Without an `id`, any votes of this type count. */
function hasQuorum(book: RoundBook, type: VoteType, ctx: TendermintContext, id?: string | null): boolean {
  const votes = book.votes.filter((vote) => vote.type === type && (id === undefined || vote.id === id));
  return 3 * powerOf(votes, ctx) > 2 * ctx.totalPower;
}

function backedProposal(book: RoundBook, type: VoteType, ctx: TendermintContext): Proposal | undefined {
  return book.proposals.find(({ value }) => ctx.isValid(value) && hasQuorum(book, type, ctx, ctx.idOf(value)));
}

function publish(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
  const message = ctx.sign(content);
  state.signed[`${content.type}:${content.round}`] = message;
  record(state, message, ctx);
  void ctx.persist();
  ctx.broadcast(message);
}

function castVote(state: ValidatorState, type: VoteType, id: string | null, ctx: TendermintContext): void {
  state.step = type;
  publish(state, { type, height: state.height, round: state.round, id }, ctx);
}

function startTimeout(state: ValidatorState, step: Step, ctx: TendermintContext): void {
  const { timeouts, round } = bookOf(state, state.round);
  if (timeouts.includes(step)) return;
  timeouts.push(step);
  ctx.schedule({ step, height: state.height, round }, 100 + 80 * round);
}

function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
  state.round = round;
  state.step = 'propose';
  void ctx.persist();
  const { height, validRound } = state;
  if (ctx.peers.length === 0 && height > state.config.lastHeight) return;
  if (ctx.proposer(height, round) === ctx.id && state.signed[`proposal:${round}`] === undefined) {
    const value = validRound === -1 ? ctx.getValue() : state.validValue;
    publish(state, { type: 'proposal', height, round, value, validRound }, ctx);
  }
  startTimeout(state, 'propose', ctx);
}

function tryDecide(state: ValidatorState, ctx: TendermintContext): boolean {
  for (const book of allBooks(state)) {
    const proposal = backedProposal(book, 'precommit', ctx);
    if (proposal === undefined) continue;
    ctx.commit(proposal.value);
    state.height++;
    state.lockedValue = state.validValue = null;
    state.lockedRound = state.validRound = -1;
    state.log = {};
    state.signed = {};
    startRound(state, 0, ctx);
    return true;
  }
  return false;
}

function tryPrevote(state: ValidatorState, ctx: TendermintContext): boolean {
  if (state.step !== 'propose') return false;
  for (const { value, validRound } of bookOf(state, state.round).proposals) {
    const id = ctx.idOf(value);
    if (validRound >= state.round) continue;
    if (validRound !== -1 && !hasQuorum(bookOf(state, validRound), 'prevote', ctx, id)) continue;
    const lockAllows = state.lockedRound <= validRound || state.lockedValue === value;
    castVote(state, 'prevote', ctx.isValid(value) && lockAllows ? id : null, ctx);
    return true;
  }
  return false;
}

function tryLock(state: ValidatorState, ctx: TendermintContext): boolean {
  if (state.step === 'propose' || state.validRound === state.round) return false;
  const proposal = backedProposal(bookOf(state, state.round), 'prevote', ctx);
  if (proposal === undefined) return false;
  state.validValue = proposal.value;
  state.validRound = state.round;
  if (state.step === 'prevote') {
    state.lockedValue = proposal.value;
    state.lockedRound = state.round;
    castVote(state, 'precommit', ctx.idOf(proposal.value), ctx);
  }
  return true;
}

function tryPrecommitNil(state: ValidatorState, ctx: TendermintContext): boolean {
  if (state.step !== 'prevote' || !hasQuorum(bookOf(state, state.round), 'prevote', ctx, null)) return false;
  castVote(state, 'precommit', null, ctx);
  return true;
}

function trySkip(state: ValidatorState, ctx: TendermintContext): boolean {
  const provenRounds = allBooks(state)
    .filter((book) => book.round > state.round && 3 * powerOf([...book.proposals, ...book.votes], ctx) > ctx.totalPower)
    .map((book) => book.round);
  if (provenRounds.length === 0) return false;
  startRound(state, Math.max(...provenRounds), ctx);
  return true;
}

const RULES = [tryDecide, tryPrevote, tryLock, tryPrecommitNil, trySkip] as const;

function settle(state: ValidatorState, ctx: TendermintContext): void {
  while (RULES.some((rule) => rule(state, ctx))) continue;
  const book = bookOf(state, state.round);
  if (state.step === 'prevote' && hasQuorum(book, 'prevote', ctx)) startTimeout(state, 'prevote', ctx);
  if (hasQuorum(book, 'precommit', ctx)) startTimeout(state, 'precommit', ctx);
}

function receive(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
  record(state, message, ctx);
  settle(state, ctx);
}

export const onProposal = receive;
export const onPrevote = receive;
export const onPrecommit = receive;

export function onStart(state: ValidatorState, ctx: TendermintContext): void {
  for (const message of Object.values(state.signed) as Signed<TendermintMessage>[]) {
    record(state, message, ctx);
    ctx.broadcast(message);
  }
  if (state.step === 'propose') startRound(state, state.round, ctx);
  settle(state, ctx);
}

export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {
  if (height !== state.height || round !== state.round) return;
  if (step === 'precommit') startRound(state, round + 1, ctx);
  else if (step === state.step) castVote(state, step === 'propose' ? 'prevote' : 'precommit', null, ctx);
  settle(state, ctx);
}
