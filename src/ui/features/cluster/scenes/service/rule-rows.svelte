<!-- kube-proxy's rules for a Service on one node, each in a row with the pod that it routes to. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import { stateStyle } from '#diagnoses';
  import { nameOf } from '../../../../model/traffic/directory.ts';
  import PathTarget from './path-target.svelte';
  import { isBroken, mostRelevant, type ServiceFacts, type ServicePaths } from './service-paths.ts';

  interface Props {
    facts: ServiceFacts;
    found: ServicePaths;
    machine: MachineInfo;
    isWide: boolean;
    max: number;
  }
  const { facts, found, machine, isWide, max }: Props = $props();
  const texts = $derived(serviceSceneTexts());
  const shown = $derived(mostRelevant(found.paths, max, ({ status, rule }) => status === 'ready' && !rule?.isStale));
  const hidden = $derived(found.paths.filter((path) => !shown.includes(path)));
  const ruleRows = $derived(shown.filter(({ rule }) => rule).length);
  const hiddenRules = $derived(hidden.filter(({ rule }) => rule).length);
  const title = $derived(
    isWide ? texts.rules.title(found.rule?.mode ?? facts.rules?.[0]?.mode ?? 'iptables') : texts.rules.on(machine.name),
  );
  const note = $derived.by(() => {
    const { rule } = found;
    const { rules } = texts;
    if (!facts.rules) return machine.state === 'running' ? rules.reading : rules.unreadable(stateStyle(machine.state).label);
    if (!rule) return facts.service && !facts.entry ? rules.ignored : rules.none;
    if (rule.backends.length === 0) return rules[rule.withoutBackends];
    return rule.affinityMs > 0 ? rules.sticky : rule.scheduler ? rules.scheduler(rule.scheduler) : rules.random;
  });
</script>

<div class="rows">
  <div class="rules" style:grid-row="1 / span {ruleRows + 2}"></div>
  <b class="rules-title truncated">{title}</b>
  <p class="pods-title truncated">{facts.service?.spec?.selector || !facts.service ? texts.podsOf(nameOf(facts.key)) : texts.endpoints}</p>
  {#each shown as path, at (`${path.address} ${path.name} ${path.rule?.port}`)}
    {#if path.rule}
      <p class={['box line rule', { fault: path.rule.isStale }]} style:grid-row={at + 2}>
        <code>{path.address}{isWide ? `:${path.rule.port}` : ''}</code>
        {#if path.rule.isStale}<b class="status">{texts.rules.stale}</b>{/if}
      </p>
      <i class={['arrow', { broken: isBroken(path) }]} style:grid-row={at + 2}></i>
    {/if}
    <PathTarget {path} row={at + 2} node={machine.name} {isWide} />
  {:else}
    <p class="no-pods soft">{facts.service?.spec?.selector ? texts.noPods : texts.nothingListed}</p>
  {/each}
  <p class="rules-note soft" style:grid-row={ruleRows + 2}>{hiddenRules > 0 ? `${texts.more(hiddenRules)} · ` : ''}{note}</p>
  {#if hidden.length > 0}<p class="more-pods soft" style:grid-row={shown.length + 2}>{texts.more(hidden.length)}</p>{/if}
</div>
