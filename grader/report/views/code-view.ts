import { basename } from 'node:path';
import { ValueNames } from '../../harness/diagram/value-names.ts';
import type { CallPath } from '../../harness/localize/path/call-path.ts';
import { spansLine } from '../../harness/localize/path/statements.ts';
import type { Failure, Place } from '../../harness/suite/outcome.ts';
import type { TaskResult } from '../../results/model.ts';
import { otherCandidateOf } from '../../results/place.ts';
import { escapeText } from '../../support/escape.ts';
import { formatSourceLocation } from './failure-view.ts';
import { foldPath, pathView, type PathContext, type PathView } from './path-view.ts';

/** The learner's code in a failure. */
export interface CodeView {
  readonly file: string;
  /** Says how little is proven, if that is less than a call. Otherwise it is empty. */
  readonly caption: string;
  /** The listing of the place's call, or else the chain in one part for each call or event. */
  readonly excerpt: readonly PathView[];
  /** The whole paths of the example's calls or the story's events. */
  readonly paths: readonly PathView[];
  /** A position that the excerpt lacks. `line` is null in another file. */
  readonly location: { readonly text: string; readonly line: number | null } | null;
}

const LISTED_LINES_MAX = 14;

/** A planned failure lists its call too, but doesn't say that it goes wrong there. */
export function codeView(
  result: Pick<TaskResult, 'file' | 'cause' | 'isPlannedFailure'>,
  failure: Failure,
  root: string,
): CodeView {
  const { path } = failure;
  const place = result.isPlannedFailure ? undefined : failure.place;
  const context = { ...pathContextOf(failure), markedLine: place?.line };
  const calls = withStoppingLine(path?.excerpt ?? [], failure);
  const other = otherCandidateOf(failure);
  const digits = Math.max(2, ...calls.flatMap(({ lines }) => lines.map(({ line }) => String(line).length)));
  const excerpt = calls.map((call) => {
    const hasLine = place?.line === undefined || call.lines.some((one) => spansLine(one, place.line));
    const isClaimed =
      place !== undefined && place.kind !== 'function' && !other && call.firstLine !== undefined && hasLine;
    return foldPath(pathView(call, { ...context, digits, role: isClaimed ? 'place' : 'excerpt' }), LISTED_LINES_MAX);
  });
  return {
    file: escapeText(result.file),
    caption: result.isPlannedFailure || !path?.chain ? '' : escapeText(captionOf(place, other)),
    excerpt,
    paths: (path?.calls ?? []).map((call) => pathView(call, context)),
    location: locationOf(result, place, failure, excerpt, root),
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

/** A failure that can't be rerun, such as a timeout, has only its line. An earlier release's other marks are unproven. */
function withStoppingLine(excerpt: readonly CallPath[], { frame, location }: Failure): readonly CallPath[] {
  const mark = frame?.marks.find(({ line }) => line === location?.line);
  const text = frame?.source.find(({ line }) => line === mark?.line)?.text.trim();
  if (!mark || !text || excerpt.some(({ lines }) => lines.some((one) => spansLine(one, mark.line)))) return excerpt;
  const { line, notes } = mark;
  return [...excerpt, { functions: [], lines: [{ line, lastLine: line, text, depth: 0, notes }] }];
}

function captionOf(place: Place | undefined, other: string | undefined): string {
  if (!place) return 'No trial shows where it goes wrong. These lines led to the failure:';
  if (other !== undefined) return `It goes wrong in ${place.function}, or in ${other}, whose data it reads.`;
  return place.kind === 'function' ? `It goes wrong in ${place.function}, but no trial shows in which call.` : '';
}

function locationOf(
  { file, cause }: Pick<TaskResult, 'file' | 'cause'>,
  place: Place | undefined,
  { location }: Failure,
  excerpt: readonly PathView[],
  root: string,
): CodeView['location'] {
  // A capstone's error may be in an earlier solution.
  if (location && basename(location.file) !== basename(file))
    return { text: formatSourceLocation(location, root), line: null };
  if (place?.line !== undefined && !excerpt.some(({ rows }) => rows.some(({ isMarked }) => isMarked)))
    return { text: escapeText(`${file}:${place.line}`), line: place.line };
  if (excerpt.length > 0) return null;
  if (location) return { text: formatSourceLocation(location, root), line: location.line };
  const line = cause?.line ?? null;
  const text = `${file}${line === null ? '' : `:${line}`}, in ${place?.function} or its helpers`;
  return place ? { text: escapeText(text), line } : null;
}
