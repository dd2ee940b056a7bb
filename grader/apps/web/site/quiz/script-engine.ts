// Must come first: the engine uses these globals while it loads.
import '../../shims/node-globals.ts';
import { openLive } from '../../../../harness/cluster/live-node.ts';
import type { Parts } from '../../../../harness/protocol/node-factory.ts';
import { nodeFactoryOf } from '../../../../harness/protocol/registry.ts';
import { diagramOfEvents } from '../../../../learning/report/diagram/diagram-of.ts';
import type { RaftScript } from '../../../../learning/study/quiz/raft/model.ts';
import { performScript, SCRIPT_PART } from '../../../../learning/study/quiz/raft/perform-script.ts';
import type { ScriptRecording } from './script-messages.ts';

/** Entry point of the web worker that runs a witness on the reference Raft. It replies with a string if that fails. */
export function start(references: Parts): void {
  const program = nodeFactoryOf(SCRIPT_PART).programOf(references);
  const record = async (script: RaftScript): Promise<ScriptRecording> => {
    const { run, shownAfterMs } = await performScript(script, (init) => openLive(program, init, []));
    const diagram = diagramOfEvents(run.trace.events);
    if (!diagram) throw new Error('The run has no events.');
    return { diagram, firstRow: diagram.rows.findLastIndex(({ at }) => at <= shownAfterMs) };
  };
  self.addEventListener('message', ({ data }: MessageEvent<RaftScript>) => {
    void record(data)
      .catch(String)
      .then((reply) => postMessage(reply));
  });
}
