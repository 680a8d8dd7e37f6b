import { expect, it } from 'vitest';
import { appBench } from './app.ts';

it("traces the calls that start a pod with that pod's identity", async () => {
  const { sandbox, run, machine } = await appBench();
  await run(await sandbox());
  const ofPod = { 'k8s.pod.uid': 'uid-web', 'k8s.pod.name': 'web', 'k8s.namespace.name': 'default' };
  const ofContainer = { ...ofPod, 'k8s.container.name': 'app' };
  expect(machine.takeTelemetry().spans.map(({ name, attributes }) => [name, attributes])).toEqual([
    ['PullImage', { 'container.image.name': 'app' }],
    ['RunPodSandbox', ofPod],
    ['CreateContainer', ofContainer],
    ['StartContainer', { ...ofContainer, 'k8s.container.restart_count': 0 }],
  ]);
});
