<!-- Opens the current URL in a new tab, without the embedding and read-only restrictions. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { getViews } from '../../../state/context.ts';
  import Icon from '../../../components/icon.svelte';
  import { urlWith } from '../../../state/parameters.ts';

  const { addressBar } = getViews();
  // `run` is dropped because, in the full lab, it would act on the user's own cluster.
  const DROPPED = { readonly: undefined, embed: undefined, dock: undefined, panels: undefined, start: undefined, run: undefined };
  const { href } = $derived(urlWith(addressBar.href, { ...DROPPED, lang: activeLanguage() }));
</script>

<a class="link" {href} target="_blank" rel="noopener">{frameTexts().head.wholeLab} <Icon name="ExternalLink" /></a>
