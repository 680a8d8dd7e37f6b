<!-- The lesson's header: the back link, the title, its position in the track, the menu and the stepper. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import Stepper from './stepper.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { textLanguage } from '../steps/text-language.ts';

  const { path, isMenuOpen, onMenu }: { path: PathView; isMenuOpen: boolean; onMenu: (isOpen: boolean) => void } = $props();
  const { router, layout, parameters } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().lesson);
  const { id, title } = $derived(view.lesson);
  const core = $derived(path.placeOf(id));
  const place = $derived(core ? texts.place(core.place, core.count) : path.deeper.some((head) => head.id === id) ? texts.deeper : '');
</script>

<div class={['head', { compact: layout.isCompact, short: layout.isShort }]}>
  <div class="row flex-row">
    {#if !parameters.embed}
      <Button variant="link" data-does="all" onclick={() => router.go('learn')}>
        <Icon name="ChevronLeft" />
        {frameTexts().views.learn}
      </Button>
    {/if}
    <div class="title flex-wrap">
      <h2 class="truncated" lang={textLanguage(view.lesson)} {title}>{title}</h2>
      {#if !parameters.embed}<span class="fine-print">{place}</span>{/if}
    </div>
    <Button
      variant="link"
      class="menu"
      data-does="menu"
      aria-label={texts.menu}
      title={texts.menu}
      aria-expanded={isMenuOpen}
      onclick={() => onMenu(!isMenuOpen)}
    >
      <Icon name="Ellipsis" />
    </Button>
  </div>
  <Stepper />
</div>

<style>
  .head {
    padding: 7px var(--lesson-side) var(--s2);
    border-bottom: 1px solid var(--line-soft);
  }
  .row {
    gap: var(--s2);
    margin-bottom: var(--s0h);
    white-space: nowrap;
  }
  /* If the title needs the room, the lesson's position in its track wraps to a hidden second line. */
  .title {
    flex: 1;
    justify-content: space-between;
    gap: var(--s2);
    height: 20px;
    overflow: clip;
    line-height: 20px;
    min-width: 0;
  }
  h2 {
    font-size: var(--text);
    font-weight: 700;
    line-height: inherit;
  }
  .row > :global(.link) {
    min-width: 24px;
    min-height: 24px;
  }
  .row > :global(.menu) {
    margin-right: -4px;
    border-radius: var(--radius-cell);
    color: var(--ink);
  }
  .row > :global(.menu[aria-expanded='true']) {
    background: var(--accent-soft);
  }
  .short {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s2);
    padding-block: var(--s1);
  }
  .short .row {
    flex: 9 1 100px;
    min-width: 0;
    margin: 0;
  }
  .short .row:has(:global([data-does='all'])) {
    flex-basis: 220px;
  }
  .short > :global(ol) {
    flex: auto;
  }
  :is(.short, .compact) :global(li:not(:last-child)::after) {
    margin: 0 1px;
  }
  .compact {
    margin: calc(-1 * var(--s3h)) 0 var(--s3);
    padding: 0;
  }
  .compact .row > :global(.link) {
    justify-content: center;
    min-width: 44px;
    min-height: 44px;
  }
</style>
