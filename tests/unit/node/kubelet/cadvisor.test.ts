/** /metrics/cadvisor. */
import { expect, it } from 'vitest';
import { cadvisorMetrics } from '../../../../src/node/kubelet/cadvisor.ts';
import { createNodeBench, podNamed, statsOf } from './node-bench.ts';

it('labels each container with its image, and reports throttling only for those with a CPU limit', async () => {
  const { context, cri } = await createNodeBench();
  const throttling = { periods: 10, throttledPeriods: 4, throttledSeconds: 0.5 };
  cri.listStats = async () => [statsOf('web', 'main', { cpuUsageNanoseconds: 2e9 }), statsOf('web', 'side', { throttling })];
  const text = await cadvisorMetrics(context, [podNamed('web', { initContainers: [{ name: 'side', image: 'envoy' }] })]);
  const main = '{container="main",image="nginx",name="id-main",namespace="default",pod="web"}';
  const side = '{container="side",image="envoy",name="id-side",namespace="default",pod="web"}';
  expect(text.split('\n').filter((line) => /^\w+_cpu/.test(line))).toEqual([
    `container_cpu_cfs_periods_total${side} 10`,
    `container_cpu_cfs_throttled_periods_total${side} 4`,
    `container_cpu_cfs_throttled_seconds_total${side} 0.5`,
    `container_cpu_usage_seconds_total${main} 2`,
    `container_cpu_usage_seconds_total${side} 0`,
    'machine_cpu_cores 4',
  ]);
});
