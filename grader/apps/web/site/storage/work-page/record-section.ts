import recordTemplate from '../../../../../../templates/report/practice-record.html.hbs';
import { messageOf } from '../../../../../base/text/message-of.ts';
import { TEXT } from '../../../../../learning/report/views/shared-texts.ts';
import { html } from '../../../viewer/elements.ts';
import { siteUrl } from '../../assets.ts';
import { link, pageUrl } from '../../study/app-page.ts';
import { withMarkup } from '../../study/load-questions.ts';
import { loadRecord } from '../../study/load-record.ts';
import type { Workspace } from '../workspace-types.ts';

/** Creates the record of quiz answers and card ratings. It keeps itself up to date. */
export function createRecordSection(workspace: Workspace): HTMLElement {
  const heading = html('h2', { id: 'practice' }, TEXT.yourPractice);
  const content = html('div');
  const update = async (): Promise<void> => {
    const next = await renderRecord(workspace).catch((error: unknown) => html('p', {}, messageOf(error)));
    if (!content.firstChild?.isEqualNode(next)) content.replaceChildren(next);
  };
  workspace.subscribe(({ kind }) => kind === 'records' && void update());
  // The browser has looked for the address's target before it existed.
  void update().then(() => location.hash === `#${heading.id}` && heading.scrollIntoView());
  return html('section', { 'class': 'work-practice', 'aria-labelledby': heading.id }, [heading, content]);
}

async function renderRecord(workspace: Workspace): Promise<HTMLElement> {
  const record = await loadRecord(workspace);
  if (record) return withMarkup(html('div'), recordTemplate({ ...record, siteRoot: siteUrl().href }));
  return html('p', {}, [
    'Your record appears here once you ',
    link('take a quiz', pageUrl('quiz')),
    ' or ',
    link('rate a card', pageUrl('interview')),
    '.',
  ]);
}
