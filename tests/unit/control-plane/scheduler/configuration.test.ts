/** kube-scheduler with a file of configuration. */
import { describe, expect, it } from 'vitest';
import type { EventsV1Event, Pod } from '#api';
import type { Program } from '#host';
import { kubeScheduler } from '#scheduler';
import { readYamlStrict } from '#stdlib/yaml';
import { readConfiguration } from '../../../../src/control-plane/scheduler/configuration.ts';
import { fakeCluster, nodeOf, podOf } from '../../kubernetes/client/fake-api.ts';
import { profileOf, requests } from './world.ts';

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
  it('schedules each pod only with the profile that it names', async () => {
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

  it('that is missing makes the scheduler exit with 1', async () => {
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

describe('readConfiguration', () => {
  const read = (text: string) => readConfiguration(readYamlStrict(HEAD + text));
  const withSwitches = (switches: string) => read(`profiles: [{ plugins: ${switches} }]`).profiles[0]!.plugins;

  it('converts leader election and the rate limit to flags', () => {
    expect(read('leaderElection: { leaderElect: false, leaseDuration: 9s }\nclientConnection: { kubeconfig: /k, qps: 7 }')).toMatchObject({
      kubeconfig: '/k',
      electionFlags: ['--leader-elect=false', '--leader-elect-lease-duration=9s'],
      rateFlags: ['--kube-api-qps=7', '--kube-api-burst=0'],
      ignored: [],
    });
  });

  it('lists the plugin arguments that have no effect', () => {
    const { ignored } = read(
      'profiles: [{ pluginConfig: [{ name: NodeAffinity }, { name: NodeResourcesFit, args: { ignoredResources: [] } }] }]',
    );
    expect(ignored).toEqual(['profiles[0].pluginConfig[0]', 'profiles[0].pluginConfig[1].args.ignoredResources']);
  });

  it.each([
    ['{ filter: { disabled: [{ name: "*" }], enabled: [{ name: NodePorts }] } }', ['NodePorts']],
    [
      '{ multiPoint: { disabled: [{ name: "*" }], enabled: [{ name: PrioritySort }, { name: DefaultBinder }] }, filter: { enabled: [{ name: NodeName }] } }',
      ['NodeName'],
    ],
  ])('%s leaves the filters %j', (switches, filters) => expect(profileOf([], {}, withSwitches(switches)).filters).toEqual(filters));

  it('disables the queue sort plugin', () => {
    expect(() => profileOf([], {}, withSwitches('{ queueSort: { disabled: [{ name: PrioritySort }] } }'))).toThrow('but got 0');
  });

  it.each([
    ['profiles: [[]]', 'profiles[0]: must be an object'],
    ['leaderElection: 1', 'leaderElection: must be an object'],
    ['clientConnection: { kubeconfig: 1 }', 'clientConnection.kubeconfig: must be a string'],
    ['clientConnection: { qps: many }', 'clientConnection.qps: must be a number'],
    ['profiles: [{ plugins: { score: { enabled: [{ name: NodeName, weight: 1.5 }] } } }]', 'a weight must be a whole number'],
    [
      'profiles: [{ pluginConfig: [{ name: NodeResourcesFit, args: { scoringStrategy: { type: Random } } }] }]',
      'Unsupported value: "Random"',
    ],
  ])('refuses %s', (text, message) => expect(() => read(text)).toThrow(message));

  it('refuses an older version of the right kind', () => {
    expect(() => readConfiguration({ kind: 'KubeSchedulerConfiguration', apiVersion: 'kubescheduler.config.k8s.io/v1beta3' })).toThrow(
      'no kind',
    );
  });
});
