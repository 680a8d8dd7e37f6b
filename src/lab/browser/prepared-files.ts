/** Finds the files of a prepared cluster. It needs none of the lab's code, so a picture can be shown without that. */
import { completeSpec, shapeKey, type ClusterSpec } from '#spec';
import { download } from '#loader';

/**
 * The URLs of each prepared (already booted) cluster, by the `shapeKey` of its spec. Each of its `files` is a delta against the previous
 * file, so all of them have to be decoded in order to get the snapshot.
 */
export type PreparedAddresses = Readonly<Record<string, { readonly files: readonly string[]; readonly picture: string }>>;

export async function gunzipped(address: string): Promise<Uint8Array> {
  const { body } = await download(address);
  return new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}

/** Returns the URLs of the prepared cluster for a spec. A spec with a seed has none, because such a cluster always boots from scratch. */
export const addressesOf = (addresses: PreparedAddresses, spec: Partial<ClusterSpec>): PreparedAddresses[string] | undefined =>
  spec.seed === undefined ? addresses[shapeKey(completeSpec(spec))] : undefined;

export async function downloadPicture(addresses: PreparedAddresses, spec: Partial<ClusterSpec>): Promise<string | undefined> {
  const address = addressesOf(addresses, spec)?.picture;
  return address && new TextDecoder().decode(await gunzipped(address));
}
