import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { createStorageNotice } from '../storage/storage-status.ts';
import { createDownloadButton } from '../storage/transfer/download-work.ts';
import { createImportSection } from '../storage/work-page/import-section.ts';
import { createPersistenceStatus } from '../storage/work-page/persistence-status.ts';
import { createWorkList } from '../storage/work-page/work-list.ts';
import { openWorkspace } from '../storage/workspace.ts';
import { link, pageUrl } from '../study/app-page.ts';
import { loadWeakestTopics } from '../study/load-questions.ts';

const workspace = await openWorkspace();
const practice = html('section', { class: 'work-practice', 'aria-labelledby': 'practice', 'hidden': '' });

document
  .querySelector('#app')
  ?.append(
    createStorageNotice(workspace),
    html('p', { class: 'work-summary' }, [
      html('strong', {}, 'Your work lives only in this browser. '),
      "It is saved as you type, and nothing is sent to a server. It is deleted when you clear the site's data or close ",
      'a private window. Browsers may also delete it by themselves: Safari does so after seven days without a visit.',
    ]),
    createPersistenceStatus(),
    html('div', { class: 'work-transfer' }, [
      html('section', { 'aria-labelledby': 'download' }, [
        html('h2', { id: 'download' }, 'Download'),
        html('p', {}, [
          'The zip has your code, its earlier versions, your points, your interview schedule and your practice history. ',
          'Keep it as a backup, hand it in, or continue in a terminal with ',
          html('code', {}, 'npx grade import'),
          '.',
        ]),
        createDownloadButton(workspace),
      ]),
      createImportSection(workspace),
    ]),
    practice,
    createWorkList(workspace),
  );

async function showWeakestTopics(): Promise<void> {
  const sentence = await loadWeakestTopics(workspace);
  practice.hidden = sentence === null;
  practice.replaceChildren(
    html('h2', { id: 'practice' }, 'What to practise'),
    html('p', {}, [sentence ?? '', ' ', link(TEXT.practiseInterview, pageUrl('interview'))]),
  );
}

workspace.subscribe(({ kind }) => kind === 'records' && void showWeakestTopics());
await showWeakestTopics();
