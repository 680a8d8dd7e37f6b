/** A wrong manifest fails in a new cluster that names its version. In any other cluster, it works with a warning. */
// @covers src/addons/ingress/admission.ts
// @covers src/images/stand-in/foreign-programs.ts
// @covers src/images/stand-in/mongo-express.ts
// @covers src/lab/machines/provisioning.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { simulatedLab } from '../../simulated-lab.ts';
import { atTheKeyboard, prepared, READY_LIMIT_MS, resumedCluster, type Student } from '../../student.ts';

const SPEC = { kubernetesVersion: '1.35', controlPlanes: 1, workers: 1 };
const UPSTREAM =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.0/deploy/static/provider/baremetal/deploy.yaml';
const WARNING = 'This fails on a real cluster';

const apply = (kind: string, name: string, fields: object): string =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, ...fields })}' | kubectl apply -f -`;
const claim = (name: string, mode: string, storageClassName = 'standard'): string =>
  apply('PersistentVolumeClaim', name, { spec: { storageClassName, accessModes: [mode], resources: { requests: { storage: '1Gi' } } } });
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
  'sleep 50',
];

/** Each row has a command, and patterns for its output in a strict and in a tolerant cluster. */
const CASES: readonly (readonly [line: string, strict: string, tolerant?: string])[] = [
  ["curl -s -H 'Host: classless.test' worker-1:30880", '404 Not Found', 'Welcome to nginx'],
  ['kubectl describe ingress classless', 'Class: +<none>', `LabLimitation.*${WARNING}`],
  ["curl -s -H 'Host: right.test' worker-1:30880; kubectl describe ingress right", '^(?!.*LabLimitation).*Welcome to nginx'],
  [
    "kubectl create ingress api --class=nginx --rule='a.test/(.+)=one:80' && sleep 2 && kubectl describe ingress api",
    'denied.*invalid paths',
    WARNING,
  ],
  [
    `kubectl create ingress ahead --class=nginx --rule='b.test/(?!api)=one:80' --annotation nginx.ingress.kubernetes.io/use-regex=true \
      --dry-run=client -o yaml | sed s/Exact/ImplementationSpecific/ | kubectl apply -f - && sleep 2 && kubectl describe ingress ahead`,
    `^(?!.*${WARNING}).*created.*LabLimitation.*the lab can't read its pattern`,
  ],
  ['kubectl create ingress new --rule=new.test/=one:80', '^ingress.* created', `^Warning: ${WARNING}`],
  ['kubectl describe pod two', 'Pending.*ReadWriteOncePod access mode', `Running.*${WARNING}`],
  ['kubectl describe pvc many', 'Pending.*ProvisioningFailed.*only supports', `Bound.*${WARNING}`],
  ['kubectl describe pvc standard', 'Bound.*LabLimitation'],
  ['kubectl get pod mongo; kubectl logs mongo', '0/1', '1/1.*has no program "mongo"'],
  [
    'kubectl exec old-mongo -- mongo --host $(kubectl get pod mongo -o jsonpath={.status.podIP}) --eval "db.version()"',
    'ECONNREFUSED',
    '7\\.0',
  ],
  ['kubectl exec old-mongo -- mongosh --version', 'executable file not found', WARNING],
  ["kubectl exec maria -- sh -c 'mysqladmin --version'", 'not found', WARNING],
  ['kubectl logs express -p || kubectl logs express', 'Waiting for mongo:27017.*10/10.*Could not connect', WARNING],
  ['kubectl get pod mysql; kubectl logs mysql', '0/1.*unknown variable', `1/1.*${WARNING}`],
  ['kubectl get pod postgres; kubectl logs postgres', '0/1.*unused mount', `1/1.*${WARNING}`],
  ['kubectl describe pod mount; kubectl logs mount', 'StartError.*not a directory', `Running.*${WARNING}`],
  ['kubectl events --for pod/mount', 'LabLimitation.*PASSWORD'],
  ['kubectl logs pgdata', '^(?!.*Warning).*ready to accept'],
  [
    "kubectl exec one -- sh -c 'apt-get update && apt-get install -y lsof && lsof -i :80 && cat /proc/1/maps'",
    'nginx +1 root.*LISTEN.*/usr/sbin/nginx',
  ],
];

describe.each([false, true])('with keepsRemoved: %s', (keepsRemoved) => {
  let student: Student;
  beforeAll(async () => {
    student = await resumedCluster('wrong manifests', { ...SPEC, keepsRemoved });
    for (const line of SETUP) await student.sh(line);
  });

  it.for(CASES)('%s', async ([line, strict, tolerant = strict]) => {
    expect(await student.sh(`{ ${line}; } 2>&1 || true`)).toMatch(new RegExp(keepsRemoved ? tolerant : strict, 's'));
  });
});

it('tolerates mistakes in a cluster that an earlier version stored, until it is reset', async () => {
  const store = memoryStore();
  (await simulatedLab('earlier', SPEC, store, { prepared })).lab.close();
  await store.save({ ...(await store.load())!, refusesMistakes: undefined });
  const { lab, settle, sh } = atTheKeyboard(await simulatedLab('later', SPEC, store, { prepared }));
  await settle(lab.ready, READY_LIMIT_MS, 'the cluster is ready');
  expect(await sh(`curl -s ${UPSTREAM}`)).toContain('is-default-class');
  await settle(lab.reset(), READY_LIMIT_MS, 'the reset');
  expect(await sh(`curl -s ${UPSTREAM}`)).not.toContain('is-default-class');
});
