/** What tests/real/helm-cases.yaml can't record: archives that no tool would make, the lab's limits, and rendering with a cluster. */
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { archiveOf } from '#shell';
import { bootedCluster, type Student } from '../../student.ts';

const CHART_FILE = '{apiVersion: v2, name: app, version: 1.0.0}';

let student: Student;
beforeAll(async () => {
  // Helm assumes another version than this cluster's, which shows where a version came from.
  student = await bootedCluster('helm-charts', { kubernetesVersion: '1.33', controlPlanes: 1, workers: 0 });
});
afterAll(() => student.lab.close());

/** Writes app.tgz, with a Chart.yaml unless the files have their own. */
async function writeChart(files: Readonly<Record<string, string>>): Promise<void> {
  const entries = Object.entries({ 'app/Chart.yaml': CHART_FILE, ...files }).map(([name, text]) => {
    return { name, kind: 'file' as const, mode: 0o644, modifiedSeconds: 0, target: '', content: new TextEncoder().encode(text) };
  });
  await student.settle(student.lab.files.write('app.tgz', gzipSync(archiveOf(entries))), 10_000, 'app.tgz is written');
}

/** Each definition refers to the next one twice, which makes 2^30 steps. */
const explodingSchema = JSON.stringify({
  $ref: '#/$defs/0',
  $defs: Object.fromEntries(
    Array.from({ length: 31 }, (_, at) => [at, at < 30 && { anyOf: Array(2).fill({ $ref: `#/$defs/${at + 1}` }) }]),
  ),
});

test.each([
  [{ 'app/templates/../../../x.yaml': 'a: 1' }, 'chart illegally references parent directory'],
  [{ 'app\\..\\x.yaml': 'a: 1' }, 'chart illegally references parent directory'],
  [{ 'app//tmp/x.yaml': 'a: 1' }, 'chart illegally contains absolute paths'],
  [{ 'app/c:/x.yaml': 'a: 1' }, 'chart contains illegally named files'],
  [{ 'app/Chart.yaml': CHART_FILE.replace('app', '..'), 'app/templates/x.yaml': 'a: 1' }, 'chart.metadata.name ".." is invalid'],
  [{ 'app/large': 'x'.repeat(5 * 1024 * 1024 + 1) }, 'chart file "app/large" is larger than the maximum file size 5242880'],
  [{ 'app/values.schema.json': '{"$ref": "https://example.com/a.json"}' }, 'no way to the Internet. Add --skip-schema-validation'],
  [{ 'app/values.schema.json': '{"$ref": "#"}' }, 'reference cycle'],
  [{ 'app/values.schema.json': explodingSchema }, 'the schema is too complex for the lab to check'],
])('an archive is refused and nothing is written (%#)', async (files, message) => {
  await writeChart(files);
  const { stdout, stderr } = (await student.attempt('helm template app.tgz --output-dir out; echo $?; ls; helm lint app.tgz >&2', 10_000))!;
  // Only `helm lint` says why an archive can't be unpacked.
  expect(stderr).toContain(message);
  expect(stdout).toMatch(/^1\n/);
  expect(stdout).not.toMatch(/^out$|x\.yaml|templates/m);
});

test('template asks the cluster only with --dry-run=server or the deprecated --validate', async () => {
  const name = '{{ dig "metadata" "name" "none" (lookup "v1" "Namespace" "" "default") }}';
  await writeChart({
    'app/templates/map.yaml': `apiVersion: v1\nkind: {{ .Values.kind | default "ConfigMap" }}\nmetadata:\n  name: ${name}-{{ .Capabilities.KubeVersion.Minor }}`,
  });
  expect(await student.sh('KUBECONFIG=/nowhere helm template app.tgz')).toContain('name: none-36');
  expect(await student.sh('helm template app.tgz --validate')).toContain('name: default-33');
  expect(await student.sh('helm template app.tgz --dry-run=server')).toContain('name: default-33');
  await expect(student.sh('helm template app.tgz --validate --set kind=Map')).rejects.toThrow('no matches for kind "Map" in version "v1"');
  await student.sh('kubectl create configmap default-33');
  await expect(student.sh('helm template app.tgz --validate')).rejects.toThrow('exists and cannot be imported into the current release');
});

test('a values file can be UTF-16, or a URL inside the lab', async () => {
  await writeChart({ 'app/templates/a.yaml': 'a: {{ .Values.apiVersion }}' });
  await student.settle(student.lab.files.write('wide.yaml', Buffer.from('\ufeffapiVersion: grün\r\n', 'utf16le')), 10_000, 'it is written');
  expect(await student.sh('helm template app.tgz -f wide.yaml')).toContain('a: grün');
  expect(await student.sh('helm template app.tgz -f https://charts.tabernetes.example/index.yaml')).toContain('a: v1');
  await expect(student.sh('helm template app.tgz -f https://example.com/values.yaml')).rejects.toThrow('so upload the file');
});
