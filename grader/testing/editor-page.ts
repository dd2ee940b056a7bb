import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleForSite } from '../apps/web/build/site/bundle-for-site.ts';
import { languageAssets } from '../apps/web/build/site/language-assets.ts';
import { tasksOf } from '../apps/web/site/book.ts';
import { discover } from '../grading/workbook/discover.ts';
import { scratchFolder } from './scratch.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Builds a page with only an empty editor and a button, under the site's content security policy. Returns its folder.
 * The page has the globals `editor`, `view` (its `EditorView`), `language` (the language client), `calls` (the editor's
 * callbacks, in order) and CodeMirror's `setDiagnostics`.
 */
export async function buildEditorPage(taskId: string): Promise<string> {
  const tasks = (await discover(root)).tasks.filter(({ id }) => id === taskId);
  const source = { root, workbook: root, tasks, hasSolutions: false };
  const [task] = tasksOf({ tasks: tasks.map((one) => ({ ...one, starter: '' })), hasSolutions: false });
  const contents = `
    import './templates/report/report.css';
    import { setDiagnostics } from '@codemirror/lint';
    import { EditorView } from '@codemirror/view';
    import { createEditor } from './grader/apps/web/site/editor/editor.ts';
    import * as language from './grader/apps/web/site/language/client.ts';
    const calls = [];
    const editor = createEditor({
      parent: document.querySelector('#editor'),
      task: ${JSON.stringify(task)},
      source: '',
      onChange: () => calls.push('change'),
      onGrade: () => calls.push('grade'),
    });
    const view = EditorView.findFromDOM(document.querySelector('.cm-editor'));
    Object.assign(globalThis, { editor, view, language, calls, setDiagnostics });`;
  const [policy = ''] =
    /<meta http-equiv="Content-Security-Policy".*/.exec(
      readFileSync(join(root, 'templates/site/layout.html.hbs'), 'utf8'),
    ) ?? [];
  const page = `<!doctype html><html lang="en"><meta charset="utf-8">${policy}<title>Editor</title>
    <meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
    <link rel="stylesheet" href="stdin.css"><script type="module" src="stdin.js"></script>
    <main><h1>Editor</h1><div id="editor" style="height: 70vh"></div><button>After</button></main>`;
  const files = {
    ...(await languageAssets(source)),
    ...(await bundleForSite(source, { stdin: { contents, resolveDir: root } })),
    'index.html': page,
  };
  const folder = scratchFolder('editor-');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}
