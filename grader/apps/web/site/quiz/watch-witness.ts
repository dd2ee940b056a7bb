import type { NamedDiagram } from '../../../../explain/diagram/diagram.ts';
import type { Witness } from '../../../../learning/study/quiz/question.ts';
import type { RaftScript } from '../../../../learning/study/quiz/raft/model.ts';
import { blobUrlOf } from '../../play/script-url.ts';
import { fetchJson, fetchPacked } from '../assets.ts';
import { showRunDialog } from '../figures/run-dialog.tsx';
import { changeRunAsset } from '../play/play-data.ts';
import { SCRIPT_ENGINE_ASSET, type ScriptRecording } from './script-messages.ts';

/** Plays the witness's script, or else the stored run of the code change. Resolves when the dialog closes. */
export async function watchWitness({ text, script }: Witness, change = ''): Promise<void> {
  const options = { owner: 'question', description: text };
  if (!script) return showRunDialog(await fetchJson<readonly NamedDiagram[]>(changeRunAsset(change)), options);
  const { diagram, firstRow } = await recordScript(script);
  return showRunDialog([{ name: '', diagram }], { ...options, firstRow });
}

async function recordScript(script: RaftScript): Promise<ScriptRecording> {
  const url = blobUrlOf(await fetchPacked(SCRIPT_ENGINE_ASSET));
  const worker = new Worker(url);
  try {
    return await new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<ScriptRecording | string>) =>
        typeof data === 'string' ? reject(new Error(data)) : resolve(data);
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.postMessage(script);
    });
  } finally {
    worker.terminate();
    URL.revokeObjectURL(url);
  }
}
