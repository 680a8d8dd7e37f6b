/** A CSI driver for the volume tests. */
import { PLUGINS_REGISTRY } from '#client';
import { RpcError, serveRpc } from '#host';
import type { Loose } from '../api-server.ts';
import type { NodeBench } from '../node-bench.ts';

export const DRIVER = 'csi.example.com';

/** Registers a driver that records its calls, and mounts a volume as a link to /share. It fails while `isBroken` is set. */
export async function startDriver({ process, files, write, settle }: NodeBench) {
  const driver = { calls: [] as Loose[], isBroken: false };
  const { mounts } = process.kernel!;
  const record = async (request: object): Promise<void> => {
    if (driver.isBroken) throw new RpcError('Internal', 'broken');
    driver.calls.push(request);
  };
  const NodePublishVolume = async (request: Loose): Promise<void> => {
    await record(request);
    const target: string = request.targetPath;
    files.makeDirectory(target.replace(/\/mount$/, ''), { recursive: true });
    files.symlink('/share', target);
    mounts.set(target, { device: 'share', files, readOnly: false, sizeBytes: undefined, unmount: () => void mounts.delete(target) });
  };
  write('/share/file', '');
  write(`${PLUGINS_REGISTRY}/${DRIVER}-reg.sock`, '9000');
  await settle(
    process.network.listen(9000, {}, (connection) => serveRpc(connection, { unary: { NodePublishVolume, NodeExpandVolume: record } })),
  );
  return driver;
}
