/** On a default cluster, a mistake fails as on a real one, and "Why?" names its cause and its cure. */
// @covers src/addons/ingress/admission.ts
// @covers src/images/stand-in/foreign-programs.ts
// @covers src/images/stand-in/mongo-express.ts
// @covers src/diagnoses/failures/crash-log.ts
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { CURRENT } from '#releases';
import { askWhy } from '../../diagnoses/failures/ask-why.ts';
import { step } from '../../step.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { UPGRADE_LIMIT_MS } from '../../tools/kubeadm/upgrade/upgrade-steps.ts';

const UPSTREAM =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.0/deploy/static/provider/baremetal/deploy.yaml';

const manifest = (kind: string, name: string, fields: object): string =>
  JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, ...fields });
const apply = (kind: string, name: string, fields: object, flags = ''): string =>
  `echo '${manifest(kind, name, fields)}' | kubectl apply -f - ${flags}`;
const claim = (name: string, mode: string, storageClassName = 'standard', more: object = {}): string =>
  apply('PersistentVolumeClaim', name, {
    spec: { storageClassName, accessModes: [mode], resources: { requests: { storage: '1Gi' } }, ...more },
  });
const WEB = { name: 'web', image: 'nginx' };
const workload = (kind: string, name: string, spec: object, flags = ''): string =>
  apply(
    kind,
    name,
    { apiVersion: 'apps/v1', spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } } },
    flags,
  );
const PRIVILEGED = { containers: [{ ...WEB, securityContext: { privileged: true } }] };
const STATIC_POD = manifest('Pod', 'static', { spec: { containers: [{ ...WEB, envFrom: [{ secretRef: { name: 'raw' } }] }] } });
const MANIFESTS = '/etc/kubernetes/manifests';
const TOKEN_REQUEST = manifest('TokenRequest', 'default', { apiVersion: 'authentication.k8s.io/v1', metadata: { uid: 'other' }, spec: {} });
const pod = (name: string, image: string, container: object = {}, claimName?: string): string =>
  apply('Pod', name, {
    spec: { containers: [{ name, image, ...container }], volumes: [{ name: 'data', persistentVolumeClaim: claimName && { claimName } }] },
  });
const postgres = (...env: object[]): object => ({
  env: [{ name: 'POSTGRES_PASSWORD', value: 'pw' }, ...env],
  volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
});

const SETUP = [
  `kubectl apply -f ${UPSTREAM}`,
  'kubectl -n ingress-nginx rollout status deploy/ingress-nginx-controller',
  "kubectl create ingress classless --rule='classless.test/*=one:80'",
  "kubectl create ingress right --class=nginx --rule='right.test/*=one:80'",
  apply('StorageClass', 'local-path', {
    apiVersion: 'storage.k8s.io/v1',
    provisioner: 'rancher.io/local-path',
    volumeBindingMode: 'WaitForFirstConsumer',
  }),
  claim('solo', 'ReadWriteOncePod'),
  claim('many', 'ReadWriteMany', 'local-path'),
  claim('standard', 'ReadWriteMany'),
  claim('block', 'ReadWriteOnce', 'local-path', { volumeMode: 'Block' }),
  claim('selecting', 'ReadWriteOnce', 'local-path', { selector: { matchLabels: { disk: 'ssd' } } }),
  pod('block', 'nginx', {}, 'block'),
  pod('selecting', 'nginx', {}, 'selecting'),
  pod('one', 'nginx', {}, 'solo'),
  pod('two', 'nginx', {}, 'solo'),
  pod('many', 'nginx', {}, 'many'),
  pod('standard', 'nginx', {}, 'standard'),
  'kubectl label pod one app=one && kubectl expose pod one --port=80',
  pod('mongo', 'mongo:7', { command: ['mongod'], readinessProbe: { exec: { command: ['mongo', '--eval', 'db.version()'] } } }),
  pod('old-mongo', 'mongo:4.4'),
  pod('express', 'mongo-express'),
  pod('maria', 'mariadb', { command: ['sleep', '600'] }),
  pod('mysql', 'mysql:8', { args: ['--ignore-db-dir=lost+found'], env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'pw' }] }),
  pod('postgres', 'postgres', postgres()),
  pod('pgdata', 'postgres', postgres({ name: 'PGDATA', value: '/var/lib/postgresql/data' })),
  apply('Secret', 'raw', { data: { PASSWORD: 'password' } }),
  apply('Pod', 'mount', {
    spec: {
      containers: [
        {
          name: 'web',
          image: 'nginx',
          envFrom: [{ secretRef: { name: 'raw' } }],
          volumeMounts: [{ name: 'page', mountPath: '/usr/share/nginx/html/index.html' }],
        },
      ],
      volumes: [{ name: 'page', secret: { secretName: 'raw' } }],
    },
  }),
  apply('Secret', 'nul', { data: { KEY: 'AA==' } }),
  pod('nul', 'nginx', { envFrom: [{ secretRef: { name: 'nul' } }] }),
  pod('unsplit', 'example/shop:1', { command: ['npm start'] }),
  pod('dash', 'nginx', { command: ['sh', '-c', 'set -o errtrace; sleep 600'] }),
  pod('busybox', 'busybox', { command: ['sh', '-c', 'echo YQ== | base64 --decode && sleep 600'] }),
  pod('local-mongo', 'mongo:7', { command: ['mongod'] }),
  'kubectl label pod local-mongo app=local && kubectl expose pod local-mongo --port=27017',
  'kubectl create namespace metered && kubectl -n metered create quota cpu --hard=cpu=2 && sleep 2',
  workload(
    'Deployment',
    'init',
    { initContainers: [{ name: 'setup', image: 'busybox' }], containers: [{ ...WEB, resources: { requests: { cpu: '1m' } } }] },
    '-n metered',
  ),
  'kubectl create namespace guarded && kubectl label namespace guarded pod-security.kubernetes.io/enforce=baseline',
  'kubectl create role reader --verb=get --resource=pods,pods/exec && kubectl create rolebinding reader --role=reader --user=reader',
  `echo '${STATIC_POD}' | ssh worker-1 'cat > ${MANIFESTS}/static.json'`,
  'sleep 50',
];

/** Each row has a mistake, a command that shows it, and a pattern for the output. */
const RESULTS: readonly (readonly [mistake: string, line: string, pattern: string])[] = [
  ['a removed command', 'ssh control-plane etcdctl snapshot restore a.db --data-dir=b', 'unknown (command|flag)'],
  [
    'an object that only 1.33 finds valid',
    workload('StatefulSet', 'invalid', { containers: [{ ...WEB, volumeMounts: [{ name: 'absent', mountPath: '/a' }] }] }),
    'is invalid.*volumeMounts.0..name: Not found',
  ],
  [
    "a probe's host",
    apply('Pod', 'probe', { spec: { containers: [{ ...WEB, livenessProbe: { tcpSocket: { host: 'db', port: 80 } } }] } }, '-n guarded'),
    'Forbidden.*probe or lifecycle host',
  ],
  ['exec without the verb create', 'kubectl exec one --as=reader -- true', 'cannot create resource "pods/exec"|is forbidden'],
  [
    'a token request with a wrong UID',
    `echo '${TOKEN_REQUEST}' | kubectl create --raw /api/v1/namespaces/default/serviceaccounts/default/token -f -`,
    'Conflict.*does not match the UID',
  ],
  [
    'a static pod with a Secret',
    'kubectl get pod static-worker-1; ssh worker-1 journalctl -u kubelet',
    'NotFound.*static pods may not reference secrets',
  ],
  ["an older release's package", 'ssh worker-1 apt-get install -y kubeadm=1.33.14-1.1', '^(?!.*kubernetesVersion).*was not found'],
  [
    "another release's feature gate",
    'ssh worker-1 kubelet --feature-gates=SidecarContainers=true',
    'unrecognized feature gate: SidecarContainers',
  ],
  [
    "etcd's default flags",
    `ssh control-plane cat ${MANIFESTS}/etcd.yaml`,
    '^(?!.*(quota-backend-bytes|heartbeat-interval|election-timeout)).*--data-dir',
  ],
  ["a login's KUBECONFIG", `ssh control-plane 'echo "[$KUBECONFIG]"; HOME=/tmp kubectl get nodes'`, '^\\[\\].*localhost:8080'],
  [
    'an Ingress without a class',
    "curl -s -H 'Host: classless.test' worker-1:30880; kubectl describe ingress classless",
    '404 Not Found.*Class: +<none>',
  ],
  [
    'nothing in an Ingress with a class',
    "curl -s -H 'Host: right.test' worker-1:30880; kubectl describe ingress right",
    '^(?!.*LabLimitation).*Welcome to nginx',
  ],
  ['an invalid Ingress', "kubectl create ingress api --class=nginx --rule='a.test/(.+)=one:80'", 'denied.*invalid paths'],
  [
    'nothing in a valid pattern that the lab lacks',
    `kubectl create ingress ahead --class=nginx --rule='b.test/(?!api)=one:80' --annotation nginx.ingress.kubernetes.io/use-regex=true \
      --dry-run=client -o yaml | sed s/Exact/ImplementationSpecific/ | kubectl apply -f - && sleep 2 && kubectl describe ingress ahead`,
    "created.*LabLimitation.*the lab can't read its pattern",
  ],
  [
    'an init container outside the quota',
    'kubectl -n metered get pods; kubectl -n metered events',
    '^No resources.*must specify cpu for: setup',
  ],
  ['a shared ReadWriteOncePod claim', 'kubectl describe pod two', 'Pending.*ReadWriteOncePod access mode'],
  ['a local claim for many nodes', 'kubectl describe pvc many', 'Pending.*ProvisioningFailed.*only supports'],
  ['nothing in such a claim of the class standard', 'kubectl describe pvc standard', 'Bound.*LabLimitation'],
  ['an unsplit command', 'kubectl describe pod unsplit', 'StartError.*"npm start": executable file not found'],
  ["another version's client in a probe", 'kubectl get pod mongo', '0/1'],
  [
    'mongod without --bind_ip_all',
    'kubectl exec old-mongo -- mongo --host $(kubectl get pod mongo -o jsonpath={.status.podIP}) --eval "db.version()"',
    'ECONNREFUSED',
  ],
  ["a later version's client", 'kubectl exec old-mongo -- mongosh --version', 'executable file not found'],
  ["an earlier version's client", "kubectl exec maria -- sh -c 'mysqladmin --version'", 'not found'],
  [
    'mongo-express without a database',
    'kubectl logs express -p || kubectl logs express',
    'Waiting for mongo:27017.*10/10.*Could not connect',
  ],
  ['a removed setting of MySQL', 'kubectl get pod mysql; kubectl logs mysql', '0/1.*unknown variable'],
  ["PostgreSQL's old mount path", 'kubectl get pod postgres; kubectl logs postgres', '0/1.*unused mount'],
  ['nothing in that path with PGDATA', 'kubectl logs pgdata', 'ready to accept'],
  ['a directory mounted over a file', 'kubectl describe pod mount', 'StartError.*not a directory'],
  ['a NUL byte in a variable', 'kubectl describe pod nul', 'StartError.*contains nul byte'],
  ["a Secret that isn't base64", 'kubectl events --for pod/mount', 'LabLimitation.*PASSWORD'],
  ["bash's option in dash", 'kubectl get pod dash; kubectl logs dash', '0/1.*Illegal option -o errtrace'],
  ["GNU's option in BusyBox", 'kubectl get pod busybox; kubectl logs busybox', '0/1.*unrecognized option'],
  [
    'nothing in an installed tool',
    "kubectl exec one -- sh -c 'apt-get update && apt-get install -y lsof && lsof -i :80 && cat /proc/1/maps'",
    'nginx +1 root.*LISTEN.*/usr/sbin/nginx',
  ],
];

const EXPLANATIONS: readonly (readonly [plural: string, path: string, explanation: RegExp])[] = [
  ['pods', 'unsplit', /takes all of `npm start` as the name of one program\. Make each word its own item/],
  ['pods', 'two', /`solo` has the access mode `ReadWriteOncePod`, and the pod `one` is already using it\. Give each pod/],
  ['pods', 'mount', /mount at `\/usr\/share\/nginx\/html\/index.html` puts a directory over a file.*`subPath`/],
  ['pods', 'nul', /`KEY` contains a NUL byte.*`stringData`/],
  ['pods', 'mongo', /the image has no program `mongo`\. Use one/],
  ['pods', 'mysql', /unknown variable 'ignore-db-dir.*Remove it from `args`/],
  ['pods', 'postgres', /unused mount.*mount the volume at `\/var\/lib\/postgresql`/],
  ['pods', 'express', /Could not connect to database.*Check that the database is running/],
  ['pods', 'dash', /Illegal option -o errtrace.*run it with `bash`/],
  ['pods', 'busybox', /unrecognized option.*BusyBox and Alpine lack/],
  ['persistentvolumeclaims', 'many', /only supports ReadWriteOnce.*Recreate the claim with `ReadWriteOnce`/],
  ['persistentvolumeclaims', 'block', /does not support block volume.*`volumeMode: Filesystem`/],
  ['persistentvolumeclaims', 'selecting', /Selector is not supported.*without its `selector`/],
  ['deployments', 'metered/init', /ResourceQuota `cpu` requires.*also for init containers/],
  ['ingresses', 'classless', /has no `ingressClassName`.*Set it to one of the classes/],
  ['services', 'local-mongo', /listens there only on localhost.*`--bind_ip_all`/],
  ['nodes', 'worker-1', /doesn’t run the static pod in `.*static.json`, because it refers to an API object.*`hostPath`/],
];

const startCluster = (): Promise<Student> =>
  resumedCluster('wrong manifests', { kubernetesVersion: undefined, controlPlanes: 1, workers: 1 });
const outputOf = ({ sh }: Student, line: string): Promise<string> => sh(`{ ${line}; } 2>&1 || true`, UPGRADE_LIMIT_MS);

let student: Student;
beforeAll(async () => {
  student = await startCluster();
  for (const line of SETUP) await student.sh(line);
});
afterAll(() => student?.lab.close());

it('runs the current release', async () => expect(await student.sh('kubectl version')).toContain(`Server Version: v${CURRENT}.`));

it.for(RESULTS)('has the real result for %s', async ([, line, pattern]) => {
  expect(await outputOf(student, line)).toMatch(new RegExp(pattern, 's'));
});

it.for(EXPLANATIONS)('explains %s %s', async ([plural, path, explanation]) => {
  expect(await (await askWhy(student))(plural, path)).toMatch(explanation);
});

it("has the real results for mistakes in the control plane's flags and in a join", async () => {
  const own = await startCluster();
  onTestFinished(() => own.lab.close());
  const edit = (component: string, script: string): Promise<string> =>
    own.sh(`ssh control-plane "sed -i '${script}' ${MANIFESTS}/${component}.yaml" && sleep 45`);

  await step('privileged containers need --allow-privileged, but their workload can still be deleted', async () => {
    await own.sh(workload('Deployment', 'privileged', PRIVILEGED));
    await edit('kube-apiserver', '/allow-privileged/d');
    expect(await outputOf(own, apply('Pod', 'new', { spec: PRIVILEGED }))).toContain('Forbidden: disallowed by cluster policy');
    await own.sh('sleep 30 && kubectl delete pod -l app=privileged && sleep 5');
    expect(await (await askWhy(own))('deployments', 'privileged')).toMatch(
      /doesn’t allow privileged containers.*`--allow-privileged=true`/,
    );
    await own.sh('kubectl delete deployment privileged --cascade=foreground');
  });

  await step("the last of etcd's repeated flags wins, even if it's the default", async () => {
    await edit(
      'etcd',
      '/- etcd$/{p;s/etcd/--quota-backend-bytes=214748/};/--peer-trusted-ca-file/{p;s/--.*/--quota-backend-bytes=2147483648/}',
    );
    expect(await own.sh('kubectl -n kube-system get pod etcd-control-plane -o yaml')).toMatch(/bytes=214748\n.*bytes=2147483648\n/s);
    expect(await outputOf(own, 'kubectl create configmap a')).toContain('created');
  });

  await step('skipping kubelet-start still waits for the kubelet', async () => {
    const join = (await own.sh('ssh control-plane kubeadm token create --print-join-command')).trim();
    await own.sh('ssh worker-1 kubeadm reset -f && kubectl delete node worker-1');
    expect(await outputOf(own, `ssh worker-1 ${join} --skip-phases kubelet-start`)).toContain(
      'error execution phase kubelet-wait-bootstrap',
    );
  });
});
