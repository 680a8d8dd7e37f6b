/** Replays what the real shells' builtins answered to generated command lines. */
// @covers src/os/shell/shell-options.ts
import { builtins } from '../../../../real/shell/builtins.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(builtins);
