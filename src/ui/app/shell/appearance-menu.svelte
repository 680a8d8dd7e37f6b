<!-- The header's menu for the language, theme and display mode. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { frameTexts } from '#texts/en/frame.ts';
  import { languageName, languagesOf, switchLanguage } from '#texts/languages.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { getViews } from '../../state/context.ts';
  import { DISPLAY_MODES, THEMES } from '../../state/parameters.ts';
  import { keepChoice } from '../../state/preferences/kept-choices.ts';
  import { effectiveDisplayMode, WANTS_CONTRAST } from '../../state/preferences/appearance.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Popover from '../../components/popover.svelte';
  import { pageCourse } from '../../state/page-course.ts';

  const { lab, layout, preferences } = getViews();
  const id = $props.id();
  const wantsContrast = new MediaQuery(WANTS_CONTRAST);
  /** The chosen language while its texts are loading. */
  let requestedLanguage = $state<string>();
  const texts = $derived(frameTexts().looks);

  async function chooseLanguage(language: string): Promise<void> {
    requestedLanguage = language;
    try {
      await switchLanguage(language, pageCourse());
      keepChoice('language', language);
    } catch (error) {
      lab.notify(
        () => frameTexts().looks.notLoaded(languageName(language), reasonOf(error)),
        'bad',
        () => chooseLanguage(language),
      );
    } finally {
      requestedLanguage = undefined;
    }
  }
</script>

{#snippet choices<T extends string>(title: string, all: readonly (readonly [T, string])[], chosen: string, choose: (one: T) => void)}
  <fieldset class="flex-column">
    <legend class="fine-print">{title}</legend>
    {#each all as [one, name] (one)}
      <label class="flex-row">
        <input type="radio" name="{id}-{title}" value={one} checked={chosen === one} onchange={() => choose(one)} />
        {name}
      </label>
    {/each}
  </fieldset>
{/snippet}

<Popover label={texts.open}>
  {#snippet trigger(props)}<Button variant="quiet" title={texts.open} {...props}>
      {#if !layout.isCompact}<Icon name="Contrast" />{/if}
      {activeLanguage().toUpperCase()}<span class="visually-hidden">: {texts.open}</span>
    </Button>{/snippet}
  {@render choices(
    texts.language,
    languagesOf(pageCourse()).map((each) => [each, languageName(each)] as const),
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
</Popover>

<style>
  fieldset {
    margin: 0;
    padding: 0;
    border: 0;
  }
  fieldset + fieldset {
    margin-top: var(--s3);
  }
  legend {
    padding: 0 0 var(--s0h);
  }
  label {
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
