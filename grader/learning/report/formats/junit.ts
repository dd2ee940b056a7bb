import { totalOf, type CardTask, type CardTest, type ReportCard } from './report-card.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

/**
 * Formats the results as JUnit XML for Jenkins and GitLab. A `failure` is caused by the submission and an `error` by
 * the grader. Only the total time is measured.
 */
export function junit({ noGradeReason, tasks, tests }: ReportCard, seconds: number | undefined): string {
  // If there is no grade and no test reports the reason, add a synthetic suite that does.
  const errorSuites =
    noGradeReason !== null && tests.every(({ outcome }) => outcome !== 'unjudged')
      ? [graderErrorSuite(noGradeReason)]
      : [];
  const { errors, ...counts } = countsOf(tests);
  const totals = {
    ...counts,
    tests: counts.tests + errorSuites.length,
    errors: errors + errorSuites.length,
    time: seconds,
  };
  return `<?xml version="1.0" encoding="UTF-8"?>\n${element('testsuites', totals, onSeparateLines([...tasks.map(suiteOf), ...errorSuites]))}\n`;
}

function suiteOf({ id, title, tests }: CardTask): string {
  const total = totalOf(tests);
  const points = element('properties', {}, [
    element('property', { name: 'points', value: total.points }),
    element('property', { name: 'max-points', value: total.maxPoints }),
  ]);
  return element(
    'testsuite',
    { name: `${id} ${title}`, ...countsOf(tests) },
    onSeparateLines([points, ...tests.map(caseOf)]),
  );
}

function countsOf(tests: readonly CardTest[]) {
  const count = (wanted: CardTest['outcome']): number => tests.filter(({ outcome }) => outcome === wanted).length;
  return { tests: tests.length, failures: count('failed'), errors: count('unjudged') };
}

function caseOf({ task, suite, name, outcome, headline, message, output }: CardTest): string {
  return element('testcase', { classname: `${task}.${suite}`, name }, [
    ...(outcome === 'passed'
      ? []
      : [element(outcome === 'failed' ? 'failure' : 'error', { message: headline }, [escapeXml(message)])]),
    ...(output === '' ? [] : [element('system-out', {}, [escapeXml(output)])]),
  ]);
}

function graderErrorSuite(message: string): string {
  const error = element('error', { message }, [escapeXml(message)]);
  return element('testsuite', { name: 'The grading', tests: 1, failures: 0, errors: 1 }, [
    element('testcase', { classname: 'grading', name: 'completes' }, [error]),
  ]);
}

function onSeparateLines(elements: readonly string[]): readonly string[] {
  return elements.map((one) => `\n${one}`);
}

function element(name: string, attributes: Attributes, content: readonly string[] = []): string {
  const defined = Object.entries(attributes).filter(([, value]) => value !== undefined);
  // XML parsers normalize a literal line feed in an attribute to a space.
  const head = [
    name,
    ...defined.map(([key, value]) => `${key}="${escapeXml(String(value)).replaceAll('\n', '&#10;')}"`),
  ].join(' ');
  return content.length === 0 ? `<${head}/>` : `<${head}>${content.join('')}</${name}>`;
}

/** Assumes that `escapeText` has already replaced the characters that XML forbids. */
function escapeXml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
