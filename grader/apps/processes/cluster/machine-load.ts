import { cpus, type CpuInfo } from 'node:os';

const IDLE_SHARE_MIN = 0.1;

/** Returns a function that tells whether all processors have been busy since this call. */
export function watchMachineLoad(readCpus: () => readonly Pick<CpuInfo, 'times'>[] = cpus): () => boolean {
  const sample = (): { idle: number; total: number } =>
    readCpus().reduce(
      (sum, { times: { idle, user, nice, sys, irq } }) => ({
        idle: sum.idle + idle,
        total: sum.total + idle + user + nice + sys + irq,
      }),
      { idle: 0, total: 0 },
    );
  const start = sample();
  return () => {
    const { idle, total } = sample();
    return idle - start.idle < IDLE_SHARE_MIN * (total - start.total);
  };
}
