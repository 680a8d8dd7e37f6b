/** What a figure shows at one moment, as plain data, and the words for it. Pure. */
import type { MachineInfo } from '#lab';
import type { Inline, Template } from '#lessons';
import { componentOf, roleLabel } from '#diagnoses';
import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
import { figureTexts } from '#texts/en/figure.ts';
import { asBold, asCode, escapeMarkup } from '#texts/markup.ts';
import { isOff } from '../../features/cluster/map/component-display.ts';
import { drawnParts } from '../../features/cluster/map/drawn-parts.ts';
import { isSystemPod } from '../../features/cluster/map/pod-groups.ts';
import { longName } from '../../features/cluster/map/spot-label.ts';
import { podItem, type Spot } from '../../model/spots.ts';
import type { BeatArrow } from '../../model/trace/beats/beat.ts';
import type { DrawnCluster } from '../../state/lab/shown-picture.svelte.ts';

/**
 * - `question`: no cluster runs.
 * - `starting`, then `experiment`: the button's actions are under way.
 * - `replay`, then `answer`: they've had the expected result.
 * - `free`: the sentence describes the cluster, because the reader has used a power button or the experiment has gone another way.
 */
export type Stage = 'question' | 'starting' | 'experiment' | 'replay' | 'answer' | 'free';

export interface ShownFigure {
  readonly stage: Stage;
  readonly cluster: DrawnCluster;
  /** With the markup of a replay's sentence. */
  readonly sentence: string;
  readonly spots?: readonly Spot[];
  readonly arrows?: readonly BeatArrow[];
}

/** Converts a figure's sentence to the catalogs' markup. */
export function markupOf(parts: readonly Inline[], fill: (text: Template) => string = (text) => text.join('')): string {
  const partMarkup = (part: Inline): string => {
    if ('parts' in part) return asBold(markupOf(part.parts, fill).replace(/[`*]/g, ''));
    return part.kind === 'code' ? asCode(fill(part.text)) : escapeMarkup(fill(part.text));
  };
  return parts.map(partMarkup).join('');
}

/** What the drawing has no sure place for: the pods without a node, and an answer's notes. */
export function remarksOf({ stage, cluster, spots = [] }: ShownFigure, parts: readonly string[] | undefined): string[] {
  if (stage !== 'answer' && stage !== 'free') return [];
  const drawn = drawnParts(parts, [], cluster.machines, cluster.spec?.topology);
  const waiting = cluster.pods.all.filter((pod) => !pod.spec.nodeName && !isSystemPod(pod) && drawn.has(podItem(pod)));
  const notes = spots.flatMap(({ target, note }) => (note ? `${longName(target.split('/').at(-1)!)}: ${note}` : []));
  return waiting.length > 0 ? [clusterSceneTexts().headline.unscheduled(waiting.length), ...notes] : notes;
}

/** The picture's text alternative: each machine with the components that are drawn on it. */
export function pictureText({ machines, spec }: DrawnCluster, parts: readonly string[] | undefined): string {
  const texts = figureTexts().picture;
  const drawn = drawnParts(parts, [], machines, spec?.topology);
  const nameOf = (machine: MachineInfo, component: string): string => {
    const role = componentOf(machine, component)?.raft?.role;
    return role ? texts.etcd(roleLabel(role)) : longName(component);
  };
  const sentenceOf = (machine: MachineInfo): string => {
    if (isOff(machine)) return texts.off(machine.name);
    const names = [...new Set(drawn.componentsOn(machine))].map((component) => nameOf(machine, component));
    return names.length > 0 ? texts.machine(machine.name, names.join(', ')) : texts.on(machine.name);
  };
  const servers = [...machines.values()].filter(({ roles }) => !roles.includes('workstation'));
  return [texts.path, ...servers.map(sentenceOf)].join(' ');
}
