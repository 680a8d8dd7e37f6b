/** Helm, its Tab completion and its chart repository on the workstation. Each loads Helm's code on first use. */
import { lazyProgram, type Program } from '#host';
import { CHART_REPOSITORY_URL, cobraCompleter } from '#kubectl';
import type { Completer, Outside } from '#shell';

const loadHelm = () => import('../lazy/helm.ts');

export const helm: Program = lazyProgram(loadHelm, (loaded) => loaded.helm);

export const completeHelm: Completer = cobraCompleter('helm', helm);

/** Serves the lab's chart repository to curl and wget. */
export const chartRepositoryPage: Outside = async (process, url) =>
  url.host === new URL(CHART_REPOSITORY_URL).host ? (await process.load(loadHelm)).labRepositoryPage(process, url.pathname) : undefined;
