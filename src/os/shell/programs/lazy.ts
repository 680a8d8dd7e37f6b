/** Programs that the workstation and the nodes have, but container images don't. Each loads its code on first use. */
import { lazyProgram, type Program } from '#host';
import type { ProgramFacts } from '../declaration.ts';
import type { Programs } from '../program.ts';

const loadYq = () => import('../yq/yq.ts');
const loadMan = () => import('../man/man.ts');

export const yq: Program = lazyProgram(loadYq, (loaded) => loaded.yq);

/** Returns a `man` that has a page for each of `programs` that is declared. */
export const manWith = (programs: Programs, declarations: readonly ProgramFacts[]): Program =>
  lazyProgram(loadMan, (loaded) => loaded.manWith(programs, declarations));

const loadPagePrograms = () => import('./page.ts');

export const edit: Program = lazyProgram(loadPagePrograms, (programs) => programs.edit);
export const waitingEdit: Program = lazyProgram(loadPagePrograms, (programs) => programs.waitingEdit);
export const download: Program = lazyProgram(loadPagePrograms, (programs) => programs.download);
