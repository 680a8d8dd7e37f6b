/** Loads the valid objects from which cases are generated, and creates the objects that those depend on. */
import { parse } from 'yaml';
import { releaseNamed, type Change, type Minor } from '#releases';
import basesText from './bases.yaml?raw';
import { collectionPath, discover, resourceOf, type Resource } from './discovery.ts';
import type { JsonMap } from './json.ts';
import { isSuccess, type Manifest, type Server } from './server.ts';
import setupText from './setup.yaml?raw';

const NAMESPACE = 'compared';
/** Admission plugins read from caches, which need a moment to see a new object. */
const CACHE_DELAY_MS = 100;
/** For five seconds after a CustomResourceDefinition is established, the real server delays each create. */
const NEW_DEFINITION_DELAY_MS = 6000;

interface BaseEntry {
  /** Only releases with this change get the base's cases. */
  readonly since?: Change;
  readonly object: Manifest;
  /** The share of the cases, relative to the other bases. The default is 1. */
  readonly weight?: number;
  /** A valid status, for the status subresource and for tables. */
  readonly status?: JsonMap;
  /** The server responds to this kind without storing it. */
  readonly isTransient?: boolean;
  /** A stored copy would affect other requests, so no mutated copy is stored. */
  readonly affectsOthers?: boolean;
  /** The object is posted to this subresource of an object in setup.yaml. */
  readonly subresource?: string;
}

export interface Base extends BaseEntry {
  readonly name: string;
  readonly collection: string;
  readonly path: string;
  readonly subresources: readonly string[];
}

const readEntries = (): Record<string, BaseEntry> => (parse(basesText, { merge: true }) as { bases: Record<string, BaseEntry> }).bases;

export const baseNames = (version: Minor): string[] =>
  Object.entries(readEntries()).flatMap(([name, { since }]) => (!since || releaseNamed(version).has(since) ? [name] : []));

function locate(name: string, entry: BaseEntry, resources: readonly Resource[]): Base {
  const resource = entry.subresource ? undefined : resourceOf(resources, entry.object);
  const metadata = {
    ...(entry.object.kind.endsWith('Review') ? {} : { name }),
    ...(resource?.namespaced ? { namespace: NAMESPACE } : {}),
    ...entry.object.metadata,
  };
  const object = { ...entry.object, metadata };
  const collection = resource
    ? collectionPath(resources, object, metadata.namespace)
    : `/api/v1/namespaces/${NAMESPACE}/${entry.subresource}`;
  const subresources = resources
    .filter((each) => each.apiVersion === object.apiVersion && each.name.startsWith(`${resource?.name}/`))
    .map((each) => each.name.split('/')[1]!);
  return { ...entry, name, object, collection, path: `${collection}/${metadata.name}`, subresources };
}

/** Creates the objects of setup.yaml, and returns the bases with their paths. */
export async function setUp(server: Server): Promise<Base[]> {
  const builtIn = await discover(server);
  for (const body of parse(setupText) as Manifest[]) {
    const response = await server.send({ method: 'POST', path: collectionPath(builtIn, body, body.metadata?.namespace), body });
    if (!isSuccess(response) && response.body.reason !== 'AlreadyExists') throw new Error(`The setup failed: ${response.body.message}`);
    await server.wait(CACHE_DELAY_MS);
  }
  await server.wait(NEW_DEFINITION_DELAY_MS);
  const resources = await discover(server);
  const isServed = ({ since, object }: BaseEntry): boolean => !since || resources.some(({ kind }) => kind === object.kind);
  return Object.entries(readEntries())
    .filter(([, entry]) => isServed(entry))
    .map(([name, entry]) => locate(name, entry, resources));
}
