/** Replays what the real grep answered to generated command lines. */
import { grep } from '../../../../real/shell/grep.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(grep);
