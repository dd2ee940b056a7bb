import type { Catalogue } from '../change-plan.ts';
import { PbftScript } from '../scripts/pbft.ts';

export const pbft: Catalogue<PbftScript> = {
  protocol: 'PBFT',
  assumptions: (servers) =>
    `Assume ${servers} replicas, of which at most f = ${(servers - 1) / 3} may be Byzantine, possibly including the primary.`,
  setup: { servers: 4, clients: 1, checkers: ['BFT-AGREE'] },
  Script: PbftScript,
  changes: [
    {
      name: 'majority-certificates',
      task: 'task-17-pbft',
      description:
        'The prepare phase and the commit phase each need matching signed votes from a majority of the replicas. The pre-prepare counts as the primary’s prepare.',
      breaks: 'safety',
      explanation:
        'Two majorities may share just one replica. If that one is Byzantine, it can vote for two requests with the same sequence number. Quorums of 2f + 1 among 3f + 1 replicas always share a correct one.',
      card: 'why-3f-1-replicas-and-quorums-of-2f-1',
      edits: [
        { find: 'state.config.quorum - 1', replace: 'Math.floor(state.config.n / 2)' },
        { find: '< state.config.quorum', replace: '<= state.config.n / 2' },
      ],
      setup: { servers: 7, clients: 2, adversaries: { S1: { do: 'puppet' } } },
      async play(script) {
        await script.equivocate('C1', ['S2', 'S3', 'S4']);
        await script.equivocate('C2', ['S5', 'S6', 'S7']);
      },
    },
    {
      name: 'commits-from-others',
      task: 'task-17-pbft',
      description:
        'A replica executes a prepared request only when it has matching commits from 2f + 1 other replicas, in addition to its own.',
      breaks: 'liveness',
      explanation:
        'A larger quorum is still safe. But if f of the 3f + 1 replicas stay silent, each correct replica hears from only 2f others. A view change doesn’t help, because the next view has the same replicas.',
      card: 'why-3f-1-replicas-and-quorums-of-2f-1',
      edits: [{ find: '< state.config.quorum', replace: '<= state.config.quorum' }],
      async play(script) {
        await script.crash('S4');
        await script.request();
      },
    },
    {
      name: 'primary-prepares',
      task: 'task-17-pbft',
      description:
        'The primary sends a prepare too. A request is prepared with its pre-prepare and matching prepares from any 2f + 1 different replicas, which may include the primary and the replica itself.',
      breaks: 'nothing',
      explanation:
        'Any 2f + 1 prepares include 2f from backups, which is what PBFT requires, so this is safe. Under a correct primary, the 2f + 1 correct replicas all send one. A faulty primary could already stall its view, and is replaced as before.',
      card: 'why-doesn-t-the-primary-s-prepare-count',
      edits: [
        {
          find: `for (const peer of ctx.peers) ctx.send(peer, prePrepare);
  if (ctx.peers.length === 0) advance(state, slotOf(state, prePrepare), ctx);`,
          replace: `for (const peer of ctx.peers) ctx.send(peer, prePrepare);
  const prepare = ctx.sign({ type: 'prepare' as const, view, seq: state.seq, digest, replica: ctx.id });
  for (const peer of ctx.peers) ctx.send(peer, prepare);
  onPrepare(state, prepare, ctx);`,
        },
        { find: 'const { view, digest, replica } = message;', replace: 'const { digest, replica } = message;' },
        { find: 'if (replica === ctx.primaryOf(view)) return;', replace: '' },
        { find: 'state.config.quorum - 1', replace: 'state.config.quorum' },
      ],
      setup: { servers: 7 },
    },
  ],
};
