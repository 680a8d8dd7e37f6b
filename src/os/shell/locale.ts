/** The locale decides whether GNU's programs treat a byte that isn't valid UTF-8 as a character. */
import type { Tool } from './applet.ts';

/** Whether the process has a UTF-8 locale. The workstation and the nodes do, but most containers and a command after `LC_ALL=C` don't. */
export const isUtf8Locale = ({ env, isBusybox }: Tool): boolean =>
  !isBusybox && /utf-?8/i.test(env['LC_ALL'] || env['LC_CTYPE'] || env['LANG'] || '');
