import { siteUrl } from '../assets.ts';
import { createWorkspace } from './create-workspace.ts';
import type { Workspace } from './workspace-types.ts';

export type * from './workspace-types.ts';

/** A page doesn't wait longer for the database. If a newer text arrives later, the workspace emits a `source` change. */
const RECOVERY_WAIT_MS = 1500;

let opened: Promise<Workspace> | undefined;

/** Opens the learner's work on this site. Never rejects: without storage, the work is kept in memory. */
export function openWorkspace(): Promise<Workspace> {
  return (opened ??= open());
}

async function open(): Promise<Workspace> {
  const workspace = createWorkspace(`the-consensus ${siteUrl().pathname}`);
  await Promise.race([workspace.recovered, new Promise((resolve) => setTimeout(resolve, RECOVERY_WAIT_MS))]);
  return workspace;
}
