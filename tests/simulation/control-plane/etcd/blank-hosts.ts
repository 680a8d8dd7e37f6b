/** etcd's release on four blank machines, started from a shell as in etcd's operations guide. */
import { ETCD } from '../../../current-release.ts';
import { bootedCluster, type Student } from '../../student.ts';

const HOSTS = ['a', 'b', 'c', 'd'];
const ARCHIVE = `https://github.com/etcd-io/etcd/releases/download/v${ETCD.version}/etcd-v${ETCD.version}-linux-amd64.tar.gz`;

export const addressOf = (host: string): string => `10.0.0.${101 + HOSTS.indexOf(host)}`;
export const peerUrlOf = (host: string, port = 2380): string => `http://${addressOf(host)}:${port}`;

/** The flags for a member's first start. */
export const initialFlags = (host: string, members: readonly string[]): string =>
  `--initial-advertise-peer-urls ${peerUrlOf(host)} --initial-cluster ${members.map((each) => `${each}=${peerUrlOf(each)}`).join()}`;

export class EtcdHosts {
  constructor(readonly student: Student) {}

  static async boot(): Promise<EtcdHosts> {
    const hosts = new EtcdHosts(await bootedCluster('etcd', { controlPlanes: 0, workers: 0, hosts: HOSTS }));
    for (const host of HOSTS) await hosts.on(host, `curl -sL ${ARCHIVE} | tar xz --strip-components=1 -C /usr/local/bin`);
    return hosts;
  }

  /** Runs a script, and returns its output and errors whether or not it succeeds. */
  on(host: string, script: string): Promise<string> {
    return this.student.sh(`ssh ${host} '${script}' 2>&1 || true`);
  }

  wait(seconds: number): Promise<void> {
    return this.student.simulation.run(seconds * 1_000);
  }

  /** Starts a member with a new log. Later flags override earlier ones. */
  async start(host: string, flags = '', peerUrl = peerUrlOf(host)): Promise<void> {
    const urls = `--listen-peer-urls ${peerUrl} --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${addressOf(host)}:2379`;
    await this.on(host, `nohup etcd --name ${host} --data-dir data ${urls} ${flags} >log 2>&1 </dev/null &`);
  }

  async stop(host: string): Promise<void> {
    await this.on(host, 'pkill -x etcd; while pgrep -x etcd; do sleep 0.1; done');
  }

  async erase(...hosts: string[]): Promise<void> {
    for (const host of hosts) await this.on(host, 'pkill -9 -x etcd; sleep 0.1; rm -rf data');
  }

  /** Replaces whatever runs with a new cluster, and waits until it accepts membership changes. */
  async found(members: readonly string[], flags = ''): Promise<void> {
    await this.erase(...HOSTS);
    for (const host of members) await this.start(host, `${initialFlags(host, members)} ${flags}`);
    await this.wait(7);
  }

  /** Runs `etcdctl member VERB` on a, for the member on `host`. */
  change(verb: string, host: string, flags = ''): Promise<string> {
    return this.on('a', `etcdctl member ${verb} $(etcdctl member list | grep ${addressOf(host)} | cut -d, -f1) ${flags}`);
  }

  /** Adds a member through a, and starts it with the variables that etcdctl prints. */
  async join(host: string, flags = ''): Promise<void> {
    const printed = await this.on('a', `etcdctl member add ${host} --peer-urls ${peerUrlOf(host)} ${flags}`);
    const settings = [...printed.matchAll(/^ETCD_(INITIAL\w+)=(.*)/gm)];
    if (settings.length === 0) throw new Error(printed);
    await this.start(host, settings.map(([, name, value]) => `--${name!.toLowerCase().replaceAll('_', '-')}=${value}`).join(' '));
    await this.wait(7);
  }

  async lead(host: string): Promise<void> {
    const id = `$(etcdctl member list | grep ${addressOf(host)} | cut -d, -f1)`;
    await this.on(host, `etcdctl --endpoints $(etcdctl endpoint status --cluster | grep "true, false" | cut -d, -f1) move-leader ${id}`);
  }
}
