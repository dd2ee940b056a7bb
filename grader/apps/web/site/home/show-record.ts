import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import type { Workspace } from '../storage/workspace-types.ts';
import { link, recordUrl } from '../study/app-page.ts';
import { loadRecord } from '../study/load-record.ts';

/** Sums up the learner's practice in a line, which links to the whole record. */
export async function showRecord(workspace: Workspace): Promise<void> {
  const element = document.getElementById('practice');
  const record = await loadRecord(workspace).catch(() => null);
  if (!element) return;
  element.hidden = record === null;
  const next = html('p', {}, [`${record?.summary ?? ''} `, link(TEXT.seeRecord, recordUrl())]);
  if (!element.firstChild?.isEqualNode(next)) element.replaceChildren(next);
}
