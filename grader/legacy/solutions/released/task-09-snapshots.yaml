solutions/task-09-snapshots/accepted/chunks.ts:
  - release: 0.1.0+de4fee02
    textDigest: bebfe7a05a19e9df03be1b97fc32cb0853879bd7
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot is a text that is sent in chunks, one after the other. The leader
       * goes on sending the snapshot that it began with, though it may have taken another one since. What
       * it has sent and what has arrived is volatile: after a crash, a transfer begins anew.
       */

      const CHUNK = 260;

      /** At the leader, for a peer: what is being sent, and from where on the peer needs it. */
      interface Transfer {
        readonly term: Term;
        readonly snapshot: Snapshot;
        readonly offset: number;
      }

      /** At the follower: what has arrived, without a gap, of one snapshot of one leader. */
      interface Arrived {
        readonly of: string;
        readonly text: string;
      }

      const asText = (value: unknown): string =>
        JSON.stringify(value, (_key, item: unknown) => {
          if (item instanceof Set) return { isSet: true, items: [...item] };
          return item instanceof Map ? { isMap: true, items: [...item] } : item;
        });

      const fromText = (text: string): unknown =>
        JSON.parse(text, (_key, item: unknown) => {
          const found = item as {
            readonly isMap?: boolean;
            readonly isSet?: boolean;
            readonly items?: [unknown, unknown][];
          } | null;
          if (found?.isSet) return new Set(found.items);
          return found?.isMap ? new Map(found.items) : item;
        });

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt: (state, index) =>
          index === state.lastDiscardedIndex
            ? (state.snapshot?.lastIncludedTerm ?? 0)
            : state.log[index - state.lastDiscardedIndex - 1]?.term,
        entriesFrom: (state, index) =>
          index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1),
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(index - state.lastDiscardedIndex - 1),
      };

      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        const { lastApplied, machine, sessions } = state;
        return {
          lastIncludedIndex: lastApplied,
          lastIncludedTerm: ctx.log.termAt(state, lastApplied) ?? 0,
          data: asText({ machine, sessions }),
        };
      }

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        put(state, takeSnapshot(state, ctx), ctx);
      }

      function put(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      export function restore(state: RaftState): void {
        if (state.snapshot === null) return;
        Object.assign(state, fromText(state.snapshot.data as string));
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        const begun = state.own[`to ${peer}`] as Transfer | undefined;
        const goesOn = begun?.term === state.currentTerm && begun.snapshot.lastIncludedIndex >= nextIndex;
        const { snapshot, offset } = goesOn ? begun : { snapshot: state.snapshot, offset: 0 };
        state.own[`to ${peer}`] = { term: state.currentTerm, snapshot, offset } satisfies Transfer;
        const data = (snapshot.data as string).slice(offset, offset + CHUNK);
        const done = offset + data.length === (snapshot.data as string).length;
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        return {
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          lastIncludedIndex,
          lastIncludedTerm,
          offset,
          data,
          done,
        };
      }

      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const from = state.lastDiscardedIndex;
        if (message.prevLogIndex >= from) return message;
        return {
          ...message,
          prevLogIndex: from,
          prevLogTerm: ctx.log.termAt(state, from) ?? 0,
          entries: message.entries.slice(from - message.prevLogIndex),
        };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, offset, done } = message;
        const chunk = message.data as string;
        // All of it is here already, in whatever form.
        if (lastIncludedIndex <= state.commitIndex) return { term: state.currentTerm, nextOffset: offset + chunk.length };
        const text = arrivedWith(state, message);
        if (!done || text.length !== offset + chunk.length) return { term: state.currentTerm, nextOffset: text.length };
        delete state.own['arrived'];
        if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
        put(state, { lastIncludedIndex, lastIncludedTerm, data: text }, ctx);
        restore(state);
        return { term: state.currentTerm, nextOffset: text.length };
      }

      /** What has arrived of this snapshot, with this chunk if it fits to the end. */
      function arrivedWith(state: RaftState, { term, leaderId, lastIncludedIndex, offset, data }: InstallSnapshot): string {
        const of = `${term} ${leaderId} ${lastIncludedIndex}`;
        const arrived = state.own['arrived'] as Arrived | undefined;
        const before = arrived?.of === of ? arrived.text : '';
        const text = offset === before.length ? before + (data as string) : before;
        state.own['arrived'] = { of, text } satisfies Arrived;
        return text;
      }

      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const { nextOffset = 0 } = reply;
        const end = request.offset + ((request.data as string | null) ?? '').length;
        if (request.done && nextOffset === end && end > 0) {
          state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
        }
        const transfer = state.own[`to ${from}`] as Transfer | undefined;
        if (transfer?.snapshot.lastIncludedIndex !== request.lastIncludedIndex || transfer.term !== request.term) return;
        if ((state.matchIndex[from] ?? 0) >= request.lastIncludedIndex) state.own[`to ${from}`] = undefined;
        else state.own[`to ${from}`] = { ...transfer, offset: nextOffset } satisfies Transfer;
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot is a text that is sent in chunks, one after the other. The leader
       * goes on sending the snapshot that it began with, though it may have taken another one since. What
       * it has sent and what has arrived is volatile: after a crash, a transfer begins anew.
       */

      const CHUNK = 260;

      /** At the leader, for a peer: what is being sent, and from where on the peer needs it. */
      interface Transfer {
        readonly term: Term;
        readonly snapshot: Snapshot;
        readonly offset: number;
      }

      /** At the follower: what has arrived, without a gap, of one snapshot of one leader. */
      interface Arrived {
        readonly of: string;
        readonly text: string;
      }

      const asText = (value: unknown): string =>
        JSON.stringify(value, (_key, item: unknown) => {
          if (item instanceof Set) return { isSet: true, items: [...item] };
          return item instanceof Map ? { isMap: true, items: [...item] } : item;
        });

      const fromText = (text: string): unknown =>
        JSON.parse(text, (_key, item: unknown) => {
          const found = item as { readonly isMap?: boolean; readonly isSet?: boolean; readonly items?: [unknown, unknown][] } | null;
          if (found?.isSet) return new Set(found.items);
          return found?.isMap ? new Map(found.items) : item;
        });

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt: (state, index) => (index === state.lastDiscardedIndex ? (state.snapshot?.lastIncludedTerm ?? 0) : state.log[index - state.lastDiscardedIndex - 1]?.term),
        entriesFrom: (state, index) => (index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1)),
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(index - state.lastDiscardedIndex - 1),
      };

      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        const { lastApplied, machine, sessions } = state;
        return { lastIncludedIndex: lastApplied, lastIncludedTerm: ctx.log.termAt(state, lastApplied) ?? 0, data: asText({ machine, sessions }) };
      }

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        put(state, takeSnapshot(state, ctx), ctx);
      }

      function put(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      export function restore(state: RaftState): void {
        if (state.snapshot === null) return;
        Object.assign(state, fromText(state.snapshot.data as string));
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        const begun = state.own[`to ${peer}`] as Transfer | undefined;
        const goesOn = begun?.term === state.currentTerm && begun.snapshot.lastIncludedIndex >= nextIndex;
        const { snapshot, offset } = goesOn ? begun : { snapshot: state.snapshot, offset: 0 };
        state.own[`to ${peer}`] = { term: state.currentTerm, snapshot, offset } satisfies Transfer;
        const data = (snapshot.data as string).slice(offset, offset + CHUNK);
        const done = offset + data.length === (snapshot.data as string).length;
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, lastIncludedIndex, lastIncludedTerm, offset, data, done };
      }

      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const from = state.lastDiscardedIndex;
        if (message.prevLogIndex >= from) return message;
        return { ...message, prevLogIndex: from, prevLogTerm: ctx.log.termAt(state, from) ?? 0, entries: message.entries.slice(from - message.prevLogIndex) };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, offset, done } = message;
        const chunk = message.data as string;
        // All of it is here already, in whatever form.
        if (lastIncludedIndex <= state.commitIndex) return { term: state.currentTerm, nextOffset: offset + chunk.length };
        const text = arrivedWith(state, message);
        if (!done || text.length !== offset + chunk.length) return { term: state.currentTerm, nextOffset: text.length };
        delete state.own['arrived'];
        if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
        put(state, { lastIncludedIndex, lastIncludedTerm, data: text }, ctx);
        restore(state);
        return { term: state.currentTerm, nextOffset: text.length };
      }

      /** What has arrived of this snapshot, with this chunk if it fits to the end. */
      function arrivedWith(state: RaftState, { term, leaderId, lastIncludedIndex, offset, data }: InstallSnapshot): string {
        const of = `${term} ${leaderId} ${lastIncludedIndex}`;
        const arrived = state.own['arrived'] as Arrived | undefined;
        const before = arrived?.of === of ? arrived.text : '';
        const text = offset === before.length ? before + (data as string) : before;
        state.own['arrived'] = { of, text } satisfies Arrived;
        return text;
      }

      export function onInstallSnapshotReply(state: RaftState, { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const { nextOffset = 0 } = reply;
        const end = request.offset + (request.data as string | null ?? '').length;
        if (request.done && nextOffset === end && end > 0) {
          state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
        }
        const transfer = state.own[`to ${from}`] as Transfer | undefined;
        if (transfer?.snapshot.lastIncludedIndex !== request.lastIncludedIndex || transfer.term !== request.term) return;
        if ((state.matchIndex[from] ?? 0) >= request.lastIncludedIndex) state.own[`to ${from}`] = undefined;
        else state.own[`to ${from}`] = { ...transfer, offset: nextOffset } satisfies Transfer;
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot is a text that is sent in chunks, one after the other. The leader
       * goes on sending the snapshot that it began with, though it may have taken another one since. What
       * it has sent and what has arrived is volatile: after a crash, a transfer begins anew.
       */

      const CHUNK = 260;

      /** At the leader, for a peer: what is being sent, and from where on the peer needs it. */
      interface Transfer {
        readonly term: Term;
        readonly snapshot: Snapshot;
        readonly offset: number;
      }

      /** At the follower: what has arrived, without a gap, of one snapshot of one leader. */
      interface Arrived {
        readonly of: string;
        readonly text: string;
      }

      const asText = (value: unknown): string => JSON.stringify(value, (_key, item: unknown) => (item instanceof Map ? { isMap: true, items: [...item] } : item));

      const fromText = (text: string): unknown =>
        JSON.parse(text, (_key, item: unknown) => {
          const found = item as { readonly isMap?: boolean; readonly items?: [unknown, unknown][] } | null;
          return found?.isMap ? new Map(found.items) : item;
        });

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt: (state, index) => (index === state.lastDiscardedIndex ? (state.snapshot?.lastIncludedTerm ?? 0) : state.log[index - state.lastDiscardedIndex - 1]?.term),
        entriesFrom: (state, index) => (index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1)),
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(index - state.lastDiscardedIndex - 1),
      };

      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        const { lastApplied, machine, sessions } = state;
        return { lastIncludedIndex: lastApplied, lastIncludedTerm: ctx.log.termAt(state, lastApplied) ?? 0, data: asText({ machine, sessions }) };
      }

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        put(state, takeSnapshot(state, ctx), ctx);
      }

      function put(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      export function restore(state: RaftState): void {
        if (state.snapshot === null) return;
        Object.assign(state, fromText(state.snapshot.data as string));
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        const begun = state.own[`to ${peer}`] as Transfer | undefined;
        const goesOn = begun?.term === state.currentTerm && begun.snapshot.lastIncludedIndex >= nextIndex;
        const { snapshot, offset } = goesOn ? begun : { snapshot: state.snapshot, offset: 0 };
        state.own[`to ${peer}`] = { term: state.currentTerm, snapshot, offset } satisfies Transfer;
        const data = (snapshot.data as string).slice(offset, offset + CHUNK);
        const done = offset + data.length === (snapshot.data as string).length;
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, lastIncludedIndex, lastIncludedTerm, offset, data, done };
      }

      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const from = state.lastDiscardedIndex;
        if (message.prevLogIndex >= from) return message;
        return { ...message, prevLogIndex: from, prevLogTerm: ctx.log.termAt(state, from) ?? 0, entries: message.entries.slice(from - message.prevLogIndex) };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          state.currentTerm = message.term;
          state.votedFor = null;
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, offset, done } = message;
        const chunk = message.data as string;
        // All of it is here already, in whatever form.
        if (lastIncludedIndex <= state.commitIndex) return { term: state.currentTerm, nextOffset: offset + chunk.length };
        const text = arrivedWith(state, message);
        if (!done || text.length !== offset + chunk.length) return { term: state.currentTerm, nextOffset: text.length };
        delete state.own['arrived'];
        if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
        put(state, { lastIncludedIndex, lastIncludedTerm, data: text }, ctx);
        restore(state);
        return { term: state.currentTerm, nextOffset: text.length };
      }

      /** What has arrived of this snapshot, with this chunk if it fits to the end. */
      function arrivedWith(state: RaftState, { term, leaderId, lastIncludedIndex, offset, data }: InstallSnapshot): string {
        const of = `${term} ${leaderId} ${lastIncludedIndex}`;
        const arrived = state.own['arrived'] as Arrived | undefined;
        const before = arrived?.of === of ? arrived.text : '';
        const text = offset === before.length ? before + (data as string) : before;
        state.own['arrived'] = { of, text } satisfies Arrived;
        return text;
      }

      export function onInstallSnapshotReply(state: RaftState, { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const { nextOffset = 0 } = reply;
        const end = request.offset + (request.data as string | null ?? '').length;
        if (request.done && nextOffset === end && end > 0) {
          state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
        }
        const transfer = state.own[`to ${from}`] as Transfer | undefined;
        if (transfer?.snapshot.lastIncludedIndex !== request.lastIncludedIndex || transfer.term !== request.term) return;
        if ((state.matchIndex[from] ?? 0) >= request.lastIncludedIndex) state.own[`to ${from}`] = undefined;
        else state.own[`to ${from}`] = { ...transfer, offset: nextOffset } satisfies Transfer;
      }
solutions/task-09-snapshots/accepted/cut-later.ts:
  - release: 0.1.0+de4fee02
    textDigest: 2b4acf6ac48176b16e60c0fc9a6f28f6c16dcc5c
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type Plain,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** So many applied entries stay in the log, for followers that are only a little behind. */
      const KEPT = 3;

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          if (index === 0) return 0;
          if (index > state.lastDiscardedIndex) return state.log[index - state.lastDiscardedIndex - 1]?.term;
          return index === state.lastDiscardedIndex && state.snapshot?.lastIncludedIndex === index
            ? state.snapshot.lastIncludedTerm
            : undefined;
        },
        entriesFrom: (state, index) =>
          index > state.lastDiscardedIndex ? state.log.slice(index - state.lastDiscardedIndex - 1) : [],
        append(state, ...entries) {
          state.log = state.log.concat(entries);
        },
        truncateFrom(state, index) {
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      export function takeSnapshot(state: RaftState, _ctx: RaftContext): Snapshot {
        const data = new Map<string, Plain>([
          ['machine', structuredClone(state.machine) as Plain],
          ['sessions', structuredClone(state.sessions) as Plain],
        ]);
        return { lastIncludedIndex: state.lastApplied, lastIncludedTerm: log.termAt(state, state.lastApplied) ?? 0, data };
      }

      /** Two steps, each worked out from what is there: a snapshot when one is due, and a shorter log when that snapshot is on disk. */
      export function compact(state: RaftState, ctx: RaftContext): void {
        const before = [state.snapshot, state.lastDiscardedIndex];
        if (state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0) >= snapshotThreshold)
          state.snapshot = takeSnapshot(state, ctx);
        const onDisk = (ctx.disk['snapshot'] as Snapshot | null | undefined)?.lastIncludedIndex ?? 0;
        const cut = onDisk - KEPT;
        if (cut > state.lastDiscardedIndex) {
          state.log = log.entriesFrom(state, cut + 1);
          state.lastDiscardedIndex = cut;
        }
        if (before[0] !== state.snapshot || before[1] !== state.lastDiscardedIndex) void ctx.persist();
      }

      export function restore(state: RaftState, _ctx: RaftContext): void {
        if (!state.snapshot) return;
        const data = structuredClone(state.snapshot.data) as ReadonlyMap<string, Plain>;
        state.machine = data.get('machine') as Machine;
        state.sessions = data.get('sessions') as Record<string, unknown>;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const prev = (state.nextIndex[peer] ?? 1) - 1;
        const hasAll = prev >= state.lastDiscardedIndex && log.termAt(state, prev) !== undefined;
        if (hasAll || !state.snapshot) return undefined;
        return {
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          ...state.snapshot,
          offset: 0,
          done: true,
        };
      }

      /** A message that begins where this log has nothing to compare begins at the snapshot's end instead. */
      export function trim(state: RaftState, message: AppendEntries, _ctx: RaftContext): AppendEntries {
        const { snapshot, lastDiscardedIndex } = state;
        const isComparable =
          message.prevLogIndex > lastDiscardedIndex ||
          (message.prevLogIndex === lastDiscardedIndex && log.termAt(state, lastDiscardedIndex) !== undefined);
        if (isComparable || !snapshot) return message;
        return {
          ...message,
          prevLogIndex: snapshot.lastIncludedIndex,
          prevLogTerm: snapshot.lastIncludedTerm,
          entries: message.entries.slice(snapshot.lastIncludedIndex - message.prevLogIndex),
        };
      }

      function adopt(state: RaftState, term: Term): void {
        if (term > state.currentTerm) {
          state.currentTerm = term;
          state.votedFor = null;
          state.leaderId = null;
        }
        state.role = 'follower';
      }

      export async function onInstallSnapshot(
        state: RaftState,
        message: InstallSnapshot,
        ctx: RaftContext,
      ): Promise<InstallSnapshotReply> {
        const { term, lastIncludedIndex, lastIncludedTerm, data } = message;
        if (term < state.currentTerm) return { term: state.currentTerm };
        adopt(state, term);
        if (lastIncludedIndex > state.commitIndex) {
          const rest =
            log.termAt(state, lastIncludedIndex) === lastIncludedTerm ? log.entriesFrom(state, lastIncludedIndex + 1) : [];
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          state.lastDiscardedIndex = lastIncludedIndex;
          state.log = rest;
          restore(state, ctx);
        }
        await ctx.persist();
        return { term };
      }

      export async function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): Promise<void> {
        if (reply.term > state.currentTerm) {
          adopt(state, reply.term);
          await ctx.persist();
        } else if (state.role === 'leader' && request.term === state.currentTerm) {
          const match = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
          state.matchIndex[from] = match;
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, match + 1);
        }
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type Plain,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** So many applied entries stay in the log, for followers that are only a little behind. */
      const KEPT = 3;

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          if (index === 0) return 0;
          if (index > state.lastDiscardedIndex) return state.log[index - state.lastDiscardedIndex - 1]?.term;
          return index === state.lastDiscardedIndex && state.snapshot?.lastIncludedIndex === index ? state.snapshot.lastIncludedTerm : undefined;
        },
        entriesFrom: (state, index) => (index > state.lastDiscardedIndex ? state.log.slice(index - state.lastDiscardedIndex - 1) : []),
        append(state, ...entries) {
          state.log = state.log.concat(entries);
        },
        truncateFrom(state, index) {
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      export function takeSnapshot(state: RaftState, _ctx: RaftContext): Snapshot {
        const data = new Map<string, Plain>([
          ['machine', structuredClone(state.machine) as Plain],
          ['sessions', structuredClone(state.sessions) as Plain],
        ]);
        return { lastIncludedIndex: state.lastApplied, lastIncludedTerm: log.termAt(state, state.lastApplied) ?? 0, data };
      }

      /** Two steps, each worked out from what is there: a snapshot when one is due, and a shorter log when that snapshot is on disk. */
      export function compact(state: RaftState, ctx: RaftContext): void {
        const before = [state.snapshot, state.lastDiscardedIndex];
        if (state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0) >= snapshotThreshold) state.snapshot = takeSnapshot(state, ctx);
        const onDisk = (ctx.disk['snapshot'] as Snapshot | null | undefined)?.lastIncludedIndex ?? 0;
        const cut = onDisk - KEPT;
        if (cut > state.lastDiscardedIndex) {
          state.log = log.entriesFrom(state, cut + 1);
          state.lastDiscardedIndex = cut;
        }
        if (before[0] !== state.snapshot || before[1] !== state.lastDiscardedIndex) void ctx.persist();
      }

      export function restore(state: RaftState, _ctx: RaftContext): void {
        if (!state.snapshot) return;
        const data = structuredClone(state.snapshot.data) as ReadonlyMap<string, Plain>;
        state.machine = data.get('machine') as Machine;
        state.sessions = data.get('sessions') as Record<string, unknown>;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const prev = (state.nextIndex[peer] ?? 1) - 1;
        const hasAll = prev >= state.lastDiscardedIndex && log.termAt(state, prev) !== undefined;
        if (hasAll || !state.snapshot) return undefined;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, ...state.snapshot, offset: 0, done: true };
      }

      /** A message that begins where this log has nothing to compare begins at the snapshot's end instead. */
      export function trim(state: RaftState, message: AppendEntries, _ctx: RaftContext): AppendEntries {
        const { snapshot, lastDiscardedIndex } = state;
        const isComparable = message.prevLogIndex > lastDiscardedIndex || (message.prevLogIndex === lastDiscardedIndex && log.termAt(state, lastDiscardedIndex) !== undefined);
        if (isComparable || !snapshot) return message;
        return {
          ...message,
          prevLogIndex: snapshot.lastIncludedIndex,
          prevLogTerm: snapshot.lastIncludedTerm,
          entries: message.entries.slice(snapshot.lastIncludedIndex - message.prevLogIndex),
        };
      }

      function adopt(state: RaftState, term: Term): void {
        if (term > state.currentTerm) {
          state.currentTerm = term;
          state.votedFor = null;
          state.leaderId = null;
        }
        state.role = 'follower';
      }

      export async function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): Promise<InstallSnapshotReply> {
        const { term, lastIncludedIndex, lastIncludedTerm, data } = message;
        if (term < state.currentTerm) return { term: state.currentTerm };
        adopt(state, term);
        if (lastIncludedIndex > state.commitIndex) {
          const rest = log.termAt(state, lastIncludedIndex) === lastIncludedTerm ? log.entriesFrom(state, lastIncludedIndex + 1) : [];
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          state.lastDiscardedIndex = lastIncludedIndex;
          state.log = rest;
          restore(state, ctx);
        }
        await ctx.persist();
        return { term };
      }

      export async function onInstallSnapshotReply(state: RaftState, { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): Promise<void> {
        if (reply.term > state.currentTerm) {
          adopt(state, reply.term);
          await ctx.persist();
        } else if (state.role === 'leader' && request.term === state.currentTerm) {
          const match = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
          state.matchIndex[from] = match;
          state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, match + 1);
        }
      }
solutions/task-09-snapshots/accepted/serialised-text.ts:
  - release: 0.1.0+de4fee02
    textDigest: e7f23227523ce36e2b69556e0824445554724931
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Answer,
        AppendEntries,
        InstallSnapshot,
        InstallSnapshotReply,
        LogEntry,
        NodeId,
        RaftContext,
        RaftState,
        Snapshot,
        Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot's data is a text, with Maps and Sets as lists that say what they
       * are; each server takes its snapshots at a pace of its own; and a snapshot is restored whenever the
       * machine is behind it, also where more is committed.
       */

      function write(value: unknown): string {
        return JSON.stringify(value, (_key, item: unknown) => {
          if (item instanceof Map) return { $map: [...item] };
          if (item instanceof Set) return { $set: [...item] };
          if (typeof item !== 'object' || item === null || Array.isArray(item)) return item;
          // Equal objects give equal texts, in whichever order their fields were written.
          return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)));
        });
      }

      function read(text: string): unknown {
        return JSON.parse(text, (_key, item: unknown) => {
          const { $map, $set } = (item ?? {}) as { readonly $map?: [unknown, unknown][]; readonly $set?: unknown[] };
          if ($map) return new Map($map);
          return $set ? new Set($set) : item;
        });
      }

      /** The log as an object that knows where it begins. */
      class OffsetLog {
        lastIndex(state: RaftState): number {
          return state.lastDiscardedIndex + state.log.length;
        }

        termAt(state: RaftState, index: number): Term | undefined {
          if (index === state.snapshot?.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
          return index === 0 ? 0 : this.entriesFrom(state, index)[0]?.term;
        }

        entriesFrom(state: RaftState, index: number): LogEntry[] {
          const place = index - state.lastDiscardedIndex - 1;
          return place < 0 ? [] : state.log.slice(place);
        }

        append(state: RaftState, ...entries: readonly LogEntry[]): void {
          state.log = [...state.log, ...entries];
        }

        truncateFrom(state: RaftState, index: number): void {
          state.log.length = Math.min(state.log.length, index - state.lastDiscardedIndex - 1);
        }
      }

      export const log = new OffsetLog();

      export function takeSnapshot(state: RaftState): Snapshot {
        const lastIncludedTerm = log.termAt(state, state.lastApplied) ?? 0;
        return {
          lastIncludedIndex: state.lastApplied,
          lastIncludedTerm,
          data: write({ machine: state.machine, sessions: state.sessions }),
        };
      }

      /** S1 after 6 entries, S2 after each one, S3 after 2, and so on. */
      const paceOf = (id: NodeId): number => (id === 'S1' ? 6 : Math.max(1, Number(id.slice(1)) - 1));

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied < state.lastDiscardedIndex + paceOf(ctx.id)) return;
        install(state, takeSnapshot(state));
        void ctx.persist();
      }

      function install(state: RaftState, snapshot: Snapshot): void {
        const isSame = log.termAt(state, snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;
        const kept = isSame ? log.entriesFrom(state, snapshot.lastIncludedIndex + 1) : [];
        Object.assign(state, { snapshot, log: kept, lastDiscardedIndex: snapshot.lastIncludedIndex });
      }

      export function restore(state: RaftState): void {
        if (!state.snapshot) return;
        const { machine, sessions } = read(state.snapshot.data as string) as Pick<RaftState, 'machine' | 'sessions'>;
        const index = state.snapshot.lastIncludedIndex;
        Object.assign(state, { machine, sessions, lastApplied: index, commitIndex: Math.max(index, state.commitIndex) });
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const next = state.nextIndex[peer];
        if (next === undefined || next > state.lastDiscardedIndex || !state.snapshot) return undefined;
        return {
          ...state.snapshot,
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          offset: 0,
          done: true,
        };
      }

      export function trim(state: RaftState, message: AppendEntries): AppendEntries {
        const covered = state.lastDiscardedIndex - message.prevLogIndex;
        if (covered <= 0) return message;
        const { lastIncludedTerm = 0 } = state.snapshot ?? {};
        return {
          ...message,
          prevLogIndex: state.lastDiscardedIndex,
          prevLogTerm: lastIncludedTerm,
          entries: message.entries.slice(covered),
        };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        becomeFollower(state, message.term);
        if (lastIncludedIndex > state.lastApplied) {
          install(state, { lastIncludedIndex, lastIncludedTerm, data });
          restore(state);
        }
        void ctx.persist();
        return { term: state.currentTerm };
      }

      export function onInstallSnapshotReply(
        state: RaftState,
        answer: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          becomeFollower(state, reply.term);
          void ctx.persist();
        }
        if (state.role !== 'leader' || request.term !== reply.term || request.term !== state.currentTerm) return;
        if (!state.snapshot || typeof request.data !== 'string')
          throw new Error('a reply to a snapshot that this server never made');
        const held = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.matchIndex = { ...state.matchIndex, [from]: held };
        state.nextIndex = { ...state.nextIndex, [from]: Math.max(state.nextIndex[from] ?? 0, held + 1) };
      }

      function becomeFollower(state: RaftState, term: Term): void {
        if (term > state.currentTerm) state.votedFor = null;
        state.currentTerm = term;
        state.role = 'follower';
      }
  - release: 0.1.0+8649c812
    text: |
      import type {
        Answer,
        AppendEntries,
        InstallSnapshot,
        InstallSnapshotReply,
        LogEntry,
        NodeId,
        RaftContext,
        RaftState,
        Snapshot,
        Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot's data is a text, with Maps and Sets as lists that say what they
       * are; each server takes its snapshots at a pace of its own; and a snapshot is restored whenever the
       * machine is behind it, also where more is committed.
       */

      function write(value: unknown): string {
        return JSON.stringify(value, (_key, item: unknown) => {
          if (item instanceof Map) return { $map: [...item] };
          if (item instanceof Set) return { $set: [...item] };
          if (typeof item !== 'object' || item === null || Array.isArray(item)) return item;
          // Equal objects give equal texts, in whichever order their fields were written.
          return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)));
        });
      }

      function read(text: string): unknown {
        return JSON.parse(text, (_key, item: unknown) => {
          const { $map, $set } = (item ?? {}) as { readonly $map?: [unknown, unknown][]; readonly $set?: unknown[] };
          if ($map) return new Map($map);
          return $set ? new Set($set) : item;
        });
      }

      /** The log as an object that knows where it begins. */
      class OffsetLog {
        lastIndex(state: RaftState): number {
          return state.lastDiscardedIndex + state.log.length;
        }

        termAt(state: RaftState, index: number): Term | undefined {
          if (index === state.snapshot?.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
          return index === 0 ? 0 : this.entriesFrom(state, index)[0]?.term;
        }

        entriesFrom(state: RaftState, index: number): LogEntry[] {
          const place = index - state.lastDiscardedIndex - 1;
          return place < 0 ? [] : state.log.slice(place);
        }

        append(state: RaftState, ...entries: readonly LogEntry[]): void {
          state.log = [...state.log, ...entries];
        }

        truncateFrom(state: RaftState, index: number): void {
          state.log.length = Math.min(state.log.length, index - state.lastDiscardedIndex - 1);
        }
      }

      export const log = new OffsetLog();

      export function takeSnapshot(state: RaftState): Snapshot {
        const lastIncludedTerm = log.termAt(state, state.lastApplied) ?? 0;
        return { lastIncludedIndex: state.lastApplied, lastIncludedTerm, data: write({ machine: state.machine, sessions: state.sessions }) };
      }

      /** S1 after 6 entries, S2 after each one, S3 after 2, and so on. */
      const paceOf = (id: NodeId): number => (id === 'S1' ? 6 : Math.max(1, Number(id.slice(1)) - 1));

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied < state.lastDiscardedIndex + paceOf(ctx.id)) return;
        install(state, takeSnapshot(state));
        void ctx.persist();
      }

      function install(state: RaftState, snapshot: Snapshot): void {
        const isSame = log.termAt(state, snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;
        const kept = isSame ? log.entriesFrom(state, snapshot.lastIncludedIndex + 1) : [];
        Object.assign(state, { snapshot, log: kept, lastDiscardedIndex: snapshot.lastIncludedIndex });
      }

      export function restore(state: RaftState): void {
        if (!state.snapshot) return;
        const { machine, sessions } = read(state.snapshot.data as string) as Pick<RaftState, 'machine' | 'sessions'>;
        const index = state.snapshot.lastIncludedIndex;
        Object.assign(state, { machine, sessions, lastApplied: index, commitIndex: Math.max(index, state.commitIndex) });
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const next = state.nextIndex[peer];
        if (next === undefined || next > state.lastDiscardedIndex || !state.snapshot) return undefined;
        return { ...state.snapshot, type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, offset: 0, done: true };
      }

      export function trim(state: RaftState, message: AppendEntries): AppendEntries {
        const covered = state.lastDiscardedIndex - message.prevLogIndex;
        if (covered <= 0) return message;
        const { lastIncludedTerm = 0 } = state.snapshot ?? {};
        return { ...message, prevLogIndex: state.lastDiscardedIndex, prevLogTerm: lastIncludedTerm, entries: message.entries.slice(covered) };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        becomeFollower(state, message.term);
        if (lastIncludedIndex > state.lastApplied) {
          install(state, { lastIncludedIndex, lastIncludedTerm, data });
          restore(state);
        }
        void ctx.persist();
        return { term: state.currentTerm };
      }

      export function onInstallSnapshotReply(state: RaftState, answer: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          becomeFollower(state, reply.term);
          void ctx.persist();
        }
        if (state.role !== 'leader' || request.term !== reply.term || request.term !== state.currentTerm) return;
        if (!state.snapshot || typeof request.data !== 'string') throw new Error('a reply to a snapshot that this server never made');
        const held = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.matchIndex = { ...state.matchIndex, [from]: held };
        state.nextIndex = { ...state.nextIndex, [from]: Math.max(state.nextIndex[from] ?? 0, held + 1) };
      }

      function becomeFollower(state: RaftState, term: Term): void {
        if (term > state.currentTerm) state.votedFor = null;
        state.currentTerm = term;
        state.role = 'follower';
      }
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        InstallSnapshot,
        InstallSnapshotReply,
        LogEntry,
        NodeId,
        RaftContext,
        RaftState,
        Snapshot,
        Term,
      } from '#harness';

      /*
       * Another correct design: a snapshot's data is a text, with Maps and Sets as lists that say what they
       * are; each server takes its snapshots at a pace of its own; and a snapshot is restored whenever the
       * machine is behind it, also where more is committed.
       */

      function write(value: unknown): string {
        return JSON.stringify(value, (_key, item: unknown) => {
          if (item instanceof Map) return { $map: [...item] };
          return item instanceof Set ? { $set: [...item] } : item;
        });
      }

      function read(text: string): unknown {
        return JSON.parse(text, (_key, item: unknown) => {
          const { $map, $set } = (item ?? {}) as { readonly $map?: [unknown, unknown][]; readonly $set?: unknown[] };
          if ($map) return new Map($map);
          return $set ? new Set($set) : item;
        });
      }

      /** The log as an object that knows where it begins. */
      class OffsetLog {
        lastIndex(state: RaftState): number {
          return state.lastDiscardedIndex + state.log.length;
        }

        termAt(state: RaftState, index: number): Term | undefined {
          if (index === state.snapshot?.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
          return index === 0 ? 0 : this.entriesFrom(state, index)[0]?.term;
        }

        entriesFrom(state: RaftState, index: number): LogEntry[] {
          const place = index - state.lastDiscardedIndex - 1;
          return place < 0 ? [] : state.log.slice(place);
        }

        append(state: RaftState, ...entries: readonly LogEntry[]): void {
          state.log = [...state.log, ...entries];
        }

        truncateFrom(state: RaftState, index: number): void {
          state.log.length = Math.min(state.log.length, index - state.lastDiscardedIndex - 1);
        }
      }

      export const log = new OffsetLog();

      export function takeSnapshot(state: RaftState): Snapshot {
        const lastIncludedTerm = log.termAt(state, state.lastApplied) ?? 0;
        return { lastIncludedIndex: state.lastApplied, lastIncludedTerm, data: write({ machine: state.machine, sessions: state.sessions }) };
      }

      /** S1 after 6 entries, S2 after 7, and so on. */
      const paceOf = (id: NodeId): number => 5 + Number(id.slice(1));

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied < state.lastDiscardedIndex + paceOf(ctx.id)) return;
        install(state, takeSnapshot(state));
        void ctx.persist();
      }

      function install(state: RaftState, snapshot: Snapshot): void {
        const isSame = log.termAt(state, snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm;
        const kept = isSame ? log.entriesFrom(state, snapshot.lastIncludedIndex + 1) : [];
        Object.assign(state, { snapshot, log: kept, lastDiscardedIndex: snapshot.lastIncludedIndex });
      }

      export function restore(state: RaftState): void {
        if (!state.snapshot) return;
        const { machine, sessions } = read(state.snapshot.data as string) as Pick<RaftState, 'machine' | 'sessions'>;
        const index = state.snapshot.lastIncludedIndex;
        Object.assign(state, { machine, sessions, lastApplied: index, commitIndex: Math.max(index, state.commitIndex) });
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const next = state.nextIndex[peer];
        if (next === undefined || next > state.lastDiscardedIndex || !state.snapshot) return undefined;
        return { ...state.snapshot, type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, offset: 0, done: true };
      }

      export function trim(state: RaftState, message: AppendEntries): AppendEntries {
        const covered = state.lastDiscardedIndex - message.prevLogIndex;
        if (covered <= 0) return message;
        const { lastIncludedTerm = 0 } = state.snapshot ?? {};
        return { ...message, prevLogIndex: state.lastDiscardedIndex, prevLogTerm: lastIncludedTerm, entries: message.entries.slice(covered) };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        becomeFollower(state, message.term);
        if (lastIncludedIndex > state.lastApplied) {
          install(state, { lastIncludedIndex, lastIncludedTerm, data });
          restore(state);
        }
        void ctx.persist();
        return { term: state.currentTerm };
      }

      export function onInstallSnapshotReply(state: RaftState, answer: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          becomeFollower(state, reply.term);
          void ctx.persist();
        }
        if (state.role !== 'leader' || request.term !== reply.term || request.term !== state.currentTerm) return;
        const held = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.matchIndex = { ...state.matchIndex, [from]: held };
        state.nextIndex = { ...state.nextIndex, [from]: Math.max(state.nextIndex[from] ?? 0, held + 1) };
      }

      function becomeFollower(state: RaftState, term: Term): void {
        if (term > state.currentTerm) state.votedFor = null;
        state.currentTerm = term;
        state.role = 'follower';
      }
solutions/task-09-snapshots/accepted/trailing-entries.ts:
  - release: 0.1.0+de4fee02
    textDigest: 1b360bba3cb8bdc5126d85daee4f57208429a840
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Answer,
        AppendEntries,
        Index,
        InstallSnapshot,
        InstallSnapshotReply,
        LogAccess,
        NodeId,
        RaftContext,
        RaftState,
        Snapshot,
        Term,
      } from '#harness';

      /*
       * Another correct design: a few applied entries stay behind the snapshot, so that a server that
       * is only a little late gets entries and no snapshot. The term of the last entry that was cut off
       * is then not known any more, and AppendEntries has to begin one later. A snapshot whose last entry
       * is in the log anyway is not restored: its entries are committed, and are applied as always.
       */

      const TAKEN_AT = 9;
      const KEPT = 3;

      interface Contents {
        readonly machine: RaftState['machine'];
        readonly sessions: RaftState['sessions'];
      }

      /** First index whose term is known: the entry itself may have been cut off. */
      function firstKnown({ lastDiscardedIndex, snapshot }: RaftState): Index {
        return (snapshot?.lastIncludedIndex ?? 0) === lastDiscardedIndex ? lastDiscardedIndex : lastDiscardedIndex + 1;
      }

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          if (index > state.lastDiscardedIndex) return state.log[index - state.lastDiscardedIndex - 1]?.term;
          if (index === state.snapshot?.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
          return index === 0 ? 0 : undefined;
        },
        entriesFrom: (state, index) =>
          index > state.lastDiscardedIndex ? state.log.slice(index - 1 - state.lastDiscardedIndex) : [],
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(Math.max(0, index - 1 - state.lastDiscardedIndex)),
      };

      export function takeSnapshot(state: RaftState): Snapshot {
        const { lastApplied, machine, sessions } = state;
        const data = structuredClone({ machine, sessions }) as unknown as Snapshot['data'];
        return { lastIncludedIndex: lastApplied, lastIncludedTerm: log.termAt(state, lastApplied) ?? 0, data };
      }

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < TAKEN_AT) return;
        state.snapshot = takeSnapshot(state);
        discardThrough(state, state.lastApplied - KEPT);
        void ctx.persist();
      }

      function discardThrough(state: RaftState, index: Index): void {
        state.log = log.entriesFrom(state, index + 1);
        state.lastDiscardedIndex = index;
      }

      export function restore(state: RaftState): void {
        const { snapshot } = state;
        if (!snapshot) return;
        Object.assign(state, structuredClone(snapshot.data) as unknown as Contents);
        state.lastApplied = snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const prevLogIndex = (state.nextIndex[peer] ?? log.lastIndex(state) + 1) - 1;
        if (!state.snapshot || prevLogIndex >= firstKnown(state)) return undefined;
        const { lastIncludedIndex, lastIncludedTerm, data } = state.snapshot;
        return {
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          lastIncludedIndex,
          lastIncludedTerm,
          offset: 0,
          data,
          done: true,
        };
      }

      export function trim(state: RaftState, message: AppendEntries): AppendEntries {
        const first = firstKnown(state);
        if (message.prevLogIndex >= first) return message;
        const entries = message.entries.slice(first - message.prevLogIndex);
        return { ...message, prevLogIndex: first, prevLogTerm: log.termAt(state, first) ?? 0, entries };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        const { term, lastIncludedIndex, lastIncludedTerm, data } = message;
        if (term < state.currentTerm) return { term: state.currentTerm };
        let isChanged = follow(state, term);
        if (log.termAt(state, lastIncludedIndex) === lastIncludedTerm) {
          state.commitIndex = Math.max(state.commitIndex, lastIncludedIndex);
        } else if (lastIncludedIndex > state.commitIndex) {
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          state.log = [];
          state.lastDiscardedIndex = lastIncludedIndex;
          restore(state);
          isChanged = true;
        }
        if (isChanged) void ctx.persist();
        return { term };
      }

      export function onInstallSnapshotReply(
        state: RaftState,
        answer: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          follow(state, reply.term);
          void ctx.persist();
        } else if (state.role === 'leader' && request.term === state.currentTerm) {
          const matchIndex = Math.max(request.lastIncludedIndex, state.matchIndex[from] ?? 0);
          state.matchIndex[from] = matchIndex;
          state.nextIndex[from] = Math.max(matchIndex + 1, state.nextIndex[from] ?? 0);
        }
      }

      /** True when the term is a later one. */
      function follow(state: RaftState, term: Term): boolean {
        state.role = 'follower';
        if (term === state.currentTerm) return false;
        state.currentTerm = term;
        state.votedFor = null;
        return true;
      }
  - release: 0.1.0+3955a851
    text: |
      import type {
        Answer,
        AppendEntries,
        Index,
        InstallSnapshot,
        InstallSnapshotReply,
        LogAccess,
        NodeId,
        RaftContext,
        RaftState,
        Snapshot,
        Term,
      } from '#harness';

      /*
       * Another correct design: a few applied entries stay behind the snapshot, so that a server that
       * is only a little late gets entries and no snapshot. The term of the last entry that was cut off
       * is then not known any more, and AppendEntries has to begin one later. A snapshot whose last entry
       * is in the log anyway is not restored: its entries are committed, and are applied as always.
       */

      const TAKEN_AT = 9;
      const KEPT = 3;

      interface Contents {
        readonly machine: RaftState['machine'];
        readonly sessions: RaftState['sessions'];
      }

      /** First index whose term is known: the entry itself may have been cut off. */
      function firstKnown({ lastDiscardedIndex, snapshot }: RaftState): Index {
        return (snapshot?.lastIncludedIndex ?? 0) === lastDiscardedIndex ? lastDiscardedIndex : lastDiscardedIndex + 1;
      }

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          if (index > state.lastDiscardedIndex) return state.log[index - state.lastDiscardedIndex - 1]?.term;
          if (index === state.snapshot?.lastIncludedIndex) return state.snapshot.lastIncludedTerm;
          return index === 0 ? 0 : undefined;
        },
        entriesFrom: (state, index) => (index > state.lastDiscardedIndex ? state.log.slice(index - 1 - state.lastDiscardedIndex) : []),
        append: (state, ...entries) => void state.log.push(...entries),
        truncateFrom: (state, index) => void state.log.splice(Math.max(0, index - 1 - state.lastDiscardedIndex)),
      };

      export function takeSnapshot(state: RaftState): Snapshot {
        const { lastApplied, machine, sessions } = state;
        const data = structuredClone({ machine, sessions }) as unknown as Snapshot['data'];
        return { lastIncludedIndex: lastApplied, lastIncludedTerm: log.termAt(state, lastApplied) ?? 0, data };
      }

      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < TAKEN_AT) return;
        state.snapshot = takeSnapshot(state);
        discardThrough(state, state.lastApplied - KEPT);
        void ctx.persist();
      }

      function discardThrough(state: RaftState, index: Index): void {
        state.log = log.entriesFrom(state, index + 1);
        state.lastDiscardedIndex = index;
      }

      export function restore(state: RaftState): void {
        const { snapshot } = state;
        if (!snapshot) return;
        Object.assign(state, structuredClone(snapshot.data) as unknown as Contents);
        state.lastApplied = snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const prevLogIndex = (state.nextIndex[peer] ?? log.lastIndex(state) + 1) - 1;
        if (!state.snapshot || prevLogIndex >= firstKnown(state)) return undefined;
        const { lastIncludedIndex, lastIncludedTerm, data } = state.snapshot;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, lastIncludedIndex, lastIncludedTerm, offset: 0, data, done: true };
      }

      export function trim(state: RaftState, message: AppendEntries): AppendEntries {
        const first = firstKnown(state);
        if (message.prevLogIndex >= first) return message;
        const entries = message.entries.slice(first - message.prevLogIndex);
        return { ...message, prevLogIndex: first, prevLogTerm: log.termAt(state, first) ?? 0, entries };
      }

      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        const { term, lastIncludedIndex, lastIncludedTerm, data } = message;
        if (term < state.currentTerm) return { term: state.currentTerm };
        let isChanged = follow(state, term);
        if (log.termAt(state, lastIncludedIndex) === lastIncludedTerm) {
          state.commitIndex = Math.max(state.commitIndex, lastIncludedIndex);
        } else if (lastIncludedIndex > state.commitIndex) {
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          state.log = [];
          state.lastDiscardedIndex = lastIncludedIndex;
          restore(state);
          isChanged = true;
        }
        if (isChanged) void ctx.persist();
        return { term };
      }

      export function onInstallSnapshotReply(state: RaftState, answer: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        const { from, request, reply } = answer;
        if (reply.term > state.currentTerm) {
          follow(state, reply.term);
          void ctx.persist();
        } else if (state.role === 'leader' && request.term === state.currentTerm) {
          const matchIndex = Math.max(request.lastIncludedIndex, state.matchIndex[from] ?? 0);
          state.matchIndex[from] = matchIndex;
          state.nextIndex[from] = Math.max(matchIndex + 1, state.nextIndex[from] ?? 0);
        }
      }

      /** True when the term is a later one. */
      function follow(state: RaftState, term: Term): boolean {
        state.role = 'follower';
        if (term === state.currentTerm) return false;
        state.currentTerm = term;
        state.votedFor = null;
        return true;
      }
solutions/task-09-snapshots/accepted/two-writes.ts:
  - release: 0.1.0+de4fee02
    textDigest: 02ab21ce92fad65f4aee808105a4b7f596942e5e
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
      } from '#harness';

      /*
       * Another correct design: a snapshot is written first, and the log is cut when that is on disk, in a
       * second write. Meanwhile entries are applied and messages handled. A crash between the two leaves
       * more in the log than is needed; a restart, or the next snapshot, makes up for it.
       */

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          const { lastDiscardedIndex, snapshot } = state;
          if (index === 0) return 0;
          if (index > lastDiscardedIndex) return state.log[index - lastDiscardedIndex - 1]?.term;
          return snapshot?.lastIncludedIndex === index ? snapshot.lastIncludedTerm : undefined;
        },
        entriesFrom: (state, index) =>
          index > state.lastDiscardedIndex ? state.log.slice(index - state.lastDiscardedIndex - 1) : [],
        append(state, ...entries) {
          state.log = state.log.concat(entries);
        },
        truncateFrom(state, index) {
          state.log = state.log.slice(0, index - state.lastDiscardedIndex - 1);
        },
      };

      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        const lastIncludedIndex = state.lastApplied;
        const contents = structuredClone([state.machine, state.sessions]) as unknown as Snapshot['data'];
        return { lastIncludedIndex, lastIncludedTerm: ctx.log.termAt(state, lastIncludedIndex) ?? 0, data: contents };
      }

      export async function compact(state: RaftState, ctx: RaftContext): Promise<void> {
        const isDue = state.lastApplied - state.lastDiscardedIndex >= snapshotThreshold;
        if (!isDue || state.own['isWritingSnapshot'] === true) return;
        state.own['isWritingSnapshot'] = true;
        // Label and contents are of the same moment; what is applied while this is written comes after it.
        state.snapshot = takeSnapshot(state, ctx);
        await ctx.persist();
        cut(state, ctx);
        state.own['isWritingSnapshot'] = false;
        await ctx.persist();
      }

      /** Cuts the log where the snapshot ends; a log that does not agree with the snapshot goes altogether. */
      function cut(state: RaftState, ctx: RaftContext): void {
        const { snapshot } = state;
        if (!snapshot || snapshot.lastIncludedIndex <= state.lastDiscardedIndex) return;
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        const agrees =
          ctx.log.termAt(state, lastIncludedIndex) === lastIncludedTerm && lastIncludedIndex <= ctx.log.lastIndex(state);
        state.log = agrees ? ctx.log.entriesFrom(state, lastIncludedIndex + 1) : [];
        state.lastDiscardedIndex = lastIncludedIndex;
      }

      export function restore(state: RaftState, ctx: RaftContext): void {
        if (state.snapshot === null) return;
        cut(state, ctx);
        const [machine, sessions] = structuredClone(state.snapshot.data) as unknown as [
          RaftState['machine'],
          RaftState['sessions'],
        ];
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.lastApplied, state.commitIndex);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const { snapshot, lastDiscardedIndex, currentTerm } = state;
        const needs = state.nextIndex[peer] ?? 1;
        // Between the two writes the log may begin earlier than the snapshot ends; then entries will do.
        if (snapshot === null || needs > lastDiscardedIndex + (snapshot.lastIncludedIndex === lastDiscardedIndex ? 0 : 1))
          return undefined;
        return { type: 'InstallSnapshot', term: currentTerm, leaderId: ctx.id, offset: 0, done: true, ...snapshot };
      }

      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const { lastDiscardedIndex, snapshot } = state;
        if (message.prevLogIndex >= lastDiscardedIndex) {
          const isKnown = ctx.log.termAt(state, message.prevLogIndex) !== undefined;
          if (isKnown || message.prevLogIndex > lastDiscardedIndex) return message;
        }
        const first = snapshot?.lastIncludedIndex === lastDiscardedIndex ? lastDiscardedIndex : lastDiscardedIndex + 1;
        return {
          ...message,
          prevLogIndex: first,
          prevLogTerm: ctx.log.termAt(state, first) ?? 0,
          entries: message.entries.slice(first - message.prevLogIndex),
        };
      }

      export async function onInstallSnapshot(
        state: RaftState,
        message: InstallSnapshot,
        ctx: RaftContext,
      ): Promise<InstallSnapshotReply> {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        const isLater = message.term > state.currentTerm;
        if (isLater) {
          state.currentTerm = message.term;
          state.votedFor = null;
        }
        state.role = 'follower';
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        const isNew = lastIncludedIndex > state.commitIndex && lastIncludedIndex > (state.snapshot?.lastIncludedIndex ?? 0);
        if (isNew) {
          // At once, or what arrives during the write would see a snapshot and a log that don't go together.
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          restore(state, ctx);
        }
        // Also where nothing is new: a copy of this message may still be at its write.
        if (isNew || isLater || state.snapshot !== null) await ctx.persist();
        return { term: state.currentTerm };
      }

      export function onInstallSnapshotReply(
        state: RaftState,
        answer: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        const { reply, request, from } = answer;
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const matchIndex = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        Object.assign(state.matchIndex, { [from]: matchIndex });
        if ((state.nextIndex[from] ?? 0) <= matchIndex) Object.assign(state.nextIndex, { [from]: matchIndex + 1 });
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
      } from '#harness';

      /*
       * Another correct design: a snapshot is written first, and the log is cut when that is on disk, in a
       * second write. Meanwhile entries are applied and messages handled. A crash between the two leaves
       * more in the log than is needed; a restart, or the next snapshot, makes up for it.
       */

      export const log: LogAccess = {
        lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
        termAt(state, index) {
          const { lastDiscardedIndex, snapshot } = state;
          if (index === 0) return 0;
          if (index > lastDiscardedIndex) return state.log[index - lastDiscardedIndex - 1]?.term;
          return snapshot?.lastIncludedIndex === index ? snapshot.lastIncludedTerm : undefined;
        },
        entriesFrom: (state, index) => (index > state.lastDiscardedIndex ? state.log.slice(index - state.lastDiscardedIndex - 1) : []),
        append(state, ...entries) {
          state.log = state.log.concat(entries);
        },
        truncateFrom(state, index) {
          state.log = state.log.slice(0, index - state.lastDiscardedIndex - 1);
        },
      };

      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        const lastIncludedIndex = state.lastApplied;
        const contents = structuredClone([state.machine, state.sessions]) as unknown as Snapshot['data'];
        return { lastIncludedIndex, lastIncludedTerm: ctx.log.termAt(state, lastIncludedIndex) ?? 0, data: contents };
      }

      export async function compact(state: RaftState, ctx: RaftContext): Promise<void> {
        const isDue = state.lastApplied - state.lastDiscardedIndex >= snapshotThreshold;
        if (!isDue || state.own['isWritingSnapshot'] === true) return;
        state.own['isWritingSnapshot'] = true;
        // Label and contents are of the same moment; what is applied while this is written comes after it.
        state.snapshot = takeSnapshot(state, ctx);
        await ctx.persist();
        cut(state, ctx);
        state.own['isWritingSnapshot'] = false;
        await ctx.persist();
      }

      /** Cuts the log where the snapshot ends; a log that does not agree with the snapshot goes altogether. */
      function cut(state: RaftState, ctx: RaftContext): void {
        const { snapshot } = state;
        if (!snapshot || snapshot.lastIncludedIndex <= state.lastDiscardedIndex) return;
        const { lastIncludedIndex, lastIncludedTerm } = snapshot;
        const agrees = ctx.log.termAt(state, lastIncludedIndex) === lastIncludedTerm && lastIncludedIndex <= ctx.log.lastIndex(state);
        state.log = agrees ? ctx.log.entriesFrom(state, lastIncludedIndex + 1) : [];
        state.lastDiscardedIndex = lastIncludedIndex;
      }

      export function restore(state: RaftState, ctx: RaftContext): void {
        if (state.snapshot === null) return;
        cut(state, ctx);
        const [machine, sessions] = structuredClone(state.snapshot.data) as unknown as [RaftState['machine'], RaftState['sessions']];
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.lastApplied, state.commitIndex);
      }

      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const { snapshot, lastDiscardedIndex, currentTerm } = state;
        const needs = state.nextIndex[peer] ?? 1;
        // Between the two writes the log may begin earlier than the snapshot ends; then entries will do.
        if (snapshot === null || needs > lastDiscardedIndex + (snapshot.lastIncludedIndex === lastDiscardedIndex ? 0 : 1)) return undefined;
        return { type: 'InstallSnapshot', term: currentTerm, leaderId: ctx.id, offset: 0, done: true, ...snapshot };
      }

      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const { lastDiscardedIndex, snapshot } = state;
        if (message.prevLogIndex >= lastDiscardedIndex) {
          const isKnown = ctx.log.termAt(state, message.prevLogIndex) !== undefined;
          if (isKnown || message.prevLogIndex > lastDiscardedIndex) return message;
        }
        const first = snapshot?.lastIncludedIndex === lastDiscardedIndex ? lastDiscardedIndex : lastDiscardedIndex + 1;
        return { ...message, prevLogIndex: first, prevLogTerm: ctx.log.termAt(state, first) ?? 0, entries: message.entries.slice(first - message.prevLogIndex) };
      }

      export async function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): Promise<InstallSnapshotReply> {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        const isLater = message.term > state.currentTerm;
        if (isLater) {
          state.currentTerm = message.term;
          state.votedFor = null;
        }
        state.role = 'follower';
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        const isNew = lastIncludedIndex > state.commitIndex && lastIncludedIndex > (state.snapshot?.lastIncludedIndex ?? 0);
        if (isNew) {
          // At once, or what arrives during the write would see a snapshot and a log that don't go together.
          state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
          restore(state, ctx);
        }
        // Also where nothing is new: a copy of this message may still be at its write.
        if (isNew || isLater || state.snapshot !== null) await ctx.persist();
        return { term: state.currentTerm };
      }

      export function onInstallSnapshotReply(state: RaftState, answer: Answer<InstallSnapshot, InstallSnapshotReply>, ctx: RaftContext): void {
        const { reply, request, from } = answer;
        if (reply.term > state.currentTerm) {
          Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        const matchIndex = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        Object.assign(state.matchIndex, { [from]: matchIndex });
        if ((state.nextIndex[from] ?? 0) <= matchIndex) Object.assign(state.nextIndex, { [from]: matchIndex + 1 });
      }
solutions/task-09-snapshots/real-bugs/trailing-entries.ts:
  - release: 1.0.0
    textDigest: a1bbec0d8d9d1118c6fe4985a574b1d88c012ba9
solutions/task-09-snapshots/snapshots.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: c0c5f36fdc4ac55eb17537a2c313648135af5a29
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 9: Snapshots.
      //
      // Each server replaces its applied entries with a snapshot of the state that they produced. `log` hides the discarded
      // entries from the other tasks: the entry at `index` is at position `index - lastDiscardedIndex - 1` of `state.log`.
      // A follower that needs a discarded entry gets the leader's snapshot instead.
      //
      // Lesson steps: 1 log; 2 takeSnapshot, restore; 3 compact, saveSnapshot; 4 trim;
      // 5 makeInstallSnapshot, onInstallSnapshotReply; 6 onInstallSnapshot.

      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type Plain,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** The contents of a snapshot's `data`. Without the sessions, a retry would run twice after a restore (Raft §8). */
      interface SnapshotData {
        readonly machine: Machine;
        readonly sessions: Record<string, unknown>;
      }

      /**
       * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
        lastIndex(state) {
          return state.lastDiscardedIndex + state.log.length;
        },
        /**
         * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
         * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
         */
        termAt(state, index) {
          // The snapshot keeps the term of the last discarded entry. An AppendEntries that starts after that entry needs the
          // term as its prevLogTerm (Raft §7, Fig. 12).
          if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;
          // A lower index has a negative position, which gives undefined.
          return state.log[index - state.lastDiscardedIndex - 1]?.term;
        },
        /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          // A discarded index has a negative position, which `slice` would count from the end.
          return index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1);
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          state.log = [...state.log, ...entries];
        },
        /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
        truncateFrom(state, index) {
          // `index` is never a discarded one. Math.max is a precaution: `slice` counts a negative position from the end.
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      /**
       * A snapshot of what this server has applied. A server that restores it continues after
       * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
       * entries are applied. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return {
          // Not commitIndex: a server that restores the snapshot would skip the entries that aren't applied yet (Raft §7).
          lastIncludedIndex: state.lastApplied,
          lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
          // Copy the state, or later commands would change the snapshot.
          data: structuredClone({ machine: state.machine, sessions: state.sessions }) as Plain,
        };
      }

      /**
       * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
       * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        saveSnapshot(state, takeSnapshot(state, ctx), ctx);
      }

      /** Makes `snapshot` the current snapshot, discards the entries that it covers, and persists both changes. */
      function saveSnapshot(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        // This comes first, because entriesFrom needs the old lastDiscardedIndex.
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        // One write stores both, so a crash can't leave the shorter log without its snapshot (Raft §7).
        // No await is needed: the node delays everything that this server sends after ctx.persist() until the write is done.
        // Outside this workbook, wait for the write yourself, or a crash can lose what you have promised.
        void ctx.persist();
      }

      /**
       * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
       * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
       * still be working on a command. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        // Only for the type checker: restore is called only when there is a snapshot.
        if (state.snapshot === null) return;
        // Copy the data, or later commands would change the snapshot.
        const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as SnapshotData;
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        // A snapshot covers only committed entries, and commitIndex must never decrease.
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      /**
       * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
       * need; otherwise undefined. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        // If the log still has the follower's next entry, an AppendEntries is enough (Raft §7). Without a snapshot, the log
        // has every entry.
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        return {
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          ...state.snapshot,
          offset: 0,
          done: true,
        };
      }

      /**
       * The same AppendEntries without what this log has cut off, so that task 2's
       * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
       * is committed, so the leader has the same. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const lastDiscarded = state.lastDiscardedIndex;
        const { prevLogIndex, entries } = message;
        if (prevLogIndex >= lastDiscarded) return message;
        // The entry at prevLogIndex is discarded, so the consistency check would reject this valid message. Discarded
        // entries are committed and match the leader's, so the check can start at lastDiscardedIndex (Raft §5.3, §7).
        return {
          ...message,
          prevLogIndex: lastDiscarded,
          prevLogTerm: ctx.log.termAt(state, lastDiscarded) ?? 0,
          entries: entries.slice(lastDiscarded - prevLogIndex),
        };
      }

      /**
       * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
       * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        // Reject a stale leader. The term in the reply makes it step down (Raft Fig. 13, rule 1 for the receiver).
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        // The sender is the leader of this term or a later one, so even a candidate follows it (Raft §5.2).
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          adoptTerm(state, message.term);
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        // Install the snapshot only if it goes beyond commitIndex. Otherwise this server already has its entries, and
        // restoring could move the state machine backwards.
        if (lastIncludedIndex > state.commitIndex) {
          // If the log lacks the snapshot's last entry, it is too short or conflicts, so delete all its entries. Otherwise
          // saveSnapshot keeps the later entries, which the leader may have counted towards a commit (Raft Fig. 13, rules 6
          // and 7 for the receiver).
          if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
          // The reply waits for this write, because the leader will count the covered entries as stored.
          saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
          restore(state, ctx);
        }
        return { term: state.currentTerm };
      }

      /**
       * A reply to an InstallSnapshot arrives, perhaps late, perhaps twice, perhaps to a request of an earlier
       * term. Updates what the leader knows of the peer. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        // A higher term means that this server's leadership is over (Raft §5.1).
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        // Ignore the reply if this server is no longer the leader, or if the request is from an earlier term. The follower
        // may have rejected that request, and a rejection looks the same as a success (Raft §5.1).
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        // Use the request's index, because state.snapshot may be newer by now. A late reply must not lower either value.
        state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
      }

      /** Moves to a higher term as a follower that hasn't voted in it. The caller must persist. */
      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** What a snapshot's data is made of. */
      interface Contents {
        readonly machine: Machine;
        readonly sessions: Record<string, unknown>;
      }

      /**
       * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
        lastIndex(state) {
          return state.lastDiscardedIndex + state.log.length;
        },
        /**
         * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
         * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
         */
        termAt(state, index) {
          if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;
          return state.log[index - state.lastDiscardedIndex - 1]?.term;
        },
        /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          return index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1);
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          state.log = [...state.log, ...entries];
        },
        /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
        truncateFrom(state, index) {
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      /**
       * A snapshot of what this server has applied. A server that restores it continues after
       * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
       * entries are applied. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return {
          lastIncludedIndex: state.lastApplied,
          lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
          data: structuredClone({ machine: state.machine, sessions: state.sessions }) as never,
        };
      }

      /**
       * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
       * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        replacePrefix(state, takeSnapshot(state, ctx), ctx);
      }

      /** The snapshot takes the place of all entries that it includes; one write brings both to disk. */
      function replacePrefix(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      /**
       * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
       * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
       * still be working on a command. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        if (state.snapshot === null) return;
        const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as Contents;
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      /**
       * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
       * need; otherwise undefined. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        return {
          type: 'InstallSnapshot',
          term: state.currentTerm,
          leaderId: ctx.id,
          ...state.snapshot,
          offset: 0,
          done: true,
        };
      }

      /**
       * The same AppendEntries without what this log has cut off, so that task 2's
       * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
       * is committed, so the leader has the same. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const known = state.lastDiscardedIndex;
        const { prevLogIndex, entries } = message;
        if (prevLogIndex >= known) return message;
        return {
          ...message,
          prevLogIndex: known,
          prevLogTerm: ctx.log.termAt(state, known) ?? 0,
          entries: entries.slice(known - prevLogIndex),
        };
      }

      /**
       * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
       * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          adoptTerm(state, message.term);
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        if (lastIncludedIndex > state.commitIndex) {
          // An entry with the same index and term: what follows it may be acknowledged, and stays.
          if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
          replacePrefix(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
          restore(state, ctx);
        }
        return { term: state.currentTerm };
      }

      /**
       * A reply to an InstallSnapshot arrives, perhaps late, perhaps twice, perhaps to a request of an earlier
       * term. Updates what the leader knows of the peer. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
      }

      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** What a snapshot's data is made of. */
      interface Contents {
        readonly machine: Machine;
        readonly sessions: Record<string, unknown>;
      }

      /**
       * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
        lastIndex(state) {
          return state.lastDiscardedIndex + state.log.length;
        },
        /**
         * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
         * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
         */
        termAt(state, index) {
          if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;
          return state.log[index - state.lastDiscardedIndex - 1]?.term;
        },
        /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          return index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1);
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          state.log = [...state.log, ...entries];
        },
        /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
        truncateFrom(state, index) {
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      /**
       * A snapshot of what this server has applied. A server that restores it continues after
       * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
       * entries are applied. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return {
          lastIncludedIndex: state.lastApplied,
          lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
          data: structuredClone({ machine: state.machine, sessions: state.sessions }) as never,
        };
      }

      /**
       * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
       * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        replacePrefix(state, takeSnapshot(state, ctx), ctx);
      }

      /** The snapshot takes the place of all entries that it includes; one write brings both to disk. */
      function replacePrefix(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      /**
       * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
       * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
       * still be working on a command. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        if (state.snapshot === null) return;
        const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as Contents;
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      /**
       * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
       * need; otherwise undefined. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, ...state.snapshot, offset: 0, done: true };
      }

      /**
       * The same AppendEntries without what this log has cut off, so that task 2's
       * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
       * is committed, so the leader has the same. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const known = state.lastDiscardedIndex;
        const { prevLogIndex, entries } = message;
        if (prevLogIndex >= known) return message;
        return { ...message, prevLogIndex: known, prevLogTerm: ctx.log.termAt(state, known) ?? 0, entries: entries.slice(known - prevLogIndex) };
      }

      /**
       * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
       * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          adoptTerm(state, message.term);
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        if (lastIncludedIndex > state.commitIndex) {
          // An entry with the same index and term: what follows it may be acknowledged, and stays.
          if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
          replacePrefix(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
          restore(state, ctx);
        }
        return { term: state.currentTerm };
      }

      /**
       * A reply to an InstallSnapshot arrives, perhaps late, perhaps twice, perhaps to a request of an earlier
       * term. Updates what the leader knows of the peer. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
      }

      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        snapshotThreshold,
        type Answer,
        type AppendEntries,
        type InstallSnapshot,
        type InstallSnapshotReply,
        type LogAccess,
        type Machine,
        type NodeId,
        type RaftContext,
        type RaftState,
        type Snapshot,
        type Term,
      } from '#harness';

      /** What a snapshot's data is made of. */
      interface Contents {
        readonly machine: Machine;
        readonly sessions: Record<string, unknown>;
      }

      /**
       * The log, some of which may have been cut off: all parts reach it through this, as `ctx.log`.
       * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
       */
      export const log: LogAccess = {
        /** Index of the last entry that this server ever had, cut off or not; 0 when there was none. */
        lastIndex(state) {
          return state.lastDiscardedIndex + state.log.length;
        },
        /**
         * Term of the entry at `index`: of every entry in `state.log`, and of the one that these follow (0 at
         * index 0); undefined where there is no entry, or nobody knows any more.
         */
        termAt(state, index) {
          if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;
          return state.log[index - state.lastDiscardedIndex - 1]?.term;
        },
        /** The entries from `index` to the end, a new array; empty where `index` was cut off or is beyond the end. */
        entriesFrom(state, index) {
          return index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1);
        },
        /** Adds entries at the end. */
        append(state, ...entries) {
          state.log = [...state.log, ...entries];
        },
        /** Deletes the entry at `index` and all that follow it. What was cut off is committed: nobody deletes that. */
        truncateFrom(state, index) {
          state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
        },
      };

      /**
       * A snapshot of what this server has applied: whoever restores it goes on after `lastIncludedIndex` as
       * this server would. `data` is yours to shape (plain data, as everywhere); it stays as it is, whatever
       * is applied afterwards. Raft §7, Fig. 12.
       */
      export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
        return {
          lastIncludedIndex: state.lastApplied,
          lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
          data: structuredClone({ machine: state.machine, sessions: state.sessions }) as never,
        };
      }

      /**
       * Called after every event. Sees to it that `state.log` doesn't grow for ever: once `snapshotThreshold`
       * applied entries lie in it, a snapshot may take their place. `state.snapshot`, `state.log` and
       * `state.lastDiscardedIndex` are persistent. Raft §7.
       */
      export function compact(state: RaftState, ctx: RaftContext): void {
        if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
        replacePrefix(state, takeSnapshot(state, ctx), ctx);
      }

      /** The snapshot takes the place of all entries that it includes; one write brings both to disk. */
      function replacePrefix(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
        state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
        state.lastDiscardedIndex = snapshot.lastIncludedIndex;
        state.snapshot = snapshot;
        void ctx.persist();
      }

      /**
       * Brings what is volatile to where `state.snapshot` stands. Called at a restart, if there is a snapshot on
       * disk; call it yourself when one was installed. Put a new object into `state.machine`: a command that the
       * old one works on may still be under way. Raft §7.
       */
      export function restore(state: RaftState, _ctx: RaftContext): void {
        if (state.snapshot === null) return;
        const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as Contents;
        state.machine = machine;
        state.sessions = sessions;
        state.lastApplied = state.snapshot.lastIncludedIndex;
        state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
      }

      /**
       * What a leader sends to `peer` in place of AppendEntries: its snapshot, where the log no longer has what
       * AppendEntries to this peer would need; undefined where it has. Raft §7, Fig. 13.
       */
      export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
        const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
        if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
        return { type: 'InstallSnapshot', term: state.currentTerm, leaderId: ctx.id, ...state.snapshot, offset: 0, done: true };
      }

      /**
       * An AppendEntries as the follower's half may see it: it compares `prevLogIndex` and `entries` with the
       * log, where those of this message may have been cut off. What was cut off is committed. Raft §7.
       */
      export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
        const known = state.lastDiscardedIndex;
        const { prevLogIndex, entries } = message;
        if (prevLogIndex >= known) return message;
        return { ...message, prevLogIndex: known, prevLogTerm: ctx.log.termAt(state, known) ?? 0, entries: entries.slice(known - prevLogIndex) };
      }

      /**
       * A leader's snapshot reached this server, perhaps late, perhaps twice. The reply may leave only when what
       * it promises is on disk. Raft §5.1, §7, Fig. 13 (receiver implementation).
       */
      export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
        if (message.term < state.currentTerm) return { term: state.currentTerm };
        state.role = 'follower';
        if (message.term > state.currentTerm) {
          adoptTerm(state, message.term);
          void ctx.persist();
        }
        const { lastIncludedIndex, lastIncludedTerm, data } = message;
        if (lastIncludedIndex > state.commitIndex) {
          // An entry with the same index and term: what follows it may be acknowledged, and stays.
          if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
          replacePrefix(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
          restore(state, ctx);
        }
        return { term: state.currentTerm };
      }

      /**
       * A reply to InstallSnapshot came back, perhaps late, perhaps twice, perhaps of an earlier term: what the
       * leader knows of the peer afterwards. Raft §5.1, §7.
       */
      export function onInstallSnapshotReply(
        state: RaftState,
        { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
        ctx: RaftContext,
      ): void {
        if (reply.term > state.currentTerm) {
          adoptTerm(state, reply.term);
          void ctx.persist();
          return;
        }
        if (state.role !== 'leader' || request.term !== state.currentTerm) return;
        state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
        state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
      }

      function adoptTerm(state: RaftState, term: Term): void {
        state.currentTerm = term;
        state.votedFor = null;
        state.role = 'follower';
      }
