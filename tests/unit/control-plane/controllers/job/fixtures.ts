/** Jobs and their pods. */
import type { Job, Pod } from '#api';
import { objectOf, podOf, selector, templateOf, type Fields, type PodState } from '../workloads/bench.ts';

export const TRACKING = 'batch.kubernetes.io/job-tracking';
export const INDEX = 'batch.kubernetes.io/job-completion-index';
export const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
export const INDEXED = { completionMode: 'Indexed' };

export const jobOf = (spec: object = {}, status?: object, fields: Fields = {}): Job =>
  objectOf<Job>('jobs', 'web', {
    spec: { completions: 3, parallelism: 2, backoffLimit: 2, selector, template: templateOf(), ...spec },
    status,
    ...fields,
  });

/** A pod of the Job with the tracking finalizer. Its uid is its name. */
export const jobPod = (name: string, state: PodState, fields: Fields = {}): Pod =>
  podOf(name, state, { uid: name, owner: jobOf(), finalizers: [TRACKING], ...fields });

export const ofIndex = (index: number | string, failures?: number): Fields => ({
  annotations: { [INDEX]: String(index), ...(failures !== undefined && { [FAILURES]: String(failures) }) },
});

export const exited = (exitCode: number): Fields => ({
  status: { containerStatuses: [{ name: 'c', state: { terminated: { exitCode } } }] },
});

/** A podFailurePolicy with one rule, for exit code 42. */
export const onExit42 = (action: string) => ({ podFailurePolicy: { rules: [{ action, onExitCodes: { operator: 'In', values: [42] } }] } });
