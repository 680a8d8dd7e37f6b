<!-- How the page looks and which language it speaks: a button in the head, and the choices below it. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { LANGUAGES, switchLanguage, type Language } from '../../i18n/languages.ts';
  import { reasonOf } from '../../i18n/reason-of.ts';
  import { activeLanguage } from '../../i18n/active-language.svelte.ts';
  import { DISPLAY_MODES, THEMES } from '../../state/parameters.ts';
  import { keepChoice } from '../../state/preferences/kept-choices.ts';
  import { effectiveDisplayMode, WANTS_CONTRAST } from '../../state/preferences/appearance.ts';

  const { lab, preferences } = getViews();
  const id = $props.id();
  const wantsContrast = new MediaQuery(WANTS_CONTRAST);
  /** Until its texts are there, or cannot be had. */
  let requestedLanguage = $state<Language>();
  const texts = $derived(frameTexts().looks);

  async function chooseLanguage(language: Language): Promise<void> {
    requestedLanguage = language;
    try {
      await switchLanguage(language);
      keepChoice('language', language);
    } catch (error) {
      lab.notify(() => frameTexts().looks.notLoaded(LANGUAGES[language], reasonOf(error)), 'bad');
    } finally {
      requestedLanguage = undefined;
    }
  }
</script>

{#snippet choices<T extends string>(title: string, all: readonly (readonly [T, string])[], chosen: string, choose: (one: T) => void)}
  <fieldset>
    <legend>{title}</legend>
    {#each all as [one, name] (one)}
      <label><input type="radio" name="{id}-{title}" value={one} checked={chosen === one} onchange={() => choose(one)} /> {name}</label>
    {/each}
  </fieldset>
{/snippet}

<button type="button" class="open" popovertarget="{id}-looks" title={texts.open}>
  <span aria-hidden="true">◐</span>
  {activeLanguage().toUpperCase()}<span class="visually-hidden">: {texts.open}</span>
</button>
<div id="{id}-looks" class="menu" popover>
  {@render choices(
    texts.language,
    Object.entries(LANGUAGES) as [Language, string][],
    requestedLanguage ?? activeLanguage(),
    chooseLanguage,
  )}
  {@render choices(
    texts.theme,
    THEMES.map((each) => [each, texts.themes[each]] as const),
    preferences.theme,
    (theme) => preferences.chooseTheme(theme),
  )}
  {@render choices(
    texts.looks,
    DISPLAY_MODES.map((each) => [each, texts.names[each]] as const),
    effectiveDisplayMode(preferences.displayMode, wantsContrast.current),
    (mode) => preferences.chooseDisplayMode(mode),
  )}
</div>

<style>
  .open {
    height: 28px;
    padding: 0 9px;
    border: 1px solid var(--line-control);
    border-radius: 14px;
    background: none;
    font-size: var(--text-small);
    line-height: 1;
  }
  .menu {
    position: fixed;
    inset: var(--head) var(--s2) auto auto;
    margin: 4px 0 0;
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
    color: var(--ink);
    box-shadow: var(--shadow);
  }
  fieldset {
    display: flex;
    flex-direction: column;
    margin: 0;
    padding: 0;
    border: 0;
  }
  fieldset + fieldset {
    margin-top: var(--s3);
  }
  legend {
    padding: 0 0 2px;
    font-size: var(--text-small);
    color: var(--ink-soft);
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 30px;
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
