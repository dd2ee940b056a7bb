import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { causeView } from '../../report/views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { shortId } from '../../workbook/task-id.ts';
import { html } from '../viewer/elements.ts';
import { renderTranscriptLines } from '../viewer/transcript.ts';
import type { ChoicesPanel } from './choices.ts';

export const BEFORE_FAILURE =
  'This run failed in your last grading. Its last step comes next: → takes it. Or go back with ←, and choose another way.';
export const GREETING =
  'All are up. You are the network, the clocks and the power supply: click what happens next, or press its key. ← takes a step back, + lets it run for a while, and . shows what else can go wrong.';

/** The text panel for the latest step's transcript, notices and warnings. */
export class StatusPanel {
  readonly element = html('div', {
    'class': 'told',
    'aria-live': 'polite',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'What happened last',
  });

  show(lines: readonly string[]): void {
    this.element.replaceChildren(...renderTranscriptLines(lines));
  }

  warn(message: string): void {
    this.element.replaceChildren(html('p', { class: 'wrong' }, message));
  }

  showSaved(task: string): void {
    const command = `npx grade replay ${shortId(task)} --schedule run.json`;
    this.element.replaceChildren(
      html('p', {}, ['Saved as run.json. To tell it in the terminal: ', html('code', {}, command)]),
    );
  }

  /**
   * Shows how the reference solution differs from the learner's code in the last step. `difference` is null if it
   * doesn't, and undefined if unknown.
   */
  showComparison(difference: Cause | null | undefined): void {
    if (difference === undefined) return this.warn('The reference can’t be compared at this step.');
    if (difference === null) return this.show(['The reference would do the same here.']);
    const { did, should } = difference;
    if (did === undefined || should === undefined)
      return this.show(['The reference goes another way here, as correct programs may.']);
    this.show([
      `${causeView(difference).place}: ${escapeText(did)}.`,
      `The reference: ${escapeText(should)}.`,
      'That needn’t be a mistake: correct programs differ.',
    ]);
  }

  /**
   * Warns that the last of these steps has timed out. It may still finish, for example if it is paused in a debugger.
   */
  showTimeout(stuck: Schedule, choices: ChoicesPanel): void {
    const choice = stuck.at(-1)?.choice;
    if (!choice || choice.do === 'start') {
      const when = choice ? `${choice.node}’s code hangs at startup` : 'Your file hangs while loading';
      return this.warn(`${when}. Is there a loop without an end?`);
    }
    const { node, label } = choices.optionFor(choice) ?? { node: 'A server', label: `step ${stuck.length}` };
    this.warn(`${node}’s code hangs in this step: ${label}. Is there an infinite loop? ← undoes the step.`);
  }
}
