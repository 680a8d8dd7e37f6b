/** A span of a component as news: what it did to what, and for whom. Pure. */
import type { decisions, LabEvents } from '#lab';
import { workTexts } from '../i18n/en/work.ts';

type Span = LabEvents['span'];

/** A piece of work in words. */
export interface Activity {
  readonly text: string;
  /** Who asked for it; empty where it was the component's own idea. */
  readonly who: string;
}

const joined = (...parts: readonly unknown[]): string => parts.filter((part) => part !== undefined && part !== '').join('/');

/** The decision that a span of the scheduler tells of; undefined where it did not get that far. */
export function verdictOf(span: Span | undefined): decisions.Scheduling | undefined {
  const told = span?.attributes['scheduler.decision'];
  return typeof told === 'string' ? (JSON.parse(told) as decisions.Scheduling) : undefined;
}

/** What was written, as a key of etcd ends: `leases/kube-node-lease/worker-1`. */
export const writtenText = ({ attributes: has }: Span): string =>
  joined(has['k8s.resource'], has['k8s.namespace.name'], has['k8s.object.name']);

/** One span in words. */
export function describeSpan(span: Span): Activity {
  const { component, name, attributes: has } = span;
  const words = workTexts();
  const pod = joined(has['k8s.namespace.name'], has['k8s.pod.name']);
  if (component === 'kube-apiserver')
    return {
      text: `${String(has['k8s.verb'])} ${writtenText(span) || String(has['url.path'])}`,
      who: String(has['user_agent.original']).split('/')[0]!,
    };
  if (name === 'schedule') {
    const node = verdictOf(span)?.node;
    return { text: node === undefined ? words.refuses(pod) : words.schedules(pod, node), who: '' };
  }
  if (name === 'reconcile') return { text: words.reconciles(String(has['controller.name']), String(has['k8s.object.key'])), who: '' };
  if (name === 'syncPod') return { text: words.startsPod(pod), who: '' };
  return { text: [name, has['k8s.container.name'], has['container.image.name'], pod].filter(Boolean).join(' '), who: '' };
}
