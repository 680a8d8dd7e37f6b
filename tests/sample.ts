/** Chooses among cases that are too many for every run. Don't take a sample of a sample, because some cases would never get their turn. */
import { seededRandom } from '#host';
import { isChosen, readSample } from '../scripts/testing/sample.mjs';

const sample = readSample(process.env['SAMPLE']);

/** Whether random exploration and soak tests keep to their quick part. To choose cases, use the functions below, which rotate. */
export const isSampled = sample !== 'all';

/** Takes one item in `oneIn`, or else a single one. */
export const sampleOf = <Item>(items: readonly Item[], oneIn = items.length): Item[] =>
  items.filter((_, at) => isChosen(at, oneIn, sample));

/** Takes about one name in `oneIn`, for cases that aren't in one list. */
export const isInSample = (name: string, oneIn: number): boolean => isChosen(seededRandom(name).below(oneIn), oneIn, sample);
