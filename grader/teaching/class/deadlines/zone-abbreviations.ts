import { UsageError } from '../../../base/usage-error.ts';
import { possibleInstants, toInstant } from './instants.ts';
import { findTimeZoneId, isFixedOffset, nameOfOffset, parseZone } from './zones.ts';

/* Decides which zone an abbreviation such as EST or CST means. */

/** Abbreviations with one common meaning, and their offsets in hours. CST, IST and BST have several. */
const ABBREVIATIONS: Readonly<Record<string, readonly [string, number]>> = {
  EST: ['America/New_York', -5],
  EDT: ['America/New_York', -4],
  PST: ['America/Los_Angeles', -8],
  PDT: ['America/Los_Angeles', -7],
  CET: ['Europe/Berlin', 1],
  CEST: ['Europe/Berlin', 2],
  AOE: ['UTC-12', -12],
};
const AMERICAS = /^(?:America|US|Canada|Mexico)\//i;
/**
 * What zones call themselves: a pattern for their names, their standard offset in hours, and the abbreviations for
 * standard and summer time. `Intl` lacks many of these, and its names vary with the version of Node.js.
 */
const LOCAL_NAMES: readonly (readonly [zones: RegExp, hours: number, standard: string, summer?: string])[] = [
  [/Honolulu|Hawaii|Adak/i, -10, 'HST', 'HDT'],
  [AMERICAS, -9, 'AKST', 'AKDT'],
  [AMERICAS, -7, 'MST', 'MDT'],
  [AMERICAS, -6, 'CST', 'CDT'],
  [/Havana/i, -5, 'CST', 'CDT'],
  [/Halifax|Moncton|Glace_Bay|Goose_Bay|Atlantic|Puerto_Rico|Santo_Domingo|Barbados|Port_of_Spain/i, -4, 'AST', 'ADT'],
  [AMERICAS, -3.5, 'NST', 'NDT'],
  [/London|Belfast|Jersey|Guernsey|Isle_of_Man/i, 0, 'GMT', 'BST'],
  [/Dublin/i, 0, 'GMT', 'IST'],
  [/Lisbon|Canary|Madeira|Faeroe|Faroe/i, 0, 'WET', 'WEST'],
  [/^Africa\//i, 1, 'WAT'],
  [/^Europe\/|Cairo|Tripoli|Beirut|Nicosia/i, 2, 'EET', 'EEST'],
  [/Jerusalem|Tel_Aviv/i, 2, 'IST', 'IDT'],
  [/Johannesburg|Maseru|Mbabane/i, 2, 'SAST'],
  [/^Africa\//i, 2, 'CAT'],
  [/^Africa\//i, 3, 'EAT'],
  [/Moscow|Kirov|Volgograd/i, 3, 'MSK'],
  [/Karachi/i, 5, 'PKT'],
  [/Kolkata|Calcutta/i, 5.5, 'IST'],
  [/Jakarta|Pontianak/i, 7, 'WIB'],
  [/Makassar/i, 8, 'WITA'],
  [/Shanghai|Chongqing|Taipei|Macau/i, 8, 'CST'],
  [/Hong_Kong/i, 8, 'HKT'],
  [/Singapore/i, 8, 'SGT'],
  [/^Australia\//i, 8, 'AWST'],
  [/Jayapura/i, 9, 'WIT'],
  [/Tokyo/i, 9, 'JST'],
  [/Seoul|Pyongyang/i, 9, 'KST'],
  [/^Australia\//i, 9.5, 'ACST', 'ACDT'],
  [/^Australia\//i, 10, 'AEST', 'AEDT'],
  [/Auckland/i, 12, 'NZST', 'NZDT'],
];
const NANOSECONDS_PER_HOUR = 3600e9;

/**
 * Like `parseZone`, but also accepts an abbreviation that is in effect at the wall-clock time `local`. One with several
 * meanings must be a name of `localZone`.
 */
export function parseZoneAt(name: string, local: string, localZone: string | undefined): string {
  const abbreviation = name.toUpperCase();
  const match = localZone && matchLocalName(abbreviation, local, localZone);
  if (match) return match;
  const known = ABBREVIATIONS[abbreviation];
  if (!known) return parseZone(name);
  const [zone, hours] = known;
  const selected = selectOffset(zone, local, [hours]);
  if (selected) return selected;
  throw new UsageError(`${name} is not in effect on ${local.slice(0, 10)}. Write ${zone}, or an offset.`);
}

/** A fixed offset has the names of all zones with that offset. */
function matchLocalName(abbreviation: string, local: string, zone: string): string | undefined {
  if (abbreviation === 'GMT' || findTimeZoneId(zone) === null) return undefined;
  const offsets = LOCAL_NAMES.flatMap(([zones, hours, standard, summer]) => {
    if (abbreviation !== standard && abbreviation !== summer) return [];
    const applies = isFixedOffset(zone) || (zones.test(zone) && hours === standardHours(zone, local));
    return applies ? hours + (abbreviation === summer ? 1 : 0) : [];
  });
  return offsets.length > 0 ? selectOffset(zone, local, offsets) : undefined;
}

/** Returns `zone` if it has one of the offsets at that time. In a repeated hour, returns that offset instead. */
function selectOffset(zone: string, local: string, hours: readonly number[]): string | undefined {
  const instants = possibleInstants(local, zone);
  const match = instants.map(offsetHours).find((one) => hours.includes(one));
  if (match === undefined) return undefined;
  return instants.length === 1 ? parseZone(zone) : nameOfOffset(60 * match);
}

/** The zone's offset outside summer time, in the year of `local`. */
function standardHours(zone: string, local: string): number {
  const time = toInstant({ local, zone }, zone);
  return Math.min(...[1, 7].map((month) => offsetHours(time.with({ month }))));
}

function offsetHours(time: Temporal.ZonedDateTime): number {
  return time.offsetNanoseconds / NANOSECONDS_PER_HOUR;
}
