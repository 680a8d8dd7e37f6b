/** What each fault, mistake and incident leaves behind, and where. */
import type { ClusterSpec } from '#spec';
import type { FaultPlace } from '../../../../src/lab/api/lab.ts';
import type { FaultName } from '../../../../src/lab/api/names.ts';

/** A command line or a component's log, and what it has to say. */
export type Evidence = readonly [place: string | readonly [machine: string, component: string], says: RegExp];

export interface Row {
  readonly name: string;
  readonly spec?: Partial<ClusterSpec>;
  readonly before?: string;
  readonly fault?: FaultName;
  readonly at?: FaultPlace;
  readonly after?: string;
  readonly waitsMs?: number;
  /** It's collected in this order. */
  readonly evidence: readonly Evidence[];
}

const CONTROL_PLANE = { machine: 'control-plane' };
const WORKER = { machine: 'worker-1' };
const API_SERVER = ['control-plane', 'kube-apiserver'] as const;
const SCHEDULER = ['control-plane', 'kube-scheduler'] as const;
const KUBELET = ['worker-1', 'kubelet'] as const;
const BALANCER = ['load-balancer', 'load-balancer'] as const;
const SERVER = 'https://10.0.0.11:6443';
const DIRECTLY = `kubectl --server ${SERVER} get --raw /version`;
const NODE = 'kubectl describe node worker-1';
const SILENT_NODE: Evidence = [NODE, /NodeStatusUnknown +Kubelet stopped posting node status/];
const LOST_LEASE: Evidence = [
  `ssh control-plane 'until grep -h -B2 "Leaderelection lost" /var/log/pods/*scheduler*/*/*.log; do sleep 5; done'`,
  /failed to renew lease kube-system\/kube-scheduler: context deadline exceeded\n.*Failed to release lock.*\n.*"Leaderelection lost"/,
];
const PING = 'ping -c 1 -W 5 worker-1';

export const FAULT_ROWS: readonly Row[] = [
  {
    fault: 'power-off',
    name: 'of the control plane node',
    at: CONTROL_PLANE,
    waitsMs: 100_000,
    evidence: [
      [`kubectl --server ${SERVER} get nodes`, /Unable to connect to the server: dial tcp 10.0.0.11:6443: connect: no route to host/],
      ['ssh control-plane true', /port 22: No route to host/],
      [`curl -k ${SERVER}`, /after 30\d\d ms: No route to host/],
      ['ping -c 1 control-plane', /Destination Host Unreachable[^]*\+1 errors/],
      [BALANCER, /10.0.0.11:6443 is down/],
      [KUBELET, /Failed to update lease/],
    ],
  },
  {
    fault: 'cut-all-power',
    name: 'reboots the nodes',
    waitsMs: 40_000,
    evidence: [
      [NODE, /Warning +Rebooted .* Node worker-1 has been rebooted, boot id: [\da-f-]{36}/],
      ['ssh worker-1 uptime', /up 0 min/],
    ],
  },
  { fault: 'freeze-machine', name: 'of a worker node', at: WORKER, waitsMs: 60_000, evidence: [SILENT_NODE, [PING, /0 received, 100%/]] },
  {
    fault: 'kill',
    name: 'of containerd',
    at: { ...WORKER, component: 'containerd' },
    waitsMs: 10_000,
    evidence: [
      ['ssh worker-1 journalctl -u containerd', /code=killed, status=9\/KILL/],
      [KUBELET, /dial unix \/\S+containerd.sock: connect: connection refused/],
    ],
  },
  {
    fault: 'kill',
    name: 'of etcd',
    at: { ...CONTROL_PLANE, component: 'etcd' },
    waitsMs: 20_000,
    evidence: [
      [API_SERVER, /addrConn.createTransport failed to connect to .*dial tcp 127.0.0.1:2379: connect: connection refused/],
      ['kubectl -n kube-system describe pod etcd-control-plane', /Exit Code: +137/],
    ],
  },
  {
    fault: 'stop',
    name: 'of a kubelet',
    at: { ...WORKER, component: 'kubelet' },
    before: `kubectl run web --image=nginx --overrides='{"spec":{"tolerations":[{"operator":"Exists","effect":"NoExecute","tolerationSeconds":1}]}}'`,
    waitsMs: 70_000,
    evidence: [
      SILENT_NODE,
      ['ssh worker-1 systemctl status kubelet', /inactive \(dead\)/],
      [['control-plane', 'kube-controller-manager'], /"Deleting pod" controller="taint-eviction-controller" pod="default\/web"/],
    ],
  },
  {
    fault: 'freeze',
    name: 'of etcd',
    at: { ...CONTROL_PLANE, component: 'etcd' },
    waitsMs: 20_000,
    evidence: [
      [`curl -sk '${SERVER}/readyz?verbose'`, /\[-\]etcd failed: reason withheld/],
      [API_SERVER, /http: Handler timeout.*\n.*"Post-timeout activity" .* method="GET" path="\S+\/leases\/kube-scheduler"/],
      LOST_LEASE,
    ],
  },
  {
    fault: 'freeze',
    name: 'of the API server',
    at: { ...CONTROL_PLANE, component: 'kube-apiserver' },
    waitsMs: 5_000,
    evidence: [
      [DIRECTLY, /Unable to connect to the server: net\/http: TLS handshake timeout/],
      [BALANCER, /is down, reason: Layer6 timeout/],
    ],
  },
  {
    fault: 'freeze',
    name: 'of containerd',
    at: { ...WORKER, component: 'containerd' },
    waitsMs: 150_000,
    evidence: [
      [KUBELET, /sanity check failed: rpc error: code = DeadlineExceeded[^]*Node became not ready/],
      [NODE, /container runtime is down/],
    ],
  },
  {
    fault: 'isolate',
    name: 'of a worker node',
    at: WORKER,
    waitsMs: 60_000,
    evidence: [
      SILENT_NODE,
      ['ssh worker-1 true', /port 22: Connection timed out/],
      [KUBELET, /Failed to update lease: .*context deadline exceeded/],
      [KUBELET, /Error updating node status, will retry/],
      [['worker-1', 'kube-proxy'], /http2: client connection lost/],
    ],
  },
  {
    fault: 'isolate',
    name: 'of one of three control plane nodes',
    spec: { controlPlanes: 3, workers: 1 },
    at: { machine: 'control-plane-1' },
    waitsMs: 25_000,
    evidence: [
      [['control-plane-1', 'kube-apiserver'], /apiserver received an error that is not an metav1.Status: .*etcdserver: request timed out/],
      [`kubectl --server ${SERVER} get --raw /version`, /dial tcp 10.0.0.11:6443: i\/o timeout/],
    ],
  },
  { fault: 'cut-one-way', name: 'from a worker node', at: WORKER, waitsMs: 60_000, evidence: [SILENT_NODE, [PING, /0 received, 100%/]] },
  { fault: 'slow-links', name: 'of a worker node', at: WORKER, evidence: [[PING, /time=6\d\d/]] },
  { fault: 'lossy-links', name: 'of a worker node', at: WORKER, evidence: [['ping -c 20 worker-1', / [1-9]\d% packet loss/]] },
  {
    fault: 'slow-disk',
    name: 'under etcd',
    at: { ...CONTROL_PLANE, latencyMs: 5_000 },
    waitsMs: 40_000,
    evidence: [[API_SERVER, /http: Handler timeout/], LOST_LEASE],
  },
  {
    fault: 'full-disk',
    name: 'of a worker node',
    at: WORKER,
    waitsMs: 25_000,
    evidence: [
      ["ssh worker-1 'echo a > /var/a'", /No space left on device/],
      ['ssh worker-1 df /', /100%/],
      [NODE, /KubeletHasDiskPressure[^]*EvictionThresholdMet/],
      [KUBELET, /Eviction manager: attempting to reclaim/],
    ],
  },
  {
    fault: 'read-only-disk',
    name: 'of a worker node',
    at: WORKER,
    evidence: [
      ['ssh worker-1 touch /var/a', /Read-only file system/],
      ['ssh worker-1 rm /etc/hosts', /Read-only file system/],
      ["ssh worker-1 'echo memory > /tmp/a; cat /tmp/a'", /^memory\n$/],
      ['ssh worker-1 dmesg', /EXT4-fs \(vda1\): Remounting filesystem read-only/],
    ],
  },
  {
    fault: 'damaged-disk',
    name: 'under a restarted etcd',
    at: CONTROL_PLANE,
    after: 'ssh control-plane pkill -9 -x etcd',
    waitsMs: 25_000,
    evidence: [
      [['control-plane', 'etcd'], /crc|checksum/],
      [API_SERVER, /127.0.0.1:2379: connect: connection refused/],
    ],
  },
  {
    fault: 'skew-clock',
    name: 'of the control plane node',
    at: CONTROL_PLANE,
    evidence: [
      [DIRECTLY, /You must be logged in to the server/],
      [API_SERVER, /Unable to authenticate the request.*x509: certificate has expired or is not yet valid: current time \S+ is after/],
    ],
  },
  {
    fault: 'expire-control-plane-certificates',
    name: 'stops every client',
    waitsMs: 15_000,
    evidence: [
      ['kubectl get nodes', /x509: certificate has expired/],
      [SCHEDULER, /failed to list .*x509: certificate has expired/],
      ['ssh control-plane kubeadm certs check-expiration', /apiserver .*<invalid>/],
    ],
  },
  {
    fault: 'expire-certificates',
    name: 'stops every client',
    waitsMs: 15_000,
    evidence: [
      ['kubectl get nodes', /x509: certificate has expired/],
      [KUBELET, /Failed to update lease: .*x509: certificate has expired/],
      [SCHEDULER, /failed to list .*x509: certificate has expired/],
      ['ssh control-plane kubeadm certs check-expiration', /apiserver .*<invalid>/],
    ],
  },
  {
    fault: 'noisy-client',
    name: 'shows in flow control',
    waitsMs: 10_000,
    evidence: [['kubectl get --raw /metrics', /apiserver_flowcontrol_dispatched_requests_total\{.*"service-accounts".*\} \d{3}/]],
  },
];

const withToken = (token: string): string => `curl -sk -H "Authorization: Bearer ${token}" ${SERVER}/api`;
const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const FOREIGN = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout a.key -out a.crt -subj /CN=a';

export const MISTAKE_ROWS: readonly Row[] = [
  {
    name: 'refused credentials and handshakes are logged with the reason',
    before: `${FOREIGN} && kubectl create serviceaccount gone && kubectl create token gone > gone && kubectl delete serviceaccount gone`,
    evidence: [
      [withToken('wrong'), /401/],
      [API_SERVER, /"Unable to authenticate the request" err="invalid bearer token"/],
      [withToken('$(cat gone)'), /401/],
      [API_SERVER, /err="\[invalid bearer token, serviceaccounts \\"gone\\" not found\]"/],
      [`curl -sk --cert a.crt --key a.key ${SERVER}/api`, /401/],
      [API_SERVER, /, verifying certificate SN=\d+, SKID=, AKID= failed: x509: certificate signed by unknown authority\]"/],
      ['curl -sk --cert a.crt --key a.key https://worker-1:10250/pods; curl https://worker-1:10250', /Unauthorized/],
      [
        KUBELET,
        /Unable to authenticate the request due to an error[^]*TLS handshake error from [\d.:]+ remote error: tls: bad certificate/,
      ],
      [`curl ${SERVER}; echo -n 5 | kubectl replace --raw /debug/flags/v -f -; curl http://10.0.0.11:6443`, /successfully set/],
      [API_SERVER, /^(?![^]*bad certificate)[^]*TLS handshake error from [\d.:]+ client sent an HTTP request to an HTTPS server/],
    ],
  },
  {
    name: 'an API server with another sa.key says that it has no key for the token',
    before: `kubectl create token default > token && ssh control-plane 'cd /etc/kubernetes/pki && rm sa.* && kubeadm init phase certs sa'`,
    after: `ssh control-plane "sed -i 's/- kube-apiserver$/&\\n    - --v=1/' ${MANIFEST}"`,
    waitsMs: 20_000,
    evidence: [
      [withToken('$(cat token)'), /401/],
      [API_SERVER, /err="\[invalid bearer token, invalid signature, no keys found\]"/],
    ],
  },
];

const SYSTEM_LOGS = "ssh control-plane 'cat /var/log/pods/kube-system_kube-*/*/*.log'";

export const INCIDENT_ROWS: Readonly<Record<string, readonly Evidence[]>> = {
  'lookups-fail-everywhere': [
    ['kubectl -n kube-system describe pods -l k8s-app=kube-dns', /OOMKilled/],
    [
      'for node in $(kubectl get nodes -o name); do ssh ${node#node/} dmesg; done',
      /Memory cgroup out of memory: Killed process \d+ \(coredns\)/,
    ],
    ['for node in $(kubectl get nodes -o name); do ssh ${node#node/} cat /proc/vmstat; done', /^oom_kill [1-9]/m],
  ],
  'controllers-keep-restarting': [LOST_LEASE, [SYSTEM_LOGS, /http: Handler timeout/]],
  'objects-come-and-go': [
    ['for at in 1 2 3; do kubectl --server https://10.0.0.1$at:6443 get configmaps -A -o name | wc -l; done | sort -u', /\d\n\s*\d/],
  ],
  'pods-are-not-replaced': [
    [SYSTEM_LOGS, /Failed calling webhook/],
    ['kubectl get --raw /metrics', /^apiserver_admission_webhook_fail_open_count\{.*\} [1-9]/m],
    LOST_LEASE,
  ],
  'catalog-times-out': [
    ['kubectl get --raw /metrics', /apiserver_flowcontrol_(rejected_requests_total|current_inqueue_requests)\{.*\} [1-9]/],
    ['ssh control-plane pidstat 2 1', / [3-9]\d\.\d\d {2}kube-apiserver$/m],
  ],
};
