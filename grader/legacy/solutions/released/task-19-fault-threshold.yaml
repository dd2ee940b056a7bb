solutions/task-19-fault-threshold/accepted/enumeration.ts:
  - release: 0.1.0+de4fee02
    textDigest: fd01d9788ed73892b8c2b0ec7ea558f8e33be9f9
  - release: 0.1.0+ea5a8d83
    text: |
      import type { Attack, AttackStep, NodeId, QuorumRange, QuorumVerdict, SystemModel } from '#harness';

      /** Another correct design: no formula at all. Groups of replicas are bits of a number, and everything is tried. */
      function groups(n: number, size: number): readonly number[] {
        const found: number[] = [];
        for (let group = 0; group < 2 ** n; group++) if (count(group) === size) found.push(group);
        return found;
      }

      function count(group: number): number {
        let ones = 0;
        for (let rest = group; rest > 0; rest &= rest - 1) ones++;
        return ones;
      }

      function namesIn(group: number): readonly NodeId[] {
        const names: NodeId[] = [];
        for (let i = 0; group >> i > 0; i++) if ((group >> i) & 1) names.push(`S${i + 1}`);
        return names;
      }

      export function maxFaults(n: number): number {
        let f = 0;
        while (3 * (f + 1) < n) f++;
        return f;
      }

      /** Which replicas there are doesn't matter, so the first quorum may be that of the lowest bits. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        const isFine = (quorum: number): boolean => {
          const first = 2 ** quorum - 1;
          let shared = quorum;
          // The other one takes in as many as it can of those that the first one leaves.
          for (let outside = 0; outside <= n - quorum; outside++)
            if (outside <= quorum) shared = Math.min(shared, count(first) - outside);
          return shared > f && n - f >= quorum;
        };
        const fine: number[] = [];
        for (let quorum = 1; quorum <= n; quorum++) if (isFine(quorum)) fine.push(quorum);
        const [least] = fine;
        const most = fine[fine.length - 1];
        return least === undefined || most === undefined ? null : { least, most };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const quorums = groups(n, quorum);
        const liars = groups(n, f);
        let split: QuorumVerdict['split'] = null;
        for (const faulty of liars) {
          for (const one of split ? [] : quorums) {
            // Whoever is in both must be faulty.
            const other = quorums.find((group) => (one & group & ~faulty) === 0);
            if (other === undefined) continue;
            split = { quorums: [namesIn(one), namesIn(other)], faulty: namesIn(faulty) };
            break;
          }
        }
        const silent = liars.find((faulty) => !quorums.some((group) => (group & faulty) === 0));
        return {
          safe: split === null,
          live: silent === undefined,
          split,
          silent: silent === undefined ? null : namesIn(silent),
        };
      }

      /** The same attack with other names: the replicas that two quorums share are the first ones. */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { split, silent } = verify(n, f, quorum);
        const everybody = namesIn(2 ** n - 1);
        if (split) {
          const faulty = everybody.slice(0, f);
          const others = everybody.slice(f);
          const steps: AttackStep[] = [];
          const halves = [others.filter((_, i) => i % 2 === 0), others.filter((_, i) => i % 2 === 1)];
          for (const says of ['pre-prepare', 'commit', 'prepare'] as const) {
            for (const liar of faulty)
              halves.forEach((to, i) => steps.push({ liar, says, request: i === 0 ? 'x' : 'y', to }));
          }
          return { breaks: 'agreement', faulty, steps };
        }
        return silent ? { breaks: 'progress', faulty: everybody.filter((id) => id !== 'S1').slice(0, f), steps: [] } : null;
      }

      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        if (!isSynchronous) return true;
        return !isSigned;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Attack, AttackStep, NodeId, QuorumRange, QuorumVerdict, SystemModel } from '#harness';

      /** Another correct design: no formula at all. Groups of replicas are bits of a number, and everything is tried. */
      function groups(n: number, size: number): readonly number[] {
        const found: number[] = [];
        for (let group = 0; group < 2 ** n; group++) if (count(group) === size) found.push(group);
        return found;
      }

      function count(group: number): number {
        let ones = 0;
        for (let rest = group; rest > 0; rest &= rest - 1) ones++;
        return ones;
      }

      function namesIn(group: number): readonly NodeId[] {
        const names: NodeId[] = [];
        for (let i = 0; group >> i > 0; i++) if ((group >> i) & 1) names.push(`S${i + 1}`);
        return names;
      }

      export function maxFaults(n: number): number {
        let f = 0;
        while (3 * (f + 1) < n) f++;
        return f;
      }

      /** Which replicas there are doesn't matter, so the first quorum may be that of the lowest bits. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        const isFine = (quorum: number): boolean => {
          const first = 2 ** quorum - 1;
          let shared = quorum;
          // The other one takes in as many as it can of those that the first one leaves.
          for (let outside = 0; outside <= n - quorum; outside++) if (outside <= quorum) shared = Math.min(shared, count(first) - outside);
          return shared > f && n - f >= quorum;
        };
        const fine: number[] = [];
        for (let quorum = 1; quorum <= n; quorum++) if (isFine(quorum)) fine.push(quorum);
        const [least] = fine;
        const most = fine[fine.length - 1];
        return least === undefined || most === undefined ? null : { least, most };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const quorums = groups(n, quorum);
        const liars = groups(n, f);
        let split: QuorumVerdict['split'] = null;
        for (const faulty of liars) {
          for (const one of split ? [] : quorums) {
            // Whoever is in both must be faulty.
            const other = quorums.find((group) => (one & group & ~faulty) === 0);
            if (other === undefined) continue;
            split = { quorums: [namesIn(one), namesIn(other)], faulty: namesIn(faulty) };
            break;
          }
        }
        const silent = liars.find((faulty) => !quorums.some((group) => (group & faulty) === 0));
        return { safe: split === null, live: silent === undefined, split, silent: silent === undefined ? null : namesIn(silent) };
      }

      /** The same attack with other names: the replicas that two quorums share are the first ones. */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { split, silent } = verify(n, f, quorum);
        const everybody = namesIn(2 ** n - 1);
        if (split) {
          const faulty = everybody.slice(0, f);
          const others = everybody.slice(f);
          const steps: AttackStep[] = [];
          const halves = [others.filter((_, i) => i % 2 === 0), others.filter((_, i) => i % 2 === 1)];
          for (const says of ['pre-prepare', 'commit', 'prepare'] as const) {
            for (const liar of faulty) halves.forEach((to, i) => steps.push({ liar, says, request: i === 0 ? 'x' : 'y', to }));
          }
          return { breaks: 'agreement', faulty, steps };
        }
        return silent ? { breaks: 'progress', faulty: everybody.filter((id) => id !== 'S1').slice(0, f), steps: [] } : null;
      }

      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        if (!isSynchronous) return true;
        return !isSigned;
      }
solutions/task-19-fault-threshold/accepted/formula.ts:
  - release: 0.1.0+de4fee02
    textDigest: d57a2e72ab59825933401c52d2c57cc34bcb326f
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        replicasOf,
        type Attack,
        type AttackStep,
        type NodeId,
        type QuorumRange,
        type QuorumVerdict,
        type SystemModel,
      } from '#harness';

      /** Another correct design: by arithmetic alone. Two quorums share least if one is taken from the front and the other from the back. */
      export function maxFaults(n: number): number {
        return Math.ceil(n / 3) - 1;
      }

      export function quorumRange(n: number, f: number): QuorumRange | null {
        if (n < 3 * f + 1) return null;
        return { least: Math.ceil((n + f + 1) / 2), most: n - f };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const safe = 2 * quorum - n >= f + 1;
        const live = n - f >= quorum;
        const front = replicas.slice(0, quorum);
        const back = replicas.slice(n - quorum);
        const shared = replicas.slice(n - quorum, quorum);
        return {
          safe,
          live,
          split: safe ? null : { quorums: [front, back], faulty: shared },
          silent: live ? null : replicas.slice(0, f),
        };
      }

      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const replicas = replicasOf(n);
        if (2 * quorum <= n + f) return { breaks: 'agreement', faulty: replicas.slice(0, f), steps: doubleTalk(replicas, f) };
        if (quorum > n - f) return { breaks: 'progress', faulty: replicas.slice(1, f + 1), steps: [] };
        return null;
      }

      /** One after the other: those in odd places are told of x, those in even places of y. */
      function doubleTalk(replicas: readonly NodeId[], f: number): readonly AttackStep[] {
        return replicas.slice(f).flatMap((to, i) => {
          const request = i % 2 === 0 ? 'x' : 'y';
          const say = (liar: NodeId, says: AttackStep['says']): AttackStep => ({ liar, says, request, to: [to] });
          return replicas
            .slice(0, f)
            .flatMap((liar) =>
              liar === 'S1' ? [say(liar, 'pre-prepare'), say(liar, 'commit')] : [say(liar, 'prepare'), say(liar, 'commit')],
            );
        });
      }

      export function needsThirds(model: SystemModel): boolean {
        return !model.isSynchronous || !model.isSigned;
      }
  - release: 0.1.0+3955a851
    text: |
      import { replicasOf, type Attack, type AttackStep, type NodeId, type QuorumRange, type QuorumVerdict, type SystemModel } from '#harness';

      /** Another correct design: by arithmetic alone. Two quorums share least if one is taken from the front and the other from the back. */
      export function maxFaults(n: number): number {
        return Math.ceil(n / 3) - 1;
      }

      export function quorumRange(n: number, f: number): QuorumRange | null {
        if (n < 3 * f + 1) return null;
        return { least: Math.ceil((n + f + 1) / 2), most: n - f };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const safe = 2 * quorum - n >= f + 1;
        const live = n - f >= quorum;
        const front = replicas.slice(0, quorum);
        const back = replicas.slice(n - quorum);
        const shared = replicas.slice(n - quorum, quorum);
        return { safe, live, split: safe ? null : { quorums: [front, back], faulty: shared }, silent: live ? null : replicas.slice(0, f) };
      }

      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const replicas = replicasOf(n);
        if (2 * quorum <= n + f) return { breaks: 'agreement', faulty: replicas.slice(0, f), steps: doubleTalk(replicas, f) };
        if (quorum > n - f) return { breaks: 'progress', faulty: replicas.slice(1, f + 1), steps: [] };
        return null;
      }

      /** One after the other: those in odd places are told of x, those in even places of y. */
      function doubleTalk(replicas: readonly NodeId[], f: number): readonly AttackStep[] {
        return replicas.slice(f).flatMap((to, i) => {
          const request = i % 2 === 0 ? 'x' : 'y';
          const say = (liar: NodeId, says: AttackStep['says']): AttackStep => ({ liar, says, request, to: [to] });
          return replicas.slice(0, f).flatMap((liar) => (liar === 'S1' ? [say(liar, 'pre-prepare'), say(liar, 'commit')] : [say(liar, 'prepare'), say(liar, 'commit')]));
        });
      }

      export function needsThirds(model: SystemModel): boolean {
        return !model.isSynchronous || !model.isSigned;
      }
solutions/task-19-fault-threshold/accepted/search.ts:
  - release: 0.1.0+de4fee02
    textDigest: 14cff48223832293503caf7bfe555e7b87a6cbc3
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        replicasOf,
        subsetsOf,
        type Attack,
        type AttackStep,
        type NodeId,
        type QuorumRange,
        type QuorumVerdict,
        type SystemModel,
      } from '#harness';

      /** Another correct design: attacks are searched. What matters is which correct replicas are told of x, and which of y. */
      export function maxFaults(n: number): number {
        let f = n - 1;
        while (f > 0 && quorumRange(n, f) === null) f--;
        return f;
      }

      /** Counts up from one replica to all, and keeps what is neither too small nor too large. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        let least = 1;
        while (least + least <= n + f) least++;
        let most = n;
        while (most > n - f) most--;
        return least > most ? null : { least, most };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        // All quorums are alike, so one of the two may be the first.
        const [one = []] = quorums;
        const other = quorums.find((group) => group.filter((id) => one.includes(id)).length <= f);
        const split = other ? { quorums: [one, other] as const, faulty: other.filter((id) => one.includes(id)) } : null;
        const silent = replicas.slice(0, n - quorum + 1);
        return { safe: !split, live: silent.length > f, split, silent: silent.length > f ? null : silent };
      }

      /** First who may keep silent, the fewest that are enough; then who may be told what. */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const [primary = 'S1', ...backups] = replicasOf(n);
        for (let silent = 1; silent <= f; silent++) {
          if (1 + backups.length - silent < quorum)
            return { breaks: 'progress', faulty: backups.slice(0, silent), steps: [] };
        }
        for (const accomplices of subsetsOf(backups, f - 1)) {
          const faulty = [primary, ...accomplices];
          const told = sidesAmong(
            backups.filter((id) => !faulty.includes(id)),
            ({ x, y }) => f + x >= quorum && f + y >= quorum,
          );
          if (told) return { breaks: 'agreement', faulty, steps: lies(faulty, told) };
        }
        return null;
      }

      type Sides = Readonly<Record<'x' | 'y', readonly NodeId[]>>;

      /** Tells each to x, to y or to nobody, until both sides are as wanted and nobody is there in vain. */
      function sidesAmong(
        correct: readonly NodeId[],
        isEnough: (size: Readonly<Record<'x' | 'y', number>>) => boolean,
        sides: Sides = { x: [], y: [] },
      ): Sides | undefined {
        const { x, y } = sides;
        if (x.length > 0 && y.length > 0 && isEnough({ x: x.length, y: y.length })) return sides;
        const [next, ...rest] = correct;
        if (next === undefined) return undefined;
        return sidesAmong(rest, isEnough, { x: [...x, next], y }) ?? sidesAmong(rest, isEnough, { x, y: [...y, next] });
      }

      /** Votes for both go to everybody: only what is proposed makes the difference. They come before it. */
      function lies(faulty: readonly NodeId[], sides: Sides): readonly AttackStep[] {
        const everybody = [...sides.x, ...sides.y];
        const votes = faulty.flatMap((liar) =>
          (['prepare', 'commit'] as const).flatMap((says) =>
            (['x', 'y'] as const).map((request): AttackStep => ({ liar, says, request, to: everybody })),
          ),
        );
        return [
          ...votes,
          ...(['x', 'y'] as const).map((request): AttackStep => ({
            liar: 'S1',
            says: 'pre-prepare',
            request,
            to: sides[request],
          })),
        ];
      }

      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return isSynchronous ? !isSigned : true;
      }
  - release: 0.1.0+3955a851
    text: |
      import { replicasOf, subsetsOf, type Attack, type AttackStep, type NodeId, type QuorumRange, type QuorumVerdict, type SystemModel } from '#harness';

      /** Another correct design: attacks are searched. What matters is which correct replicas are told of x, and which of y. */
      export function maxFaults(n: number): number {
        let f = n - 1;
        while (f > 0 && quorumRange(n, f) === null) f--;
        return f;
      }

      /** Counts up from one replica to all, and keeps what is neither too small nor too large. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        let least = 1;
        while (least + least <= n + f) least++;
        let most = n;
        while (most > n - f) most--;
        return least > most ? null : { least, most };
      }

      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        // All quorums are alike, so one of the two may be the first.
        const [one = []] = quorums;
        const other = quorums.find((group) => group.filter((id) => one.includes(id)).length <= f);
        const split = other ? { quorums: [one, other] as const, faulty: other.filter((id) => one.includes(id)) } : null;
        const silent = replicas.slice(0, n - quorum + 1);
        return { safe: !split, live: silent.length > f, split, silent: silent.length > f ? null : silent };
      }

      /** First who may keep silent, the fewest that are enough; then who may be told what. */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const [primary = 'S1', ...backups] = replicasOf(n);
        for (let silent = 1; silent <= f; silent++) {
          if (1 + backups.length - silent < quorum) return { breaks: 'progress', faulty: backups.slice(0, silent), steps: [] };
        }
        for (const accomplices of subsetsOf(backups, f - 1)) {
          const faulty = [primary, ...accomplices];
          const told = sidesAmong(backups.filter((id) => !faulty.includes(id)), ({ x, y }) => f + x >= quorum && f + y >= quorum);
          if (told) return { breaks: 'agreement', faulty, steps: lies(faulty, told) };
        }
        return null;
      }

      type Sides = Readonly<Record<'x' | 'y', readonly NodeId[]>>;

      /** Tells each to x, to y or to nobody, until both sides are as wanted and nobody is there in vain. */
      function sidesAmong(correct: readonly NodeId[], isEnough: (size: Readonly<Record<'x' | 'y', number>>) => boolean, sides: Sides = { x: [], y: [] }): Sides | undefined {
        const { x, y } = sides;
        if (x.length > 0 && y.length > 0 && isEnough({ x: x.length, y: y.length })) return sides;
        const [next, ...rest] = correct;
        if (next === undefined) return undefined;
        return sidesAmong(rest, isEnough, { x: [...x, next], y }) ?? sidesAmong(rest, isEnough, { x, y: [...y, next] });
      }

      /** Votes for both go to everybody: only what is proposed makes the difference. They come before it. */
      function lies(faulty: readonly NodeId[], sides: Sides): readonly AttackStep[] {
        const everybody = [...sides.x, ...sides.y];
        const votes = faulty.flatMap((liar) => (['prepare', 'commit'] as const).flatMap((says) => (['x', 'y'] as const).map((request): AttackStep => ({ liar, says, request, to: everybody }))));
        return [...votes, ...(['x', 'y'] as const).map((request): AttackStep => ({ liar: 'S1', says: 'pre-prepare', request, to: sides[request] }))];
      }

      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return isSynchronous ? !isSigned : true;
      }
solutions/task-19-fault-threshold/fault-threshold.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: ee7c4ec614b3228e3c3967cd788a76a3d4655608
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 19: The 3f+1 threshold.
      //
      // A quorum size Q is safe if any two quorums share a correct replica: 2Q − n ≥ f + 1. It is live if the correct
      // replicas can form a quorum alone: Q ≤ n − f. A size that is both safe and live exists only if n ≥ 3f + 1.
      //
      // Lesson steps: 1 maxFaults, quorumRange; 2 verify, findSplit, findStall; 3 findAttack, splitAttack; 4 needsThirds.

      import {
        replicasOf,
        subsetsOf,
        type Attack,
        type AttackStep,
        type NodeId,
        type QuorumRange,
        type QuorumVerdict,
        type SplitWitness,
        type SystemModel,
      } from '#harness';

      /**
       * How many of n replicas may be faulty, at most, if the others must agree and make progress.
       * Pease, Shostak & Lamport 1980.
       */
      export function maxFaults(n: number): number {
        // Solve n ≥ 3f + 1 for f, and round down.
        return Math.floor((n - 1) / 3);
      }

      /** All quorum sizes that are safe and live among n replicas of which f may be faulty; null if there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        // Safety needs 2Q > n + f. Otherwise two quorums may share only Byzantine replicas (Malkhi & Reiter 1998).
        const least = Math.floor((n + f) / 2) + 1;
        // A larger quorum would need a vote from a faulty replica, which may stay silent (Castro & Liskov 1999, §3).
        const most = n - f;
        return least <= most ? { least, most } : null;
      }

      /** Whether quorums of this size are safe, and whether they are live, with proof if they are not. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        // Instead of using the two inequalities, try all quorums (see "Details" in the lesson). The search also finds the
        // counterexamples, but is practical only for small n.
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        const split = findSplit(quorums, f);
        const silent = findStall(replicas, quorums, f);
        return { safe: split === null, live: silent === null, split, silent };
      }

      /** Returns two quorums that share at most f replicas, or null if there are none. */
      function findSplit(quorums: readonly (readonly NodeId[])[], f: number): SplitWitness | null {
        for (const first of quorums) {
          for (const second of quorums) {
            const faulty = first.filter((id) => second.includes(id));
            // If the quorums share at most f replicas, all of those may be Byzantine, and vote for a different request in
            // each quorum.
            if (faulty.length <= f) return { quorums: [first, second], faulty };
          }
        }
        return null;
      }

      /** Returns f replicas whose silence blocks every quorum, or null if there are none. */
      function findStall(
        replicas: readonly NodeId[],
        quorums: readonly (readonly NodeId[])[],
        f: number,
      ): readonly NodeId[] | null {
        for (const silent of subsetsOf(replicas, f)) {
          const isEveryQuorumBlocked = quorums.every((quorum) => quorum.some((id) => silent.includes(id)));
          if (isEveryQuorumBlocked) return silent;
        }
        return null;
      }

      /**
       * An attack on PBFT with quorums of this size that breaks agreement or progress; null if there is none. At most f ≥ 1
       * replicas are faulty, and at least two are correct. `verify` tells which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { safe, live } = verify(n, f, quorum);
        const replicas = replicasOf(n);
        // A split needs conflicting pre-prepares, so the faulty replicas include the primary, S1.
        if (!safe) return splitAttack(replicas.slice(0, f), replicas.slice(f));
        // A stall must use silent backups. A silent primary would stall PBFT with any quorum size.
        return live ? null : { breaks: 'progress', faulty: replicas.slice(n - f), steps: [] };
      }

      /**
       * Returns an attack on agreement. The faulty replicas send messages for x to one half of the correct replicas, and
       * messages for y to the other half. `faulty` must start with the primary.
       */
      function splitAttack(faulty: readonly NodeId[], correct: readonly NodeId[]): Attack {
        // The quorum size is unsafe, so even the smaller half forms a quorum together with the faulty replicas.
        const half = Math.ceil(correct.length / 2);
        // `faulty` is never empty, because f ≥ 1. The default 'S1' is only for the type checker.
        const [primary = 'S1', ...backups] = faulty;
        const stepsFor = (request: 'x' | 'y', to: readonly NodeId[]): readonly AttackStep[] => [
          { liar: primary, says: 'pre-prepare', request, to },
          // The pre-prepare is already the primary's vote, so only backups send prepares (Castro & Liskov 1999, §4.2).
          ...backups.map((liar): AttackStep => ({ liar, says: 'prepare', request, to })),
          ...faulty.map((liar): AttackStep => ({ liar, says: 'commit', request, to })),
        ];
        return {
          breaks: 'agreement',
          faulty,
          steps: [...stepsFor('x', correct.slice(0, half)), ...stepsFor('y', correct.slice(half))],
        };
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        // Without synchrony, a replica can wait for only n − f votes, even if they are signed (Dwork, Lynch & Stockmeyer
        // 1988). Without signatures, it can't tell whether a sender or a forwarder is Byzantine (Lamport, Shostak & Pease
        // 1982, §2). With both synchrony and signatures, some protocols work even if a third or more of the replicas are
        // Byzantine (Dolev & Strong 1983).
        return !(isSynchronous && isSigned);
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        replicasOf,
        subsetsOf,
        type Attack,
        type AttackStep,
        type NodeId,
        type QuorumRange,
        type QuorumVerdict,
        type SplitWitness,
        type SystemModel,
      } from '#harness';

      /**
       * How many of n replicas may be faulty, at most, if the others must agree and make progress.
       * Pease, Shostak & Lamport 1980.
       */
      export function maxFaults(n: number): number {
        return Math.floor((n - 1) / 3);
      }

      /** All quorum sizes that are safe and live among n replicas of which f may be faulty; null if there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        // More than half of n + f: then 2 least - n, which two quorums share at least, is above f.
        const least = Math.floor((n + f) / 2) + 1;
        const most = n - f;
        return least <= most ? { least, most } : null;
      }

      /** Whether quorums of this size are safe, and whether they are live, with proof if they are not. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        const split = splitAmong(quorums, f);
        const silent =
          subsetsOf(replicas, f).find((some) => quorums.every((one) => one.some((id) => some.includes(id)))) ?? null;
        return { safe: split === null, live: silent === null, split, silent };
      }

      function splitAmong(quorums: readonly (readonly NodeId[])[], f: number): SplitWitness | null {
        for (const one of quorums) {
          for (const other of quorums) {
            const faulty = one.filter((id) => other.includes(id));
            if (faulty.length <= f) return { quorums: [one, other], faulty };
          }
        }
        return null;
      }

      /**
       * An attack on PBFT with quorums of this size that breaks agreement or progress; null if there is none. At most f ≥ 1
       * replicas are faulty, and at least two are correct. `verify` tells which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { safe, live } = verify(n, f, quorum);
        const replicas = replicasOf(n);
        if (!safe) return splitBy(replicas.slice(0, f), replicas.slice(f));
        return live ? null : { breaks: 'progress', faulty: replicas.slice(n - f), steps: [] };
      }

      /** The primary is among the faulty. They tell one half of the correct replicas that it is x, the other that it is y. */
      function splitBy(faulty: readonly NodeId[], correct: readonly NodeId[]): Attack {
        const half = Math.ceil(correct.length / 2);
        const [primary = 'S1', ...backups] = faulty;
        const tell = (request: 'x' | 'y', to: readonly NodeId[]): readonly AttackStep[] => [
          { liar: primary, says: 'pre-prepare', request, to },
          ...backups.map((liar): AttackStep => ({ liar, says: 'prepare', request, to })),
          ...faulty.map((liar): AttackStep => ({ liar, says: 'commit', request, to })),
        ];
        return {
          breaks: 'agreement',
          faulty,
          steps: [...tell('x', correct.slice(0, half)), ...tell('y', correct.slice(half))],
        };
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return !(isSynchronous && isSigned);
      }
  - release: 0.1.0+8649c812
    text: |
      import { replicasOf, subsetsOf, type Attack, type AttackStep, type NodeId, type QuorumRange, type QuorumVerdict, type SplitWitness, type SystemModel } from '#harness';

      /**
       * How many of n replicas may be faulty, at most, if the others must agree and make progress.
       * Pease, Shostak & Lamport 1980.
       */
      export function maxFaults(n: number): number {
        return Math.floor((n - 1) / 3);
      }

      /** All quorum sizes that are safe and live among n replicas of which f may be faulty; null if there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        // More than half of n + f: then 2 least - n, which two quorums share at least, is above f.
        const least = Math.floor((n + f) / 2) + 1;
        const most = n - f;
        return least <= most ? { least, most } : null;
      }

      /** Whether quorums of this size are safe, and whether they are live, with proof if they are not. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        const split = splitAmong(quorums, f);
        const silent = subsetsOf(replicas, f).find((some) => quorums.every((one) => one.some((id) => some.includes(id)))) ?? null;
        return { safe: split === null, live: silent === null, split, silent };
      }

      function splitAmong(quorums: readonly (readonly NodeId[])[], f: number): SplitWitness | null {
        for (const one of quorums) {
          for (const other of quorums) {
            const faulty = one.filter((id) => other.includes(id));
            if (faulty.length <= f) return { quorums: [one, other], faulty };
          }
        }
        return null;
      }

      /**
       * An attack on PBFT with quorums of this size that breaks agreement or progress; null if there is none. At most f ≥ 1
       * replicas are faulty, and at least two are correct. `verify` tells which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { safe, live } = verify(n, f, quorum);
        const replicas = replicasOf(n);
        if (!safe) return splitBy(replicas.slice(0, f), replicas.slice(f));
        return live ? null : { breaks: 'progress', faulty: replicas.slice(n - f), steps: [] };
      }

      /** The primary is among the faulty. They tell one half of the correct replicas that it is x, the other that it is y. */
      function splitBy(faulty: readonly NodeId[], correct: readonly NodeId[]): Attack {
        const half = Math.ceil(correct.length / 2);
        const [primary = 'S1', ...backups] = faulty;
        const tell = (request: 'x' | 'y', to: readonly NodeId[]): readonly AttackStep[] => [
          { liar: primary, says: 'pre-prepare', request, to },
          ...backups.map((liar): AttackStep => ({ liar, says: 'prepare', request, to })),
          ...faulty.map((liar): AttackStep => ({ liar, says: 'commit', request, to })),
        ];
        return { breaks: 'agreement', faulty, steps: [...tell('x', correct.slice(0, half)), ...tell('y', correct.slice(half))] };
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return !(isSynchronous && isSigned);
      }
  - release: 0.1.0+3955a851
    text: |
      import { replicasOf, subsetsOf, type Attack, type AttackStep, type NodeId, type QuorumRange, type QuorumVerdict, type SplitWitness, type SystemModel } from '#harness';

      /** How many of n replicas may be faulty at most, if the others are to agree, and to go on. Pease, Shostak & Lamport 1980. */
      export function maxFaults(n: number): number {
        return Math.floor((n - 1) / 3);
      }

      /** All sizes of quorums that are safe and live among n replicas of which f may be faulty; null where there are none. */
      export function quorumRange(n: number, f: number): QuorumRange | null {
        // More than half of n + f: then 2 least - n, which two quorums share at least, is above f.
        const least = Math.floor((n + f) / 2) + 1;
        const most = n - f;
        return least <= most ? { least, most } : null;
      }

      /** Whether quorums of this size are safe, and whether they are live; and where they aren't, what shows it. */
      export function verify(n: number, f: number, quorum: number): QuorumVerdict {
        const replicas = replicasOf(n);
        const quorums = subsetsOf(replicas, quorum);
        const split = splitAmong(quorums, f);
        const silent = subsetsOf(replicas, f).find((some) => quorums.every((one) => one.some((id) => some.includes(id)))) ?? null;
        return { safe: split === null, live: silent === null, split, silent };
      }

      function splitAmong(quorums: readonly (readonly NodeId[])[], f: number): SplitWitness | null {
        for (const one of quorums) {
          for (const other of quorums) {
            const faulty = one.filter((id) => other.includes(id));
            if (faulty.length <= f) return { quorums: [one, other], faulty };
          }
        }
        return null;
      }

      /**
       * An attack of at most f ≥ 1 faulty replicas, two others at least being correct, on PBFT with quorums of this size: one that
       * breaks agreement or progress. Null where there is none. `verify` knows which of the two to look for.
       */
      export function findAttack(n: number, f: number, quorum: number): Attack | null {
        const { safe, live } = verify(n, f, quorum);
        const replicas = replicasOf(n);
        if (!safe) return splitBy(replicas.slice(0, f), replicas.slice(f));
        return live ? null : { breaks: 'progress', faulty: replicas.slice(n - f), steps: [] };
      }

      /** The primary is among the faulty. They tell one half of the correct replicas that it is x, the other that it is y. */
      function splitBy(faulty: readonly NodeId[], correct: readonly NodeId[]): Attack {
        const half = Math.ceil(correct.length / 2);
        const [primary = 'S1', ...backups] = faulty;
        const tell = (request: 'x' | 'y', to: readonly NodeId[]): readonly AttackStep[] => [
          { liar: primary, says: 'pre-prepare', request, to },
          ...backups.map((liar): AttackStep => ({ liar, says: 'prepare', request, to })),
          ...faulty.map((liar): AttackStep => ({ liar, says: 'commit', request, to })),
        ];
        return { breaks: 'agreement', faulty, steps: [...tell('x', correct.slice(0, half)), ...tell('y', correct.slice(half))] };
      }

      /** Whether agreement needs n ≥ 3f + 1 in such a system. */
      export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
        return !(isSynchronous && isSigned);
      }
