<!-- Opens the same address in a tab of its own, without what keeps the reader from seeing and doing everything. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import Icon from '../../../components/icon.svelte';
  import { urlWith } from '../../../state/parameters.ts';

  const { addressBar, lab, learning } = getViews();
  // There `run` would act on whatever cluster the reader has.
  const DROPPED = { readonly: undefined, embed: undefined, dock: undefined, panels: undefined, start: undefined, run: undefined };
  // Without `embed`, a new cluster would get the current release. Beside a field of the topology, the version doesn't apply to lessons.
  const version = $derived(
    lab.spec && !lab.spec.keepsRemoved && !learning.session && { kubernetesVersion: lab.spec.kubernetesVersion, workers: lab.spec.workers },
  );
  const { href } = $derived(urlWith(addressBar.href, { ...DROPPED, ...version, lang: activeLanguage() }));
</script>

<a class="link" {href} target="_blank" rel="noopener">{frameTexts().head.wholeLab} <Icon name="ExternalLink" /></a>
