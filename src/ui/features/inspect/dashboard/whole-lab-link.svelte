<!-- Opens the same address in a tab of its own, without what keeps the reader from seeing and doing everything. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import Icon from '../../../components/icon.svelte';

  const { addressBar } = getViews();
  const href = $derived.by(() => {
    const address = new URL(addressBar.href);
    // There `run` would act on whatever cluster the reader has.
    for (const name of ['readonly', 'embed', 'panels', 'start', 'run']) address.searchParams.delete(name);
    address.searchParams.set('lang', activeLanguage());
    return address.href;
  });
</script>

<a class="link" {href} target="_blank" rel="noopener">{frameTexts().head.wholeLab} <Icon name="ExternalLink" /></a>
