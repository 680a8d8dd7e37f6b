/** Looks up a resource by a name that it had earlier in the build. Overlays of one base share such names, so the matches are ranked. */
import { CommandError } from '../errors.ts';
import { isSpecFor, type TypeSpec } from './field-path.ts';
import { effectiveNamespace, identityOf, identityText, type Resource } from './resource.ts';

export interface Reference {
  readonly referrer: Resource;
  /** The resource must fit each of these. */
  readonly types: readonly TypeSpec[];
  readonly name: string;
  /** Whether it's a map that can state a namespace, as a binding's subject and a webhook's Service are. */
  readonly isMap: boolean;
  readonly namespace?: string | undefined;
  /** Where to look besides the referrer's own namespace. `default` doesn't include the resources that have no namespace. */
  readonly furtherNamespaces: ReadonlySet<string>;
}

/** How well a resource's prefixes, or its suffixes, fit the referrer's. */
const KINSHIP = { conflicting: 0, unknown: 1, shared: 2 } as const;

const currentNamespace = (resource: Resource): string => effectiveNamespace(identityOf(resource));
const firstNamespace = (resource: Resource): string => effectiveNamespace(resource.earlier[0] ?? identityOf(resource));

function isInReach(resource: Resource, { referrer, furtherNamespaces }: Reference): boolean {
  const namespaces = [resource, referrer].map(currentNamespace);
  const isEitherClusterScoped = namespaces.includes('');
  return isEitherClusterScoped || namespaces[0] === namespaces[1] || furtherNamespaces.has(identityOf(resource).namespace);
}

/** A patch can change a kind. Any of the former kinds then goes with any of the former names. */
const hadType = ({ object, earlier }: Resource, type: TypeSpec): boolean =>
  earlier.some(({ kind }) => isSpecFor(type, { apiVersion: object['apiVersion'], kind }));

/** Both lists end with what the outermost kustomization added. Bases further in may have added more to either. */
function kinshipOf(ours: readonly string[], theirs: readonly string[]): number {
  if ((ours.length === 0) !== (theirs.length === 0)) return KINSHIP.unknown;
  const outermostFirst = theirs.toReversed();
  const isShared = ours.toReversed().every((affix, depth) => affix === (outermostFirst[depth] ?? affix));
  return isShared ? KINSHIP.shared : KINSHIP.conflicting;
}

const kinshipBetween = (a: Resource, b: Resource): number => Math.min(kinshipOf(a.prefixes, b.prefixes), kinshipOf(a.suffixes, b.suffixes));

export class FormerNames {
  readonly #bearers = new Map<string, Set<Resource>>();

  constructor(private readonly resources: readonly Resource[]) {
    for (const resource of resources)
      for (const { name } of resource.earlier) this.#bearers.set(name, (this.#bearers.get(name) ?? new Set<Resource>()).add(resource));
  }

  /** A stated namespace means the one in the source files, if anything in reach was written with it. Otherwise it means the final one. */
  #matchesOf(reference: Reference): Resource[] {
    const { types, name, namespace } = reference;
    const bearers = [...(this.#bearers.get(name) ?? [])];
    const matches = bearers.filter((each) => types.every((type) => hadType(each, type)) && isInReach(each, reference));
    if (namespace === undefined || matches.length === 0) return matches;
    const isInSources = this.resources.some((other) => firstNamespace(other) === namespace && isInReach(other, reference));
    const namespaceOf = isInSources ? firstNamespace : currentNamespace;
    return matches.filter((each) => namespaceOf(each) === namespace);
  }

  /** Returns the best match. A tie means none, unless the rivals were renamed along with the referrer: then it throws CommandError. */
  find(reference: Reference): Resource | undefined {
    const matches = this.#matchesOf(reference);
    const kinships = matches.map((each) => kinshipBetween(reference.referrer, each));
    const closest = Math.max(...kinships);
    const [first, ...rivals] = matches.filter((_, at) => kinships[at] === closest);
    if (!first || rivals.length === 0) return first;
    if (closest !== KINSHIP.shared) return undefined;
    const fields = reference.isMap ? (['name', 'namespace'] as const) : (['name'] as const);
    const isInterchangeable = (rival: Resource): boolean => fields.every((field) => identityOf(rival)[field] === identityOf(first)[field]);
    if (rivals.every(isInterchangeable)) return first;
    const names = [first, ...rivals].map((each) => identityText(identityOf(each)));
    throw new CommandError(`found multiple possible referrals: ${names.join(', ')}`);
  }
}
