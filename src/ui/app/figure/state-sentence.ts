/** Says what state a figure's cluster is in. Pure. */
import { etcdLeader, etcdReach } from '#diagnoses';
import { figureTexts } from '#texts/en/figure.ts';
import { escapeMarkup } from '#texts/markup.ts';
import { machineTrouble } from '../../features/cluster/map/cluster-headline.ts';
import type { DrawnCluster } from '../../state/lab/shown-picture.svelte.ts';

/** The cluster's most serious problem, or an empty string. */
export function troubleSentence({ machines, faults, nodes, pods }: DrawnCluster): string {
  const trouble = machineTrouble({ phase: 'ready', machines, faults, nodes: nodes.all, pods: pods.all });
  return trouble === undefined ? '' : escapeMarkup(trouble).replace(/\.?$/, '.');
}

export function stateSentence(cluster: DrawnCluster): string {
  const texts = figureTexts();
  const state = troubleSentence(cluster) || texts.allOn;
  const { hasQuorum, members } = etcdReach(cluster.machines, cluster.faults);
  if (!hasQuorum) return `${state} ${texts.noChanges}`;
  const leader = etcdLeader(cluster.machines.values());
  return leader && members > 1 ? `${state} ${texts.leader(leader.machine)}` : state;
}
