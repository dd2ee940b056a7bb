import { html } from '../../viewer/elements.ts';
import { createStorageNotice } from '../storage/storage-status.ts';
import { createDownloadButton } from '../storage/transfer/download-work.ts';
import { createImportSection } from '../storage/work-page/import-section.ts';
import { createPersistenceStatus } from '../storage/work-page/persistence-status.ts';
import { createRecordSection } from '../storage/work-page/record-section.ts';
import { createWorkList } from '../storage/work-page/work-list.ts';
import { openWorkspace } from '../storage/workspace.ts';

const workspace = await openWorkspace();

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
    createRecordSection(workspace),
    createWorkList(workspace),
  );
