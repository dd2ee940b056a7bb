import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { causeView } from '../../report/views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { html } from '../viewer/elements.ts';
import { renderTranscriptLines } from '../viewer/transcript.ts';
import type { ChoicesPanel } from './choices.ts';

export const BEFORE_FAILURE =
  'This run failed in your last grading. Press → to take its last step, or ← to undo and try a different step.';
export const GREETING =
  'You control the network, the timers and the crashes. Click the next step, or press its key. Press ← to undo, + to autoplay some random steps, or . to list more faults.';

/** The text panel for the latest step's transcript, notices and warnings. */
export class StatusPanel {
  readonly element = html('div', {
    'class': 'told',
    'aria-live': 'polite',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'Last step',
  });

  show(lines: readonly string[]): void {
    this.element.replaceChildren(...renderTranscriptLines(lines));
    this.element.scrollTop = 0;
  }

  /** Scrolls to the end, because a step such as a completed write adds its lines to those of the previous step. */
  showStep(lines: readonly string[]): void {
    this.show(lines);
    this.element.scrollTop = this.element.scrollHeight;
  }

  warn(message: string): void {
    this.element.replaceChildren(html('p', { class: 'wrong' }, message));
  }

  showNotice(notice: HTMLElement): void {
    this.element.replaceChildren(notice);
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
      return this.show(['The reference behaves differently here. Your code may still be correct.']);
    this.show([
      `${causeView(difference).place}: ${escapeText(did)}.`,
      `The reference: ${escapeText(should)}.`,
      'This may not be a bug, because correct solutions can differ.',
    ]);
  }

  /**
   * Warns that the last of these steps has timed out. It may still finish, for example if it is paused in a debugger.
   */
  showTimeout(stuck: Schedule, choices: ChoicesPanel): void {
    const choice = stuck.at(-1)?.choice;
    if (!choice || choice.do === 'start') {
      const when = choice ? `${choice.node}’s code hangs at startup` : 'Your file hangs while loading';
      return this.warn(`${when}. Is there an infinite loop?`);
    }
    const { node, label } = choices.optionFor(choice) ?? { node: 'A server', label: `step ${stuck.length}` };
    this.warn(`${node}’s code hangs in this step: ${label}. Is there an infinite loop? ← undoes the step.`);
  }
}
