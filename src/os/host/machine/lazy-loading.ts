/**
 * Machines load code lazily if a boot doesn't need it: the shell, the node tools, most images and the add-ons.
 *
 * Every machine is a worker that has to read and compile its own copy of the code, so each kilobyte on the boot path costs time once per
 * machine. A lazy module is named by an importer, `() => import(…)`, and a program loads it with `process.load(importer)`. Keep the
 * importer in a constant, because the machine caches the module by that function's identity.
 *
 * Don't await a bare `import()` in a program. The machine would appear idle during the download, so sped-up or simulated time would run
 * ahead and trigger timeouts. `process.load` counts as a pending disk read, so the clock waits for it.
 */
import type { Importer, Process, Program } from './process.ts';

/** Returns a program that loads its module when it starts. If loading fails, it exits with 126, like an unreadable executable. */
export const lazyProgram =
  <Module>(importer: Importer<Module>, pick: (module: Module) => Program): Program =>
  (process) =>
    process.load(importer).then(
      (module) => pick(module)(process),
      async (error: unknown) => {
        await process.stderr.write(`${process.name}: Input/output error (${String(error)})\n`);
        return 126;
      },
    );

/** Wraps `load` so that it runs once for each importer. A failed load is retried by the next call. */
export function loadingOnce(load: Process['load']): Process['load'] {
  const known = new Map<Importer<unknown>, Promise<unknown>>();
  return <Module>(importer: Importer<Module>) => {
    if (!known.has(importer)) {
      const loading = load(importer);
      known.set(importer, loading);
      loading.catch(() => known.delete(importer));
    }
    return known.get(importer) as Promise<Module>;
  };
}
