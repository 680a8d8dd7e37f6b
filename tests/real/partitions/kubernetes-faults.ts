/** The partitions and recoveries with an API server. It runs on host 1, and uses only that host's member. */
import { until } from '../failover/play.ts';
import { addressOf } from './site.ts';
import { clusterOf, identityOf, type Fault, type Started, type Trial } from './trial.ts';

/** Nothing outside the site can reach the API server, so the token is no secret. */
const TOKEN = 'administrator';
const KUBECONFIG = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Config',
  clusters: [{ name: 'site', cluster: { server: `https://${addressOf(1)}:6443`, 'insecure-skip-tls-verify': true } }],
  users: [{ name: 'admin', user: { token: TOKEN } }],
  contexts: [{ name: 'site', context: { cluster: 'site', user: 'admin' } }],
  'current-context': 'site',
});
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

const argsOf = (line: string): string[] => ['--kubeconfig=admin.conf', ...line.split(' ')];
const kubectl = (trial: Trial, line: string): Promise<string> => trial.run('kubectl', argsOf(line));
const untilWorks = (trial: Trial, line: string): Promise<void> =>
  until(trial.site, `kubectl ${line} works`, async () => (await kubectl(trial, line)).startsWith('[0]'));

/** With etcd 3.4.16, the API server answers only a list with `resourceVersion=0` from its cache. */
async function cachedNames(trial: Trial): Promise<string> {
  const result = await kubectl(trial, `get --raw ${CONFIG_MAPS}?resourceVersion=0`);
  return result.startsWith('[0]') ? [...result.matchAll(/"name":"([^"]+)"/g)].map(([, name]) => name).join() : result;
}

async function startApiServer(trial: Trial): Promise<Started> {
  const flags = {
    'etcd-servers': `http://${addressOf(1)}:2379`,
    'advertise-address': addressOf(1),
    'cert-dir': 'certs',
    'token-auth-file': 'tokens.csv',
    'authorization-mode': 'RBAC',
    'service-cluster-ip-range': '10.96.0.0/12',
    'service-account-key-file': 'sa.key',
    'service-account-signing-key-file': 'sa.key',
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const server = trial.start('kube-apiserver', args, 1);
  await untilWorks(trial, 'get --raw /readyz');
  return server;
}

/** Starts etcd and the API server, and creates the ConfigMap `prices`. */
async function boot(trial: Trial, members: readonly number[]): Promise<Started> {
  const { site } = trial;
  await trial.found(members);
  site.write('sa.key', site.generateKey(), 1);
  site.write('tokens.csv', `${TOKEN},admin,,system:masters\n`, 1);
  for (const host of [undefined, 2, 3]) site.write('admin.conf', KUBECONFIG, host);
  const server = await startApiServer(trial);
  await untilWorks(trial, 'create configmap prices');
  return server;
}

async function leaderCutOff(trial: Trial): Promise<void> {
  await boot(trial, [1, 2, 3]);
  const watch = trial.start('kubectl', argsOf('get configmaps --watch -o name'));
  await trial.settle();
  trial.separate(1, 2, 3);
  await trial.settle();
  trial.note('errors of m1', await trial.errorsOf(1));
  await trial.see('deletion in the majority', 2, 'del /registry/configmaps/default/prices');
  trial.note('cached list', await cachedNames(trial));
  trial.note('watch at first', watch.result);
  trial.note('write', await kubectl(trial, 'create configmap lost'));
  await trial.site.sleep(40_000);
  trial.note('watch after a minute', watch.result);
  trial.heal();
  await untilWorks(trial, 'create configmap healed');
  await until(trial.site, 'the cache follows', async () => (await cachedNames(trial)).includes('healed'));
  trial.note('cached list at the end', await cachedNames(trial));
}

async function schedulerCutOff(trial: Trial): Promise<void> {
  const acquired = /successfully acquired lease \S+/;
  await boot(trial, [1]);
  const start = (host: number): Started => trial.start('kube-scheduler', ['--kubeconfig=admin.conf', '--secure-port=0'], host);
  const active = start(2);
  await until(trial.site, 'a scheduler leads', () => acquired.test(active.running.output()));
  const standby = start(3);
  await trial.settle();
  trial.note('standby before', standby.state(acquired));
  trial.separate(2, 1);
  await trial.site.sleep(30_000);
  trial.note('old leader', active.state(/Leaderelection lost/));
  trial.note('its release of the Lease', active.state(/Failed to release lock: \w+/));
  trial.note('standby', standby.state(acquired));
}

async function restoredUnderApiServer(trial: Trial): Promise<void> {
  const server = await boot(trial, [1]);
  await trial.run('etcdctl', trial.etcdctlArgs(1, 'snapshot save backup.db'), 1);
  await untilWorks(trial, 'delete configmap prices');
  await untilWorks(trial, 'create configmap written-today');
  const watch = trial.start('kubectl', argsOf('get configmaps --watch -o name'));
  await trial.settle();
  await trial.erase(1);
  await trial.run('etcdutl', ['snapshot', 'restore', 'backup.db', ...identityOf(1), clusterOf(1)], 1);
  await trial.startMember(1);
  await untilWorks(trial, 'get configmap prices');
  await trial.site.sleep(20_000);
  trial.note('readyz', await kubectl(trial, 'get --raw /readyz'));
  trial.note('cached list', await cachedNames(trial));
  trial.note('lost object by name', await kubectl(trial, 'get configmap written-today'));
  trial.note('open watch', watch.result);
  await server.stop();
  await startApiServer(trial);
  trial.note('cached list after a restart', await cachedNames(trial));
}

export const KUBERNETES_FAULTS: readonly Fault[] = [
  { id: 'leader-cut-off', title: 'Leader cut from its peers, but not from its API server', play: leaderCutOff },
  { id: 'scheduler-cut-off', title: 'Active scheduler cut from its API server', play: schedulerCutOff },
  { id: 'restore', title: 'Restore under a running API server', play: restoredUnderApiServer },
].map((fault) => ({ ...fault, hasApiServer: true }));
