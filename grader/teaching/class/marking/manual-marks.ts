import { plural } from '../../../base/text/grammar.ts';
import { fileNameKey } from '../file-name-key.ts';
import type { ClassSettings, ManualMark, Member } from '../storage/settings.ts';

/** Lists a member's identifiers, starting with the one that is least likely to change. */
export function identifiersOf({ id, login, email, name }: Member): readonly string[] {
  return [id, login, email, name].filter((identifier) => identifier !== '');
}

/** Returns the members who have this id, login, email or name. */
export function findMembersNamed(members: readonly Member[], name: string): readonly Member[] {
  return members.filter((member) => identifiersOf(member).map(fileNameKey).includes(fileNameKey(name)));
}

export function isOwnedBy({ owner }: ManualMark, member: Member | undefined, submission: string | null): boolean {
  if ('submission' in owner) return owner.submission === submission;
  return member !== undefined && identifiersOf(member).includes(owner.person);
}

/** A mark applies to nobody if a changed roster makes its person ambiguous. Of several marks, the latest applies. */
export function findManualMark(
  marks: readonly ManualMark[],
  members: readonly Member[],
  member: Member | undefined,
  submission: string | null,
): ManualMark | undefined {
  return marks.findLast(
    (mark) =>
      isOwnedBy(mark, member, submission) && !members.some((other) => other !== member && isOwnedBy(mark, other, null)),
  );
}

/** Returns the marks that apply to nobody, because the roster or the download has changed. */
export function findDisplacedMarks(
  marks: readonly ManualMark[],
  members: readonly Member[],
  submissions: readonly string[],
): readonly ManualMark[] {
  return marks.filter(
    (mark) =>
      members.filter((member) => isOwnedBy(mark, member, null)).length !== 1 &&
      !submissions.some((id) => isOwnedBy(mark, undefined, id)),
  );
}

/** Whether a displaced mark was set for one of these names or ids. */
export function mayBelongTo({ owner, name }: ManualMark, names: readonly string[]): boolean {
  const keys = [name, 'person' in owner ? owner.person : owner.submission].map(fileNameKey);
  return names.some((one) => keys.includes(fileNameKey(one)));
}

/** Returns each author's manual mark, if any. A submission that belongs to nobody on the roster has one author. */
export function manualMarksOf(
  { manualMarks = [], members = [] }: ClassSettings,
  id: string,
): readonly (ManualMark | undefined)[] {
  const authors = members.filter(({ submission }) => submission === id);
  return (authors.length > 0 ? authors : [undefined]).map((member) => findManualMark(manualMarks, members, member, id));
}

export function formatManualMark({ mark, maximum }: Pick<ManualMark, 'mark' | 'maximum'>): string {
  return maximum === null ? plural(mark, 'point') : `${mark} of ${maximum}`;
}
