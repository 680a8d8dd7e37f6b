/**
 * The kinds that this server serves: built-in kinds, reviews, and the established CRDs in its own watch cache. When a CRD's spec changes,
 * its kinds are rebuilt, which ends their caches and watches (apiextensions-apiserver's crdHandler).
 */
import { apiVersionOf, hasSchema, kindByGroupKind, kindsOfDefinition, type CustomResourceDefinition, type Kind } from '#api';
import { findCondition, isConditionTrue, maybeParseTime, methodNotSupported } from '#apimachinery';
import type { Clock, Crypto } from '#host';
import { encodeBase64 } from '#stdlib';
import type { Release } from '#releases';
import { builtInKinds } from '../reviews/kinds.ts';
import type { WatchCaches } from '../watch-cache/caches.ts';

/** Creating objects of a new CRD is delayed this long, so that the other servers learn about the CRD first. */
const SETTLING_MS = 2_000;
/** The length of discovery's storageVersionHash. */
const HASH_BYTES = 8;

export interface ServedKinds {
  /** Every served kind, with the built-in ones first. The array is replaced on every change. */
  readonly all: readonly Kind[];
  /** The kind served at /apis/GROUP/VERSION/PLURAL. */
  at(group: string, version: string, plural: string): Kind | undefined;
  /** Resolves when an object of the kind may be created. Rejects if the kind's CRD is being deleted. */
  readyForCreation(kind: Kind): Promise<void>;
  /** Returns a CRD's kinds, even if they aren't served yet. */
  ofDefinition(crd: CustomResourceDefinition): readonly Kind[];
  onChange(listener: (kinds: readonly Kind[]) => void): void;
  /** Starts watching CRDs, and resolves once the existing ones are served. */
  start(): Promise<void>;
}

interface Definition {
  /** A fingerprint of the CRD that the kinds were built from. */
  readonly source: string;
  readonly kinds: readonly Kind[];
}

const definitionKind = kindByGroupKind('apiextensions.k8s.io', 'CustomResourceDefinition')!;

const isServed = (crd: CustomResourceDefinition): boolean => isConditionTrue(crd.status?.conditions as never, 'Established');

class Registry implements ServedKinds {
  all: readonly Kind[];
  private byPath = new Map<string, Kind>();
  private definitions = new Map<string, Definition>();
  private readonly listeners: ((kinds: readonly Kind[]) => void)[] = [];
  private owners = new Map<Kind, CustomResourceDefinition>();

  constructor(
    private readonly caches: WatchCaches,
    private readonly clock: Clock,
    private readonly crypto: Crypto,
    private readonly builtIn: readonly Kind[],
  ) {
    this.all = builtIn;
    this.index();
  }

  private index(): void {
    this.byPath = new Map(this.all.map((kind) => [`${apiVersionOf(kind)}/${kind.plural}`, kind]));
  }

  at(group: string, version: string, plural: string): Kind | undefined {
    return this.byPath.get(`${group ? `${group}/${version}` : version}/${plural}`);
  }

  async readyForCreation(kind: Kind): Promise<void> {
    const crd = this.owners.get(kind);
    if (!crd) return;
    if (isConditionTrue(crd.status?.conditions as never, 'Terminating')) {
      const error = methodNotSupported({ group: kind.group, resource: kind.plural }, 'create');
      error.status.message = 'create not allowed while custom resource definition is terminating';
      throw error;
    }
    const since = maybeParseTime(findCondition(crd.status?.conditions, 'Established')?.lastTransitionTime) ?? 0;
    if (this.clock.wallMs() - since < SETTLING_MS) await this.clock.sleep(SETTLING_MS);
  }

  ofDefinition(crd: CustomResourceDefinition): readonly Kind[] {
    const { uid = '', name } = crd.metadata;
    const source = JSON.stringify([uid, crd.spec, crd.status?.acceptedNames]);
    const known = this.definitions.get(name);
    if (known?.source === source) return known.kinds;
    const storage = crd.spec.versions.find((version) => version.storage)?.name ?? '';
    const digest = this.crypto.sha256(`${crd.spec.group}/${storage}/${crd.spec.names.kind}`).subarray(0, HASH_BYTES);
    const kinds = kindsOfDefinition(crd, encodeBase64(digest));
    this.definitions.set(name, { source, kinds });
    return kinds;
  }

  private follow(): void {
    const cache = this.caches.of(definitionKind);
    const definitions = cache.list().map(({ object }) => object as unknown as CustomResourceDefinition);
    const owners = new Map<Kind, CustomResourceDefinition>();
    for (const crd of definitions.filter(isServed)) for (const kind of this.ofDefinition(crd)) owners.set(kind, crd);
    const gone = [...this.owners.keys()].filter((kind) => !owners.has(kind));
    const isChanged = gone.length > 0 || owners.size !== this.owners.size;
    this.owners = owners;
    const names = new Set(definitions.map(({ metadata }) => metadata.name));
    for (const name of this.definitions.keys()) if (!names.has(name)) this.definitions.delete(name);
    if (!isChanged) return;
    this.all = [...this.builtIn, ...owners.keys()];
    this.index();
    for (const kind of gone) this.caches.drop(kind);
    for (const listener of this.listeners) listener(this.all);
  }

  onChange(listener: (kinds: readonly Kind[]) => void): void {
    this.listeners.push(listener);
  }

  async start(): Promise<void> {
    const cache = this.caches.of(definitionKind);
    const follow = (): void => this.follow();
    cache.addWatcher({ scope: {}, onChange: follow, onEnd: follow });
    await cache.start();
    follow();
  }
}

/** Creates the registry of served kinds. It has only the built-in kinds until `start` is called. */
export function createServedKinds(caches: WatchCaches, clock: Clock, crypto: Crypto, release: Release): ServedKinds {
  const builtIn = builtInKinds.filter(({ schema }) => hasSchema(schema, release));
  return new Registry(caches, clock, crypto, builtIn);
}
