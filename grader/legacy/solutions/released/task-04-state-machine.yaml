solutions/task-04-state-machine/accepted/bare-object.ts:
  - release: 0.1.0+de4fee02
    textDigest: 3206a7723f5cfb8079ff3e94660c2ece86045013
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: an object without a prototype, in which no key is known that nobody
       * has put there. Values are compared field by field, copied when they come in and when they go out.
       */
      interface Contents {
        at: Index;
        readonly cells: Record<string, Plain>;
      }

      const copy = <T>(value: T): T => structuredClone(value);

      const known: readonly string[] = ['put', 'get', 'delete', 'cas', 'noop'];

      export function newMachine(): Machine {
        return { at: 0, cells: Object.create(null) as Record<string, Plain> };
      }

      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const contents = machine as unknown as Contents;
        if (index !== contents.at + 1) throw new Error(`not due: ${index}`);
        contents.at += 1;
        const { cells } = contents;
        if (!known.includes(command.op)) return { ok: false, error: 'what is that?' };
        if (command.op === 'noop') return { ok: true, value: null };
        if (command.op === 'get') return { ok: true, value: command.key in cells ? copy(cells[command.key]) : null };
        if (command.op === 'put') cells[command.key] = copy(command.value);
        else if (command.op === 'delete') Reflect.deleteProperty(cells, command.key);
        else {
          if (!(command.key in cells)) return { ok: false, error: `${command.key} is not there` };
          const current = cells[command.key];
          if (!isSame(current, command.expected))
            return { ok: false, error: `${command.key} holds ${JSON.stringify(current)}` };
          cells[command.key] = copy(command.value);
        }
        return { ok: true, value: null };
      }

      function isSame(a: Plain, b: Plain): boolean {
        if (Object.is(a, b)) return true;
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
        if (Array.isArray(a) !== Array.isArray(b)) return false;
        const [left, right] = [Object.entries(a), Object.entries(b)];
        const others = new Map<string, Plain>(right as [string, Plain][]);
        return (
          left.length === right.length &&
          left.every(([key, value]) => others.has(key) && isSame(value as Plain, others.get(key)))
        );
      }

      export function digest(machine: Machine): string {
        return JSON.stringify(inOrder((machine as unknown as Contents).cells));
      }

      /** Objects become lists of their fields, sorted by name. */
      function inOrder(value: Plain): unknown {
        if (Array.isArray(value)) return { list: value.map(inOrder) };
        if (typeof value !== 'object' || value === null) return value;
        const fields = Object.entries(value).map(([key, item]) => [key, inOrder(item as Plain)] as const);
        return fields.sort(([a], [b]) => (a < b ? -1 : 1));
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        const { lastApplied, commitIndex } = state;
        const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
        for (const entry of batch) {
          state.lastApplied++;
          ctx.apply(
            state.lastApplied,
            entry,
            applyCommand(state.machine, { index: state.lastApplied, command: entry.command }),
          );
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: an object without a prototype, in which no key is known that nobody
       * has put there. Values are compared field by field, copied when they come in and when they go out.
       */
      interface Contents {
        at: Index;
        readonly cells: Record<string, Plain>;
      }

      const copy = <T>(value: T): T => structuredClone(value);

      const known: readonly string[] = ['put', 'get', 'delete', 'cas', 'noop'];

      export function newMachine(): Machine {
        return { at: 0, cells: Object.create(null) as Record<string, Plain> };
      }

      export function applyCommand(machine: Machine, { index, command }: { readonly index: Index; readonly command: Command }): ApplyResult {
        const contents = machine as unknown as Contents;
        if (index !== contents.at + 1) throw new Error(`not due: ${index}`);
        contents.at += 1;
        const { cells } = contents;
        if (!known.includes(command.op)) return { ok: false, error: 'what is that?' };
        if (command.op === 'noop') return { ok: true, value: null };
        if (command.op === 'get') return { ok: true, value: command.key in cells ? copy(cells[command.key]) : null };
        if (command.op === 'put') cells[command.key] = copy(command.value);
        else if (command.op === 'delete') Reflect.deleteProperty(cells, command.key);
        else {
          if (!(command.key in cells)) return { ok: false, error: `${command.key} is not there` };
          const current = cells[command.key];
          if (!isSame(current, command.expected)) return { ok: false, error: `${command.key} holds ${JSON.stringify(current)}` };
          cells[command.key] = copy(command.value);
        }
        return { ok: true, value: null };
      }

      function isSame(a: Plain, b: Plain): boolean {
        if (Object.is(a, b)) return true;
        if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
        if (Array.isArray(a) !== Array.isArray(b)) return false;
        const [left, right] = [Object.entries(a), Object.entries(b)];
        const others = new Map<string, Plain>(right as [string, Plain][]);
        return left.length === right.length && left.every(([key, value]) => others.has(key) && isSame(value as Plain, others.get(key)));
      }

      export function digest(machine: Machine): string {
        return JSON.stringify(inOrder((machine as unknown as Contents).cells));
      }

      /** Objects become lists of their fields, sorted by name. */
      function inOrder(value: Plain): unknown {
        if (Array.isArray(value)) return { list: value.map(inOrder) };
        if (typeof value !== 'object' || value === null) return value;
        const fields = Object.entries(value).map(([key, item]) => [key, inOrder(item as Plain)] as const);
        return fields.sort(([a], [b]) => (a < b ? -1 : 1));
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        const { lastApplied, commitIndex } = state;
        const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
        for (const entry of batch) {
          state.lastApplied++;
          ctx.apply(state.lastApplied, entry, applyCommand(state.machine, { index: state.lastApplied, command: entry.command }));
        }
      }
solutions/task-04-state-machine/accepted/copy-on-write.ts:
  - release: 0.1.0+de4fee02
    textDigest: 8f779ee744bf719b75461ce48a4fb1063626db33
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: no table is ever changed. A command makes a new one, frozen with all
       * its values, so that what is handed out can be shared and still not be changed.
       */
      interface Contents {
        table: readonly (readonly [key: string, value: Plain])[];
        applied: Index;
      }

      export function newMachine(): Machine {
        const contents: Contents = { table: [], applied: 0 };
        return contents as unknown as Machine;
      }

      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const contents = machine as unknown as Contents;
        if (contents.applied !== index - 1) throw new RangeError(`${index} is not next after ${contents.applied}`);
        const [table, result] = next(contents.table, command);
        contents.table = table;
        contents.applied = index;
        return result;
      }

      type Table = Contents['table'];

      /** The rows stay sorted by key, in code-unit order. */
      function next(table: Table, command: Command): readonly [Table, ApplyResult] {
        const nothing: ApplyResult = { ok: true, value: null };
        const current = 'key' in command ? table.find(([key]) => key === command.key) : undefined;
        switch (command.op) {
          case 'noop':
            return [table, nothing];
          case 'get':
            return [table, current ? { ok: true, value: frozen(current[1]) } : nothing];
          case 'put':
            return [withRow(table, command.key, command.value), nothing];
          case 'delete':
            return [table.filter((row) => row !== current), nothing];
          case 'cas':
            if (!current || textOf(current[1]) !== textOf(command.expected))
              return [table, { ok: false, error: 'compared, and not set' }];
            return [withRow(table, command.key, command.value), nothing];
          default:
            return [table, { ok: false, error: 'unknown' }];
        }
      }

      function withRow(table: Table, key: string, value: Plain): Table {
        const rows = table.filter(([other]) => other !== key);
        const at = rows.findIndex(([other]) => other > key);
        return rows.toSpliced(at < 0 ? rows.length : at, 0, [key, frozen(value)]);
      }

      /** A copy that nobody can change. */
      function frozen(value: Plain): Plain {
        if (typeof value !== 'object' || value === null) return value;
        const copied: Plain = Array.isArray(value)
          ? value.map(frozen)
          : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, frozen(item as Plain)]));
        return Object.freeze(copied);
      }

      export function digest(machine: Machine): string {
        return textOf((machine as unknown as Contents).table);
      }

      function textOf(value: Plain): string {
        if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
        if (typeof value !== 'object' || value === null)
          return typeof value === 'string' ? JSON.stringify(value) : String(value);
        const keys = Object.keys(value).sort();
        return `{${keys.map((key) => `${JSON.stringify(key)}:${textOf((value as Record<string, Plain>)[key])}`).join()}}`;
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        while (state.commitIndex > state.lastApplied) {
          const [entry] = ctx.log.entriesFrom(state, ++state.lastApplied);
          if (entry)
            ctx.apply(
              state.lastApplied,
              entry,
              applyCommand(state.machine, { index: state.lastApplied, command: entry.command }),
            );
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: no table is ever changed. A command makes a new one, frozen with all
       * its values, so that what is handed out can be shared and still not be changed.
       */
      interface Contents {
        table: readonly (readonly [key: string, value: Plain])[];
        applied: Index;
      }

      export function newMachine(): Machine {
        const contents: Contents = { table: [], applied: 0 };
        return contents as unknown as Machine;
      }

      export function applyCommand(machine: Machine, { index, command }: { readonly index: Index; readonly command: Command }): ApplyResult {
        const contents = machine as unknown as Contents;
        if (contents.applied !== index - 1) throw new RangeError(`${index} is not next after ${contents.applied}`);
        const [table, result] = next(contents.table, command);
        contents.table = table;
        contents.applied = index;
        return result;
      }

      type Table = Contents['table'];

      /** The rows stay sorted by key, in code-unit order. */
      function next(table: Table, command: Command): readonly [Table, ApplyResult] {
        const nothing: ApplyResult = { ok: true, value: null };
        const current = 'key' in command ? table.find(([key]) => key === command.key) : undefined;
        switch (command.op) {
          case 'noop':
            return [table, nothing];
          case 'get':
            return [table, current ? { ok: true, value: frozen(current[1]) } : nothing];
          case 'put':
            return [withRow(table, command.key, command.value), nothing];
          case 'delete':
            return [table.filter((row) => row !== current), nothing];
          case 'cas':
            if (!current || textOf(current[1]) !== textOf(command.expected)) return [table, { ok: false, error: 'compared, and not set' }];
            return [withRow(table, command.key, command.value), nothing];
          default:
            return [table, { ok: false, error: 'unknown' }];
        }
      }

      function withRow(table: Table, key: string, value: Plain): Table {
        const rows = table.filter(([other]) => other !== key);
        const at = rows.findIndex(([other]) => other > key);
        return rows.toSpliced(at < 0 ? rows.length : at, 0, [key, frozen(value)]);
      }

      /** A copy that nobody can change. */
      function frozen(value: Plain): Plain {
        if (typeof value !== 'object' || value === null) return value;
        const copied: Plain = Array.isArray(value) ? value.map(frozen) : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, frozen(item as Plain)]));
        return Object.freeze(copied);
      }

      export function digest(machine: Machine): string {
        return textOf((machine as unknown as Contents).table);
      }

      function textOf(value: Plain): string {
        if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
        if (typeof value !== 'object' || value === null) return typeof value === 'string' ? JSON.stringify(value) : String(value);
        const keys = Object.keys(value).sort();
        return `{${keys.map((key) => `${JSON.stringify(key)}:${textOf((value as Record<string, Plain>)[key])}`).join()}}`;
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        while (state.commitIndex > state.lastApplied) {
          const [entry] = ctx.log.entriesFrom(state, ++state.lastApplied);
          if (entry) ctx.apply(state.lastApplied, entry, applyCommand(state.machine, { index: state.lastApplied, command: entry.command }));
        }
      }
solutions/task-04-state-machine/accepted/one-by-one.ts:
  - release: 0.1.0+de4fee02
    textDigest: cd243ea803bb8ab4e61134ffd2677d111cb4a96e
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: each call takes its turn behind the ones before it, and by then looks
       * again at what is to be done. Keys carry a sign in front, so an ordinary object will do.
       */
      interface Contents {
        lastApplied: Index;
        fields: Readonly<Record<string, Plain>>;
      }

      export function newMachine(): Machine {
        return { lastApplied: 0, fields: {} };
      }

      export function applyCommand(
        machine: Machine,
        entry: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const contents = machine as unknown as Contents;
        if (entry.index - contents.lastApplied !== 1) throw new Error('out of turn');
        contents.lastApplied = entry.index;
        try {
          return { ok: true, value: perform(contents, entry.command) };
        } catch (error) {
          return { ok: false, error: (error as Error).message };
        }
      }

      /** Throws where the command can't be carried out; the machine is then as it was. */
      function perform(contents: Contents, command: Command): Plain {
        const name = 'key' in command ? `$${command.key}` : '';
        const current = contents.fields[name];
        switch (command.op) {
          case 'noop':
            return null;
          case 'get':
            return current === undefined ? null : structuredClone(current);
          case 'delete':
            contents.fields = Object.fromEntries(Object.entries(contents.fields).filter(([field]) => field !== name));
            return null;
          case 'cas':
            if (current === undefined || inWords(current) !== inWords(command.expected))
              throw new Error('the value is another');
            contents.fields = { ...contents.fields, [name]: command.value };
            return null;
          case 'put':
            contents.fields = { ...contents.fields, [name]: command.value };
            return null;
          default:
            throw new Error('never heard of it');
        }
      }

      function inWords(value: Plain): string {
        if (typeof value !== 'object' || value === null) return `${typeof value} ${String(value)}`;
        const items = Object.entries(value).map(([key, item]) => JSON.stringify([key, inWords(item as Plain)]));
        return (Array.isArray(value) ? 'list ' : 'object ') + items.sort().join(' ');
      }

      export function digest(machine: Machine): string {
        return inWords((machine as unknown as Contents).fields);
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
        return ctx.runExclusive(async () => {
          while (state.lastApplied < state.commitIndex) {
            const index = state.lastApplied + 1;
            const entry = ctx.log.entriesFrom(state, index).shift();
            if (!entry) return;
            const result = await ctx.execute(state.machine, { index, command: entry.command });
            state.lastApplied = index;
            ctx.apply(index, entry, result);
          }
        });
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: each call takes its turn behind the ones before it, and by then looks
       * again at what is to be done. Keys carry a sign in front, so an ordinary object will do.
       */
      interface Contents {
        lastApplied: Index;
        fields: Readonly<Record<string, Plain>>;
      }

      export function newMachine(): Machine {
        return { lastApplied: 0, fields: {} };
      }

      export function applyCommand(machine: Machine, entry: { readonly index: Index; readonly command: Command }): ApplyResult {
        const contents = machine as unknown as Contents;
        if (entry.index - contents.lastApplied !== 1) throw new Error('out of turn');
        contents.lastApplied = entry.index;
        try {
          return { ok: true, value: perform(contents, entry.command) };
        } catch (error) {
          return { ok: false, error: (error as Error).message };
        }
      }

      /** Throws where the command can't be carried out; the machine is then as it was. */
      function perform(contents: Contents, command: Command): Plain {
        const name = 'key' in command ? `$${command.key}` : '';
        const current = contents.fields[name];
        switch (command.op) {
          case 'noop':
            return null;
          case 'get':
            return current === undefined ? null : structuredClone(current);
          case 'delete':
            contents.fields = Object.fromEntries(Object.entries(contents.fields).filter(([field]) => field !== name));
            return null;
          case 'cas':
            if (current === undefined || inWords(current) !== inWords(command.expected)) throw new Error('the value is another');
            contents.fields = { ...contents.fields, [name]: command.value };
            return null;
          case 'put':
            contents.fields = { ...contents.fields, [name]: command.value };
            return null;
          default:
            throw new Error('never heard of it');
        }
      }

      function inWords(value: Plain): string {
        if (typeof value !== 'object' || value === null) return `${typeof value} ${String(value)}`;
        const items = Object.entries(value).map(([key, item]) => JSON.stringify([key, inWords(item as Plain)]));
        return (Array.isArray(value) ? 'list ' : 'object ') + items.sort().join(' ');
      }

      export function digest(machine: Machine): string {
        return inWords((machine as unknown as Contents).fields);
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
        return ctx.runExclusive(async () => {
          while (state.lastApplied < state.commitIndex) {
            const index = state.lastApplied + 1;
            const entry = ctx.log.entriesFrom(state, index).shift();
            if (!entry) return;
            const result = await ctx.execute(state.machine, { index, command: entry.command });
            state.lastApplied = index;
            ctx.apply(index, entry, result);
          }
        });
      }
solutions/task-04-state-machine/accepted/single-drain.ts:
  - release: 0.1.0+de4fee02
    textDigest: bbebd6f780169f627b13ad8d3b5f893db8573754
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: the machine may take its time. One drain runs at a time; whoever comes
       * meanwhile leaves, since the drain looks at commitIndex again after every entry.
       */
      interface Contents {
        next: Index;
        readonly table: Map<string, string>;
      }

      export function newMachine(): Machine {
        const contents: Contents = { next: 1, table: new Map() };
        return contents as unknown as Machine;
      }

      const nothing: ApplyResult = { ok: true, value: null };

      /** Values lie in the table as texts, so they are compared as texts, and every get makes its own copy. */
      const operations: Record<string, (table: Map<string, string>, command: never) => ApplyResult> = {
        put: (table, { key, value }: { key: string; value: Plain }) => {
          table.set(key, written(value));
          return nothing;
        },
        get: (table, { key }: { key: string }) => {
          const text = table.get(key);
          return text === undefined ? nothing : { ok: true, value: JSON.parse(text) as Plain };
        },
        delete: (table, { key }: { key: string }) => {
          table.delete(key);
          return nothing;
        },
        cas: (table, { key, expected, value }: { key: string; expected: Plain; value: Plain }) => {
          if (table.get(key) !== written(expected)) return { ok: false, error: 'not as expected' };
          table.set(key, written(value));
          return nothing;
        },
        noop: () => nothing,
      };

      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const contents = machine as unknown as Contents;
        if (index !== contents.next) throw new Error(`entry ${contents.next} is due, not ${index}`);
        contents.next++;
        const operation = Object.hasOwn(operations, command.op) ? operations[command.op] : undefined;
        return operation?.(contents.table, command as never) ?? { ok: false, error: `cannot ${command.op}` };
      }

      /** JSON with the fields of objects in order. */
      function written(value: Plain): string {
        return JSON.stringify(value, (_key, item: unknown) => {
          if (typeof item !== 'object' || item === null || Array.isArray(item)) return item;
          return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
        });
      }

      export function digest(machine: Machine): string {
        const { table } = machine as unknown as Contents;
        const keys = [...table.keys()].sort();
        return JSON.stringify(keys.map((key) => [key, table.get(key)]));
      }

      export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
        if (state.own['isDraining']) return;
        state.own['isDraining'] = true;
        for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {
          const [entry] = ctx.log.entriesFrom(state, index);
          if (!entry) break;
          const result = await ctx.execute(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
        state.own['isDraining'] = false;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /**
       * Another correct design: the machine may take its time. One drain runs at a time; whoever comes
       * meanwhile leaves, since the drain looks at commitIndex again after every entry.
       */
      interface Contents {
        next: Index;
        readonly table: Map<string, string>;
      }

      export function newMachine(): Machine {
        const contents: Contents = { next: 1, table: new Map() };
        return contents as unknown as Machine;
      }

      const nothing: ApplyResult = { ok: true, value: null };

      /** Values lie in the table as texts, so they are compared as texts, and every get makes its own copy. */
      const operations: Record<string, (table: Map<string, string>, command: never) => ApplyResult> = {
        put: (table, { key, value }: { key: string; value: Plain }) => {
          table.set(key, written(value));
          return nothing;
        },
        get: (table, { key }: { key: string }) => {
          const text = table.get(key);
          return text === undefined ? nothing : { ok: true, value: JSON.parse(text) as Plain };
        },
        delete: (table, { key }: { key: string }) => {
          table.delete(key);
          return nothing;
        },
        cas: (table, { key, expected, value }: { key: string; expected: Plain; value: Plain }) => {
          if (table.get(key) !== written(expected)) return { ok: false, error: 'not as expected' };
          table.set(key, written(value));
          return nothing;
        },
        noop: () => nothing,
      };

      export function applyCommand(machine: Machine, { index, command }: { readonly index: Index; readonly command: Command }): ApplyResult {
        const contents = machine as unknown as Contents;
        if (index !== contents.next) throw new Error(`entry ${contents.next} is due, not ${index}`);
        contents.next++;
        const operation = Object.hasOwn(operations, command.op) ? operations[command.op] : undefined;
        return operation?.(contents.table, command as never) ?? { ok: false, error: `cannot ${command.op}` };
      }

      /** JSON with the fields of objects in order. */
      function written(value: Plain): string {
        return JSON.stringify(value, (_key, item: unknown) => {
          if (typeof item !== 'object' || item === null || Array.isArray(item)) return item;
          return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
        });
      }

      export function digest(machine: Machine): string {
        const { table } = machine as unknown as Contents;
        const keys = [...table.keys()].sort();
        return JSON.stringify(keys.map((key) => [key, table.get(key)]));
      }

      export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
        if (state.own['isDraining']) return;
        state.own['isDraining'] = true;
        for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {
          const [entry] = ctx.log.entriesFrom(state, index);
          if (!entry) break;
          const result = await ctx.execute(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
        state.own['isDraining'] = false;
      }
solutions/task-04-state-machine/accepted/supplied-helpers.ts:
  - release: 1.1.0
    textDigest: 100adac64c277ba5bcc590fb83ca491c8936f65b
solutions/task-04-state-machine/state-machine.ts:
  - release: 1.1.0
    textDigest: 069b9359f1c46f9a089529f74ae51137fd578c09
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 4: State machine.
      //
      // Every server applies the committed entries in log order, each once. A command's result depends only on the commands
      // before it, so all servers end up with the same data. A failed command is a result like any other.
      //
      // Lesson steps: 1 and 5 newMachine, applyCommand and their helpers; 2 and 4 applyCommitted; 3 digest.

      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /** The contents of a `Machine`. */
      interface Store {
        /** A Map, because an ordinary object would mishandle keys such as `__proto__`. */
        readonly values: Map<string, Plain>;
        /** The machine's own copy of state.lastApplied. applyCommand uses it to detect a skipped or repeated entry. */
        lastApplied: Index;
      }

      export function newMachine(): Machine {
        const store: Store = { values: new Map(), lastApplied: 0 };
        return store as unknown as Machine;
      }

      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const store = machine as unknown as Store;
        const expectedIndex = store.lastApplied + 1;
        // Skipping or repeating an entry would make this server's data differ from the others' (Raft §2).
        if (index !== expectedIndex) throw new RangeError(`expected entry ${expectedIndex}, but got entry ${index}`);
        // The entry counts as applied even if its command fails.
        store.lastApplied = index;
        return runCommand(store.values, command);
      }

      const OK: ApplyResult = { ok: true, value: null };

      /** Runs a command on `values`. A failure changes nothing, and is returned instead of thrown. */
      function runCommand(values: Map<string, Plain>, command: Command): ApplyResult {
        switch (command.op) {
          case 'put':
            values.set(command.key, command.value);
            return OK;
          case 'get':
            // Return a copy. Otherwise a caller that modifies the result would change this server's store and log.
            // A missing key reads as null, which is the value in OK.
            return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : OK;
          case 'delete':
            values.delete(command.key);
            return OK;
          case 'cas':
            // Task 10 looks for this error text.
            if (!values.has(command.key)) return { ok: false, error: 'no such key' };
            if (canonicalString(values.get(command.key)) !== canonicalString(command.expected))
              return { ok: false, error: 'another value' };
            values.set(command.key, command.value);
            return OK;
          case 'noop':
            return OK;
          default:
            // The operation may come from a newer version of the program. Throwing would stop every server at this entry.
            return { ok: false, error: 'unknown operation' };
        }
      }

      export function digest(machine: Machine): string {
        const { values } = machine as unknown as Store;
        return canonicalString(Object.fromEntries(values));
      }

      /**
       * Returns the same string for equal values, and different strings for different values. The order of an object's fields
       * doesn't matter.
       */
      function canonicalString(value: Plain): string {
        // The quotes keep '1' different from 1.
        if (typeof value === 'string') return JSON.stringify(value);
        // Unlike the lesson, this code treats -0 and 0 as different values. That is optional.
        if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
        if (Array.isArray(value)) return `[${value.map(canonicalString).join(',')}]`;
        const record = value as Readonly<Record<string, Plain>>;
        // Use plain sort(). localeCompare depends on language settings, which may differ between servers.
        const fields = Object.keys(record)
          .sort()
          .map((key) => `${JSON.stringify(key)}:${canonicalString(record[key])}`);
        return `{${fields.join(',')}}`;
      }

      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        // Stop at commitIndex. A later leader may replace uncommitted entries, and a command can't be undone (Raft §5.3).
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          // Only for the type checker: a committed entry stays in the log at least until it is applied.
          if (!entry) return;
          const result = applyCommand(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 4: State machine.
      //
      // Every server applies the committed entries in log order, each once. A command's result depends only on the commands
      // before it, so all servers end up with the same data. A failed command is a result like any other.
      //
      // Lesson steps: 1 newMachine, runCommand; 2 canonicalString, digest; 3 applyCommand, runCommand; 4 applyCommitted.

      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /** The contents of a `Machine`. */
      interface Store {
        /** A Map, because an ordinary object would mishandle keys such as `__proto__`. */
        readonly values: Map<string, Plain>;
        /** The machine's own copy of state.lastApplied. applyCommand uses it to detect a skipped or repeated entry. */
        lastApplied: Index;
      }

      /** An empty machine: it has no keys, and entry 1 is due. Any plain data will do. */
      export function newMachine(): Machine {
        const store: Store = { values: new Map(), lastApplied: 0 };
        return store as unknown as Machine;
      }

      /**
       * Applies the command of the entry at `index` to this machine, and returns its result. Throws an
       * Error, and changes nothing, if `index` isn't the one after the last entry that was applied here.
       * Any other failure is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const store = machine as unknown as Store;
        const expectedIndex = store.lastApplied + 1;
        // Skipping or repeating an entry would make this server's data differ from the others' (Raft §2).
        if (index !== expectedIndex) throw new RangeError(`expected entry ${expectedIndex}, but got entry ${index}`);
        // The entry counts as applied even if its command fails.
        store.lastApplied = index;
        return runCommand(store.values, command);
      }

      const OK: ApplyResult = { ok: true, value: null };

      /** Runs a command on `values`. A failure changes nothing, and is returned instead of thrown. */
      function runCommand(values: Map<string, Plain>, command: Command): ApplyResult {
        switch (command.op) {
          case 'put':
            values.set(command.key, command.value);
            return OK;
          case 'get':
            // Return a copy. Otherwise a caller that modifies the result would change this server's store and log.
            // A missing key reads as null, which is the value in OK.
            return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : OK;
          case 'delete':
            values.delete(command.key);
            return OK;
          case 'cas':
            // Task 10 looks for this error text.
            if (!values.has(command.key)) return { ok: false, error: 'no such key' };
            if (canonicalString(values.get(command.key)) !== canonicalString(command.expected))
              return { ok: false, error: 'another value' };
            values.set(command.key, command.value);
            return OK;
          case 'noop':
            return OK;
          default:
            // The operation may come from a newer version of the program. Throwing would stop every server at this entry.
            return { ok: false, error: 'unknown operation' };
        }
      }

      /**
       * A text that is the same for machines with the same keys and values, whatever their
       * history, and different for all others.
       */
      export function digest(machine: Machine): string {
        const { values } = machine as unknown as Store;
        return canonicalString(Object.fromEntries(values));
      }

      /**
       * Returns the same string for equal values, and different strings for different values. The order of an object's fields
       * doesn't matter.
       */
      function canonicalString(value: Plain): string {
        // The quotes keep '1' different from 1.
        if (typeof value === 'string') return JSON.stringify(value);
        // Unlike the lesson, this code treats -0 and 0 as different values. That is optional.
        if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
        if (Array.isArray(value)) return `[${value.map(canonicalString).join(',')}]`;
        const record = value as Readonly<Record<string, Plain>>;
        // Use plain sort(). localeCompare depends on language settings, which may differ between servers.
        const fields = Object.keys(record)
          .sort()
          .map((key) => `${JSON.stringify(key)}:${canonicalString(record[key])}`);
        return `{${fields.join(',')}}`;
      }

      /**
       * commitIndex may have moved: applies the entries up to it, one by one, moves lastApplied along,
       * and reports each applied entry with its result by `ctx.apply(index, entry, result)`. If this
       * function is async, it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        // Stop at commitIndex. A later leader may replace uncommitted entries, and a command can't be undone (Raft §5.3).
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          // Only for the type checker: a committed entry stays in the log at least until it is applied.
          if (!entry) return;
          const result = applyCommand(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /** Keys and values lie in a Map, where a key such as `__proto__` is a key like any other. */
      interface Store {
        readonly values: Map<string, Plain>;
        lastApplied: Index;
      }

      /** An empty machine: it has no keys, and entry 1 is due. Any plain data will do. */
      export function newMachine(): Machine {
        const store: Store = { values: new Map(), lastApplied: 0 };
        return store as unknown as Machine;
      }

      /**
       * Applies the command of the entry at `index` to this machine, and returns its result. Throws an
       * Error, and changes nothing, if `index` isn't the one after the last entry that was applied here.
       * Any other failure is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const store = machine as unknown as Store;
        const due = store.lastApplied + 1;
        if (index !== due) throw new RangeError(`entry ${index} came where entry ${due} is due`);
        store.lastApplied = index;
        return execute(store.values, command);
      }

      const done: ApplyResult = { ok: true, value: null };

      function execute(values: Map<string, Plain>, command: Command): ApplyResult {
        switch (command.op) {
          case 'put':
            values.set(command.key, command.value);
            return done;
          case 'get':
            // What a caller does to its result must not be seen here.
            return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : done;
          case 'delete':
            values.delete(command.key);
            return done;
          case 'cas':
            if (!values.has(command.key)) return { ok: false, error: 'no such key' };
            if (textOf(values.get(command.key)) !== textOf(command.expected)) return { ok: false, error: 'another value' };
            values.set(command.key, command.value);
            return done;
          case 'noop':
            return done;
          default:
            // A later version of the program may know more operations than this one.
            return { ok: false, error: 'unknown operation' };
        }
      }

      /**
       * A text that is the same for machines with the same keys and values, whatever their
       * history, and different for all others.
       */
      export function digest(machine: Machine): string {
        const { values } = machine as unknown as Store;
        return textOf(Object.fromEntries(values));
      }

      /** The same text for equal values: an object's keys are written in code-unit order, which no locale and no history changes. */
      function textOf(value: Plain): string {
        if (typeof value === 'string') return JSON.stringify(value);
        if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
        if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
        const record = value as Readonly<Record<string, Plain>>;
        const fields = Object.keys(record)
          .sort()
          .map((key) => `${JSON.stringify(key)}:${textOf(record[key])}`);
        return `{${fields.join(',')}}`;
      }

      /**
       * commitIndex may have moved: applies the entries up to it, one by one, moves lastApplied along,
       * and reports each applied entry with its result by `ctx.apply(index, entry, result)`. If this
       * function is async, it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) return;
          const result = applyCommand(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /** Keys and values lie in a Map, where a key such as `__proto__` is a key like any other. */
      interface Store {
        readonly values: Map<string, Plain>;
        lastApplied: Index;
      }

      /** An empty machine: it has no keys, and entry 1 is due. Any plain data will do. */
      export function newMachine(): Machine {
        const store: Store = { values: new Map(), lastApplied: 0 };
        return store as unknown as Machine;
      }

      /**
       * Applies the command of the entry at `index` to this machine, and returns its result. Throws an
       * Error, and changes nothing, if `index` isn't the one after the last entry that was applied here.
       * Any other failure is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const store = machine as unknown as Store;
        const due = store.lastApplied + 1;
        if (index !== due) throw new RangeError(`entry ${index} came where entry ${due} is due`);
        store.lastApplied = index;
        return execute(store.values, command);
      }

      const done: ApplyResult = { ok: true, value: null };

      function execute(values: Map<string, Plain>, command: Command): ApplyResult {
        switch (command.op) {
          case 'put':
            values.set(command.key, command.value);
            return done;
          case 'get':
            // What a caller does to its result must not be seen here.
            return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : done;
          case 'delete':
            values.delete(command.key);
            return done;
          case 'cas':
            if (!values.has(command.key)) return { ok: false, error: 'no such key' };
            if (textOf(values.get(command.key)) !== textOf(command.expected)) return { ok: false, error: 'another value' };
            values.set(command.key, command.value);
            return done;
          case 'noop':
            return done;
          default:
            // A later version of the program may know more operations than this one.
            return { ok: false, error: 'unknown operation' };
        }
      }

      /**
       * A text that is the same for machines with the same keys and values, whatever their
       * history, and different for all others.
       */
      export function digest(machine: Machine): string {
        const { values } = machine as unknown as Store;
        return textOf(Object.fromEntries(values));
      }

      /** The same text for equal values: an object's keys are written in code-unit order, which no locale and no history changes. */
      function textOf(value: Plain): string {
        if (typeof value === 'string') return JSON.stringify(value);
        if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
        if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
        const record = value as Readonly<Record<string, Plain>>;
        const fields = Object.keys(record).sort().map((key) => `${JSON.stringify(key)}:${textOf(record[key])}`);
        return `{${fields.join(',')}}`;
      }

      /**
       * commitIndex may have moved: applies the entries up to it, one by one, moves lastApplied along,
       * and reports each applied entry with its result by `ctx.apply(index, entry, result)`. If this
       * function is async, it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) return;
          const result = applyCommand(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
      }
  - release: 0.1.0+3955a851
    text: |
      import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

      /** Keys and values lie in a Map, where a key such as `__proto__` is a key like any other. */
      interface Store {
        readonly values: Map<string, Plain>;
        lastApplied: Index;
      }

      /** A machine that has applied nothing: no key is there, and entry 1 is due. Plain data, of any shape. */
      export function newMachine(): Machine {
        const store: Store = { values: new Map(), lastApplied: 0 };
        return store as unknown as Machine;
      }

      /**
       * Applies the command of the entry at `index` to this machine, and says what came of it.
       * Throws an Error, and changes nothing, if that entry is not the one that is due: the one
       * after the last that was applied here. Anything else is a result. Raft §2, Fig. 2.
       */
      export function applyCommand(
        machine: Machine,
        { index, command }: { readonly index: Index; readonly command: Command },
      ): ApplyResult {
        const store = machine as unknown as Store;
        const due = store.lastApplied + 1;
        if (index !== due) throw new RangeError(`entry ${index} came where entry ${due} is due`);
        store.lastApplied = index;
        return execute(store.values, command);
      }

      const done: ApplyResult = { ok: true, value: null };

      function execute(values: Map<string, Plain>, command: Command): ApplyResult {
        switch (command.op) {
          case 'put':
            values.set(command.key, command.value);
            return done;
          case 'get':
            // What a caller does to its result must not be seen here.
            return values.has(command.key) ? { ok: true, value: structuredClone(values.get(command.key)) } : done;
          case 'delete':
            values.delete(command.key);
            return done;
          case 'cas':
            if (!values.has(command.key)) return { ok: false, error: 'no such key' };
            if (textOf(values.get(command.key)) !== textOf(command.expected)) return { ok: false, error: 'another value' };
            values.set(command.key, command.value);
            return done;
          case 'noop':
            return done;
          default:
            // A later version of the program may know more operations than this one.
            return { ok: false, error: 'unknown operation' };
        }
      }

      /**
       * The same text for machines that hold the same values under the same keys, whatever their
       * history, and another text for machines that don't.
       */
      export function digest(machine: Machine): string {
        const { values } = machine as unknown as Store;
        return textOf(Object.fromEntries(values));
      }

      /** The same text for equal values: an object's keys are written in code-unit order, which no locale and no history changes. */
      function textOf(value: Plain): string {
        if (typeof value === 'string') return JSON.stringify(value);
        if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
        if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
        const record = value as Readonly<Record<string, Plain>>;
        const fields = Object.keys(record).sort().map((key) => `${JSON.stringify(key)}:${textOf(record[key])}`);
        return `{${fields.join(',')}}`;
      }

      /**
       * commitIndex may have moved: brings the machine and lastApplied up to it, and reports each
       * entry with its result by `ctx.apply(index, entry, result)`, when that has happened. May be
       * async; then it can be called again before it is done. Raft Fig. 2 (rules for all servers).
       */
      export function applyCommitted(state: RaftState, ctx: RaftContext): void {
        while (state.lastApplied < state.commitIndex) {
          const index = state.lastApplied + 1;
          const entry = ctx.log.entriesFrom(state, index)[0];
          if (!entry) return;
          const result = applyCommand(state.machine, { index, command: entry.command });
          state.lastApplied = index;
          ctx.apply(index, entry, result);
        }
      }
