<!-- The replay's level of detail, and the earlier commands that can be replayed instead. -->
<script lang="ts">
  import { beatTexts } from '#texts/en/beats.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { panelTitles } from '#texts/en/panel-titles.ts';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';
  import Menu from '../../../../components/menu.svelte';
  import { clockText } from '../../../../model/lab-clock.ts';
  import { isChangingCommand } from '../../../../model/trace/span-fields.ts';
  import { getViews } from '../../../../state/context.ts';
  import { lineOf } from './command-line.ts';

  const OFFERED_MAX = 8;

  const { traceId }: { traceId: string } = $props();
  const { router, trace } = getViews();
  const texts = $derived(beatTexts().player);
  const commands = $derived(trace.recentCommands.filter(isChangingCommand).slice(-OFFERED_MAX).reverse());
  const ofCommands = $derived(
    commands.map((root, at) => {
      // A menu's titles have to differ, also for a command that ran twice.
      const { length } = commands.slice(at).filter((each) => lineOf(each) === lineOf(root));
      return {
        title: length > 1 ? `${lineOf(root)} (${length})` : lineOf(root),
        description: clockText(root.wallMs),
        isChecked: root.traceId === traceId,
        onChoose: () => router.openReplay({ ...router.replay, of: 'beats', traceId: root.traceId, beat: undefined, isUnasked: false }),
      };
    }),
  );
  const items = $derived([
    { title: texts.hops, onChoose: () => router.openReplay({ of: 'request', traceId }) },
    router.reaches('requests') && { title: panelTitles().requests, onChoose: showRequests },
    { title: mapTexts().scenes.access, onChoose: () => router.showScene({ show: 'access' }) },
    ...ofCommands,
  ]);

  function showRequests(): void {
    trace.open(traceId);
    router.open('requests');
  }
</script>

<Menu label={texts.detail} {items}>
  {#snippet trigger(props)}<Button variant="quiet" data-does="replay-detail" title={texts.detail} {...props}>
      <span class="wide">{texts.mainSteps}</span>
      <Icon name="ChevronDown" />
    </Button>{/snippet}
</Menu>
