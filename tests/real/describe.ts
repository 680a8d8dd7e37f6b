/**
 * Compares `kubectl describe` with the real one. A real API server stores the objects of described.yaml, and the real kubectl describes
 * them. The lab's kubectl then gets the same stored objects from a stand-in server, so it needs no cluster.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parse } from 'yaml';
import { kubectl } from '#kubectl';
import { availableIn, RELEASE_VARIABLE, releaseNamed, type Availability } from '#releases';
import { createWorkbench } from '../unit/os/shell/workbench.ts';
import { fakeKubeconfig } from '../unit/tools/kubectl/fake-api.ts';
import describedText from './described.yaml?raw';
import { collectionPath, discover, resourceOf, type Resource } from './discovery.ts';
import { outputOf, realKubectlVersion } from './flags.ts';
import type { JsonMap } from './json.ts';
import { readOnlyApi } from './read-only-api.ts';
import type { RealServer } from './real-server.ts';
import type { Report } from './report.ts';
import { fetchBody, PATCH_TYPES, type Manifest, type Server } from './server.ts';

const NAMESPACE = 'described';
const PORT = 8001;
const OBJECTS_PATH = 'tests/real/recorded/describe-objects.jsonl';
const TRANSCRIPT_PATH = 'tests/real/recorded/describe.txt';
/** Admission plugins read from caches, which need a moment to see a new object. */
const CACHE_DELAY_MS = 30;

/** What the real programs stored and printed. */
export interface Descriptions {
  /** This is the real kubectl's version. */
  readonly version?: string;
  readonly wallMs: number;
  readonly resources: readonly Resource[];
  readonly objects: readonly Manifest[];
  /** The output of each command. */
  readonly outputs: ReadonlyMap<string, string>;
}

/** Ages that count from the moment of the recording depend on how fast it ran. Warnings come from the API server. */
const mask = (text: string): string =>
  text.replace(/^Warning: .*\n/gm, '').replace(/(?<=%\) +|\(lasts )(\d+s|\d+m\d*s?|<invalid>)(?=\)?$)/gm, '<age>');

export async function store(real: Server, resources: readonly Resource[], entry: Manifest, stored: readonly Manifest[]): Promise<Manifest> {
  const { status, isDeleted, ...object } = structuredClone(entry);
  for (const reference of [object.involvedObject ?? [], object.metadata!.ownerReferences ?? []].flat() as JsonMap[]) {
    const { uid, namespace } = stored.find(({ kind, metadata }) => kind === reference.kind && metadata!.name === reference.name)!.metadata!;
    Object.assign(reference, { uid: reference.uid ?? uid }, object.involvedObject ? { namespace } : {});
  }
  const collection = collectionPath(resources, object, object.metadata!.namespace ?? NAMESPACE);
  const path = `${collection}/${object.metadata!.name}`;
  await fetchBody(real, { method: 'POST', path: collection, body: object });
  if (status) await fetchBody(real, { method: 'PATCH', path: `${path}/status`, contentType: PATCH_TYPES.merge, body: { status } });
  if (isDeleted) await fetchBody(real, { method: 'DELETE', path });
  await real.wait(CACHE_DELAY_MS);
  const result = await fetchBody<Manifest>(real, { path });
  return { ...result, metadata: { ...result.metadata, managedFields: undefined } };
}

export async function describeOnReal(real: RealServer): Promise<Descriptions> {
  const all = await discover(real);
  const objects: Manifest[] = [];
  const version = await realKubectlVersion();
  const entries = (parse(describedText, { merge: true, maxAliasCount: -1 }) as { objects: (Manifest & Availability)[] }).objects;
  for (const { since: _, ...entry } of availableIn(releaseNamed(version), entries)) objects.push(await store(real, all, entry, objects));
  const outputs = new Map<string, string>();
  const wallMs = Date.now();
  for (const { kind, metadata } of objects.filter(({ kind }) => kind !== 'Event')) {
    const args = ['describe', kind.toLowerCase(), metadata!.name!, ...(metadata!.namespace ? ['-n', metadata!.namespace] : [])];
    outputs.set(`kubectl ${args.join(' ')}`, mask(await outputOf('kubectl', [...real.kubectlFlags, ...args])));
  }
  return { version, wallMs, resources: [...new Set(objects.map((object) => resourceOf(all, object)))], objects, outputs };
}

export async function describeInLab({ version, wallMs, resources, objects, outputs }: Descriptions): Promise<Map<string, string>> {
  const bench = await createWorkbench({ kubectl }, { [RELEASE_VARIABLE]: version ?? '1.33' }, wallMs);
  bench.machine.spawn(readOnlyApi(PORT, resources, objects), { name: 'kube-apiserver' });
  bench.machine.files.makeDirectory('/home/student/.kube');
  bench.machine.files.write('/home/student/.kube/config', fakeKubeconfig(PORT));
  const printed = new Map<string, string>();
  for (const command of outputs.keys()) {
    const { stdout, stderr } = await bench.run(command);
    printed.set(command, mask(stdout + stderr));
  }
  return printed;
}

/** The lines that only one of two texts has. */
export function differingLines(real: string, lab: string): string[] {
  const only = (side: string, text: string, other: string): string[] =>
    text.split('\n').flatMap((line) => (other.split('\n').includes(line) ? [] : [`    ${side} ${line}`]));
  const lines = [...only('real:', real, lab), ...only('lab: ', lab, real)];
  return lines.length > 0 ? lines : ['    The lines differ in their order or number.'];
}

export async function reportDescriptions(real: Descriptions, shownPerCommand: number): Promise<Report> {
  const lab = await describeInLab(real);
  const differing = [...real.outputs].filter(([command, output]) => lab.get(command) !== output);
  const lines = differing.flatMap(([command, output]) => [command, ...differingLines(output, lab.get(command)!).slice(0, shownPerCommand)]);
  return { isPassed: differing.length === 0, lines: [...lines, `${differing.length} of ${real.outputs.size} descriptions differ.`] };
}

export function writeDescriptions({ version, wallMs, resources, objects, outputs }: Descriptions): void {
  writeFileSync(OBJECTS_PATH, [{ version, wallMs, resources }, ...objects].map((line) => `${JSON.stringify(line)}\n`).join(''));
  writeFileSync(TRANSCRIPT_PATH, [...outputs].map(([command, output]) => `$ ${command}\n${output}`).join(''));
}

export function readDescriptions(): Descriptions {
  const lines = readFileSync(OBJECTS_PATH, 'utf8').trimEnd().split('\n');
  const [head, ...objects] = lines.map((line): unknown => JSON.parse(line)) as [Pick<Descriptions, 'wallMs' | 'resources'>, ...Manifest[]];
  const steps = readFileSync(TRANSCRIPT_PATH, 'utf8').split(/^\$ /m).slice(1);
  const outputs = new Map(steps.map((step) => [step.slice(0, step.indexOf('\n')), step.slice(step.indexOf('\n') + 1)]));
  return { ...head, objects, outputs };
}
