/** Fetches the code for the applications' traffic when a cluster first has any. */
import { reasonOf } from '../../i18n/reason-of.ts';
import type { Span } from '../../model/trace/followed-request.ts';
import type { Traffic } from './traffic.svelte.ts';

type Source = ConstructorParameters<typeof Traffic>[0] & { notify(text: string, tone: 'bad'): void };

/** Spans that wait for the code. */
const EARLY_MAX = 500;

/** The traffic of the present cluster, once there is some. */
export class LazyTraffic {
  loaded = $state.raw<Traffic>();
  #early: Span[] = [];
  readonly #source: Source;

  constructor(source: Source) {
    this.#source = source;
  }

  note(span: Span): void {
    const early = this.#early;
    if (this.loaded) this.loaded.note(span);
    else if (early.length < EARLY_MAX && early.push(span) === 1)
      import('./traffic.svelte.ts').then(
        ({ Traffic }) => {
          if (early !== this.#early) return;
          this.loaded = new Traffic(this.#source);
          for (const each of early) this.note(each);
        },
        (error: unknown) => this.#source.notify(reasonOf(error), 'bad'),
      );
  }

  /** The cluster ends. */
  stop(): void {
    this.loaded?.stop();
    this.loaded = undefined;
    this.#early = [];
  }
}
