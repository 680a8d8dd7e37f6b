/** The lab's own chart repository. It packages the folders in `charts/` on request, and the same request always gets the same bytes. */
import type { Process } from '#host';
import { CHART_REPOSITORY_URL } from '#kubectl';
import type { Page } from '#shell';
import { readYaml, writeYaml } from '#stdlib/yaml';
import type { ChartFile, ChartMetadata } from '../chart/chart.ts';
import { archiveName, packFiles } from './archive.ts';
import { indexEntry, indexOf } from './index-file.ts';

const SOURCES = import.meta.glob<string>('./charts/**/*', { eager: true, query: '?raw', import: 'default' });

/** Additional published versions of each chart. Each is the chart in `charts/` with only these two fields of Chart.yaml changed. */
const OTHER_VERSIONS: Readonly<Record<string, readonly Pick<ChartMetadata, 'version' | 'appVersion'>[]>> = {
  hello: [
    { version: '1.0.0', appVersion: '1.26' },
    { version: '1.1.0', appVersion: '1.27' },
    { version: '2.0.0-rc.1', appVersion: '1.29' },
  ],
  webapp: [{ version: '1.0.0', appVersion: '1.0' }],
};

const PUBLISHED_MS = Date.UTC(2025, 8, 1);

export const ADD_LAB_REPOSITORY = `helm repo add lab ${CHART_REPOSITORY_URL}`;

const metadataOf = (name: string): ChartMetadata => readYaml(SOURCES[`./charts/${name}/Chart.yaml`]!) as ChartMetadata;

function filesOf(metadata: ChartMetadata, directory = metadata.name): ChartFile[] {
  const prefix = `./charts/${metadata.name}/`;
  const texts = Object.entries({ ...SOURCES, [`${prefix}Chart.yaml`]: writeYaml(metadata) }).filter(([path]) => path.startsWith(prefix));
  return [
    ...texts.map(([path, text]) => ({ name: `${directory}/${path.slice(prefix.length)}`, data: new TextEncoder().encode(text) })),
    ...(metadata.dependencies ?? []).flatMap(({ name }) => filesOf(metadataOf(name), `${directory}/charts/${name}`)),
  ];
}

function publishedVersions(): ChartMetadata[] {
  const names = new Set(Object.keys(SOURCES).map((path) => path.split('/')[2]!));
  return [...names].flatMap((name) => [{}, ...(OTHER_VERSIONS[name] ?? [])].map((fields) => ({ ...metadataOf(name), ...fields })));
}

/** Responds to a request for a path of the lab's repository. */
export async function labRepositoryPage(process: Process, path: string): Promise<Page> {
  if (path === '/') return `This is the lab's Helm chart repository. To use it, run:\n  ${ADD_LAB_REPOSITORY}\n  helm search repo lab\n`;
  const pack = (metadata: ChartMetadata): Promise<Uint8Array> => packFiles(process, filesOf(metadata), PUBLISHED_MS);
  const versions = publishedVersions();
  if (path === '/index.yaml') {
    const entries = [];
    for (const one of versions)
      entries.push(indexEntry(process, one, await pack(one), `${CHART_REPOSITORY_URL}/${archiveName(one)}`, PUBLISHED_MS));
    return writeYaml(indexOf(entries, PUBLISHED_MS));
  }
  const metadata = versions.find((one) => path === `/${archiveName(one)}`);
  if (!metadata) return { status: 404, contentType: 'text/plain', bytes: new TextEncoder().encode('404 page not found\n') };
  return { status: 200, contentType: 'application/gzip', bytes: await pack(metadata) };
}
