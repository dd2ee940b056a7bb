import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createHangDetector } from './hang-detector.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A detector with a timeout of ten seconds, on a device with this share of the usual speed. */
function detectorAt(speed: number) {
  const state = { runningClocks: 0, hangs: [] as number[] };
  const createdAt = Date.now();
  const startClock = () => {
    const startedAt = Date.now();
    state.runningClocks++;
    return { elapsedMs: () => (Date.now() - startedAt) * speed, stop: () => (state.runningClocks -= 1) };
  };
  return { state, ...createHangDetector(10_000, startClock, () => state.hangs.push((Date.now() - createdAt) / 1000)) };
}

test.each([
  [4, 10],
  [1, 10],
  [1 / 20, 181],
])('at %f times the usual speed, a hang is reported once, after %i seconds', (speed, seconds) => {
  const { state, recordHeartbeat } = detectorAt(speed);
  recordHeartbeat();
  vi.advanceTimersByTime(600_000);
  expect(state).toEqual({ runningClocks: 0, hangs: [seconds] });
});

test('there is no timeout before the first heartbeat, between timely ones, or after stopping', () => {
  const { state, recordHeartbeat, stop } = detectorAt(1);
  vi.advanceTimersByTime(600_000);
  for (let i = 0; i < 5; i++) {
    recordHeartbeat();
    expect(state.runningClocks).toBe(0);
    vi.advanceTimersByTime(9000);
  }
  stop();
  vi.advanceTimersByTime(600_000);
  expect(state).toEqual({ runningClocks: 0, hangs: [] });
});
