import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'prevotes for any valid proposal',
    edits: [
      // Without step 4: the lock is recorded, but never read.
      { find: 'const { round, lockedRound } = state;', replace: 'const { round } = state;' },
      { find: 'const canVoteFreely = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;', replace: '' },
      { find: ' && (canVoteFreely || ctx.idOf(state.lockedValue) === id)', replace: '' },
      // Without step 5: validValue and validRound are unused.
      { find: 'if (validRound >= round) continue;', replace: '' },
      {
        find: 'if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
        replace: '',
      },
      { find: "step === 'propose' || state.validRound === round", replace: "step !== 'prevote'" },
      { find: 'state.validValue = value;\nstate.validRound = round;', replace: '' },
      // Without step 6: a restart begins the round again.
      { find: 'store(state, message, ctx);\nctx.broadcast(message);', replace: '' },
      { find: "if (state.step === 'propose') startRound", replace: 'startRound' },
      { find: 'if (`proposal ${round}` in state.signed) return;', replace: '' },
    ],
    writtenInStep: 1,
    brokenInStep: 4,
    test: 'keeps to its lock, whatever is proposed',
    shows: [/S4 prevotes \w+ in round 1 of height 1, though it has precommitted/, /S2 ──proposal/],
  },
];
