export { checkLinearizable, type Verdict } from './check.ts';
export { explainHistory, type Explanation } from './explain.ts';
export { failedIn, operationsIn, type TimedOperation } from './history.ts';
export { registerSpecification, type Operation } from './specification.ts';
