/** Störungen, die es gerade gibt. Wie jede heißt und was sie tut, steht bei der Störung selbst, in `src/lab/faults`. */
import type { Catalogue } from '../catalogue.ts';

export const faults: Catalogue['faults'] = {
  isolated: (machine) => `${machine} ist isoliert`,
  expired: (machines) => `Auf ${machines.join(', ')} sind Zertifikate abgelaufen`,
  apart: (machines) => `${machines.join(', ')} sind vom Rest getrennt`,
};
