<!-- A link to the official docs, which opens in a new tab. Without a title, it names the project that they belong to. -->
<script lang="ts">
  import { homeTexts } from '#texts/en/home.ts';
  import { docsUrl } from './glossary.ts';
  import Icon from '../../../components/icon.svelte';

  const { docs, title, tabindex }: { docs: string; title?: string; tabindex?: number } = $props();
  const project = $derived(docs.startsWith('https://etcd.io/') ? 'etcd' : 'Kubernetes');
</script>

<a class="link" href={docsUrl(docs)} target="_blank" rel="noreferrer" lang={title && 'en'} {tabindex}>
  {title ?? homeTexts().handbook.docs(project)}&nbsp;<Icon name="ExternalLink" />
</a>
