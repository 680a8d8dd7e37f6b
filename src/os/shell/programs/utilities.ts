/** The programs for files, text and the terminal, which are loaded as one group. */
import type { ProgramList, Programs } from '../program.ts';
import { withStdinFile } from '../stdin-file.ts';
import { diff } from './diff.ts';
import { expr } from './expr.ts';
import { find } from './files/find.ts';
import { filePrograms } from './files/index.ts';
import { less } from './less.ts';
import { tar } from './tar.ts';
import { stty } from './terminal/stty.ts';
import { clear, reset, tput } from './terminal/tput.ts';
import { textPrograms } from './text/index.ts';
import { xargs } from './xargs.ts';

export const utilityPrograms = (registry: Programs): ProgramList => [
  ...textPrograms,
  ...filePrograms,
  ['find', find(registry)],
  ['tar', tar],
  ['diff', withStdinFile(diff)],
  ['expr', expr],
  ['less', less],
  ['more', less],
  ['clear', clear],
  ['reset', reset],
  ['stty', stty],
  ['tput', tput],
  ['xargs', xargs(registry)],
];
