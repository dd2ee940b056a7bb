import { plural } from '../../../../../base/text/grammar.ts';
import { hunksOf, lineDiff, type DiffLine } from '../../../../../base/text/line-diff.ts';
import { messageOf } from '../../../../../base/text/message-of.ts';
import { shortId } from '../../../../../grading/workbook/task-names.ts';
import { summarizeImport } from '../../../../../learning/report/views/import-summary.ts';
import { DIFF_SIGNS } from '../../../play/diff-signs.ts';
import { html, htmlButton } from '../../../viewer/elements.ts';
import { loadBook, taskPageUrl } from '../../assets.ts';
import type { Book } from '../../book.ts';
import { readImport, type Import } from '../transfer/read-import.ts';
import { findReplacements, type Replacement } from '../transfer/replacements.ts';
import type { TaskFile, Work } from '../work.ts';
import type { Workspace } from '../workspace-types.ts';

export function createImportSection(workspace: Workspace): HTMLElement {
  const input = html('input', { type: 'file', accept: '.zip,.ts', multiple: '', hidden: '' });
  const button = htmlButton('Choose files to import', () => input.click(), { class: 'storage-button' });
  const outcome = html('div', { class: 'import-outcome', role: 'status' });
  const refusal = html('div', { class: 'import-outcome is-refusal', role: 'alert' });

  let isImporting = false;
  const importFiles = async (files: readonly File[]): Promise<void> => {
    const [first] = files;
    // A file can be dropped while the dialog is open.
    if (!first || isImporting) return;
    isImporting = true;
    refusal.replaceChildren();
    outcome.replaceChildren('Importing…');
    try {
      const [book] = await Promise.all([loadBook(), workspace.recovered]);
      const found = await readImport(files, book.tasks, workspace.sources());
      if (!(await mayReplace(found, book, workspace)))
        return outcome.replaceChildren('The import was cancelled, and nothing was changed.');
      outcome.replaceChildren(...describeImport(await importAndSummarize(found.work, workspace), found, book));
    } catch (error) {
      const name = files.length === 1 ? `${first.name} was` : 'The files were';
      outcome.replaceChildren();
      refusal.append(
        html('p', {}, html('strong', {}, `${name} not imported, and nothing was changed.`)),
        html('p', {}, messageOf(error)),
      );
    } finally {
      isImporting = false;
    }
  };

  input.addEventListener('change', () => {
    void importFiles([...(input.files ?? [])]);
    // Choosing the same file again must count as a change.
    input.value = '';
  });
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    event.preventDefault();
    void importFiles([...(event.dataTransfer?.files ?? [])]);
  });

  return html('section', { 'aria-labelledby': 'import' }, [
    html('h2', { id: 'import' }, 'Import'),
    html(
      'p',
      {},
      'Choose or drop a download, a zip of a workbook, or task files. You are asked before they replace any of your code. Imported code runs only when you grade or play it.',
    ),
    button,
    input,
    outcome,
    refusal,
  ]);
}

/** Asks again if another tab has changed the code while the learner was deciding. */
async function mayReplace({ work }: Import, { tasks }: Book, workspace: Workspace): Promise<boolean> {
  let confirmed = '';
  for (;;) {
    const replacements = findReplacements(work.files, tasks, workspace.sources());
    if (replacements.length === 0 || JSON.stringify(replacements) === confirmed) return true;
    if (!(await confirmReplacements(replacements))) return false;
    confirmed = JSON.stringify(replacements);
  }
}

async function importAndSummarize(work: Work, workspace: Workspace): Promise<string> {
  const before = await workspace.exportWork();
  await workspace.importWork(work);
  const countNew = (imported: readonly TaskFile[], known: readonly TaskFile[]): number =>
    imported.filter(({ task, text }) => !known.some((one) => one.task === task && one.text === text)).length;
  return summarizeImport({
    counts: { file: countNew(work.files, before.files), version: countNew(work.versions, before.versions) },
    before: before.records,
    after: (await workspace.exportWork()).records,
  });
}

function describeImport(summary: string, { work: { files }, skipped }: Import, { tasks }: Book): readonly Node[] {
  const imported = files.map(({ task, file }) =>
    tasks.some(({ id }) => id === task)
      ? html('li', {}, html('a', { href: taskPageUrl(task).href }, file))
      : html('li', {}, `${file} is kept for your download, but this site has no ${task}.`),
  );
  const reasons = [...new Set(skipped.map(({ reason }) => reason))].map((reason) => {
    const paths = skipped.filter((one) => one.reason === reason).map(({ path }) => html('li', {}, path));
    return html('details', { open: paths.length <= 3 ? '' : undefined }, [
      html('summary', {}, `Skipped ${plural(paths.length, 'file')}: ${reason}.`),
      html('ul', {}, paths),
    ]);
  });
  return [
    html('p', {}, html('strong', {}, summary)),
    ...(imported.length > 0 ? [html('ul', {}, imported)] : []),
    ...files.flatMap(describeUnreadableText),
    ...reasons,
  ];
}

/** Decoding replaces each byte that isn't UTF-8 with U+FFFD. */
function describeUnreadableText({ file, text }: TaskFile): readonly Node[] {
  const line = text.split('\n').findIndex((one) => one.includes('\uFFFD')) + 1;
  if (line === 0) return [];
  const problem = `${file} has characters that can't be read as UTF-8, first in line ${line}.`;
  const remedy = ' They appear as \uFFFD. Retype them, or save your file as UTF-8 and import it again.';
  return [html('p', {}, [html('strong', {}, problem), remedy])];
}

/** Shows in a modal dialog what an import would replace. Resolves to whether the learner agrees. */
function confirmReplacements(replacements: readonly Replacement[]): Promise<boolean> {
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
