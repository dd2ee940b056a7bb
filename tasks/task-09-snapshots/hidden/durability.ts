import {
  allHoldEntry1,
  ask,
  connect,
  crash,
  put,
  restart,
  stepsWithin,
  wait,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import { RETAINED_MAX } from './judges.ts';

// A table row sees that a write happens, but not what it contains. These short runs check the disk in steps 3 and 6.

const { elect } = stepsWithin(5000);

const manyPuts = Array.from({ length: RETAINED_MAX + 4 }, (_, i): ScriptStep[] => [
  ask('S1', put(`k${i + 1}`)),
  wait(2),
]).flat();

/** A single server sends no messages, so it needs no function of a later step. */
export const compactsAlone: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a single server compacts its log while it applies commands, and then restarts',
  machine: { workMsMin: 1, workMsMax: 2 },
  script: [...elect('S1', 2), ...manyPuts, wait(200), crash('S1'), restart('S1'), ...elect('S1', 3), wait(100)],
};

/** S1 gets no reply and so sends no later entries, which a repeated snapshot would delete before step 7. */
export const installsOnce: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: "S3 has missed many commands, and gets the leader's snapshot",
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    ...manyPuts,
    wait(300),
    { do: 'hold', from: 'S3', to: 'S1' },
    connect(['S1', 'S3']),
    wait(120),
  ],
};
