<!-- The lesson's header: the way back, its title and place on the path, its menu, and the stepper. On a phone it replaces the page's. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import Stepper from './stepper.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { simulatedText } from '../../../model/versions.ts';
  import { textLanguage } from '../steps/text-language.ts';

  const { path, isMenuOpen, onMenu }: { path: PathView; isMenuOpen: boolean; onMenu: (isOpen: boolean) => void } = $props();
  const { lab, router, layout, parameters } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().lesson);
  const { id, title } = $derived(view.lesson);
  const isPhone = $derived(layout.isPhone && !parameters.embed);
  const core = $derived(path.placeOf(id));
  const place = $derived(core ? texts.place(core.place, core.count) : path.deeper.some((head) => head.id === id) ? texts.deeper : '');
</script>

<div class="head" class:phone={isPhone} class:short={layout.isShort && !layout.isPhone}>
  <div class="row flex-row">
    {#if !parameters.embed}
      <Button
        variant="link"
        data-does="all"
        aria-label={isPhone || layout.isShort ? frameTexts().views.learn : undefined}
        onclick={() => router.go('learn')}><Icon name="ChevronLeft" /> {isPhone || layout.isShort ? '' : frameTexts().views.learn}</Button
      >
    {/if}
    <div class="title">
      <h2 class="truncated" lang={textLanguage(view.lesson)} {title}>{title}</h2>
      {#if isPhone}<Button variant="link" class="simulated" onclick={() => router.go('help')}>{simulatedText(lab.versions)}</Button>{/if}
    </div>
    {#if isPhone && parameters.panels.includes('terminal')}
      <Button variant="link" data-does="terminal" onclick={() => view.showTerminal()}>{frameTexts().views.terminal}</Button>
    {:else if !parameters.embed && !layout.isShort}<span class="soft">{place}</span>{/if}
    <Button
      variant="link"
      class="menu"
      data-does="menu"
      aria-label={texts.menu}
      title={texts.menu}
      aria-expanded={isMenuOpen}
      onclick={() => onMenu(!isMenuOpen)}><Icon name="Ellipsis" /></Button
    >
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
  .title {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font-size: var(--text);
    font-weight: 700;
  }
  .soft,
  .title > :global(.simulated) {
    font-size: var(--text-small);
    color: var(--ink-soft);
  }
  :is(.row, .title) > :global(.link) {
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
  .phone {
    padding-top: var(--s1);
  }
  .phone .row > :global(.link) {
    min-width: 32px;
    min-height: 44px;
    text-decoration: none;
  }
  .phone .row > :global(.link:first-child) {
    margin-inline: -8px -4px;
    font-size: var(--text-title);
  }
  .title > :global(.simulated) {
    display: block;
    max-width: 100%;
    margin-block: -2px;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .short {
    display: flex;
    gap: var(--s2);
    padding-block: var(--s1);
  }
  .short .row {
    flex: 1;
    gap: 0;
    min-width: 100px;
    margin: 0;
  }
  .short :global(li:not(:last-child)::after) {
    margin: 0 1px;
  }
</style>
