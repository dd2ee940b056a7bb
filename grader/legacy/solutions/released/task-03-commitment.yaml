solutions/task-03-commitment/accepted/ascending-scan.ts:
  - release: 0.1.0+de4fee02
    textDigest: d3479024ba112210c5296b15ecb46caf900f9b20
  - release: 0.1.0+3955a851
    text: |
      import type { CommitView, Index, NodeId, QuorumView } from '#harness';

      /** Every voter's last entry, the leader's from its own disk. */
      function tails(view: QuorumView): Map<NodeId, Index> {
        const all = new Map(Object.entries(view.matchIndex).filter(([peer]) => view.voters.includes(peer)));
        if (view.voters.includes(view.self)) all.set(view.self, view.lastDurableSelf);
        return all;
      }

      /** Climbs for as long as a majority follow. */
      export function quorumMatch(view: QuorumView): Index {
        const held = [...tails(view).values()];
        let index = 0;
        while (held.filter((tail) => tail > index).length > view.voters.length / 2) index++;
        return index;
      }

      /** Climbs likewise, and remembers the last entry of the current term that it passed. */
      export function nextCommitIndex(view: CommitView): Index {
        const top = quorumMatch(view);
        let committed = view.commitIndex;
        for (let index = view.commitIndex + 1; index <= top; index++) {
          // An entry of an earlier term is passed over, not stopped at: one of this term may follow.
          if (view.termAt(index) === view.currentTerm) committed = index;
        }
        return committed;
      }
solutions/task-03-commitment/accepted/bisection.ts:
  - release: 0.1.0+de4fee02
    textDigest: c2ac0a2a7a3a0bea787bdd979335e271d26d606c
  - release: 0.1.0+8649c812
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /** The higher an index, the fewer voters hold it: the last one that a majority holds is found by halves. */
      export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }: QuorumView): Index {
        const tails = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
        let held = 0;
        let beyond = Math.max(0, ...tails) + 1;
        while (beyond - held > 1) {
          const middle = (held + beyond) >> 1;
          if (tails.filter((tail) => tail >= middle).length * 2 > voters.length) held = middle;
          else beyond = middle;
        }
        return held;
      }

      /** Terms never fall along a log: if the entry there is of an earlier term, so are all before it. */
      export function nextCommitIndex(view: CommitView): Index {
        const index = quorumMatch(view);
        return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
      }
solutions/task-03-commitment/accepted/descending-scan.ts:
  - release: 0.1.0+de4fee02
    textDigest: 92a934e76e5596a65c9693d6467e90ab643aa54d
  - release: 0.1.0+ea5a8d83
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /** How many voters hold an index. */
      function copies(view: QuorumView, index: Index): number {
        return view.voters.filter(
          (voter) => (voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0)) >= index,
        ).length;
      }

      function isMajority(view: QuorumView, count: number): boolean {
        return 2 * count > view.voters.length;
      }

      function highest(view: QuorumView): Index {
        return Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex));
      }

      /** Looks from the highest known index down for one that a majority hold. */
      export function quorumMatch(view: QuorumView): Index {
        for (let index = highest(view); index > 0; index--) {
          if (isMajority(view, copies(view, index))) return index;
        }
        return 0;
      }

      /** Looks from the highest known index down for one of the current term that a majority hold. */
      export function nextCommitIndex(view: CommitView): Index {
        for (let index = highest(view); index > view.commitIndex; index--) {
          if (view.termAt(index) === view.currentTerm && isMajority(view, copies(view, index))) return index;
        }
        return view.commitIndex;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /** How many voters hold an index. */
      function copies(view: QuorumView, index: Index): number {
        return view.voters.filter((voter) => (voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0)) >= index).length;
      }

      function isMajority(view: QuorumView, count: number): boolean {
        return 2 * count > view.voters.length;
      }

      function highest(view: QuorumView): Index {
        return Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex));
      }

      /** Looks from the highest known index down for one that a majority hold. */
      export function quorumMatch(view: QuorumView): Index {
        for (let index = highest(view); index > 0; index--) {
          if (isMajority(view, copies(view, index))) return index;
        }
        return 0;
      }

      /** Looks from the highest known index down for one of the current term that a majority hold. */
      export function nextCommitIndex(view: CommitView): Index {
        for (let index = highest(view); index > view.commitIndex; index--) {
          if (view.termAt(index) === view.currentTerm && isMajority(view, copies(view, index))) return index;
        }
        return view.commitIndex;
      }
solutions/task-03-commitment/accepted/followers-alone.ts:
  - release: 0.1.0+de4fee02
    textDigest: e9860f2ac4f5989ad1e88c5cfdcfc09ab3104048
  - release: 0.1.0+ea5a8d83
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /** Counts copies index by index: how many voters reach it. */
      function tally(view: QuorumView): number[] {
        const counts: number[] = [];
        for (const voter of view.voters) {
          const tail = voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0);
          for (let index = 1; index <= tail; index++) counts[index] = (counts[index] ?? 0) + 1;
        }
        return counts;
      }

      /** The last index whose tally is a majority; the followers may make one without the leader. */
      export function quorumMatch(view: QuorumView): Index {
        const majority = (view.voters.length >> 1) + 1;
        return Math.max(
          0,
          tally(view).findLastIndex((count) => count >= majority),
        );
      }

      /** The rule of Fig. 2, read aloud. */
      export function nextCommitIndex(view: CommitView): Index {
        const majority = (view.voters.length >> 1) + 1;
        const n = tally(view).findLastIndex((count, index) => count >= majority && view.termAt(index) === view.currentTerm);
        return Math.max(view.commitIndex, n);
      }
  - release: 0.1.0+3955a851
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /** Counts copies index by index: how many voters reach it. */
      function tally(view: QuorumView): number[] {
        const counts: number[] = [];
        for (const voter of view.voters) {
          const tail = voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0);
          for (let index = 1; index <= tail; index++) counts[index] = (counts[index] ?? 0) + 1;
        }
        return counts;
      }

      /** The last index whose tally is a majority; the followers may make one without the leader. */
      export function quorumMatch(view: QuorumView): Index {
        const majority = (view.voters.length >> 1) + 1;
        return Math.max(0, tally(view).findLastIndex((count) => count >= majority));
      }

      /** The rule of Fig. 2, read aloud. */
      export function nextCommitIndex(view: CommitView): Index {
        const majority = (view.voters.length >> 1) + 1;
        const n = tally(view).findLastIndex((count, index) => count >= majority && view.termAt(index) === view.currentTerm);
        return Math.max(view.commitIndex, n);
      }
solutions/task-03-commitment/commitment.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 91c37615aed6907ec21633c975bef577734e194d
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 3: Commitment.
      //
      // The leader finds the highest index that a majority of the servers have on disk. It commits that index only if the
      // entry there is from the current term. All earlier entries are committed together with that entry.
      //
      // Lesson steps: 1 quorumMatch; 2 and 3 nextCommitIndex.

      import type { CommitView, Index, QuorumView } from '#harness';

      /**
       * The highest index that a majority of the voters hold. The leader counts once, with what is
       * on its own disk; the others count with their matchIndex. Raft §5.3, thesis §10.2.1.
       */
      export function quorumMatch(view: QuorumView): Index {
        const { self, voters, matchIndex, lastDurableSelf } = view;
        // The leader counts only the entries on its disk, because a crash erases its memory (thesis §10.2.1).
        const indices = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
        indices.sort((a, b) => b - a);
        // A majority is more than half of the servers. Two exact halves might not share a server.
        const majority = Math.floor(voters.length / 2) + 1;
        // The list is sorted from highest to lowest, so its first `majority` servers have all reached this index.
        return indices[majority - 1] ?? 0;
      }

      /**
       * The leader's new commitIndex: the largest N > commitIndex that a majority hold and whose entry
       * is of the current term; the old commitIndex if there is none. Entries of earlier terms are
       * committed along with the first entry of this term, never by counting their copies. Raft §5.4.2,
       * Fig. 2 (rules for leaders), Fig. 8.
       */
      export function nextCommitIndex(view: CommitView): Index {
        const { commitIndex, currentTerm, termAt } = view;
        const quorumIndex = quorumMatch(view);
        // A new leader resets every matchIndex to 0, but committed entries must stay committed (Raft Fig. 2).
        if (quorumIndex <= commitIndex) return commitIndex;
        // A later leader can replace an entry from an earlier term, even if a majority has it (Raft §5.4.2, Fig. 8).
        // There is no need to try lower indices, because terms never decrease along a log.
        if (termAt(quorumIndex) !== currentTerm) return commitIndex;
        return quorumIndex;
      }
  - release: 0.1.0+8649c812
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /**
       * The highest index that a majority of the voters hold. The leader counts once, with what is
       * on its own disk; the others count with their matchIndex. Raft §5.3, thesis §10.2.1.
       */
      export function quorumMatch(view: QuorumView): Index {
        const { self, voters, matchIndex, lastDurableSelf } = view;
        const held = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
        held.sort((a, b) => b - a);
        // Descending: the server at this position and all before it, a majority, hold at least that much.
        const majority = Math.floor(voters.length / 2) + 1;
        return held[majority - 1] ?? 0;
      }

      /**
       * The leader's new commitIndex: the largest N > commitIndex that a majority hold and whose entry
       * is of the current term; the old commitIndex if there is none. Entries of earlier terms are
       * committed along with the first entry of this term, never by counting their copies. Raft §5.4.2,
       * Fig. 2 (rules for leaders), Fig. 8.
       */
      export function nextCommitIndex(view: CommitView): Index {
        const { commitIndex, currentTerm, termAt } = view;
        // Terms never fall along a log, so if the highest such entry is of an earlier term, all below it are.
        const candidate = quorumMatch(view);
        return candidate > commitIndex && termAt(candidate) === currentTerm ? candidate : commitIndex;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { CommitView, Index, QuorumView } from '#harness';

      /**
       * The highest index that a majority of the voters hold. The leader counts once, with what is
       * on its own disk; the others count with their matchIndex. Raft §5.3, thesis §10.2.1.
       */
      export function quorumMatch(view: QuorumView): Index {
        const { self, voters, matchIndex, lastDurableSelf } = view;
        const held = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
        held.sort((a, b) => b - a);
        // Descending: the server at this position and all before it, a majority, hold at least that much.
        const majority = Math.floor(voters.length / 2) + 1;
        return held[majority - 1] ?? 0;
      }

      /**
       * The leader's new commitIndex: the largest N > commitIndex that a majority hold and whose
       * entry is of the current term; the old commitIndex when there is none. Entries of earlier
       * terms commit with the first entry of this one, never by counting their copies.
       * Raft §5.4.2, Fig. 2 (rules for leaders), Fig. 8.
       */
      export function nextCommitIndex(view: CommitView): Index {
        const { commitIndex, currentTerm, termAt } = view;
        // Terms never fall along a log, so if the highest such entry is of an earlier term, all below it are.
        const candidate = quorumMatch(view);
        return candidate > commitIndex && termAt(candidate) === currentTerm ? candidate : commitIndex;
      }
