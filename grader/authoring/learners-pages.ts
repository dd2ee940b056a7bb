import { readFile } from 'node:fs/promises';

export interface Points {
  /** With the tests that are handed out. */
  readonly points: number;
  /** With all tests of the workbook. */
  readonly allPoints: number;
}

/** A page as learners get it: without what is only for whoever has the sources; the README also with a section about their edition. */
export async function pageFor(root: string, points: Points, solutions: boolean): Promise<(text: string) => string> {
  const { default: handlebars } = await import('handlebars');
  const template = await readFile(`${root}/templates/hand-out/edition.md.hbs`, 'utf8');
  const edition = handlebars.compile(template, { noEscape: true, strict: true })({
    ...points,
    isPart: points.points < points.allPoints,
  });
  return (text) =>
    text
      .replace(/^<!-- with sources -->\n[^]*?^<!-- end -->\n\n?/gm, '')
      .replace('<!-- edition -->\n', edition)
      .replace(/^### grade solution\n[^]*?(?=^#)/m, (section) => (solutions ? section : ''));
}

/** A task's statement with the points that can be had. */
export function statementFor({ points, allPoints }: Points): (text: string) => string {
  const here =
    points === allPoints
      ? `${points} of ${points}`
      : `${points} of ${points} here, and ${allPoints} of ${allPoints} with all tests of your course`;
  return (text) => text.replace(`gives ${allPoints} of ${allPoints}`, `gives ${here}`);
}

/** What is read and changed here of package.json. */
interface Manifest {
  readonly scripts: Readonly<Record<'grade' | 'test' | 'types', string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

/** Of the tools, learners have the compiler: the tests and the rules of lint of the grader itself are not handed out. */
export function manifestForLearners(text: string): Manifest {
  const manifest = JSON.parse(text) as Manifest;
  const tools = Object.entries(manifest.devDependencies).filter(
    ([name]) => name === 'typescript' || name.startsWith('@types/'),
  );
  return {
    ...manifest,
    scripts: { grade: manifest.scripts.grade, test: 'tsc', types: 'tsc' },
    devDependencies: Object.fromEntries(tools),
  };
}
