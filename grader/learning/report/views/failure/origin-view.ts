import type { ValueOrigin } from '../../../../explain/recorder/call-path.ts';

/** Says where a value from the state came from. This is a recorded fact, and blames no line. */
export interface OriginView {
  /** Such as `busy is true, since `. */
  readonly lead: string;
  /** The part that a page turns into a link, such as `line 41 set it in call 1`. Empty if no line wrote the value. */
  readonly write: string;
  readonly line: number | null;
  /** Identifies the whole path in which the line ran, if the report has it. */
  readonly anchor: string | null;
}

/** `time` names the origin's call or event, if the reader can look it up. */
export function describeOrigin(origin: ValueOrigin, time: string): Pick<OriginView, 'lead' | 'write'> {
  const { name, value, kind, line, isAfterWrite, isItem, eras } = origin;
  const fact = `${name} ${isItem ? 'has' : 'is'} ${value}`;
  if (eras)
    return {
      lead: `${fact}, since `,
      write: `line ${line} ${isItem ? 'added' : kind} it in ${eras[0]}. This is ${eras[1]}.`,
    };
  if (kind === 'start') {
    const since = time && ` since the restart in ${time}`;
    const verb = value === 'undefined' ? 'set' : 'changed';
    const lead = value === undefined ? `nothing has changed ${name}` : `${fact}, and nothing has ${verb} it`;
    return { lead: lead + since, write: '' };
  }
  const when = time === '' ? 'in an earlier call' : `${isAfterWrite ? 'after' : 'in'} ${time}`;
  if (line === undefined)
    return { lead: `${value === undefined ? name : `${fact}, and`} last changed ${when}`, write: '' };
  return value === undefined
    ? { lead: `${name} last changed `, write: `on line ${line}, ${when}` }
    : { lead: `${fact}, since `, write: `line ${line} ${kind} it ${when}` };
}

export function textOfOrigin({ lead, write }: OriginView): string {
  return lead + write;
}

/** Lists the note and the origins of a path's row as text. */
export function notesOf(row: { readonly note: string; readonly origins: readonly OriginView[] }): readonly string[] {
  return [...(row.note === '' ? [] : [row.note]), ...row.origins.map(textOfOrigin)];
}
