<!--
  A code editor that fills its parent and loads CodeMirror on first use. Use one editor for each file, because it keeps the undo history.
  The text comes back exactly as it went in: only "\n" ends a line, and a "\r" shows as a control character.
  Start reading at editor.ts, which sets up CodeMirror. checking.ts runs the syntax and schema checks.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Lab } from '#lab';
  import { editorTexts } from '#texts/en/editor.ts';
  import NotLoaded from '../../../components/not-loaded.svelte';
  import type { Editor } from './editor.ts';
  import type { EditorLanguage, EditorStatus } from './status.ts';
  import ErrorBoundary from '../../../components/error-boundary.svelte';

  interface Props {
    text: string;
    label: string;
    language: EditorLanguage;
    /** Reaches the cluster's API. Without it, the editor checks only syntax. */
    fetch?: Lab['fetch'];
    isReadOnly?: boolean;
    onSave?: () => void;
    onStatus?: (status: EditorStatus) => void;
  }
  // eslint-disable-next-line prefer-const -- Svelte allows only one $props(), and a bindable prop needs let
  let { text = $bindable(), label, language, fetch, isReadOnly = false, onSave, onStatus }: Props = $props();
  let editor = $state.raw<Editor>();
  let wantsFocus = false;
  const hasApi = $derived(fetch !== undefined);
  const settings = $derived({ label, language, isReadOnly, hasApi, texts: editorTexts() });

  /** Focuses the editor, as soon as it has loaded. */
  export function focus(): void {
    wantsFocus = !editor;
    editor?.focus();
  }

  export function showNextProblem(): void {
    editor?.showNextProblem();
  }

  function mount(host: HTMLElement, EditorClass: typeof Editor): () => void {
    const created = new EditorClass(host, text, settings, {
      fetch: (input, init) => fetch!(input, init),
      onChange: (changed) => (text = changed),
      onSave: () => onSave?.(),
      onStatus: (status) => untrack(() => onStatus?.(status)),
    });
    editor = created;
    if (wantsFocus) created.focus();
    return () => created.destroy();
  }

  $effect(() => editor?.setText(text));
  $effect(() => editor?.configure(settings));

  const load = () => import('./editor.ts');
  let loading = $state.raw(load());
</script>

{#await loading}
  <p class="soft" role="status">{editorTexts().loading}</p>
{:then { Editor: EditorClass }}
  <ErrorBoundary>
    <div class="code-editor" data-editor data-pane-focus {@attach (host) => untrack(() => mount(host, EditorClass))}></div>
  </ErrorBoundary>
{:catch error}
  <NotLoaded {error} retry={() => (loading = load())} />
{/await}

<style>
  .code-editor,
  p {
    flex: 1;
    height: 100%;
    min-width: 0;
    min-height: 0;
  }
  .code-editor {
    container-type: inline-size;
  }
  p {
    padding: var(--s3) var(--s4);
  }
</style>
