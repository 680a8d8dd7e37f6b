<!-- Replaces the current cluster with a preset or a customized one, after a confirmation. Start at presets.ts. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { completeSpec, whySpecInvalid, type ClusterSpec } from '#spec';
  import { componentTexts } from '#texts/en/components.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { panelTexts } from '#texts/en/panel.ts';
  import { evenMembersNotice, machineCosts } from '#diagnoses';
  import Button from '../../../components/button.svelte';
  import Confirm from '../../../components/confirm.svelte';
  import Dialog from '../../../components/dialog.svelte';
  import Notice from '../../../components/notice.svelte';
  import { getViews } from '../../../state/context.ts';
  import PresetCards from './preset-cards.svelte';
  import { endOfLifeNote } from './end-of-life.ts';
  import { changesFor, PRESETS, shapeOf, type Preset, type Shape } from './presets.ts';
  import { courseSpec, replaceCluster } from './replace-cluster.ts';
  import ShapeFields from './shape-fields.svelte';

  const { present, onClose }: { present: ClusterSpec; onClose: () => void } = $props();
  const views = getViews();
  const words = $derived(panelTexts().newCluster);
  const ofCourse = courseSpec();
  const presets: readonly Preset[] = ofCourse ? [{ id: 'course', shape: shapeOf(ofCourse) }, ...PRESETS] : PRESETS;
  let dialog: Dialog;
  let preset = $state.raw(presets.find(({ id }) => id === 'course' || id === 'stacked')!);
  /** The values in the form. It's undefined while the presets are showing. */
  let customized = $state.raw<Shape>();
  let isConfirming = $state(false);
  const shape = $derived(customized ?? preset.shape);
  const isBlank = $derived(shape.controlPlanes === 0);
  const changes = $derived(changesFor(shape, present, ofCourse ?? present));
  const even = $derived(isBlank ? undefined : evenMembersNotice(shape));
  const endOfLife = $derived(endOfLifeNote(shape.kubernetesVersion));
  const costs = $derived(machineCosts(shape));
  let problem = $state<string>();

  function confirm(event: SubmitEvent): void {
    event.preventDefault();
    problem = whySpecInvalid(completeSpec(changes))[0];
    isConfirming = problem === undefined;
  }

  function show(values: Shape | undefined): void {
    customized = values;
    problem = undefined;
    isConfirming = false;
  }

  async function answer(isConfirmed: boolean): Promise<void> {
    isConfirming = false;
    if (!isConfirmed) return;
    // Read the choices first, because closing the dialog unmounts it.
    const needsTaintRemoved = preset.id === 'oneNode' && !isBlank && shape.workers === 0;
    const wanted = { shape, needsTaintRemoved };
    dialog.close();
    void replaceCluster(views, wanted);
    await tick();
    // The button that opened the dialog is gone if it was in the Settings panel.
    if (document.activeElement === document.body) document.querySelector<HTMLElement>('header .settings')?.focus();
  }
</script>

<!-- Escape closes only the dialog, and not the panel around it. -->
<Dialog
  bind:this={dialog}
  class="new-cluster"
  heading={frameTexts().head.newCluster}
  {onClose}
  onkeydown={(event) => event.key === 'Escape' && event.stopPropagation()}
>
  <form class="flex-column" onsubmit={confirm}>
    <div class="choices flex-column">
      {#if customized}<ShapeFields first={preset.shape} onChange={show} />
      {:else}<PresetCards {presets} chosen={preset} onChoose={(chosen) => (preset = chosen)} />{/if}
      <p class="fine-print">{isBlank ? words.onlyHosts : words.machines(costs.all, costs.parts)}</p>
      {#if endOfLife}<Notice class="compact-text" role="status">{endOfLife}</Notice>{/if}
      {#if even}<Notice class="compact-text" role="status">{even}</Notice>{/if}
    </div>
    <div class="actions flex-wrap">
      <Button onclick={() => show(customized ? undefined : preset.shape)}>{customized ? words.back : words.customize}</Button>
      {#if !isConfirming}<Button onclick={() => dialog.close()}>{componentTexts().cancel}</Button>{/if}
      <Button type="submit" variant={!isConfirming && 'primary'}>{words.begin}</Button>
    </div>
    {#if isConfirming}<Confirm question={words.deletes} action={words.confirm} onAnswer={answer} />{/if}
    {#if problem}<Notice tone="error">{problem}</Notice>{/if}
  </form>
</Dialog>

<style>
  :global(dialog.new-cluster) {
    width: 800px;
    white-space: normal;
  }
  form,
  .choices {
    gap: var(--s3);
    min-height: 0;
  }
  /* The padding leaves room for the focus ring. */
  .choices {
    margin: calc(-1 * var(--s1));
    padding: var(--s1);
    overflow: auto;
  }
  .actions {
    justify-content: end;
    gap: var(--s2);
  }
  .actions > :global(button) {
    min-height: 36px;
  }
  .actions > :global(:first-child) {
    margin-right: auto;
  }
</style>
