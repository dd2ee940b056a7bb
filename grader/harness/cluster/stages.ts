import type { NodeId } from '../node/node.ts';

/** The current state and disk contents of a running server. */
export interface ServerSnapshot<State, Disk = State> {
  readonly id: NodeId;
  readonly state: State;
  readonly disk: Disk;
}

/**
 * Describes where a request is stuck, by listing the servers that have reached each stage of its processing. `stages`
 * maps a label to its test. With the labels `stored on` and `applied on`, the result might be
 * `entry 3; stored on S1, S2; applied on no server`.
 */
export function describeStages<Server extends Pick<ServerSnapshot<unknown>, 'id'>>(
  subject: string,
  servers: readonly Server[],
  stages: Readonly<Record<string, (server: Server) => boolean>>,
): string {
  const clauses = Object.entries(stages).map(([label, hasReached]) => {
    const ids = servers.filter(hasReached).map(({ id }) => id);
    return `${label} ${ids.join(', ') || 'no server'}`;
  });
  return [subject, ...clauses].join('; ');
}
