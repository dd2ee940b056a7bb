solutions/task-18-equivocation/accepted/audit.ts:
  - release: 0.1.0+de4fee02
    textDigest: 6cbf0e9a65b538af89ae0306ed7df2ee8bbe3e50
  - release: 0.1.0+ea5a8d83
    text: |
      // Everything is logged, and what may matter to others passed on at once; who contradicted itself is worked out when somebody asks.
      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type NodeId,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      type Ballot = Signed<PbftBallot>;

      /** By signer, all that was heard of it: for each word the first ballot of each digest, two at most. */
      type Log = Record<NodeId, Ballot[]>;

      function logOf(state: EvidenceState): Log {
        return state.evidence as Log;
      }

      /** True for what is new. */
      function note(log: Log, ballot: Ballot, ctx: EvidenceContext): boolean {
        const known = (log[ballot.signer] ?? []).filter(
          (one) => contradictionIn(one, ballot) !== 'nothing to do with each other',
        );
        if (known.length > 1 || known.some(({ digest }) => digest === ballot.digest) || !ctx.verify(ballot)) return false;
        (log[ballot.signer] ??= []).push(ballot);
        return true;
      }

      function contradictionIn(a: Ballot, b: Ballot): 'contradiction' | 'repetition' | 'nothing to do with each other' {
        if (a.signer !== b.signer || a.type !== b.type || a.view !== b.view || a.seq !== b.seq)
          return 'nothing to do with each other';
        return a.digest === b.digest ? 'repetition' : 'contradiction';
      }

      function firstPair(ballots: readonly Ballot[]): Evidence | null {
        for (const [i, second] of ballots.entries()) {
          const first = ballots.slice(0, i).find((one) => contradictionIn(one, second) === 'contradiction');
          if (first) return { first, second };
        }
        return null;
      }

      export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
        const log = logOf(state);
        return note(log, ballot, ctx)
          ? firstPair(
              (log[ballot.signer] ?? []).filter((one) => contradictionIn(one, ballot) !== 'nothing to do with each other'),
            )
          : null;
      }

      export function verifyEvidence(evidence: Evidence, ctx: EvidenceContext): boolean {
        return (
          contradictionIn(evidence.first, evidence.second) === 'contradiction' &&
          ctx.verify(evidence.first) &&
          ctx.verify(evidence.second)
        );
      }

      export async function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): Promise<void> {
        const log = logOf(state);
        const fresh = ballotsIn(message).filter((ballot) => note(log, ballot, ctx));
        const isContradicted = (ballot: Ballot): boolean =>
          (log[ballot.signer] ?? []).some((one) => contradictionIn(one, ballot) === 'contradiction');
        // Votes of those who are at one with themselves are passed on to nobody.
        const ballots = fresh.flatMap((ballot) =>
          isContradicted(ballot) ? (log[ballot.signer] ?? []) : ballot.type === 'pre-prepare' ? [ballot] : [],
        );
        if (ballots.length > 0) for (const peer of ctx.peers) ctx.send(peer, { type: 'gossip', ballots });
        await Promise.resolve();
      }

      export function toEmbed(): readonly Ballot[] {
        return [];
      }

      export function isCertified(state: EvidenceState, candidate: Candidate): boolean {
        const holders = candidate.votes.flatMap((vote) => (vote.digest === candidate.digest ? [vote.signer] : []));
        return [...new Set(holders)].length >= state.config.quorum;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return Object.values(logOf(state)).flatMap((ballots) => firstPair(ballots) ?? []);
      }
  - release: 0.1.0+3955a851
    text: |
      // Everything is logged, and what may matter to others passed on at once; who contradicted itself is worked out when somebody asks.
      import { ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type NodeId, type PbftBallot, type PbftMessage, type Signed } from '#harness';

      type Ballot = Signed<PbftBallot>;

      /** By signer, all that was heard of it: for each word the first ballot of each digest, two at most. */
      type Log = Record<NodeId, Ballot[]>;

      function logOf(state: EvidenceState): Log {
        return state.evidence as Log;
      }

      /** True for what is new. */
      function note(log: Log, ballot: Ballot, ctx: EvidenceContext): boolean {
        const known = (log[ballot.signer] ?? []).filter((one) => contradictionIn(one, ballot) !== 'nothing to do with each other');
        if (known.length > 1 || known.some(({ digest }) => digest === ballot.digest) || !ctx.verify(ballot)) return false;
        (log[ballot.signer] ??= []).push(ballot);
        return true;
      }

      function contradictionIn(a: Ballot, b: Ballot): 'contradiction' | 'repetition' | 'nothing to do with each other' {
        if (a.signer !== b.signer || a.type !== b.type || a.view !== b.view || a.seq !== b.seq) return 'nothing to do with each other';
        return a.digest === b.digest ? 'repetition' : 'contradiction';
      }

      function firstPair(ballots: readonly Ballot[]): Evidence | null {
        for (const [i, second] of ballots.entries()) {
          const first = ballots.slice(0, i).find((one) => contradictionIn(one, second) === 'contradiction');
          if (first) return { first, second };
        }
        return null;
      }

      export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
        const log = logOf(state);
        return note(log, ballot, ctx) ? firstPair((log[ballot.signer] ?? []).filter((one) => contradictionIn(one, ballot) !== 'nothing to do with each other')) : null;
      }

      export function verifyEvidence(evidence: Evidence, ctx: EvidenceContext): boolean {
        return contradictionIn(evidence.first, evidence.second) === 'contradiction' && ctx.verify(evidence.first) && ctx.verify(evidence.second);
      }

      export async function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): Promise<void> {
        const log = logOf(state);
        const fresh = ballotsIn(message).filter((ballot) => note(log, ballot, ctx));
        const isContradicted = (ballot: Ballot): boolean => (log[ballot.signer] ?? []).some((one) => contradictionIn(one, ballot) === 'contradiction');
        // Votes of those who are at one with themselves are passed on to nobody.
        const ballots = fresh.flatMap((ballot) => (isContradicted(ballot) ? (log[ballot.signer] ?? []) : ballot.type === 'pre-prepare' ? [ballot] : []));
        if (ballots.length > 0) for (const peer of ctx.peers) ctx.send(peer, { type: 'gossip', ballots });
        await Promise.resolve();
      }

      export function toEmbed(): readonly Ballot[] {
        return [];
      }

      export function isCertified(state: EvidenceState, candidate: Candidate): boolean {
        const holders = candidate.votes.flatMap((vote) => (vote.digest === candidate.digest ? [vote.signer] : []));
        return [...new Set(holders)].length >= state.config.quorum;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return Object.values(logOf(state)).flatMap((ballots) => firstPair(ballots) ?? []);
      }
solutions/task-18-equivocation/accepted/gossip.ts:
  - release: 0.1.0+de4fee02
    textDigest: 5941856a95d733d304811db9e07095445449eb65
  - release: 0.1.0+ea5a8d83
    text: |
      // Pre-prepares are passed on, now and then, and so is what proves somebody faulty.
      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      const passOnAfterMs = 15;

      interface Memory {
        readonly ballots: Signed<PbftBallot>[];
        readonly news: Signed<PbftBallot>[];
        readonly proofs: Evidence[];
      }

      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        const { ballots, news } = memoryOf(state);
        if (!ctx.verify(ballot)) return null;
        const same = ballots.filter((one) => isSameWord(one, ballot));
        // One that contradicts it is enough, and is kept, too: a third would prove nothing more.
        if (same.length < 2 && !same.some((one) => one.digest === ballot.digest)) {
          ballots.push(ballot);
          if (ballot.type === 'pre-prepare' || same.length > 0) news.push(...same, ballot);
        }
        const other = same.find((one) => one.digest !== ballot.digest);
        return other === undefined ? null : { first: other, second: ballot };
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        if (!isSameWord(first, second) || first.digest === second.digest) return false;
        return [first, second].every((ballot) => ctx.verify(ballot));
      }

      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        const { news, proofs } = memoryOf(state);
        const before = news.length;
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence && !proofs.some(({ first }) => first.signer === ballot.signer)) proofs.push(evidence);
        }
        if (before === 0 && news.length > 0) ctx.setTimer('pass on', passOnAfterMs);
      }

      export function onTimer(state: EvidenceState, _name: string, ctx: EvidenceContext): void {
        const ballots = memoryOf(state).news.splice(0);
        const gossip: Gossip = { type: 'gossip', ballots };
        for (const peer of ctx.peers) ctx.send(peer, gossip);
      }

      export function toEmbed(_state: EvidenceState, _outgoing: Outgoing): readonly Signed<PbftBallot>[] {
        return [];
      }

      export function isCertified({ config }: EvidenceState, { digest, votes }: Candidate): boolean {
        const counted: Record<string, true> = {};
        for (const vote of votes) if (vote.digest === digest) counted[vote.signer] = true;
        return Object.keys(counted).length >= 2 * config.f + 1;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return memoryOf(state).proofs;
      }

      function isSameWord(a: Signed<PbftBallot>, b: Signed<PbftBallot>): boolean {
        return a.signer === b.signer && a.type === b.type && a.view === b.view && a.seq === b.seq;
      }

      function memoryOf(state: EvidenceState): Memory {
        return (state.evidence['memory'] ??= { ballots: [], news: [], proofs: [] }) as Memory;
      }
  - release: 0.1.0+3955a851
    text: |
      // Pre-prepares are passed on, now and then, and so is what proves somebody faulty.
      import { ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type Outgoing, type PbftBallot, type PbftMessage, type Signed } from '#harness';

      const passOnAfterMs = 15;

      interface Memory {
        readonly ballots: Signed<PbftBallot>[];
        readonly news: Signed<PbftBallot>[];
        readonly proofs: Evidence[];
      }

      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        const { ballots, news } = memoryOf(state);
        if (!ctx.verify(ballot)) return null;
        const same = ballots.filter((one) => isSameWord(one, ballot));
        // One that contradicts it is enough, and is kept, too: a third would prove nothing more.
        if (same.length < 2 && !same.some((one) => one.digest === ballot.digest)) {
          ballots.push(ballot);
          if (ballot.type === 'pre-prepare' || same.length > 0) news.push(...same, ballot);
        }
        const other = same.find((one) => one.digest !== ballot.digest);
        return other === undefined ? null : { first: other, second: ballot };
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        if (!isSameWord(first, second) || first.digest === second.digest) return false;
        return [first, second].every((ballot) => ctx.verify(ballot));
      }

      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        const { news, proofs } = memoryOf(state);
        const before = news.length;
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence && !proofs.some(({ first }) => first.signer === ballot.signer)) proofs.push(evidence);
        }
        if (before === 0 && news.length > 0) ctx.setTimer('pass on', passOnAfterMs);
      }

      export function onTimer(state: EvidenceState, _name: string, ctx: EvidenceContext): void {
        const ballots = memoryOf(state).news.splice(0);
        const gossip: Gossip = { type: 'gossip', ballots };
        for (const peer of ctx.peers) ctx.send(peer, gossip);
      }

      export function toEmbed(_state: EvidenceState, _outgoing: Outgoing): readonly Signed<PbftBallot>[] {
        return [];
      }

      export function isCertified({ config }: EvidenceState, { digest, votes }: Candidate): boolean {
        const counted: Record<string, true> = {};
        for (const vote of votes) if (vote.digest === digest) counted[vote.signer] = true;
        return Object.keys(counted).length >= 2 * config.f + 1;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return memoryOf(state).proofs;
      }

      function isSameWord(a: Signed<PbftBallot>, b: Signed<PbftBallot>): boolean {
        return a.signer === b.signer && a.type === b.type && a.view === b.view && a.seq === b.seq;
      }

      function memoryOf(state: EvidenceState): Memory {
        return (state.evidence['memory'] ??= { ballots: [], news: [], proofs: [] }) as Memory;
      }
solutions/task-18-equivocation/accepted/shunning.ts:
  - release: 0.1.0+de4fee02
    textDigest: 10927e3786eaec21e570cf9732b4f0c913f344dc
  - release: 0.1.0+ea5a8d83
    text: |
      // Halves meet in prepares and in commits, which carry their prepares along; a culprit's votes are not heard any more.
      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type NodeId,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      type Ballot = Signed<PbftBallot>;

      interface Kept {
        /** Ballots by digest, within kind and place, within signer. */
        readonly words: Record<NodeId, Record<string, Record<string, Ballot>>>;
        readonly culprits: Record<NodeId, Evidence>;
      }

      export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
        const { words } = keptIn(state);
        const byDigest = ((words[ballot.signer] ??= {})[slotOf(ballot)] ??= {});
        if (!(ballot.digest in byDigest)) {
          if (!ctx.verify(ballot)) return null;
          byDigest[ballot.digest] = ballot;
        }
        const [first, second] = Object.values(byDigest);
        return first && second ? { first, second } : null;
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        const isOneWord = first.signer === second.signer && slotOf(first) === slotOf(second);
        return isOneWord && first.digest !== second.digest && ctx.verify(second) && ctx.verify(first);
      }

      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        const { culprits } = keptIn(state);
        for (const ballot of ballotsIn(message)) {
          if (ballot.signer in culprits) continue;
          const evidence = observe(state, ballot, ctx);
          if (evidence === null || !verifyEvidence(evidence, ctx)) continue;
          culprits[ballot.signer] = evidence;
          const notice: EvidenceNotice = { type: 'evidence', evidence };
          ctx.peers.forEach((peer) => ctx.send(peer, notice));
        }
      }

      export function toEmbed(state: EvidenceState, { ballot, accepted }: Outgoing): readonly Ballot[] {
        if (ballot.type === 'prepare') return [accepted];
        const { words } = keptIn(state);
        const slot = slotOf({ ...ballot, type: 'prepare' });
        // Without what these carry along themselves.
        return Object.values(words)
          .flatMap((slots) => Object.values(slots[slot] ?? {}))
          .filter((prepare) => prepare.type !== 'prepare' || prepare.embeds === undefined);
      }

      export function isCertified(state: EvidenceState, { digest, votes }: Candidate): boolean {
        const { culprits } = keptIn(state);
        const heard = new Set(
          votes
            .filter(({ signer }) => !(signer in culprits))
            .filter((vote) => vote.digest === digest)
            .map((vote) => vote.signer),
        );
        return heard.size >= state.config.quorum;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return Object.values(keptIn(state).culprits);
      }

      function slotOf({ type, view, seq }: PbftBallot): string {
        return JSON.stringify([type, view, seq]);
      }

      function keptIn(state: EvidenceState): Kept {
        return (state.evidence['kept'] ??= { words: {}, culprits: {} }) as Kept;
      }
  - release: 0.1.0+3955a851
    text: |
      // Halves meet in prepares and in commits, which carry their prepares along; a culprit's votes are not heard any more.
      import { ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type NodeId, type Outgoing, type PbftBallot, type PbftMessage, type Signed } from '#harness';

      type Ballot = Signed<PbftBallot>;

      interface Kept {
        /** Ballots by digest, within kind and place, within signer. */
        readonly words: Record<NodeId, Record<string, Record<string, Ballot>>>;
        readonly culprits: Record<NodeId, Evidence>;
      }

      export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
        const { words } = keptIn(state);
        const byDigest = ((words[ballot.signer] ??= {})[slotOf(ballot)] ??= {});
        if (!(ballot.digest in byDigest)) {
          if (!ctx.verify(ballot)) return null;
          byDigest[ballot.digest] = ballot;
        }
        const [first, second] = Object.values(byDigest);
        return first && second ? { first, second } : null;
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        const isOneWord = first.signer === second.signer && slotOf(first) === slotOf(second);
        return isOneWord && first.digest !== second.digest && ctx.verify(second) && ctx.verify(first);
      }

      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        const { culprits } = keptIn(state);
        for (const ballot of ballotsIn(message)) {
          if (ballot.signer in culprits) continue;
          const evidence = observe(state, ballot, ctx);
          if (evidence === null || !verifyEvidence(evidence, ctx)) continue;
          culprits[ballot.signer] = evidence;
          const notice: EvidenceNotice = { type: 'evidence', evidence };
          ctx.peers.forEach((peer) => ctx.send(peer, notice));
        }
      }

      export function toEmbed(state: EvidenceState, { ballot, accepted }: Outgoing): readonly Ballot[] {
        if (ballot.type === 'prepare') return [accepted];
        const { words } = keptIn(state);
        const slot = slotOf({ ...ballot, type: 'prepare' });
        // Without what these carry along themselves.
        return Object.values(words).flatMap((slots) => Object.values(slots[slot] ?? {})).filter((prepare) => prepare.type !== 'prepare' || prepare.embeds === undefined);
      }

      export function isCertified(state: EvidenceState, { digest, votes }: Candidate): boolean {
        const { culprits } = keptIn(state);
        const heard = new Set(votes.filter(({ signer }) => !(signer in culprits)).filter((vote) => vote.digest === digest).map((vote) => vote.signer));
        return heard.size >= state.config.quorum;
      }

      export function report(state: EvidenceState): readonly Evidence[] {
        return Object.values(keptIn(state).culprits);
      }

      function slotOf({ type, view, seq }: PbftBallot): string {
        return JSON.stringify([type, view, seq]);
      }

      function keptIn(state: EvidenceState): Kept {
        return (state.evidence['kept'] ??= { words: {}, culprits: {} }) as Kept;
      }
solutions/task-18-equivocation/accepted/timed-audit.ts:
  - release: 0.1.0+de4fee02
    textDigest: 4337bc065142152ac3119c01993bfa53eaf4fed7
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      // By place, kind and signer, the first ballot for each digest. Evidence is never stored: it is wherever there are two digests.
      type Ledger = Map<string, Map<string, Signed<PbftBallot>>>;
      const ledger = (state: EvidenceState): Ledger => (state.evidence['ledger'] ??= new Map()) as Ledger;
      const told = (state: EvidenceState): Set<string> => (state.evidence['told'] ??= new Set()) as Set<string>;
      const keyFor = ({ type, view, seq, signer }: Signed<PbftBallot>): string => [type, view, seq, signer].join(' ');

      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        if (!ctx.verify(ballot)) return null;
        const key = keyFor(ballot);
        const known = ledger(state).get(key) ?? new Map<string, Signed<PbftBallot>>();
        ledger(state).set(key, known);
        if (!known.has(ballot.digest)) known.set(ballot.digest, ballot);
        const other = [...known.values()].find(({ digest }) => digest !== ballot.digest);
        return other === undefined ? null : { first: other, second: ballot };
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return keyFor(first) === keyFor(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
      }

      /** Only keeps what arrives. An audit looks at all of it five seconds later. */
      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        const inbox = (state.evidence['inbox'] ??= []) as Signed<PbftBallot>[];
        if (inbox.length === 0) ctx.setTimer('audit', 5000);
        inbox.push(...ballotsIn(message));
      }

      export function onTimer(state: EvidenceState, _name: string, ctx: EvidenceContext): void {
        for (const ballot of (state.evidence['inbox'] as Signed<PbftBallot>[]).splice(0)) observe(state, ballot, ctx);
        for (const evidence of report(state, ctx)) {
          const key = keyFor(evidence.first);
          if (told(state).has(key)) continue;
          told(state).add(key);
          for (const peer of ctx.peers) ctx.send(peer, { type: 'evidence', evidence });
        }
      }

      /** Both prepares and commits show the pre-prepare that they answer. */
      export function toEmbed(
        _state: EvidenceState,
        { accepted }: Outgoing,
        _ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        return [accepted];
      }

      /** The votes of whoever is known to lie are left out; the others must make a whole quorum. */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, ctx: EvidenceContext): boolean {
        const liars = new Set(report(state, ctx).map(({ first }) => first.signer));
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map((vote) => vote.signer));
        return [...voters].filter((voter) => !liars.has(voter)).length >= state.config.quorum;
      }

      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return [...ledger(state).values()].flatMap((known) => {
          const [first, second] = known.values();
          return first && second ? [{ first, second }] : [];
        });
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type Outgoing, type PbftBallot,
        type PbftMessage, type Signed,
      } from '#harness';

      // By place, kind and signer, the first ballot for each digest. Evidence is never stored: it is wherever there are two digests.
      type Ledger = Map<string, Map<string, Signed<PbftBallot>>>;
      const ledger = (state: EvidenceState): Ledger => (state.evidence['ledger'] ??= new Map()) as Ledger;
      const told = (state: EvidenceState): Set<string> => (state.evidence['told'] ??= new Set()) as Set<string>;
      const keyFor = ({ type, view, seq, signer }: Signed<PbftBallot>): string => [type, view, seq, signer].join(' ');

      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        if (!ctx.verify(ballot)) return null;
        const key = keyFor(ballot);
        const known = ledger(state).get(key) ?? new Map<string, Signed<PbftBallot>>();
        ledger(state).set(key, known);
        if (!known.has(ballot.digest)) known.set(ballot.digest, ballot);
        const other = [...known.values()].find(({ digest }) => digest !== ballot.digest);
        return other === undefined ? null : { first: other, second: ballot };
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return keyFor(first) === keyFor(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
      }

      /** Only keeps what arrives. An audit looks at all of it five seconds later. */
      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        const inbox = (state.evidence['inbox'] ??= []) as Signed<PbftBallot>[];
        if (inbox.length === 0) ctx.setTimer('audit', 5000);
        inbox.push(...ballotsIn(message));
      }

      export function onTimer(state: EvidenceState, _name: string, ctx: EvidenceContext): void {
        for (const ballot of (state.evidence['inbox'] as Signed<PbftBallot>[]).splice(0)) observe(state, ballot, ctx);
        for (const evidence of report(state, ctx)) {
          const key = keyFor(evidence.first);
          if (told(state).has(key)) continue;
          told(state).add(key);
          for (const peer of ctx.peers) ctx.send(peer, { type: 'evidence', evidence });
        }
      }

      /** Both prepares and commits show the pre-prepare that they answer. */
      export function toEmbed(_state: EvidenceState, { accepted }: Outgoing, _ctx: EvidenceContext): readonly Signed<PbftBallot>[] {
        return [accepted];
      }

      /** The votes of whoever is known to lie are left out; the others must make a whole quorum. */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, ctx: EvidenceContext): boolean {
        const liars = new Set(report(state, ctx).map(({ first }) => first.signer));
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map((vote) => vote.signer));
        return [...voters].filter((voter) => !liars.has(voter)).length >= state.config.quorum;
      }

      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return [...ledger(state).values()].flatMap((known) => {
          const [first, second] = known.values();
          return first && second ? [{ first, second }] : [];
        });
      }
solutions/task-18-equivocation/equivocation.ts:
  - release: 1.1.0
    textDigest: 895a36b94d2dbbcebbb86049b5c2def61873f59a
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 18: Equivocation detection.
      //
      // A correct replica signs at most one digest per message type and slot, so two conflicting ballots prove that their
      // signer is Byzantine. Each replica stores the ballots that it receives, and sends conflicting pairs to its peers.
      // Backups embed the pre-prepare in their prepares, so that conflicting pre-prepares meet at one replica.
      //
      // Lesson steps: 1 observe; 2 onMessage, accuse, report; 2 and 5 verifyEvidence; 3 isCertified; 4 toEmbed.

      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type NodeId,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /** The contents of `state.evidence`. */
      interface EvidenceStore {
        /** The first verified ballot for each key; see `keyOf`. */
        heard?: Record<string, Signed<PbftBallot>>;
        /** The first evidence against each signer. */
        found?: Record<NodeId, Evidence>;
      }

      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        // A forged ballot could make a correct replica look Byzantine, or be stored instead of the real ballot
        // (Castro & Liskov 1999, §2).
        if (!ctx.verify(ballot)) return null;
        const firstBallots = (storeOf(state).heard ??= {});
        // Never replace or delete the first ballot, because a conflicting ballot can arrive much later.
        const first = (firstBallots[keyOf(ballot)] ??= ballot);
        // Compare only the digests. Ballots that differ in other fields, such as `embeds`, don't conflict.
        return first.digest === ballot.digest ? null : { first, second: ballot };
      }

      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        const isConflict = keyOf(first) === keyOf(second) && first.digest !== second.digest;
        // Verify both ballots. Otherwise a Byzantine replica could make false evidence against a correct replica, by pairing
        // a real ballot with a forged one (Haeberlen, Kouznetsov & Druschel 2007).
        return isConflict && ctx.verify(first) && ctx.verify(second);
      }

      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        // Unlike in the lesson, a notice needs no call of `verifyEvidence`: its ballots go through `observe` like any others.
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence !== null) accuse(state, evidence, ctx);
        }
      }

      export function toEmbed(
        _state: EvidenceState,
        { ballot, accepted }: Outgoing,
        _ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        // An equivocating primary sends each backup only one of its conflicting pre-prepares. Each backup embeds its
        // pre-prepare in its prepare, so the other replicas see both.
        return ballot.type === 'prepare' ? [accepted] : [];
      }

      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        // `votes` holds the votes of one phase only, so prepares and commits are never added together.
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
        // Keep the full quorum even if a replica is accused. Two smaller quorums might share only that Byzantine replica,
        // and certify different digests (Castro & Liskov 1999, §4.2).
        return voters.size >= state.config.quorum;
      }

      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return Object.values(storeOf(state).found ?? {});
      }

      /** Stores the evidence and sends it to all peers, unless this replica already has evidence against that signer. */
      function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
        const evidenceBySigner = (storeOf(state).found ??= {});
        const offender = evidence.first.signer;
        // Send only once per signer, or the notices would circulate forever.
        if (evidenceBySigner[offender]) return;
        evidenceBySigner[offender] = evidence;
        const notice: EvidenceNotice = { type: 'evidence', evidence };
        // Forward evidence that came from a peer too, because that peer may have sent it only to this replica.
        for (const peer of ctx.peers) ctx.send(peer, notice);
      }

      /** Returns the key under which a ballot is stored. Only ballots with the same key can conflict. */
      function keyOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
        // A correct replica signs at most one digest per key (Castro & Liskov 1999, §4.2). The key needs all four fields:
        // without `seq`, for example, a correct replica's prepares for numbers 1 and 2 would look like a conflict.
        // Use `signer`, because a Byzantine replica can write any name into `replica`.
        return `${signer} ${type} ${view} ${seq}`;
      }

      /** Returns `state.evidence` with its type. */
      function storeOf(state: EvidenceState): EvidenceStore {
        return state.evidence;
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 18: Equivocation detection.
      //
      // A correct replica signs at most one digest per message type and slot, so two conflicting ballots prove that their
      // signer is Byzantine. Each replica stores the ballots that it receives, and sends conflicting pairs to its peers.
      // Backups embed the pre-prepare in their prepares, so that conflicting pre-prepares meet at one replica.
      //
      // Lesson steps: 1 verifyEvidence; 2 observe; 3 onMessage, accuse, report; 4 isCertified; 5 toEmbed.

      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type NodeId,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /** The contents of `state.evidence`. */
      interface EvidenceStore {
        /** The first verified ballot for each key; see `keyOf`. */
        heard?: Record<string, Signed<PbftBallot>>;
        /** The first evidence against each signer. */
        found?: Record<NodeId, Evidence>;
      }

      /**
       * This replica has received a ballot: by itself, embedded in another message, or passed on by anybody. Returns evidence
       * if it contradicts an earlier ballot; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        // A forged ballot could make a correct replica look Byzantine, or be stored instead of the real ballot
        // (Castro & Liskov 1999, §2).
        if (!ctx.verify(ballot)) return null;
        const firstBallots = (storeOf(state).heard ??= {});
        // Never replace or delete the first ballot, because a conflicting ballot can arrive much later.
        const first = (firstBallots[keyOf(ballot)] ??= ballot);
        // Compare only the digests. Ballots that differ in other fields, such as `embeds`, don't conflict.
        return first.digest === ballot.digest ? null : { first, second: ballot };
      }

      /**
       * Whether evidence proves its signer faulty. It gets no state, because somebody who knows nothing
       * else must be able to check it.
       */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        const isConflict = keyOf(first) === keyOf(second) && first.digest !== second.digest;
        // Verify both ballots. Otherwise a Byzantine replica could make false evidence against a correct replica, by pairing
        // a real ballot with a forged one (Haeberlen, Kouznetsov & Druschel 2007).
        return isConflict && ctx.verify(first) && ctx.verify(second);
      }

      /** Every message of another replica comes here first, before PBFT sees it. */
      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        // An evidence notice is not trusted: its two ballots go through `observe` like any others.
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence !== null) accuse(state, evidence, ctx);
        }
      }

      /** This replica is about to sign a prepare or a commit. Returns the ballots of others to embed in it, or an empty list. */
      export function toEmbed(
        _state: EvidenceState,
        { ballot, accepted }: Outgoing,
        _ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        // An equivocating primary sends each backup only one of its conflicting pre-prepares. Each backup embeds its
        // pre-prepare in its prepare, so the other replicas see both.
        return ballot.type === 'prepare' ? [accepted] : [];
      }

      /**
       * Whether a digest is prepared or committed for a view and sequence number, given all votes for that
       * view and number. PBFT asks this.
       */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        // `votes` holds the votes of one phase only, so prepares and commits are never added together.
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
        // Keep the full quorum even if a replica is accused. Two smaller quorums might share only that Byzantine replica,
        // and certify different digests (Castro & Liskov 1999, §4.2).
        return voters.size >= state.config.quorum;
      }

      /** All the evidence that this replica has. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return Object.values(storeOf(state).found ?? {});
      }

      /** Stores the evidence and sends it to all peers, unless this replica already has evidence against that signer. */
      function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
        const evidenceBySigner = (storeOf(state).found ??= {});
        const offender = evidence.first.signer;
        // Send only once per signer, or the notices would circulate forever.
        if (evidenceBySigner[offender]) return;
        evidenceBySigner[offender] = evidence;
        const notice: EvidenceNotice = { type: 'evidence', evidence };
        // Forward evidence that came from a peer too, because that peer may have sent it only to this replica.
        for (const peer of ctx.peers) ctx.send(peer, notice);
      }

      /** Returns the key under which a ballot is stored. Only ballots with the same key can conflict. */
      function keyOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
        // A correct replica signs at most one digest per key (Castro & Liskov 1999, §4.2). The key needs all four fields:
        // without `seq`, for example, a correct replica's prepares for numbers 1 and 2 would look like a conflict.
        // Use `signer`, because a Byzantine replica can write any name into `replica`.
        return `${signer} ${type} ${view} ${seq}`;
      }

      /** Returns `state.evidence` with its type. */
      function storeOf(state: EvidenceState): EvidenceStore {
        return state.evidence;
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        ballotsIn,
        type Candidate,
        type Evidence,
        type EvidenceContext,
        type EvidenceNotice,
        type EvidenceState,
        type Gossip,
        type NodeId,
        type Outgoing,
        type PbftBallot,
        type PbftMessage,
        type Signed,
      } from '#harness';

      /** What is kept in `state.evidence`. */
      interface Pool {
        /** By signer, kind and place, the ballot that was heard first. */
        heard?: Record<string, Signed<PbftBallot>>;
        /** By culprit, the first evidence against it. */
        found?: Record<NodeId, Evidence>;
      }

      /**
       * This replica has received a ballot: by itself, embedded in another message, or passed on by anybody. Returns evidence
       * if it contradicts an earlier ballot; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        if (!ctx.verify(ballot)) return null;
        const heard = (poolOf(state).heard ??= {});
        const first = (heard[wordOf(ballot)] ??= ballot);
        return first.digest === ballot.digest ? null : { first, second: ballot };
      }

      /**
       * Whether evidence proves its signer faulty. It gets no state, because somebody who knows nothing
       * else must be able to check it.
       */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return wordOf(first) === wordOf(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
      }

      /** Every message of another replica comes here first, before PBFT sees it. */
      export function onMessage(
        state: EvidenceState,
        message: Signed<PbftMessage> | Gossip | EvidenceNotice,
        ctx: EvidenceContext,
      ): void {
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence !== null) accuse(state, evidence, ctx);
        }
      }

      /** This replica is about to sign a prepare or a commit. Returns the ballots of others to embed in it, or an empty list. */
      export function toEmbed(
        _state: EvidenceState,
        { ballot, accepted }: Outgoing,
        _ctx: EvidenceContext,
      ): readonly Signed<PbftBallot>[] {
        return ballot.type === 'prepare' ? [accepted] : [];
      }

      /**
       * Whether a digest is prepared or committed for a view and sequence number, given all votes for that
       * view and number. PBFT asks this.
       */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
        return voters.size >= state.config.quorum;
      }

      /** All the evidence that this replica has. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return Object.values(poolOf(state).found ?? {});
      }

      /** All are told of it, once. */
      function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
        const found = (poolOf(state).found ??= {});
        const culprit = evidence.first.signer;
        if (found[culprit]) return;
        found[culprit] = evidence;
        const notice: EvidenceNotice = { type: 'evidence', evidence };
        for (const peer of ctx.peers) ctx.send(peer, notice);
      }

      /** Where a correct replica has one word and no other. */
      function wordOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
        return `${signer} ${type} ${view} ${seq}`;
      }

      function poolOf(state: EvidenceState): Pool {
        return state.evidence;
      }
  - release: 0.1.0+8649c812
    text: |
      import { ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type NodeId, type Outgoing, type PbftBallot, type PbftMessage, type Signed } from '#harness';

      /** What is kept in `state.evidence`. */
      interface Pool {
        /** By signer, kind and place, the ballot that was heard first. */
        heard?: Record<string, Signed<PbftBallot>>;
        /** By culprit, the first evidence against it. */
        found?: Record<NodeId, Evidence>;
      }

      /**
       * This replica has received a ballot: by itself, embedded in another message, or passed on by anybody. Returns evidence
       * if it contradicts an earlier ballot; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        if (!ctx.verify(ballot)) return null;
        const heard = (poolOf(state).heard ??= {});
        const first = (heard[wordOf(ballot)] ??= ballot);
        return first.digest === ballot.digest ? null : { first, second: ballot };
      }

      /**
       * Whether evidence proves its signer faulty. It gets no state, because somebody who knows nothing
       * else must be able to check it.
       */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return wordOf(first) === wordOf(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
      }

      /** Every message of another replica comes here first, before PBFT sees it. */
      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence !== null) accuse(state, evidence, ctx);
        }
      }

      /** This replica is about to sign a prepare or a commit. Returns the ballots of others to embed in it, or an empty list. */
      export function toEmbed(_state: EvidenceState, { ballot, accepted }: Outgoing, _ctx: EvidenceContext): readonly Signed<PbftBallot>[] {
        return ballot.type === 'prepare' ? [accepted] : [];
      }

      /**
       * Whether a digest is prepared or committed for a view and sequence number, given all votes for that
       * view and number. PBFT asks this.
       */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
        return voters.size >= state.config.quorum;
      }

      /** All the evidence that this replica has. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return Object.values(poolOf(state).found ?? {});
      }

      /** All are told of it, once. */
      function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
        const found = (poolOf(state).found ??= {});
        const culprit = evidence.first.signer;
        if (found[culprit]) return;
        found[culprit] = evidence;
        const notice: EvidenceNotice = { type: 'evidence', evidence };
        for (const peer of ctx.peers) ctx.send(peer, notice);
      }

      /** Where a correct replica has one word and no other. */
      function wordOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
        return `${signer} ${type} ${view} ${seq}`;
      }

      function poolOf(state: EvidenceState): Pool {
        return state.evidence;
      }
  - release: 0.1.0+3955a851
    text: |
      import { ballotsIn, type Candidate, type Evidence, type EvidenceContext, type EvidenceNotice, type EvidenceState, type Gossip, type NodeId, type Outgoing, type PbftBallot, type PbftMessage, type Signed } from '#harness';

      /** What is kept in `state.evidence`. */
      interface Pool {
        /** By signer, kind and place, the ballot that was heard first. */
        heard?: Record<string, Signed<PbftBallot>>;
        /** By culprit, the first evidence against it. */
        found?: Record<NodeId, Evidence>;
      }

      /**
       * A ballot, come from wherever: in a message of its own, carried along in another, or passed on by anybody. The evidence, if with what
       * was observed before there is any; null if not.
       */
      export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
        if (!ctx.verify(ballot)) return null;
        const heard = (poolOf(state).heard ??= {});
        const first = (heard[wordOf(ballot)] ??= ballot);
        return first.digest === ballot.digest ? null : { first, second: ballot };
      }

      /** Whether evidence proves its signer faulty, to somebody who knows nothing else: it gets no state. */
      export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
        return wordOf(first) === wordOf(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
      }

      /** Whatever another replica sends, ballots and else, comes by here before PBFT looks at it. */
      export function onMessage(state: EvidenceState, message: Signed<PbftMessage> | Gossip | EvidenceNotice, ctx: EvidenceContext): void {
        for (const ballot of ballotsIn(message)) {
          const evidence = observe(state, ballot, ctx);
          if (evidence !== null) accuse(state, evidence, ctx);
        }
      }

      /** This replica is about to sign a prepare or a commit: the ballots of others that it is to carry along, or none. */
      export function toEmbed(_state: EvidenceState, { ballot, accepted }: Outgoing, _ctx: EvidenceContext): readonly Signed<PbftBallot>[] {
        return ballot.type === 'prepare' ? [accepted] : [];
      }

      /** PBFT asks whether a digest is prepared or committed at a place, given all votes for that place. */
      export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
        const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
        return voters.size >= state.config.quorum;
      }

      /** Whom this replica accuses, and by what. */
      export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
        return Object.values(poolOf(state).found ?? {});
      }

      /** All are told of it, once. */
      function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
        const found = (poolOf(state).found ??= {});
        const culprit = evidence.first.signer;
        if (found[culprit]) return;
        found[culprit] = evidence;
        const notice: EvidenceNotice = { type: 'evidence', evidence };
        for (const peer of ctx.peers) ctx.send(peer, notice);
      }

      /** Where a correct replica has one word and no other. */
      function wordOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
        return `${signer} ${type} ${view} ${seq}`;
      }

      function poolOf(state: EvidenceState): Pool {
        return state.evidence;
      }
