/** What was last done by hand: the same in kubectl, the requests that it took, and how it ended. */
import type { Api } from './api.svelte.ts';

/** What work needs of the API. */
export type Client = Pick<Api, 'read' | 'send'>;

/** Does work and keeps its record, which outlives the object that it was done to. */
export class Deed {
  line = $state('');
  /** `PATCH /apis/…`, in their order. */
  requests = $state.raw<readonly string[]>([]);
  told = $state('');
  problem = $state.raw<Error>();
  isBusy = $state(false);
  readonly #api: Client;

  constructor(api: Client) {
    this.#api = api;
  }

  /** Begins a new record; without arguments an empty one. */
  note(line = '', requests: readonly string[] = []): void {
    this.line = line;
    this.requests = requests;
    this.told = '';
    this.problem = undefined;
  }

  /** `work` may resolve to a sentence about what it did. */
  async perform(line: string, work: (client: Client) => Promise<string | void>): Promise<void> {
    this.note(line);
    this.isBusy = true;
    const send: Client['send'] = (request) => {
      this.requests = [...this.requests, `${request.method} ${request.path}`];
      return this.#api.send(request);
    };
    try {
      this.told = (await work({ send, read: (path) => this.#api.read(path) })) ?? '';
    } catch (error) {
      this.problem = error instanceof Error ? error : new Error(String(error));
    } finally {
      this.isBusy = false;
    }
  }
}
