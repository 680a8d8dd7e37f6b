/** What a student takes out of one cluster goes into a fresh one: exported objects, and the lines of a link. */
import { beforeAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { exportObjects, linkTo, readWork } from '#lab/share';
import { CURRENT } from '#releases';
import { simulatedLab, type SimulatedLab } from '../../simulated-lab.ts';

let from: SimulatedLab;
let to: SimulatedLab;

async function sh({ lab, settle }: SimulatedLab, line: string, stdin = ''): Promise<string> {
  const { stdout, stderr, exitCode } = await settle(lab.run(line, { stdin }));
  expect(exitCode, `${line}: ${stderr}`).toBe(0);
  return stdout;
}

beforeAll(async () => {
  from = await simulatedLab('from', { addons: ['metrics-server'] });
  await from.settle(from.lab.ready);
  to = await simulatedLab('to', { workers: 0 });
  await to.settle(to.lab.ready);
});

const MANIFESTS = `
kind: PersistentVolumeClaim
apiVersion: v1
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Pod
apiVersion: v1
metadata: {name: bare}
spec:
  containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
kind: CustomResourceDefinition
apiVersion: apiextensions.k8s.io/v1
metadata: {name: cats.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {plural: cats, kind: Cat}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`;

test('the export holds what the student created and nothing that the cluster assigned', async () => {
  expect((await from.settle(exportObjects(from.lab))).yaml).toBe('');
  await sh(from, 'k apply -f - && k create ns shop && k -n shop create sa robot && k create cm words --from-literal=a=yes', MANIFESTS);
  await sh(from, 'k -n shop create deploy web --image=nginx && k -n shop expose deploy web --port=80 --type=NodePort');
  await sh(from, 'k create job once --image=busybox -- true && k label node worker-1 a=b && k wait --for=condition=Ready pod/bare');
  const { yaml } = await from.settle(exportObjects(from.lab));
  const names = parseAllDocuments(yaml).map((document) => `${document.get('kind')}/${document.getIn(['metadata', 'name'])}`);
  expect(names.join(' ')).toBe(
    'Namespace/shop CustomResourceDefinition/cats.example.com ServiceAccount/robot ConfigMap/words Service/web PersistentVolumeClaim/data Pod/bare Deployment/web Job/once',
  );
  expect(yaml).not.toMatch(
    /uid|status:|resourceVersion|clusterIP|nodePort|worker-1|kube-api-access|volumeName|storageClassName|annotations/,
  );
  expect(yaml).toContain('a: "yes"');
  await sh(to, 'kubectl create --validate=strict -f -', yaml);
});

test('a link brings files byte for byte, as they were edited, and leaves out commands that would wait', async () => {
  expect((await from.settle(readWork(from.lab))).files).toEqual([]);
  await sh(
    from,
    `mkdir 'a b'; cat > 'a b/odd'; chmod 755 'a b/odd'; echo /wAB | base64 -d > bytes; seq 9000 > large`,
    "ü'!x\\n\t$HOME %s\n\n",
  );
  const history = ['echo first > note', 'vi note', 'k get po -w', 'k logs -f a', 'ssh worker-1', 'cat note - > /tmp/seen <<E\\n\\nend\\nE'];
  await sh(from, 'echo edited > note; cat > .bash_history', history.join('\n'));
  const work = await from.settle(readWork(from.lab));
  expect(work.files.filter(({ line }) => !line)).toEqual([{ path: 'large' }]);
  expect(work.commands.match(/^#/gm)).toHaveLength(3);
  const { run = '', ...shape } = Object.fromEntries(new URL(linkTo('http://localhost/lab/?cluster=a#map', work)).searchParams);
  expect(shape).toEqual({
    kubernetesVersion: CURRENT,
    controlPlanes: '1',
    workers: '1',
    zones: '3',
    addons: 'metrics-server',
    ephemeral: '1',
  });
  for (const line of Buffer.from(run, 'base64url').toString().split('\n')) await sh(to, line);
  const look = `sha256sum 'a b/odd' bytes note; stat -c %a 'a b/odd' .`;
  expect(await sh(to, look)).toBe(await sh(from, look));
  expect(await sh(to, 'cat /tmp/seen')).toBe('edited\n\nend\n');
});
