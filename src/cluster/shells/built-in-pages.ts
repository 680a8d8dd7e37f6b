/** Everything that the lab has built in for curl and wget, on the workstation and on nodes. */
import { examplePage } from '#kubectl';
import { packageRepositoryPage } from '#node-tools';
import type { Outside } from '#shell';
import { chartRepositoryPage } from './helm-tools.ts';

export const builtInPage: Outside = async (process, url) =>
  (await chartRepositoryPage(process, url)) ?? (await packageRepositoryPage(process, url)) ?? examplePage(process, url);
