export { paxosSizes as sizes } from '#harness/suite';
