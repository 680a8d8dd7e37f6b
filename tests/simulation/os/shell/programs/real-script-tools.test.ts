/** Replays what the real expr, xargs, find and date answered to generated command lines. */
// @covers src/os/shell/date
// @covers src/os/shell/programs/files/find-tests.ts
// @covers src/os/shell/programs/files/find.ts
import { scriptTools } from '../../../../real/shell/script-tools.ts';
import { describeComparison } from '../replay-comparison.ts';

describeComparison(scriptTools);
