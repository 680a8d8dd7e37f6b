<!--
  A machine in the compact cluster view, with its state, its etcd role, its version during an upgrade, the components that the
  step points at, and its pods. With `isLine`, it takes
  one line.
-->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { taintText } from '#rules';
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { nodeSceneTexts } from '#texts/en/node-scene.ts';
  import {
    amountText,
    componentOf,
    ENDPOINT_COMPONENTS,
    isHost,
    isNode,
    isServing,
    memberMachines,
    RAFT_MARKS,
    roleLabel,
    shortName,
    unrequestedOn,
    virtualIpsOf,
  } from '#diagnoses';
  import Icon from '../../../../components/icon.svelte';
  import { getViews } from '../../../../state/context.ts';
  import { isUrgent, machineTag, type MachineTag } from '../../map/machine-tag.ts';
  import type { PodOwner } from '../../map/pod-owners.ts';
  import VersionTag from '../../map/version-tag.svelte';
  import { itemsOn } from '../../../../model/map-items.ts';
  import { isLit } from '../../../../model/spots.ts';
  import SpotBadge from '../../map/spot-badge.svelte';
  import SpotNote from '../../map/spot-note.svelte';
  import StripPart from './strip-part.svelte';
  import StripPods from './strip-pods.svelte';

  interface Props {
    machine: MachineInfo;
    owners: readonly PodOwner[];
    /** The machines that a network partition has cut off together with this one. */
    apart: readonly string[];
    hasCpu: boolean;
    isLine: boolean;
  }

  /** More components than this are drawn in two columns. */
  const PART_ROWS_MAX = 4;

  const { machine, owners, apart, hasCpu, isLine }: Props = $props();
  const { lab, router, spotlight } = getViews();
  const texts = $derived(clusterSceneTexts().strip);
  const { name, roles } = $derived(machine);
  const node = $derived(lab.drawn.nodes.items.get(name));
  const inside = $derived(itemsOn(machine, lab.drawn.spec?.topology).slice(1));
  const parts = $derived(inside.filter((item) => spotlight.ofLesson.some(({ target }) => spotlight.matches(target, item))));
  const isPart = (component: string): boolean => parts.some((part) => part.component === component);
  const spot = $derived(spotlight.at({ machine: name, isMachine: true }, () => inside.filter((item) => !parts.includes(item))));
  const isOutside = $derived(!node && lab.nodes.state === 'watching' && isNode(machine));
  const tag: MachineTag = $derived(
    isOutside && machine.state === 'running'
      ? { mark: 'CircleDashed', label: texts.notJoined, tone: 'state' }
      : machineTag(machine, node, lab.faults, apart, true),
  );
  const hasTag = $derived(isUrgent(tag) || node?.spec?.unschedulable === true);
  const hasPeers = $derived(memberMachines(lab.drawn.machines).length > 1 || !node);
  const raft = $derived(hasPeers && !isPart('etcd') && isServing(machine, 'etcd') ? componentOf(machine, 'etcd')?.raft : undefined);
  const taints = $derived((node?.spec?.taints ?? []).filter(({ key }) => !key.startsWith('node.kubernetes.io/')).map(taintText));
  const versioned = $derived(['kube-apiserver', 'kubelet'].filter((component) => lab.drawn.versions.labels?.[`${name}/${component}`]));
  const addresses = $derived(machine.components.filter((each) => ENDPOINT_COMPONENTS.includes(each.name)).flatMap(virtualIpsOf));
  /** The components running on a host that isn't a node. Its card lists them instead of pods. */
  const running = $derived(
    isHost(machine) && !node ? machine.components.filter((each) => !each.raft && !isPart(each.name) && isServing(machine, each.name)) : [],
  );
  const summary = $derived([...addresses, ...running.map((each) => shortName(each.name))].join(', '));
  /** The status lines to show, by priority. Below its name, a card has only two rows, which these share with the pods. */
  const notes = $derived(
    [
      hasTag && 'tag',
      versioned.length > 0 && 'versions',
      raft && 'raft',
      summary && 'summary',
      !isLine && parts.length === 0 && taints.length > 0 && 'taints',
    ]
      .filter(Boolean)
      .slice(0, isLine || owners.length === 0 ? 2 : 1),
  );
</script>

<div
  class={['machine', { line: isLine, 'strip-card': !isLine, hatched: machine.state !== 'running', wide: parts.length > 0 }]}
  data-spot={isLit(spot) ? spot?.look : undefined}
  data-thing="machine"
  data-machine={name}
>
  <div class="head">
    <button type="button" onclick={() => router.select({ kind: 'machine', machine: name })}>{name}<SpotBadge {spot} /></button>
    <SpotNote {spot} />
    {#if hasCpu && node && !isLine && (roles.includes('worker') || taints.length === 0)}
      <span class="soft">{texts.cpuLeft(amountText('cpu', unrequestedOn(node, lab.drawn.pods.all, 'cpu')))}</span>
    {/if}
  </div>
  {#if notes.includes('tag')}<p class={['tag', { bad: tag.tone === 'fault' }]} title={tag.label}>
      <Icon name={tag.mark} />
      {tag.label}
    </p>{/if}
  {#if parts.length > 0}
    <div class={['parts', { many: parts.length > PART_ROWS_MAX }]}>
      {#each parts as item (item.component)}<StripPart
          {machine}
          {item}
          isBrief={isLine ? parts.length > 1 : parts.length > PART_ROWS_MAX}
        />{/each}
    </div>
  {/if}
  {#if raft && notes.includes('raft')}
    <p class={raft.role === 'leader' ? 'leader' : 'soft'} data-thing="component" data-machine={name} data-component="etcd">
      <Icon name={RAFT_MARKS[raft.role] ?? ''} />
      {name.startsWith('etcd') ? roleLabel(raft.role) : texts.etcdRole(roleLabel(raft.role))}
    </p>
  {/if}
  {#if notes.includes('summary')}<p class={addresses.length > 0 ? 'leader' : 'soft'} title={summary}>{summary}</p>{/if}
  {#if notes.includes('versions')}
    <p>
      {#each versioned as component (component)}
        <span class="versioned">{component === 'kubelet' ? component : 'API'}<VersionTag machine={name} {component} /></span>
      {/each}
    </p>
  {/if}
  {#if notes.includes('taints')}
    <p class="soft" title={taints.join(', ')}>{texts.taint(taints.join(', ').replace('node-role.kubernetes.io/', '…/'))}</p>
  {/if}
  {#if owners.length > 0}
    <StripPods
      {owners}
      rows={isLine ? 1 : 2 - notes.length}
      isStale={isOutside || machine.state !== 'running' || lab.pods.state === 'broken'}
    />
  {:else if node && notes.length + parts.length === 0 && lab.nodes.state === 'watching'}<p class="soft">{nodeSceneTexts().ready}</p>{/if}
</div>

<style>
  .machine {
    position: relative;
    border-radius: var(--radius-small);
  }
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 5px;
    margin: 0 -4px 5px;
  }
  .many {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .line > .parts {
    flex: 1;
    grid-template-columns: none;
    grid-auto-flow: column;
    margin: 0;
  }
  .head > :global(.spot-note) {
    text-align: right;
  }
  .head,
  .line {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  .head {
    justify-content: space-between;
  }
  .line > :global(.pods) {
    width: 90px;
  }
  button {
    flex: none;
    height: 24px;
    font-weight: 700;
  }
  p,
  .head > span {
    margin: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .tag,
  .leader {
    font-weight: 700;
  }
  .bad {
    color: var(--bad);
  }
  .leader {
    color: var(--accent);
  }
  .versioned + .versioned {
    margin-left: var(--s1h);
  }
</style>
