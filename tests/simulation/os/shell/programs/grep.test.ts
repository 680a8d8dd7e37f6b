/** Replays what the real grep answered to generated command lines. */
// @covers src/os/shell/colors.ts
// @covers src/os/shell/locale.ts
// @covers src/os/shell/regular-expression.ts
import { grep } from '../../../../real/shell/grep.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(grep);
