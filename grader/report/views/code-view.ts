import { basename } from 'node:path';
import { ValueNames } from '../../harness/diagram/value-names.ts';
import type { CodeFrame, Failure } from '../../harness/suite/outcome.ts';
import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { formatSourceLocation } from './failure-view.ts';
import { frameView, type FrameView } from './frame-view.ts';
import { pathView, type PathContext, type PathView } from './path-view.ts';

/** The learner's code in a failure. */
export interface CodeView {
  readonly file: string;
  /** The chain of lines that led to the failure, in one part for each call or event. */
  readonly excerpt: readonly PathView[];
  /** The whole paths of the example's calls or the story's events. */
  readonly paths: readonly PathView[];
  /** Suspect lines that the excerpt lacks. It has no rows if only a function or an error's position is known. */
  readonly frame: FrameView | null;
  /** The index of the most likely line among the frame's marked rows. */
  readonly bestMark: number;
}

export function codeView(result: Pick<TaskResult, 'file' | 'cause'>, failure: Failure, root: string): CodeView {
  const { path, frame, location } = failure;
  const marks = frame?.marks ?? [];
  const context = {
    ...pathContextOf(failure),
    markedLines: frame ? marks.map(({ line }) => line) : (result.cause?.lines ?? []),
  };
  const chain = path?.excerpt ?? [];
  const digits = Math.max(2, ...chain.flatMap(({ lines }) => lines.map(({ line }) => String(line).length)));
  const excerpt = chain.map((call) => pathView(call, { ...context, isChain: true, digits }));
  const isElsewhere = location !== undefined && basename(location.file) !== basename(result.file);
  const suffices =
    excerpt.length > 0 && !isElsewhere && (!frame || excerpt.some(({ rows }) => rows.some(({ isMarked }) => isMarked)));
  return {
    file: escapeText(result.file),
    excerpt,
    paths: (path?.calls ?? []).map((call) => pathView(call, context)),
    frame: suffices
      ? null
      : frame
        ? frameView(inContext(frame, failure), failure, result.file)
        : locationOnly(result, failure, root),
    bestMark: marks.filter(({ line }) => line < (marks[0]?.line ?? 0)).length,
  };
}

export function pathContextOf({
  valueNames,
  example = [],
}: Failure): Required<Pick<PathContext, 'rename' | 'hasNumberedCalls'>> {
  return {
    rename: new ValueNames([], valueNames).rename,
    hasNumberedCalls: example.some(({ call }) => call !== undefined),
  };
}

/** Uses the story's names for values, and removes the call numbers that the reader can't look up. */
function inContext(frame: CodeFrame, failure: Failure): CodeFrame {
  const { rename, hasNumberedCalls } = pathContextOf(failure);
  const isNumbered = hasNumberedCalls || failure.events !== undefined;
  const marks = frame.marks.map(({ at, ...mark }) => ({
    ...mark,
    ...(isNumbered && at !== undefined && { at }),
    notes: mark.notes.map(rename),
  }));
  return { ...frame, marks };
}

function locationOnly(
  { file, cause }: Pick<TaskResult, 'file' | 'cause'>,
  { location }: Failure,
  root: string,
): FrameView | null {
  if (cause?.lines)
    return { location: escapeText(`${file}:${cause.lines[0]}`), line: cause.lines[0] ?? null, rows: [] };
  if (location) {
    // A capstone's error may be in an earlier solution.
    const line = basename(location.file) === basename(file) ? location.line : null;
    return { location: formatSourceLocation(location, root), line, rows: [] };
  }
  if (!cause) return null;
  const line = cause.line === undefined ? '' : `:${cause.line}`;
  return {
    location: escapeText(`${file}${line}, in ${cause.function} or its helpers`),
    line: cause.line ?? null,
    rows: [],
  };
}
