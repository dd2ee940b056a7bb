import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-OWN-VALUE',
  title: 'the proposer uses its own value, although a promise reports an accepted one',
  symptom:
    'A value is chosen, and then the next proposer gets its own value chosen as well. The two proposers learn ' +
    'different values.',
  why:
    'The proposer was asked to get its own value chosen. But if a promise reports a value, that value may ' +
    'already be chosen and takes priority.',
  hints: [
    'One promise reports the accepted value "a". Could "a" already be chosen? What happens if you propose "b"?',
    'A proposer must use the value with the highest ballot that its majority reports. It may use its own value ' +
      'only if no promise reports one (Paxos Made Simple §2.2, P2c, phase 2 (a)).',
    "In chooseValue, return the value with the highest acceptedN among the promises. Return the proposer's own " +
      'value only if every acceptedN is null. Propose only what chooseValue returns.',
  ],
  fixes: {
    chooseValue:
      "Go through all the promises. If any has an acceptedN, even just one, return the value with the highest acceptedN. Return the proposer's own value only if every acceptedN is null.",
    startAccept:
      "In startAccept, send the value that chooseValue returns for these promises. Don't take it from state.proposal.",
  },
  source: 'Paxos Made Simple §2.2 (P2c)',
  step: 1,
  affects: ['chooseValue', 'startAccept'],
};
