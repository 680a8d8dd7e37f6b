/** Lazily loads traffic.svelte.ts, which tracks calls between applications, when the first such call happens. */
import type { Span } from '../../model/trace/followed-request.ts';
import type { Notices } from './notices.svelte.ts';
import type { Traffic } from './traffic.svelte.ts';

type Source = ConstructorParameters<typeof Traffic>[0] & { readonly notices: Notices };

/** The most spans to buffer while the code is loading. */
const EARLY_MAX = 500;

/** Holds the current cluster's `Traffic`, which is undefined until an application has made a call. */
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
      void this.#source.notices
        .untilLoaded(() => import('./traffic.svelte.ts'))
        .then(({ Traffic }) => {
          if (early !== this.#early) return;
          this.loaded = new Traffic(this.#source);
          for (const each of early) this.note(each);
        });
  }

  stop(): void {
    this.loaded?.stop();
    this.loaded = undefined;
    this.#early = [];
  }
}
