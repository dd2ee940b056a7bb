import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { accessibilityProblems, hasBrowser, openPage } from './browser.ts';
import { scratchFolder } from './scratch.ts';

test.runIf(hasBrowser())('detects script errors, external requests and accessibility violations', async () => {
  const file = join(scratchFolder(), 'bad page.html');
  writeFileSync(
    file,
    '<!doctype html><title>Bad</title><img src="missing.png"><script>throw new Error("oh no")</script>',
  );
  const { page, problems } = await openPage(file);
  expect(problems.join('\n')).toMatch(/asks for file:.*missing\.png/);
  expect(problems.join('\n')).toContain('oh no');
  expect((await accessibilityProblems(page)).join('\n')).toMatch(/image-alt: img/);
});
