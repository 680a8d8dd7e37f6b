/** The shell and the programs that nearly every script or container command needs, which are loaded as one group. */
import type { ProgramList, Programs } from '../program.ts';
import { date } from './date.ts';
import { egrep, grep } from './grep.ts';
import { runningPrograms } from './running.ts';
import { basename, dirname, echo, falseProgram, hostname, printf, pwd, sleep, sync, test, trueProgram, tty, uname, yes } from './small.ts';
import { cat } from './text/cat.ts';

export { shell } from '../shell.ts';

export const basicPrograms = (registry: Programs): ProgramList => [
  ['cat', cat],
  ['echo', echo],
  ['printf', printf],
  ['pwd', pwd],
  ['grep', grep],
  ['egrep', egrep],
  ['sleep', sleep],
  ['sync', sync],
  ['tty', tty],
  ['basename', basename],
  ['dirname', dirname],
  ['true', trueProgram],
  ['false', falseProgram],
  ['test', test],
  ['[', test],
  ['yes', yes],
  ['hostname', hostname],
  ['uname', uname],
  ['date', date],
  ...runningPrograms(registry),
];
