import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { HostCommand } from '../../../grading/isolate/sandbox.ts';
import type { Limits } from '../../../grading/runner/limits.ts';
import type { CommandContext } from '../command-context.ts';
import type { Inbox } from './inbox.ts';
import type { FileWatchRequest } from './watch-file.ts';

/** An event for the main loop of watch mode. */
export type WatchEvent =
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'resized' }
  | { readonly kind: 'saved' }
  /** A dependency is the manifest, the contract, a suite or an earlier task's file. */
  | { readonly kind: 'dependency-changed' }
  /** The learner saved the file of another task. */
  | { readonly kind: 'other-saved'; readonly task: string }
  /** The process received a shutdown signal. */
  | { readonly kind: 'signal' };

export interface WatchOptions {
  readonly options: SuiteOptions;
  /** Poll the file instead of using file system notifications. */
  readonly poll: boolean;
  /** If set, the learner's code runs in a separate process that this command starts. */
  readonly host?: HostCommand;
  readonly limits?: Partial<Limits>;
  /** Replaces `fs.watch` in tests. */
  readonly watch?: FileWatchRequest['watch'];
}

/** The state of `grade watch` that persists when it switches tasks. */
export interface WatchContext {
  readonly context: CommandContext;
  readonly watchOptions: WatchOptions;
  readonly inbox: Inbox<WatchEvent>;
  /** Whether the terminal is interactive, so that keyboard shortcuts work. */
  readonly hasKeys: boolean;
}

export const CTRL_C = '\u0003';
/** Keys that abort a run in progress. Other keys are handled after it ends. */
const URGENT_KEYS = ['n', 'r', 'x', 'q', CTRL_C];

export function isUrgent(event: WatchEvent): boolean {
  return event.kind === 'key' ? URGENT_KEYS.includes(event.key) : !['resized', 'other-saved'].includes(event.kind);
}

export function isAnyEvent(_event: WatchEvent): _event is WatchEvent {
  return true;
}
