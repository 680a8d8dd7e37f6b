/** For a test that is a sequence of steps, each of which needs the one before it. */
import { step as namedStep } from '../simulation/step.ts';
import { PATIENCE_MS, within } from './lab-page.ts';

/** The options of such a test. The limit only catches a hang. */
export const STORY = { timeout: 15 * PATIENCE_MS };

/** A step that hangs ends after this time, long before its test would. */
const STEP_LIMIT_MS = 4 * PATIENCE_MS;

export const step = (name: string, run: () => Promise<void>): Promise<void> =>
  namedStep(name, () => within(run(), 'the end of the step', STEP_LIMIT_MS));
