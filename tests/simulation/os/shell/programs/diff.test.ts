/** Replays what the real diff answered to generated command lines. */
import { diff } from '../../../../real/shell/diff.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(diff);
