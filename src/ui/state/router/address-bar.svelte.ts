/** Keeps the browser's URL and history in sync with the router. Nothing else adds history entries. */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import { hashOf, parseHash } from './hash.ts';
import type { Router } from './router.svelte.ts';
import { urlWith, type Query } from '../parameters.ts';
import { eraseState } from '../device/erase.ts';

/** The `history.state` of entries that the page has written. It distinguishes a reload or Back from a link. */
const VISITED = 'visited';

export class AddressBar {
  readonly #router: Router;
  readonly #panels: readonly { readonly name: string }[];
  #query = $state.raw<Query>({});
  #href = $state(location.href);
  /** Whether Back or Forward is switching the cluster. The URL isn't rewritten meanwhile. */
  #isSwitching = $state(false);
  #isReturning = history.state === VISITED;
  #switchCluster: (() => Promise<void> | undefined) | undefined;

  readonly href = $derived(this.#href);

  constructor(router: Router, panels: readonly { readonly name: string }[]) {
    [this.#router, this.#panels] = [router, panels];
    this.read();
  }

  /** Whether the user came by a reload, Back or Forward, and hasn't navigated since. A lesson that opens then leaves the view as it is. */
  get isReturning(): boolean {
    return this.#isReturning;
  }

  get isSwitching(): boolean {
    return this.#isSwitching;
  }

  read(): void {
    const place = parseHash(location.hash, this.#panels, this.#router.route);
    // If a link names a view other than the default, show that view even where a lesson would cover it.
    const isLinkToView = place && history.state !== VISITED && place.route.stage !== this.#router.home;
    this.#router.restore(isLinkToView ? { ...place, front: place.front ?? 'view' } : place);
  }

  /** Sets query parameters in the current history entry, and in every entry that the user goes back to. */
  setQuery(query: Query): void {
    this.#query = { ...untrack(() => this.#query), ...query };
  }

  /** Replaces the whole query string of the current history entry. */
  replaceQuery(search: string): void {
    const url = urlWith(location.href);
    url.search = search;
    history.replaceState(history.state, '', url);
    this.#query = Object.fromEntries(Object.keys(this.#query).map((name) => [name, url.searchParams.get(name) ?? undefined]));
    this.#href = url.href;
  }

  /**
   * Sets the callback for Back and Forward. It opens the lesson or task that the URL names, or returns undefined if nothing has to change.
   */
  onVisit(switchCluster: () => Promise<void> | undefined): void {
    this.#switchCluster = switchCluster;
  }

  /** Syncs the URL with the router until the returned function is called. An embedded lab adds nothing to its host's history. */
  follow(isEmbedded: boolean): () => void {
    return $effect.root(() => {
      $effect(() => this.#write(isEmbedded));
      return on(window, 'popstate', () => this.#visit());
    });
  }

  #visit(): void {
    this.#isReturning = true;
    this.read();
    const { href } = location;
    const switching = this.#isSwitching ? undefined : this.#switchCluster?.();
    if (!switching) return;
    this.#isSwitching = true;
    void switching.finally(() => {
      this.#isSwitching = this.#isReturning = false;
      // Handle the URL again if the user has pressed Back or Forward once more in the meantime.
      if (location.href !== href) this.#visit();
    });
  }

  #write(isEmbedded: boolean): void {
    if (this.isSwitching || eraseState()) return;
    const { hash, start } = this.#router;
    const url = urlWith(location.href, this.#query);
    if (url.hash !== '' || hash !== hashOf(start.route)) url.hash = hash;
    const hasNavigated = this.#router.takeNavigation();
    if (hasNavigated) this.#isReturning = false;
    if (url.href !== location.href) history[hasNavigated && !isEmbedded ? 'pushState' : 'replaceState'](VISITED, '', url);
    else if (history.state !== VISITED && (url.hash || this.#query['lesson'])) history.replaceState(VISITED, '');
    this.#href = url.href;
  }
}
