import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SHARED-TIMESTAMP',
  title: 'a request is taken for a retry because another client has used its timestamp',
  fix: 'Keep the last timestamp for each client separately, such as in state.sessions[client]. Each client counts its own requests.',
  step: 4,
};
