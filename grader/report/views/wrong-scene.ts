import type { Scene } from '../../harness/telling/story.ts';
import type { Cause } from '../../results/model.ts';

/**
 * The event at which the call at fault was made. It was found in a run in which the reference answers some calls, so numbers in a message may
 * differ. Undefined where several events would fit: better no mark than a wrong one.
 */
export function wrongScene(
  story: readonly Scene[],
  { node, event, eventKey, deviations = [] }: Cause,
): Scene | undefined {
  if (event === undefined) return undefined;
  const here = story.filter((scene) => scene.number !== undefined && scene.nodes[0] === node);
  const same = here.filter(({ text }) => text === event);
  const alike = same.length > 0 ? same : here.filter((scene) => eventKey !== undefined && scene.eventKey === eventKey);
  if (alike.length < 2) return alike[0];
  const fitting = alike.filter((scene) =>
    deviations.every(
      ({ field, changed }) =>
        field === undefined || changed === undefined || (scene.changed ?? []).includes(field) === changed,
    ),
  );
  return fitting.length === 1 ? fitting[0] : undefined;
}
