import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '#api';
import { writeFiles } from '#kubeadm';
import { readYaml } from '#stdlib/yaml';
import { controlPlane, everyFile } from './control-plane.ts';
import { CLUSTER } from './cluster-file.ts';

let site: Awaited<ReturnType<typeof controlPlane>>;
const write = (path: string, content: string): void => writeFiles(site.machine.files, [{ path, content, mode: 0o644 }]);
const scheduler = () => readYaml(site.machine.files.readText('/etc/kubernetes/manifests/kube-scheduler.yaml')) as Pod;
beforeAll(async () => {
  site = await controlPlane();
  write('/cluster.yaml', CLUSTER);
});

test('patches apply to their target in the order of their names', async () => {
  write('/good/kube-scheduler2+json.json', '[{"op":"move","from":"/metadata/labels/a","path":"/metadata/labels/b"}]');
  write('/good/kube-scheduler1+merge.yaml', 'metadata: {labels: {a: one}}\n---\nspec: {volumes: []}');
  write('/good/kube-scheduler.yaml', 'spec: {containers: [{name: kube-scheduler, workingDir: /tmp}]}');
  write('/good/etcd.yaml', 'spec: {hostNetwork: false}');
  write('/good/etcd.yml', '{}');
  expect((await site.run('init phase control-plane scheduler --patches /good')).text).toContain('Ignored the following files: [etcd.yml]');
  expect(scheduler()).toMatchObject({
    metadata: { labels: { b: 'one' } },
    spec: { hostNetwork: true, volumes: [], containers: [{ workingDir: '/tmp', imagePullPolicy: 'IfNotPresent' }] },
  });
});

test('a configuration file can name patches for the kubelet and CoreDNS', async () => {
  write('/more/kubeletconfiguration.yaml', 'maxPods: 7');
  write('/more/corednsdeployment.yaml', 'spec: {replicas: 9}');
  write('/init.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches: {directory: /more}');
  expect((await site.run('init phase kubelet-start --dry-run --config /init.yaml')).text).toContain('maxPods: 7');
  expect((await site.run('init phase addon coredns --print-manifest --config /init.yaml')).text).toMatch(/^---[^]*replicas: 9/);
});

test.each([
  ['etcd+odd.yaml', '{}', 'unknown or missing patch type'],
  ['etcd.json', '{', 'could not list patch files'],
  ['etcd.yaml', '[1]', 'invalid JSON document'],
  ['etcd+json.yaml', '[{op: remove, path: /none}]', 'could not apply the following patch'],
])('the bad patch %s changes nothing', async (name, content, message) => {
  write(`/${name}.d/${name}`, content);
  const before = everyFile(site.machine.files);
  const { code, text } = await site.run(`init phase etcd local --patches /${name}.d`);
  expect(text).toContain(message);
  expect([code, everyFile(site.machine.files)]).toEqual([1, before]);
});
