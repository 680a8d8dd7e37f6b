import { describe, expect, test } from 'vitest';
import { defaulted, errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';
import { labels, template } from '../workload-fixtures.ts';

describe('jobs', () => {
  const body = (restartPolicy?: string) => ({
    metadata: { name: 'job', namespace: 'default' },
    spec: { template: { spec: { containers: [{ name: 'c', image: 'i' }], ...(restartPolicy ? { restartPolicy } : {}) } } },
  });
  test('must not restart always, in the recorded words', () => {
    expect(create('batch/v1', 'Job', body()).errors).toEqual([
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    ]);
  });
  test('get a selector of their own', () => {
    const { object, errors } = create('batch/v1', 'Job', body('Never'));
    expect(errors).toEqual([]);
    expect(object['spec'].selector).toEqual({ matchLabels: { 'batch.kubernetes.io/controller-uid': 'uid-1' } });
    expect(object['spec'].template.metadata.labels['job-name']).toBe('job');
    expect(cells('batch/v1', 'Job', { ...object, status: { startTime: '2026-01-02T03:04:00Z', succeeded: 0 } }).slice(0, 5)).toEqual([
      'job',
      'Running',
      '0/1',
      '5s',
      '0s',
    ]);
  });
});

test('a failure policy that names a condition of a pod means that it is true', () => {
  const podFailurePolicy = { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] };
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] } };
  const { object } = create('batch/v1', 'Job', { metadata: { name: 'j' }, spec: { podFailurePolicy, template } });
  const { rules } = (object as unknown as { spec: { podFailurePolicy: typeof podFailurePolicy } }).spec.podFailurePolicy;
  expect(rules[0]!.onPodConditions[0]).toEqual({ type: 'DisruptionTarget', status: 'True' });
});

const job = (spec: object = {}) => ({
  spec: { template: template({ restartPolicy: 'Never' }), manualSelector: true, selector: { matchLabels: labels }, ...spec },
});

describe('jobs', () => {
  test.each([
    [{ template: template() }, ['spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"']],
    [
      { podFailurePolicy: { rules: [{ action: 'Ignore' }] } },
      ['spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required'],
    ],
    [
      { podFailurePolicy: { rules: [{ action: 'Count', onExitCodes: { operator: 'In', values: [3, 0], containerName: 'z' } }] } },
      [
        'spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "z": must be one of the container or initContainer names in the pod template',
        'spec.podFailurePolicy.rules[0].onExitCodes.values[1]: Invalid value: 0: must not be 0 for the In operator',
        'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: []int32{3, 0}: must be ordered',
      ],
    ],
    [
      { completionMode: 'Indexed', completions: 3, successPolicy: { rules: [{ succeededIndexes: '0-5' }] } },
      ['spec.successPolicy.rules[0].succeededIndexes: Invalid value: "0-5": error parsing succeededIndexes: too large index: "5"'],
    ],
    [{ backoffLimitPerIndex: 1 }, ['spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode']],
  ])('%j', (spec, errors) => {
    expect(errorsOf('batch/v1', 'Job', job(spec))).toEqual(errors);
  });
  test('a condition of a failure policy is true unless said otherwise', () => {
    const object = job({ podFailurePolicy: { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] } });
    expect(defaulted('batch/v1', 'Job', object)).toMatchObject({
      spec: { podFailurePolicy: { rules: [{ onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }] } },
    });
  });
  test('a changed template is shown as Go has it', () => {
    const one = (image: string) =>
      job({ template: template({ restartPolicy: 'Never', containers: [{ name: 'hello', image, command: ['sh'] }] }) });
    const [error, ...more] = errorsOf('batch/v1', 'Job', one('alpine'), one('busybox'));
    expect(more).toEqual([]);
    const expected = `spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Name:"", GenerateName:"", Namespace:"", SelfLink:"", UID:"", ResourceVersion:"", Generation:0, CreationTimestamp:time.Date(1, time.January, 1, 0, 0, 0, 0, time.UTC), DeletionTimestamp:<nil>, DeletionGracePeriodSeconds:(*int64)(nil), Labels:map[string]string{"app":"x"}, Annotations:map[string]string(nil), OwnerReferences:[]v1.OwnerReference(nil), Finalizers:[]string(nil), ManagedFields:[]v1.ManagedFieldsEntry(nil)}, Spec:core.PodSpec{Volumes:[]core.Volume(nil), InitContainers:[]core.Container(nil), Containers:[]core.Container{core.Container{Name:"hello", Image:"alpine", Command:[]string{"sh"}, Args:[]string(nil), WorkingDir:"", Ports:[]core.ContainerPort(nil), EnvFrom:[]core.EnvFromSource(nil), Env:[]core.EnvVar(nil), Resources:core.ResourceRequirements{Limits:core.ResourceList(nil), Requests:core.ResourceList(nil), Claims:[]core.ResourceClaim(nil)}, ResizePolicy:[]core.ContainerResizePolicy(nil), RestartPolicy:(*core.ContainerRestartPolicy)(nil), VolumeMounts:[]core.VolumeMount(nil), VolumeDevices:[]core.VolumeDevice(nil), LivenessProbe:(*core.Probe)(nil), ReadinessProbe:(*core.Probe)(nil), StartupProbe:(*core.Probe)(nil), Lifecycle:(*core.Lifecycle)(nil), TerminationMessagePath:"/dev/termination-log", TerminationMessagePolicy:"File", ImagePullPolicy:"Always", SecurityContext:(*core.SecurityContext)(nil), Stdin:false, StdinOnce:false, TTY:false}}, EphemeralContainers:[]core.EphemeralContainer(nil), RestartPolicy:"Never", TerminationGracePeriodSeconds:(*int64)(POINTER), ActiveDeadlineSeconds:(*int64)(nil), DNSPolicy:"ClusterFirst", NodeSelector:map[string]string(nil), ServiceAccountName:"", AutomountServiceAccountToken:(*bool)(nil), NodeName:"", SecurityContext:(*core.PodSecurityContext)(POINTER), ImagePullSecrets:[]core.LocalObjectReference(nil), Hostname:"", Subdomain:"", SetHostnameAsFQDN:(*bool)(nil), Affinity:(*core.Affinity)(nil), SchedulerName:"default-scheduler", Tolerations:[]core.Toleration(nil), HostAliases:[]core.HostAlias(nil), PriorityClassName:"", Priority:(*int32)(nil), PreemptionPolicy:(*core.PreemptionPolicy)(nil), DNSConfig:(*core.PodDNSConfig)(nil), ReadinessGates:[]core.PodReadinessGate(nil), RuntimeClassName:(*string)(nil), Overhead:core.ResourceList(nil), EnableServiceLinks:(*bool)(nil), TopologySpreadConstraints:[]core.TopologySpreadConstraint(nil), OS:(*core.PodOS)(nil), SchedulingGates:[]core.PodSchedulingGate(nil), ResourceClaims:[]core.PodResourceClaim(nil), Resources:(*core.ResourceRequirements)(nil)}}: field is immutable`;
    expect(error!.replace(/0xc0[0-9a-f]{8}/g, 'POINTER')).toBe(expected);
  });
});
