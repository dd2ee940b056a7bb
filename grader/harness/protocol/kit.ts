import type { ShellLore } from '../adversary/shell.ts';
import type { RequestsAfter } from '../cluster/next-steps.ts';
import type { ProtocolView } from '../cluster/scenario.ts';
import type { Behaviour } from '../node/behaviour.ts';
import type { NodeProgram } from '../node/node.ts';

/** A module as loaded: whatever it exports, not yet checked against a contract. */
export type LoadedModule = Readonly<Record<string, unknown>>;

/** Modules by the part that each is. */
export type Parts = Readonly<Record<string, LoadedModule>>;

/** What is to be known of a protocol: which tasks its nodes are made of, and how. */
export interface ProtocolKit {
  /** Folder name of the task that yields each part of its own, in the order of the tasks. */
  readonly tasks: Readonly<Record<string, string>>;
  /** The parts of a node in which this one is tried; some may be other protocols' own. */
  readonly partsWith: (part: string) => readonly string[];
  /** `stack` says which node, where the parts make several. */
  readonly programOf: (parts: Parts, stack?: string) => NodeProgram<object>;
  /** A node that does nothing but what it is called for. */
  readonly benchOf: (module: LoadedModule, parts: Parts) => NodeProgram<object>;
  /**
   * Functions that share something in a shape of their own, whatever the rest of the state looks like: where code is on trial, the reference can't
   * answer for one of them alone.
   */
  readonly together?: readonly (readonly string[])[];
  /** How a faulty node lies in it, and by which keys. */
  readonly shell?: ShellLore;
  /** A faulty node of the program, where that is more than the harness's shell with `shell`. */
  readonly shelled?: (
    program: NodeProgram<object>,
    behaviour: Behaviour,
    parts: Parts,
    stack?: string,
  ) => NodeProgram<object>;
  /** A model that code under test may search, from plain data that says which; `onStep` is told of each step. */
  readonly modelOf?: (model: object, program: NodeProgram<object>, onStep: () => void) => unknown;
  /** How simulations look at it. */
  readonly view: ProtocolView;
  /** The cluster in which somebody plays this part by hand; none where it belongs to no node, or has nothing to be played with yet. */
  readonly byHand?: (part: string) => HandPlay | null;
}

export interface HandPlay {
  readonly servers: number;
  /** Clients that are nodes; none where requests just come. */
  readonly clients?: number;
  readonly requests: RequestsAfter;
  /** Names of the rules that no correct design breaks there, the finer ones first. */
  readonly checkers: readonly string[];
  /** A server that has crashed here comes back without its memory, which the protocol doesn't allow for: so none does. */
  readonly neverCrashes?: true;
}
