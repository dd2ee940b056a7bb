import { serversOf } from '../../cluster/run-conditions.ts';
import { instantDisk } from '../../disk/disk.ts';
import type { Dimension } from './space.ts';

/** Dimensions that suit most protocols. Levels that can prevent progress set `stabilizes`. */
export const commonDimensions = {
  links: {
    'ordinary links': {},
    'constant delays': { network: { delayMsMin: 5, delayMsMax: 5 } },
    'very fast links': { network: { delayMsMin: 1, delayMsMax: 2 } },
    'unreliable links': { network: { loss: 0.05, duplication: 0.1, late: 0.1 }, stabilizes: true },
    'many duplicates': { network: { duplication: 0.5, lateMsMax: 80 }, stabilizes: true },
    'slow links': { network: { delayMsMin: 10, delayMsMax: 70 }, stabilizes: true },
    'heavy loss': { network: { loss: 0.3 }, stabilizes: true },
    'very late messages': { network: { loss: 0.05, duplication: 0.2, late: 0.3, lateMsMax: 1200 }, stabilizes: true },
  },
  disks: {
    'fast disks': {},
    'instant writes': { disk: instantDisk },
    'slow disks': { disk: { writeMsMin: 5, writeMsMax: 15 }, stabilizes: true },
    'erratic disks': { disk: { writeMsMin: 0, writeMsMax: 60 }, stabilizes: true },
  },
  clocks: {
    'exact clocks': {},
    'drifting clocks': (settings, random) => ({
      clockRates: Object.fromEntries(serversOf(settings).map((id) => [id, random.pick([0.8, 0.9, 1, 1.1, 1.2])])),
    }),
  },
  length: {
    'a short run': {},
    // Large clusters get less time, so that runs cost about the same.
    'a long run': ({ servers }) => ({ forMs: Math.round(20_000 / Math.max(3, servers)) }),
  },
  faultRate: {
    'occasional faults': {},
    'frequent faults': { faultEveryMs: 80 },
    'lasting faults': { faultEveryMs: 900 },
  },
  load: {
    'steady requests': {},
    'rare requests': { everyMs: 700 },
    'heavy load': { everyMs: 20 },
    'bursts of requests': { everyMs: 500, burst: 12 },
  },
} as const satisfies Record<string, Dimension>;
