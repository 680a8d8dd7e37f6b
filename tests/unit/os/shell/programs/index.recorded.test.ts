/** Small tools and dangerous command lines, compared with what bash, dash or BusyBox and the real programs answered. */
import { describeRecordedLines } from '../recorded-lines.ts';

describeRecordedLines(import.meta.dirname);
