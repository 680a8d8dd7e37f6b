/**
 * Fetches and caches the cluster's kinds and their OpenAPI v3 schemas for one editor, on demand. Lookups never wait: they start the request
 * and return what is known, so a slow or stopped API server doesn't delay the syntax check.
 */
import type { Lab } from '#lab';
import { Refusal, refusalOf } from '../../../../state/lab/refusal.ts';
import { Schema, type Components } from './schema.ts';

const DISCOVERY = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const TIMEOUT_MS = 15_000;

interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources?: readonly { readonly responseKind?: { readonly kind: string } }[];
    }[];
  }[];
}

export interface KindName {
  readonly apiVersion: string;
  readonly kind: string;
}

/** `unknown` means that the cluster doesn't serve the kind. `reason` is the server's message, if it responded. */
export type SchemaLookup =
  | { readonly state: 'found'; readonly schema: Schema }
  | { readonly state: 'loading' | 'unknown' }
  | { readonly state: 'unavailable'; readonly reason?: string };

/** The cluster's kinds and schemas, for validation and completion. */
export interface Schemas {
  /** The kinds that the cluster serves. A kind's preferred version comes first. */
  readonly kinds: readonly KindName[];
  find(name: KindName): SchemaLookup;
}

export class SchemaCatalog implements Schemas {
  kinds: readonly KindName[] = [];
  readonly #fetch: Lab['fetch'];
  readonly #onChange: () => void;
  /** Each OpenAPI document's URL, keyed by a path such as `apis/apps/v1`. The URL contains a hash, so it changes when a CRD does. */
  #urls: Readonly<Record<string, { readonly serverRelativeURL: string }>> | undefined;
  readonly #documents = new Map<string, { readonly url: string; readonly components: Components }>();
  readonly #pending = new Map<string, Promise<void>>();
  readonly #failures = new Map<string, unknown>();

  constructor(fetch: Lab['fetch'], onChange: () => void) {
    this.#fetch = fetch;
    this.#onChange = onChange;
  }

  /** Asks the API server what it serves now, and allows failed requests to be tried again. */
  refresh(): void {
    this.#load('', async () => {
      const { paths } = await this.#read<{ paths: Record<string, { serverRelativeURL: string }> }>('/openapi/v3');
      if (this.#failures.size === 0 && JSON.stringify(paths) === JSON.stringify(this.#urls)) return false;
      const lists = await Promise.all(['/api', '/apis'].map((path) => this.#read<Discovery>(path, DISCOVERY)));
      this.kinds = lists.flatMap(kindsIn);
      this.#urls = paths;
      this.#failures.clear();
      return true;
    });
  }

  /** Resolves when the requests that are under way have ended. */
  async settled(): Promise<void> {
    await Promise.all(this.#pending.values());
  }

  find({ apiVersion, kind }: KindName): SchemaLookup {
    if (!this.#urls) {
      if (!this.#failures.has('')) this.refresh();
      return this.#missing('');
    }
    const path = `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
    const url = this.#urls[path]?.serverRelativeURL;
    if (url === undefined) return { state: 'unknown' };
    const document = this.#documents.get(path);
    if (document?.url !== url) {
      if (!this.#failures.has(path)) this.#loadDocument(path, url);
      return this.#missing(path);
    }
    const isWanted = (each: { group: string; version: string; kind: string }): boolean =>
      each.kind === kind && apiVersionOf(each.group, each.version) === apiVersion;
    const found = Object.entries(document.components).find(([, raw]) => raw['x-kubernetes-group-version-kind']?.some(isWanted));
    return found ? { state: 'found', schema: new Schema({ $ref: found[0] }, document.components) } : { state: 'unknown' };
  }

  #missing(key: string): SchemaLookup {
    if (!this.#failures.has(key)) return { state: 'loading' };
    const failure = this.#failures.get(key);
    return { state: 'unavailable', reason: failure instanceof Refusal && failure.code < 500 ? failure.message : undefined };
  }

  #loadDocument(path: string, url: string): void {
    this.#load(path, async () => {
      const { components } = await this.#read<{ components?: { schemas?: Components } }>(url);
      this.#documents.set(path, { url, components: components?.schemas ?? {} });
      return true;
    });
  }

  /** Runs the work unless it's already running. The work returns whether it changed anything. */
  #load(key: string, work: () => Promise<boolean>): void {
    if (this.#pending.has(key)) return;
    const recordFailure = (error: unknown): boolean => Boolean(this.#failures.set(key, error));
    const finish = (hasChanged: boolean): void => {
      this.#pending.delete(key);
      if (!hasChanged) return;
      this.#onChange();
    };
    this.#pending.set(key, work().catch(recordFailure).then(finish));
  }

  async #read<Body>(path: string, accept = 'application/json'): Promise<Body> {
    const response = await this.#fetch(path, { headers: { accept }, signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (!response.ok) throw await refusalOf(response);
    return (await response.json()) as Body;
  }
}

const apiVersionOf = (group: string | undefined, version: string): string => (group ? `${group}/${version}` : version);

function kindsIn({ items }: Discovery): KindName[] {
  return items.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.flatMap(({ responseKind }) =>
        responseKind ? { apiVersion: apiVersionOf(metadata.name, version), kind: responseKind.kind } : [],
      ),
    ),
  );
}
