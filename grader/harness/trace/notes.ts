/** The only note that the simulator adds itself. It is hashed with the trace. */
export const CLIENTS_STOP_NOTE = 'the clients stop: no more requests are made';

/** Labels a scenario's note as a plan, because faulty code may do something else than the note says. */
export function describeNote(text: string): string {
  return text === CLIENTS_STOP_NOTE ? text : `plan: ${text}`;
}
