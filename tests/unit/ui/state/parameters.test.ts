// @covers src/cluster/spec/url-parameters.ts
// @covers src/texts/en/address.ts
import { describe, expect, test } from 'vitest';
import { readParameters, specAddress, urlWith } from '../../../../src/ui/state/parameters.ts';

const encode = (text: string): string => Buffer.from(text, 'utf8').toString('base64url');

describe('the address', () => {
  test('says nothing: everything has its default and nothing is remarked on', () => {
    expect(readParameters('')).toEqual({
      spec: {},
      exam: false,
      paused: false,
      untainted: false,
      panels: ['map', 'terminal', 'dashboard', 'etcd', 'timeline', 'lesson', 'faults', 'api', 'browser', 'files'],
      isConfined: false,
      opensTerminal: false,
      start: 'auto',
      theme: 'auto',
      embed: false,
      dock: false,
      readonly: false,
      ephemeral: false,
      keepAttempts: false,
      resume: true,
      cluster: 'default',
      speed: 1,
      run: [],
      bridge: false,
      compat: true,
      shell: 1,
      isDockCluster: false,
      notices: [],
    });
  });

  test('gives `seed` to a task, so that the stored cluster stays the same', () => {
    expect(readParameters('?task=a&seed=7&workers=2')).toMatchObject({ task: { id: 'a', seed: 7 }, notices: [] });
    expect(readParameters('?task=a&seed=7&workers=2').spec).toEqual({ workers: 2 });
    expect(readParameters('?task=a&seed=-1')).toMatchObject({
      task: { seed: undefined },
      notices: [expect.stringContaining('next variant')],
    });
    expect(readParameters('?task=a&lesson=b')).toMatchObject({ lesson: undefined, notices: [expect.stringContaining('both')] });
  });

  test('names the shape of the cluster, and only what it names is passed on', () => {
    const { spec, notices } = readParameters(
      '?topology=external&controlPlanes=3&workers=0&etcdMembers=5&zones=2&seed=-7&addons=ingress,metrics-server',
    );
    expect(spec).toEqual({
      topology: 'external',
      controlPlanes: 3,
      workers: 0,
      etcdMembers: 5,
      zones: 2,
      seed: -7,
      addons: ['ingress', 'metrics-server'],
    });
    expect(notices).toEqual([]);
  });

  test.each([
    ['topology=ring', 'topology'],
    ['controlPlanes=6', 'controlPlanes'],
    ['controlPlanes=0', 'controlPlanes'],
    ['controlPlanes=2.5', 'controlPlanes'],
    ['controlPlanes=', 'controlPlanes'],
    ['workers=-1', 'workers'],
    ['workers=many', 'workers'],
    ['etcdMembers=1e9', 'etcdMembers'],
    ['zones=NaN', 'zones'],
    ['seed=0.5', 'seed'],
    ['addons=a b', 'addons'],
  ])('%s is refused with a notice and leaves the default', (query, name) => {
    const { spec, notices } = readParameters(query);
    expect(spec).toEqual({});
    expect(notices).toHaveLength(1);
    expect(notices[0]).toContain(name);
  });

  test.each([
    ['theme=sepia', { theme: 'auto' }],
    ['speed=61', { speed: 1 }],
    ['speed=0', { speed: 1 }],
    ['cluster=../etc', { cluster: 'default' }],
    ['cluster=', { cluster: 'default' }],
    ['paused=perhaps', { paused: false }],
    ['run=%%%', { run: [] }],
    [`run=${Buffer.from([0xff, 0xfe]).toString('base64url')}`, { run: [] }],
    ['panels=basement', { panels: ['map', 'terminal', 'dashboard', 'etcd', 'timeline', 'lesson', 'faults', 'api', 'browser', 'files'] }],
    ['panels=etcd,attic,map,etcd', { panels: ['etcd', 'map'] }],
    ['panels=faults,attic', { panels: ['faults', 'map'] }],
    ['start=never', { start: 'auto' }],
  ])('%s gets a visible notice', (query, expected) => {
    const parameters = readParameters(query);
    expect(parameters).toMatchObject(expected);
    expect(parameters.notices).toHaveLength(1);
  });

  test.each([
    ['speed=0.5', { speed: 0.5 }],
    ['speed=0.05', { speed: 0.05 }],
    ['speed=60', { speed: 60 }],
    ['lesson=jobs&step=1', { lesson: 'jobs', step: 1, task: undefined }],
    ['task=crash-loop&seed=0', { task: { id: 'crash-loop', seed: 0 } }],
    ['theme=dark&looks=projector&lang=de&start=click', { theme: 'dark', looks: 'projector', language: 'de', start: 'click' }],
    ['cluster=week-2&shell=2', { cluster: 'week-2', shell: 2, isDockCluster: false }],
    ['cluster=@dock', { cluster: 'default', isDockCluster: true, dock: false }],
    ['resume=0&compat=no&bridge', { resume: false, compat: false, bridge: true }],
    ['untainted&keepAttempts&exam', { untainted: true, keepAttempts: true, exam: true, paused: false, ephemeral: false }],
    ['controlPlanes=5&workers=57', { spec: { controlPlanes: 5, workers: 57 } }],
    ['controlPlanes=0&hosts=a, b', { spec: { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] } }],
    ['embed&exam', { embed: true, exam: false, isConfined: false, panels: ['map', 'lesson', 'terminal'] }],
    ['embed&panels=faults', { isConfined: true, panels: ['faults'] }],
    ['panels=terminal,faults', { isConfined: false, panels: ['terminal', 'faults'] }],
    ['dock', { dock: true, embed: true, isDockCluster: true, panels: ['terminal', 'map', 'files', 'browser', 'dashboard'] }],
    ['dock&panels=terminal', { panels: ['terminal'] }],
    ['lessons=b,a,b&tasks=c', { assignment: { lessons: ['b', 'a'], tasks: ['c'] } }],
    ['tasks=c&embed&dock', { assignment: { lessons: [], tasks: ['c'] }, embed: false, dock: false }],
  ])('%s is taken without a notice', (query, expected) => {
    expect(readParameters(query)).toMatchObject({ ...expected, notices: [] });
  });

  test('may hold names that nobody knows', () => {
    expect(readParameters('?utm_source=x&lessons=&bridge').notices).toEqual([]);
  });

  test('sets flags by their bare name, 1, true or yes, and unsets them by 0, false or no', () => {
    expect(readParameters('?paused&embed=1&readonly=true&ephemeral=yes')).toMatchObject({
      paused: true,
      embed: true,
      readonly: true,
      ephemeral: true,
    });
    expect(readParameters('?paused=0&embed=false&readonly=no')).toMatchObject({
      paused: false,
      embed: false,
      readonly: false,
      notices: [],
    });
  });

  test('carries shell lines of any language in base64url', () => {
    const { run, notices } = readParameters(`?run=${encode('kubectl get pods\n\necho "grüß Gott ☸"\n')}`);
    expect(run).toEqual(['kubectl get pods', 'echo "grüß Gott ☸"']);
    expect(notices).toEqual([]);
  });

  test('cannot make a notice of any length', () => {
    expect(readParameters(`theme=${'x'.repeat(10_000)}`).notices[0]?.length).toBeLessThan(200);
  });
});

test.each([
  [{ topology: 'external', etcdMembers: 5 }, '?lang=de&etcdMembers=5&proxyMode=ipvs&topology=external'],
  [{ topology: 'stacked', etcdMembers: 5, workers: 0 }, '?lang=de&proxyMode=ipvs&topology=stacked&workers=0'],
  [{ proxyMode: 'iptables', cloudProvider: 'none', hosts: [] }, '?lang=de&etcdMembers=3'],
  [{ cloudProvider: 'lab', hosts: ['a'] }, '?lang=de&etcdMembers=3&proxyMode=ipvs&cloudProvider=lab&hosts=a'],
] as const)('a new cluster with %j gets the query %s', (spec, query) => {
  expect(specAddress('?lang=de&etcdMembers=3&proxyMode=ipvs', spec)).toBe(query);
});

test('a URL changes only in the parameters that differ', () => {
  const href = 'https://lab.example/?lessons=a,b&step=2#map';
  expect(urlWith(href, { step: 2, task: undefined }).href).toBe(href);
  expect(urlWith(href, { lessons: undefined, seed: 0 }).href).toBe('https://lab.example/?step=2&seed=0#map');
});

test.each([
  ['?panels=map,terminal', true],
  [`?run=${encode('kubectl get nodes')}`, true],
  ['?panels=map', false],
  ['?embed=1', false],
])('%s opens the terminal: %s', (search, opensTerminal) => {
  expect(readParameters(search).opensTerminal).toBe(opensTerminal);
});
