import type { NodeId } from '../node/node.ts';

/** The current state and disk contents of a running server. */
export interface ServerSnapshot<State, Disk = State> {
  readonly id: NodeId;
  readonly state: State;
  readonly disk: Disk;
}

/**
 * Describes the progress of `subject` by listing the servers that have reached each stage, which shows where it is
 * stuck.
 */
export function describeStages<Server extends Pick<ServerSnapshot<unknown>, 'id'>>(
  subject: string,
  servers: readonly Server[],
  stages: Readonly<Record<string, (server: Server) => boolean>>,
): string {
  const passed = Object.entries(stages).map(
    ([stage, hasReached]) =>
      `${stage} ${
        servers
          .filter(hasReached)
          .map(({ id }) => id)
          .join(', ') || 'nobody'
      }`,
  );
  return [subject, ...passed].join('; ');
}
