/** The page's layout state: its size, and whether the terminal, the lesson, the editor or the search covers the main view. */

const SIDE_PANEL_PX = 1100;
const SHORT_PX = 600;
/**
 * The smallest size for the full layout. A smaller page is compact. For an embed only the width counts, because its height may follow its
 * content.
 */
const FULL_LAYOUT_PX = { whole: { width: 900, height: 480 }, embedded: { width: 720, height: 0 } };

type Region = 'terminal' | 'lesson' | 'editor' | 'search';
export type PageTab = 'lesson' | 'view' | 'terminal';
export type LargeRegion = 'terminal' | 'scene';

export class Layout {
  #widthPx = $state(0);
  #heightPx = $state(0);
  #stepLarge = $state<LargeRegion>();
  #chosenLarge = $state<LargeRegion>();
  readonly #shown: Record<Region, boolean> = $state({ terminal: false, lesson: false, editor: false, search: false });

  /** Whether the page shows only one tab at a time: the lesson, the view or the terminal. */
  readonly isCompact: boolean;
  /** Whether a compact page's lesson tab also shows the view. A step that is about output needs the room for that. */
  readonly hasPictureInStep: boolean;
  /** Whether the page is so short that whatever isn't essential starts collapsed. */
  readonly isShort = $derived(this.#heightPx < SHORT_PX);
  readonly hasRoomForPanel = $derived(this.#widthPx >= SIDE_PANEL_PX);
  /** Whether a compact page is showing the terminal instead of the view and the lesson. */
  readonly isTerminalShown = $derived(this.#shown.terminal);
  /** Whether a compact page is showing the lesson or task instead of the view. */
  readonly isLessonShown = $derived(this.#shown.lesson);
  readonly isReadingStep = $derived(this.#stepLarge === 'terminal');
  /** The region that gets most of the height beside a lesson. It's undefined outside lessons. */
  readonly large = $derived(this.#stepLarge && (this.#shown.editor ? 'scene' : (this.#chosenLarge ?? this.#stepLarge)));
  /** Whether the editor replaces the view. It does after `edit` in the terminal, until its last tab closes or the user chooses a view. */
  readonly isEditorInFront = $derived(this.#shown.editor);
  readonly isSearching = $derived(this.#shown.search);

  constructor(isEmbedded: boolean, widthPx: number, heightPx: number) {
    const least = FULL_LAYOUT_PX[isEmbedded ? 'embedded' : 'whole'];
    this.resize(widthPx, heightPx);
    this.isCompact = $derived(this.#widthPx < least.width || this.#heightPx < least.height);
    this.hasPictureInStep = $derived(this.isCompact && !isEmbedded && this.#stepLarge === 'scene');
  }

  /** Records the page's size, as its container queries see it. */
  resize(widthPx: number, heightPx: number): void {
    [this.#widthPx, this.#heightPx] = [widthPx, heightPx];
  }

  /** Returns which of the page's tabs is in front. */
  tabAmong(tabs: readonly PageTab[]): PageTab | undefined {
    return (['terminal', 'lesson', 'view'] as const).find((tab) => tabs.includes(tab) && (tab === 'view' || this.#shown[tab])) ?? tabs[0];
  }

  /** Sets the region that is large in a new lesson step, and clears the learner's override. */
  startStep(large: LargeRegion | undefined): void {
    [this.#stepLarge, this.#chosenLarge] = [large, undefined];
  }

  /** Overrides the step's large region, or returns to it with `undefined`. */
  enlarge(large: LargeRegion | undefined): void {
    this.#chosenLarge = large;
  }

  show(regions: Partial<Record<Region, boolean>>): void {
    Object.assign(this.#shown, regions);
  }
}
