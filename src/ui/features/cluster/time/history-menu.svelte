<!-- Every step that can be undone, newest first, and the named snapshots. It opens from the time bar, on the side that has more room. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import NamedSnapshots from '../../workbench/saved-clusters/named-snapshots.svelte';
  import { undoTexts } from '../../../i18n/en/undo.ts';
  import { textOf } from '../../../i18n/text-of.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import StepVerbs from './step-verbs.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Popover from '../../../components/popover.svelte';

  const { lab } = getViews();
  const id = $props.id();
  const texts = $derived(undoTexts().history);
  const steps = $derived(lab.undo.loaded?.history.steps.toReversed() ?? []);
</script>

<Popover label={texts.title}>
  {#snippet trigger(props)}<Button variant="quiet" aria-label={texts.title} {...props}
      ><Icon name="List" /> <span class="wide">{texts.title}</span></Button
    >{/snippet}
  {#snippet children(close)}
    <h3>{texts.steps}</h3>
    <p class="fine-print">{steps.length === 0 ? texts.empty : texts.limits}</p>
    <ol class="plain-list">
      {#each steps as step (step.order)}
        <li>
          <span id="{id}-{step.order}"><time class="soft">{clockText(step.snapshot.wallMs)}</time> {textOf(step.label)}</span>
          <div class="flex-wrap" role="group" aria-labelledby="{id}-{step.order}"><StepVerbs {step} onChoose={close} /></div>
        </li>
      {/each}
    </ol>
    <NamedSnapshots onChoose={close} />
  {/snippet}
</Popover>

<style>
  p {
    margin: var(--s1h) 0;
  }
  ol {
    max-height: 230px;
    overflow: auto;
  }
  li {
    padding: var(--s1h) var(--s0h);
    border-top: 1px solid var(--line);
  }
  li div {
    gap: var(--s1h);
    margin-top: var(--s1);
  }
  @container page (max-width: 599.98px) {
    .wide {
      display: none;
    }
  }
</style>
