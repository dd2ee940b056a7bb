import { extname } from 'node:path';

const SUFFIX =
  /-(?<uuid>[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})|[ _]?\((?<bracketed>\d{1,3})\)|[-_ ](?<plain>\d{1,3})|(?: -)? copy/gy;
/** Canvas appends a UUID when it has run out of numbers. */
const UUID_NUMBER = 1000;

/**
 * Ranks `name` as a copy of `file`: 0 for the name itself, higher for later copies such as `commitment (1).ts`, and
 * null for another file. A different letter case or a second extension ranks just below the name without it.
 */
export function copyNumber(name: string, file: string): number | null {
  const extension = extname(file).toLowerCase();
  const stem = file.slice(0, file.length - extension.length);
  if (!name.toLowerCase().startsWith(stem.toLowerCase())) return null;
  const rest = name.slice(stem.length).toLowerCase();
  const extensions: readonly string[] = rest.match(/\.[a-z]+/g) ?? [];
  if (extensions[0] !== extension || !extensions.every((one) => one === extension || one === '.txt')) return null;
  const suffixes = rest.replaceAll(/\.[a-z]+/g, '');
  if (suffixes.replaceAll(SUFFIX, '') !== '') return null;
  const isRespelled = extensions.length > 1 || !name.startsWith(stem) || !name.endsWith(extname(file));
  return [...suffixes.matchAll(SUFFIX)].reduce(
    (sum, { groups: { uuid, bracketed, plain } = {} }) => sum + (uuid ? UUID_NUMBER : Number(bracketed ?? plain ?? 1)),
    isRespelled ? -0.5 : 0,
  );
}
