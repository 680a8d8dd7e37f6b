<!-- Opens the same address in a tab of its own, without what keeps the reader from seeing and doing everything. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import Icon from '../../../components/icon.svelte';
  import { urlWith } from '../../../state/parameters.ts';

  const { addressBar } = getViews();
  // There `run` would act on whatever cluster the reader has.
  const DROPPED = { readonly: undefined, embed: undefined, panels: undefined, start: undefined, run: undefined };
  const { href } = $derived(urlWith(addressBar.href, { ...DROPPED, lang: activeLanguage() }));
</script>

<a class="link" {href} target="_blank" rel="noopener">{frameTexts().head.wholeLab} <Icon name="ExternalLink" /></a>
