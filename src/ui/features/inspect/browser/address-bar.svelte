<!-- The browser panel's address bar. The user types an address, or picks one from the cluster's Ingresses, HTTPRoutes and Services. -->
<script lang="ts">
  import { browserTexts } from '#texts/en/browser.ts';
  import { ingressAddresses, routeAddresses, serviceAddresses, type RoutingObjects } from '../../../model/browsable-addresses.ts';
  import Button from '../../../components/button.svelte';

  const { address, known, open }: { address: string; known: RoutingObjects; open: (address: string) => void } = $props();
  const words = $derived(browserTexts());
  const offers = $derived({
    Ingress: known.ingresses.flatMap(ingressAddresses),
    HTTPRoute: known.httpRoutes.flatMap((route) => routeAddresses(route, known.gateways)),
    Service: known.services.flatMap(serviceAddresses),
  });
  let text = $derived(address);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    open(text.trim());
  }

  function choose({ currentTarget }: { currentTarget: HTMLSelectElement }): void {
    text = currentTarget.value;
    open(text);
  }
</script>

<form onsubmit={submit}>
  <input
    class="control"
    aria-label={words.address}
    placeholder={words.address}
    inputmode="url"
    spellcheck="false"
    autocapitalize="off"
    bind:value={text}
  />
  <Button type="submit">{words.load}</Button>
  <select class="control" aria-label={words.offers} onchange={choose} value={Object.values(offers).flat().includes(text) ? text : ''}>
    <option value="">{words.offers}</option>
    {#each Object.entries(offers).filter(([, all]) => all.length > 0) as [label, all] (label)}
      <optgroup {label}>
        {#each new Set(all) as each (each)}<option>{each}</option>{/each}
      </optgroup>
    {/each}
  </select>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s1);
  }
  select {
    grid-column: 1 / -1;
    width: 100%;
  }
</style>
