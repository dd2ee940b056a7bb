import { expect, test } from 'vitest';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { ROLE_FILLS } from '../figures/svg.ts';
import { arrow, box, frame, label, line, sketchFigure, type Box } from '../figures/sketch-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const STRONG = { isStrong: true };

test('draws the logs and the state machines', async () => {
  const puts = [
    ['x', 1],
    ['y', 2],
    ['x', 3],
  ] as const;
  const data = [...new Map(puts)].map(([key, value]) => `${key} = ${value}`).join(', ');
  const entryX = (i: number) => 100 + 80 * i;
  const servers = ['S1', 'S2', 'S3'].flatMap((name, row) => {
    const y = 88 + 60 * row;
    const machine = { text: data, x: 412, y, fill: 3 };
    return [
      frame({ x: 245, y, width: 462, height: 50 }),
      label(name, { x: 38, y }, STRONG),
      ...puts.map(([key, value], i) => box({ text: `put ${key} = ${value}`, x: entryX(i), y, width: 78, fill: 1 })),
      arrow({ x: 303, y }, machine),
      label('apply', { x: 327, y: y - 12 }),
      box(machine),
    ];
  });
  const figure = sketchFigure('Each server applies its log to its state machine', { width: 490, height: 248 }, [
    label('log', { x: entryX(1), y: 24 }, STRONG),
    label('state machine', { x: 412, y: 24 }, STRONG),
    ...puts.map((_, i) => label(`index ${i + 1}`, { x: entryX(i), y: 48 })),
    ...servers,
  ]);
  await expectFigure('introduction-log', figure);
});

test('draws who talks to whom', async () => {
  const server = (name: string, role: RaftState['role'], x: number, y: number): Box => ({
    text: `${name}\n${role}`,
    x,
    y,
    width: 80,
    fill: ROLE_FILLS[role],
  });
  const client = { text: 'client', x: 125, y: 60, fill: 1 };
  const leader = server('S1', 'leader', 125, 144);
  const followers = [server('S2', 'follower', 56, 244), server('S3', 'follower', 194, 244)];
  const crashed: Box = { ...leader, text: 'S1\ncrashed', x: 385, fill: 'bad' };
  const [candidate, voter] = [server('S2', 'candidate', 306, 244), server('S3', 'follower', 464, 244)];
  const figure = sketchFigure('Who talks to whom in Raft', { width: 520, height: 292 }, [
    label('Normally', { x: 125, y: 24 }, STRONG),
    ...[client, leader, ...followers].map(box),
    arrow(client, leader),
    label('commands', { x: 168, y: 96 }),
    ...followers.map((follower) => arrow(leader, follower)),
    ...[60, 190].map((x) => label('entries', { x, y: 188 })),
    line({ x: 250, y: 14 }, { x: 250, y: 278 }),
    label('When the leader is silent', { x: 385, y: 24 }, STRONG),
    ...[crashed, candidate, voter].map(box),
    arrow(candidate, { x: 354, y: 180 }, { isLost: true }),
    label('vote for\nme?', { x: 304, y: 186 }),
    arrow({ x: 349, y: 236 }, { x: 421, y: 236 }),
    label('vote for\nme?', { x: 385, y: 216 }),
    arrow({ x: 421, y: 254 }, { x: 349, y: 254 }, { isDashed: true }),
    label('yes', { x: 385, y: 267 }),
  ]);
  await expectFigure('introduction-roles', figure);
});

test('draws three terms', async () => {
  const terms = [
    { left: 16, leader: 'S1' },
    { left: 210, leader: null },
    { left: 294, leader: 'S3' },
  ].flatMap(({ left, leader }, i) => [
    label(`term ${i + 1}`, { x: left + (leader ? 88 : 33), y: 24 }, STRONG),
    box({ text: 'election', x: left + 33, y: 56, width: 66, fill: ROLE_FILLS.candidate }),
    leader
      ? box({ text: `${leader} leads`, x: left + 121, y: 56, width: 110, fill: ROLE_FILLS.leader })
      : label('no winner', { x: left + 33, y: 86 }),
  ]);
  const figure = sketchFigure('Time is divided into terms', { width: 486, height: 148 }, [
    ...terms,
    arrow({ x: 16, y: 106 }, { x: 470, y: 106 }),
    line({ x: 192, y: 74 }, { x: 192, y: 114 }),
    label('S1 crashes', { x: 192, y: 125 }),
    label('time', { x: 452, y: 125 }),
  ]);
  await expectFigure('introduction-terms', figure);
});

test('only the majority side of a partition commits', async () => {
  const run = await LessonRun.start<RaftState>('task-06-live-commitment', { servers: 5 });
  const majority = ['S2', 'S3', 'S4', 'S5'];
  const put = (value: number) => ({ command: { op: 'put', key: 'x', value } });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('S1', put(1));
  await run.fire('S2', 'election');
  await run.deliverAll({ among: majority });
  await run.ask('S2', put(2));
  await run.deliverAll({ among: majority });
  await run.lose();
  expect(run.clientReplies('S1')).toEqual([]);
  expect(run.clientReplies('S2')).toMatchObject([{ ok: true }]);

  const server = (name: string, x: number, y: number): Box => {
    const { role, currentTerm } = run.state(name);
    return { text: `${name}, ${role}\nterm ${currentTerm}`, x, y, width: 90, fill: ROLE_FILLS[role] };
  };
  const [oldLeader, newLeader] = [server('S1', 80, 120), server('S2', 335, 120)];
  const followers = majority.slice(1).map((name, i) => server(name, 237 + 98 * i, 204));
  const figure = sketchFigure('A partition cuts off the leader', { width: 494, height: 290 }, [
    ...[oldLeader, newLeader, ...followers].map(box),
    ...[oldLeader, newLeader].flatMap((leader, i) => {
      const client = { text: `client: put x = ${i + 1}`, x: leader.x, y: 48, width: 124, fill: 1 };
      return [box(client), arrow(client, leader)];
    }),
    label('partition', { x: 176, y: 20 }),
    line({ x: 176, y: 32 }, { x: 176, y: 276 }, { isCut: true }),
    arrow(oldLeader, { x: 165, y: 120 }, { isLost: true }),
    ...followers.map((follower) => arrow(newLeader, follower)),
    label('1 copy of 5:\nnever committed', { x: oldLeader.x, y: 258 }, STRONG),
    label('4 copies of 5:\ncommitted', { x: newLeader.x, y: 258 }, STRONG),
  ]);
  await expectFigure('introduction-partition', figure);

  await run.fire('S2', 'heartbeat');
  await run.deliverAll();
  expect(run.state('S1')).toMatchObject({ role: 'follower', log: run.state('S2').log });
});

test('draws the phases of Paxos', async () => {
  const proposerY = 84;
  const acceptorYs = [144, 180, 216];
  const lifeline = (name: string, y: number) => [label(name, { x: 54, y }), line({ x: 100, y }, { x: 500, y })];
  const phase = (heading: string, request: string, reply: string, result: string, left: number) => [
    label(heading, { x: left + 85, y: 24 }, STRONG),
    label(request, { x: left + 22, y: 60 }),
    label(reply, { x: left + 130, y: 60 }),
    ...acceptorYs.flatMap((y, i) => {
      const start = { x: left, y: proposerY };
      if (i === 2) return [arrow(start, { x: left + 42, y: y - 14 }, { isLost: true })];
      return [
        arrow(start, { x: left + 65, y }),
        arrow({ x: left + 73, y }, { x: left + 120 + 28 * i, y: proposerY }, { isDashed: true }),
      ];
    }),
    box({ text: result, x: left + 80, y: 256, width: 180 }),
  ];
  const figure = sketchFigure('The two phases of Paxos', { width: 514, height: 294 }, [
    ...lifeline('proposer', proposerY),
    ...acceptorYs.flatMap((y, i) => lifeline(`acceptor S${i + 1}`, y)),
    ...phase('Phase 1', 'prepare\nballot 1', 'promise', '2 of 3 have promised:\nphase 2 may start', 120),
    line({ x: 302, y: 14 }, { x: 302, y: 280 }),
    ...phase('Phase 2', 'accept "a"\nin ballot 1', 'accepted', '2 of 3 have accepted:\n"a" is chosen', 328),
  ]);
  await expectFigure('introduction-paxos', figure);
});

test('draws the overlap of quorums with a Byzantine replica', async () => {
  const panel = (count: number, conclusion: string, top: number) => {
    const quorum = count - 1;
    const spacing = 100;
    const y = top + 88;
    const outline = { width: spacing * quorum - 2, height: 68 };
    const xOf = (i: number) => 220 + spacing * (i - quorum / 2);
    const replicas = Array.from({ length: count }, (_, i) =>
      box({
        text: `S${i + 1}\n${i === 1 ? 'Byzantine' : 'correct'}`,
        x: xOf(i),
        y,
        width: 80,
        fill: i === 1 ? 'bad' : 'plain',
      }),
    );
    return [
      label(`${count} replicas, quorums of ${quorum}`, { x: 220, y: top + 10 }, STRONG),
      ...replicas,
      frame({ x: 220 - spacing / 2, y: y - 4, ...outline }),
      label('quorum for A', { x: xOf(0), y: y - 50 }),
      frame({ x: 220 + spacing / 2, y: y + 4, ...outline }, { isDashed: true }),
      label('quorum for B', { x: xOf(quorum), y: y + 50 }),
      label(conclusion, { x: 220, y: y + 76 }),
    ];
  };
  const figure = sketchFigure('Two quorums must share a correct replica', { width: 440, height: 402 }, [
    ...panel(3, 'S2 votes for both values, so both are decided.', 14),
    line({ x: 14, y: 200 }, { x: 426, y: 200 }),
    ...panel(4, 'S3 votes only once, so at most one value is decided.', 214),
  ]);
  await expectFigure('introduction-byzantine', figure);
});
