import type { CallPath } from '../../harness/localize/path/call-path.ts';
import type { PathRequest } from '../../play/play-code.ts';
import type { EngineThread } from './engine-thread.ts';

/** Replays a run in an engine to record one event. A later request, or a hang, ends it without a result. */
export async function requestPath(engine: EngineThread, path: PathRequest): Promise<CallPath | undefined> {
  engine.abortIfBusy();
  const response = await engine.send({ path }, () => engine.abort());
  return 'result' in response ? (response.result as CallPath | undefined) : undefined;
}
