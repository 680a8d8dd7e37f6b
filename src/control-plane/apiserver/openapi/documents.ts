/** Lazily builds the OpenAPI documents: one per group version for v3, and a single one for v2. */
import { toHex } from '#stdlib';
import type { Release } from '#releases';
import { apiVersionOf, type Kind } from '#api';
import type { Clock, Crypto } from '#host';
import type { ServedKinds } from '../apiextensions/served-kinds.ts';
import { generalPathItem, generalPaths } from './general-paths.ts';
import { PathWriter } from './paths.ts';
import { Components, type Descriptions } from './schemas.ts';
import { encodeVersion2 } from './version2-protobuf.ts';

/** A document ready to be sent. */
export interface EncodedDocument {
  readonly text: string;
  readonly hash: string;
  readonly madeMs: number;
}

export interface OpenApiDocuments {
  /** The paths below /openapi/v3, such as api/v1, apis/apps/v1 and version. */
  readonly documentPaths: readonly string[];
  /** The wall time at which the served kinds last changed. */
  readonly changedMs: number;
  /** Returns a document's hash without building the document. */
  hashOf(groupVersion: string): string;
  version3(groupVersion: string): Promise<EncodedDocument | undefined>;
  version2(): Promise<EncodedDocument>;
  /** Returns the v2 document as protobuf, the form that kubectl's validation reads. */
  version2Protobuf(): Promise<Uint8Array>;
}

function groupVersionPath(group: string, version: string): string {
  return group ? `apis/${group}/${version}` : `api/${version}`;
}

const groupVersionOf = ({ group, version }: Kind): string => groupVersionPath(group, version);

/** The parts of a kind that affect its document's hash. */
const identityOf = (kind: Kind): string =>
  kind.ownSchema ? `${apiVersionOf(kind)} ${kind.kind} ${JSON.stringify(kind.ownSchema.openApi)}` : kind.kind;

/** Creates the lazily built documents. `descriptions` isn't called until a document is first requested. */
export function createOpenApiDocuments(
  crypto: Crypto,
  clock: Clock,
  release: Release,
  served: ServedKinds,
  descriptions: () => Promise<Descriptions>,
  startedMs: number,
): OpenApiDocuments {
  const info = { title: 'Kubernetes', version: release.version };
  const kept = new Map<string, { readonly hash: string; readonly document: EncodedDocument }>();
  let loaded: Descriptions | undefined;
  let protobuf: { readonly hash: string; readonly bytes: Uint8Array } | undefined;
  const hashes = new Map<string, string>();
  let hashed: readonly Kind[] = [];
  let changedMs = startedMs;
  const dropStaleHashes = (): void => {
    if (hashed === served.all) return;
    if (hashed.length > 0) changedMs = clock.wallMs();
    hashes.clear();
    hashed = served.all;
  };
  const hashOf = (name: string): string => {
    dropStaleHashes();
    const known = hashes.get(name);
    if (known) return known;
    const kinds = served.all.filter((kind) => name === 'v2' || groupVersionOf(kind) === name);
    const digest = toHex(crypto.sha256(`${release.version} ${name} ${kinds.map(identityOf).join()}`)).toUpperCase();
    hashes.set(name, digest + digest);
    return digest + digest;
  };
  const encode = async (name: string, make: (descriptions: Descriptions) => object): Promise<EncodedDocument> => {
    loaded ??= await descriptions();
    const hash = hashOf(name);
    const known = kept.get(name);
    if (known?.hash === hash) return known.document;
    const document = { text: JSON.stringify(make(loaded)), hash, madeMs: clock.wallMs() };
    kept.set(name, { hash, document });
    return document;
  };
  const groupVersionsOf = (): string[] => [...new Set(served.all.map(groupVersionOf))].sort();
  const version2 = (): Promise<EncodedDocument> =>
    encode('v2', (texts) => {
      const components = new Components('#/definitions/', texts, release);
      const writer = new PathWriter(components, false);
      for (const kind of served.all) writer.add(kind);
      for (const general of generalPaths(served.all)) Object.assign(writer.paths, generalPathItem(general, false));
      return { swagger: '2.0', info, paths: writer.paths, definitions: components.schemas };
    });
  return {
    get documentPaths() {
      return [...groupVersionsOf(), ...generalPaths(served.all).map(({ path }) => path)].sort();
    },
    get changedMs() {
      dropStaleHashes();
      return changedMs;
    },
    hashOf,
    version2,
    async version3(groupVersion) {
      const general = generalPaths(served.all).find(({ path }) => path === groupVersion);
      if (general) return encode(groupVersion, () => ({ openapi: '3.0.0', info, paths: generalPathItem(general, true) }));
      if (!groupVersionsOf().includes(groupVersion)) return undefined;
      return encode(groupVersion, (texts) => {
        const components = new Components('#/components/schemas/', texts, release);
        const writer = new PathWriter(components, true);
        for (const kind of served.all) if (groupVersionOf(kind) === groupVersion) writer.add(kind);
        return { openapi: '3.0.0', info, paths: writer.paths, components: { schemas: components.schemas } };
      });
    },
    async version2Protobuf() {
      const { hash, text } = await version2();
      if (protobuf?.hash !== hash) protobuf = { hash, bytes: encodeVersion2(JSON.parse(text) as Parameters<typeof encodeVersion2>[0]) };
      return protobuf.bytes;
    },
  };
}
