import { hunksOf, lineDiff, type DiffLine } from '../../../../../base/text/line-diff.ts';
import { plural } from '../../../../../base/text/plural.ts';
import { shortId } from '../../../../../grading/workbook/task-id.ts';
import { html } from '../../../viewer/elements.ts';
import type { Replacement } from '../transfer/replacements.ts';
import { DIFF_SIGNS } from '../../../play/diff-signs.ts';

/** Shows in a modal dialog what an import would replace. Resolves to whether the learner agrees. */
export function confirmReplacements(replacements: readonly Replacement[]): Promise<boolean> {
  const files = plural(replacements.length, 'file');
  const dialog = html('dialog', { 'class': 'import-confirmation', 'aria-labelledby': 'replace-heading' }, [
    html('h2', { id: 'replace-heading' }, `Replace your code in ${files}?`),
    html(
      'p',
      {},
      "The import differs from the code in this browser, and may be older. Nothing has changed yet. If you replace your code, it is kept under Versions on the task's page.",
    ),
    html(
      'div',
      { class: 'replacements' },
      replacements.map((one) => renderReplacement(one, replacements.length === 1)),
    ),
    html('form', { method: 'dialog' }, [
      html('button', { class: 'storage-button is-primary', value: 'replace' }, `Replace ${files}`),
      html('button', { class: 'storage-button', autofocus: '' }, 'Cancel the import'),
    ]),
  ]);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) =>
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'replace');
    }),
  );
}

function renderReplacement({ task, file, text, current }: Replacement, isOpen: boolean): HTMLElement {
  const diff = lineDiff(current, text);
  const count = (side: DiffLine['of']): number => diff.filter(({ of }) => of === side).length;
  const renderLine = (line: DiffLine): HTMLElement =>
    html('span', { class: `of-${line.of}` }, `${DIFF_SIGNS[line.of]} ${line.text}\n`);
  const hunks = hunksOf(diff).map(({ lines }) => html('span', { class: 'hunk' }, lines.map(renderLine)));
  return html('details', { open: isOpen ? '' : undefined }, [
    html('summary', {}, [
      html('code', {}, file),
      ` of ${shortId(task)}: removes ${plural(count('first'), 'line')} of yours (−) and adds ${count('second')} (+)`,
    ]),
    hunks.length > 0 ? html('pre', {}, hunks) : html('p', {}, 'Only the line endings differ.'),
  ]);
}
