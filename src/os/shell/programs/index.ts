/** The generic programs by name, in the order one learns them. */
import type { Program } from '#host';
import { awk } from './awk.ts';
import { bc } from './bc.ts';
import { date } from './date.ts';
import { diff } from './diff.ts';
import { expr } from './expr.ts';
import { filePrograms } from './files/index.ts';
import { find } from './files/find.ts';
import { egrep, grep } from './grep.ts';
import { jq } from './jq.ts';
import { less } from './less.ts';
import { nano } from '../nano/nano.ts';
import type { Programs } from '../program.ts';
import { netPrograms } from './net/index.ts';
import { runningPrograms } from './running.ts';
import { systemPrograms } from './system/index.ts';
import { basename, dirname, echo, falseProgram, hostname, printf, pwd, sleep, sync, test, trueProgram, tty, uname, yes } from './small.ts';
import { tar } from './tar.ts';
import { stty } from './terminal/stty.ts';
import { clear, reset, tput } from './terminal/tput.ts';
import { vi } from './vi.ts';
import { textPrograms } from './text/index.ts';
import { withStdinFile } from '../stdin-file.ts';

/**
 * Every generic program: name → program. The shell itself is not among them: `programs.set('sh', shell({ programs }))`.
 * env, xargs, timeout and watch find what they run in `registry`, by default in this same map, also what is added to it later.
 */
export function genericPrograms(registry?: Programs): Map<string, Program> {
  const programs = new Map<string, Program>([
    ...textPrograms,
    ...filePrograms,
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
    ['tar', tar],
    ['true', trueProgram],
    ['false', falseProgram],
    ['test', test],
    ['[', test],
    ['yes', yes],
    ['clear', clear],
    ['reset', reset],
    ['stty', stty],
    ['tput', tput],
    ['hostname', hostname],
    ['uname', uname],
    ['date', date],
    ['awk', awk],
    ['jq', withStdinFile(jq)],
    ['diff', withStdinFile(diff)],
    ['expr', expr],
    ['bc', bc],
    ['less', less],
    ['more', less],
    ['nano', nano],
  ]);
  const found = registry ?? programs;
  programs.set('find', find(found));
  for (const name of ['vi', 'vim']) programs.set(name, vi(found));
  for (const [name, program] of [...netPrograms(found), ...systemPrograms(found), ...runningPrograms(found)]) programs.set(name, program);
  return programs;
}
