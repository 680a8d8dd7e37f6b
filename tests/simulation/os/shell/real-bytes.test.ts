/** Replays what the real shells and tools answered to generated command lines. */
import { bytes } from '../../../real/shell/bytes.ts';
import { describeComparison } from './replay-comparison.ts';

describeComparison(bytes);
