/** The large programs that have a language or a full-screen interface of their own, which are loaded as one group. */
import { nano } from '../nano/nano.ts';
import type { ProgramList, Programs } from '../program.ts';
import { withStdinFile } from '../stdin-file.ts';
import { awk } from './awk.ts';
import { bc } from './bc.ts';
import { jq } from './jq.ts';

export const applicationPrograms = (registry: Programs): ProgramList => [
  ['awk', awk(registry)],
  ['jq', withStdinFile(jq)],
  ['bc', bc],
  ['nano', nano],
];
