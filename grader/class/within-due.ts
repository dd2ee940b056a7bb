import { plural } from '../pipeline/report/plural.ts';
import type { Entrant, Refused, Roster } from './roster.ts';

/** Leaves out what came after a date, where that is known. Who has nothing before it is refused with that. */
export function withinDue({ entrants, refused }: Roster, due: number): Roster {
  const late: Refused[] = [];
  const inTime = entrants.flatMap((entrant): readonly Entrant[] => {
    const { id, attempts, notes = [] } = entrant;
    const kept = attempts.filter(({ at }) => at === null || at <= due);
    if (kept.length === 0) {
      late.push({ name: id, why: 'was handed in after the due date' });
      return [];
    }
    const left = attempts.length - kept.length;
    const unknown = kept.some(({ at }) => at === null);
    const more = [
      ...(left > 0 ? [`${plural(left, 'attempt')} after the due date left out.`] : []),
      ...(unknown
        ? [
            kept.some(({ isLate }) => isLate)
              ? 'Marked as late by the course’s system, which doesn’t say when it came.'
              : 'Nothing says when it was handed in.',
          ]
        : []),
    ];
    return [{ ...entrant, attempts: kept, notes: [...notes, ...more] }];
  });
  return { entrants: inTime, refused: [...refused, ...late] };
}
