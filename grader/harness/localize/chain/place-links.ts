import { splitCall, variableOf } from '../path/statements.ts';
import type { Step } from './execution-graph.ts';
import { passesOn, type Link } from './link.ts';

/**
 * Decides where each link is shown. A line shows only its execution that is nearest to the fact, so another change
 * by the same helper moves to the helper's call. A link without a place is dropped with all that only it depends on,
 * because a reader would take those for values of the execution that is shown.
 */
export function placeLinks(cheapestFirst: readonly Link[]): ReadonlyMap<Link, Link> {
  const nearest = new Map<number, Step>();
  const placed = new Map<Link, Link>();
  const hasFreeLine = ({ step }: Link): boolean => {
    const other = nearest.get(step.statement.line) ?? step;
    return other === step || (other.root === step.root && other.statement !== step.statement);
  };
  for (const link of cheapestFirst) {
    if (link.parent && !placed.has(link.parent)) continue;
    const needsLine = link.step.statement.kind !== 'entry' && !passesOn(link);
    const place = needsLine ? placesOf(link).find(hasFreeLine) : link;
    if (!place) continue;
    if (needsLine && !nearest.has(place.step.statement.line)) nearest.set(place.step.statement.line, place.step);
    placed.set(link, place);
  }
  return placed;
}

function placesOf(link: Link): readonly Link[] {
  const { step, note, cost, isFromEarlierEvent = false, isWait = false } = link;
  let site = step.caller;
  while (site && site.statement.function === step.statement.function) site = site.caller;
  if (!site || link.isLateWrite || note === undefined || site.turn !== step.turn) return [link];
  const atCall = { step: site, note, cost, isFromEarlierEvent, isWait };
  return sendsArgument(step) ? [atCall] : [link, atCall];
}

/** Whether a step only sends a message that was made elsewhere, so that its line says nothing about the message. */
function sendsArgument({ actions, statement: { expression } }: Step): boolean {
  if (!actions.some(({ kind }) => kind === 'send') || expression?.kind !== 'call') return false;
  return splitCall(expression).args.every(variableOf);
}
