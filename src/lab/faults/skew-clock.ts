/** The fault that sets one machine's clock so far ahead that it sees every certificate as expired. */
import type { Fault, FaultContext } from './fault.ts';
import { isOn } from './machine-states.ts';

const DAY_MS = 24 * 60 * 60 * 1_000;
export const SKEW_DAYS = 400;

const isSkewed = ({ machine, faults }: FaultContext): boolean =>
  faults.some((each) => each.kind === 'clock' && each.machine === machine?.name);

export const skewClock: Fault = {
  name: 'skew-clock',
  of: 'clock',
  isPossible: (context) => isOn(context) && !isSkewed(context),
  act: (lab, { machine }) => lab.machines.skew(machine, SKEW_DAYS * DAY_MS),
  remedy: {
    name: 'correct-clock',
    isPossible: isSkewed,
    act: (lab, { machine }) => lab.machines.skew(machine, 0),
  },
};
