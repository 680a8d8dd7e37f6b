/** The rule for `run`: an embedded page is opened at every visit of its host, so its lines act only on a fresh or unkept cluster. */
import type { Views } from '../context.ts';
import { addressWords } from '../language/en/address.ts';
import { keepChoice, keptChoice } from './kept-choices.ts';

/** Call it when the cluster begins to boot, and what it gives once that is ready. A cluster that was left in between is still fresh. */
export function linesToRun(
  { lab, page, parameters }: Pick<Views, 'lab' | 'page' | 'parameters'>,
  isFresh: boolean,
): () => readonly string[] {
  const { run, embed, cluster } = parameters;
  if (page.isInMemory || page.lesson) return () => run;
  const lines = run.join('\n');
  const [waits, ran] = [`run-waits/${cluster}`, `run-done/${cluster}`];
  const isRuled = run.length > 0 && (embed || parent !== window);
  const isWaiting = keptChoice(waits, ['yes']) !== undefined;
  if (isFresh && isRuled) keepChoice(waits, 'yes');
  return () => {
    // Once it was ready under any address, the reader may have worked on it.
    if (keptChoice(waits, ['yes'])) keepChoice(waits, 'no');
    if (!isRuled) return run;
    if (isFresh || isWaiting) {
      keepChoice(ran, lines);
      return run;
    }
    if (!keptChoice(ran, [lines])) lab.notify(() => addressWords().notRun(cluster));
    return [];
  };
}
