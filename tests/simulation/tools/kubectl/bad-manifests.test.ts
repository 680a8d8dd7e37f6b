import { expect, it, onTestFinished } from 'vitest';
import { resumedCluster } from '../../student.ts';

it('refuses a manifest with errors in the words of kubectl and the API server, and changes nothing', async () => {
  const { lab, sh, settle } = await resumedCluster('bad manifests', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => lab.close());
  const version = async (): Promise<string> =>
    sh("kubectl get pods,configmaps -o jsonpath='{range .items[*]}{.metadata.name} {.metadata.resourceVersion} {end}'");
  const before = await version();
  const pod = (spec: string, name = 'bad'): string => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n${spec}`;
  const cases: readonly [manifest: string, said: string][] = [
    [pod('spec:\n  containers:\n  - name: web\n'), 'The Pod "bad" is invalid: spec.containers[0].image: Required value\n'],
    [pod('spec:\n  containers: []\n'), 'The Pod "bad" is invalid: spec.containers: Required value\n'],
    [
      pod('spec:\n  containers:\n  - name: web\n    image: nginx\n    colour: red\n'),
      'Error from server (BadRequest): error when creating "STDIN": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].colour"\n',
    ],
    [
      'apiVersion: v1\nkind: Pood\nmetadata:\n  name: bad\n',
      'error: resource mapping not found for name: "bad" namespace: "" from "STDIN": no matches for kind "Pood" in version "v1"\nensure CRDs are installed first\n',
    ],
    [
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: good\n---\napiVersion: v1\nmetadata:\n  name: no-kind\n',
      'error: error validating "STDIN": error validating data: kind not set; if you choose to ignore these errors, turn validation off with --validate=false\n',
    ],
  ];
  for (const [manifest, said] of cases) {
    const { stdout, stderr, exitCode } = await settle(lab.run('kubectl apply -f -', { stdin: manifest }));
    expect(stderr).toContain(said);
    expect([stdout, exitCode]).toEqual(['', 1]);
  }
  expect(await version()).toBe(before);
});
