<!-- The key browser: a tree of etcd's keys next to the selected key's value. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { etcdTexts } from '#texts/en/etcd.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { etcdLeader, etcdReach } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import StateBox from '../dashboard/states/state-box.svelte';
  import TypeLine from '../../workbench/terminal/type-line.svelte';
  import { clockText } from '../../../model/lab-clock.ts';
  import { bestEndpoint, keysOf, lineOf, type Source } from './etcdctl.ts';
  import KeyBranches from './key-branches.svelte';
  import KeyValue from './key-value.svelte';
  import Button from '../../../components/button.svelte';

  const { lab, router, learning, parameters } = getViews();
  const texts = $derived(etcdTexts().keys);
  const broken = $derived(dashboardTexts().broken);
  let read = $state.raw<{ readonly keys: readonly string[]; readonly wallMs: number }>();
  let failure = $state.raw<unknown>();
  let isReading = $state(true);
  let isCopyWanted = $state(false);
  const chosen = $derived(router.etcdKey);
  const stepKey = $derived(learning.stepKey?.key);
  /** Whether a passed step has shown its key here. The reads for it must not pass the next step's checks. */
  let isForStep = false;
  const isUntraced = $derived.by(() => (isForStep ||= stepKey !== undefined && learning.isOnPassedStep));
  let turn = $state(0);
  const hasQuorum = $derived(etcdReach(lab.machines, lab.faults).hasQuorum);
  const endpoint = $derived(bestEndpoint(lab.machines, lab.faults));
  const url = $derived(endpoint?.url);
  const isHandBuilt = $derived(lab.spec?.controlPlanes === 0);
  const term = $derived(etcdLeader(lab.machines.values())?.term ?? 0);
  /**
   * The connection for reading keys. It's recreated, which reloads the keys, on request and when the cluster, endpoint, quorum or leader
   * changes.
   */
  const source: Source | undefined = $derived(
    lab.lab && lab.spec && turn + term >= 0 ? { lab: lab.lab, url, isSerializable: !hasQuorum && isCopyWanted, isUntraced } : undefined,
  );

  async function readKeys(from: Source): Promise<void> {
    isReading = true;
    const [answer] = await Promise.allSettled([keysOf(from)]);
    if (from !== source) return;
    isReading = false;
    failure = answer.status === 'rejected' ? answer.reason : undefined;
    if (answer.status === 'fulfilled') read = { keys: answer.value, wallMs: from.lab.time.now };
  }
  $effect(() => {
    if (source) void readKeys(source);
  });
</script>

<section aria-label={texts.title}>
  <h3>{texts.title}</h3>
  <p class="soft status">
    {#if read}{texts.read(read.keys.length, clockText(read.wallMs))}{/if}
    <Button variant="link" onclick={() => turn++}>{texts.again}</Button>
    <span role="status">
      {#if isReading}{lab.clock.status.rate === 0 ? texts.paused : texts.reading}{/if}
    </span>
  </p>
  {#if failure}
    <StateBox title={texts.notRead}>
      <p>
        {#if read}{broken.seenAt(clockText(read.wallMs))}{/if}
        {#if !hasQuorum}{broken.noQuorum}{:else if isHandBuilt}{etcdTexts().none.access}{/if}
      </p>
      <code class="bad">{reasonOf(failure)}</code>
      <div class="ways">
        {#if parameters.panels.includes('map') && !(isHandBuilt && hasQuorum)}
          <Button variant="primary" onclick={() => router.go('map')}>{broken.showOnMap}</Button>
        {/if}
        {#if !hasQuorum && endpoint && !isCopyWanted}
          <Button onclick={() => (isCopyWanted = true)}>{texts.readCopy(endpoint.machine)}</Button>
        {/if}
      </div>
    </StateBox>
  {:else if source?.isSerializable && endpoint}
    <p class="bad">{texts.isCopy(endpoint.machine)}</p>
  {/if}
  {#if read?.keys.length === 0}
    {const line = $derived(lineOf('put /greeting 1'))}
    <StateBox title={texts.empty}>
      <p class="soft">{texts.what}</p>
      <code>{line}</code>
      <TypeLine {line} text={dashboardTexts().same.type} />
    </StateBox>
  {:else if read && source}
    <div class="both">
      <KeyBranches keys={read.keys} {chosen} onChoose={(key) => router.navigate({ etcdKey: key })} />
      {#if chosen === undefined}<p class="soft">{texts.what} {texts.choose}</p>{:else}{#key chosen}<KeyValue
            key={chosen}
            {source}
            pointed={chosen === stepKey ? learning.stepKey : undefined}
          />{/key}{/if}
    </div>
  {/if}
</section>

<style>
  section h3,
  .status {
    display: inline-block;
    margin-right: var(--s2);
  }
  .both {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3) 32px;
    align-items: start;
  }
  @container etcd (min-width: 700px) {
    .both {
      grid-template-columns: minmax(290px, 1fr) minmax(0, 2.1fr);
    }
  }
</style>
