import { REFERENCES_NOTICE } from '../../../grading/results/reference-results.ts';
import type { CardTask, ReportCard } from './report-card.ts';

type Command = 'error' | 'warning' | 'notice';

/**
 * Formats the results as GitHub annotations. GitHub shows at most ten errors per step, so equal failures are merged and
 * unwritten functions get one notice per task.
 */
export function githubAnnotations({ noGradeReason, gradesReferences, tasks }: ReportCard): string {
  const notGradedWarning =
    noGradeReason === null ? [] : [annotation('warning', { title: 'Not graded' }, noGradeReason)];
  const referencesNotice = gradesReferences ? [annotation('notice', { title: 'References' }, REFERENCES_NOTICE)] : [];
  return [...notGradedWarning, ...referencesNotice, ...tasks.flatMap(annotationsOf)]
    .map((line) => `${line}\n`)
    .join('');
}

/** Annotates one task. `mistake` is its most likely diagnosis, and `mistake.signals` describes the evidence for it. */
function annotationsOf({ id, file, problem, mistake, tests }: CardTask): readonly string[] {
  if (problem)
    return [annotation('error', { file, line: problem.line, title: `${id} can't be loaded` }, problem.message)];
  const failed = tests.filter(({ outcome }) => outcome === 'failed');
  const failures = new Map(
    failed.filter(({ isUnwritten }) => !isUnwritten).map((test) => [`${test.finding} ${test.file} ${test.line}`, test]),
  );
  const unwritten = failed.filter(({ isUnwritten }) => isUnwritten);
  const [first] = unwritten;
  return [
    ...(first
      ? [
          annotation(
            'notice',
            { file, line: first.line, title: `${id} isn't written yet` },
            [...new Set(unwritten.map(({ headline }) => headline))].join('\n'),
          ),
        ]
      : []),
    ...(mistake
      ? [
          annotation(
            'notice',
            { file, line: mistake.line, title: `${id}, most likely` },
            `${mistake.title}\n${mistake.signals}`,
          ),
        ]
      : []),
    ...[...failures.values()].map((test) =>
      annotation('error', { file: test.file, line: test.line, title: `${id}: ${test.title}` }, test.reason),
    ),
  ];
}

function annotation(
  command: Command,
  properties: Readonly<Record<string, string | number | null>>,
  message: string,
): string {
  const pairs = Object.entries(properties).flatMap(([name, value]) =>
    value === null ? [] : [`${name}=${escapeProperty(String(value))}`],
  );
  return `::${command} ${pairs.join(',')}::${escapeData(message)}`;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/**
 * Neutralizes workflow commands in text for a job log: `::` at the start of a line (even after spaces) and `##[`
 * anywhere. `escapeCharacter` must suit the text's format.
 */
export function escapeWorkflowCommands(
  text: string,
  escapeCharacter = (character: string): string => `\\u{${character.charCodeAt(0).toString(16)}}`,
): string {
  return text
    .replaceAll(/^(\s*):(?=:)/gm, (_, before: string) => before + escapeCharacter(':'))
    .replaceAll('##[', `#${escapeCharacter('#')}[`);
}
