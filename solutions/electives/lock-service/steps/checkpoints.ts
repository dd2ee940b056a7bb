/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      {
        find: `ctx: Context): StorageReply {
  if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };
  raiseFence(state, request, ctx);`,
        replace: '_ctx: Context): StorageReply {',
      },
      { find: 'StorageRead | StorageWrite): boolean', replace: 'StorageWrite): boolean' },
      { find: 'StorageRead | StorageWrite, ctx', replace: 'StorageWrite, ctx' },
    ],
    shows: [
      /read a with token \d+ from C2/,
      /C2 with token \d+ overwrites the increment of C1/,
      /S4 receives write a = 1 with token 2 from C1.* S4 receives write a = 1 with token 7 from C2/,
    ],
  },
  {
    step: 1,
    edits: [
      {
        find: `const { command } = entry;
  if (command.op === 'expire') return execute(state, entry);
  const sessions = (state.machine['sessions'] ??= new Map()) as Map<NodeId, Session>;
  const session = sessions.get(command.client);
  if (session?.seq === command.seq) return session.result;
  if (session && command.seq < session.seq) return { ok: false, error: 'stale' };
  const result = execute(state, entry);
  sessions.set(command.client, { seq: command.seq, result });
  return result;`,
        replace: 'return execute(state, entry);',
      },
    ],
  },
];

export const doNothing = [
  {
    applyEntry: 'return { ok: true, token: entry.index };',
    findExpired: 'return [];',
    onRead: 'return { ok: true, value: null };',
    onWrite: 'return { ok: true };',
  },
];
