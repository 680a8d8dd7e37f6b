/** Names what the cluster's objects state plainly, but no trial would show. */
import { controllerOf } from '#apimachinery';
import type { DrillFinding, DrillNote } from '#lab';
import { isSystemObject } from '#rules';
import { keyOf, type KubeObject, type PodObject } from '#diagnoses';
import { covers, type Budget, type Labeled } from './budgets.ts';
import type { Copy } from './copy.ts';
import { hostPathsOf } from './own-data.ts';
import { hasIdleSpreadRule } from './redundancy.ts';
import { requireAnswer } from './reading.ts';
import { isInstalledByLab, isPeerService, selects, type Scalable, type Service } from './services.ts';
import type { Volume } from './surroundings.ts';
import { textOf } from './targets.ts';
import { staysOnNode } from './workloads.ts';

interface JobSpec {
  readonly backoffLimit?: number;
  readonly podFailurePolicy?: {
    readonly rules: readonly { readonly action: string; readonly onPodConditions?: readonly { readonly type: string }[] }[];
  };
  readonly template?: Scalable['spec']['template'];
}

/** A Job or a CronJob. */
export interface Batch extends KubeObject {
  readonly spec: JobSpec & { readonly jobTemplate?: { readonly spec: JobSpec } };
}

const noteOf = (kind: string, object: KubeObject, finding: DrillFinding): DrillNote => ({
  kind,
  name: keyOf(object),
  text: textOf(finding),
  finding,
});

const kindOfJob = ({ spec }: Batch): string => (spec.jobTemplate ? 'CronJob' : 'Job');
const jobSpecOf = ({ spec }: Batch): JobSpec => spec.jobTemplate?.spec ?? spec;

const templateOf = ({ metadata }: KubeObject, { template }: JobSpec): Labeled => ({
  metadata: { namespace: metadata.namespace, labels: template?.metadata?.labels },
});

export function jobNote(job: Batch): DrillNote {
  const { backoffLimit, podFailurePolicy } = jobSpecOf(job);
  const ignoresEvictions = podFailurePolicy?.rules.some(
    ({ action, onPodConditions = [] }) => action === 'Ignore' && onPodConditions.some(({ type }) => type === 'DisruptionTarget'),
  );
  return noteOf(kindOfJob(job), job, { what: backoffLimit === 0 && !ignoresEvictions ? 'jobWithoutRetry' : 'jobNotTried' });
}

function budgetNotes(budget: Budget, pods: readonly Labeled[], jobs: readonly Batch[]): DrillNote[] {
  const job = jobs.find((each) => covers(budget, templateOf(each, jobSpecOf(each))));
  const { minAvailable, maxUnavailable } = budget.spec;
  const needsReplicas = maxUnavailable !== undefined || typeof minAvailable === 'string';
  if (job && needsReplicas)
    return [noteOf('PodDisruptionBudget', budget, { what: 'budgetOfJob', name: job.metadata.name, detail: kindOfJob(job) })];
  return job || pods.some((pod) => covers(budget, pod)) ? [] : [noteOf('PodDisruptionBudget', budget, { what: 'idleBudget' })];
}

/** `inside` are the Services whose visitors come from inside the cluster. */
export async function listNotes(
  copy: Copy,
  pods: readonly PodObject[],
  controllers: readonly Scalable[],
  inside: readonly Service[],
): Promise<DrillNote[]> {
  const isUsers = (object: KubeObject): boolean => !isInstalledByLab(object) && !controllerOf(object);
  const { items: cronJobs } = await requireAnswer(copy, () => copy.request<{ items: Batch[] }>('/apis/batch/v1/cronjobs'));
  const jobs = [...(await requireAnswer(copy, () => copy.list<Batch>('Job'))), ...cronJobs].filter(isUsers);
  const budgets = (await requireAnswer(copy, () => copy.list<Budget>('PodDisruptionBudget'))).filter(isUsers);
  // A budget is right to select a workload that has no pods for now.
  const possiblePods = [...pods, ...controllers.map((each) => templateOf(each, each.spec))];
  const external = inside.filter((each) => each.spec.externalTrafficPolicy === 'Local' && !isInstalledByLab(each));
  return [
    ...budgets.flatMap((budget) => budgetNotes(budget, possiblePods, jobs)),
    ...external.map((service) => noteOf('Service', service, { what: 'externalTraffic' })),
    ...jobs.map(jobNote),
  ];
}

/** The warnings that a workload's pod deserves whatever the trials show. A DaemonSet's pod is meant to belong to its node. */
export function podWarnings(
  pod: PodObject,
  services: readonly Service[],
  volumes: readonly Volume[],
  allPods: readonly PodObject[],
): DrillFinding[] {
  if (staysOnNode(pod) || isSystemObject(pod.metadata)) return [];
  const own = services.filter((service) => selects(service, pod));
  const namesOf = (some: readonly Service[]): string => some.map(({ metadata }) => metadata.name).join(', ');
  const found: DrillFinding[] = [
    { what: 'hostPathData', detail: hostPathsOf(pod, { volumes }).join(', ') },
    { what: 'localTraffic', detail: namesOf(own.filter(({ spec }) => spec.internalTrafficPolicy === 'Local')) },
    { what: 'unreadyTraffic', detail: namesOf(own.filter((each) => each.spec.publishNotReadyAddresses && !isPeerService(each))) },
  ];
  const warnings = found.filter(({ detail }) => detail !== '');
  return hasIdleSpreadRule(pod, allPods) ? [...warnings, { what: 'idleSpreadRule' }] : warnings;
}
