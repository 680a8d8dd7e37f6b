/** Workloads in few words for tests, and ways to send them and to look at their pods as a student does. */
import { hereDocument, type ApiObject, type Student } from './student.ts';

/** A pod template: one container, which ends at once when asked to. */
export const template = (app: string, container: object = {}, spec: object = {}): object => ({
  metadata: { labels: { app } },
  spec: { terminationGracePeriodSeconds: 0, ...spec, containers: [{ name: 'main', image: 'nginx', ...container }] },
});

/** A workload of apps/v1 whose pods have its name as their label `app`. */
export const workload = (kind: string, name: string, spec: object = {}, container: object = {}, podSpec: object = {}): object => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: { selector: { matchLabels: { app: name } }, template: template(name, container, podSpec), ...spec },
});

/** A pod that belongs to nobody. */
export const pod = (name: string, container: object = {}, spec: object = {}, metadata: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  ...template(name, container, spec),
  metadata: { name, labels: { app: name }, ...metadata },
});

/** Sends objects with `kubectl apply`. */
export async function apply(student: Student, ...items: object[]): Promise<void> {
  await student.sh(hereDocument('objects.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await student.sh('kubectl apply -f objects.json');
}

/** The pods with a label `app`, by name, those that are going too. */
export async function podsOf(student: Student, app: string): Promise<readonly ApiObject[]> {
  const found = await student.list(`/api/v1/namespaces/default/pods?labelSelector=app%3D${app}`);
  return [...found].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}

/** The value of a condition, with its reason. */
export function conditionOf(object: ApiObject | undefined, type: string): string | undefined {
  const conditions = (object?.status?.conditions ?? []) as { type: string; status: string; reason?: string }[];
  const found = conditions.find((condition) => condition.type === type);
  return found && [found.status, found.reason].filter(Boolean).join(' ');
}

/** A readiness probe on a port that nothing listens on. */
export const neverReady = { readinessProbe: { tcpSocket: { port: 81 } } };

/** Returns both outputs of a line, whatever its exit code. */
export const outputOf = async (student: Student, line: string): Promise<string> => (await student.run(`{ ${line}; } 2>&1`)).stdout.trim();

export const fieldOf = (student: Student, object: string, path: string): Promise<string> =>
  student.sh(`kubectl get ${object} -o 'jsonpath={${path}}'`);

export const fieldBecomes = (student: Student, object: string, path: string, value: string): Promise<number> =>
  student.eventually(`${path} of ${object} is ${value}`, 5_000, async () => (await fieldOf(student, object, path)) === value);
