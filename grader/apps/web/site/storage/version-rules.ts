import type { Version } from './work.ts';

const HOUR_MS = 3_600_000;

/** Of a task's periodic versions, the last one is kept from each of the most recent intervals that have one. */
const RETENTION = [
  { intervalMs: 1, count: 10 },
  { intervalMs: HOUR_MS, count: 5 },
  { intervalMs: 24 * HOUR_MS, count: 10 },
] as const;

/** A reason never replaces one of a higher rank, so a text that was kept for good can't become one that expires. */
const RANKS: Readonly<Record<Version['reason'], number>> = {
  periodic: 0,
  backup: 1,
  recovered: 1,
  graded: 2,
  reset: 2,
  restore: 2,
  import: 2,
  conflict: 2,
  deletion: 2,
};

/** Merges two versions of one text. The higher rank counts, and then the later time. A score is never forgotten. */
export function mergeVersions(old: Version | null | undefined, added: Version): Version {
  if (!old) return added;
  const isLater = added.reason !== 'backup' && Date.parse(added.savedAt) >= Date.parse(old.savedAt);
  const lead = RANKS[added.reason] - RANKS[old.reason];
  return lead > 0 || (lead === 0 && isLater) ? { ...old, ...added } : { ...added, ...old };
}

/** Returns the versions of one task that can be deleted. Only periodic ones expire. */
export function expiredVersions(versions: readonly Version[], nowMs: number): readonly Version[] {
  // After the clock was set back, versions from the future must not displace the new ones.
  const ageOf = ({ savedAt }: Version): number => Math.abs(nowMs - Date.parse(savedAt));
  const periodic = versions.filter(({ reason }) => reason === 'periodic').sort((a, b) => ageOf(a) - ageOf(b));
  const kept = RETENTION.flatMap(({ intervalMs, count }) => {
    const intervals = periodic.map(({ savedAt }) => Math.floor(Date.parse(savedAt) / intervalMs));
    return periodic.filter((_, i) => intervals[i] !== intervals[i - 1]).slice(0, count);
  });
  return periodic.filter((version) => !kept.includes(version));
}
