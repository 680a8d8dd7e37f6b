/** LimitRanger: applies the defaults of the namespace's LimitRanges, and enforces their limits on containers, pods and claims. */
import { kindByGroupKind, type Container, type LimitRange, type PersistentVolumeClaim, type Pod } from '#api';
import { compareQuantity, formatQuantity, parseQuantity, quantityValue, type Quantity } from '#apimachinery';
import { appAndInitContainers, totalsWithoutOverhead } from '#rules';
import type { Core } from '../core.ts';
import { targetsResource, refuse, type AdmissionAttributes, type AdmissionPlugin } from './plugin.ts';

type Amounts = Record<string, string | number>;
type Item = NonNullable<NonNullable<LimitRange['spec']>['limits']>[number];

function rangesOf(core: Core, namespace: string): LimitRange[] {
  const kind = kindByGroupKind('', 'LimitRange');
  if (!kind) return [];
  return core.caches
    .of(kind)
    .list({ namespace })
    .map(({ object }) => object as LimitRange);
}

const itemsOf = (ranges: readonly LimitRange[], type: string): Item[] =>
  ranges.flatMap(({ spec }) => (spec?.limits ?? []).filter((item) => item.type === type));

/** Fills in missing requests and limits, and annotates the pod: `LimitRanger plugin set: cpu request for container web`. */
function setDefaults(pod: Pod, range: LimitRange): void {
  const notes: string[] = [];
  const [limits, requests]: [Amounts, Amounts] = [{}, {}];
  for (const item of itemsOf([range], 'Container')) {
    Object.assign(limits, item.default);
    Object.assign(requests, item.defaultRequest);
  }
  const fill = (container: Container, field: 'requests' | 'limits', defaults: Amounts, word: string): void => {
    const missing = Object.keys(defaults).filter((name) => (container.resources?.[field] as Amounts | undefined)?.[name] === undefined);
    if (missing.length === 0) return;
    container.resources = {
      ...container.resources,
      [field]: { ...container.resources?.[field], ...Object.fromEntries(missing.map((name) => [name, defaults[name]!])) },
    };
    const what = pod.spec?.initContainers?.includes(container) ? 'init container' : 'container';
    notes.push(`${missing.sort().join(', ')} ${word} for ${what} ${container.name}`);
  };
  for (const container of appAndInitContainers(pod.spec)) {
    fill(container, 'requests', requests, 'request');
    fill(container, 'limits', limits, 'limit');
  }
  if (notes.length > 0)
    pod.metadata.annotations = { ...pod.metadata.annotations, 'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${notes.join('; ')}` };
}

/** Checks requests and limits against one LimitRange item. Each bound reports only its first violation. */
function violations(item: Item, requests: Amounts, limits: Amounts): string[] {
  const isClaim = item.type === 'PersistentVolumeClaim';
  const read = (amounts: Amounts, name: string): Quantity | undefined =>
    amounts[name] === undefined ? undefined : parseQuantity(amounts[name]);
  const checkMin = (name: string, bound: Quantity): string | undefined => {
    const [request, limit] = [read(requests, name), read(limits, name)];
    if (!request) return '.  No request is specified';
    if (compareQuantity(request, bound) < 0) return `, but request is ${formatQuantity(request)}`;
    return limit && compareQuantity(limit, bound) < 0 ? `, but limit is ${formatQuantity(limit)}` : undefined;
  };
  const checkMax = (name: string, bound: Quantity): string | undefined => {
    const [request, limit] = [read(requests, name), read(limits, name)];
    if (isClaim ? !request : !limit) return `.  No ${isClaim ? 'request' : 'limit'} is specified`;
    if (limit && compareQuantity(limit, bound) > 0) return `, but limit is ${formatQuantity(limit)}`;
    return request && compareQuantity(request, bound) > 0 ? `, but request is ${formatQuantity(request)}` : undefined;
  };
  const checkRatio = (name: string, ratio: Quantity): string | undefined => {
    const [request, limit] = [read(requests, name), read(limits, name)];
    if (!request || request.nanos === 0n) return ', but no request is specified or request is 0';
    if (!limit || limit.nanos === 0n) return ', but no limit is specified or limit is 0';
    const provided = Number(limit.nanos) / Number(request.nanos);
    return provided > quantityValue(ratio) ? `, but provided ratio is ${provided.toFixed(6)}` : undefined;
  };
  const violationsOf = (amounts: unknown, head: (name: string) => string, checkBound: typeof checkMin): string[] =>
    Object.entries((amounts ?? {}) as Amounts).flatMap(([name, amount]) => {
      const bound = parseQuantity(amount);
      const found = checkBound(name, bound);
      return found === undefined ? [] : [`${head(name)} per ${item.type} is ${formatQuantity(bound)}${found}`];
    });
  return [
    ...violationsOf(item.min, (name) => `minimum ${name} usage`, checkMin),
    ...violationsOf(item.max, (name) => `maximum ${name} usage`, checkMax),
    ...violationsOf(item.maxLimitRequestRatio, (name) => `${name} max limit to request ratio`, checkRatio),
  ];
}

function totalOf({ spec }: Pod, field: 'requests' | 'limits'): Amounts {
  return Object.fromEntries(Object.entries(totalsWithoutOverhead(spec, field)).map(([name, amount]) => [name, formatQuantity(amount)]));
}

function throwIfViolated(attributes: AdmissionAttributes, all: readonly string[]): void {
  const found = [...new Set(all)];
  if (found.length === 1) throw refuse(attributes, found[0]!);
  if (found.length > 1) throw refuse(attributes, `[${found.join(', ')}]`);
}

/** Whether the request sets a pod's resources, which only a create and a resize do. */
const setsResources = ({ kind, operation, subresource }: AdmissionAttributes): boolean =>
  kind.group === '' && kind.plural === 'pods' && (subresource ? subresource === 'resize' : operation === 'CREATE');

export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  isOnByDefault: true,
  resources: ['pods', 'persistentvolumeclaims'],
  async admit(attributes, core) {
    if (!setsResources(attributes)) return;
    for (const range of rangesOf(core, attributes.namespace)) setDefaults(attributes.object as Pod, range);
  },
  async validate(attributes, core) {
    const { operation, namespace } = attributes;
    if (setsResources(attributes)) {
      const ranges = rangesOf(core, namespace);
      const pod = attributes.object as Pod;
      const ofContainers = itemsOf(ranges, 'Container').flatMap((item) =>
        appAndInitContainers(pod.spec).flatMap(({ resources }) =>
          violations(item, (resources?.requests ?? {}) as Amounts, (resources?.limits ?? {}) as Amounts),
        ),
      );
      const ofPod = itemsOf(ranges, 'Pod').flatMap((item) => violations(item, totalOf(pod, 'requests'), totalOf(pod, 'limits')));
      throwIfViolated(attributes, [...ofContainers, ...ofPod]);
    } else if (targetsResource(attributes, '', 'persistentvolumeclaims') && operation !== 'DELETE') {
      const requests = ((attributes.object as PersistentVolumeClaim).spec?.resources?.requests ?? {}) as Amounts;
      const items = itemsOf(rangesOf(core, namespace), 'PersistentVolumeClaim');
      throwIfViolated(
        attributes,
        items.flatMap((item) => violations(item, requests, {})),
      );
    }
  },
};
