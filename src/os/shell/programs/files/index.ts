/** The programs that list and change files. */
import type { Program } from '#host';
import { withStdinFile } from '../../stdin-file.ts';
import { mkdir, mktemp, touch, truncate } from './change.ts';
import { compressionPrograms } from './compression.ts';
import { cp } from './copy.ts';
import { dd } from './dd.ts';
import { install } from './install.ts';
import { ln } from './link.ts';
import { ls } from './ls.ts';
import { chmod } from './modes.ts';
import { mv } from './move.ts';
import { rm, rmdir, unlink } from './remove.ts';
import { du, readlink, realpath, stat } from './file-info.ts';

/** The file programs by name, except find, which needs the program registry. */
export const filePrograms: readonly (readonly [string, Program])[] = [
  ['ls', ls],
  ['cp', withStdinFile(cp)],
  ['mv', mv],
  ['install', withStdinFile(install)],
  ['rm', rm],
  ['mkdir', mkdir],
  ['rmdir', rmdir],
  ['touch', touch],
  ['ln', ln],
  ['unlink', unlink],
  ['chmod', chmod],
  ['stat', stat],
  ['readlink', readlink],
  ['realpath', realpath],
  ['du', du],
  ['dd', dd],
  ['truncate', truncate],
  ['mktemp', mktemp],
  ...compressionPrograms,
];
