/** Each of these is a part of `npm run test:real`. A test in tests/simulation/os/shell replays its sample with `describeComparison`. */
import { awk } from './awk.ts';
import { builtins } from './builtins.ts';
import { bytes } from './bytes.ts';
import type { Comparison } from './case.ts';
import { diff } from './diff.ts';
import { expansions } from './expansions.ts';
import { grep } from './grep.ts';
import { scriptTools } from './script-tools.ts';
import { sed } from './sed.ts';
import { textTools } from './text-tools.ts';

export const SHELL_COMPARISONS: readonly Comparison[] = [
  // The shell itself comes first, and then its programs.
  builtins,
  expansions,
  bytes,
  sed,
  grep,
  awk,
  diff,
  scriptTools,
  textTools,
];
