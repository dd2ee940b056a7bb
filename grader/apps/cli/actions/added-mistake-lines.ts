import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { mistakeFilesOf } from '../../../teaching/authoring/add-mistake/mistake-files.ts';
import { formatList, plural } from '../../../base/text/grammar.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { nameOfSlip } from '../../../learning/report/views/slip-hints.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { AddedMistake } from '../../../teaching/authoring/add-mistake/add-mistake.ts';

/** Says what `grade dev mistake` has recorded, and what the wrong file's report now shows. */
export function addedMistakeLines(added: AddedMistake, width: number): readonly string[] {
  const { task, mistake, isNew, isKnownForm } = added;
  const wrapAll = (texts: readonly string[]): readonly string[] =>
    texts.flatMap((text) => wrap(escapeText(text), width));
  if (isKnownForm)
    return wrapAll([
      `${mistake.id} already has a form that fails alike, so nothing was written.`,
      ...describeVerdict(added),
    ]);
  const { words, mutants, outcomes } = mistakeFilesOf(task.id, mistake.id);
  return [
    ...wrapAll([`Added ${isNew ? '' : 'another form of '}${mistake.id} to ${shortId(task.id)}.`]),
    ...[...(isNew ? [words] : []), mutants, outcomes].map((file) => `  ${file}`),
    ...wrapAll([describeFailure(added), ...describeOtherBugs(added), describeCode(added)]),
    '',
    ...wrapAll(describeVerdict(added)),
  ];
}

function describeFailure({ outcome, shown, mistake }: AddedMistake): string {
  const rows = Object.values(outcome.rows).flat().length;
  const where = shown.step === undefined ? '' : ` of step ${shown.step}`;
  const example = `“${shown.failure.during ?? titleOf(shown)}”`;
  if (rows > 0) return `Recorded: its wrong results in ${plural(rows, 'example')}${where}, such as ${example}.`;
  const tests = plural(Object.keys(outcome.runs ?? {}).length, 'test');
  const faulty = mistake.affects ? `, and that the bug is in ${mistake.affects.join(' or ')}` : '';
  return `Recorded: how it fails the runs of ${tests}${where}, such as ${example}${faulty}.`;
}

function describeOtherBugs({ result, shown }: AddedMistake): readonly string[] {
  const causes = result.tests.flatMap(({ step, failure }) => (step === shown.step && failure?.cause) || []);
  const functions = [...new Set(causes.filter(({ isAlone }) => isAlone).map((cause) => cause.function))];
  return functions.length > 1
    ? [
        `These failures come from ${formatList(functions)}, and the hint fits only code that has all of them. To widen it, correct the other bugs in a copy, and add that with --id.`,
      ]
    : [];
}

function describeCode({ mutant: { design, edits } }: AddedMistake): string {
  const kept =
    edits[0]?.find === ''
      ? 'the whole file'
      : `${plural(edits.length, 'edit')} of ${design === undefined ? 'the reference' : `the design ${design}`}`;
  return `Kept: ${kept}, without comments. It runs only in the sandbox, and no hand-out or site has it.`;
}

function describeVerdict({ verdict, mistake, shown }: AddedMistake): readonly string[] {
  switch (verdict.kind) {
    case 'named':
      return [
        "The file's report now says:",
        `  ${TEXT.mostLikely}: ${mistake.title}`,
        ...(verdict.others.length > 0
          ? [
              `It collides with ${formatList(verdict.others)}, so both are named. A row that tells them apart would name one.`,
            ]
          : []),
        ...(verdict.displaced.length > 0
          ? [`It collides with ${formatList(verdict.displaced)}. Your own mistake is named instead.`]
          : []),
      ];
    case 'type-error':
      return [
        `A student's own report shows the type error in line ${verdict.error.line} instead of your sentence: ${verdict.error.message}`,
        `Your sentence is for code that fails alike without that error.`,
      ];
    case 'slip':
      return [
        `The file's report shows a slip instead of your sentence: “${nameOfSlip(verdict.slip)}”. Your sentence is for code that fails alike without that slip.`,
      ];
    case 'unattempted':
      return [
        `The file fails step ${shown.step} just as code does in which that step is not begun, so no report calls your sentence most likely. If the file has a bug of its own, add a row that tells the two apart.`,
      ];
    case 'only-runs':
      return [
        'The file fails only runs, as other bugs do, so `grade hint` offers your sentence only as a thing to check. To have it named, add a table row that the file fails.',
      ];
    case 'collision':
      return [
        `It collides with ${formatList(verdict.others)}. With three that fail alike, a report names none, and \`grade hint\` lists them as things to check. Add a row that tells them apart, or remove the files of one.`,
      ];
    case 'unnamed':
      return [
        "The file's report doesn't name the mistake, because the failure that it shows differs from the record. Add a table row that the file fails.",
      ];
  }
}
