/** The chart in which the engine's tests render one template, `c/templates/t.yaml`. */
import { createCrypto, seededRandom } from '#host';
import { readYaml } from '#stdlib/yaml';
import type { Chart, ChartMetadata, Values } from '../../../../src/tools/helm/chart/chart.ts';
import { renderChart, type RenderInput } from '../../../../src/tools/helm/engine/render.ts';

export const NOW_MS = Date.UTC(2025, 2, 4, 5, 6, 7);

export const CHART_FILES: Readonly<Record<string, string>> = {
  'Chart.yaml': `{ apiVersion: v2, name: c, version: 1.2.3, appVersion: "4.5", keywords: [k], annotations: { a: b },
    maintainers: [{ name: Ada, email: ada@example.com }], dependencies: [{ name: sub, version: 0.1.0, repository: "", enabled: true }] }`,
  'values.yaml': `{ text: hello, number: 3, big: 1000000, half: 0.5, "yes": true, nothing: null, list: [a, 1, null, { k: v }],
    map: { b: 2, a: { x: 1 } }, empty: {}, sub: { own: 1, global: {} }, __proto__: { constructor: 1 } }`,
  'templates/_helpers.tpl': `{{ define "greet" }}hi {{ . }}{{ end }}{{ define "shared" }}parent{{ end }}{{ define "blank" }} {{ end }}
{{- define "broken" }}{{ .Values.missing.key }}{{ end }}{{ define "needs" }}{{ required "give: a value" .Values.missing }}{{ end }}`,
  'conf/a.txt': 'one\ntwo\n',
  'conf/b.ini': 'x = 1',
  'conf/deep/c.txt': 'ü',
  'charts/sub/Chart.yaml': '{ apiVersion: v2, name: sub, version: 0.1.0 }',
  'charts/sub/templates/_helpers.tpl': '{{ define "shared" }}child{{ end }}{{ define "blank" }}child{{ end }}',
};

function chartAt(prefix: string, all: Readonly<Record<string, string>>, dependencies: Chart[]): Chart {
  const raw = Object.entries(all)
    .filter(([name]) => name.startsWith(prefix))
    .map(([name, text]) => ({ name: name.slice(prefix.length), data: new TextEncoder().encode(text) }));
  const under = (directory: string): Chart['raw'] => raw.filter(({ name }) => name.startsWith(directory));
  const metadata = readYaml(all[`${prefix}Chart.yaml`]!) as ChartMetadata;
  return { metadata, values: {}, raw, templates: under('templates/'), files: under('conf/'), dependencies };
}

export function testProcess(stderr: string[] = []): RenderInput['process'] {
  const random = seededRandom('helm');
  const clock = { wallMs: () => NOW_MS };
  const writer = { write: (text: string) => Promise.resolve(void stderr.push(text)) };
  const process = { random, crypto: createCrypto(random), clock, stderr: writer, load: (importer: () => unknown) => importer() };
  return process as unknown as RenderInput['process'];
}

/** Renders a template as `helm template demo . --kube-version 1.33.0 --set set=7` does. */
export async function renderText(template: string, input: Partial<RenderInput> = {}): Promise<string> {
  const all = { ...CHART_FILES, 'templates/t.yaml': template };
  // Helm drops a default that is null before it renders.
  const { nothing: _, ...defaults } = readYaml(CHART_FILES['values.yaml']!) as Values;
  const rendered = await renderChart(chartAt('', all, [chartAt('charts/sub/', all, [])]), {
    process: testProcess(),
    values: { ...defaults, set: 7n },
    release: { name: 'demo', namespace: 'default', revision: 1, isInstall: true, isUpgrade: false },
    capabilities: { kubeVersion: 'v1.33.0', apiVersions: ['v1', 'apps/v1'] },
    ...input,
  });
  return rendered.get('c/templates/t.yaml')!;
}
