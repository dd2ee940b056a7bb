import { extname, join, resolve } from 'node:path';
import { isInstalledPackage } from '../../../bin/locate.js';
import { formatNamed, formats, type Format } from '../../../learning/report/formats/formats.ts';
import { nearest } from '../../../base/text/typos.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';

/** The output options: `--format` and `--out`, and the shorthands `--html`, `--markdown` and `--json`. */
export interface DocumentArguments {
  readonly format?: unknown;
  readonly out?: unknown;
  readonly html?: unknown;
  readonly markdown?: unknown;
  readonly json?: boolean | undefined;
}

/** A requested report: its format and destination. */
export interface OutputDocument {
  readonly format: Format;
  /** Absolute path; null for standard output. */
  readonly file: string | null;
  /** The option that set the destination, for error messages. */
  readonly option: string;
}

/** Returns the reports that the options request. Throws a UsageError for invalid options, so call it before grading. */
export function resolveDocuments(
  context: CommandContext,
  { format, out, html, markdown, json }: DocumentArguments,
): readonly OutputDocument[] {
  if (out !== undefined && format === undefined)
    throw new UsageError('--out requires --format, such as --format junit.');
  const documents = [
    ...(json ? [resolveDocument(context, 'json', '-', '--json')] : []),
    ...(html === undefined ? [] : [resolveDocument(context, 'html', html, '--html')]),
    ...(markdown === undefined ? [] : [resolveDocument(context, 'markdown', markdown, '--markdown')]),
    ...(format === undefined ? [] : [resolveDocument(context, format, out ?? '', '--out')]),
  ];
  if (documents.filter(({ file }) => file === null).length > 1)
    throw new UsageError('Only one format can go to standard output. Write the other to a file with --out.');
  return documents;
}

function resolveDocument(
  { root, cwd }: CommandContext,
  name: unknown,
  destination: unknown,
  option: string,
): OutputDocument {
  if (typeof name !== 'string')
    throw new UsageError(
      '--format can be given only once. Use npx grade report to write the same result in another format.',
    );
  if (typeof destination !== 'string') throw new UsageError(`${option} can be given only once.`);
  const format = requireFormat(name);
  if (destination === '-' || (destination === '' && format.kind !== 'page')) return { format, file: null, option };
  if (destination === '')
    return { format, file: join(isInstalledPackage(root) ? cwd : root, '.grade', `report${format.extension}`), option };
  // Require the extension: the value may really be a task name, or a learner's file that must not be overwritten.
  if (extname(destination).toLowerCase() !== format.extension) {
    const advice = option === '--out' ? '' : ` Put the tasks before the option: npx grade task-03 ${option}`;
    throw new UsageError(
      `${option} needs a file name that ends in ${format.extension}, not \`${destination}\`.${advice}`,
    );
  }
  return { format, file: resolve(cwd, destination), option };
}

/** Looks up a format by name. Throws a UsageError with suggestions if it is unknown. */
export function requireFormat(name: string): Format {
  const format = formatNamed(name);
  if (format) return format;
  const names = formats.map((one) => one.name);
  const suggestion = nearest(name, names);
  throw new UsageError(
    `There is no format \`${name}\`. ${suggestion === null ? `Available formats: ${names.join(', ')}.` : `Did you mean \`${suggestion}\`?`}`,
  );
}
