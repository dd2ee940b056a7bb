import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { randomFor } from '../kernel/random.ts';
import { cutBetween, generateFaults, type FaultKind, type TimedFault } from './fault-schedule.ts';

const kinds: readonly FaultKind[] = [
  'crash',
  'reboot',
  'power-cut',
  'random-links',
  'pause',
  'split',
  'isolate',
  'one-way',
  'bridge',
  'flapping',
  'slow-disk',
];
const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `S${i + 1}`);
const linksBetween = (a: string, b: string): [string, string][] => [
  [a, b],
  [b, a],
];

function generate(seed: number, chosen: readonly FaultKind[] = kinds, servers = 5, episodes = 6): TimedFault[] {
  return generateFaults({ kinds: chosen, episodes }, names(servers), 1000, 4000, randomFor(seed, 'faults'));
}

/** The faults still active after all actions have been applied in order. */
function unhealedFaults(faults: readonly TimedFault[]): string[] {
  const active = new Set<string>();
  for (const { action } of faults) {
    switch (action.do) {
      case 'crash':
        active.add('crashed');
        break;
      case 'pause':
        active.add('paused');
        break;
      case 'restart':
      case 'resume':
        // These actions target `crashed` or `paused` rather than a specific node.
        active.delete(action.node);
        break;
      case 'cut':
      case 'isolate':
        active.add('cut');
        break;
      case 'heal':
        active.delete('cut');
        break;
      case 'slow-disk':
        if (action.byMs > 0) active.add(`slow ${action.node}`);
        else active.delete(`slow ${action.node}`);
    }
  }
  return [...active];
}

describe('generateFaults', () => {
  const arbitraryOptions = fc.record({
    seed: fc.integer({ min: 1, max: 1e6 }),
    chosen: fc.uniqueArray(fc.constantFrom(...kinds), { minLength: 1 }),
    servers: fc.integer({ min: 2, max: 7 }),
    episodes: fc.integer({ min: 0, max: 12 }),
  });

  test('returns faults in time order, within the given interval', async () => {
    await fc.assert(
      fc.property(arbitraryOptions, ({ seed, chosen, servers, episodes }) => {
        const times = generate(seed, chosen, servers, episodes).map(({ atMs }) => atMs);
        expect(times.every((atMs) => Number.isInteger(atMs) && atMs >= 1000 && atMs <= 4000)).toBe(true);
        expect(times).toEqual([...times].sort((a, b) => a - b));
      }),
      { seed: 1 },
    );
  });

  test('heals every fault by the end', async () => {
    await fc.assert(
      fc.property(arbitraryOptions, ({ seed, chosen, servers, episodes }) => {
        expect(unhealedFaults(generate(seed, chosen, servers, episodes))).toEqual([]);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  test('client-crash crashes and restarts only clients', () => {
    const faults = generateFaults(
      { kinds: ['client-crash'], episodes: 6 },
      names(3),
      1000,
      4000,
      randomFor(1, 'faults'),
      ['C1', 'C2'],
    );
    const crashed = faults.flatMap(({ action }) => (action.do === 'crash' ? [action.node] : []));
    expect(crashed).toHaveLength(6);
    expect(new Set(crashed)).toEqual(new Set(['C1', 'C2']));
    expect(unhealedFaults(faults)).toEqual([]);
  });

  test('targets only existing servers and the links between them', () => {
    const known = new Set([...names(7), 'leader', 'crashed', 'paused']);
    for (let seed = 1; seed <= 50; seed++) {
      for (const { action } of generate(seed, kinds, 7)) {
        if ('node' in action) expect(known).toContain(action.node);
        if (action.do !== 'cut') continue;
        expect(action.links.every(([from, to]) => from !== to && known.has(from) && known.has(to))).toBe(true);
        expect(action.links.length).toBeGreaterThan(0);
      }
    }
  });

  test('is determined by the seed', () => {
    expect(generate(7)).toEqual(generate(7));
    expect(generate(7)).not.toEqual(generate(8));
  });

  test('generates the requested number of episodes', () => {
    expect(generate(1, ['crash'], 5, 4).filter(({ action }) => action.do === 'crash')).toHaveLength(4);
    expect(generate(1, ['crash'], 5, 0)).toEqual([{ atMs: 4000, action: { do: 'heal' } }]);
  });

  test('uses exactly the requested kinds', () => {
    const done = new Set(names(30).flatMap((_, seed) => generate(seed).map(({ action }) => action.do)));
    expect([...done].sort()).toEqual(['crash', 'cut', 'heal', 'isolate', 'pause', 'restart', 'resume', 'slow-disk']);
    expect(new Set(generate(1, ['pause']).map(({ action }) => action.do))).toEqual(
      new Set(['pause', 'resume', 'heal']),
    );
  });

  test('a split leaves a connected majority', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const cut = generate(seed, ['split'], 5, 1).find(({ action }) => action.do === 'cut')?.action;
      const links = cut?.do === 'cut' ? cut.links : [];
      // Five servers have 20 links; groups of 1 and 4 leave 12 of them, groups of 2 and 3 leave 8.
      expect([8, 12]).toContain(20 - links.length);
    }
  });

  test('a bridge server stays connected to all others', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const cut = generate(seed, ['bridge'], 5, 1).find(({ action }) => action.do === 'cut')?.action;
      const links = cut?.do === 'cut' ? cut.links : [];
      const untouched = names(5).filter((server) => !links.flat().includes(server));
      expect(untouched).toHaveLength(1);
      expect(links).toHaveLength(8);
    }
  });
});

describe('cutBetween', () => {
  test('cuts both directions between groups, and nothing within a group', () => {
    expect(
      cutBetween([['S1', 'S2'], ['S3']], names(3))
        .map(String)
        .sort(),
    ).toEqual([...linksBetween('S1', 'S3'), ...linksBetween('S2', 'S3')].map(String).sort());
  });

  test('isolates a server that is in no group', () => {
    expect(
      cutBetween([['S1', 'S2']], names(3))
        .map(String)
        .sort(),
    ).toEqual([...linksBetween('S1', 'S3'), ...linksBetween('S2', 'S3')].map(String).sort());
    expect(cutBetween([], names(2))).toHaveLength(2);
  });

  test('cuts nothing when all servers are in one group', () => {
    expect(cutBetween([names(5)], names(5))).toEqual([]);
  });

  test('keeps a server in two groups connected to both', () => {
    expect(
      cutBetween(
        [
          ['S1', 'S2'],
          ['S1', 'S3'],
        ],
        names(3),
      )
        .map(String)
        .sort(),
    ).toEqual(linksBetween('S2', 'S3').map(String).sort());
  });
});

test('removing a kind from independent episodes leaves the other episodes unchanged', () => {
  const withKinds = (...chosen: FaultKind[]) =>
    generateFaults({ kinds: chosen, episodes: 30, independent: true }, names(3), 0, 9000, randomFor(1, 'faults'));
  const others = withKinds('split', 'crash', 'pause').filter(({ action }) => !['cut', 'heal'].includes(action.do));
  expect(others.length).toBeGreaterThan(20);
  expect(withKinds('crash', 'pause')).toEqual(expect.arrayContaining(others));
});
