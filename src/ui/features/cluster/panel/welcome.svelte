<!-- Tells a newcomer what this is, and offers lesson 1. Once it's dismissed, the side panel keeps only the button. `isBrief` puts it above the scene, for when the panel is hidden. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { FIRST_LESSON } from '../../../model/lessons-about.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import { keptChoice } from '../../../state/preferences/kept-choices.ts';

  const { isBrief = false }: { isBrief?: boolean } = $props();
  const views = getViews();
  const { lab, router, learning, parameters, preferences } = views;
  const texts = $derived(frameTexts().lessons);
  const isNew = $derived(!learning.session && !keptChoice('lessons', ['begun']));
  const isOpen = $derived(isNew && !preferences.isWelcomeDismissed);

  function dismiss({ currentTarget }: { currentTarget: HTMLElement }): void {
    // The focused button disappears, so the focus moves to the next one.
    const buttons = [...currentTarget.closest('main')!.querySelectorAll<HTMLElement>('button:enabled')].filter((each) => each.offsetParent);
    buttons[buttons.indexOf(currentTarget) + (isBrief ? 1 : -1)]?.focus();
    preferences.dismissWelcome();
  }
</script>

{#if !learning.session && !lab.failover.story && !parameters.embed && !parameters.readonly && parameters.panels.includes('lesson') && (isOpen || !isBrief)}
  <div class="welcome" class:open={isOpen} class:brief={isBrief}>
    {#if isOpen}<p><b>Tabernetes</b> {texts.invitation}</p>{/if}
    <button
      type="button"
      class="verb"
      class:main={isNew && lab.clock.status.rate > 0}
      disabled={!lab.lab}
      onclick={() => (isNew ? openLesson(views, FIRST_LESSON) : router.go('learn'))}>{isNew ? texts.start : texts.goOn}</button
    >
    {#if isOpen}<button type="button" class="verb" onclick={dismiss}>{texts.dismiss}</button>{/if}
  </div>
{/if}

<style>
  .welcome {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin-bottom: 12px;
  }
  .open {
    padding-bottom: 12px;
    border-bottom: 1px solid var(--line);
  }
  p {
    flex: 1 1 300px;
    font-size: var(--text-read);
    line-height: 1.35;
  }
  .brief {
    display: none;
    margin: 0;
    padding: 8px 14px;
    background: var(--panel);
  }
  @container page (max-width: 1099.98px) {
    :global(.page:not(.panel-open)) .brief {
      display: flex;
    }
    /* Both offers together would leave too little room for the scene. */
    :global(#page) .brief + :global(.invitation) {
      display: none;
    }
  }
</style>
