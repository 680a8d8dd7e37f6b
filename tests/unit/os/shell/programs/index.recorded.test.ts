/** Small tools and dangerous command lines, compared with what bash, dash or BusyBox and the real programs answered. */
// @covers src/os/shell/bc
// @covers src/os/shell/confirm.ts
// @covers src/os/shell/options.ts
// @covers src/os/shell/programs/files/destination.ts
// @covers src/os/shell/programs/files/link.ts
import { describeRecordedLines } from '../recorded-lines.ts';

describeRecordedLines(import.meta.dirname);
