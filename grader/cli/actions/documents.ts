import { extname, join, resolve } from 'node:path';
import { formatNamed, formats, type Format } from '../../report/formats/formats.ts';
import { nearest } from '../../harness/kernel/nearest.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { Session } from '../session.ts';

/** What was typed: `--format` with `--out`, and the short forms of both. */
export interface DocumentArguments {
  readonly format?: unknown;
  readonly out?: unknown;
  readonly html?: unknown;
  readonly markdown?: unknown;
  readonly json?: boolean | undefined;
}

/** A result that is to be written in some format. */
export interface Document {
  readonly format: Format;
  /** Absolute path; null for standard output. */
  readonly file: string | null;
  /** The option that names its place. */
  readonly option: string;
}

/** The documents asked for. Told before anything is graded when one can't be meant so. */
export function chosenDocuments(
  session: Session,
  { format, out, html, markdown, json }: DocumentArguments,
): readonly Document[] {
  if (out !== undefined && format === undefined)
    throw new UsageError('--out requires --format, such as --format junit.');
  const documents = [
    ...(json ? [documentAt(session, 'json', '-', '--json')] : []),
    ...(html === undefined ? [] : [documentAt(session, 'html', html, '--html')]),
    ...(markdown === undefined ? [] : [documentAt(session, 'markdown', markdown, '--markdown')]),
    ...(format === undefined ? [] : [documentAt(session, format, out ?? '', '--out')]),
  ];
  if (documents.filter(({ file }) => file === null).length > 1)
    throw new UsageError('Only one format can go to standard output. Write the other to a file with --out.');
  return documents;
}

function documentAt({ root, cwd }: Session, name: unknown, place: unknown, option: string): Document {
  if (typeof name !== 'string')
    throw new UsageError(
      '--format can be given only once. Use npx grade report to write the same result in another format.',
    );
  if (typeof place !== 'string') throw new UsageError(`${option} can be given only once.`);
  const format = formatCalled(name);
  if (place === '-' || (place === '' && format.kind !== 'page')) return { format, file: null, option };
  if (place === '') return { format, file: join(root, '.grade', `report${format.ending}`), option };
  // The word after it may be a task's name, or a file of the learner's that must not be written over.
  if (extname(place).toLowerCase() !== format.ending) {
    const advice = option === '--out' ? '' : ` Put the tasks before the option: grade task-03 ${option}.`;
    throw new UsageError(`${option} needs a file name that ends in ${format.ending}, not \`${place}\`.${advice}`);
  }
  return { format, file: resolve(cwd, place), option };
}

/** The format that is meant, or a sentence about which there are. */
export function formatCalled(name: string): Format {
  const format = formatNamed(name);
  if (format) return format;
  const names = formats.map((one) => one.name);
  const meant = nearest(name, names);
  throw new UsageError(
    `There is no format \`${name}\`. ${meant === null ? `Available formats: ${names.join(', ')}.` : `Did you mean \`${meant}\`?`}`,
  );
}
