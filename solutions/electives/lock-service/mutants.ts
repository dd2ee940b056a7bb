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
    edits: [{ find: 'lease?.client === client && lease.token === token', replace: 'lease?.client === client' }],
  },
  {
    mistake: 'LS-NOT-OWNER',
    edits: [{ find: 'lease?.client === client && lease.token === token', replace: 'lease?.token === token' }],
  },
  {
    mistake: 'LS-NOT-OWNER',
    edits: [
      {
        find: 'lease?.client === client && lease.token === token',
        replace: 'lease !== undefined && (lease.client === client || lease.token === token)',
      },
    ],
  },
  {
    mistake: 'LS-NOT-OWNER',
    edits: [
      {
        find: "case 'renew':\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
        replace:
          "case 'renew':\n      if (lease?.client !== command.client) return { ok: false, error: 'not-holder' };",
      },
    ],
  },
  {
    mistake: 'LS-NOT-OWNER',
    edits: [
      {
        find: "case 'release':\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
        replace:
          "case 'release':\n      if (lease?.client !== command.client) return { ok: false, error: 'not-holder' };",
      },
    ],
  },
  { mistake: 'LS-RETRY', edits: [{ find: 'if (session?.seq === command.seq) return session.result;', replace: '' }] },
  {
    mistake: 'LS-RETRY',
    edits: [
      { find: 'if (session?.seq === command.seq) return session.result;', replace: '' },
      { find: 'command.seq < session.seq', replace: 'command.seq <= session.seq' },
    ],
  },
  { mistake: 'LS-RETRY', edits: [{ find: 'return session.result;', replace: 'return { ok: true };' }] },
  {
    mistake: 'LS-LOCAL-SESSIONS',
    edits: [{ find: "state.machine['sessions']", replace: "state.own['sessions']" }],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    edits: [{ find: 'const token = index;', replace: 'const token = (leases.get(command.lock)?.token ?? 0) + 1;' }],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    edits: [{ find: 'const token = index;', replace: 'const token = command.seq;' }],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    edits: [
      {
        find: 'const token = index;',
        replace: 'const token = (counts.get(command.lock) ?? 0) + 1;\n      counts.set(command.lock, token);',
      },
      {
        find: 'const lease = leases.get(command.lock);',
        replace:
          "const lease = leases.get(command.lock);\n  const counts = (state.machine['counts'] ??= new Map()) as Map<string, number>;",
      },
      {
        find: "'stale' };\n      leases.delete(command.lock);",
        replace: "'stale' };\n      leases.delete(command.lock);\n      counts.delete(command.lock);",
      },
    ],
  },
  {
    mistake: 'LS-TOKEN-RESET',
    edits: [
      {
        find: 'const token = index;',
        replace: 'const token = (counts.get(command.lock) ?? 0) + 1;\n      counts.set(command.lock, token);',
      },
      {
        find: 'const lease = leases.get(command.lock);',
        replace:
          "const lease = leases.get(command.lock);\n  const counts = (state.machine['counts'] ??= new Map()) as Map<string, number>;",
      },
      {
        find: "'not-holder' };\n      leases.delete(command.lock);",
        replace: "'not-holder' };\n      leases.delete(command.lock);\n      counts.delete(command.lock);",
      },
    ],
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
    edits: [
      { find: 'const token = index;', replace: "const token = index - Number((state.own['first'] ??= index)) + 1;" },
    ],
  },
  { mistake: 'LS-STALE-EXPIRY', edits: [{ find: 'lease?.since !== command.since', replace: '!lease' }] },
  { mistake: 'LS-STALE-EXPIRY', edits: [{ find: '{ ...lease, since: index,', replace: '{ ...lease,' }] },
  {
    mistake: 'LS-STALE-EXPIRY',
    edits: [{ find: 'lease?.since !== command.since', replace: 'lease?.token !== command.since' }],
  },
  {
    mistake: 'LS-STALE-EXPIRY',
    edits: [{ find: 'lease?.since !== command.since', replace: '!lease || command.since > lease.since' }],
  },
  {
    mistake: 'LS-INHERITED',
    edits: [
      { find: "(state.own['deadlines']", replace: "(state.machine['deadlines']" },
      { find: "state.own['deadlines'] =", replace: "state.machine['deadlines'] =" },
    ],
  },
  {
    mistake: 'LS-INHERITED',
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
    edits: [{ find: 'const key = lease.since;', replace: 'const key = lock as never;' }],
  },
  {
    mistake: 'LS-OLD-DEADLINE',
    edits: [
      { find: 'const key = lease.since;', replace: 'const key = lease.token;' },
      {
        find: 'deadlines[key] = previousDeadlines[key] ?? ctx.now() + lease.ttlMs;',
        replace: 'deadlines[key] = previousDeadlines[key] ?? ctx.now();',
      },
      { find: 'ctx.now() >= deadlines[key]', replace: 'ctx.now() >= deadlines[key] + lease.ttlMs' },
    ],
  },
  {
    mistake: 'LS-OLD-DEADLINE',
    edits: [
      { find: 'const key = lease.since;', replace: 'const key = lock as never;' },
      {
        find: 'deadlines[key] = previousDeadlines[key] ?? ctx.now() + lease.ttlMs;',
        replace: 'deadlines[key] = previousDeadlines[key] ?? ctx.now();',
      },
      { find: 'ctx.now() >= deadlines[key]', replace: 'ctx.now() >= deadlines[key] + lease.ttlMs' },
    ],
  },
  {
    mistake: 'LS-RENEW-TTL',
    edits: [{ find: '{ ...lease, since: index, ttlMs: command.ttlMs }', replace: '{ ...lease, since: index }' }],
  },
  {
    mistake: 'LS-UNFENCED',
    edits: [{ find: 'return token < Number(state.fences[lock] ?? 0);', replace: 'return false;' }],
  },
  {
    mistake: 'LS-UNFENCED',
    edits: [
      {
        find: "  if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  state.values",
        replace: '  state.values',
      },
    ],
  },
  {
    mistake: 'LS-UNFENCED',
    edits: [
      {
        find: 'return token < Number(state.fences[lock] ?? 0);',
        replace: 'return String(token) < String(state.fences[lock] ?? 0);',
      },
    ],
  },
  { mistake: 'LS-UNFENCED', edits: [{ find: 'state.fences[lock] = token;', replace: '' }] },
  {
    mistake: 'LS-UNFENCED',
    edits: [{ find: 'state.fences[lock] = token;', replace: 'state.fences[lock] ??= token;' }],
  },
  {
    mistake: 'LS-READ-UNFENCED',
    edits: [
      { find: '  raiseFence(state, request, ctx);\n  return { ok: true, value', replace: '  return { ok: true, value' },
    ],
  },
  {
    mistake: 'LS-READ-UNFENCED',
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
    edits: [
      {
        find: '  state.fences[lock] = token;\n  void ctx.persist();',
        replace: '  void ctx.persist();\n  state.fences[lock] = token;',
      },
    ],
  },
  {
    mistake: 'LS-NOT-PERSISTED',
    edits: [
      {
        find: 'state.values[request.lock] = request.value;\n  raiseFence(state, request, ctx);',
        replace: 'raiseFence(state, request, ctx);\n  state.values[request.lock] = request.value;',
      },
    ],
  },
  { mistake: 'LS-EQUAL-TOKEN', edits: [{ find: 'token < Number', replace: 'token <= Number' }] },
  { mistake: 'LS-NEVER-DUE', edits: [{ find: 'previousDeadlines[key] ?? ', replace: '' }] },
  {
    mistake: 'LS-FREE-LOCK',
    edits: [
      {
        find: 'lease?.client === client && lease.token === token',
        replace: 'lease!.client === client && lease!.token === token',
      },
    ],
  },
  {
    mistake: 'LS-FREE-LOCK',
    edits: [{ find: 'lease?.since !== command.since', replace: 'lease!.since !== command.since' }],
  },
  {
    mistake: 'LS-FREE-LOCK',
    edits: [{ find: 'lease?.since !== command.since', replace: 'lease && lease.since !== command.since' }],
  },
  {
    mistake: 'LS-FREE-LOCK',
    edits: [
      {
        find: "case 'release':\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
        replace:
          "case 'release':\n      if (lease && !isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
      },
    ],
  },
  {
    mistake: 'LS-FAILED-CHANGES',
    edits: [
      {
        find: "if (lease) return { ok: false, error: 'held' };",
        replace:
          "if (lease) {\n        leases.set(command.lock, { ...lease, token: lease.token + 1 });\n        return { ok: false, error: 'held' };\n      }",
      },
    ],
  },
  { mistake: 'LS-LOCAL-LEASES', edits: [{ find: "state.machine['leases']", replace: "state.own['leases']" }] },
  {
    mistake: 'LS-NOT-FREED',
    edits: [{ find: "'not-holder' };\n      leases.delete(command.lock);", replace: "'not-holder' };" }],
  },
  {
    mistake: 'LS-NOT-FREED',
    edits: [{ find: "'stale' };\n      leases.delete(command.lock);", replace: "'stale' };" }],
  },
  {
    mistake: 'LS-RENEW-TOKEN',
    edits: [{ find: '{ ...lease, since: index,', replace: '{ ...lease, token: index, since: index,' }],
  },
  {
    mistake: 'LS-WRONG-ERROR',
    edits: [
      {
        find: 'if (lease?.since !== command.since)',
        replace: "if (!lease) return { ok: false, error: 'not-holder' };\n      if (lease.since !== command.since)",
      },
    ],
  },
  {
    mistake: 'LS-WRONG-ERROR',
    edits: [
      {
        find: "case 'release':\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
        replace:
          "case 'release':\n      if (!lease) return { ok: false, error: 'stale' };\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
      },
      {
        find: "case 'renew':\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
        replace:
          "case 'renew':\n      if (!lease) return { ok: false, error: 'stale' };\n      if (!isHeldBy(lease, command.client, command.token)) return { ok: false, error: 'not-holder' };",
      },
    ],
  },
  {
    mistake: 'LS-SEQ-PER-LOCK',
    edits: [
      { find: 'sessions.get(command.client)', replace: 'sessions.get(`${command.client} ${command.lock}`)' },
      { find: 'sessions.set(command.client,', replace: 'sessions.set(`${command.client} ${command.lock}`,' },
    ],
  },
  {
    mistake: 'LS-DUE-AT-ONCE',
    edits: [{ find: 'ctx.now() >= deadlines[key]', replace: 'ctx.now() < deadlines[key]' }],
  },
  { mistake: 'LS-DUE-AT-ONCE', edits: [{ find: 'ctx.now() + lease.ttlMs', replace: 'ctx.now()' }] },
  {
    mistake: 'LS-EXTENDED',
    edits: [
      {
        find: "if (command.op === 'expire') return execute(state, entry);",
        replace:
          "if (command.op === 'expire') return execute(state, entry);\n  const deadlines = (state.own['deadlines'] ?? {}) as Record<Index, Milliseconds>;\n  if ('ttlMs' in command) delete deadlines[leasesOf(state).get(command.lock)?.since ?? 0];",
      },
    ],
  },
  {
    mistake: 'LS-EXPIRE-SINCE',
    edits: [{ find: 'lock, since: lease.since }', replace: 'lock, since: lease.token }' }],
  },
  {
    mistake: 'LS-FENCED-STORED',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  state.values[request.lock] = request.value;",
        replace:
          "state.values[request.lock] = request.value;\n  if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };",
      },
    ],
  },
  {
    mistake: 'LS-FENCED-STORED',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  state.values[request.lock] = request.value;",
        replace:
          "if (hasStaleToken(state, request)) {\n    state.fences[request.lock] = request.token;\n    return { ok: false, error: 'fenced' };\n  }\n  state.values[request.lock] = request.value;",
      },
    ],
  },
  {
    mistake: 'LS-READ-NOT-SAVED',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  raiseFence(state, request, ctx);",
        replace:
          "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  state.fences[request.lock] = request.token;",
      },
    ],
  },
  {
    mistake: 'LS-LATE-READ',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  raiseFence(state, request, ctx);",
        replace: 'raiseFence(state, request, ctx);',
      },
    ],
  },
  {
    mistake: 'LS-LATE-READ',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  raiseFence(state, request, ctx);",
        replace: 'if (!hasStaleToken(state, request)) raiseFence(state, request, ctx);',
      },
    ],
  },
  {
    mistake: 'LS-LATE-READ',
    edits: [
      {
        find: "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };\n  raiseFence(state, request, ctx);",
        replace:
          "const read = { ...request, lock: `read ${request.lock}` };\n  if (hasStaleToken(state, read)) return { ok: false, error: 'fenced' };\n  raiseFence(state, read, ctx);\n  if (!hasStaleToken(state, request)) raiseFence(state, request, ctx);",
      },
    ],
  },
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
    about: 'awaits between the token check and the read',
    step: 5,
    edits: [
      { find: 'export function onRead', replace: 'export async function onRead' },
      {
        find: 'raiseFence(state, request, ctx);\n  return { ok: true, value',
        replace: 'await ctx.persist(); raiseFence(state, request, ctx);\n  return { ok: true, value',
      },
    ],
  },
  {
    mistake: 'LS-REACQUIRE',
    edits: [{ find: 'if (lease) return', replace: 'if (lease && lease.client !== command.client) return' }],
  },
  {
    mistake: 'LS-ERROR-NOT-SAVED',
    edits: [{ find: 'sessions.set(', replace: 'if (result.ok) sessions.set(' }],
  },
  {
    mistake: 'LS-OLDER-REQUEST',
    edits: [{ find: "if (session && command.seq < session.seq) return { ok: false, error: 'stale' };", replace: '' }],
  },
  {
    mistake: 'LS-OLDER-REQUEST',
    edits: [
      {
        find: 'if (session && command.seq < session.seq)',
        replace:
          "if (session && command.seq < session.seq) sessions.set(command.client, { seq: command.seq, result: { ok: false, error: 'stale' } }); if (session && command.seq < session.seq)",
      },
    ],
  },
  {
    mistake: 'LS-OLDER-REQUEST',
    edits: [{ find: 'session?.seq === command.seq', replace: 'session && command.seq <= session.seq' }],
  },
  {
    mistake: 'LS-REPORTED-ONCE',
    edits: [
      {
        find: "state.own['deadlines'] = deadlines;",
        replace:
          "for (const { since } of expired) deadlines[since] = Number.MAX_SAFE_INTEGER; state.own['deadlines'] = deadlines;",
      },
    ],
  },
  {
    mistake: 'LS-REPORTED-ONCE',
    edits: [
      {
        find: "state.own['deadlines'] = deadlines;",
        replace: "for (const { since } of expired) delete deadlines[since];\n  state.own['deadlines'] = deadlines;",
      },
    ],
  },
  {
    mistake: 'LS-FIRST-EXPIRED',
    edits: [{ find: 'return expired;', replace: 'return expired.slice(0, 1);' }],
  },
  {
    mistake: 'LS-SHARED-FENCE',
    edits: [
      { find: 'Number(state.fences[lock] ?? 0)', replace: 'Math.max(0, ...Object.values(state.fences).map(Number))' },
    ],
  },
  {
    mistake: 'LS-SAME-TOKEN-LOST',
    edits: [
      {
        find: 'state.fences[lock] = token;',
        replace: 'if (state.fences[lock] === token) return; state.fences[lock] = token;',
      },
    ],
  },
  {
    mistake: 'LS-READ-VALUE',
    edits: [{ find: 'state.values[request.lock] ?? null', replace: 'state.values[request.lock] || null' }],
  },
  {
    mistake: 'LS-READ-VALUE',
    edits: [{ find: 'state.values[request.lock] ?? null', replace: 'state.values[request.lock]' }],
  },
  {
    mistake: 'LS-EMPTY-READ',
    edits: [
      {
        find: 'raiseFence(state, request, ctx); return { ok: true, value',
        replace: 'if (request.lock in state.values) raiseFence(state, request, ctx); return { ok: true, value',
      },
    ],
  },
  {
    mistake: 'LS-INHERITED',
    design: 'counter-per-lock',
    edits: [
      { find: '(deadlines(state)[lock] ??= ctx.now() + lease.ttlMs)', replace: 'deadlines(state)[lock] ?? Infinity' },
    ],
  },
  {
    mistake: 'LS-INHERITED',
    edits: [
      {
        find: 'sessions.set(command.client, { seq: command.seq, result });',
        replace:
          "sessions.set(command.client, { seq: command.seq, result });\n  const deadlines = (state.machine['deadlines'] ??= {}) as Record<Index, Milliseconds>;\n  if ('ttlMs' in command) deadlines[entry.index] = _ctx.now() + command.ttlMs;",
      },
      { find: "(state.own['deadlines']", replace: "(state.machine['deadlines']" },
    ],
  },
  {
    mistake: 'LS-INHERITED',
    edits: [
      {
        find: 'sessions.set(command.client, { seq: command.seq, result });',
        replace:
          "sessions.set(command.client, { seq: command.seq, result });\n  const deadlines = (state.own['deadlines'] ??= {}) as Record<Index, Milliseconds>;\n  if ('ttlMs' in command) deadlines[entry.index] = _ctx.now() + command.ttlMs;",
      },
      { find: '?? ctx.now() + lease.ttlMs', replace: '?? -Infinity' },
    ],
  },
  {
    mistake: 'LS-RETRY',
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
