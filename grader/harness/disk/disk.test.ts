import { expect, test } from 'vitest';
import { randomFor } from '../kernel/random.ts';
import { Disk } from './disk.ts';

const diskOf = (writeMsMin: number, writeMsMax: number): Disk<string> =>
  new Disk('start', { writeMsMin, writeMsMax }, randomFor(1, 'disk S1'));

test('keeps its initial contents until a write finishes', () => {
  const disk = diskOf(1, 2);
  disk.pace.nextMs();
  expect(disk.contents).toBe('start');
  disk.finish('next');
  expect(disk.contents).toBe('next');
});

test('write latency lies within the inclusive bounds', () => {
  const disk = diskOf(3, 5);
  const times = new Set(Array.from({ length: 200 }, () => disk.pace.nextMs()));
  expect([...times].sort()).toEqual([3, 4, 5]);
});

test('a slowdown adds latency until it is reset', () => {
  const disk = diskOf(2, 2);
  disk.pace.slowDown(80);
  expect([disk.pace.nextMs(), disk.pace.nextMs()]).toEqual([82, 82]);
  disk.pace.slowDown(0);
  expect(disk.pace.nextMs()).toBe(2);
});

test('a slowdown does not change the random sequence', () => {
  const [fast, slow] = [diskOf(0, 9), diskOf(0, 9)];
  slow.pace.slowDown(100);
  const times = Array.from({ length: 20 }, () => fast.pace.nextMs());
  expect(Array.from({ length: 20 }, () => slow.pace.nextMs() - 100)).toEqual(times);
});
