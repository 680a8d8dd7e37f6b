/** Virtual scrolling for long tables. It renders only the visible rows, a few around them, and the focused row. */
import { tick, untrack } from 'svelte';
import { idOf, type TableRow } from './table-rows.ts';

export const ROW_PX = 30;
const AROUND = 8;

/** Preserves the scroll position while rows change. Create it during component initialization. */
export class RowWindow {
  box = $state<HTMLElement>();
  scrolledPx = $state(0);
  heightPx = $state(0);
  focusedId = $state('');
  #rows = $state.raw<readonly TableRow[]>([]);
  #view = '';
  readonly #focused = $derived(this.focusedId === '' ? -1 : this.#rows.findIndex((row) => idOf(row) === this.focusedId));

  readonly #end = $derived(Math.ceil((this.scrolledPx + this.heightPx) / ROW_PX) + AROUND);

  /** The rows to render, with their indexes in the full list. */
  readonly drawn = $derived.by(() => {
    const last = Math.min(this.#rows.length, this.#end);
    const first = Math.max(0, last - Math.ceil(this.heightPx / ROW_PX) - 2 * AROUND);
    const places = Array.from({ length: last - first }, (_, at) => first + at);
    if (this.#focused >= last) places.push(this.#focused);
    else if (this.#focused >= 0 && this.#focused < first) places.unshift(this.#focused);
    return places.map((at) => ({ at, row: this.#rows[at]! }));
  });

  /** The table scrolls to the top when `view`, a key for the sort order and filter, changes. */
  constructor(rows: () => readonly TableRow[], view: () => string) {
    $effect.pre(() => {
      const now = [rows(), view()] as const;
      untrack(() => void this.#setRows(...now));
    });
  }

  async #setRows(rows: readonly TableRow[], view: string): Promise<void> {
    const { box } = this;
    const focused = document.activeElement;
    const beforePx = box?.scrollTop ?? 0;
    const wantedPx = view === this.#view && beforePx > 0 ? beforePx + this.#shift(rows, Math.floor(beforePx / ROW_PX)) * ROW_PX : 0;
    this.#rows = rows;
    this.#view = view;
    this.scrolledPx = wantedPx;
    await tick();
    if (box && wantedPx !== beforePx) box.scrollTop = wantedPx;
    // Moving an element drops its focus, so restore it. If the element was removed, focus the table.
    if (focused instanceof HTMLElement && focused !== document.body && document.activeElement === document.body)
      (focused.isConnected ? focused : box)?.focus({ preventScroll: true });
  }

  /** Returns how far the first unchanged visible row has moved in the new `rows`, so that scrolling by as much keeps it in place. */
  #shift(rows: readonly TableRow[], top: number): number {
    const anchor = this.#rows.slice(top, top + 4 * AROUND).find((row) => rows.includes(row));
    return anchor ? rows.indexOf(anchor) - this.#rows.indexOf(anchor) : 0;
  }
}
