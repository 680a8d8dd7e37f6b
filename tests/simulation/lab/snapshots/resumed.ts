/** What the snapshot tests share: clusters that start at once, and ways to compare a resumed cluster with the one that was copied. */
import { stripVTControlCharacters } from 'node:util';
import type { SnapshotInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { simulatedLab, type SimulatedLab } from '../../simulated-lab.ts';
import { atTheKeyboard, prepared, type Student } from '../../student.ts';

/** A student who can go back. */
export interface Traveler extends Student {
  take(): Promise<SnapshotInfo>;
  restore(snapshot: SnapshotInfo): Promise<void>;
  /** Takes a snapshot and restores it at once. */
  resume(): Promise<void>;
  /** Returns both outputs of a line, whatever its exit code. */
  out(line: string): Promise<string>;
  /** Applies objects in YAML's flow style, one for each argument. */
  apply(...objects: string[]): Promise<string>;
  /** The lab's `error` events, and the defects that machines have logged. */
  readonly errors: string[];
}

export async function preparedCluster(seed: string, spec: Partial<ClusterSpec> = {}): Promise<Traveler> {
  const traveler = travelerAt(await simulatedLab(seed, spec, undefined, { prepared }));
  await traveler.settle(traveler.lab.ready);
  return traveler;
}

export function travelerAt(site: SimulatedLab): Traveler {
  const { lab, settle } = site;
  const errors: string[] = [];
  lab.on('error', ({ message }) => errors.push(message));
  lab.on('log', ({ machine, component, message }) => {
    const isDefect = (component === 'machine' || message.startsWith('panic')) && !message.includes('DiskError');
    if (isDefect) errors.push(`${machine}: ${message}`);
  });
  const traveler: Traveler = {
    ...atTheKeyboard(site),
    errors,
    take: () => settle(lab.snapshots.take()),
    restore: ({ id }) => settle(lab.snapshots.restore(id)),
    resume: async () => traveler.restore(await traveler.take()),
    out: async (line) => (await site.run(`{ ${line}\n} 2>&1`)).stdout,
    apply: (...objects) => traveler.sh(`kubectl apply -f - <<'END'\n---\n${objects.join('\n---\n')}\nEND`),
  };
  return traveler;
}

/** Runs `observe` after a snapshot, and again after restoring it. A faithful resume gives the same result twice. */
export async function twins<T>(traveler: Traveler, observe: () => Promise<T>): Promise<{ original: T; resumed: T }> {
  const snapshot = await traveler.take();
  const original = await observe();
  await traveler.restore(snapshot);
  return { original, resumed: await observe() };
}

/** A pod of busybox in YAML's flow style. `container` and `spec` hold more fields. */
export const busybox = (name: string, command: string, container = '', spec = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {
    containers: [{name: main, image: "busybox:1.36", command: [sh, -c, ${JSON.stringify(command)}], ${container}}], ${spec}}}`;

/** Lists every object of these collections with its version, which any write changes. */
export async function versionsOf(student: Student, ...collections: string[]): Promise<string[]> {
  const versions: string[] = [];
  for (const collection of collections)
    for (const { metadata } of await student.list(`/api/v1/${collection}`))
      versions.push(`${collection}/${metadata.name} ${metadata.resourceVersion}`);
  return versions;
}

/** Opens a terminal. `type` enters a line and returns what appears within a lab second. */
export async function openTerminal({
  lab,
  settle,
  simulation,
}: Student): Promise<{ type(line: string): Promise<string>; press(keys: string): Promise<string> }> {
  let screen = '';
  const show = (data: string): Promise<void> => Promise.resolve(void (screen += stripVTControlCharacters(data).replaceAll('\r', '')));
  const session = await settle(lab.terminal({ columns: 200, rows: 24 }, show, (code) => void show(`[exit ${code}]`)));
  const press = async (keys: string): Promise<string> => {
    screen = '';
    session.write(keys);
    await simulation.run(1_000);
    return screen;
  };
  return { press, type: (line) => press(`${line}\r`) };
}
