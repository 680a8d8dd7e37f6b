/** Holds the state of the page's offer to upload a file that a command couldn't download. The rest of this folder loads on first use. */
import type { ValueStore } from '#lessons';
import type { DownloadFailure } from './fetch-file.ts';
import type { KeptDownloads } from './kept-downloads.svelte.ts';

interface UploadOffer {
  readonly url: string;
  /** Why the download failed. Undefined once the learner has supplied the file. */
  readonly failure?: DownloadFailure;
}

export class Downloads {
  /** The repository and command line ID of the latest download permission that covers only one command line. */
  allowedLine: string | undefined;
  #offer = $state.raw<UploadOffer>();
  #kept: KeptDownloads | undefined;
  #lastQuestion: Promise<unknown> = Promise.resolve();
  readonly #values: ValueStore | undefined;
  readonly #notify: (message: () => string) => void;

  readonly offer = $derived(this.#offer);

  constructor(values: ValueStore | undefined, notify: (message: () => string) => void) {
    this.#values = values;
    this.#notify = notify;
  }

  async kept(): Promise<KeptDownloads> {
    const { KeptDownloads } = await import('./kept-downloads.svelte.ts');
    return (this.#kept ??= new KeptDownloads(this.#values, this.#notify));
  }

  showOffer(offer: UploadOffer | undefined): void {
    this.#offer = offer;
  }

  /** Asks one permission question at a time. Several commands can need one at once, and the answer to one may cover the next. */
  askInTurn<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
    return (this.#lastQuestion = this.#lastQuestion.then(ask, ask));
  }
}
