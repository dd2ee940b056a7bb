import counterexample from '../../../../../templates/report/counterexample.html.hbs';
import diagnoses from '../../../../../templates/report/diagnoses.html.hbs';
import path from '../../../../../templates/report/path.html.hbs';
import originLink from '../../../../../templates/site/result-origin-link.html.hbs';
import pathLink from '../../../../../templates/site/result-path-link.html.hbs';
import picture from '../../../../../templates/report/picture.html.hbs';
import problem from '../../../../../templates/report/problem.html.hbs';
import run from '../../../../../templates/report/run.html.hbs';
import scorecard from '../../../../../templates/report/scorecard.html.hbs';
import tests from '../../../../../templates/report/tests.html.hbs';
import explanation from '../../../../../templates/site/result-explanation.html.hbs';
import lineLink from '../../../../../templates/site/result-line-link.html.hbs';
import noResult from '../../../../../templates/site/result-none.html.hbs';
import steps from '../../../../../templates/site/result-steps.html.hbs';
import result from '../../../../../templates/site/result.html.hbs';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { drawHistories } from '../../viewer/history.ts';
import { withCodeSpans } from '../code-spans.ts';
import { keepFormulasWhole } from '../layout/keep-formulas-whole.ts';

const TEMPLATES = { result, noResult, explanation };
const PARTIALS = {
  counterexample,
  diagnoses,
  explanation,
  lineLink,
  path,
  originLink,
  pathLink,
  picture,
  problem,
  run,
  scorecard,
  steps,
  tests,
};

/** Replaces an element's content. The templates escape every value, so a learner's text never becomes markup. */
export function render(parent: HTMLElement, template: keyof typeof TEMPLATES, view: object): void {
  parent.innerHTML = TEMPLATES[template](view, { data: { text: TEXT }, partials: PARTIALS });
  drawHistories(parent);
  for (const message of parent.querySelectorAll('.type-error'))
    message.replaceChildren(...withCodeSpans(message.textContent));
  keepFormulasWhole(parent);
}
