import type { AddCommand } from '../session.ts';

/** The edition for learners has neither the site's sources nor its packages. */
export const addSite: AddCommand = (yargs) => yargs;
