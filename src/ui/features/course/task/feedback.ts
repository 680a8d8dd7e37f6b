/** Decides what a grade says about its failed checks: the first cause, and only those of the author's texts that can apply. Pure. */
import type { Grade, Task } from '#lessons';
import type { Binding } from '../../../model/failures/binding.ts';
import { firstProblem, type KindedObject } from '../../../model/failures/diagnose.ts';
import { knownKind, type Diagnosis, type Facts, type Kind } from '../../../model/failures/diagnosis.ts';
import type { Ingress } from '../../../model/failures/service.ts';
import type { KubeObject } from '../../../model/objects.ts';

type Check = Task['checks'][number];

const RUNNING: readonly Kind[] = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod'];

/** A check with one of these words depends on the objects of these kinds that it names. */
const DEPENDENCIES: readonly (readonly [words: readonly string[], kinds: readonly Kind[]])[] = [
  [['curl', 'wget', 'nc'], ['Ingress', 'Service']],
  [['endpoints', 'endpointslices'], ['Service']],
  [['can-i'], ['RoleBinding', 'ClusterRoleBinding']],
  [['pods', 'exec', 'logs'], RUNNING],
];

function namesOf(object: KubeObject, kind: Kind): (string | undefined)[] {
  if (kind === 'Ingress') return [object.metadata.name, ...((object as Ingress).spec.rules ?? []).map(({ host }) => host)];
  return [object.metadata.name, ...((object as Binding).subjects ?? []).map(({ name }) => name)];
}

function objectsOf({ when, probe = [] }: Check, facts: Facts): KindedObject[] {
  const text = [when.text, ...probe.filter((part) => typeof part === 'string')].join(' ');
  const names = text.match(/\w[\w.-]*/g) ?? [];
  const words = new Set(names.flatMap((name) => [name.replace(/-$/, ''), ...name.split('.')]));
  const kinds = new Set([
    ...DEPENDENCIES.flatMap(([signs, dependencies]) => (signs.some((sign) => words.has(sign)) ? dependencies : [])),
    ...[...words].flatMap((word) => knownKind(word) ?? []),
  ]);
  const named = [...kinds].flatMap((kind) =>
    (facts.list(kind) ?? []).filter((object) => namesOf(object, kind).some((name) => words.has(name!))).map((object) => ({ ...object, kind })),
  );
  const namesNamespace = /\s-n\s|namespace/.test(text);
  return named.filter(({ metadata: { namespace } }) => !namespace || !namesNamespace || words.has(namespace));
}

export const firstFailure = (task: Task, grade: Grade): Check | undefined =>
  task.checks.find(({ id, points }) => points > 0 && grade.checks.some((each) => each.id === id && !each.passed));

/** Diagnoses the first failed check. If a field has a wrong value, Found and Expected already name the cause. */
export function diagnoseGrade(task: Task, grade: Grade, facts: Facts): Diagnosis | undefined {
  const check = firstFailure(task, grade);
  if (!check || grade.details?.[check.id]?.isWrongSetting) return undefined;
  // A task may ask for a cordoned node, so that's no cause of a failure.
  const objects = objectsOf(check, facts).map((object) => (object.kind === 'Node' ? { ...object, spec: {} } : object));
  return firstProblem(objects, facts);
}

/** A check that only sees an effect may have failed because of an earlier one, and then its `missed` text would mislead. */
export const showsMissed = (check: Check, task: Task, grade: Grade, isDiagnosed: boolean): boolean =>
  check.penalty > 0 || grade.details?.[check.id]?.isWrongSetting === true || (check === firstFailure(task, grade) && !isDiagnosed);
