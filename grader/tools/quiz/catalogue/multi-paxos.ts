import type { Catalogue } from '../change-plan.ts';
import { MultiPaxosScript } from '../scripts/multi-paxos.ts';

export const multiPaxos: Catalogue<MultiPaxosScript> = {
  protocol: 'Multi-Paxos',
  assumptions: (servers) =>
    `Assume ${servers} servers that execute slots in order, and a leader that may have several slots in progress.`,
  setup: { servers: 3, checkers: ['SLOT-AGREE'] },
  Script: MultiPaxosScript,
  changes: [
    {
      name: 'omit-executed-slots',
      task: 'task-14-multi-paxos',
      description:
        'A promise reports accepted values only for the slots that the acceptor hasn’t executed yet, and says nothing about the others.',
      breaks: 'safety',
      explanation:
        'The new leader may be behind the acceptor. It takes a slot without a report to be free, and gets a second command chosen there.',
      card: 'a-new-leader-takes-over-which-slots-does-it-have-to-look-after-and-what-does-it-propose-there',
      puzzle: 'forgotten-slot',
      async play(script) {
        await script.campaign('S1', 'S2');
        await script.write('S1', 'x', 'S2');
        await script.campaign('S3', 'S2');
        await script.write('S3', 'y', 'S2');
      },
    },
    {
      name: 'skip-unreported-slots',
      task: 'task-14-multi-paxos',
      description:
        'A new leader proposes again only in the slots for which a promise reports a value. New commands go after the highest such slot.',
      breaks: 'liveness',
      explanation:
        'Proposing nothing in a slot can’t choose a wrong value. But a gap below a reported slot is never filled, so no later command can be executed. This is why a new leader proposes no-ops.',
      card: 'why-no-ops-couldn-t-new-commands-fill-the-holes',
      edits: [
        {
          find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
          replace: `const vote = highestVotes.get(slot);
    if (vote) proposals.push({ slot, v: vote.v });`,
        },
      ],
      async play(script) {
        await script.campaign('S1', 'S2');
        await script.write('S1', 'x');
        await script.write('S1', 'y', 'S2');
        await script.crash('S1');
        await script.campaign('S3', 'S2');
        await script.write('S3', 'z', 'S2');
      },
    },
    {
      name: 'announce-with-heartbeats',
      task: 'task-14-multi-paxos',
      description:
        'A leader executes a chosen command and answers the client before any follower knows that it is chosen. It tells them only with its next heartbeat.',
      breaks: 'nothing',
      explanation:
        'A chosen command is already on the disks of a majority. If the leader crashes before it tells anyone, the next leader finds the command in phase 1 and proposes it again. Followers only execute a little later.',
      card: 'a-follower-hears-all-slots-up-to-7-are-chosen-what-may-it-execute',
      edits: [
        { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
        { find: 'if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);', replace: '' },
      ],
    },
  ],
};
