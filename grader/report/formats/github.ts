import type { CardTask, ReportCard } from './report-card.ts';

type Command = 'error' | 'warning' | 'notice';

/**
 * Workflow commands that GitHub shows beside the lines of the code. What failed for one reason is said once, and what isn't written
 * yet once a task, since it shows ten errors of a step at most.
 */
export function githubAnnotations({ withheld, tasks }: ReportCard): string {
  const fault = withheld === null ? [] : [annotation('warning', { title: 'Not graded' }, withheld)];
  return [...fault, ...tasks.flatMap(annotationsOf)].map((line) => `${line}\n`).join('');
}

function annotationsOf({ id, file, problem, mistake, tests }: CardTask): readonly string[] {
  if (problem)
    return [annotation('error', { file, line: problem.line, title: `${id} can't be loaded` }, problem.message)];
  const failed = tests.filter(({ outcome }) => outcome === 'failed');
  const failures = new Map(
    failed.filter(({ isUnwritten }) => !isUnwritten).map((test) => [`${test.finding} ${test.file} ${test.line}`, test]),
  );
  const open = failed.filter(({ isUnwritten }) => isUnwritten);
  const [first] = open;
  return [
    ...(first
      ? [
          annotation(
            'notice',
            { file, line: first.line, title: `${id} isn't written yet` },
            [...new Set(open.map(({ headline }) => headline))].join('\n'),
          ),
        ]
      : []),
    ...(mistake
      ? [
          annotation(
            'notice',
            { file, line: mistake.line, title: `${id}, most likely` },
            `${mistake.title}\n${mistake.signs}`,
          ),
        ]
      : []),
    ...[...failures.values()].map((test) =>
      annotation('error', { file: test.file, line: test.line, title: `${id}: ${test.name}` }, test.reason),
    ),
  ];
}

function annotation(
  command: Command,
  properties: Readonly<Record<string, string | number | null>>,
  message: string,
): string {
  const known = Object.entries(properties).flatMap(([name, value]) =>
    value === null ? [] : [`${name}=${escapeProperty(String(value))}`],
  );
  return `::${command} ${known.join(',')}::${escapeData(message)}`;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/**
 * Text for a job's log that GitHub takes for no command, whoever wrote it: one begins with `::`, after spaces too, or has `##[`
 * anywhere. `inert` writes a character so that it means the same where the text is read.
 */
export function withoutCommands(
  text: string,
  inert = (character: string): string => `\\u{${character.charCodeAt(0).toString(16)}}`,
): string {
  return text
    .replaceAll(/^(\s*):(?=:)/gm, (_, before: string) => before + inert(':'))
    .replaceAll('##[', `#${inert('#')}[`);
}
