/**
 * Random codes that tell one learner's progress from that of a namesake. A code is created when the progress first leaves the device, moves
 * with an exported progress file, and ends with a reset.
 */
import type { RecordKind } from './records.ts';

/** The set of codes. A learner has several after importing their progress from another device. */
export const IDENTITIES: RecordKind<true> = {
  key: 'tabernetes-identities',
  isValid: (value): value is true => value === true,
  combine: (stored) => stored,
};
