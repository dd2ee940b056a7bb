import type { CardTask, CardTest, ReportCard } from './report-card.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

/**
 * JUnit's XML, as Jenkins and GitLab read it. A `failure` is the learner's, an `error` is ours.
 * Nobody measures single tests, so only the whole has a time.
 */
export function junit({ withheld, tasks, tests }: ReportCard, seconds: number | undefined): string {
  // A fault of no test in particular must be seen too.
  const fault = withheld !== null && tests.every(({ outcome }) => outcome !== 'unjudged') ? [faultOf(withheld)] : [];
  const { errors, ...counts } = countsOf(tests);
  const totals = { ...counts, tests: counts.tests + fault.length, errors: errors + fault.length, time: seconds };
  return `<?xml version="1.0" encoding="UTF-8"?>\n${element('testsuites', totals, onLines([...tasks.map(suiteOf), ...fault]))}\n`;
}

function suiteOf({ id, title, tests }: CardTask): string {
  const sum = (of: 'points' | 'maxPoints'): number => tests.reduce((total, test) => total + test[of], 0);
  const points = element('properties', {}, [
    element('property', { name: 'points', value: sum('points') }),
    element('property', { name: 'max-points', value: sum('maxPoints') }),
  ]);
  return element('testsuite', { name: `${id} ${title}`, ...countsOf(tests) }, onLines([points, ...tests.map(caseOf)]));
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

function faultOf(message: string): string {
  const error = element('error', { message }, [escapeXml(message)]);
  return element('testsuite', { name: 'The grading', tests: 1, failures: 0, errors: 1 }, [
    element('testcase', { classname: 'grading', name: 'comes to its end' }, [error]),
  ]);
}

function onLines(elements: readonly string[]): readonly string[] {
  return elements.map((one) => `\n${one}`);
}

function element(name: string, attributes: Attributes, content: readonly string[] = []): string {
  const known = Object.entries(attributes).filter(([, value]) => value !== undefined);
  // A line feed as it is would be read as a space there.
  const head = [
    name,
    ...known.map(([key, value]) => `${key}="${escapeXml(String(value)).replaceAll('\n', '&#10;')}"`),
  ].join(' ');
  return content.length === 0 ? `<${head}/>` : `<${head}>${content.join('')}</${name}>`;
}

/** What XML can't hold at all has been taken out by `escapeText`. */
function escapeXml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
