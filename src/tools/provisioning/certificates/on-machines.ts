/**
 * Manages the cluster's certificates on one machine. It renews them after the lab has been closed for a long time, expires them for the
 * expired-certificates fault, and detects when the learner has repaired that fault.
 */
import type { management } from '#contracts';
import { cleanPath, readIfFile, type Certificate, type Machine, type Process } from '#host';
import { PRESIGNED_CREDENTIALS, PKI_DIRECTORY } from '#kubeadm';
import type { Systemd } from '#systemd';
import { NODE_NETWORK_KUBECONFIG } from '../node-network-access.ts';
import { certificatesIn, expiredAt, isValidAt, oneYearFrom, reissue, renewal, type Policy, type Signers } from './reissue.ts';

interface CertificateFile {
  readonly path: string;
  /** The component that reads this file only at startup, and so must be restarted when it changes. */
  readonly reader?: string;
  /** If set, the expired-certificates fault affects `path` only when the file named here also exists. */
  readonly needs?: string;
}

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
const KUBELET_CLIENT = '/var/lib/kubelet/pki/kubelet-client-current.pem';
/** The kubelet's self-signed serving certificate, as a path without the extension. */
const KUBELET_SERVING = '/var/lib/kubelet/pki/kubelet';
const STUDENT_KUBECONFIG = '/home/student/.kube/config';
const ROOT_KUBECONFIG = '/root/.kube/config';
const PERSONAL_KUBECONFIGS: readonly string[] = [STUDENT_KUBECONFIG, ROOT_KUBECONFIG];
const ETCD_CA_KEY = `${PKI_DIRECTORY}/etcd/ca.key`;

/**
 * The files that the expired-certificates fault expires. They're exactly the files that a learner replaces by running `kubeadm certs renew
 * all`, copying admin.conf and generating a new kubelet.conf.
 */
const EXPIRABLE: readonly CertificateFile[] = [
  { path: `${PKI_DIRECTORY}/apiserver.crt` },
  { path: `${PKI_DIRECTORY}/apiserver-kubelet-client.crt`, reader: 'kube-apiserver' },
  { path: `${PKI_DIRECTORY}/front-proxy-client.crt`, reader: 'kube-apiserver' },
  { path: `${PKI_DIRECTORY}/apiserver-etcd-client.crt`, reader: 'kube-apiserver', needs: ETCD_CA_KEY },
  { path: `${PKI_DIRECTORY}/etcd/server.crt`, reader: 'etcd', needs: ETCD_CA_KEY },
  { path: `${PKI_DIRECTORY}/etcd/peer.crt`, reader: 'etcd', needs: ETCD_CA_KEY },
  { path: `${PKI_DIRECTORY}/etcd/healthcheck-client.crt`, needs: ETCD_CA_KEY },
  { path: '/etc/kubernetes/admin.conf' },
  { path: '/etc/kubernetes/super-admin.conf' },
  { path: '/etc/kubernetes/controller-manager.conf', reader: 'kube-controller-manager' },
  { path: '/etc/kubernetes/scheduler.conf', reader: 'kube-scheduler' },
  { path: KUBELET_CONF, reader: 'kubelet' },
  { path: KUBELET_CLIENT, reader: 'kubelet' },
  { path: STUDENT_KUBECONFIG },
];

/** Every file that holds cluster certificates. ssh's certificates aren't listed, because ssh ignores their dates. */
const ALL_PATHS: readonly string[] = [
  // Rewrite root's kubeconfig first. If it were newer than admin.conf, it would be mistaken for a file that the learner wrote.
  ROOT_KUBECONFIG,
  ...EXPIRABLE.map(({ path }) => path),
  `${PKI_DIRECTORY}/ca.crt`,
  `${PKI_DIRECTORY}/front-proxy-ca.crt`,
  `${PKI_DIRECTORY}/etcd/ca.crt`,
  '/etc/kubernetes/bootstrap-kubelet.conf',
  `${KUBELET_SERVING}.crt`,
  `${PRESIGNED_CREDENTIALS}.crt`,
  NODE_NETWORK_KUBECONFIG,
  // Earlier lab versions put this copy on the load balancer.
  '/etc/haproxy/ca.crt',
];

/**
 * kubeadm's administrator users. Any other user in a personal kubeconfig was created by the learner, so the expired-certificates fault
 * skips it, but renewal doesn't.
 */
const ADMINS: readonly string[] = ['kubernetes-admin', 'kubernetes-super-admin'];
/**
 * The components that keep running when the expired-certificates fault begins, as in a real cluster, so that clients see the expired
 * certificate.
 */
const SERVERS: readonly string[] = ['kube-apiserver', 'etcd'];
const REPAIR_POLL_MS = 1_000;

const belongsToCluster = (path: string, { isCa, subject }: Certificate): boolean =>
  isCa || !PERSONAL_KUBECONFIGS.includes(path) || ADMINS.includes(subject.commonName);

const textAt = ({ files }: Machine, path: string): string => readIfFile(files, path) ?? '';

/** The certificate files that the personal kubeconfigs name, such as that of a user from an RBAC exercise. */
const referencedPaths = (machine: Machine): string[] =>
  PERSONAL_KUBECONFIGS.flatMap((kubeconfig) =>
    Array.from(textAt(machine, kubeconfig).matchAll(/\b(?:client-certificate|certificate-authority): +["']?([^\s"']+)/g), ([, path = '']) =>
      cleanPath(path.startsWith('/') ? path : `${kubeconfig}/../${path}`),
    ),
  );

const expirableOn = ({ files }: Machine): CertificateFile[] => EXPIRABLE.filter(({ needs }) => needs === undefined || files.stat(needs));

/** Applies `action` to the machine's certificate files, without syncing them. Returns the paths that changed. */
export function rewriteCertificates(machine: Machine, signers: Signers, action: management.CertificateAction, nowMs: number): string[] {
  const expirable = expirableOn(machine)
    .filter(({ reader }) => action !== 'expire-control-plane' || reader !== 'kubelet')
    .map(({ path }) => path);
  const renew = renewal(nowMs);
  const policyFor =
    (path: string): Policy =>
    (certificate) => {
      if (action === 'renew' || certificate.isCa || !expirable.includes(path) || !belongsToCluster(path, certificate))
        return renew(certificate);
      if (action !== 'heal') return expiredAt(nowMs);
      return isValidAt(certificate, nowMs) ? renew(certificate) : oneYearFrom(nowMs);
    };
  const kubelet = { certificate: textAt(machine, `${KUBELET_SERVING}.crt`), key: textAt(machine, `${KUBELET_SERVING}.key`) };
  const allSigners = { ...signers, authorities: [...signers.authorities, kubelet] };
  return [...new Set([...ALL_PATHS, ...referencedPaths(machine)])].filter((path) => {
    const before = textAt(machine, path);
    const after = reissue(allSigners, before, policyFor(path));
    if (after !== before) machine.files.write(path, after);
    return after !== before;
  });
}

export interface RunningMachine {
  readonly machine: Machine;
  readonly init: Process;
  readonly systemd: Systemd;
  readonly signersWith: (authorities: readonly management.AuthorityFiles[]) => Signers;
}

/** Implements the certificate operations of the interface through which the lab manages a machine. */
export function certificateControl({
  machine,
  init,
  systemd,
  signersWith,
}: RunningMachine): Pick<management.MachineManagement, 'changeCertificates' | 'awaitCertificateCure'> {
  /** The PIDs of processes that loaded their certificates before the expired-certificates fault began. */
  let unaffected = new Set<number>();
  /** The PIDs of processes that loaded an expired certificate. The fault isn't repaired until they've exited. */
  const affected = new Set<number>();
  /** The lab's wall-clock time, ignoring any skew of the machine's clock. */
  const nowMs = (): number => machine.facts.bootedWallMs + machine.timers.nowMs;
  const pidsOf = (components: readonly (string | undefined)[]): number[] =>
    machine.kernel.processes().flatMap(({ pid, component }) => (component !== undefined && components.includes(component) ? [pid] : []));
  const isExpired = ({ path }: CertificateFile): boolean =>
    (path !== KUBELET_CLIENT || textAt(machine, KUBELET_CONF).includes(KUBELET_CLIENT)) &&
    certificatesIn(init.crypto, textAt(machine, path)).some(
      (each) => !each.isCa && belongsToCluster(path, each) && !isValidAt(each, nowMs()),
    );
  const isRepaired = (): boolean => {
    const expired = expirableOn(machine).filter(isExpired);
    for (const pid of pidsOf(expired.map(({ reader }) => reader))) if (!unaffected.has(pid)) affected.add(pid);
    for (const pid of affected) if (!machine.kernel.process(pid)) affected.delete(pid);
    return expired.length === 0 && affected.size === 0;
  };
  /** Kills static pods, and restarts the kubelet so that it forgets its back-off and starts them again immediately. */
  const restart = (staticPods: readonly string[]): void => {
    for (const component of staticPods) machine.signal(component, 'KILL');
    if (pidsOf(['kubelet']).length > 0) void systemd.enqueue('restart', 'kubelet');
  };
  return {
    async changeCertificates({ action, authorities }) {
      const wasRepaired = isRepaired();
      const changed = rewriteCertificates(machine, signersWith(authorities), action, nowMs());
      const clients = ['kube-controller-manager', 'kube-scheduler'];
      if (action === 'expire' || action === 'expire-control-plane') {
        unaffected = new Set(pidsOf(SERVERS));
        // Restart the client components, but not the kubelet: it reloads its certificate while running, and would exit if it started with
        // an expired one.
        for (const component of clients) machine.signal(component, 'KILL');
      } else if (!wasRepaired || changed.length > 0) restart([...SERVERS, ...clients]);
      await machine.files.sync();
    },
    async awaitCertificateCure() {
      while (!isRepaired()) await init.clock.sleep(REPAIR_POLL_MS);
      // Sync the repaired files. Otherwise a page reload could bring the expired ones back after the fault has ended.
      await machine.files.sync();
    },
  };
}
