// Uses the paper's locking rule, and adds up voting power as votes arrive. It awaits each write before sending, so
// handlers overlap, and it counts its own vote only after that write. Skipping to a later round needs more than two
// thirds of the power. It ignores a 'prevote' or 'precommit' timeout unless it remembers starting it.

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

/**
 * The votes of one kind in one round: the power for each id, the signers and votes already counted, and the total
 * power.
 */
interface Tally {
  readonly power: Record<string, number>;
  readonly counted: Record<string, true>;
  total: number;
}

interface RoundLog {
  readonly proposals: Proposal[];
  readonly prevote: Tally;
  readonly precommit: Tally;
}

const NIL = '-';

export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  const signed = Object.values(state.signed) as Signed<TendermintMessage>[];
  for (const message of signed) store(state, message, ctx);
  for (const message of signed) ctx.broadcast(message);
  await (state.step === 'propose' ? startRound(state, state.round, ctx) : tryRules(state, ctx));
}

export async function onProposal(
  state: ValidatorState,
  message: Signed<Proposal>,
  ctx: TendermintContext,
): Promise<void> {
  store(state, message, ctx);
  await tryRules(state, ctx);
}

export async function onPrevote(
  state: ValidatorState,
  message: Signed<Prevote>,
  ctx: TendermintContext,
): Promise<void> {
  store(state, message, ctx);
  await tryRules(state, ctx);
}

export async function onPrecommit(
  state: ValidatorState,
  message: Signed<Precommit>,
  ctx: TendermintContext,
): Promise<void> {
  store(state, message, ctx);
  await tryRules(state, ctx);
}

export async function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): Promise<void> {
  if (timeout.height !== state.height || timeout.round !== state.round) return;
  if (timeout.step !== 'propose' && state.own[`${timeout.round} ${timeout.step}`] !== true) return;
  if (timeout.step === 'precommit') return startRound(state, timeout.round + 1, ctx);
  if (timeout.step === state.step) await vote(state, timeout.step === 'propose' ? 'prevote' : 'precommit', null, ctx);
}

async function startRound(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
  state.round = round;
  state.step = 'propose';
  const { height, validRound, validValue } = state;
  const isProposer = ctx.proposer(height, round) === ctx.id;
  if (!isProposer) ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));
  else if (!(`${round} proposal` in state.signed))
    await signAndBroadcast(
      state,
      { type: 'proposal', height, round, validRound, value: validRound === -1 ? ctx.getValue() : validValue },
      ctx,
    );
  await tryRules(state, ctx);
}

function timeoutMs(round: number): number {
  return Math.round(90 * 1.4 ** round);
}

/** Applies one rule. Each action calls this function again, so that it reads the state afresh after every `await`. */
async function tryRules(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  const decided = decidedValue(state, ctx);
  if (decided) return startNextHeight(state, decided.value, ctx);
  const ahead = laterRound(state, ctx);
  if (ahead !== undefined) return startRound(state, ahead, ctx);
  const current = roundLogOf(state, state.round);
  if (state.step === 'propose') {
    const proposal = current.proposals.find((candidate) => isJustified(state, candidate, ctx));
    if (!proposal) startVoteTimeouts(state, ctx);
    return proposal && vote(state, 'prevote', mayPrevote(state, proposal, ctx) ? ctx.idOf(proposal.value) : null, ctx);
  }
  const prevoted = current.proposals.find(
    ({ value }) => ctx.isValid(value) && isQuorum(current.prevote.power[ctx.idOf(value)], ctx),
  );
  if (prevoted) {
    state.validValue = prevoted.value;
    state.validRound = state.round;
  }
  if (state.step === 'prevote' && prevoted) {
    state.lockedValue = prevoted.value;
    state.lockedRound = state.round;
    return vote(state, 'precommit', ctx.idOf(prevoted.value), ctx);
  }
  if (state.step === 'prevote' && isQuorum(current.prevote.power[NIL], ctx)) return vote(state, 'precommit', null, ctx);
  await Promise.resolve();
  startVoteTimeouts(state, ctx);
}

function isJustified(state: ValidatorState, { value, validRound, round }: Proposal, ctx: TendermintContext): boolean {
  return (
    validRound === -1 ||
    (validRound < round && isQuorum(roundLogOf(state, validRound).prevote.power[ctx.idOf(value)], ctx))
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
  const roundLogs = Object.values(roundLogsOf(state));
  const proposals = roundLogs.flatMap((roundLog) => roundLog.proposals);
  return proposals.find(
    ({ value }) =>
      ctx.isValid(value) && roundLogs.some(({ precommit }) => isQuorum(precommit.power[ctx.idOf(value)], ctx)),
  );
}

async function startNextHeight(state: ValidatorState, value: Plain, ctx: TendermintContext): Promise<void> {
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
  const heightPersisted = ctx.persist();
  const { height } = state;
  await heightPersisted;
  // Another handler may have moved on during the write.
  if (state.height === height && state.round === 0 && state.step === 'propose') await startRound(state, 0, ctx);
}

function laterRound(state: ValidatorState, ctx: TendermintContext): number | undefined {
  const rounds = Object.keys(roundLogsOf(state)).map(Number);
  return rounds.find((round) => {
    const { prevote, precommit } = roundLogOf(state, round);
    return round > state.round && (isQuorum(prevote.total, ctx) || isQuorum(precommit.total, ctx));
  });
}

function startVoteTimeouts(state: ValidatorState, ctx: TendermintContext): void {
  const { height, round } = state;
  for (const step of ['prevote', 'precommit'] as const) {
    if (
      (step === 'prevote' && state.step !== step) ||
      !isQuorum(roundLogOf(state, round)[step].total, ctx) ||
      state.own[`${round} ${step}`] === true
    )
      continue;
    state.own[`${round} ${step}`] = true;
    ctx.schedule({ step, height, round }, timeoutMs(round));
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
  await signAndBroadcast(state, { type, height, round, id }, ctx);
  await tryRules(state, ctx);
}

async function signAndBroadcast(
  state: ValidatorState,
  content: TendermintMessage,
  ctx: TendermintContext,
): Promise<void> {
  const message = ctx.sign(content);
  state.signed[`${content.round} ${content.type}`] = message;
  await ctx.persist();
  ctx.broadcast(message);
  store(state, message, ctx);
}

function store(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
  if (message.height !== state.height) return;
  const roundLog = roundLogOf(state, message.round);
  if (message.type === 'proposal') {
    const isNew = !roundLog.proposals.some(({ value }) => ctx.idOf(value) === ctx.idOf(message.value));
    if (isNew && message.signer === ctx.proposer(message.height, message.round)) roundLog.proposals.push(message);
    return;
  }
  const tally = roundLog[message.type];
  const id = message.id ?? NIL;
  const { signer } = message;
  if (!(signer in tally.counted)) tally.total += ctx.power(signer);
  tally.counted[signer] = true;
  if (`${signer} ${id}` in tally.counted) return;
  tally.counted[`${signer} ${id}`] = true;
  tally.power[id] = (tally.power[id] ?? 0) + ctx.power(signer);
}

function roundLogsOf(state: ValidatorState): Record<number, RoundLog> {
  return (state.log['books'] ??= {}) as Record<number, RoundLog>;
}

function roundLogOf(state: ValidatorState, round: number): RoundLog {
  const tally = (): Tally => ({ power: {}, counted: {}, total: 0 });
  return (roundLogsOf(state)[round] ??= { proposals: [], prevote: tally(), precommit: tally() });
}

function isQuorum(power: number | undefined, ctx: TendermintContext): boolean {
  return (power ?? 0) * 3 > 2 * ctx.totalPower;
}
