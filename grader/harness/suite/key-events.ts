// Deprecated import path, kept for third-party protocols.
// oxlint-disable-next-line typescript/no-deprecated
export { selectEventfulSteps } from '../localize/events/key-events.ts';
