/** What a load balancer's tile says about its API servers: what it believes, or that this is out of date. Pure. */
import { mapTexts } from '#texts/en/map.ts';
import { isServing, linkBetween } from '#diagnoses';
import type { IconName } from '../../../components/icons.ts';
import type { ApiPath } from '../../../model/api-path.ts';
import type { DrawnCluster } from '../../../state/lab/shown-picture.svelte.ts';

interface BackendsState {
  /** Whether it counts a server as ready that has failed, or that it can't reach. */
  readonly isUnaware: boolean;
  /** From the longest wording to the shortest. */
  readonly states: readonly string[];
  readonly mark: IconName | '';
}

/** `believed` is the count of the load balancer on the machine `balancer`, and `isStarting` is true of a live cluster that has yet to become ready. */
export function backendsState(
  believed: { readonly healthy: number; readonly all: number },
  balancer: string,
  { entries, roles }: ApiPath,
  { machines, faults }: Pick<DrawnCluster, 'machines' | 'faults'>,
  isStarting = false,
): BackendsState {
  const texts = mapTexts().balancer;
  const backends = entries.find(({ machine }) => machine === balancer)?.backends ?? [];
  const trusted = backends.filter(({ isHealthy }) => isHealthy).map(({ machine }) => machine);
  const hasFailed = (name: string): boolean =>
    roles[name] === 'control-plane' &&
    (!isServing(machines.get(name), 'kube-apiserver') || linkBetween(faults, balancer, name)?.down === true);
  const working = trusted.filter((name) => !hasFailed(name));
  // A new load balancer trusts every server until its first check, although none has started, let alone failed.
  if (isStarting && working.length < trusted.length)
    return { isUnaware: false, states: [texts.ready(working.length, believed.all), `${working.length}/${believed.all}`], mark: '' };
  // A stored picture may lack the health of each backend, so the count has to agree.
  if (working.length < trusted.length && working.length < believed.healthy)
    return { isUnaware: true, states: [texts.unaware, texts.unawareBriefly], mark: 'TriangleAlert' };
  // A server can look fine to its kubelet while the load balancer's own checks still keep it out.
  const skipsOne = backends.some(({ machine, isHealthy }) => !isHealthy && roles[machine] === 'control-plane' && !hasFailed(machine));
  const count = skipsOne ? texts.using : texts.ready;
  return { isUnaware: false, states: [count(believed.healthy, believed.all), `${believed.healthy}/${believed.all}`], mark: '' };
}
