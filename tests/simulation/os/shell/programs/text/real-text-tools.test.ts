/** Replays what the real text tools answered to generated command lines. */
import { textTools } from '../../../../../real/shell/text-tools.ts';
import { describeComparison } from '../../replay-comparison.ts';

describeComparison(textTools);
