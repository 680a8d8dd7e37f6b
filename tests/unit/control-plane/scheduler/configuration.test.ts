/** kube-scheduler with a file of configuration. */
import { describe, expect, it } from 'vitest';
import type { EventsV1Event, Pod } from '#api';
import type { Program } from '#host';
import { kubeScheduler } from '#scheduler';
import { readYamlStrict } from '#stdlib/yaml';
import { readConfiguration } from '../../../../src/control-plane/scheduler/configuration.ts';
import { fakeCluster, nodeOf, podOf } from '../../kubernetes/client/fake-api.ts';
import { requests } from './world.ts';

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const PROFILES = `${HEAD}
clientConnection: { kubeconfig: /kubeconfig }
leaderElection: { leaderElect: false }
profiles:
- schedulerName: spreader
- schedulerName: packer
  pluginConfig: [{ name: NodeResourcesFit, args: { scoringStrategy: { type: MostAllocated } } }]
- schedulerName: careless
  plugins: { multiPoint: { disabled: [{ name: NodeAffinity }] } }
`;

describe('a KubeSchedulerConfiguration', () => {
  it('has each pod placed by the profile that it names, and by no other', async () => {
    const { simulation, api, start } = await fakeCluster('profiles');
    for (const name of ['full', 'empty']) api.put(nodeOf(name));
    api.put(podOf('large', { ...requests('1', '2Gi'), nodeName: 'full' }));
    api.put(podOf('plain'));
    for (const name of ['spreader', 'packer']) api.put(podOf(name, { schedulerName: name }));
    api.put(podOf('careless', { schedulerName: 'careless', nodeSelector: { no: 'such' } }));
    const configured: Program = (process) => {
      process.files.write('/config', PROFILES);
      return kubeScheduler(process);
    };
    start(configured, 'kube-scheduler', ['--config=/config']);
    await simulation.run(5_000);
    const nodes = ['spreader', 'packer', 'careless', 'plain'].map((name) => api.get<Pod>('pods', `default/${name}`)?.spec?.nodeName);
    expect(nodes).toEqual(['empty', 'full', 'empty', undefined]);
    expect(
      api
        .list<EventsV1Event>('events')
        .map((event) => event.reportingController)
        .sort(),
    ).toEqual(['careless', 'packer', 'spreader']);
    expect(api.list('leases')).toEqual([]);
  });

  it('that is not there ends the scheduler with 1', async () => {
    const { simulation, start } = await fakeCluster('no file');
    const child = start(kubeScheduler, 'kube-scheduler', ['--config=/config']);
    expect((await simulation.settle(child.exit, 5_000, 'it ends')).code).toBe(1);
  });

  it('sets weights, and names what has no effect', () => {
    const read = readConfiguration(
      readYamlStrict(`${HEAD}parallelism: 4\nprofiles: [{ plugins: { score: { enabled: [{ name: ImageLocality, weight: 7 }] } } }]`),
    );
    expect(read).toMatchObject({ ignored: ['parallelism'], profiles: [{ schedulerName: 'default-scheduler' }] });
    expect(read.profiles[0]!.plugins.find(({ name }) => name === 'ImageLocality')?.weight).toBe(7);
  });

  it.each([
    ['kind: Policy\napiVersion: v1', 'no kind "Policy" is registered for version "v1"'],
    [`${HEAD}profiles: 3`, 'profiles: must be a list'],
    [`${HEAD}profiles: [{}, {}]`, 'profiles[0].schedulerName: Required value'],
    [`${HEAD}profiles: [{ schedulerName: a }, { schedulerName: a }]`, 'profiles[1].schedulerName: Duplicate value: "a"'],
    [`${HEAD}profiles: [{ plugins: { score: { enabled: [{ name: Luck }] } } }]`, 'plugin "Luck" does not exist'],
  ])('is refused with the field that is wrong (%#)', (text, message) => {
    expect(() => readConfiguration(readYamlStrict(text))).toThrow(message);
  });
});
