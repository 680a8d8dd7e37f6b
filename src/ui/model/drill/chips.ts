/** Finds the components, pods and machines in a finding's sentences, so that they get the look that they have on the map. Pure. */
import type { DrillTrial } from '#lab';
import { withoutMarkup } from '#texts/markup.ts';
import { kindOf, type ComponentKind } from '../../components/component-kinds.ts';

/** German leaves these terms in English, apart from capitals and hyphens. */
const TERMS: readonly (readonly [RegExp, ComponentKind])[] = [
  [/^api[ -]server$/i, 'kube-apiserver'],
  [/^load balancer$/i, 'load-balancer'],
  [/^scheduler$/i, 'kube-scheduler'],
  [/^kubelet$/i, 'kubelet'],
  [/^etcd$/, 'etcd'],
  [/^volume$/i, 'volume'],
];
const CODE_OR_TERM = /(`[^`]+`|(?<![\w-])(?:api[ -]server|load balancer|scheduler|kubelet|etcd|volume)(?![\w-]))/i;

export interface SentencePart {
  /** Without a `kind`, it may contain `code`. */
  readonly text: string;
  readonly kind?: ComponentKind;
}

export function machineKind({ role }: Pick<DrillTrial, 'role'>): ComponentKind {
  return role === 'etcd' || role === 'load-balancer' ? role : 'node';
}

function kindOfPart(part: string, trial: Pick<DrillTrial, 'role' | 'finding'>): ComponentKind | undefined {
  if (!part.startsWith('`')) return TERMS.find(([term]) => term.test(part))?.[1];
  const name = withoutMarkup(part);
  if (name === trial.finding.machine) return trial.role === 'zone' ? undefined : machineKind(trial);
  return name === trial.finding.name && trial.finding.lostPods ? 'pod' : kindOf(name);
}

/** Only the first mention of each kind becomes a chip. */
export function withChips(text: string, trial: Pick<DrillTrial, 'role' | 'finding'>): SentencePart[] {
  const seen = new Set<ComponentKind>();
  return text.split(CODE_OR_TERM).map((part, at) => {
    const kind = at % 2 === 1 ? kindOfPart(part, trial) : undefined;
    if (!kind || seen.has(kind)) return { text: part };
    seen.add(kind);
    return { text: withoutMarkup(part), kind };
  });
}
