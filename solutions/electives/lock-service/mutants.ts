import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'LS-LOCAL-CLOCK',
    edits: [
      {
        find: "if (command.op === 'expire') return execute(state, entry);",
        replace:
          "if (command.op === 'expire') return execute(state, entry);\nfor (const { lock } of findExpired(state, _ctx)) leasesOf(state).delete(lock);",
      },
      { find: 'return result;', replace: 'findExpired(state, _ctx);\nreturn result;' },
    ],
    checkpointEdits: [
      {
        find: 'return execute(state, entry);',
        replace: `for (const [lock, { since, ttlMs }] of leasesOf(state))
    if (_ctx.now() > Number(state.own[since]) + ttlMs) leasesOf(state).delete(lock);
  state.own[entry.index] = _ctx.now();
  return execute(state, entry);`,
      },
    ],
  },
  {
    mistake: 'LS-LOCAL-CLOCK',
    step: 3,
    second: true,
    edits: [
      {
        find: 'return expired;',
        replace: 'for (const { lock } of expired) leasesOf(state).delete(lock);\nreturn expired;',
      },
    ],
  },
  {
    mistake: 'LS-NOT-OWNER',
    edits: [{ find: 'lease?.client === client && lease.token === token', replace: 'lease !== undefined' }],
  },
  {
    mistake: 'LS-NOT-OWNER',
    second: true,
    edits: [{ find: 'lease?.client === client && lease.token === token', replace: 'lease?.client === client' }],
  },
  { mistake: 'LS-RETRY', edits: [{ find: 'if (session?.seq === command.seq) return session.result;', replace: '' }] },
  {
    mistake: 'LS-RETRY',
    second: true,
    edits: [{ find: "state.machine['sessions']", replace: "state.own['sessions']" }],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    edits: [{ find: 'const token = index;', replace: 'const token = (leases.get(command.lock)?.token ?? 0) + 1;' }],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    second: true,
    edits: [{ find: 'const token = index;', replace: 'const token = command.seq;' }],
  },
  {
    mistake: 'LS-LOCAL-TOKEN',
    edits: [
      {
        find: 'const token = index;',
        replace: "const token = Number(state.own['token'] ?? 0) + 1;\nstate.own['token'] = token;",
      },
    ],
  },
  {
    mistake: 'LS-LOCAL-TOKEN',
    second: true,
    edits: [
      { find: 'const token = index;', replace: "const token = index - Number((state.own['first'] ??= index)) + 1;" },
    ],
  },
  { mistake: 'LS-STALE-EXPIRY', edits: [{ find: 'lease?.since !== command.since', replace: '!lease' }] },
  { mistake: 'LS-STALE-EXPIRY', second: true, edits: [{ find: '{ ...lease, since: index,', replace: '{ ...lease,' }] },
  {
    mistake: 'LS-INHERITED',
    edits: [
      { find: "(state.own['deadlines']", replace: "(state.machine['deadlines']" },
      { find: "state.own['deadlines'] =", replace: "state.machine['deadlines'] =" },
    ],
  },
  {
    mistake: 'LS-INHERITED',
    second: true,
    edits: [
      {
        find: "if (command.op === 'expire') return execute(state, entry);",
        replace: "state.own['hasApplied'] = true;\nif (command.op === 'expire') return execute(state, entry);",
      },
      {
        find: 'const expired: Expire[] = [];',
        replace: "const expired: Expire[] = [];\nif (!state.own['hasApplied']) return expired;",
      },
    ],
  },
  { mistake: 'LS-OLD-DEADLINE', edits: [{ find: 'const key = lease.since;', replace: 'const key = lease.token;' }] },
  {
    mistake: 'LS-OLD-DEADLINE',
    second: true,
    edits: [{ find: '{ ...lease, since: index, ttlMs: command.ttlMs }', replace: '{ ...lease, since: index }' }],
  },
  {
    mistake: 'LS-UNFENCED',
    edits: [{ find: 'return token < Number(state.fences[lock] ?? 0);', replace: 'return false;' }],
  },
  {
    mistake: 'LS-UNFENCED',
    second: true,
    edits: [
      {
        find: "  if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  state.values",
        replace: '  state.values',
      },
    ],
  },
  {
    about: 'compares tokens as strings',
    step: 4,
    edits: [
      {
        find: 'return token < Number(state.fences[lock] ?? 0);',
        replace: 'return String(token) < String(state.fences[lock] ?? 0);',
      },
    ],
  },
  {
    mistake: 'LS-READ-UNFENCED',
    edits: [
      { find: '  raiseFence(state, request, ctx);\n  return { ok: true, value', replace: '  return { ok: true, value' },
    ],
  },
  {
    mistake: 'LS-READ-UNFENCED',
    second: true,
    edits: [
      {
        find: '  raiseFence(state, request, ctx);\n  return { ok: true, value',
        replace: '  state.fences[request.lock] ??= request.token;\n  return { ok: true, value',
      },
    ],
  },
  { mistake: 'LS-NOT-PERSISTED', edits: [{ find: 'void ctx.persist();', replace: '' }] },
  {
    mistake: 'LS-NOT-PERSISTED',
    second: true,
    edits: [
      {
        find: '  state.fences[lock] = token;\n  void ctx.persist();',
        replace: '  void ctx.persist();\n  state.fences[lock] = token;',
      },
    ],
  },
  { about: 'rejects the current token', step: 4, edits: [{ find: 'token < Number', replace: 'token <= Number' }] },
  { about: 'never reports an expiry', step: 3, edits: [{ find: 'previousDeadlines[key] ?? ', replace: '' }] },
  {
    about: 'expires a lease after a quarter of its ttlMs',
    step: 3,
    edits: [{ find: 'ctx.now() + lease.ttlMs', replace: 'ctx.now() + lease.ttlMs / 4' }],
  },
  {
    about: 'makes applyEntry async',
    step: 1,
    edits: [{ find: 'export function applyEntry', replace: 'export async function applyEntry' }],
  },
  {
    about: 'awaits between the token check and the write',
    step: 4,
    edits: [
      { find: 'export function onWrite', replace: 'export async function onWrite' },
      {
        find: 'state.values[request.lock] = request.value;',
        replace: 'await ctx.persist(); state.values[request.lock] = request.value;',
      },
    ],
  },
  {
    about: 'sleeps between the token check and the write',
    step: 4,
    edits: [
      { find: 'export function onWrite', replace: 'export async function onWrite' },
      {
        find: 'state.values[request.lock] = request.value;',
        replace: 'await ctx.after(1); state.values[request.lock] = request.value;',
      },
    ],
  },
  {
    about: 'awaits between storing the value and its token',
    step: 4,
    edits: [
      { find: 'export function onWrite', replace: 'export async function onWrite' },
      {
        find: 'state.values[request.lock] = request.value;',
        replace: 'state.values[request.lock] = request.value; await ctx.persist();',
      },
    ],
  },
  {
    about: 'lets the holder acquire its lock again',
    edits: [{ find: 'if (lease) return', replace: 'if (lease && lease.client !== command.client) return' }],
  },
  {
    about: 'saves no session for a failed request',
    edits: [{ find: 'sessions.set(', replace: 'if (result.ok) sessions.set(' }],
  },
  {
    about: 'executes an older request',
    edits: [{ find: "if (session && command.seq < session.seq) return { ok: false, error: 'stale' };", replace: '' }],
  },
  {
    about: 'lets an older request replace the session',
    edits: [
      {
        find: 'if (session && command.seq < session.seq)',
        replace:
          "if (session && command.seq < session.seq) sessions.set(command.client, { seq: command.seq, result: { ok: false, error: 'stale' } }); if (session && command.seq < session.seq)",
      },
    ],
  },
  {
    about: 'reports an expired lease only once',
    edits: [
      {
        find: "state.own['deadlines'] = deadlines;",
        replace:
          "for (const { since } of expired) deadlines[since] = Number.MAX_SAFE_INTEGER; state.own['deadlines'] = deadlines;",
      },
    ],
  },
  {
    about: 'reports only one expired lease per call',
    edits: [{ find: 'return expired;', replace: 'return expired.slice(0, 1);' }],
  },
  {
    about: 'deletes an expired lease in findExpired',
    edits: [
      {
        find: 'return expired;',
        replace: 'for (const { lock } of expired) leasesOf(state).delete(lock); return expired;',
      },
    ],
  },
  {
    about: 'shares one fence between all locks',
    edits: [
      { find: 'Number(state.fences[lock] ?? 0)', replace: 'Math.max(0, ...Object.values(state.fences).map(Number))' },
    ],
  },
  {
    about: 'persists a write only if its token is new',
    edits: [
      {
        find: 'state.fences[lock] = token;',
        replace: 'if (state.fences[lock] === token) return; state.fences[lock] = token;',
      },
    ],
  },
  {
    about: 'reads a falsy value as null',
    edits: [{ find: 'state.values[request.lock] ?? null', replace: 'state.values[request.lock] || null' }],
  },
  {
    about: 'raises no fence when it reads a missing value',
    edits: [
      {
        find: 'raiseFence(state, request, ctx); return { ok: true, value',
        replace: 'if (request.lock in state.values) raiseFence(state, request, ctx); return { ok: true, value',
      },
    ],
  },
  {
    about: 'sets deadlines only when it applies an entry, so a lease from a snapshot never expires',
    design: 'counter-per-lock',
    edits: [
      { find: '(deadlines(state)[lock] ??= ctx.now() + lease.ttlMs)', replace: 'deadlines(state)[lock] ?? Infinity' },
    ],
  },
  {
    about: 'stores sessions as properties of a Map',
    step: 2,
    edits: [
      { find: 'sessions.get(command.client)', replace: 'sessions[command.client]' },
      {
        find: 'sessions.set(command.client, { seq: command.seq, result });',
        replace: 'sessions[command.client] = { seq: command.seq, result };',
      },
    ],
  },
  {
    about: 'keeps the sessions of only 1,024 clients',
    step: 5,
    edits: [
      {
        find: 'sessions.set(command.client,',
        replace: 'if (sessions.size >= 1024) sessions.clear();\n  sessions.set(command.client,',
      },
    ],
  },
  {
    about: 'saves a value before its token',
    step: 4,
    edits: [
      {
        find: 'state.values[request.lock] = request.value;',
        replace: 'state.values[request.lock] = request.value;\nvoid ctx.persist();',
      },
    ],
  },
  {
    about: 'does not time the leases from a snapshot if it applies an entry before it looks for expired leases',
    step: 3,
    design: 'expiry-queue',
    edits: [
      {
        find: 'const queue = queueOf(state, ctx)',
        replace: "const queue = ((state.own['queue'] ?? []) as QueuedExpiry[])",
      },
    ],
  },
];
