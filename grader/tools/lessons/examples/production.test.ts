import { test } from 'vitest';
import { expectFigure } from '../figures/expect-figure.ts';
import { ROLE_FILLS } from '../figures/svg.ts';
import { arrow, box, frame, label, line, sketchFigure, type Box } from '../figures/sketch-figure.ts';

const STRONG = { isStrong: true };

test('draws the loss of a zone in two placements', async () => {
  const panel = (zones: readonly (readonly string[])[], top: number) => {
    const [total, running] = [zones.flat().length, zones.slice(1).flat().length];
    const outcome = running > total / 2 ? 'a majority, so writes continue' : 'no majority, so writes stop';
    return [
      label(`${zones.length} zones: ${zones.map(({ length }) => length).join(' + ')}`, { x: 230, y: top + 10 }, STRONG),
      ...zones.flatMap((servers, zone) => {
        const x = 230 + 148 * (zone - (zones.length - 1) / 2);
        const isDown = zone === 0;
        return [
          frame({ x, y: top + 66, width: 136, height: 76 }, { isDashed: isDown }),
          label(`zone ${'ABC'[zone]}${isDown ? ' is down' : ''}`, { x, y: top + 44 }),
          ...servers.map((text, i) =>
            box({ text, x: x + 40 * (i - (servers.length - 1) / 2), y: top + 77, fill: isDown ? 'bad' : 'plain' }),
          ),
        ];
      }),
      label(`${running} of ${total} remain: ${outcome}.`, { x: 230, y: top + 122 }),
    ];
  };
  const figure = sketchFigure('Five servers lose a zone', { width: 460, height: 316 }, [
    ...panel(
      [
        ['S1', 'S2', 'S3'],
        ['S4', 'S5'],
      ],
      14,
    ),
    line({ x: 14, y: 158 }, { x: 446, y: 158 }),
    ...panel([['S1', 'S2'], ['S3', 'S4'], ['S5']], 170),
  ]);
  await expectFigure('production-zones', figure);
});

test('draws the round trips between three regions', async () => {
  const leader = { text: 'S1, leader', x: 410, y: 122, fill: ROLE_FILLS.leader };
  const followers = [
    { text: 'S2', x: 410, y: 196, roundTripMs: 2, labelAt: { x: 434, y: 158 } },
    { text: 'S3', x: 220, y: 72, roundTripMs: 30, labelAt: { x: 312, y: 80 } },
    { text: 'S4', x: 220, y: 196, roundTripMs: 30, labelAt: { x: 312, y: 180 } },
    { text: 'S5', x: 60, y: 122, roundTripMs: 80, labelAt: { x: 140, y: 110 } },
  ];
  const regions = [
    { name: 'West', x: 60, width: 90 },
    { name: 'Central', x: 220, width: 90 },
    { name: 'East', x: 410, width: 112 },
  ];
  const copyTimes = [0, ...followers.map(({ roundTripMs }) => roundTripMs)];
  const copyX = (i: number) => 60 + 90 * i;
  const figure = sketchFigure('A commit waits for the third of five copies', { width: 480, height: 356 }, [
    ...regions.flatMap(({ name, x, width }) => [
      frame({ x, y: 120, width, height: 210 }),
      label(name, { x, y: 34 }, STRONG),
    ]),
    ...[leader, ...followers].map(box),
    ...followers.flatMap((follower) => [
      arrow(leader, follower),
      label(`${follower.roundTripMs} ms`, follower.labelAt),
    ]),
    label('When S1 can count each copy', { x: 240, y: 252 }, STRONG),
    ...copyTimes.map((ms, i) =>
      box({ text: `copy ${i + 1}\n${ms} ms`, x: copyX(i), y: 294, width: 84, fill: i === 2 ? 2 : 'plain' }),
    ),
    label('a majority: commit', { x: copyX(2), y: 334 }),
  ]);
  await expectFigure('production-regions', figure);
});

test('draws a quorum read that returns an older value than the read before it', async () => {
  const replica = (text: string, x: number, fill: number): Box => ({ text, x, y: 140, width: 70, fill });
  const [s1, s2, s3] = [replica('S1\nx = 1', 70, 2), replica('S2\nx = 0', 230, 1), replica('S3\nx = 0', 390, 1)];
  const writer = { text: '1. A write of x = 1 starts', x: 230, y: 32, fill: 2 };
  const first = { text: '2. A read\nreturns 1', x: 150, y: 244, width: 120, fill: 2 };
  const second = { text: '3. A later read\nreturns 0', x: 310, y: 244, width: 120, fill: 1 };
  const figure = sketchFigure('A quorum read goes backwards', { width: 460, height: 284 }, [
    ...[writer, s1, s2, s3, first, second].map(box),
    arrow(writer, s1),
    ...[230, 300].map((x) => arrow(writer, { x, y: 80 })),
    label('still on the way', { x: 268, y: 93 }),
    ...[s1, s2].map((from) => arrow(from, first, { isDashed: true })),
    ...[s2, s3].map((from) => arrow(from, second, { isDashed: true })),
  ]);
  await expectFigure('production-backwards-read', figure);
});
