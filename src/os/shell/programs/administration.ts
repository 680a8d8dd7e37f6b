/** The programs for the network, processes, users and packages, which are loaded as one group. */
import type { ProgramList, Programs } from '../program.ts';
import { netPrograms } from './net/index.ts';
import { systemPrograms } from './system/index.ts';

export { nslookup, oldNslookup } from './net/busybox-nslookup.ts';
export { curlWith } from './net/curl.ts';
export { httpd } from './net/httpd.ts';
export { wgetWith } from './net/wget.ts';

export const administrationPrograms = (registry: Programs): ProgramList => [...netPrograms(registry), ...systemPrograms(registry)];
