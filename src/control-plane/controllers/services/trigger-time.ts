/** Tracks the time of the pod or Service change behind an endpoints update, like endpointslice's TriggerTimeTracker. */
import type { Pod, Service } from '#api';
import { parseTime } from '#apimachinery';

export const LAST_CHANGE_TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

interface Known {
  readonly serviceTime: string;
  readonly podTimes: ReadonlyMap<string, string>;
}

/** Trigger times of Services by `namespace/name`. */
export interface TriggerTimes {
  /** Returns the time of the earliest relevant change since the last call, if any. */
  next(key: string, service: Service, pods: readonly Pod[]): string | undefined;
  forget(key: string): void;
}

const readySince = (pod: Pod): string =>
  (pod.status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime as string | undefined) ?? '';

export function createTriggerTimes(): TriggerTimes {
  const known = new Map<string, Known>();
  return {
    next(key, service, pods) {
      const before = known.get(key);
      const serviceTime = service.metadata.creationTimestamp ?? '';
      const podTimes = new Map(pods.map((pod) => [pod.metadata.name, readySince(pod)]));
      known.set(key, { serviceTime, podTimes });
      const changed = [...podTimes].filter(([name, time]) => time && time > (before?.podTimes.get(name) ?? '')).map(([, time]) => time);
      if (serviceTime > (before?.serviceTime ?? '')) changed.push(serviceTime);
      return changed.length ? changed.reduce((earliest, time) => (parseTime(time) < parseTime(earliest) ? time : earliest)) : undefined;
    },
    forget: (key) => void known.delete(key),
  };
}

/** Returns the annotations with the last-change-trigger-time set to `time`, or removed if `time` is undefined. */
export function withTriggerTime(
  annotations: Readonly<Record<string, string>> | undefined,
  time: string | undefined,
): Record<string, string> | undefined {
  const { [LAST_CHANGE_TRIGGER_TIME]: _old, ...rest } = annotations ?? {};
  const next = time === undefined ? rest : { ...rest, [LAST_CHANGE_TRIGGER_TIME]: time };
  return Object.keys(next).length ? next : undefined;
}
