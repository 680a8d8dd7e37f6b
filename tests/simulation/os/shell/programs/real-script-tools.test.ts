/** Replays what the real expr, xargs, find and date answered to generated command lines. */
import { scriptTools } from '../../../../real/shell/script-tools.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(scriptTools);
