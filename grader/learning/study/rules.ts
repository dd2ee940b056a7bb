import { oneValueLearned } from '../../harness/checkers/byzantine/one-value-learned.ts';
import { citedRule, type Rule } from '../../harness/trace/checker.ts';
import { comparisonRules } from '../../protocols/comparison/rules.ts';
import { faultsRules } from '../../protocols/byzantine-faults/rules.ts';
import { protocols } from '../../protocols/index.ts';
import { lockRules } from '../../protocols/lock-service/rules.ts';
import { membershipRules } from '../../protocols/membership/rules.ts';
import { multiPaxosConvergence } from '../../protocols/multi-paxos/view.ts';
import { multiPaxosRules } from '../../protocols/multi-paxos/rules.ts';
import { paxosRules } from '../../protocols/paxos/rules.ts';
import { pbftRules } from '../../protocols/pbft/rules.ts';
import { thresholdRules } from '../../protocols/pbft/threshold/rules.ts';
import { raftConvergence } from '../../protocols/raft/view.ts';
import { raftRules } from '../../protocols/raft/rules.ts';
import { tendermintRules } from '../../protocols/tendermint/rules.ts';
import { viewChangeRules } from '../../protocols/view-change/rules.ts';
import { vrConvergence } from '../../protocols/viewstamped/convergence.ts';
import { vrRules } from '../../protocols/viewstamped/rules.ts';

const ruleTables: readonly Readonly<Record<string, Rule>>[] = [
  raftRules,
  paxosRules,
  multiPaxosRules,
  comparisonRules,
  faultsRules,
  pbftRules,
  thresholdRules,
  tendermintRules,
  membershipRules,
  lockRules,
  viewChangeRules,
  vrRules,
];

/** The codes of problems that can occur in any task. The grader reports these without a `Rule` object. */
const findings: readonly Rule[] = Object.entries({
  'NOT-WRITTEN': 'A function is not implemented yet',
  'ENDLESS-LOOP': 'A step exceeds its work limit',
  'MESSAGE-STORM': 'A run exceeds its message limit',
  LIVELOCK: 'A run exceeds its event limit',
  'NO-PROGRESS': 'The cluster does not finish in time',
  'G-ALIAS': 'The code mutates a shared value',
  'G-FLOATING': 'A failed RPC is not handled',
  'G-HIDDEN-STATE': 'The code keeps data outside its state',
  'G-NONDET': 'The code uses real time or randomness',
  'G-NOT-PLAIN': 'A value is not plain data',
  'G-SHAPE': 'A value has the wrong type',
  'G-STALE-AWAIT': 'The code uses a stale term or role after an await',
  'G-TOCTOU': 'An await separates a check from its action',
}).map(([id, name]) => ({ id, name, source: 'this workbook' }));

/** Every rule that a report can cite. Rules of different protocols may share an id. */
export function allRules(): readonly Rule[] {
  const rules = [
    ...ruleTables.flatMap((table) => Object.values(table)),
    ...protocols.flatMap(({ checkers }) => Object.values(checkers)),
    ...[raftConvergence, multiPaxosConvergence, vrConvergence].map(({ rule }) => rule),
    oneValueLearned,
    ...findings,
  ];
  return [...new Map(rules.map(citedRule).map((rule) => [JSON.stringify(rule), rule])).values()];
}
