import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-EXECUTED-TWICE',
  title:
    'a request is executed although this replica has executed one from that client with the same or a higher timestamp',
  fix: "Store each client's last executed timestamp in state.sessions, and skip a request whose timestamp is not above it. A skipped request must leave that record unchanged.",
  step: 4,
};
