import { addDivider, type Divider } from '../../viewer/divider.ts';

const DIVIDERS: readonly (Divider & { readonly paneId: string })[] = [
  { name: 'lesson', label: 'Width of the lesson', paneId: 'content', edge: 'right' },
  // The editor has one width beside one column, and another beside two.
  { name: 'code', label: 'Width of the editor', paneId: 'workbench', edge: 'left' },
  { name: 'third-column', label: 'Width of the editor', paneId: 'workbench', edge: 'left' },
  { name: 'requirement', label: 'Height of the requirement', paneId: 'requirement', edge: 'top' },
];

/** Lets the learner resize the panes of a task's page, by pointer or keyboard. The browser remembers the sizes. */
export function addDividers(): void {
  for (const divider of DIVIDERS) addDivider(document.getElementById(divider.paneId) as HTMLElement, divider);
}
