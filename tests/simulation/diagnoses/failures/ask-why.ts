/** Asks "Why?" about the objects of a simulated cluster. */
import type { decisions } from '#lab';
import { diagnoseSubject } from '../../../../src/diagnoses/failures/diagnose.ts';
import { KIND_PATHS } from '../../../../src/diagnoses/failures/diagnosis.ts';
import type { Student } from '../../student.ts';

/** Returns the explanations for `name`, or for `namespace/name`, one per line. */
export type Why = (plural: string, path: string) => Promise<string>;

/** The result reads each fact once, so call this again after the cluster has changed. */
export async function askWhy(student: Student): Promise<Why> {
  const { lab } = student;
  const settle = <T>(promise: Promise<T>): Promise<T> => student.settle(promise, 60_000, 'the lab answers');
  const machines = new Map((await settle(lab.machines.list())).map((each) => [each.name, each]));
  const known = new Map<string, unknown>();
  const why: Why = async (plural, path) => {
    const [name = '', namespace] = path.split('/').reverse();
    // As on the page, a fact is unknown until it has been asked for.
    const asked = new Map<string, () => Promise<unknown>>();
    const read = <T>(key: string, load: () => Promise<unknown>): T => (known.has(key) || asked.set(key, load), known.get(key) as T);
    const diagnoses = diagnoseSubject(
      { kind: plural, name, namespace },
      {
        machines,
        list: (kind) => read(kind, () => student.list(KIND_PATHS[kind])),
        port: ({ spec, status }, port, protocol) =>
          read<decisions.PortState[] | undefined>([status?.podIP, port, protocol].join(), () =>
            settle(lab.machines.inspect(spec.nodeName!, 'kernel', [{ address: status?.podIP, port, protocol }])),
          )?.[0],
        unitProblems: (machine) => read(`units ${machine}`, () => settle(lab.machines.inspect(machine, 'units'))),
        log({ metadata }, container, isPrevious) {
          const url = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log?container=${container}&previous=${isPrevious}`;
          return read(url, () => settle(lab.fetch(url).then((response) => response.text())));
        },
      },
    );
    for (const [key, load] of asked) known.set(key, await load());
    return asked.size > 0 ? why(plural, path) : diagnoses.map(({ cause, advice = '' }) => `${cause} ${advice}`.trim()).join('\n');
  };
  return why;
}
