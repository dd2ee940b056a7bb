import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // Two apply loops run at once.
  {
    mistake: 'L7-TWO-DRAINS',
    edits: [
      {
        find: `  if (state.own['isDraining'] === true) return;
  state.own['isDraining'] = true;
`,
        replace: '',
      },
      { find: "  state.own['isDraining'] = false;\n", replace: '' },
    ],
  },
  {
    mistake: 'L7-TWO-DRAINS',
    design: 'async-iterator',
    edits: [
      {
        find: "  if (state.own['consumer'] === 'running') return;\n  state.own['consumer'] = 'running';\n",
        replace: '',
      },
      { find: "  state.own['consumer'] = 'idle';\n", replace: '' },
    ],
  },
  {
    mistake: 'L7-TWO-DRAINS',
    edits: [
      {
        find: `  state.own['isDraining'] = true;
  void applyLoop(state, ctx);`,
        replace: '  void applyLoop(state, ctx);',
      },
      {
        find: `    const result = await executeOnce(state, index, entry.command, ctx);
`,
        replace: `    const result = await executeOnce(state, index, entry.command, ctx);
    state.own['isDraining'] = true;
`,
      },
    ],
  },
  {
    mistake: 'L7-TWO-DRAINS',
    design: 'bounded-queue',
    edits: [
      { find: '  if (!channelOf(state).isOpen) void consume(state, ctx);', replace: '  void consume(state, ctx);' },
    ],
  },
  { mistake: 'L7-TWO-DRAINS', edits: [{ find: "state.own['isDraining'] = true;", replace: '' }] },
  {
    mistake: 'L7-TWO-DRAINS',
    edits: [
      {
        find: 'void applyLoop(state, ctx);',
        replace: "void applyLoop(state, ctx);\n  state.own['isDraining'] = false;",
      },
    ],
  },

  // Raft waits for the state machine.
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    edits: [
      {
        find: `export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {`,
        replace: `export async function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): Promise<void> {`,
      },
      { find: '  void applyLoop(state, ctx);', replace: '  await applyLoop(state, ctx);' },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    design: 'async-iterator',
    edits: [
      {
        find: `export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
  if (state.own['consumer'] === 'running') return;
  state.own['consumer'] = 'running';
  void consume(state, ctx);`,
        replace: `export async function onCommitAdvanced(state: RaftState, ctx: RaftContext): Promise<void> {
  if (state.own['consumer'] !== 'running') {
    state.own['consumer'] = 'running';
    void consume(state, ctx);
  }
  while (state.lastApplied < state.commitIndex) await ctx.after(1);`,
      },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    design: 'callback-push',
    edits: [
      {
        find: 'export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {',
        replace:
          'export async function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): Promise<void> {',
      },
      { find: 'void ctx.runExclusive(', replace: 'await ctx.runExclusive(' },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    design: 'at-once',
    edits: [
      {
        find: '    ctx.apply(index, entry, result);\n',
        replace: '    void ctx.persist();\n    ctx.apply(index, entry, result);\n',
      },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    second: true,
    edits: [
      {
        find: `export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {`,
        replace: `export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): Promise<void> {`,
      },
      {
        find: `  if (state.own['isDraining'] === true) return;
  state.own['isDraining'] = true;
  void applyLoop(state, ctx);`,
        replace: `  return ctx.runExclusive(() => applyLoop(state, ctx));`,
      },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    design: 'bounded-queue',
    second: true,
    edits: [
      {
        find: '  fillQueue(state, ctx);\n  if (!',
        replace:
          '  while (channelOf(state).queue.length >= QUEUE_CAPACITY) await ctx.after(25);\n  fillQueue(state, ctx);\n  if (!',
      },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    design: 'polled-queue',
    second: true,
    edits: [
      {
        find: '  state.lastApplied = index;\n  ctx.apply',
        replace: '  state.lastApplied = index;\n  void ctx.persist();\n  ctx.apply',
      },
    ],
  },
  {
    mistake: 'L7-BLOCKS-CONSENSUS',
    second: true,
    edits: [
      {
        find: "  state.own['isDraining'] = true;\n",
        replace: "  state.own['isDraining'] = true;\n  ctx.cancelTimer('heartbeat');\n",
      },
      {
        find: "  state.own['isDraining'] = false;\n",
        replace: "  state.own['isDraining'] = false;\n  if (state.role === 'leader') ctx.setTimer('heartbeat', 50);\n",
      },
    ],
    // The bug deposes the leader, which then reaches step 2's stub.
    checkpointEdits: [],
  },

  // Sessions exist only on some servers, or get lost.
  {
    mistake: 'L7-DEDUP-LOCAL',
    edits: [
      {
        find: '    updateSession(state, entry.command, result);\n',
        replace: "    if (state.role === 'leader') updateSession(state, entry.command, result);\n",
      },
    ],
  },
  {
    mistake: 'L7-DEDUP-LOCAL',
    edits: [
      { find: '    updateSession(state, entry.command, result);\n', replace: '' },
      {
        find: '  if (waiters.length === 0) return;\n',
        replace: '  if (waiters.length === 0) return;\n  updateSession(state, entry.command, result);\n',
      },
    ],
  },
  {
    mistake: 'L7-DEDUP-LOCAL',
    edits: [
      {
        find: '(state.sessions[sessionKey(clientId)] as Session | undefined)',
        replace: '(state.own[sessionKey(clientId)] as Session | undefined)',
      },
      { find: 'state.sessions[sessionKey(clientId)] = {', replace: 'state.own[sessionKey(clientId)] = {' },
    ],
  },
  {
    mistake: 'L7-DEDUP-LOCAL',
    design: 'polled-queue',
    edits: [
      { find: "(state.sessions['table'] as Table | undefined)", replace: "(state.own['table'] as Table | undefined)" },
      { find: "  state.sessions['table'] = [", replace: "  state.own['table'] = [" },
    ],
  },
  {
    mistake: 'L7-DEDUP-LOCAL',
    design: 'at-once',
    edits: [
      {
        find: '    if (seq !== undefined) state.sessions[`#${clientId}`] = { seq, result } satisfies Session;\n',
        replace:
          '    if (seq !== undefined && state.waiting.some((waiter) => waiter.index === index)) state.sessions[`#${clientId}`] = { seq, result } satisfies Session;\n',
      },
    ],
  },

  // Duplicates are detected only before they are appended, or never.
  {
    mistake: 'L7-DEDUP-AT-PROPOSE',
    edits: [
      {
        find: `  const { seq } = command;
  const session = sessionOf(state, command);
  if (session === undefined || seq === undefined || seq > session.seq) return ctx.execute(state.machine, { index, command });
  await ctx.execute(state.machine, { index, command: { op: 'noop' } });
  return seq === session.seq ? session.result : { ok: false, error: 'a later request of this client was executed already' };
`,
        replace: '  return ctx.execute(state.machine, { index, command });\n',
      },
      {
        find: 'const sessionKey =',
        replace: `export function onRequest(state: RaftState, { command }: { readonly command: Command }): ApplyResult | undefined {
  const session = sessionOf(state, command);
  return session !== undefined && session.seq === command.seq ? session.result : undefined;
}

const sessionKey =`,
      },
    ],
  },
  {
    mistake: 'L7-DEDUP-AT-PROPOSE',
    design: 'callback-push',
    edits: [
      {
        find: '  const saved = savedResult(state, entry.command);\n',
        replace: '  const saved = undefined;\n',
      },
    ],
  },
  {
    mistake: 'L7-DEDUP-AT-PROPOSE',
    design: 'at-once',
    edits: [
      {
        find: 'if (seq === undefined || session === undefined || seq > session.seq) {',
        replace: 'if (seq === undefined || session === undefined || seq > 0) {',
      },
      {
        find: 'export function onSteppedDown',
        replace: `export function onRequest(state: RaftState, { command }: { readonly command: Command }): ApplyResult | undefined {
  const { clientId = '', seq } = command;
  const session = state.sessions[\`#\${clientId}\`] as Session | undefined;
  return session && session.seq === seq ? session.result : undefined;
}

export function onSteppedDown`,
      },
    ],
  },
  {
    mistake: 'L7-DEDUP-AT-PROPOSE',
    edits: [
      {
        find: '  if (session === undefined || seq === undefined || seq > session.seq) return ctx',
        replace: "  if (session === undefined || seq === undefined || state.own['asked'] !== true) return ctx",
      },
    ],
  },

  // lastApplied runs ahead.
  {
    mistake: 'L7-ADVANCE-EARLY',
    puzzle: {
      name: 'hasty-mark',
      wrong: 'A server advances lastApplied before the state machine has finished applying the entry.',
      goal: "Make a server's lastApplied point to an entry that is not applied yet.",
      breaks: 'APPLY-ORDER',
      fix: 'Advance lastApplied only after the state machine has finished.',
      level: 2,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: `    const result = await executeOnce(state, index, entry.command, ctx);
    if (state.lastApplied + 1 !== index) continue;
    state.lastApplied = index;
`,
        replace: `    state.lastApplied = index;
    const result = await executeOnce(state, index, entry.command, ctx);
`,
      },
    ],
    checkpointEdits: [
      { find: 'state.lastApplied = index;', replace: '' },
      { find: 'const result =', replace: 'state.lastApplied = index;\n    const result =' },
      { find: 'state.lastApplied + 1 !== index', replace: 'state.lastApplied !== index' },
    ],
  },
  {
    mistake: 'L7-ADVANCE-EARLY',
    design: 'polled-queue',
    edits: [
      {
        find: `  for (const [i, entry] of newEntries.entries()) queue.push({ index: from + i, entry });
`,
        replace: `  for (const [i, entry] of newEntries.entries()) queue.push({ index: from + i, entry });
  state.lastApplied = queue.at(-1)?.index ?? state.lastApplied;
`,
      },
      { find: 'if (item.index === state.lastApplied + 1) apply(', replace: 'apply(' },
      { find: '  state.lastApplied = index;\n', replace: '' },
    ],
  },
  {
    mistake: 'L7-ADVANCE-EARLY',
    design: 'callback-push',
    edits: [
      { find: '  if (index !== state.lastApplied + 1) return;\n', replace: '' },
      { find: '  if (state.lastApplied !== index - 1) return;\n', replace: '' },
      { find: '  state.lastApplied++;\n', replace: '' },
      {
        find: '  for (let index = pushed + 1;',
        replace: '  state.lastApplied = state.commitIndex;\n  for (let index = pushed + 1;',
      },
    ],
  },
  {
    mistake: 'L7-ADVANCE-EARLY',
    design: 'bounded-queue',
    edits: [
      { find: '  if (index <= state.lastApplied) return;\n', replace: '' },
      { find: '  if (state.lastApplied !== index - 1) return;\n', replace: '' },
      { find: '  state.lastApplied = index;\n', replace: '' },
      {
        find: '    queue.push({ index, entry });\n',
        replace: '    queue.push({ index, entry });\n    state.lastApplied = index;\n',
      },
    ],
  },
  {
    mistake: 'L7-ADVANCE-EARLY',
    edits: [
      {
        find: 'const index = state.lastApplied + 1;',
        replace: 'const index = state.lastApplied + 1;\n    state.lastApplied += 1;',
      },
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: 'if (state.lastApplied > index) continue;' },
      { find: 'state.lastApplied = index;', replace: '' },
    ],
  },
  {
    mistake: 'L7-ADVANCE-EARLY',
    edits: [
      { find: 'const index = state.lastApplied + 1;', replace: 'const index = ++state.lastApplied;' },
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: '' },
      { find: 'state.lastApplied = index;', replace: '' },
    ],
  },

  // A waiter gets the wrong reply, or none.
  {
    mistake: 'L7-WAITER-INDEX',
    design: 'callback-push',
    edits: [
      {
        find: "ctx.reply(waiter.term === term ? result : { ok: false, error: 'unknown' }, waiter.request);",
        replace: 'ctx.reply(result, waiter.request);',
      },
      { find: '  state.waiting = [];\n', replace: '' },
      {
        find: "  waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));\n",
        replace: '  void [waiting, ctx];\n',
      },
      { find: '{ term }: LogEntry', replace: '_entry: LogEntry' },
    ],
  },
  {
    mistake: 'L7-WAITER-INDEX',
    design: 'at-once',
    edits: [
      {
        find: "  for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);\n",
        replace:
          "  if (state.leaderId !== null) for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);\n",
      },
    ],
  },
  {
    mistake: 'L7-WAITER-INDEX',
    edits: [
      { find: 'term === entry.term ?', replace: 'true ?' },
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = [];",
        replace: '',
      },
    ],
  },

  { mistake: 'L7-FLAG-STUCK', edits: [{ find: "state.own['isDraining'] = false;", replace: '' }] },

  {
    mistake: 'L7-NEVER-STARTS',
    edits: [{ find: "state.own['isDraining'] === true", replace: "state.own['isDraining'] !== false" }],
  },

  {
    mistake: 'L7-STOPS-AT-SNAPSHOT',
    edits: [
      {
        find: 'if (state.lastApplied + 1 !== index) continue;',
        replace: 'if (state.lastApplied + 1 !== index) return;',
      },
    ],
  },
  {
    mistake: 'L7-STOPS-AT-SNAPSHOT',
    edits: [
      {
        find: 'if (state.lastApplied + 1 !== index) continue;',
        replace: 'if (state.lastApplied + 1 !== index) break;',
      },
    ],
  },

  {
    mistake: 'L7-BOUND-ONCE',
    edits: [
      {
        find: "  if (state.own['isDraining'] === true) return;",
        replace:
          "  const hasMoved = state.own['seen'] !== state.commitIndex;\n  state.own['seen'] = state.commitIndex;\n  if (!hasMoved || state.own['isDraining'] === true) return;",
      },
      {
        find: '  while (state.lastApplied < state.commitIndex) {',
        replace: '  const last = state.commitIndex;\n  while (state.lastApplied < last) {',
      },
    ],
  },
  {
    mistake: 'L7-BOUND-ONCE',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'const { commitIndex } = state;\n  while (state.lastApplied < commitIndex) {',
      },
    ],
  },

  {
    mistake: 'L7-STOPS-AFTER-BATCH',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'for (let i = 0; i < 32 && state.lastApplied < state.commitIndex; i++) {',
      },
    ],
  },
  {
    mistake: 'L7-STOPS-AFTER-BATCH',
    design: 'bounded-queue',
    edits: [{ find: 'channel.queue.shift(); fillQueue(state, ctx);', replace: 'channel.queue.shift();' }],
  },
  {
    mistake: 'L7-STOPS-AFTER-BATCH',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace: 'ctx.apply(index, entry, result);\n    if (index < state.commitIndex) break;',
      },
    ],
  },

  { mistake: 'L7-NOT-AWAITED', edits: [{ find: 'const result = await', replace: 'const result: any =' }] },

  {
    mistake: 'L7-ALL-AT-ONCE',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace:
          'const first = state.lastApplied + 1;\n  ctx.log.entriesFrom(state, first).slice(0, state.commitIndex - first + 1).forEach(async (entry, i) => {',
      },
      { find: 'const index = state.lastApplied + 1;', replace: 'const index = first + i;' },
      { find: 'const entry = ctx.log.entriesFrom(state, index)[0];', replace: '' },
      { find: 'if (!entry) break;', replace: '' },
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: 'if (state.lastApplied >= index) return;' },
      { find: "}\n  state.own['isDraining'] = false;", replace: "});\n  state.own['isDraining'] = false;" },
    ],
  },
  {
    mistake: 'L7-ALL-AT-ONCE',
    design: 'callback-push',
    edits: [
      {
        find: 'void ctx.runExclusive(() => onCommitted(state, index, ctx));',
        replace: 'void onCommitted(state, index, ctx);',
      },
      { find: '  if (index !== state.lastApplied + 1) return;\n', replace: '' },
    ],
  },
  {
    mistake: 'L7-ALL-AT-ONCE',
    design: 'polled-queue',
    edits: [
      {
        find: 'for (const item of queue.splice(0, BATCH_SIZE)) if (item.index === state.lastApplied + 1) apply(state, item, ctx, parts);',
        replace: 'for (const item of queue.splice(0, BATCH_SIZE)) void applyLater(state, item, ctx, parts);',
      },
      {
        find: 'function apply(',
        replace: `async function applyLater(state: RaftState, item: Item, ctx: RaftContext, parts: WholeParts): Promise<void> {
  await ctx.work();
  apply(state, item, ctx, parts);
}

function apply(`,
      },
    ],
  },

  {
    mistake: 'L7-STOPS-SHORT',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'while (state.lastApplied + 1 < state.commitIndex) {',
      },
    ],
  },

  {
    mistake: 'L7-BEYOND-COMMIT',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'while (state.lastApplied <= state.commitIndex) {',
      },
    ],
  },
  {
    mistake: 'L7-BEYOND-COMMIT',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'while (state.lastApplied < ctx.log.lastIndex(state)) {',
      },
    ],
  },

  { mistake: 'L7-WRONG-ENTRY', edits: [{ find: 'ctx.log.entriesFrom(state, index)[0]', replace: 'state.log[index]' }] },
  {
    mistake: 'L7-WRONG-ENTRY',
    edits: [
      { find: 'ctx.log.entriesFrom(state, index)[0]', replace: 'ctx.log.entriesFrom(state, state.lastApplied)[0]' },
    ],
  },

  {
    mistake: 'L7-READS-AHEAD',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace:
          'const first = state.lastApplied + 1;\nconst queue = [...ctx.log.entriesFrom(state, first)];\nwhile (state.lastApplied < state.commitIndex) {',
      },
      {
        find: 'const entry = ctx.log.entriesFrom(state, index)[0];',
        replace: 'const entry = queue[index - first] ?? ctx.log.entriesFrom(state, index)[0];',
      },
    ],
  },

  { mistake: 'L7-NOT-REPORTED', edits: [{ find: 'ctx.apply(index, entry, result);', replace: '' }] },

  { mistake: 'L7-NOT-RAISED', edits: [{ find: 'state.lastApplied = index;', replace: '' }] },

  {
    mistake: 'L7-LEADER-ONLY',
    edits: [
      {
        find: "if (state.own['isDraining'] === true) return;",
        replace: "if (state.role !== 'leader' || state.own['isDraining'] === true) return;",
      },
    ],
  },

  {
    mistake: 'L7-RESULT-CHANGED',
    edits: [
      { find: 'ctx.apply(index, entry, result);', replace: 'ctx.apply(index, entry, { ok: true, value: result });' },
    ],
  },
  {
    mistake: 'L7-RESULT-CHANGED',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace: 'ctx.apply(index, entry, (result.ok ? result.value : result.error) as never);',
      },
    ],
  },

  {
    mistake: 'L7-OLD-MACHINE',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'const { machine } = state;\n  while (state.lastApplied < state.commitIndex) {',
      },
      {
        find: 'executeOnce(state, index, entry.command, ctx)',
        replace: 'executeOnce({ ...state, machine }, index, entry.command, ctx)',
      },
    ],
    checkpointEdits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'const { machine } = state;\n  while (state.lastApplied < state.commitIndex) {',
      },
      { find: 'ctx.execute(state.machine,', replace: 'ctx.execute(machine,' },
    ],
  },

  {
    mistake: 'L7-WAITER-TERM',
    edits: [
      {
        find: "ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);",
        replace: 'ctx.reply(result, request, term);',
      },
    ],
  },
  {
    mistake: 'L7-WAITER-TERM',
    design: 'async-iterator',
    edits: [
      { find: 'if (waiter.index === index && waiter.term === term) ctx', replace: 'if (waiter.index === index) ctx' },
      {
        find: "  for (const waiter of state.waiting) if (waiter.index === index && waiter.term !== term) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);\n",
        replace: '',
      },
    ],
  },
  {
    mistake: 'L7-WAITER-TERM',
    design: 'polled-queue',
    edits: [
      {
        find: "ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);",
        replace: 'ctx.reply(result, waiter.request);',
      },
    ],
  },
  { mistake: 'L7-WAITER-TERM', edits: [{ find: 'term === entry.term ?', replace: 'term <= entry.term ?' }] },
  { mistake: 'L7-WAITER-TERM', edits: [{ find: 'term === entry.term ?', replace: 'term >= entry.term ?' }] },

  {
    mistake: 'L7-STEP-DOWN-SILENT',
    edits: [
      {
        find: `  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = [];
`,
        replace: '  void [state, ctx];\n',
      },
    ],
  },
  {
    mistake: 'L7-STEP-DOWN-SILENT',
    design: 'bounded-queue',
    edits: [
      {
        find: "  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n",
        replace: '  void ctx;\n',
      },
    ],
  },
  {
    mistake: 'L7-STEP-DOWN-SILENT',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: '',
      },
    ],
  },

  {
    mistake: 'L7-COMMITTED-WAITERS',
    edits: [
      {
        find: "  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = [];",
        replace:
          "  for (const { index, request } of state.waiting) if (index > state.commitIndex) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = state.waiting.filter(({ index }) => index <= state.commitIndex);",
      },
    ],
  },
  {
    mistake: 'L7-COMMITTED-WAITERS',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace:
          "for (const { index, request } of state.waiting) if (index > state.commitIndex) ctx.reply({ ok: false, error: 'unknown' }, request);",
      },
    ],
  },

  {
    mistake: 'L7-WAITER-KEPT',
    edits: [{ find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);', replace: '' }],
  },
  {
    mistake: 'L7-WAITER-KEPT',
    edits: [{ find: 'waiter.index !== index', replace: 'waiter.index !== index || waiter.term !== entry.term' }],
  },

  { mistake: 'L7-STEP-DOWN-KEEPS', edits: [{ find: 'state.waiting = [];', replace: '' }] },

  {
    mistake: 'L7-STEP-DOWN-SKIPS',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = [];",
        replace:
          "state.waiting.forEach(({ request }, i) => {\n    ctx.reply({ ok: false, error: 'unknown' }, request);\n    state.waiting.splice(i, 1);\n  });",
      },
    ],
  },

  {
    mistake: 'L7-STEP-DOWN-ERROR',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'not-leader' }, request);",
      },
    ],
  },

  {
    mistake: 'L7-WAITERS-READ-EARLY',
    edits: [
      { find: '  const waiters = state.waiting.filter((waiter) => waiter.index === index);\n', replace: '' },
      {
        find: '    const result = await executeOnce(state, index, entry.command, ctx);\n',
        replace:
          '    const waiters = state.waiting.filter((waiter) => waiter.index === index);\n    const result = await executeOnce(state, index, entry.command, ctx);\n',
      },
      {
        find: '    replyToWaiters(state, index, entry, result, ctx);',
        replace: '    replyToWaiters(state, waiters, entry, result, ctx);',
      },
      {
        find: 'function replyToWaiters(state: RaftState, index: Index, entry',
        replace: "function replyToWaiters(state: RaftState, waiters: RaftState['waiting'], entry",
      },
      { find: '(waiter) => waiter.index !== index', replace: '(waiter) => waiter.index !== waiters[0]?.index' },
    ],
  },
  {
    mistake: 'L7-WAITERS-READ-EARLY',
    design: 'async-iterator',
    edits: [
      {
        find: '  const saved = savedResult(state, command);\n',
        replace: '  const saved = savedResult(state, command);\n  const waiting = [...state.waiting];\n',
      },
      {
        find: 'for (const waiter of state.waiting) if (waiter.index === index && waiter.term === term)',
        replace: 'for (const waiter of waiting) if (waiter.index === index && waiter.term === term)',
      },
    ],
  },
  {
    mistake: 'L7-WAITERS-READ-EARLY',
    edits: [
      { find: 'if (!entry) break;', replace: 'if (!entry) break;\n    const { waiting } = state;' },
      {
        find: 'replyToWaiters(state, index, entry, result, ctx);',
        replace: 'state.waiting = waiting;\n    replyToWaiters(state, index, entry, result, ctx);',
      },
    ],
  },

  {
    mistake: 'L7-STEP-DOWN-STOPS',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex)',
        replace: 'const { role } = state; while (state.lastApplied < state.commitIndex && state.role === role)',
      },
    ],
  },
  {
    mistake: 'L7-STEP-DOWN-STOPS',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: "while (state.lastApplied < state.commitIndex && !state.own['isStopped']) {",
      },
      { find: 'state.waiting = [];', replace: "state.waiting = [];\n  state.own['isStopped'] = true;" },
    ],
  },

  {
    mistake: 'L7-STEP-DOWN-SECOND-LOOP',
    edits: [{ find: 'state.waiting = [];', replace: "state.waiting = []; state.own['isDraining'] = false;" }],
  },

  {
    mistake: 'L7-NO-WAITER-STOPS',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace:
          'ctx.apply(index, entry, result);\n    if (!state.waiting.some((waiter) => waiter.index === index)) return;',
      },
    ],
  },
  {
    mistake: 'L7-NO-WAITER-STOPS',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace:
          'ctx.apply(index, entry, result);\n    if (!state.waiting.some((waiter) => waiter.index === index)) break;',
      },
    ],
  },

  {
    mistake: 'L7-FIRST-WAITER',
    edits: [{ find: 'of waiters', replace: 'of waiters.slice(0, 1)' }],
  },
  {
    mistake: 'L7-FIRST-WAITER',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.splice(state.waiting.indexOf(waiters[0]!), 1);',
      },
      { find: 'of waiters', replace: 'of waiters.slice(0, 1)' },
    ],
  },

  {
    mistake: 'L7-WAITERS-IN-ORDER',
    edits: [
      {
        find: 'const waiters = state.waiting.filter((waiter) => waiter.index === index);',
        replace:
          'const waiters = [];\n  while (state.waiting[0]?.index === index) waiters.push(state.waiting.shift()!);',
      },
      { find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);', replace: '' },
    ],
  },

  {
    mistake: 'L7-WAITERS-DROPPED',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting = state.waiting.filter((waiter) => waiter.index === index);',
      },
    ],
  },
  {
    mistake: 'L7-WAITERS-DROPPED',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.length = 0;',
      },
    ],
  },
  {
    mistake: 'L7-WAITERS-DROPPED',
    edits: [{ find: 'waiter.index !== index', replace: 'waiter.index !== index && waiter.term !== entry.term' }],
  },

  {
    mistake: 'L7-FAILURE-UNKNOWN',
    edits: [{ find: 'term === entry.term ?', replace: 'term === entry.term && result.ok ?' }],
  },

  {
    mistake: 'L7-REPLACED-DROPPED',
    edits: [
      {
        find: "ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);",
        replace: 'if (term === entry.term) ctx.reply(result, request);',
      },
    ],
  },

  {
    mistake: 'L7-NO-NOOP',
    edits: [{ find: "await ctx.execute(state.machine, { index, command: { op: 'noop' } });", replace: '' }],
  },
  {
    mistake: 'L7-NO-NOOP',
    edits: [
      {
        find: "await ctx.execute(state.machine, { index, command: { op: 'noop' } });",
        replace: "if (seq === session.seq) await ctx.execute(state.machine, { index, command: { op: 'noop' } });",
      },
    ],
  },

  {
    mistake: 'L7-REPORTS-NOOP',
    edits: [
      {
        find: 'updateSession(state, entry.command, result);',
        replace:
          'const isDuplicate = (entry.command.seq ?? 0) <= (sessionOf(state, entry.command)?.seq ?? -1); updateSession(state, entry.command, result);',
      },
      {
        find: 'ctx.apply(index, entry, result);',
        replace: "ctx.apply(index, isDuplicate ? { ...entry, command: { op: 'noop' } } : entry, result);",
      },
    ],
  },

  {
    mistake: 'L7-OLDER-EXECUTED',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace: 'session === undefined || seq === undefined || seq !== session.seq',
      },
    ],
  },
  {
    mistake: 'L7-OLDER-EXECUTED',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace: 'session === undefined || seq === undefined || seq !== session.seq',
      },
      { find: 'if (session === undefined || seq > session.seq)', replace: 'if (seq !== session?.seq)' },
    ],
  },
  {
    mistake: 'L7-OLDER-EXECUTED',
    edits: [
      {
        find: 'seq > session.seq) return ctx.execute',
        replace: 'seq > session.seq || isGap(state, command)) return ctx.execute',
      },
      {
        find: 'function sessionOf(',
        replace:
          'function isGap(state: RaftState, { clientId, seq = 0 }: Command): boolean {\n  const seqs = state.log.slice(0, state.lastApplied).flatMap(({ command }) => (command.clientId === clientId ? [command.seq ?? 0] : []));\n  return seq > (seqs[0] ?? seq) && !seqs.includes(seq);\n}\n\nfunction sessionOf(',
      },
    ],
  },

  {
    mistake: 'L7-SEQ-LOWERED',
    edits: [{ find: 'if (session === undefined || seq > session.seq)', replace: 'if (seq !== session?.seq)' }],
  },

  {
    mistake: 'L7-EQUAL-EXECUTED',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace: 'session === undefined || seq === undefined || seq >= session.seq',
      },
    ],
  },

  {
    mistake: 'L7-NOOP-RESULT',
    edits: [
      {
        find: "await ctx.execute(state.machine, { index, command: { op: 'noop' } });",
        replace: "const skipped = await ctx.execute(state.machine, { index, command: { op: 'noop' } });",
      },
      { find: '? session.result', replace: '? skipped' },
    ],
  },

  { mistake: 'L7-RETRY-REFUSED', edits: [{ find: 'return seq === session.seq', replace: 'return seq > session.seq' }] },

  {
    mistake: 'L7-RESULT-OVERWRITTEN',
    edits: [
      {
        find: "await ctx.execute(state.machine, { index, command: { op: 'noop' } });",
        replace:
          "const skipped = await ctx.execute(state.machine, { index, command: { op: 'noop' } });\n  const saved = session.result;\n  if (seq === session.seq) Object.assign(session, { result: skipped });",
      },
      { find: '? session.result', replace: '? saved' },
    ],
  },

  {
    mistake: 'L7-SESSIONS-WIPED',
    design: 'callback-push',
    edits: [{ find: '  state.waiting = [];\n', replace: '  state.waiting = [];\n  state.sessions = {};\n' }],
  },
  {
    mistake: 'L7-SESSIONS-WIPED',
    edits: [{ find: 'state.waiting = [];', replace: 'state.waiting = [];\n  state.sessions = {};' }],
  },

  {
    mistake: 'L7-WRITES-ONLY',
    edits: [
      {
        find: 'seq === undefined || seq > session.seq',
        replace: "seq === undefined || seq > session.seq || command.op === 'get'",
      },
    ],
  },
  {
    mistake: 'L7-WRITES-ONLY',
    edits: [
      {
        find: '  if (clientId === undefined || seq === undefined) return;',
        replace: "  if (clientId === undefined || seq === undefined || command.op === 'noop') return;",
      },
    ],
  },
  {
    mistake: 'L7-WRITES-ONLY',
    edits: [
      {
        find: 'updateSession(state, entry.command, result);',
        replace: "if (entry.command.op !== 'get') updateSession(state, entry.command, result);",
      },
    ],
  },

  {
    mistake: 'L7-SESSION-EVICTED',
    edits: [
      {
        find: '  const session = sessionOf(state, command);\n  if (session === undefined || seq > session.seq) state',
        replace:
          '  for (const key of Object.keys(state.sessions).slice(0, -32)) delete state.sessions[key];\n  const session = sessionOf(state, command);\n  if (session === undefined || seq > session.seq) state',
      },
    ],
  },
  {
    mistake: 'L7-SESSION-EVICTED',
    edits: [
      {
        find: 'updateSession(state, entry.command, result);',
        replace:
          'const isRetry = entry.command.seq !== undefined && entry.command.seq === sessionOf(state, entry.command)?.seq;\n    updateSession(state, entry.command, result);\n    if (isRetry) delete state.sessions[sessionKey(String(entry.command.clientId))];',
      },
    ],
  },

  {
    mistake: 'L7-OLD-SESSIONS',
    edits: [
      {
        find: '  while (state.lastApplied < state.commitIndex) {',
        replace: '  const { sessions } = state;\n  while (state.lastApplied < state.commitIndex) {',
      },
      { find: 'await executeOnce(state, index,', replace: 'await executeOnce({ ...state, sessions }, index,' },
    ],
  },

  {
    mistake: 'L7-SAVES-COVERED',
    edits: [
      {
        find: '    if (state.lastApplied + 1 !== index)',
        replace:
          '    if (isNew) state.sessions[sessionKey(String(entry.command.clientId))] = { seq: entry.command.seq, result };\n    if (state.lastApplied + 1 !== index)',
      },
      {
        find: '    const result = await executeOnce(',
        replace:
          '    const isNew = (entry.command.seq ?? -1) > (sessionOf(state, entry.command)?.seq ?? -1);\n    const result = await executeOnce(',
      },
    ],
  },

  { mistake: 'L7-SHARED-SESSION', edits: [{ find: '`client ${clientId}`', replace: "'client'" }] },

  {
    mistake: 'L7-NO-GAPS',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace: 'session === undefined || seq === undefined || seq === session.seq + 1',
      },
    ],
  },

  {
    mistake: 'L7-FIRST-ZERO',
    edits: [
      {
        find: 'const session = sessionOf(state, command);\n  if (session === undefined || seq === undefined',
        replace:
          'const session = sessionOf(state, command) ?? { seq: 0, result: { ok: true, value: null } };\n  if (seq === undefined',
      },
      { find: 'if (session === undefined || seq > session.seq)', replace: 'if (seq > (session?.seq ?? 0))' },
    ],
  },

  {
    mistake: 'L7-SESSION-NOT-UPDATED',
    edits: [{ find: 'if (session === undefined || seq > session.seq)', replace: 'if (session === undefined)' }],
  },

  {
    mistake: 'L7-ZERO',
    edits: [
      {
        find: 'if (session === undefined || seq === undefined || seq > session.seq) return ctx',
        replace: 'if (!session?.seq || seq === undefined || seq > session.seq) return ctx',
      },
    ],
  },
  {
    mistake: 'L7-ZERO',
    design: 'at-once',
    edits: [
      {
        find: 'if (seq === undefined || session === undefined || seq > session.seq) {',
        replace: 'if (!seq || session === undefined || seq > session.seq) {',
      },
    ],
  },
  {
    mistake: 'L7-ZERO',
    design: 'polled-queue',
    edits: [
      { find: 'if (clientId === undefined || seq === undefined) return', replace: 'if (!clientId || !seq) return' },
    ],
  },
  {
    mistake: 'L7-ZERO',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace: 'session === undefined || !seq || seq > session.seq',
      },
    ],
  },
  {
    mistake: 'L7-ZERO',
    edits: [
      { find: 'if (clientId === undefined || seq === undefined) return;', replace: 'if (!clientId || !seq) return;' },
    ],
  },

  {
    mistake: 'L7-OVERTAKEN',
    design: 'async-iterator',
    edits: [{ find: '  if (state.lastApplied !== index - 1) return;\n', replace: '' }],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [{ find: '    if (state.lastApplied + 1 !== index) continue;\n', replace: '' }],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: '' },
      { find: 'state.lastApplied = index;', replace: 'state.lastApplied++;' },
    ],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: '' },
      { find: 'state.lastApplied = index;', replace: 'state.lastApplied = Math.max(state.lastApplied, index);' },
    ],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: 'if (state.lastApplied > index) continue;' },
    ],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [
      { find: 'if (state.lastApplied + 1 !== index) continue;', replace: 'if (state.lastApplied === index) continue;' },
    ],
  },
  {
    mistake: 'L7-OVERTAKEN',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {',
      },
      { find: 'const index = state.lastApplied + 1;', replace: '' },
    ],
  },

  {
    mistake: 'L7-FAILURE-FORGOTTEN',
    edits: [
      {
        find: 'updateSession(state, entry.command, result);',
        replace: 'if (result.ok) updateSession(state, entry.command, result);',
      },
    ],
  },
  {
    mistake: 'L7-FAILURE-FORGOTTEN',
    edits: [
      {
        find: 'session === undefined || seq === undefined || seq > session.seq',
        replace:
          'session === undefined || seq === undefined || seq > session.seq || (seq === session.seq && !session.result.ok)',
      },
    ],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      { find: "from '#harness';", replace: "from '#harness';\n\nlet isDraining = false;" },
      {
        find: `  if (state.own['isDraining'] === true) return;
  state.own['isDraining'] = true;
`,
        replace: '  if (isDraining) return;\n  isDraining = true;\n',
      },
      { find: "  state.own['isDraining'] = false;\n", replace: '  isDraining = false;\n' },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 3,
    design: 'at-once',
    second: true,
    edits: [
      {
        find: 'export function onCommitAdvanced',
        replace: 'const sessions: Record<string, Session> = {};\n\nexport function onCommitAdvanced',
      },
      {
        find: 'Object.hasOwn(state.sessions, `#${clientId}`) ? (state.sessions[`#${clientId}`] as Session) : undefined;',
        replace: 'sessions[`#${clientId}`];',
      },
      {
        find: 'if (seq !== undefined) state.sessions[`#${clientId}`] =',
        replace: 'if (seq !== undefined) sessions[`#${clientId}`] =',
      },
    ],
  },

  // Bugs without a named mistake.
  {
    about: 'sorts the saved results by seq as strings',
    step: 3,
    design: 'async-iterator',
    edits: [
      {
        find: '[...results, { seq, result }].slice(',
        replace: '[...results, { seq, result }].sort((a, b) => String(a.seq).localeCompare(String(b.seq))).slice(',
      },
    ],
  },
  {
    about: 'restarts its timer on every commit',
    step: 3,
    design: 'polled-queue',
    edits: [
      {
        find: "  if (queue.length === 0 || state.own['isTicking'] === true) return;",
        replace: '  if (queue.length === 0) return;',
      },
    ],
  },
  {
    about: 'executes a retried delete again',
    step: 3,
    edits: [
      {
        find: '|| seq > session.seq)\n    return',
        replace: "|| seq > session.seq || command.op === 'delete')\n    return",
      },
    ],
  },
  {
    about: 'keeps at most 100 sessions',
    step: 3,
    edits: [
      {
        find: '  if (clientId === undefined || seq === undefined) return;',
        replace:
          '  if (clientId === undefined || seq === undefined) return;\n  for (const key of Object.keys(state.sessions).slice(0, -100)) delete state.sessions[key];',
      },
    ],
  },
  {
    about: 'stores its own clock in a session',
    edits: [
      {
        find: 'updateSession(state, entry.command, result);',
        replace:
          'updateSession(state, entry.command, result); Object.assign(sessionOf(state, entry.command) ?? {}, { usedAtMs: ctx.now() });',
      },
    ],
  },
  {
    about: "answers a new request from the client's previous result in onRequest",
    edits: [
      {
        find: 'export function onSteppedDown(',
        replace:
          'export function onRequest(state: RaftState, { command }: { command: Command }) { return sessionOf(state, command)?.result; } export function onSteppedDown(',
      },
    ],
  },
  {
    about: 'refuses a retry while its request is in progress, even if a later leader has replaced that entry',
    step: 3,
    edits: [
      {
        find: 'export function onSteppedDown(',
        replace:
          "export function onRequest(state: RaftState, { command }: { command: Command }): ApplyResult | undefined {\n  if (command.clientId === undefined) return undefined;\n  const key = `pending ${command.clientId} ${command.seq}`;\n  if (state.own[key]) return { ok: false, error: 'unknown' };\n  state.own[key] = true;\n  return undefined;\n}\n\nexport function onSteppedDown(",
      },
      {
        find: 'const waiters = state.waiting.filter(',
        replace:
          'delete state.own[`pending ${entry.command.clientId} ${entry.command.seq}`];\n  const waiters = state.waiting.filter(',
      },
    ],
  },
  {
    about: 'deletes the oldest session when there are more than 1,024',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'state.sessions[sessionKey(clientId)] = { seq, result } satisfies Session;',
        replace:
          'state.sessions[sessionKey(clientId)] = { seq, result } satisfies Session;\n  const keys = Object.keys(state.sessions);\n  if (keys.length > 1024) delete state.sessions[keys[0] as string];',
      },
    ],
  },
  {
    about: "gives a retry's stored result to the client whose entry that retry replaced",
    step: 3,
    edits: [
      {
        find: 'ctx.reply(term === entry.term ? result',
        replace: "ctx.reply(term === entry.term || state.own['isRetry'] ? result",
      },
      {
        find: 'const session = sessionOf(state, command);\n if (session === undefined || seq === undefined || seq > session.seq)',
        replace:
          "const session = sessionOf(state, command);\nstate.own['isRetry'] = !(session === undefined || seq === undefined || seq > session.seq);\nif (session === undefined || seq === undefined || seq > session.seq)",
      },
    ],
  },
];
