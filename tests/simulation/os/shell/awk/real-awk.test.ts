/** Replays what the real awk answered to generated command lines. */
import { awk } from '../../../../real/shell/awk.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(awk);
