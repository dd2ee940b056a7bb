import { siteUrl } from '../assets.ts';
import { createWorkspace } from './create-workspace.ts';
import type { Workspace } from './workspace-types.ts';

export type * from './workspace-types.ts';

let workspace: Workspace | undefined;

/** Opens the learner's work on this site. Never rejects: without storage, the work is kept in memory. */
export function openWorkspace(): Promise<Workspace> {
  return Promise.resolve((workspace ??= createWorkspace(`the-consensus ${siteUrl().pathname}`)));
}
