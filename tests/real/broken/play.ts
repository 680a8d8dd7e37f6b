/** Brings a site into a state, and observes it. The same code drives the real programs and the lab. */
import { issueCertificate } from './certificates.ts';
import { errorsIn, type LoggedError } from './log.ts';
import { kubectlWords, mustRun, type Result, type Site } from './site.ts';
import { absolute, isManager, peerOf, type Change, type Component, type FileChange, type State } from './state.ts';

const POLL_MS = 1_000;
/** An API server that can't reach etcd exits after 20 s, and doesn't respond until then. One that can finishes its hooks. */
const RESPONSE_LIMIT_MS = 45_000;
const READY_LIMIT_MS = 12_000;
const HEALTHY_LIMIT_MS = 120_000;
const SETTLE_MS = 5_000;
const WORK_MS = 3_000;
const NO_RESPONSE = 'no response';

/** The first one says whether the component is ready. */
const ENDPOINTS: Readonly<Record<Component, readonly string[]>> = {
  etcd: ['http://127.0.0.1:2381/health'],
  'kube-apiserver': ['readyz', 'livez', 'healthz'].map((path) => `https://127.0.0.1:6443/${path}`),
  'kube-scheduler': ['readyz', 'livez'].map((path) => `https://127.0.0.1:10259/${path}`),
  'kube-controller-manager': ['https://127.0.0.1:10257/healthz'],
};

/** A command that gives the component work, and one that shows whether it was done. */
const WORK: Readonly<Record<Component, readonly [string, string]>> = {
  etcd: ['create configmap probe', 'get configmap probe -o name'],
  'kube-apiserver': ['create configmap probe', 'get configmap probe -o name'],
  'kube-scheduler': [
    'run probe --image=nginx --overrides={"spec":{"nodeSelector":{"matches":"nothing"}}}',
    'get pod probe -o jsonpath={.status.conditions[*].reason}',
  ],
  'kube-controller-manager': [
    'create deployment probe --image=nginx --replicas=0',
    'get replicasets -o jsonpath={.items[*].metadata.labels.app}',
  ],
};

export interface Trace {
  readonly state: string;
  /** It's missing if the component still runs. */
  readonly exitCode?: number;
  /** The status code and the failed checks, by URL. */
  readonly health: Readonly<Record<string, string>>;
  readonly kubectl: Readonly<Record<string, Result>>;
  readonly errors: readonly LoggedError[];
  readonly peerErrors: readonly LoggedError[];
}

/** It asks without credentials, as the kubelet's probes do. Without etcd, the API server's /readyz takes four seconds. */
async function healthAt(site: Site, url: string, limitS = 7): Promise<string> {
  const { code, output } = await site.run(['curl', '-sk', '--max-time', String(limitS), '-w', '%{http_code}', url]);
  return code === 0 ? [output.slice(-3), ...(output.match(/(?<=^\[-\])\S+/gm) ?? [])].join(' ') : NO_RESPONSE;
}

/** Returns false if the component exits or the time is up. */
async function waitForHealth(site: Site, component: Component, limitMs: number, isWanted: (health: string) => boolean): Promise<boolean> {
  const endMs = site.now() + limitMs;
  while (site.now() < endMs && (await site.exitCodeOf(component)) === undefined) {
    if (isWanted(await healthAt(site, ENDPOINTS[component][0]!, 3))) return true;
    await site.sleep(POLL_MS);
  }
  return false;
}

export async function startHealthy(site: Site, component: Component, flags?: Change['flags']): Promise<void> {
  await site.start(component, flags);
  if (!(await waitForHealth(site, component, HEALTHY_LIMIT_MS, (health) => health === '200')))
    throw new Error(`${component} didn't get healthy:\n${(await site.logOf(component)).slice(-1_000)}`);
}

async function changeFile(site: Site, path: string, change: FileChange): Promise<void> {
  if (change === null) return site.remove(path);
  if (typeof change === 'string') return site.write(path, change);
  if ('copyOf' in change) return site.write(path, await site.read(absolute(change.copyOf)));
  const text = await site.read(path);
  const changed = text.replace(change.replace, change.with);
  if (changed === text) throw new Error(`${path} doesn't contain ${change.replace}.`);
  return site.write(path, changed);
}

async function changeFiles(site: Site, { certificates = {}, files = {} }: Change): Promise<void> {
  for (const [name, change] of Object.entries(certificates)) await issueCertificate(site, name, change);
  for (const [path, change] of Object.entries(files)) await changeFile(site, absolute(path), change);
}

/** Without its Lease, the next scheduler or controller manager leads at once. */
async function end(site: Site, component: Component): Promise<void> {
  await site.kill(component);
  if (isManager(component)) await mustRun(site, kubectlWords(`-n kube-system delete lease ${component} --ignore-not-found`));
}

async function prepare(site: Site, { component, setup, keepsRunning, before = [] }: State): Promise<void> {
  if (setup || (keepsRunning && isManager(component))) {
    await end(site, component);
    await changeFiles(site, setup ?? {});
    await startHealthy(site, component, setup?.flags);
    await site.sleep(WORK_MS);
  }
  for (const line of before) await mustRun(site, kubectlWords(line));
}

async function restart(site: Site, { component, setup, flags }: State): Promise<void> {
  await site.start(component, { ...setup?.flags, ...flags });
  await waitForHealth(site, component, RESPONSE_LIMIT_MS, (health) => health !== NO_RESPONSE && !health.includes('poststarthook'));
  await waitForHealth(site, component, READY_LIMIT_MS, (health) => health === '200');
}

async function runKubectl(site: Site, { component, kubectl = [] }: State): Promise<Trace['kubectl']> {
  const results: Record<string, Result> = {};
  for (const [at, line] of [...WORK[component], ...kubectl].entries()) {
    if (at === 1 && isManager(component) && (await site.exitCodeOf(component)) === undefined) await site.sleep(WORK_MS);
    results[line] = await site.run(kubectlWords(`--request-timeout=3s ${line}`));
  }
  return results;
}

export async function play(site: Site, state: State): Promise<Trace> {
  const { component, keepsRunning, stopped = [], waitS = 0 } = state;
  if (keepsRunning && state.flags) throw new Error(`${state.id}: a flag can't change while the component keeps running.`);
  const peer = peerOf(component);
  await prepare(site, state);
  if (!keepsRunning) await end(site, component);
  const ownStart = keepsRunning ? (await site.logOf(component)).length : 0;
  const peerStart = (await site.logOf(peer)).length;
  await changeFiles(site, state);
  for (const other of stopped) await site.kill(other);
  if (state.isDiskFull) await site.fillDisk();
  if (!keepsRunning) await restart(site, state);
  // After etcd's exit, the API server needs time to notice.
  if (component === 'etcd' || (await site.exitCodeOf(component)) === undefined) await site.sleep(SETTLE_MS + waitS * 1_000);

  const health: Record<string, string> = {};
  const urls = component === 'etcd' ? [...ENDPOINTS.etcd, ENDPOINTS[peer][0]!] : ENDPOINTS[component];
  for (const url of urls) health[url] = await healthAt(site, url);
  const kubectl = await runKubectl(site, state);
  return {
    state: state.id,
    exitCode: await site.exitCodeOf(component),
    health,
    kubectl,
    errors: errorsIn((await site.logOf(component)).slice(ownStart)),
    peerErrors: stopped.includes(peer) ? [] : errorsIn((await site.logOf(peer)).slice(peerStart)),
  };
}
