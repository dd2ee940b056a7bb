solutions/task-07-apply-channel/accepted/async-iterator.ts:
  - release: 0.1.0+de4fee02
    textDigest: 042bab3af1295f8a19616f2acfdcdf1ba16d3b3d
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

      /** Committed entries come out of an async iterator; one loop takes them. Each client's last few results are kept. */

      const RESULTS_KEPT = 3;

      interface Session {
        /** The highest seq that was executed. */
        last: number;
        /** Its results, the oldest first. */
        results: { readonly seq: number; readonly result: ApplyResult }[];
      }

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        if (state.own['consumer'] === 'running') return;
        state.own['consumer'] = 'running';
        void consume(state, ctx);
      }

      async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
        for await (const item of committed(state, ctx)) await apply(state, item, ctx);
        state.own['consumer'] = 'idle';
      }

      // An iterator of a loop that waits between its turns.
      async function* committed(state: RaftState, ctx: RaftContext): AsyncGenerator<Item> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const [entry] = ctx.log.entriesFrom(state, index);
          if (!entry) return;
          yield await Promise.resolve({ index, entry });
        }
      }

      async function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
        const { command, term } = entry;
        const known = knownResult(state, command);
        const result = await ctx.execute(state.machine, { index, command: known ? { op: 'noop' } : command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        if (!known) keep(state, command, result);
        state.lastApplied = index;
        ctx.apply(index, entry, known ?? result);
        for (const waiter of state.waiting)
          if (waiter.index === index && waiter.term === term) ctx.reply(known ?? result, waiter.request);
        for (const waiter of state.waiting)
          if (waiter.index === index && waiter.term !== term) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting = state.waiting.filter((waiter) => waiter.index > index);
      }

      function knownResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        if (clientId === undefined || seq === undefined) return undefined;
        const session = sessions[`of ${clientId}`] as Session | undefined;
        if (!session || seq > session.last) return undefined;
        const kept = session.results.find((one) => one.seq === seq);
        return kept?.result ?? { ok: false, error: 'forgotten' };
      }

      function keep(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
        if (clientId === undefined || seq === undefined) return;
        const key = `of ${clientId}`;
        const { results } = (state.sessions[key] as Session | undefined) ?? { results: [] };
        state.sessions[key] = { last: seq, results: [...results, { seq, result }].slice(-RESULTS_KEPT) } satisfies Session;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        while (state.waiting.length > 0) {
          const waiter = state.waiting.pop();
          if (waiter) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

      /** Committed entries come out of an async iterator; one loop takes them. Each client's last few results are kept. */

      const RESULTS_KEPT = 3;

      interface Session {
        /** The highest seq that was executed. */
        last: number;
        /** Its results, the oldest first. */
        results: { readonly seq: number; readonly result: ApplyResult }[];
      }

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        if (state.own['consumer'] === 'running') return;
        state.own['consumer'] = 'running';
        void consume(state, ctx);
      }

      async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
        for await (const item of committed(state, ctx)) await apply(state, item, ctx);
        state.own['consumer'] = 'idle';
      }

      // An iterator of a loop that waits between its turns.
      async function* committed(state: RaftState, ctx: RaftContext): AsyncGenerator<Item> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const [entry] = ctx.log.entriesFrom(state, index);
          if (!entry) return;
          yield await Promise.resolve({ index, entry });
        }
      }

      async function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
        const { command, term } = entry;
        const known = knownResult(state, command);
        const result = await ctx.execute(state.machine, { index, command: known ? { op: 'noop' } : command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        if (!known) keep(state, command, result);
        state.lastApplied = index;
        ctx.apply(index, entry, known ?? result);
        for (const waiter of state.waiting) if (waiter.index === index && waiter.term === term) ctx.reply(known ?? result, waiter.request);
        for (const waiter of state.waiting) if (waiter.index === index && waiter.term !== term) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting = state.waiting.filter((waiter) => waiter.index > index);
      }

      function knownResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        if (clientId === undefined || seq === undefined) return undefined;
        const session = sessions[`of ${clientId}`] as Session | undefined;
        if (!session || seq > session.last) return undefined;
        const kept = session.results.find((one) => one.seq === seq);
        return kept?.result ?? { ok: false, error: 'forgotten' };
      }

      function keep(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
        if (clientId === undefined || seq === undefined) return;
        const key = `of ${clientId}`;
        const { results } = (state.sessions[key] as Session | undefined) ?? { results: [] };
        state.sessions[key] = { last: seq, results: [...results, { seq, result }].slice(-RESULTS_KEPT) } satisfies Session;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        while (state.waiting.length > 0) {
          const waiter = state.waiting.pop();
          if (waiter) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        }
      }
solutions/task-07-apply-channel/accepted/at-once.ts:
  - release: 0.1.0+de4fee02
    textDigest: 204b716869d1857b6a1b2d90cb829c9fdabce23e
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, RaftContext, RaftState, WholeParts } from '#harness';

      /** The machine is called directly and is never behind: nothing waits, and there is no queue. The sessions are counted first, and lastApplied moves once a batch. */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        const { commitIndex, lastApplied } = state;
        const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
        const results = batch.map(({ command }, i) => apply(state, lastApplied + 1 + i, command, parts));
        state.lastApplied = lastApplied + batch.length;
        for (const [i, entry] of batch.entries()) {
          const index = lastApplied + 1 + i;
          const result = results[i] as ApplyResult;
          ctx.apply(index, entry, result);
          for (const waiter of state.waiting) {
            // Within its term, nobody replaces a leader's entries.
            if (waiter.index === index)
              ctx.reply(waiter.term === state.currentTerm ? result : { ok: false, error: 'unknown' }, waiter.request);
          }
        }
        state.waiting = state.waiting.filter(({ index }) => index > state.lastApplied);
      }

      function apply(state: RaftState, index: number, command: Command, { machine }: WholeParts): ApplyResult {
        const { clientId = '', seq } = command;
        const known = Object.hasOwn(state.sessions, `#${clientId}`) ? (state.sessions[`#${clientId}`] as Session) : undefined;
        if (seq === undefined || known === undefined || seq > known.seq) {
          const result = machine.applyCommand(state.machine, { index, command });
          if (seq !== undefined) state.sessions[`#${clientId}`] = { seq, result } satisfies Session;
          return result;
        }
        machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
        return seq < known.seq ? { ok: false, error: 'stale' } : known.result;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
      }
  - release: 0.1.0+8649c812
    text: |
      import type { ApplyResult, Command, RaftContext, RaftState, WholeParts } from '#harness';

      /** The machine is called directly and is never behind: nothing waits, and there is no queue. The sessions are counted first, and lastApplied moves once a batch. */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        const { commitIndex, lastApplied } = state;
        const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
        const results = batch.map(({ command }, i) => apply(state, lastApplied + 1 + i, command, parts));
        state.lastApplied = lastApplied + batch.length;
        for (const [i, entry] of batch.entries()) {
          const index = lastApplied + 1 + i;
          const result = results[i] as ApplyResult;
          ctx.apply(index, entry, result);
          for (const waiter of state.waiting) {
            // Within its term, nobody replaces a leader's entries.
            if (waiter.index === index) ctx.reply(waiter.term === state.currentTerm ? result : { ok: false, error: 'unknown' }, waiter.request);
          }
        }
        state.waiting = state.waiting.filter(({ index }) => index > state.lastApplied);
      }

      function apply(state: RaftState, index: number, command: Command, { machine }: WholeParts): ApplyResult {
        const { clientId = '', seq } = command;
        const known = Object.hasOwn(state.sessions, `#${clientId}`) ? (state.sessions[`#${clientId}`] as Session) : undefined;
        if (seq === undefined || known === undefined || seq > known.seq) {
          const result = machine.applyCommand(state.machine, { index, command });
          if (seq !== undefined) state.sessions[`#${clientId}`] = { seq, result } satisfies Session;
          return result;
        }
        machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
        return seq < known.seq ? { ok: false, error: 'stale' } : known.result;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, RaftContext, RaftState, WholeParts } from '#harness';

      /** The machine is called directly and is never behind: nothing waits, and there is no queue. The sessions are counted first, and lastApplied moves once a batch. */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
        const { commitIndex, lastApplied } = state;
        const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
        const results = batch.map(({ command }, i) => apply(state, lastApplied + 1 + i, command, parts));
        state.lastApplied = lastApplied + batch.length;
        for (const [i, entry] of batch.entries()) {
          const index = lastApplied + 1 + i;
          const result = results[i] as ApplyResult;
          ctx.apply(index, entry, result);
          for (const waiter of state.waiting) {
            if (waiter.index === index) ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
          }
        }
        state.waiting = state.waiting.filter(({ index }) => index > state.lastApplied);
      }

      function apply(state: RaftState, index: number, command: Command, { machine }: WholeParts): ApplyResult {
        const { clientId = '', seq } = command;
        const known = Object.hasOwn(state.sessions, `#${clientId}`) ? (state.sessions[`#${clientId}`] as Session) : undefined;
        if (seq === undefined || known === undefined || seq > known.seq) {
          const result = machine.applyCommand(state.machine, { index, command });
          if (seq !== undefined) state.sessions[`#${clientId}`] = { seq, result } satisfies Session;
          return result;
        }
        machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
        return seq < known.seq ? { ok: false, error: 'stale' } : known.result;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'unknown' }, request);
      }
solutions/task-07-apply-channel/accepted/bounded-queue.ts:
  - release: 0.1.0+de4fee02
    textDigest: 80c795fef54db46de3a0d6b90f7174457dc0b5bb
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

      /**
       * A queue of at most four entries between consensus and the machine. When it is full, what is
       * committed stays in the log until there is room: nobody waits for that but the feeder itself.
       */

      const ROOM = 4;

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      interface Channel {
        queue: Item[];
        isOpen: boolean;
      }

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      function channelOf({ own }: RaftState): Channel {
        own['channel'] ??= { queue: [], isOpen: false } satisfies Channel;
        return own['channel'] as Channel;
      }

      /** Async, and yet it waits for nothing: the promise that it returns is kept at once. */
      export async function onCommitAdvanced(state: RaftState, ctx: RaftContext): Promise<void> {
        feed(state, ctx);
        if (!channelOf(state).isOpen) void consume(state, ctx);
      }

      function feed(state: RaftState, ctx: RaftContext): void {
        const { queue } = channelOf(state);
        for (;;) {
          const index = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
          const entry = index <= state.commitIndex ? ctx.log.entriesFrom(state, index)[0] : undefined;
          if (queue.length >= ROOM || !entry) return;
          queue.push({ index, entry });
        }
      }

      async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
        const channel = channelOf(state);
        channel.isOpen = true;
        for (let item = channel.queue[0]; item !== undefined; item = channel.queue[0]) {
          await take(state, item, ctx);
          channel.queue.shift();
          feed(state, ctx);
          // Others get their turn in between.
          await ctx.after(0);
        }
        channel.isOpen = false;
      }

      async function take(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
        if (index <= state.lastApplied) return;
        const { command } = entry;
        const session = state.sessions[`client:${command.clientId ?? ''}`] as Session | undefined;
        const isRepeated = command.seq !== undefined && session !== undefined && command.seq <= session.seq;
        const done = await ctx.execute(state.machine, { index, command: isRepeated ? { op: 'noop' } : command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const result = isRepeated ? repeated(command, session) : done;
        if (command.seq !== undefined && !isRepeated)
          state.sessions[`client:${command.clientId ?? ''}`] = { seq: command.seq, result } satisfies Session;
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        answer(state, { index, entry }, result, ctx);
      }

      function repeated({ seq }: Command, session: Session): ApplyResult {
        return seq === session.seq ? session.result : { ok: false, error: 'a later one came first' };
      }

      function answer(state: RaftState, { index, entry }: Item, result: ApplyResult, ctx: RaftContext): void {
        const mine = state.waiting.filter((waiter) => waiter.index === index && waiter.term === entry.term);
        for (const { request } of mine) ctx.reply(result, request);
        state.waiting = state.waiting.filter((waiter) => !mine.includes(waiter));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState } from '#harness';

      /**
       * A queue of at most four entries between consensus and the machine. When it is full, what is
       * committed stays in the log until there is room: nobody waits for that but the feeder itself.
       */

      const ROOM = 4;

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      interface Channel {
        queue: Item[];
        isOpen: boolean;
      }

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      function channelOf({ own }: RaftState): Channel {
        own['channel'] ??= { queue: [], isOpen: false } satisfies Channel;
        return own['channel'] as Channel;
      }

      /** Async, and yet it waits for nothing: the promise that it returns is kept at once. */
      export async function onCommitAdvanced(state: RaftState, ctx: RaftContext): Promise<void> {
        feed(state, ctx);
        if (!channelOf(state).isOpen) void consume(state, ctx);
      }

      function feed(state: RaftState, ctx: RaftContext): void {
        const { queue } = channelOf(state);
        for (;;) {
          const index = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
          const entry = index <= state.commitIndex ? ctx.log.entriesFrom(state, index)[0] : undefined;
          if (queue.length >= ROOM || !entry) return;
          queue.push({ index, entry });
        }
      }

      async function consume(state: RaftState, ctx: RaftContext): Promise<void> {
        const channel = channelOf(state);
        channel.isOpen = true;
        for (let item = channel.queue[0]; item !== undefined; item = channel.queue[0]) {
          await take(state, item, ctx);
          channel.queue.shift();
          feed(state, ctx);
          // Others get their turn in between.
          await ctx.after(0);
        }
        channel.isOpen = false;
      }

      async function take(state: RaftState, { index, entry }: Item, ctx: RaftContext): Promise<void> {
        if (index <= state.lastApplied) return;
        const { command } = entry;
        const session = state.sessions[`client:${command.clientId ?? ''}`] as Session | undefined;
        const isRepeated = command.seq !== undefined && session !== undefined && command.seq <= session.seq;
        const done = await ctx.execute(state.machine, { index, command: isRepeated ? { op: 'noop' } : command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const result = isRepeated ? repeated(command, session) : done;
        if (command.seq !== undefined && !isRepeated) state.sessions[`client:${command.clientId ?? ''}`] = { seq: command.seq, result } satisfies Session;
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        answer(state, { index, entry }, result, ctx);
      }

      function repeated({ seq }: Command, session: Session): ApplyResult {
        return seq === session.seq ? session.result : { ok: false, error: 'a later one came first' };
      }

      function answer(state: RaftState, { index, entry }: Item, result: ApplyResult, ctx: RaftContext): void {
        const mine = state.waiting.filter((waiter) => waiter.index === index && waiter.term === entry.term);
        for (const { request } of mine) ctx.reply(result, request);
        state.waiting = state.waiting.filter((waiter) => !mine.includes(waiter));
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
solutions/task-07-apply-channel/accepted/callback-push.ts:
  - release: 0.1.0+de4fee02
    textDigest: b02348b5b44cf57bb4158723089666d1851841cd
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        ApplyResult,
        ClientCommand,
        Command,
        Index,
        LogEntry,
        RaftContext,
        RaftState,
        WholeParts,
      } from '#harness';

      /**
       * Commits are pushed one by one to a callback that runs under a mutex, which makes it the one
       * consumer. A retry whose result is known is answered without the log.
       */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      type Sessions = Record<string, ReadonlyMap<string, Session>>;

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        const pushed = Math.max((state.own['pushed'] as Index | undefined) ?? 0, state.lastApplied);
        state.own['pushed'] = Math.max(pushed, state.commitIndex);
        for (let index = pushed + 1; index <= state.commitIndex; index++)
          void ctx.runExclusive(() => onCommitted(state, index, ctx));
      }

      async function onCommitted(state: RaftState, index: Index, ctx: RaftContext): Promise<void> {
        if (index !== state.lastApplied + 1) return;
        const entry = ctx.log.entriesFrom(state, index)[0];
        if (!entry) return;
        const known = remembered(state, entry.command);
        const executed = await ctx.execute(state.machine, {
          index,
          command: known === undefined ? entry.command : { op: 'noop' },
        });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const result = known ?? executed;
        if (known === undefined) remember(state, entry.command, result);
        state.lastApplied++;
        ctx.apply(index, entry, result);
        reply(state, index, entry, result, ctx);
      }

      function reply(state: RaftState, index: Index, { term }: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        for (const waiter of [...state.waiting]) {
          if (waiter.index !== index) continue;
          state.waiting.splice(state.waiting.indexOf(waiter), 1);
          ctx.reply(waiter.term === term ? result : { ok: false, error: 'unknown' }, waiter.request);
        }
      }

      const mapOf = ({ sessions }: RaftState): ReadonlyMap<string, Session> =>
        (sessions as Sessions)['clients'] ?? new Map<string, Session>();

      function remembered(state: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        const session = clientId === undefined ? undefined : mapOf(state).get(clientId);
        // Nobody waits for a request that is over: any result will do.
        return session === undefined || seq === undefined || seq > session.seq ? undefined : session.result;
      }

      function remember(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
        if (clientId !== undefined && seq !== undefined)
          (state.sessions as Sessions)['clients'] = new Map(mapOf(state)).set(clientId, { seq, result });
      }

      export function onRequest(state: RaftState, { command }: ClientCommand): ApplyResult | undefined {
        return remembered(state, command);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const { waiting } = state;
        state.waiting = [];
        waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
      }
  - release: 0.1.0+8649c812
    text: |
      import type { ApplyResult, ClientCommand, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /**
       * Commits are pushed one by one to a callback that runs under a mutex, which makes it the one
       * consumer. A retry whose result is known is answered without the log.
       */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      type Sessions = Record<string, ReadonlyMap<string, Session>>;

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        const pushed = Math.max((state.own['pushed'] as Index | undefined) ?? 0, state.lastApplied);
        state.own['pushed'] = Math.max(pushed, state.commitIndex);
        for (let index = pushed + 1; index <= state.commitIndex; index++) void ctx.runExclusive(() => onCommitted(state, index, ctx));
      }

      async function onCommitted(state: RaftState, index: Index, ctx: RaftContext): Promise<void> {
        if (index !== state.lastApplied + 1) return;
        const entry = ctx.log.entriesFrom(state, index)[0];
        if (!entry) return;
        const known = remembered(state, entry.command);
        const executed = await ctx.execute(state.machine, { index, command: known === undefined ? entry.command : { op: 'noop' } });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const result = known ?? executed;
        if (known === undefined) remember(state, entry.command, result);
        state.lastApplied++;
        ctx.apply(index, entry, result);
        reply(state, index, entry, result, ctx);
      }

      function reply(state: RaftState, index: Index, { term }: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        for (const waiter of [...state.waiting]) {
          if (waiter.index !== index) continue;
          state.waiting.splice(state.waiting.indexOf(waiter), 1);
          ctx.reply(waiter.term === term ? result : { ok: false, error: 'unknown' }, waiter.request);
        }
      }

      const mapOf = ({ sessions }: RaftState): ReadonlyMap<string, Session> => (sessions as Sessions)['clients'] ?? new Map<string, Session>();

      function remembered(state: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        const session = clientId === undefined ? undefined : mapOf(state).get(clientId);
        // Nobody waits for a request that is over: any result will do.
        return session === undefined || seq === undefined || seq > session.seq ? undefined : session.result;
      }

      function remember(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
        if (clientId !== undefined && seq !== undefined) (state.sessions as Sessions)['clients'] = new Map(mapOf(state)).set(clientId, { seq, result });
      }

      export function onRequest(state: RaftState, { command }: ClientCommand): ApplyResult | undefined {
        return remembered(state, command);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const { waiting } = state;
        state.waiting = [];
        waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, ClientCommand, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /**
       * Commits are pushed one by one to a callback that runs under a mutex, which makes it the one
       * consumer. A retry whose result is known is answered without the log.
       */

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      type Sessions = Record<string, ReadonlyMap<string, Session>>;

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        const pushed = Math.max((state.own['pushed'] as Index | undefined) ?? 0, state.lastApplied);
        state.own['pushed'] = Math.max(pushed, state.commitIndex);
        for (let index = pushed + 1; index <= state.commitIndex; index++) void ctx.runExclusive(() => onCommitted(state, index, ctx));
      }

      async function onCommitted(state: RaftState, index: Index, ctx: RaftContext): Promise<void> {
        if (index !== state.lastApplied + 1) return;
        const entry = ctx.log.entriesFrom(state, index)[0];
        if (!entry) return;
        const known = remembered(state, entry.command);
        const executed = await ctx.execute(state.machine, { index, command: known === undefined ? entry.command : { op: 'noop' } });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const result = known ?? executed;
        if (known === undefined) remember(state, entry.command, result);
        state.lastApplied++;
        ctx.apply(index, entry, result);
        reply(state, index, entry, result, ctx);
      }

      function reply(state: RaftState, index: Index, { term }: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        for (const waiter of [...state.waiting]) {
          if (waiter.index !== index) continue;
          state.waiting.splice(state.waiting.indexOf(waiter), 1);
          ctx.reply(waiter.term === term ? result : { ok: false, error: 'unknown' }, waiter.request);
        }
      }

      const mapOf = ({ sessions }: RaftState): ReadonlyMap<string, Session> => (sessions as Sessions)['clients'] ?? new Map<string, Session>();

      function remembered(state: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        const session = clientId === undefined ? undefined : mapOf(state).get(clientId);
        if (session === undefined || seq === undefined || seq > session.seq) return undefined;
        return seq === session.seq ? session.result : { ok: false, error: 'this request is over' };
      }

      function remember(state: RaftState, { clientId, seq }: Command, result: ApplyResult): void {
        if (clientId !== undefined && seq !== undefined) (state.sessions as Sessions)['clients'] = new Map(mapOf(state)).set(clientId, { seq, result });
      }

      export function onRequest(state: RaftState, { command }: ClientCommand): ApplyResult | undefined {
        return remembered(state, command);
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const { waiting } = state;
        state.waiting = [];
        waiting.forEach(({ request }) => ctx.reply({ ok: false, error: 'unknown' }, request));
      }
solutions/task-07-apply-channel/accepted/endless-poll.ts:
  - release: 0.1.0+de4fee02
    textDigest: fa31d1f051ca86d91b2e653c08f90f39f8a39e04
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, LogEntry, RaftContext, RaftState } from '#harness';

      /** One loop that looks every few milliseconds whether something is committed, for as long as its server lives. */

      const EVERY_MS = 7;

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        if (state.own['polls'] === true) return;
        state.own['polls'] = true;
        void poll(state, ctx);
      }

      async function poll(state: RaftState, ctx: RaftContext): Promise<never> {
        for (;;) {
          await ctx.after(EVERY_MS);
          while (state.lastApplied < state.commitIndex) await applyNext(state, ctx);
        }
      }

      async function applyNext(state: RaftState, ctx: RaftContext): Promise<void> {
        const index = state.lastApplied + 1;
        const entry = ctx.log.entriesFrom(state, index)[0] as LogEntry;
        const known = knownResult(state, entry.command);
        const result = await ctx.execute(state.machine, { index, command: known ? { op: 'noop' } : entry.command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const { clientId, seq } = entry.command;
        if (!known && clientId !== undefined && seq !== undefined)
          state.sessions[`of ${clientId}`] = { seq, result } satisfies Session;
        state.lastApplied = index;
        ctx.apply(index, entry, known ?? result);
        const due = state.waiting.filter((waiter) => waiter.index === index);
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due)
          ctx.reply(term === entry.term ? (known ?? result) : { ok: false, error: 'unknown' }, request);
      }

      function knownResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        const session = sessions[`of ${clientId ?? ''}`] as Session | undefined;
        if (session === undefined || seq === undefined || seq > session.seq) return undefined;
        return seq === session.seq ? session.result : { ok: false, error: 'superseded' };
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, LogEntry, RaftContext, RaftState } from '#harness';

      /** One loop that looks every few milliseconds whether something is committed, for as long as its server lives. */

      const EVERY_MS = 7;

      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        if (state.own['polls'] === true) return;
        state.own['polls'] = true;
        void poll(state, ctx);
      }

      async function poll(state: RaftState, ctx: RaftContext): Promise<never> {
        for (;;) {
          await ctx.after(EVERY_MS);
          while (state.lastApplied < state.commitIndex) await applyNext(state, ctx);
        }
      }

      async function applyNext(state: RaftState, ctx: RaftContext): Promise<void> {
        const index = state.lastApplied + 1;
        const entry = ctx.log.entriesFrom(state, index)[0] as LogEntry;
        const known = knownResult(state, entry.command);
        const result = await ctx.execute(state.machine, { index, command: known ? { op: 'noop' } : entry.command });
        // A snapshot that came meanwhile has brought this server further, and the entry with it.
        if (state.lastApplied !== index - 1) return;
        const { clientId, seq } = entry.command;
        if (!known && clientId !== undefined && seq !== undefined) state.sessions[`of ${clientId}`] = { seq, result } satisfies Session;
        state.lastApplied = index;
        ctx.apply(index, entry, known ?? result);
        const due = state.waiting.filter((waiter) => waiter.index === index);
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due) ctx.reply(term === entry.term ? (known ?? result) : { ok: false, error: 'unknown' }, request);
      }

      function knownResult({ sessions }: RaftState, { clientId, seq }: Command): ApplyResult | undefined {
        const session = sessions[`of ${clientId ?? ''}`] as Session | undefined;
        if (session === undefined || seq === undefined || seq > session.seq) return undefined;
        return seq === session.seq ? session.result : { ok: false, error: 'superseded' };
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
solutions/task-07-apply-channel/accepted/polled-queue.ts:
  - release: 0.1.0+de4fee02
    textDigest: 6a4e7ee4b84d373dc37a98182e8e543012c0d25f
  - release: 0.1.0+8649c812
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /**
       * A queue that a timer of its own empties, a few entries each time; the machine is called directly.
       * Clients that wait for what is committed already are told of it, whoever leads.
       */

      const BATCH = 3;
      const EVERY_MS = 5;

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      /** By client: the latest seq and its result, as a list of pairs. */
      type Table = (readonly [clientId: string, seq: number, result: ApplyResult])[];

      function queueOf({ own }: RaftState): Item[] {
        own['queue'] ??= [];
        return own['queue'] as Item[];
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        const queue = queueOf(state);
        const from = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
        const fresh = ctx.log.entriesFrom(state, from).slice(0, Math.max(0, state.commitIndex - from + 1));
        for (const [i, entry] of fresh.entries()) queue.push({ index: from + i, entry });
        if (queue.length === 0 || state.own['isTicking'] === true) return;
        state.own['isTicking'] = true;
        ctx.setTimer('turn', EVERY_MS);
      }

      export function onTimer(state: RaftState, name: string, ctx: RaftContext, parts: WholeParts): void {
        if (name !== 'turn') return;
        // A snapshot has taken the place of their entries.
        giveUp(state, ({ index }) => index <= state.lastApplied, ctx);
        const queue = queueOf(state);
        for (const item of queue.splice(0, BATCH)) if (item.index === state.lastApplied + 1) apply(state, item, ctx, parts);
        state.own['isTicking'] = queue.length > 0;
        if (queue.length > 0) ctx.setTimer('turn', EVERY_MS);
      }

      function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext, { machine }: WholeParts): void {
        const result = execute(state, index, entry.command, machine);
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        state.waiting = state.waiting.filter((waiter) => {
          if (waiter.index !== index) return true;
          ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
          return false;
        });
      }

      function execute(state: RaftState, index: Index, command: Command, machine: WholeParts['machine']): ApplyResult {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return machine.applyCommand(state.machine, { index, command });
        const table = (state.sessions['table'] as Table | undefined) ?? [];
        const known = table.find(([id]) => id === clientId);
        if (known && seq <= known[1]) {
          machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
          return seq === known[1] ? known[2] : { ok: false, error: 'old request' };
        }
        const result = machine.applyCommand(state.machine, { index, command });
        state.sessions['table'] = [...table.filter(([id]) => id !== clientId), [clientId, seq, result]] satisfies Table;
        return result;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        // It may be a snapshot that deposes it, and then no turn is due.
        giveUp(state, ({ index }) => index > state.commitIndex || index <= state.lastApplied, ctx);
      }

      function giveUp(state: RaftState, isLost: (waiter: RaftState['waiting'][number]) => boolean, ctx: RaftContext): void {
        for (const { request } of state.waiting.filter(isLost)) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = state.waiting.filter((waiter) => !isLost(waiter));
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /**
       * A queue that a timer of its own empties, a few entries each time; the machine is called directly.
       * Clients that wait for what is committed already are told of it, whoever leads.
       */

      const BATCH = 3;
      const EVERY_MS = 5;

      interface Item {
        readonly index: Index;
        readonly entry: LogEntry;
      }

      /** By client: the latest seq and its result, as a list of pairs. */
      type Table = (readonly [clientId: string, seq: number, result: ApplyResult])[];

      function queueOf({ own }: RaftState): Item[] {
        own['queue'] ??= [];
        return own['queue'] as Item[];
      }

      export function onCommitAdvanced(state: RaftState, ctx: RaftContext): void {
        const queue = queueOf(state);
        const from = Math.max(queue.at(-1)?.index ?? 0, state.lastApplied) + 1;
        const fresh = ctx.log.entriesFrom(state, from).slice(0, Math.max(0, state.commitIndex - from + 1));
        for (const [i, entry] of fresh.entries()) queue.push({ index: from + i, entry });
        if (queue.length === 0 || state.own['isTicking'] === true) return;
        state.own['isTicking'] = true;
        ctx.setTimer('turn', EVERY_MS);
      }

      export function onTimer(state: RaftState, name: string, ctx: RaftContext, parts: WholeParts): void {
        if (name !== 'turn') return;
        const queue = queueOf(state);
        for (const item of queue.splice(0, BATCH)) if (item.index === state.lastApplied + 1) apply(state, item, ctx, parts);
        state.own['isTicking'] = queue.length > 0;
        if (queue.length > 0) ctx.setTimer('turn', EVERY_MS);
      }

      function apply(state: RaftState, { index, entry }: Item, ctx: RaftContext, { machine }: WholeParts): void {
        const result = execute(state, index, entry.command, machine);
        state.lastApplied = index;
        ctx.apply(index, entry, result);
        state.waiting = state.waiting.filter((waiter) => {
          if (waiter.index !== index) return true;
          ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);
          return false;
        });
      }

      function execute(state: RaftState, index: Index, command: Command, machine: WholeParts['machine']): ApplyResult {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return machine.applyCommand(state.machine, { index, command });
        const table = (state.sessions['table'] as Table | undefined) ?? [];
        const known = table.find(([id]) => id === clientId);
        if (known && seq <= known[1]) {
          machine.applyCommand(state.machine, { index, command: { op: 'noop' } });
          return seq === known[1] ? known[2] : { ok: false, error: 'old request' };
        }
        const result = machine.applyCommand(state.machine, { index, command });
        state.sessions['table'] = [...table.filter(([id]) => id !== clientId), [clientId, seq, result]] satisfies Table;
        return result;
      }

      export function onSteppedDown(state: RaftState, ctx: RaftContext): void {
        const isCertain = ({ index }: RaftState['waiting'][number]): boolean => index <= state.commitIndex;
        for (const waiter of state.waiting) if (!isCertain(waiter)) ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
        state.waiting = state.waiting.filter(isCertain);
      }
solutions/task-07-apply-channel/apply-channel.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: f9c11587dfb9681b34f7bbfb36fc0b3748640840
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 7: Apply channel.
      //
      // One background loop applies the committed entries in log order, and Raft never waits for it. The loop also keeps a
      // session per client, so a request that is in the log twice is executed only once.
      //
      // Lesson steps: 1 onCommitAdvanced, applyLoop; 2 replyToWaiters; 3 onSteppedDown; 4 executeOnce, updateSession.

      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /** A client's latest executed request, and that request's result. */
      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /**
       * commitIndex may have moved. Hands every committed entry to the machine, once and in log order, as
       * fast as the machine can take them; moves `lastApplied` along; reports each entry by
       * `ctx.apply(index, entry, result)`; and answers the client that waits for it. If it returns a
       * promise, a follower's reply to its leader waits for that promise. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        // isDraining is set while applyLoop runs. A second loop would execute the same entry again (Raft §5.3), and the
        // running loop will see the new commitIndex.
        if (state.own['isDraining'] === true) return;
        state.own['isDraining'] = true;
        // Don't await the loop: a slow command would delay the reply to the leader, and so delay commits.
        void applyLoop(state, ctx);
      }

      /** Applies entries until lastApplied reaches commitIndex, then clears the flag. At most one call may run at a time. */
      async function applyLoop(state: RaftState, ctx: RaftContext): Promise<void> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          // Only for the type checker: a committed entry stays in the log at least until it is applied.
          if (!entry) break;
          const result = await executeOnce(state, index, entry.command, ctx);
          // If lastApplied changed during the await, this server has installed a snapshot (task 9) that covers this entry.
          // Drop the result, or lastApplied could move backwards (Raft §7).
          if (state.lastApplied + 1 !== index) continue;
          // executeOnce returns as soon as ctx.execute is done, so no other handler runs between the command and these
          // updates. The state machine, lastApplied and the sessions therefore match in every snapshot.
          state.lastApplied = index;
          updateSession(state, entry.command, result);
          ctx.apply(index, entry, result);
          replyToWaiters(state, index, entry, result, ctx);
        }
        // Don't await before clearing the flag. An entry could be committed meanwhile, and no loop would apply it.
        state.own['isDraining'] = false;
      }

      /**
       * Executes the command unless its client's session already has the same or a higher seq. Returns the result for the
       * client. The state machine advances to `index` in either case. Doesn't change the session.
       */
      async function executeOnce(state: RaftState, index: Index, command: Command, ctx: RaftContext): Promise<ApplyResult> {
        const { seq } = command;
        const session = sessionOf(state, command);
        if (session === undefined || seq === undefined || seq > session.seq)
          return ctx.execute(state.machine, { index, command });
        // Here seq is not higher than the session's, so this is a retry or an old request. Executing it could repeat a write
        // or overwrite a later one (Raft §8, thesis §6.3). The state machine allows no gaps between indices, so it gets a
        // no-op instead.
        await ctx.execute(state.machine, { index, command: { op: 'noop' } });
        // A retry gets the saved result. An older request gets an error; any result is fine, as its client no longer waits.
        return seq === session.seq
          ? session.result
          : { ok: false, error: 'a later request of this client was executed already' };
      }

      /** Returns a client's key in `state.sessions`. The prefix makes a client name such as `__proto__` harmless. */
      const sessionKey = (clientId: string): string => `client ${clientId}`;

      /** Returns the session of the command's client, or undefined if there is none yet or the command names no client. */
      function sessionOf(state: RaftState, { clientId }: Command): Session | undefined {
        return clientId === undefined ? undefined : (state.sessions[sessionKey(clientId)] as Session | undefined);
      }

      /** Saves the result of a new request in its client's session. Every server does this, so a future leader has it too. */
      function updateSession(state: RaftState, command: Command, result: ApplyResult): void {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return;
        const session = sessionOf(state, command);
        // An old request must not lower the session's seq, or a retry of the latest request would run again (thesis §6.3).
        if (session === undefined || seq > session.seq)
          state.sessions[sessionKey(clientId)] = { seq, result } satisfies Session;
      }

      /** Replies to every client that waits for `index`, and removes those waiters so that each gets only one reply. */
      function replyToWaiters(state: RaftState, index: Index, entry: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        const waiters = state.waiting.filter((waiter) => waiter.index === index);
        if (waiters.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of waiters) {
          // A different term means that another leader replaced the client's entry. The result then belongs to a different
          // command, so this client must not get it (Raft §5.3: index and term together identify an entry).
          ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
        }
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`; they may try again at another server. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        // The next leader may commit these entries or replace them, so neither success nor failure is a safe reply.
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /** What a client's session remembers: the last request of it that was executed, and the result. */
      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /**
       * commitIndex may have moved. Hands every committed entry to the machine, once and in log order, as
       * fast as the machine can take them; moves `lastApplied` along; reports each entry by
       * `ctx.apply(index, entry, result)`; and answers the client that waits for it. If it returns a
       * promise, a follower's reply to its leader waits for that promise. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        if (state.own['isDraining'] === true) return;
        state.own['isDraining'] = true;
        void drain(state, ctx);
      }

      /** The one consumer: it ends when it has caught up, and the next commit starts it again. */
      async function drain(state: RaftState, ctx: RaftContext): Promise<void> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) break;
          const result = await outcomeOf(state, index, entry.command, ctx);
          // While the machine worked, a snapshot may have brought this server further.
          if (state.lastApplied + 1 !== index) continue;
          state.lastApplied = index;
          remember(state, entry.command, result);
          ctx.apply(index, entry, result);
          answer(state, index, entry, result, ctx);
        }
        state.own['isDraining'] = false;
      }

      /** Executes the command, unless its client's session knows it: then the machine only counts the index. */
      async function outcomeOf(state: RaftState, index: Index, command: Command, ctx: RaftContext): Promise<ApplyResult> {
        const { seq } = command;
        const session = sessionOf(state, command);
        if (session === undefined || seq === undefined || seq > session.seq)
          return ctx.execute(state.machine, { index, command });
        await ctx.execute(state.machine, { index, command: { op: 'noop' } });
        return seq === session.seq
          ? session.result
          : { ok: false, error: 'a later request of this client was executed already' };
      }

      /** Keys that no name of a client can turn into something else, as `__proto__` would. */
      const keyOf = (clientId: string): string => `client ${clientId}`;

      function sessionOf(state: RaftState, { clientId }: Command): Session | undefined {
        return clientId === undefined ? undefined : (state.sessions[keyOf(clientId)] as Session | undefined);
      }

      function remember(state: RaftState, command: Command, result: ApplyResult): void {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return;
        const session = sessionOf(state, command);
        if (session === undefined || seq > session.seq) state.sessions[keyOf(clientId)] = { seq, result } satisfies Session;
      }

      /** Whoever waits for this entry, by index and term, hears its result; whoever waited for another one there has lost it. */
      function answer(state: RaftState, index: Index, entry: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due)
          ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`; they may try again at another server. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+8649c812
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /** What a client's session remembers: the last request of it that was executed, and the result. */
      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /**
       * commitIndex may have moved. Hands every committed entry to the machine, once and in log order, as
       * fast as the machine can take them; moves `lastApplied` along; reports each entry by
       * `ctx.apply(index, entry, result)`; and answers the client that waits for it. If it returns a
       * promise, a follower's reply to its leader waits for that promise. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        if (state.own['isDraining'] === true) return;
        state.own['isDraining'] = true;
        void drain(state, ctx);
      }

      /** The one consumer: it ends when it has caught up, and the next commit starts it again. */
      async function drain(state: RaftState, ctx: RaftContext): Promise<void> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) break;
          const result = await outcomeOf(state, index, entry.command, ctx);
          // While the machine worked, a snapshot may have brought this server further.
          if (state.lastApplied + 1 !== index) continue;
          state.lastApplied = index;
          remember(state, entry.command, result);
          ctx.apply(index, entry, result);
          answer(state, index, entry, result, ctx);
        }
        state.own['isDraining'] = false;
      }

      /** Executes the command, unless its client's session knows it: then the machine only counts the index. */
      async function outcomeOf(state: RaftState, index: Index, command: Command, ctx: RaftContext): Promise<ApplyResult> {
        const { seq } = command;
        const session = sessionOf(state, command);
        if (session === undefined || seq === undefined || seq > session.seq) return ctx.execute(state.machine, { index, command });
        await ctx.execute(state.machine, { index, command: { op: 'noop' } });
        return seq === session.seq ? session.result : { ok: false, error: 'a later request of this client was executed already' };
      }

      /** Keys that no name of a client can turn into something else, as `__proto__` would. */
      const keyOf = (clientId: string): string => `client ${clientId}`;

      function sessionOf(state: RaftState, { clientId }: Command): Session | undefined {
        return clientId === undefined ? undefined : (state.sessions[keyOf(clientId)] as Session | undefined);
      }

      function remember(state: RaftState, command: Command, result: ApplyResult): void {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return;
        const session = sessionOf(state, command);
        if (session === undefined || seq > session.seq) state.sessions[keyOf(clientId)] = { seq, result } satisfies Session;
      }

      /** Whoever waits for this entry, by index and term, hears its result; whoever waited for another one there has lost it. */
      function answer(state: RaftState, index: Index, entry: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due) ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just stopped leading; `role` has changed already. Answer the clients that still
       * wait with `{ ok: false, error: 'unknown' }`; they may try again at another server. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, LogEntry, RaftContext, RaftState, WholeParts } from '#harness';

      /** What a client's session remembers: the last request of it that was executed, and the result. */
      interface Session {
        readonly seq: number;
        readonly result: ApplyResult;
      }

      /**
       * commitIndex may have moved. Sees to it that every committed entry comes to the machine, each
       * once and in log order, at the machine's own pace; that `lastApplied` says how far it is; and that
       * `ctx.apply(index, entry, result)` reports each entry, and the client that waits for it is
       * answered. What it returns, if it is a promise, the answer to the leader waits for. Raft §5.3, §8.
       */
      export function onCommitAdvanced(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        if (state.own['isDraining'] === true) return;
        state.own['isDraining'] = true;
        void drain(state, ctx);
      }

      /** The one consumer: it ends when it has caught up, and the next commit starts it again. */
      async function drain(state: RaftState, ctx: RaftContext): Promise<void> {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) break;
          const result = await outcomeOf(state, index, entry.command, ctx);
          // While the machine worked, a snapshot may have brought this server further.
          if (state.lastApplied + 1 !== index) continue;
          state.lastApplied = index;
          remember(state, entry.command, result);
          ctx.apply(index, entry, result);
          answer(state, index, entry, result, ctx);
        }
        state.own['isDraining'] = false;
      }

      /** Executes the command, unless its client's session knows it: then the machine only counts the index. */
      async function outcomeOf(state: RaftState, index: Index, command: Command, ctx: RaftContext): Promise<ApplyResult> {
        const { seq } = command;
        const session = sessionOf(state, command);
        if (session === undefined || seq === undefined || seq > session.seq) return ctx.execute(state.machine, { index, command });
        await ctx.execute(state.machine, { index, command: { op: 'noop' } });
        return seq === session.seq ? session.result : { ok: false, error: 'a later request of this client was executed already' };
      }

      /** Keys that no name of a client can turn into something else, as `__proto__` would. */
      const keyOf = (clientId: string): string => `client ${clientId}`;

      function sessionOf(state: RaftState, { clientId }: Command): Session | undefined {
        return clientId === undefined ? undefined : (state.sessions[keyOf(clientId)] as Session | undefined);
      }

      function remember(state: RaftState, command: Command, result: ApplyResult): void {
        const { clientId, seq } = command;
        if (clientId === undefined || seq === undefined) return;
        const session = sessionOf(state, command);
        if (session === undefined || seq > session.seq) state.sessions[keyOf(clientId)] = { seq, result } satisfies Session;
      }

      /** Whoever waits for this entry, by index and term, hears its result; whoever waited for another one there has lost it. */
      function answer(state: RaftState, index: Index, entry: LogEntry, result: ApplyResult, ctx: RaftContext): void {
        const due = state.waiting.filter((waiter) => waiter.index === index);
        if (due.length === 0) return;
        state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
        for (const { term, request } of due) ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);
      }

      /**
       * This server has just ceased to lead, and `role` says so. The clients that still wait hear
       * `{ ok: false, error: 'unknown' }`, and may try again elsewhere. Raft §8.
       */
      export function onSteppedDown(state: RaftState, ctx: RaftContext, _parts: WholeParts): void {
        for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);
        state.waiting = [];
      }
