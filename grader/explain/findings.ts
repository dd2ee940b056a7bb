import type { SourceLocation } from '../harness/cluster/code-error.ts';
import type { CallAction } from '../harness/cluster/trial-data.ts';
import type { Json } from '../harness/kernel/json.ts';
import { isRecord } from '../harness/kernel/plain.ts';
import { actionOf, type Action } from '../harness/trace/action-of.ts';
import type { EmittedEffect } from '../harness/trace/events.ts';
import type { RunPicture } from './diagram/picture.ts';
import type { StoredNames } from './diagram/value-names.ts';
import type { CallPath, ChainFacts, PathLine } from './recorder/call-path.ts';
import type { Slip } from './slips/slip.ts';
import type { EventLog } from './transcript/event-log.ts';

/** What the search for the faulty code has found. Any kind of failure may have these fields. */
export interface CodeFindings {
  /** The faulty function, if one was identified. */
  readonly cause?: Cause;
  /** Where the code goes wrong, if that is proven. Reports point nowhere else. */
  readonly place?: Place;
  /** The line that threw or never ended, if `path` lists none. */
  readonly stoppingLine?: PathLine;
  /** The lines that ran, with their values. */
  readonly path?: FailurePath;
  /** Identifies the code of the lesson step's functions and their helpers, apart from prints. */
  readonly stepDigest?: string;
  /** The number of the event during which the code goes wrong. Every report marks this event. */
  readonly faultyEvent?: number;
  /** The lines in the submission's functions that ran in the failure. A function's last line counts if it reached its end. */
  readonly linesRun?: readonly number[];
  /** The first line on which `ctx.reply` had no request to answer. */
  readonly lostReplyLine?: number;
  /** A function that the contract declares synchronous, and whose promise was misused or left waiting in this test. */
  readonly asyncFunction?: string;
}

/** A failed run's events. The other fields are set once the few events that explain it have been selected. */
export interface Story {
  readonly eventLog?: EventLog;
  /** Set once key events have been selected, even if the run had none. */
  readonly hasStory?: true;
  /** The number of the key event that the story is about, such as a request that got no answer. It need not be faulty. */
  readonly decidingEvent?: number;
  /** What a reader must know before the key events: the faulty nodes, and the values that letters stand for. */
  readonly premises?: readonly string[];
  /** The nodes at the end of the run. */
  readonly picture?: RunPicture;
  /** The names that sentences and pictures use for digests and long values. */
  readonly valueNames?: StoredNames;
}

/** The fields of a failure that a rerun of the instrumented submission adds or refines. */
export interface LineFindings extends CodeFindings, Story {
  /** The call of `ctx` whose error ended the run, if the stack trace has no line of the submission. */
  readonly location?: SourceLocation;
}

/** What the submission did in a failure. All values are text for display. */
export interface FailurePath {
  /**
   * The listings: one pass through the place's function, and through up to two of its helpers. An example without a
   * place lists the call whose check failed, and a run without one lists nothing.
   */
  readonly excerpt: readonly CallPath[];
  /** The slip that explains the failure, if there is one. The listing has its line. */
  readonly slip?: Slip;
  /** The whole paths of an example's last calls, or of a story's events. */
  readonly calls: readonly CallPath[];
  /** The whole paths of some other calls or events, from which those have their values. */
  readonly origins?: readonly CallPath[];
  /** The whole path that `grade replay --event` asked for. */
  readonly requested?: CallPath;
  /** The exported functions that were never called. */
  readonly uncalled: readonly string[];
  /** The names of the fields that the executed statements mention or change. */
  readonly usedFields: readonly string[];
  /** Absent if the wrong fact was not followed, as for hidden state. */
  readonly chain?: ChainFacts;
}

/** Where the submission goes wrong, and how that is known. */
export interface Place {
  /** How much is proven: a line, a call, or only that some call of a function goes wrong. */
  readonly kind: 'line' | 'call' | 'function';
  readonly proof: LineProof | CallProof;
  /** The exported function, or for a line the one whose call ran it. Absent if only the line is known. */
  readonly function?: string;
  /** For a `line`. */
  readonly line?: number;
  /** The call's node in a run, and the number of its event or of the example's call. A `function` has its listed call's. */
  readonly node?: string;
  readonly number?: number;
  /** Set if the call reads data that earlier calls left in the learner's own shape, so the fault may lie in one of those. */
  readonly readsEarlierData?: true;
}

/** Only a `slip` proves its line faulty. With the others, the failure shows there. */
type LineProof = 'throw' | 'endless-loop' | 'timeout' | 'slip' | 'type-error';

/** `trial`: see `Cause`. `only-call`: no other code ran. `hidden-state`: no other function changes data outside the state. */
type CallProof = 'trial' | 'only-call' | 'hidden-state';

/** An action of the faulty call, or a change made by other handlers while it waited. */
export interface ReportedAction {
  readonly kind?: CallAction['kind'];
  /** The state field that changed. */
  readonly field?: string;
  readonly did: string;
  /** The 1-based line in the learner's file. */
  readonly line?: number;
}

/** A faulty function, with its behaviour (`did`) and the reference's (`should`). */
export interface Cause {
  readonly function: string;
  /** The function, or its group that shares private data, fails even when all other functions are the reference's. */
  readonly isAlone?: true;
  /** Set if the function belongs to a group that shares private data. */
  readonly isGrouped?: true;
  /** The call depends on private data that another function writes, so either may be at fault. */
  readonly isDoubtful?: true;
  /** The call that the trial replaced: the number of its event or of the row's call, and which of the function's calls it is there, from 1. */
  readonly call?: { readonly number: number; readonly nth: number };
  /** The node and event at which the behaviour differed. Absent if only implementation-defined data differs. */
  readonly node?: string;
  readonly event?: string;
  /** The event's number in the run. It may follow the call. */
  readonly eventNumber?: number;
  /** In a table row, the call's number. */
  readonly callNumber?: number;
  readonly did?: string;
  readonly should?: string;
  /** An action that the call omitted and that the failing case needs, as a verb phrase: "restart the election timer". */
  readonly missing?: string;
  /** `event` as data: its key from `eventKeyOf`, and the reply if the function was handling one. */
  readonly eventKey?: string;
  readonly reply?: Json;
  /** `did` and `should` as data, in the same order. Only the first few are stored. */
  readonly deviations?: readonly Deviation[];
  /** Set if the trial let the call skip its wait for a write, instead of replacing it. */
  readonly isWait?: true;
  /** `did` and `should` in parts, so that a hint can choose among them. */
  readonly contrasts?: readonly Contrast[];
  /** The differing fields of the state or result, plus `disk` for writes. */
  readonly fields?: readonly string[];
  /** The call's actions, if their order may be the bug. */
  readonly order?: readonly ReportedAction[];
}

/** What the submission and the reference did about one result or field, or about their effects. */
export interface Contrast {
  readonly about: 'result' | 'state' | 'effect';
  /** As in `Cause`. */
  readonly fields: readonly string[];
  readonly did: string;
  readonly should: string;
}

/** One way in which a call differs from the same call of the reference. Large values are omitted. */
export interface Deviation {
  readonly kind: 'result' | 'state' | 'extra-effect' | 'missing-effect' | 'effect-order';
  /** For `state`: the field, and whether the submission and the reference changed it. */
  readonly field?: string;
  readonly changed?: boolean;
  readonly shouldChange?: boolean;
  /** The submission's value of the field, or the extra or missing effect. */
  readonly value?: Json;
  /** For a changed field or a missing effect: what the reference does, such as `set votedFor to S1`. */
  readonly action?: string;
  /** For a message or reply to a node: `action` without the node. */
  readonly withoutRecipient?: string;
}

const EFFECT_KINDS: readonly unknown[] = ['send', 'reply', 'answer', 'apply', 'decide', 'persist', 'timer'];

/** Identifies a deviation's extra or missing effect. Returns undefined if the deviation has stored none. */
export function actionOfDeviation({ value }: Deviation): Action | undefined {
  if (!isRecord(value) || !EFFECT_KINDS.includes(value['kind'])) return undefined;
  return value['kind'] === 'timer' ? { kind: 'timer', with: {} } : actionOf(value as unknown as EmittedEffect);
}
