// `npm run store-released` stores the released text of each solution and starter that has changed since.
import { plural } from '../../support/plural.ts';
import { discover } from '../../workbook/discover.ts';
import { storeMissingTexts } from './missing-texts.ts';

const root = process.cwd();
try {
  const count = await storeMissingTexts(root, (await discover(root)).tasks);
  console.log(
    count === 0
      ? 'Every released text is current or stored.'
      : `Stored ${plural(count, 'released text')}. Commit the changed YAML files.`,
  );
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}
