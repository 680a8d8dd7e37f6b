/** A tcpdump that only prints why it can't work: the lab's connections carry whole messages, so there are no packets to capture. */
import type { Program } from '#host';

export const tcpdump: Program = async ({ stderr }) => {
  await stderr.write('tcpdump: there are no packets to capture in the lab. The map shows traffic, and ss and netstat list connections.\n');
  return 1;
};
