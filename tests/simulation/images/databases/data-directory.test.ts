/** Which databases refuse to initialize a directory that isn't empty. */
import { expect, test } from 'vitest';
import { hereDocument, resumedCluster } from '../../student.ts';

const MYSQL_REFUSES = '--initialize specified but the data directory has files in it';
const MYSQL_STARTS = 'ready for connections';

const CASES: readonly (readonly [image: string, entry: string, args: readonly string[], logged: string])[] = [
  ['mysql:5.7', 'lost+found', [], MYSQL_REFUSES],
  ['mysql:5.7', 'lost+found', ['--ignore-db-dir=lost+found', '--ignore-db-dir', 'other'], MYSQL_STARTS],
  ['mysql:5.7', '.snapshot', [], MYSQL_STARTS],
  ['mysql:5.6', 'lost+found', [], MYSQL_STARTS],
  ['mysql:8.4', 'lost+found', [], MYSQL_STARTS],
  ['mysql:8.4', 'old', [], MYSQL_REFUSES],
  ['mariadb:11', 'old', [], MYSQL_STARTS],
  ['postgres:17', 'lost+found', [], 'exists but is not empty\ninitdb: detail: It contains a lost+found directory'],
  ['postgres:17', '.snapshot', [], 'It contains a dot-prefixed/invisible file'],
  ['postgres:17', 'old', [], 'either remove or empty the directory "/var/lib/postgresql/data"'],
];

test('a database checks its new data directory as the real one does', async () => {
  const student = await resumedCluster('data directories', { workers: 1 });
  const items = CASES.map(([image, , args], at) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `db-${at}` },
    spec: {
      volumes: [{ name: 'data', hostPath: { path: `/mnt/${at}` } }],
      containers: [
        {
          name: 'db',
          image,
          args,
          env: ['MYSQL_ROOT_PASSWORD', 'POSTGRES_PASSWORD'].map((name) => ({ name, value: 'x' })),
          volumeMounts: [{ name: 'data', mountPath: image.startsWith('postgres') ? '/var/lib/postgresql/data' : '/var/lib/mysql' }],
        },
      ],
    },
  }));
  await student.sh(`ssh worker-1 mkdir -p ${CASES.map(([, entry], at) => `/mnt/${at}/${entry}`).join(' ')}`);
  await student.sh(hereDocument('pods.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await student.sh('kubectl create -f pods.json; sleep 40');
  for (const [at, [image, entry, , logged]] of CASES.entries())
    expect.soft(await student.sh(`kubectl logs db-${at}`), `${image} with ${entry}`).toContain(logged);
  student.lab.close();
});
