/** The German translation of ../en/faults.ts. */
import type { Catalogue } from '../catalogue.ts';

export const faults: Catalogue['faults'] = {
  isolated: (machine) => `${machine} ist isoliert`,
  expired: (machines) => `Auf ${machines.join(', ')} sind Zertifikate abgelaufen`,
  apart: (machines) => `${machines.join(', ')} sind vom Rest getrennt`,
  cut: 'getrennt',
  packetLoss: (percent) => `${percent} % Paketverlust`,
  disk: {
    slow: 'Festplatte langsam',
    full: 'Festplatte voll',
    'read-only': 'Festplatte schreibgeschützt',
    'corrupt-tail': 'Logdateien beschädigt',
  },
  clockAhead: (skew) => `Uhr geht ${skew} vor`,
  clockBehind: (skew) => `Uhr geht ${skew} nach`,
  days: 'Tage',
  certificatesExpired: 'Zertifikate abgelaufen',
  noisyClient: 'Anfrageflut',
};
