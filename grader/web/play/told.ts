import type { Schedule } from '../../harness/cluster/schedule.ts';
import type { Cause } from '../../harness/suite/outcome.ts';
import { causeView } from '../../report/views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { shortId } from '../../workbook/task-id.ts';
import { html } from '../viewer/elements.ts';
import { toldLines } from '../viewer/told.ts';
import type { Choices } from './choices.ts';

export const BEFORE_FAILURE =
  'This run failed in your last grading. Its last step comes next: → takes it. Or go back with ←, and choose another way.';
export const GREETING =
  'All are up. You are the network, the clocks and the power supply: click what happens next, or press its key. ← takes a step back, + lets it run for a while, and . shows what else can go wrong.';

/** Says in words what has happened last, or what there is to know. */
export class Told {
  readonly element = html('div', {
    'class': 'told',
    'aria-live': 'polite',
    'tabindex': 0,
    'role': 'region',
    'aria-label': 'What happened last',
  });

  tell(lines: readonly string[]): void {
    this.element.replaceChildren(...toldLines(lines));
  }

  warn(sentence: string): void {
    this.element.replaceChildren(html('p', { class: 'wrong' }, sentence));
  }

  saved(task: string): void {
    const command = `npx grade replay ${shortId(task)} --schedule run.json`;
    this.element.replaceChildren(
      html('p', {}, ['Saved as run.json. To tell it in the terminal: ', html('code', {}, command)]),
    );
  }

  /** What the reference does otherwise in the last step; null where it does the same, and undefined where that can't be told. */
  beside(other: Cause | null | undefined): void {
    if (other === undefined) return this.warn('What the reference would do here can’t be told.');
    if (other === null) return this.tell(['The reference would do the same here.']);
    const { did, should } = other;
    if (did === undefined || should === undefined)
      return this.tell(['The reference goes another way here, as correct programs may.']);
    this.tell([
      `${causeView(other).place}: ${escapeText(did)}.`,
      `The reference: ${escapeText(should)}.`,
      'That needn’t be a mistake: correct programs differ.',
    ]);
  }

  /** Code hasn't come back for a while from the last of these steps. It still may, as when somebody has stopped it in a debugger. */
  silence(stuck: Schedule, choices: Choices): void {
    const choice = stuck.at(-1)?.choice;
    if (!choice || choice.do === 'start') {
      const when = choice
        ? `${choice.node}’s code doesn’t come back from its start`
        : 'Your file doesn’t come back from being loaded';
      return this.warn(`${when}. Is there a loop without an end?`);
    }
    const { node, label } = choices.optionFor(choice) ?? { node: 'A server', label: `step ${stuck.length}` };
    this.warn(
      `${node}’s code doesn’t come back from this step: ${label}. Is there a loop without an end? ← takes the step back.`,
    );
  }
}
