/** Knows how much room the page has, and which of its regions cover the view. */
import { MediaQuery } from 'svelte/reactivity';

const PHONE_PX = 600;
const SIDE_PANEL_PX = 1100;
/** From this width on, a lesson is beside the view. An embedded lab has no rail, so it needs less. */
const TWO_COLUMNS_PX = { whole: 900, embedded: 720 };

type Region = 'terminal' | 'lesson' | 'editor' | 'search';

export class Layout {
  #widthPx = $state(0);
  readonly #short = new MediaQuery('max-height: 599.98px');
  readonly #shown: Record<Region, boolean> = $state({ terminal: false, lesson: false, editor: false, search: false });

  readonly isPhone = $derived(this.#widthPx < PHONE_PX);
  /** In a low frame, whatever isn't essential starts collapsed. */
  readonly isShort = $derived(this.#short.current);
  readonly hasRoomForPanel = $derived(this.#widthPx >= SIDE_PANEL_PX);
  /** A lesson has no room beside the view, and shows a small scene in its own column. */
  readonly isOneColumn: boolean;
  /** On a phone, the terminal takes the view's place. */
  readonly isTerminalShown = $derived(this.#shown.terminal);
  /** In one column, the lesson or task takes the view's place. */
  readonly isLessonShown = $derived(this.#shown.lesson);
  /** After `edit` in the terminal, the editor takes the view's place until its last tab closes or the user chooses a view. */
  readonly isEditorInFront = $derived(this.#shown.editor);
  readonly isSearching = $derived(this.#shown.search);

  constructor(isEmbedded: boolean, widthPx: number) {
    this.#widthPx = widthPx;
    this.isOneColumn = $derived(this.#widthPx < TWO_COLUMNS_PX[isEmbedded ? 'embedded' : 'whole']);
  }

  /** Takes the width that the page's container queries see. */
  resize(widthPx: number): void {
    this.#widthPx = widthPx;
  }

  show(regions: Partial<Record<Region, boolean>>): void {
    Object.assign(this.#shown, regions);
  }
}
