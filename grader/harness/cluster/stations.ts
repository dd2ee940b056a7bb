import type { NodeId } from '../node/node.ts';

/** A server that is up, as it stands. */
export interface Standing<State, Disk = State> {
  readonly id: NodeId;
  readonly state: State;
  readonly disk: Disk;
}

/** How far something has come, station by station: the first that few have passed is where to look. */
export function stationsOf<Server extends Pick<Standing<unknown>, 'id'>>(
  what: string,
  servers: readonly Server[],
  stations: Readonly<Record<string, (server: Server) => boolean>>,
): string {
  const passed = Object.entries(stations).map(
    ([station, has]) =>
      `${station} ${
        servers
          .filter(has)
          .map(({ id }) => id)
          .join(', ') || 'nobody'
      }`,
  );
  return [what, ...passed].join('; ');
}
