<!-- The rail: views only. What stands beside a view is in the panel. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { HELP, viewsOf, type ViewLink } from './view-links.ts';
  import Icon from '../../components/icon.svelte';

  const { router, learning, parameters } = getViews();
  const views = $derived(viewsOf(parameters, learning.isExam));
</script>

{#snippet link({ stage, icon }: ViewLink)}
  <button
    class="fine-print flex-column"
    type="button"
    aria-current={router.current === stage ? 'page' : undefined}
    onclick={() => router.choose(stage)}
  >
    <Icon name={icon} />
    {frameTexts().views[stage]}
  </button>
{/snippet}

<nav class="rail flex-column" aria-label={frameTexts().views.label} data-pane>
  {#each views as view (view.stage)}{@render link(view)}{/each}
  <span></span>
  {@render link(HELP)}
</nav>

<style>
  nav {
    align-items: center;
    gap: var(--s1);
    padding: var(--s2h) var(--s0h);
    border-right: 1px solid var(--line);
    background: var(--panel);
  }
  span {
    flex: 1;
  }
  button {
    --icon: 20px;
    --icon-stroke: 1.7;
    align-items: center;
    gap: 3px;
    width: 100%;
    padding: 7px 0 var(--s1h);
    border-radius: var(--radius-small);
    letter-spacing: -0.01em;
  }
  button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>
