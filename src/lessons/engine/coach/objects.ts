/** Finds the objects that a learner has wrongly deleted or misnamed, by looking at API requests. */
import { isClusterWide, resourceOf } from '../command-lines/kinds.ts';
import { isTypo } from '../command-lines/spelling.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import type { RequestRecord } from '../requests.ts';
import type { Departure, Fix } from './advice.ts';
import { tokensOf } from './footprint.ts';

/** An object that the learner wrongly deleted or misnamed in `step`. */
export interface StrayObject {
  readonly step: number;
  readonly request: RequestRecord;
  /** For a misnamed object, the name that the lesson expects. It's undefined for a deleted object. */
  readonly wanted?: string;
}

/** The lesson's expectations at the time of a request. */
export interface Expected {
  readonly step: number;
  /** The commands of this step and the one before, which the learner may still be finishing. */
  readonly lines: readonly string[];
  /** The commands that determine what new objects must be named. Alternative solutions are left out, because they may pick any name. */
  readonly naming: readonly string[];
  /** `known` has the words in all of the lesson's commands and checks, and `needed` those in the remaining steps. */
  readonly known: ReadonlySet<string>;
  readonly needed: ReadonlySet<string>;
  /** `resource/name` of each object that has been created during the lesson. */
  readonly created: ReadonlySet<string>;
  /** Whether the request only deletes an object that the learner created in this step or by mistake. */
  readonly isCleanup: boolean;
}

export const objectKey = ({ resource, namespace, name }: Pick<RequestRecord, 'resource' | 'namespace' | 'name'>): string =>
  `${resource}/${isClusterWide(resource) ? '' : namespace}/${name}`;

const isKind = (word: string, resource: string): boolean => resourceOf(word) === resource;

/** Returns the names of the objects of type `resource` that a command line creates. */
function namesCreatedBy(line: string, resource: string): string[] {
  const all = (pattern: RegExp): string[][] => [...line.matchAll(pattern)].map((match) => match.slice(1));
  const pairs = [
    ...all(/\brun ([a-z0-9][\w.-]*)/g).map(([name]) => ['pod', name]),
    ...all(/\bexpose (?:.*--name[= ]|\w+[ /])([a-z0-9][\w.-]*)/g).map(([name]) => ['service', name]),
    ...all(/\bcreate (\w+) (?:(?:generic|tls|clusterip|nodeport|loadbalancer) )?([a-z0-9][\w.-]*)/g),
    ...all(/\bkind"?: *"?(\w+)[^]*?\bname"?: *"?([a-z0-9][\w.-]*)/g),
  ];
  // Skip names that end with a hyphen. They're only the start of a name that the shell completes, as in `web-$RANDOM`.
  return pairs.flatMap(([kind, name]) => (isKind(kind!, resource) && !name!.endsWith('-') ? name! : []));
}

function deletes(line: string, { resource, name }: RequestRecord): boolean {
  if (!/\b(?:delete|DELETE|drain|reset|uninstall|disable)\b|\breplace\b.*--force|--rm\b/.test(line)) return false;
  const words = tokensOf([line]);
  if (words.has('token') && name.startsWith('bootstrap-token-')) return true;
  const namesKind = [...words].some((word) => isKind(word, resource));
  if (/ -[fk] |\b(?:reset|uninstall|disable)\b/.test(line) || (resource === 'pods' && words.has('drain'))) return true;
  return (words.has(name) && (namesKind || resource === 'pods')) || (namesKind && / -l ?|--all|--(?:field-)?selector|\$/.test(line));
}

function strayOf(request: RequestRecord, { step, lines, naming, known, needed, created }: Expected): StrayObject | undefined {
  const { verb, resource, name, namespace } = request;
  if (verb === 'delete') {
    // A deletion matters only for a node, a kube-system object or an object that a later step names. kube-system pods get recreated.
    const isNeeded = needed.has(name) || resource === 'nodes' || (namespace === 'kube-system' && resource !== 'pods');
    return isNeeded && !lines.some((line) => deletes(line, request)) ? { step, request } : undefined;
  }
  const isForeign = !['', 'default'].includes(namespace) && !known.has(namespace);
  if (isForeign && naming.some((line) => namesCreatedBy(line, resource).includes(name))) return { step, request, wanted: name };
  // Accept any name that the lesson uses, including a generated one such as `write-$RANDOM`.
  if (known.has(name) || [...known].some((word) => word.endsWith('-') && name.startsWith(word))) return undefined;
  // Report only a near miss of a required name. An object with a very different name may be the learner's own experiment.
  const wanted = naming
    .flatMap((line) => namesCreatedBy(line, resource))
    .find((each) => needed.has(each) && !created.has(`${resource}/${each}`) && isTypo(name, each));
  return wanted === undefined ? undefined : { step, request, wanted };
}

/** Updates the list of wrongly deleted or misnamed objects after a successful create or delete request. */
export function straysAfter(strays: readonly StrayObject[], request: RequestRecord, expected: Expected): readonly StrayObject[] {
  const isRepaired = ({ request: old, wanted }: StrayObject): boolean =>
    old.resource === request.resource &&
    // Don't compare namespaces for a Namespace object: its create request has none, while its delete request has its own name.
    (old.namespace === request.namespace || old.resource === 'namespaces' || (wanted === old.name && request.verb === 'create')) &&
    request.name === (request.verb === 'create' ? (wanted ?? old.name) : wanted && old.name);
  const left = strays.filter((stray) => !isRepaired(stray));
  const isCleanup = expected.isCleanup || (request.verb === 'delete' && left.length < strays.length);
  const stray = isCleanup || COMPONENT_USERS.test(request.user) ? undefined : strayOf(request, expected);
  return stray ? [...left, stray] : left;
}

/** Returns a fix that deletes the object that a request created. */
export function deletionOf({ path, resource, name }: RequestRecord): Fix {
  const target = path.endsWith(`/${resource}`) ? `${path}/${encodeURIComponent(name)}` : path;
  // Without these options, a pod would keep its name for 30 seconds, and a Job would leave its pods behind.
  const body = { gracePeriodSeconds: 0, propagationPolicy: 'Background' };
  return { do: 'delete', play: { do: 'request', method: 'DELETE', path: [target], body, contentType: 'application/json' } };
}

export function objectDeparture({ step, request, wanted }: StrayObject, openStep: number): Departure {
  const { resource, name } = request;
  if (wanted === undefined) return { kind: 'deleted', resource, name, fix: { do: 'reset', step } };
  return {
    kind: 'misnamed',
    resource,
    name,
    wanted,
    ...(name === wanted && { namespace: request.namespace }),
    fix: step === openStep ? deletionOf(request) : { do: 'reset', step },
  };
}
