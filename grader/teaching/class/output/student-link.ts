import { escapeText } from '../../../base/text/escape.ts';
import { describeRow, type ClassRow } from '../marking/class-rows.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** A student or team on the class page. `href` leads to their report, and is empty if there is none. */
export interface Link {
  readonly name: string;
  readonly href: string;
}

/** The id is encoded because it may contain `#` or `?`. */
export function linkTo({ id, name }: Pick<StoredSubmission, 'id' | 'name'>): Link {
  return { name: withName(id, name), href: `students/${encodeURIComponent(id)}/report.html` };
}

/** Names one member of a team, where `linkTo` names all. */
export function linkToRow(row: ClassRow): Link {
  const { label, member, submission } = row;
  if (submission) return linkTo({ ...submission, ...(member?.name && { name: member.name }) });
  return { name: withName(label, describeRow(row)), href: '' };
}

function withName(id: string, name: string | undefined): string {
  return escapeText(!name || name === id ? id : `${name} (${id})`);
}
