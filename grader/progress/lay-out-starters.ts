import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { putBack, standingOf } from './put-back.ts';
import { placeFile } from '../support/replace-file.ts';
import { SEAL, sealOf, unpackSeal } from '../workbook/sealed-files.ts';

/** A copy of the seal whose starters were laid out last. */
const LAID_OUT = '.grade/laid-out';

/**
 * The edition for learners is handed out without the files that they edit, so that a newer one may be laid over it and overwrites
 * nothing of theirs. The starters are sealed, and put in their places here, once for each new seal: where there is no file, or the
 * starter that an older seal put there. Answers with a sentence where that could not be done.
 */
export async function layOutStarters(root: string): Promise<string | null> {
  const [now, before] = await Promise.all([SEAL, LAID_OUT].map((file) => readFile(join(root, file)).catch(() => null)));
  if (!now || before?.equals(now)) return null;
  const old = before && unpackSeal(before);
  for (const [file, starter] of Object.entries(sealOf(root)?.starters ?? {})) {
    const path = join(root, file);
    const older = old?.starters[file] ?? starter;
    const { kind } = await standingOf(path, older);
    const isOutdated = kind === 'same' && older !== starter;
    if (kind !== 'missing' && !isOutdated) continue;
    const done = await putBack(root, dirname(file).split('/').at(-1) ?? '', path, starter);
    if ('problem' in done) return `${file}: ${done.problem}`;
  }
  try {
    await placeFile(join(root, LAID_OUT), now);
  } catch {
    // The starters are there; next time they are looked at again.
  }
  return null;
}
