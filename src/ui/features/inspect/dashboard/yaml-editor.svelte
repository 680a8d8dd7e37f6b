<!-- Edits an object, or creates some. The API server first checks them in a dry run, and nothing is saved until the user has seen the diff. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import CodeEditor from '../../workbench/editor/code-editor.svelte';
  import DiffView from '../../workbench/editor/diff-view.svelte';
  import StatusLine from '../../workbench/editor/status-line.svelte';
  import type { EditorStatus } from '../../workbench/editor/status.ts';
  import { getDashboard } from './context.ts';
  import { draftFileName, leftDraft } from './left-draft.ts';
  import { ObjectDraft, type DraftTarget } from './object-draft.svelte.ts';
  import type { Saved } from './plan.ts';
  import Button from '../../../components/button.svelte';
  import { getViews } from '../../../state/context.ts';
  import { placeOf } from '../../../state/place.ts';
  import { newFileId } from '../../../state/device/recovered-files.svelte.ts';

  interface Props extends DraftTarget {
    /** `saved` is undefined if the user canceled. */
    onClose: (saved?: Saved) => void;
  }
  const { onClose, ...target }: Props = $props();
  const { api, task: pageTask } = getDashboard();
  const draft = new ObjectDraft(api, () => target);
  const isNew = $derived(target.createsIn !== undefined);
  const warnings = $derived(draft.preview?.warnings ?? []);
  const texts = $derived(dashboardTexts().yaml);
  let editor = $state<CodeEditor>();
  let mainButton = $state<HTMLElement>();
  let status = $state.raw<EditorStatus>();

  const views = getViews();
  const { recovered } = views;
  const place = placeOf(views);
  const left = untrack(() => (isNew ? leftDraft(views, target.path) : undefined));
  const id = left?.id ?? newFileId();
  if (left) draft.text = left.text;

  $effect(() => {
    const path = draftFileName(target.path);
    const data = draft.isChanged ? draft.text : undefined;
    untrack(() =>
      data === undefined ? recovered.remove(id) : recovered.keepDraft({ id, path, data, origin: place.title, draft: { place: place.key } }),
    );
  });
  $effect(() => () => recovered.release(id));

  function close(saved?: Saved): void {
    recovered.remove(id);
    onClose(saved);
  }

  async function check(): Promise<void> {
    await draft.check();
    if (draft.preview) mainButton?.focus();
  }

  async function save(): Promise<void> {
    const saved = await draft.save();
    if (!saved) return;
    close(saved);
    // Wait a tick before showing the result, because navigating to the new object's page clears the page's task.
    await tick();
    pageTask.reset(draft.task.command, draft.task.requests);
    pageTask.message = saved.summary;
  }

  async function backToEditor(): Promise<void> {
    draft.preview = undefined;
    await tick();
    editor?.focus();
  }

  $effect(() => editor?.focus());
</script>

<div class="yaml-editor">
  <div class="tools wrapping-row">
    <Button variant="primary" aria-disabled={draft.task.isBusy} bind:element={mainButton} onclick={draft.preview ? save : check}>
      {#if isNew}{draft.preview ? texts.create : texts.check}{:else}{draft.preview ? texts.apply : texts.review}{/if}
    </Button>
    {#if draft.preview}
      <Button onclick={backToEditor}>{texts.back}</Button>
    {:else if draft.isChanged}
      <Button onclick={() => (draft.discard(), editor?.focus())}>{texts.discard}</Button>
    {/if}
    <Button onclick={() => close()}>{texts.cancel}</Button>
    <span class="soft" role="status">
      {draft.task.isBusy ? dashboardTexts().asking : !draft.preview ? '' : warnings.length > 0 ? texts.notSaved : texts.accepted}
    </span>
  </div>
  {#if draft.task.error || warnings.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard has to reach what scrolls) -->
    <p class={['breakable', { warning: !draft.task.error }]} role="alert" tabindex="0">{draft.task.errorText || warnings.join('\n')}</p>
  {/if}
  {#if draft.preview}<DiffView before={draft.preview.before} after={draft.preview.after} />{/if}
  <div class="frame" hidden={draft.preview !== undefined}>
    <CodeEditor
      bind:this={editor}
      bind:text={draft.text}
      label={texts.label}
      language="yaml"
      fetch={api.fetch}
      onSave={check}
      onStatus={(next) => (status = next)}
    />
    <StatusLine {status} onShowProblem={() => editor?.showNextProblem()} />
  </div>
</div>

<style>
  .yaml-editor,
  .frame:not([hidden]) {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .yaml-editor {
    gap: var(--s2);
  }
  .frame:not([hidden]) {
    flex-basis: 0;
    min-height: 160px;
    border: 1px solid var(--line);
  }
  .tools {
    gap: var(--s1h);
  }
  p {
    flex: none;
    max-height: 6em;
    overflow: auto;
    padding-left: var(--s2);
    border-left: 3px solid var(--bad);
    white-space: pre-line;
  }
  .warning {
    border-color: var(--warn);
  }
</style>
