import type { Catalogue } from '../change-plan.ts';
import { PaxosScript } from '../scripts/paxos.ts';

export const paxos: Catalogue<PaxosScript> = {
  protocol: 'Paxos',
  assumptions: (servers) =>
    `Assume ${servers} acceptors and a single decision. No ballot is ever reused. Proposers may compete, but eventually only one remains, and it retries with a higher ballot after a timeout that is long enough for both phases.`,
  setup: { servers: 3, clients: 2, checkers: ['AGREE'] },
  Script: PaxosScript,
  changes: [
    {
      name: 'promise-in-memory',
      task: 'task-11-paxos-prepare',
      description:
        'An acceptor writes to disk only when it accepts a proposal. It answers a prepare request after recording the promise in memory.',
      breaks: 'safety',
      explanation:
        'An acceptor that restarts forgets its promise, and can accept a lower ballot. The higher ballot’s proposer has already been told that there is no such value, so it gets a different one chosen.',
      card: 'what-has-to-be-on-an-acceptor-s-disk-before-its-promise-leaves-and-what-goes-wrong-otherwise',
      puzzle: 'broken-promise',
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2']);
        await script.prepare('C2', 'y', ['S2', 'S3']);
        await script.reboot('S2');
        await script.accept('C1', ['S1', 'S2']);
        await script.accept('C2', ['S2', 'S3']);
      },
    },
    {
      name: 'most-reported-value',
      task: 'task-12-paxos-accept',
      description:
        'A proposer adopts the accepted value that its promises report most often. The highest ballot breaks a tie.',
      breaks: 'safety',
      explanation:
        'The majority that promises may share only one acceptor with the majority that chose a value. Leftovers from an older ballot can outnumber that one report. Only the highest reported ballot is sure to carry the chosen value.',
      card: 'why-not-the-value-that-most-of-the-promises-tell-of',
      edits: [
        {
          find: `for (const { acceptedN, acceptedV } of promises) {
    if (acceptedN === null) continue;`,
          replace: `const countOf = (v: Plain): number => promises.filter((one) => one.acceptedN !== null && one.acceptedV === v).length;
  const highestCount = Math.max(...promises.map(({ acceptedV }) => countOf(acceptedV)));
  for (const { acceptedN, acceptedV } of promises) {
    if (acceptedN === null || countOf(acceptedV) < highestCount) continue;`,
        },
      ],
      setup: { servers: 5, clients: 3 },
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2', 'S3']);
        await script.accept('C1', ['S1', 'S2']);
        await script.prepare('C2', 'y', ['S3', 'S4', 'S5']);
        await script.accept('C2', ['S3', 'S4', 'S5']);
        await script.prepare('C3', 'z', ['S1', 'S2', 'S3']);
        await script.accept('C3', ['S1', 'S2', 'S3']);
      },
    },
    {
      name: 'promise-only-on-prepare',
      task: 'task-12-paxos-accept',
      description:
        'Only prepare requests raise an acceptor’s promised ballot. Accept requests still go to all acceptors, and any that is not below the promise replaces the stored proposal.',
      breaks: 'safety',
      explanation:
        'An acceptor that missed a ballot’s prepare request can accept that ballot, and afterwards a lower one. This erases its record of a chosen value, so a later proposer may not hear of it.',
      card: 'an-acceptor-gets-an-accept-request-for-a-ballot-whose-prepare-it-never-saw-what-does-it-do',
      edits: [{ find: 'state.promised = n;', replace: '' }],
      setup: { clients: 3 },
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2']);
        await script.prepare('C2', 'y', ['S1', 'S2']);
        await script.accept('C2', ['S2', 'S3']);
        await script.accept('C1', ['S3']);
        await script.prepare('C3', 'z', ['S1', 'S3']);
        await script.accept('C3', ['S1', 'S3']);
      },
    },
    {
      name: 'accept-above-promise',
      task: 'task-12-paxos-accept',
      description:
        'An acceptor that has made a promise accepts a proposal only if its ballot is strictly higher than the promised one.',
      breaks: 'liveness',
      explanation:
        'An extra refusal is no worse than a lost message, so this is safe. But a proposer asks for acceptance only after a majority has promised that very ballot, and all of those now refuse it.',
      card: 'an-acceptor-gets-an-accept-request-for-a-ballot-whose-prepare-it-never-saw-what-does-it-do',
      edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'ctx.compare(n, state.promised) <= 0' }],
      setup: { clients: 1 },
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2']);
        await script.accept('C1', ['S1', 'S2', 'S3']);
      },
    },
    {
      name: 'keep-first-value',
      task: 'task-12-paxos-accept',
      description:
        'Once an acceptor has accepted a value, it ignores accept requests for any other value, even under a higher ballot.',
      breaks: 'liveness',
      explanation:
        'Ignoring a request is the same as losing it, so this is safe. But acceptors can accept different values before any is chosen. If they can’t change their votes, it can happen that no value ever reaches a majority.',
      card: 'two-of-three-acceptors-hold-the-value-v-is-v-chosen',
      edits: [
        {
          find: 'state.promised = n;',
          replace: `if (state.acceptedN !== null && state.acceptedV !== v) return undefined;
  state.promised = n;`,
        },
      ],
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2']);
        await script.accept('C1', ['S1']);
        await script.prepare('C2', 'y', ['S2', 'S3']);
        await script.accept('C2', ['S3']);
        await script.crash('C1', 'S2');
      },
    },
    {
      name: 'retry-on-disagreement',
      task: 'task-12-paxos-accept',
      description:
        'If the promises that a proposer has collected report two different accepted values, it sends no accept requests for that ballot.',
      breaks: 'liveness',
      explanation:
        'A proposer may always abandon a ballot, so this is safe. But only accept requests change what acceptors report. If the running majority holds two values, every later ballot is abandoned too.',
      card: 'which-value-may-a-proposer-propose-and-why-that-one',
      edits: [
        {
          find: 'const v = chooseValue(state, promises, ctx);',
          replace: `const v = chooseValue(state, promises, ctx);
  if (promises.some(({ acceptedN, acceptedV }) => acceptedN !== null && acceptedV !== v)) return;`,
        },
      ],
      setup: { servers: 5 },
      async play(script) {
        await script.prepare('C1', 'x', ['S1', 'S2', 'S3']);
        await script.accept('C1', ['S1']);
        await script.prepare('C2', 'y', ['S3', 'S4', 'S5']);
        await script.accept('C2', ['S3']);
        await script.crash('C1', 'S4', 'S5');
      },
    },
    {
      name: 'ignore-low-prepare',
      task: 'task-11-paxos-prepare',
      description:
        'An acceptor never answers a prepare request below its promised ballot, so the proposer isn’t told which ballot it has to beat.',
      breaks: 'nothing',
      explanation:
        'Silence is the same as a lost rejection, so this is safe. The remaining proposer times out and raises its ballot until it is above every promise. Rejections only speed that up.',
      card: 'may-an-acceptor-answer-the-same-prepare-twice-a-lower-one',
      edits: [
        {
          find: "if (order < 0) return { type: 'nack', n, promised: state.promised };",
          replace: 'if (order < 0) return undefined;',
        },
      ],
    },
    {
      name: 'repeat-promise',
      task: 'task-11-paxos-prepare',
      description:
        'An acceptor also answers a prepare request whose ballot equals the one that it has promised, and so can send two promises for one ballot.',
      breaks: 'nothing',
      explanation:
        'A ballot belongs to one proposer, so an equal ballot is a duplicate of the same request. The network can duplicate promises anyway, which is why a proposer counts each acceptor once and starts phase 2 once.',
      card: 'may-an-acceptor-answer-the-same-prepare-twice-a-lower-one',
      edits: [{ find: 'if (order === 0) return undefined;', replace: '' }],
    },
    {
      name: 'accept-at-promisers',
      task: 'task-12-paxos-accept',
      description:
        'A proposer sends its accept requests only to the first majority of acceptors that promised its ballot. The others never hear of the proposal.',
      breaks: 'nothing',
      explanation:
        'To the other acceptors, this is a lost message. If a member of that majority crashes, the ballot fails, and the next ballot finds a majority that is running.',
      card: 'when-is-a-value-chosen-and-who-knows',
      edits: [
        {
          find: 'for (const acceptor of ctx.peers) ctx.send(acceptor,',
          replace: 'for (const { from } of promises) ctx.send(from,',
        },
      ],
      setup: { servers: 5 },
    },
    {
      name: 'count-own-ballot',
      task: 'task-12-paxos-accept',
      description:
        'A proposer that has started a new ballot discards the acceptances of its earlier ballots, even if they would show that a value is chosen.',
      breaks: 'nothing',
      explanation:
        'A value is chosen whether or not anyone knows it. Phase 1 of the new ballot finds that value, so the proposer gets it accepted again and learns it then.',
      card: 'when-is-a-value-chosen-and-who-knows',
      edits: [
        {
          find: 'if (state.chosen !== null) return;',
          replace: `if (state.chosen !== null) return;
  if (state.ballot === null || ctx.compare(n, state.ballot) !== 0) return;`,
        },
      ],
    },
  ],
};
