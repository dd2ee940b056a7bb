import type { Diagram } from '../../../../explain/diagram/diagram.ts';

/** The packed script of the worker that receives a `RaftScript`, and replies with a `ScriptRecording`. */
export const SCRIPT_ENGINE_ASSET = 'script-engine.bin';

export interface ScriptRecording {
  readonly diagram: Diagram;
  /** The last row before the script's `firstShownTerm`. */
  readonly firstRow: number;
}
