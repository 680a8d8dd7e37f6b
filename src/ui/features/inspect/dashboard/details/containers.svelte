<!-- A pod's containers, each with its image, current and last state, and a shell button. -->
<script lang="ts">
  import { initAndAppContainers, initAndAppStatuses } from '#rules';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import type { PodObject } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { getDashboard, type ShownObject } from '../context.ts';
  import Facts from '../../../../components/facts.svelte';
  import SimulatedNote from '../simulated-note.svelte';
  import { ageText } from '../../../../model/lab-clock.ts';
  import { flagOf } from '../actions/action.ts';
  import { containerFacts } from '../container-facts.ts';
  import { accessTo, refusalsOf } from '../permission.svelte.ts';
  import Button from '../../../../components/button.svelte';

  const columns = ['name', 'image', 'state', 'restarts', 'before'] as const;
  const { shown }: { shown: ShownObject } = $props();
  const { lab, parameters } = getViews();
  const { openTab } = getDashboard();
  const refusals = refusalsOf(() => [{ ...accessTo(shown, 'create'), subresource: 'exec' }]);
  const pod = $derived(shown.object as unknown as PodObject);
  const statuses = $derived(initAndAppStatuses(pod.status));
  const isInit = (name: string): boolean => pod.spec.initContainers?.some((each) => each.name === name) ?? false;

  function stateLabel(state: (typeof statuses)[number]['state']): string {
    const texts = objectTexts().containers;
    if (state?.running?.startedAt) return `${texts.running}, ${ageText(lab.nowMs - Date.parse(state.running.startedAt))}`;
    if (state?.running) return texts.running;
    const ended = state?.terminated;
    if (ended) return texts.ended(ended.reason, ended.exitCode);
    // Show only the reason, because the Events section already shows the kubelet's message.
    return state?.waiting?.reason ?? texts.waiting;
  }
</script>

<SimulatedNote {pod} />
<div class="scroll">
  <table>
    <thead>
      <tr>
        {#each columns as column (column)}<th>{objectTexts().columns[column]}</th>{/each}
        <th></th>
      </tr>
    </thead>
    <tbody>
      {#each initAndAppContainers(pod.spec) as container (container.name)}
        {const { name, image } = $derived(container)}
        {const status = $derived(statuses.find((each) => each.name === name))}
        <tr>
          <td>{isInit(name) ? objectTexts().containers.init(name) : name}</td>
          <td class="mono">{image}</td>
          <td>{stateLabel(status?.state)}</td>
          <td>{status?.restartCount ?? 0}</td>
          <td>{status?.lastState?.terminated ? stateLabel(status.lastState) : '–'}</td>
          <td>
            {#if status?.state?.running && !parameters.readonly && parameters.panels.includes('terminal')}
              <Button
                variant="link"
                disabled={refusals().some(Boolean)}
                title={refusals()[0]}
                onclick={() => openTab(shown.name, `kubectl exec -it ${shown.name}${flagOf(shown)} -c ${name} -- sh`)}
              >
                {objectTexts().containers.shell}
              </Button>
            {/if}
          </td>
        </tr>
        <tr><td colspan="6"><Facts facts={containerFacts(container)} /></td></tr>
      {/each}
    </tbody>
  </table>
</div>
