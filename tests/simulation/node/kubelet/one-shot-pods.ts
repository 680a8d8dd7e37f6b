/** Pods that do one thing and end, run all together in a shared cluster: what each printed and how it ended is then looked at one by one. */
import { hereDocument, type ApiObject, type Student } from '../../student.ts';

/** A pod by what it is to show. */
export interface OneShot {
  /** The behaviour; a name of the official conformance list where it is one of those. */
  readonly name: string;
  /** The first container without name and image; busybox where it names none. */
  readonly container: object;
  /** More of the pod's spec. */
  readonly spec?: object;
  readonly metadata?: object;
  /** What the container prints: as a whole, or a pattern for it. */
  readonly prints?: string | RegExp;
  /** Default `Succeeded`. */
  readonly phase?: string;
}

const PODS = '/api/v1/namespaces/default/pods';

/** How a pod ended. */
export interface Outcome {
  readonly pod: ApiObject;
  readonly log: string;
}

const LOG_LIMIT_MS = 10_000;

const podName = (at: number): string => `one-${at}`;

/** Runs the pods and gives how each ended, by the behaviour's name. `objects` are there before them. */
export async function runToEnd(
  student: Student,
  shots: readonly OneShot[],
  objects: readonly object[] = [],
): Promise<Map<string, Outcome>> {
  const pods = shots.map(({ container, spec, metadata }, at) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: podName(at), ...metadata },
    spec: {
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      containers: [{ name: 'main', image: 'busybox:1.36', ...container }],
      ...spec,
    },
  }));
  const items = [...objects, ...pods];
  await student.sh(hereDocument('one-shot.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await student.sh('kubectl apply -f one-shot.json');
  const ended = ({ status }: ApiObject): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';
  await student.eventually('all pods have ended', 120_000, async () => {
    const seen = await student.list(PODS);
    return seen.filter(({ metadata }) => metadata.name.startsWith('one-')).every(ended);
  });
  const outcomes = new Map<string, Outcome>();
  for (const [at, { name }] of shots.entries()) {
    const pod = (await student.read(`${PODS}/${podName(at)}`))!;
    const response = await student.settle(student.lab.fetch(`${PODS}/${podName(at)}/log`), LOG_LIMIT_MS, `log of ${name}`);
    outcomes.set(name, { pod, log: await student.settle(response.text(), LOG_LIMIT_MS, `log of ${name}`) });
  }
  return outcomes;
}
