/** The page over a fake lab. Served by the tests and for looking at it; never built into the lab. `fake-ready`, `fake-off`, `fake-pods`, `fake-visitors` and `fake-states` say how it begins, and so does `fake-machines` in the session's storage. `fake-copies` shows the buttons that open a copy. With `recorded`, it waits for a recording instead. */
import { CURRENT } from '#releases';
import { mountPage, readParameters, loadFirstLanguage } from '#ui';
import { createFakeLab, type FakeOptions } from './fake-lab.ts';
import { fakeRecord } from './fake-visitors.ts';

const parameters = readParameters(location.search);
const query = new URLSearchParams(location.search);
const target = document.getElementById('page');
if (!target) throw new Error('there is no place for the page');
const unspoken = await loadFirstLanguage(parameters.language);
const openCopies = () => Promise.reject(new Error('a fake lab has no copies'));
const page = mountPage(target, parameters, query.has('fake-copies') ? openCopies : undefined);
if (unspoken) page.notify(unspoken);
const standard = {
  topology: 'stacked',
  controlPlanes: 3,
  workers: 3,
  etcdMembers: 3,
  addons: [],
  proxyMode: 'iptables',
  runtime: 'containerd',
  cloudProvider: 'none',
  kubernetesVersion: CURRENT,
  extraArgs: {},
  etcd: { heartbeatMs: 100, electionMs: 1_000, quotaBytes: 1 },
  zones: 3,
  seed: 1,
} as const;
const lab = createFakeLab({
  spec: { ...standard, ...parameters.spec },
  ready: (query.get('fake-ready') ?? 'at once') as FakeOptions['ready'],
  machines: JSON.parse(sessionStorage.getItem('fake-machines') ?? 'null') ?? undefined,
  off: query.get('fake-off')?.split(','),
  states: Object.fromEntries((query.get('fake-states') ?? '').split(',').map((each) => each.split('=') as [string, string])),
});
if (query.has('fake-visitors')) Object.assign(lab.visitors, { isOn: true, record: () => fakeRecord(lab.time.now) });
if (query.has('recorded'))
  void import('./recordings.ts').then(async ({ connectRecordings }) => (globalThis.recordings = await connectRecordings(page)));
else {
  Object.assign(globalThis, { lab });
  page.attach(lab);
}
