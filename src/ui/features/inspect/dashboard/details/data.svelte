<!-- A ConfigMap's or Secret's data. Secret values are hidden until the user reveals them. -->
<script lang="ts">
  import { decodeBase64Text } from '#stdlib';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import type { ShownObject } from '../context.ts';
  import CopyField from '../../../../components/copy-field.svelte';
  import Button from '../../../../components/button.svelte';

  const { shown }: { shown: ShownObject } = $props();
  const isSecret = $derived(shown.resource.kind === 'Secret');
  let revealed = $state.raw<readonly string[]>([]);
  const data = $derived(Object.entries(shown.object.data ?? {}));
  const binaryData = $derived(Object.entries(shown.object.binaryData ?? {}));
</script>

{#if isSecret}<p class="soft">{objectTexts().data.notEncrypted}</p>{/if}
{#each data as [key, value] (key)}
  <div class="entry">
    <b>{key}</b>
    {#if isSecret}
      <Button
        variant="link"
        onclick={() => (revealed = revealed.includes(key) ? revealed.filter((each) => each !== key) : [...revealed, key])}
      >
        {revealed.includes(key) ? objectTexts().data.hide : objectTexts().data.show}
      </Button>
    {/if}
    <CopyField text={isSecret ? decodeBase64Text(value) : value} />
    <pre class="well breakable">{!isSecret ? value : revealed.includes(key) ? decodeBase64Text(value) : '••••••••'}</pre>
  </div>
{/each}
{#each binaryData as [key, value] (key)}
  <div class="entry">
    <b>{key}</b>
    <span class="soft">{objectTexts().data.binary}</span>
    <CopyField text={value} />
    <pre class="well breakable">{value}</pre>
  </div>
{/each}
{#if data.length + binaryData.length === 0}<p class="soft">{objectTexts().none}</p>{/if}

<style>
  .entry {
    padding: var(--s1h) 0;
    border-top: 1px solid var(--line-soft);
  }
  .entry :global(.link) {
    min-height: 24px;
    margin-left: var(--s2);
  }
  span {
    margin-left: var(--s2);
  }
  pre {
    max-height: 240px;
    overflow: auto;
    margin: var(--s1) 0 0;
    padding: var(--s1h) var(--s2h);
    font: var(--text-small) / 1.5 var(--mono);
    white-space: pre-wrap;
  }
</style>
