import type { Milliseconds, NodeId } from '../../harness/node/node.ts';

/** Summarizes the faulty call and the nearest lines that the wrong fact depends on, for the diagnosis. */
export interface ChainFacts {
  /** The functions that hold its lines, and those that called them. */
  readonly functions: readonly string[];
  /** The parts of the state that its lines changed, such as `matchIndex.S2`. */
  readonly changed: readonly string[];
  /** The top-level fields that other code changed while one of its calls waited, at or before a line of the chain. */
  readonly changedDuringWait: readonly string[];
}

/** The lines that ran for one call of an example, or for one event of a run. */
export interface CallPath {
  /** The number of the call or event, if it has one. */
  readonly number?: number;
  /** Set if the lines ran when one of the node's writes ended. `number` is then the node's last event before that. */
  readonly write?: { readonly at: Milliseconds };
  /** In a whole path of a run: the first step that it covers, and the last with any lines, as in a `StepRange`. */
  readonly steps?: readonly [first: number, last: number];
  /** Set in a cluster run. */
  readonly node?: NodeId;
  /** The functions that the grader called. Empty if none of the submission ran. */
  readonly functions: readonly string[];
  /** Set for a listing: the line on which its function begins. */
  readonly firstLine?: number;
  /** Set for a listed helper: the function that called it. */
  readonly calledBy?: string;
  /** Set for the listed call, or for the call or event in which it goes wrong. */
  readonly isDeciding?: true;
  /** Set if the code keeps data outside its state, so that the values may differ from those of the failure. */
  readonly isFromAnotherRun?: true;
  /** Set for such code if an earlier call is shown too. */
  readonly isLaterCall?: true;
  /** Set after a listing, for the call that threw or never ended, if that is another one. */
  readonly stops?: true;
  /** Set for a listing of an earlier write, whose value the failure depends on. */
  readonly wrote?: {
    readonly line: number;
    /** The part of the state, such as `own.acks`. */
    readonly name: string;
    /** Set if it ran in an earlier pass of the listed call, with the number of its function's call there, if it had several. */
    readonly pass?: { readonly nth?: number };
  };
  /** Set for a listing if the failure shows elsewhere, or if nothing says where. */
  readonly isAside?: true;
  /** Set in a listing whose function began before this call or event. It has the number of the one that began it. */
  readonly continues?: Pick<CallPath, 'number'>;
  readonly lines: readonly PathLine[];
  /** Set if `lines` leaves some out. */
  readonly isShortened?: true;
  readonly prints?: readonly string[];
}

/** A step of a run in which the submission ran. It is counted as in a `StepRange`. */
export interface ActiveStep {
  readonly event: number;
  readonly step: number;
  /** The functions that the grader called or resumed. */
  readonly functions: readonly string[];
}

/** One execution of a line, or of a statement that continues to `lastLine`. Lines count from 1. */
export interface PathLine {
  readonly line: number;
  readonly lastLine: number;
  /** The source, on one line. */
  readonly text: string;
  /** In a whole path: 0 in the function that the grader called, and one more in each helper. In a listing: the blocks around it. */
  readonly depth: number;
  /** Operands and results, and then what was changed, sent or returned. Each note is one fact. */
  readonly notes: readonly string[];
  /** Where the line's values from the state came from. */
  readonly origins?: readonly ValueOrigin[];
  /** A pitfall of JavaScript that took effect here. */
  readonly remark?: string;
  /** For a line that ran repeatedly: which execution this is, and how many there were. */
  readonly repeat?: readonly [nth: number, of: number];
  /** In a listing, where a loop begins: the iteration that is shown. One beyond `of` is the test that ended the loop. */
  readonly iteration?: { readonly nth: number; readonly of?: number };
  /** The number of the call or event in which the line ran, if an `await` lies between that and the path's own. */
  readonly during?: number;
  /** Set if it ran when a write ended, after that event or else after the path's own. */
  readonly isAfterWrite?: true;
  /** For a line after an `await`: the number of the earlier call or event that began its function. */
  readonly begunIn?: number;
  /** In an excerpt, 0 for the line that bears most directly on the failure. Folding keeps it longest. */
  readonly rank?: number;
  /** Set in a listing if the line leads to a listed helper. */
  readonly callsHelper?: true;
  /** Set in a listing if the line's notes are only context. */
  readonly isContext?: true;
  /** Set in a listing if the line wrote a value on which the failure rests, or reads one of an earlier era. It is never folded. */
  readonly isKept?: true;
}

/** Returns the note that states a value. */
export function valueFact(name: string, value: string | undefined): string {
  return `${name} is ${value}`;
}

export function joinNotes(notes: readonly string[]): string {
  return notes.join('; ');
}

/** A value is `created` together with the object that holds it. */
export type OriginKind = 'start' | 'set' | 'created' | 'removed';

/** The last change of a value from the state. */
export interface ValueOrigin {
  /** The expression that read it, and its value unless that is an object. */
  readonly name: string;
  readonly value?: string;
  /** The expression in the code, such as `state.votedFor`, if `name` is only the path `votedFor`. */
  readonly readAs?: string;
  /** Set if `value` is one of the items of a Set or array. */
  readonly isItem?: true;
  /** With `start`, nothing has changed it since its node started, or restarted in event `number`. */
  readonly kind: OriginKind;
  /** Absent if supplied code made the change. */
  readonly line?: number;
  /** The call or event. A node's first start has no number. */
  readonly number?: number;
  /** Set if it changed when a write ended, after that event. */
  readonly isAfterWrite?: true;
  /** Set if it is from an earlier term, ballot, view or round: their names then and now, such as `term 2`. */
  readonly eras?: readonly [then: string, now: string];
}
