/** Replays what the real sed answered to generated command lines. */
// @covers src/os/shell/programs/text
import { sed } from '../../../../real/shell/sed.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(sed);
