/** Summarizes an object's status and rollout progress for its page header. */
import type { Condition } from '#apimachinery';
import { isPodReady } from '#rules';
import { objectTexts } from '#texts/en/dashboard-objects.ts';
import { escapeMarkup } from '#texts/markup.ts';
import { nodeStatusLabels, podStatusLabel, podTone, type NodeObject, type PodObject } from '#diagnoses';
import type { AnyObject, ShownObject } from './context.ts';
import { namespaceFlag } from './resources.ts';

export interface Rollout {
  readonly wanted: number;
  /** Pods with the new template. */
  readonly updated: number;
  /** Updated pods that are ready. */
  readonly served: number;
}

export interface StateSentence {
  /** The summary. Asterisks mark emphasis. */
  readonly text: string;
  readonly tone: 'plain' | 'waiting' | 'bad';
  /** Set during a rollout. */
  readonly rollout?: Rollout;
}

const REVISION = 'deployment.kubernetes.io/revision';
const count = (value: unknown): number => (typeof value === 'number' ? value : 0);

/** Returns a workload's desired, available and total pod counts. */
export function podCounts({ spec = {}, status = {} }: AnyObject): {
  readonly wanted: number;
  readonly available: number;
  readonly all: number;
} {
  return {
    wanted: count(spec.replicas ?? status.desiredNumberScheduled ?? 1),
    available: count(status.availableReplicas ?? status.numberAvailable),
    all: count(status.replicas ?? status.currentNumberScheduled),
  };
}

function workloadState({ object }: ShownObject): StateSentence {
  const { spec = {}, status = {}, metadata } = object;
  const { wanted, all } = podCounts(object);
  const ready = count(status.readyReplicas ?? status.numberReady);
  const updated = count(status.updatedReplicas ?? status.updatedNumberScheduled ?? wanted);
  const conditions = status.conditions as readonly Condition[] | undefined;
  const stuck = conditions?.find(({ type, status: holds }) => type === 'Progressing' && holds === 'False');
  const texts = objectTexts().state;
  // Assume that all old pods are ready, so that any further ready pods are new.
  const rollout = { wanted, updated, served: Math.max(0, Math.min(updated, ready - Math.max(0, all - updated))) };
  if (spec.paused === true) return { text: texts.paused(updated, wanted), tone: 'waiting', rollout };
  if (stuck) return { text: texts.stuck(escapeMarkup(stuck.reason ?? '')), tone: 'bad' };
  if (updated < wanted || all > Math.max(updated, wanted))
    return { text: texts.rolling(metadata.annotations?.[REVISION], updated, wanted), tone: 'plain', rollout };
  return { text: texts.ready(ready, wanted), tone: ready < wanted ? 'waiting' : 'plain' };
}

/** Returns undefined if the object has no status to summarize. */
export function stateSentence(shown: ShownObject): StateSentence | undefined {
  const { resource, object } = shown;
  if (object.metadata.deletionTimestamp) return { text: 'Terminating', tone: 'waiting' };
  switch (resource.kind) {
    case 'Deployment':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicaSet':
    case 'ReplicationController':
      return workloadState(shown);
    case 'Pod': {
      const pod = object as unknown as PodObject;
      const isReady = isPodReady(pod);
      const text = podStatusLabel(pod);
      const isBad = podTone(pod) === 'bad';
      return { text: escapeMarkup(text), tone: isBad ? 'bad' : isReady || text === 'Completed' ? 'plain' : 'waiting' };
    }
    case 'Node': {
      const texts = nodeStatusLabels(object as unknown as NodeObject);
      return texts.length === 0
        ? { text: 'Ready', tone: 'plain' }
        : { text: texts.join(', '), tone: texts.includes('NotReady') ? 'bad' : 'waiting' };
    }
    default: {
      const phase = object.status?.phase;
      return typeof phase === 'string' ? { text: escapeMarkup(phase), tone: phase === 'Pending' ? 'waiting' : 'plain' } : undefined;
    }
  }
}

/** Returns `kubectl rollout status` during a rollout, and otherwise `kubectl describe`. */
export function inspectCommand(shown: ShownObject): string {
  const { resource, namespace, name } = shown;
  const isWatched = stateSentence(shown)?.rollout !== undefined && resource.kind !== 'ReplicaSet';
  const object = `${resource.kind.toLowerCase()}/${name}${namespaceFlag(resource, namespace)}`;
  return isWatched ? `kubectl rollout status ${object}` : `kubectl describe ${object}`;
}
