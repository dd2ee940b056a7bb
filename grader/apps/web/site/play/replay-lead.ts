/** Introduces the command that replays a saved run, to a learner who may have only the site. */
export const REPLAY_LEAD = 'If you have installed the workbook, you can replay it in a terminal:';
