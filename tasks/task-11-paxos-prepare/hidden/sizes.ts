export { paxosSizes as sizes } from '#harness/unstable';
