import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-VOTE-TIME',
  title: "the time since the leader's last message is compared the wrong way round, or with the wrong limit",
  fix: 'Admit the request once ctx.now() - state.heardAtMs has reached raftTiming.electionTimeoutMsMin. From then on, a real election may have begun.',
  step: 2,
};
