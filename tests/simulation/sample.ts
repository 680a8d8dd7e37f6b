/** The full suite runs a sample of the generated cases. A file that is run by name has all of them, and so does `npm run test:long`. */
import { seededRandom } from '#host';

export const isSampled = Boolean(process.env['SAMPLED']);

/** Selects about one name in `oneIn`. Only the name decides, so a new lesson or task doesn't change the rest of the sample. */
export const isInSample = (name: string, oneIn: number): boolean => !isSampled || seededRandom(name).below(oneIn) === 0;
