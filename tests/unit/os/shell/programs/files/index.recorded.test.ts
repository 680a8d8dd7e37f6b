/** The programs for files, compared with what bash, dash or BusyBox and the real programs answered. */
// @covers src/os/shell/programs/small.ts
import { describeRecordedLines } from '../../recorded-lines.ts';

describeRecordedLines(import.meta.dirname);
