/** Holds the editor's tabs and the state of the Files view. Their code loads on first use. */
import { untrack } from 'svelte';

interface EditorTabs {
  readonly tabs: readonly unknown[];
}

/** The message that the Files view shows after a file action. If `path` is set, the file tree also reveals that file or folder. */
interface FilesStatus {
  readonly text: () => string;
  readonly isBad?: boolean;
  readonly path?: string | undefined;
}

export class Workbench {
  #editor = $state.raw<EditorTabs>();
  #status = $state.raw<FilesStatus>();
  #isEditorShown = $state(false);
  #isRecoveredShown = $state(false);

  readonly hasTabs = $derived(Boolean(this.#editor?.tabs.length));
  readonly status = $derived(this.#status);
  /** Whether the Files view shows the editor instead of the tree, if it has room for only one of them. */
  readonly isEditorShown = $derived(this.#isEditorShown);

  readonly isRecoveredShown = $derived(this.#isRecoveredShown);

  /** Returns the editor's tabs, creating them on the first call. */
  editor<Tabs extends EditorTabs>(create: () => Tabs): Tabs {
    return untrack(() => (this.#editor ??= create())) as Tabs;
  }

  report(status: FilesStatus | undefined): void {
    this.#status = status;
  }

  showRecovered(isShown: boolean): void {
    this.#isRecoveredShown = isShown;
  }

  showEditor(isShown: boolean): void {
    this.#isEditorShown = isShown;
  }
}
