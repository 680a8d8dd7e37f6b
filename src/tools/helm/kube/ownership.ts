/** The label and the annotations that say which release owns an object (pkg/action/validate.go). */
import type { KubeObject } from '#apimachinery';
import type { Session } from '#kubectl';
import { quoteGo } from '#stdlib';
import { HelmError } from '../command.ts';
import { withContext } from '../errors.ts';
import { getLive, type Resource } from './resources.ts';

interface Owner {
  readonly name: string;
  readonly namespace: string;
}

type Pairs = Readonly<Record<string, string>>;

const LABELS: Pairs = { 'app.kubernetes.io/managed-by': 'Helm' };
const annotationsOf = ({ name, namespace }: Owner): Pairs => ({
  'meta.helm.sh/release-name': name,
  'meta.helm.sh/release-namespace': namespace,
});

/** Merges labels or annotations. A key without a value in the YAML becomes an empty string, as in Go. */
const merge = (own: Pairs | undefined, added: Pairs): Pairs => ({
  ...Object.fromEntries(Object.entries(own ?? {}).map(([key, value]) => [key, value ?? ''])),
  ...added,
});

/** Marks objects as belonging to a release. */
export function withOwner(resources: readonly Resource[], owner: Owner): Resource[] {
  return resources.map(({ api, object }) => {
    const labels = merge(object.metadata.labels, LABELS);
    const annotations = merge(object.metadata.annotations, annotationsOf(owner));
    return { api, object: { ...object, metadata: { ...object.metadata, labels, annotations } } };
  });
}

function mismatches(what: string, actual: Pairs = {}, required: Pairs): string[] {
  return Object.entries(required).flatMap(([key, value]) => {
    const current = actual[key];
    if (current === value) return [];
    const problem =
      current === undefined
        ? `missing key "${key}": must be set to "${value}"`
        : `key "${key}" must equal "${value}": current value is ${quoteGo(current)}`;
    return [`${what} validation error: ${problem}`];
  });
}

const ownershipProblems = ({ metadata }: KubeObject, owner: Owner): string[] => [
  ...mismatches('label', metadata.labels, LABELS),
  ...mismatches('annotation', metadata.annotations, annotationsOf(owner)),
];

/** Returns the objects that already exist. Without `takesOwnership`, it throws HelmError for one that the release doesn't own. */
export async function findAdoptable(
  session: Session,
  resources: readonly Resource[],
  owner: Owner,
  takesOwnership: boolean,
): Promise<Resource[]> {
  const existing: Resource[] = [];
  for (const resource of resources) {
    const { kind, metadata } = resource.object;
    if (metadata.generateName && metadata.name) throw new HelmError('metadata.name and metadata.generateName cannot both be set');
    if (metadata.generateName) continue;
    const what = `${kind} ${quoteGo(metadata.name)} in namespace ${quoteGo(metadata.namespace ?? '')}`;
    const live = await withContext(`could not get information about the resource ${what}`, () => getLive(session, resource));
    if (!live) continue;
    const problems = takesOwnership ? [] : ownershipProblems(live, owner);
    if (problems.length > 0)
      throw new HelmError(
        `${what} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`,
      );
    existing.push(resource);
  }
  return existing;
}
