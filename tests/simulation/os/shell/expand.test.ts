/** Replays what the real shells answered to generated command lines. */
import { expansions } from '../../../real/shell/expansions.ts';
import { describeComparison } from './replay-comparison.ts';

describeComparison(expansions);
