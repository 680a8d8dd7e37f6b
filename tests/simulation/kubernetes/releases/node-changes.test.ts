/** What 1.36 and 1.37 change for running pods and for the components' own pages. */
// @covers src/control-plane/apiserver/admission/pod-resize.ts
// @covers src/kubernetes/client/statusz.ts
// @covers src/node/kubelet/restart-all.ts
import { expect, it, onTestFinished } from 'vitest';
import type { Pod } from '#api';
import type { Minor } from '#releases';
import { step } from '../../step.ts';
import { bootedCluster, hereDocument } from '../../student.ts';

const RESTARTING = `apiVersion: v1
kind: Pod
metadata: {name: all}
spec:
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  initContainers:
  - {name: setup, image: busybox, command: [sh, -c, 'echo run >> /data/runs'], volumeMounts: &mounts [{name: data, mountPath: /data}]}
  containers:
  - {name: other, image: busybox, command: [sleep, '3600'], volumeMounts: *mounts}
  - name: main
    image: busybox
    command: [sh, -c, 'until [ -f /data/code ]; do sleep 1; done; code=$(cat /data/code); rm /data/code; exit $code']
    volumeMounts: *mounts
    restartPolicy: Never
    restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]`;
const SHARED = `apiVersion: v1
kind: Pod
metadata: {name: shared}
spec:
  resources: {requests: {cpu: 100m, memory: 20Mi}, limits: {memory: 100Mi}}
  containers: [{name: main, image: busybox, command: [sleep, '3600']}]`;
const STARVED = `apiVersion: v1
kind: Pod
metadata: {name: starved}
spec:
  resources: {requests: {memory: 20Mi}, limits: {memory: 50Mi}}
  containers: [{name: main, image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 150M, --vm-hang, '0']}]`;
const PREPARING = `apiVersion: v1
kind: Pod
metadata: {name: preparing}
spec:
  initContainers: [{name: setup, image: busybox, command: [sleep, '3600'], resources: {requests: {cpu: 100m}, limits: {memory: 50Mi}}}]
  containers: [{name: main, image: busybox}]`;
const UNMOUNTED = `apiVersion: v1
kind: Pod
metadata: {name: unmounted}
spec:
  volumes: [{name: data, configMap: {name: missing}}]
  containers: [{name: main, image: busybox, volumeMounts: [{name: data, mountPath: /data}]}]`;

async function open(kubernetesVersion: Minor) {
  const student = await bootedCluster('node-changes', { kubernetesVersion, controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, 300_000);
  return {
    sh,
    apply: (manifest: string) => sh(`${hereDocument('pod.yaml', manifest)}\nkubectl apply -f pod.yaml; sleep 20`),
    statusOf: async (name: string) => (JSON.parse(await sh(`kubectl get pod ${name} -o json`)) as Pod).status!,
    resize: (name: string, spec: object) =>
      sh(`kubectl patch pod ${name} --subresource resize -p '${JSON.stringify({ spec })}' 2>&1; sleep 5`),
  };
}

const conditionOf = ({ conditions }: NonNullable<Pod['status']>, name: string) => conditions?.find(({ type }) => type === name);

it.each(['1.36', '1.37'] as const)('%s restarts all containers, resizes pods and serves /statusz', async (minor) => {
  const { sh, apply, statusOf, resize } = await open(minor);

  await step('a rule restarts all containers in the same sandbox, twice, and another exit code restarts none', async () => {
    await apply(RESTARTING);
    const { podIP } = await statusOf('all');
    const exitWith = (code: number) => sh(`kubectl exec all -c other -- sh -c 'echo ${code} > /data/code'; sleep 20`);
    for (const restarts of [1, 2]) {
      await exitWith(88);
      const status = await statusOf('all');
      const containers = [...status.initContainerStatuses!, ...status.containerStatuses!];
      expect([status.phase, status.podIP, conditionOf(status, 'Ready')?.status]).toEqual(['Running', podIP, 'True']);
      expect(containers.map(({ restartCount }) => restartCount)).toEqual([restarts, restarts, restarts]);
      expect(containers[1]!.lastState?.terminated).toMatchObject({ exitCode: 137, reason: 'RestartingAllContainers' });
      expect(conditionOf(status, 'AllContainersRestarting')?.status).toBe('False');
    }
    await exitWith(1);
    expect(await sh('kubectl exec all -c other -- cat /data/runs')).toBe('run\nrun\nrun\n');
    expect((await statusOf('all')).containerStatuses!.find(({ name }) => name === 'main')!.state?.terminated?.exitCode).toBe(1);
  });

  await step('a running init container is resized', async () => {
    await apply(PREPARING);
    await resize('preparing', { initContainers: [{ name: 'setup', resources: { limits: { memory: '80Mi' } } }] });
    expect(await sh('kubectl exec preparing -c setup -- cat /sys/fs/cgroup/memory.max')).toBe(`${80 * 1024 ** 2}\n`);
  });

  await step('pod-level resources change in place, wait for room, or are refused', async () => {
    await apply(SHARED);
    await resize('shared', { resources: { limits: { memory: '200Mi' } } });
    expect(await sh('kubectl exec shared -- cat /sys/fs/cgroup/memory.max')).toBe(`${200 * 1024 ** 2}\n`);
    expect(await statusOf('shared')).toMatchObject({
      resources: { limits: { memory: '200Mi' } },
      containerStatuses: [{ restartCount: 0 }],
    });
    expect(await resize('shared', { resources: { requests: { cpu: '100' } } })).toContain(
      "node didn't have enough allocatable resources: cpu, requested: 100000, allocatable: ",
    );
    await resize('shared', {
      resources: { requests: { cpu: await sh('kubectl get node worker-1 -o jsonpath={.status.allocatable.cpu}') } },
    });
    const status = await statusOf('shared');
    expect([conditionOf(status, 'PodResizePending')?.reason, status.allocatedResources?.['cpu']]).toEqual(['Deferred', '100m']);
    await sh('kubectl delete pod shared --force');
  });

  await step('a higher pod-level limit ends a crash loop', async () => {
    await apply(STARVED);
    expect((await statusOf('starved')).containerStatuses![0]!.lastState?.terminated?.reason).toBe('OOMKilled');
    await resize('starved', { resources: { limits: { memory: '300Mi' } } });
    await sh('sleep 90');
    expect((await statusOf('starved')).containerStatuses![0]!.ready).toBe(true);
  });

  await step('the API server and the kubelet serve /statusz', async () => {
    const page = (component: string) =>
      new RegExp(`^\n${component} statusz\n[^]*\nUp: 0 hr 0[1-9] min [^]*\nEmulation version: ${minor}\n`);
    expect(await sh('kubectl get --raw /statusz')).toMatch(page('kube-apiserver'));
    expect(await sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/statusz')).toMatch(page('kubelet'));
  });

  await step('only 1.37 explains a missing sandbox, and warns about an empty proxy mode', async () => {
    await apply(UNMOUNTED);
    const { message } = conditionOf(await statusOf('unmounted'), 'PodReadyToStartContainers')!;
    expect(message).toBe(minor === '1.37' ? 'no pod sandbox exists' : undefined);
    const warnings = 'kubectl get events -A --field-selector reason=KubeProxyDefaultMode -o name';
    expect(await sh(warnings)).toBe('');
    await sh(`kubectl get cm -n kube-system kube-proxy -o yaml | sed 's/^    mode: .*/    mode: ""/' | kubectl replace -f -`);
    await sh('kubectl delete pod -n kube-system -l k8s-app=kube-proxy; sleep 20');
    expect((await sh(warnings)) !== '').toBe(minor === '1.37');
  });
});
