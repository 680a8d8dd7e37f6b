<!-- The logs of the pods of a namespace, or of all, as one. -->
<script lang="ts">
  import { getViews } from '../context.ts';
  import { dashboardWords } from '../language/en/dashboard.ts';
  import Logs from './details/logs.svelte';
  import NamespaceChoice from './namespace-choice.svelte';
  import { resourceOf } from './resources.ts';

  const { page } = getViews();
  const name = $derived(page.dashboard.namespace);
</script>

<article>
  <header>
    <h2>{dashboardWords().nav.logs}</h2>
    <NamespaceChoice />
  </header>
  {#key name}<Logs shown={{ resource: resourceOf('namespaces')!, namespace: '', name, object: { metadata: { name } } }} />{/key}
</article>

<style>
  article {
    --log-height: 55vh;
    min-height: 0;
    overflow: auto;
    padding: 8px 16px;
  }
  header {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-bottom: 26px;
  }
</style>
