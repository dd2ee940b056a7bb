import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-ADDS-ITSELF',
  title: 'this server is counted towards a quorum in addition to the given servers',
  fix: "Count only the members among servers, and don't add one. The node includes this server in that list when it counts.",
  step: 2,
};
