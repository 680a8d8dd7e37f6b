<!--
  The text of a link such as `[etcd](#etcd)`. In an open lesson it leads to the map. A kind that the map doesn't have, such as `#volume`,
  opens its glossary card instead. In a task and on paper, it's only a chip.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import KindChip from '../../../components/kind-chip.svelte';
  import { getViews } from '../../../state/context.ts';
  import Term from '../../inspect/glossary/term.svelte';
  import { GENERAL_KINDS } from '../../inspect/glossary/terms.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import { kindOfTarget } from './link-chips.ts';
  import { leadsSomewhere } from './map-targets.ts';
  import SeeLink from './see-link.svelte';
  import { getStaticText } from './static-text.ts';

  /** A longer chip may wrap. This is the length of "cloud controller manager". */
  const WHOLE_MAX = 24;

  interface Props {
    target: string;
    /** The link's text without its markup. */
    text: string;
    isChip: boolean;
    isPredicting: boolean;
    children: Snippet;
  }

  const { target, text, isChip, isPredicting, children }: Props = $props();
  const paper = getStaticText();
  const open = paper ? undefined : { views: getViews(), view: getLesson() };
  const kind = $derived(isChip ? kindOfTarget(target, (paper?.cluster() ?? open?.view.lesson.cluster)?.hosts ?? []) : undefined);
  const term = $derived(GENERAL_KINDS.find((each) => each === target && open && !leadsSomewhere(target, open.views)));
</script>

{#snippet name()}
  {#if kind}<KindChip {kind} wraps={text.length > WHOLE_MAX}>{@render children()}</KindChip>{:else}{@render children()}{/if}
{/snippet}

{#if !open || (term && !kind)}{@render name()}{:else if term}<Term id={term} {text} isBrief={isPredicting} chip={name} />{:else}<SeeLink
    target={target === 'kubectl' ? 'workstation' : target}
    isOneWord={text.length <= WHOLE_MAX && !text.includes(' ')}
  >
    {@render name()}
  </SeeLink>{/if}
