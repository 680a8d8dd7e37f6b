/** Replays what the real awk answered to generated command lines. */
// @covers src/os/shell/awk/io.ts
// @covers src/os/shell/programs/awk.ts
import { awk } from '../../../../real/shell/awk.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(awk);
