/** The fault that sets one machine's clock so far ahead that it sees every certificate as expired. */
import type { Fault, FaultContext, InEachLanguage } from './fault.ts';
import { isOn } from './machine-states.ts';

const DAY_MS = 24 * 60 * 60 * 1_000;
const SKEW_DAYS = 400;

/** The units for displaying a skew, largest first. A unit is used once the skew is at least twice its size. */
const UNITS: readonly (InEachLanguage<string> & { readonly ms: number })[] = [
  { ms: DAY_MS, en: 'days', de: 'Tage' },
  { ms: 3_600_000, en: 'h', de: 'h' },
  { ms: 60_000, en: 'min', de: 'min' },
  { ms: 1_000, en: 's', de: 's' },
  { ms: 1, en: 'ms', de: 'ms' },
];

function describeSkew(skewMs: number): InEachLanguage<string> {
  const unit = UNITS.find(({ ms }) => Math.abs(skewMs) >= 2 * ms) ?? UNITS.at(-1)!;
  const amount = Math.round(Math.abs(skewMs) / unit.ms);
  return {
    en: `clock ${amount} ${unit.en} ${skewMs > 0 ? 'ahead' : 'behind'}`,
    de: `Uhr geht ${amount} ${unit.de} ${skewMs > 0 ? 'vor' : 'nach'}`,
  };
}

const isSkewed = ({ machine, faults }: FaultContext): boolean =>
  faults.some((each) => each.kind === 'clock' && each.machine === machine?.name);

export const skewClock: Fault = {
  name: 'skew-clock',
  of: 'clock',
  texts: {
    en: {
      title: 'Skew the clock',
      does: `Sets this machine's clock ${SKEW_DAYS} days ahead until it restarts. The machine then rejects certificates and tokens as expired.`,
    },
    de: {
      title: 'Uhr verstellen',
      does: `Stellt die Uhr dieser Maschine bis zum nächsten Start ${SKEW_DAYS} Tage vor. Sie lehnt Zertifikate und Tokens als abgelaufen ab.`,
    },
  },
  isPossible: (context) => isOn(context) && !isSkewed(context),
  act: (lab, { machine }) => lab.machines.skew(machine, SKEW_DAYS * DAY_MS),
  describe: (present) => (present.kind === 'clock' ? describeSkew(present.skewMs) : undefined),
  remedy: {
    texts: {
      en: { title: 'Correct the clock', does: 'Synchronizes the clock with the other machines.' },
      de: { title: 'Uhr richtig stellen', does: 'Die Maschine zeigt wieder dieselbe Zeit wie die anderen.' },
    },
    isPossible: isSkewed,
    act: (lab, { machine }) => lab.machines.skew(machine, 0),
  },
};
