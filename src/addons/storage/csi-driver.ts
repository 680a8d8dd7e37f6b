/**
 * A CSI driver modeled on csi-driver-nfs, which stores volumes on a file server. `--role` selects the node plugin or one of the usual
 * sidecars. With `--disks`, each volume behaves as a block disk instead: see attacher.ts and disks.ts.
 * Start with provisioner.ts, which creates volumes. file-server.ts stores them.
 */
import {
  eventRecorder,
  informerFactory,
  klogTelemetry,
  PLUGINS_REGISTRY,
  startController,
  type NodeExpandRequest,
  type NodePublishRequest,
} from '#client';
import { mountNfs, RpcError, serveRpc, type Process, type Program } from '#host';
import { clientOf } from '../base/server.ts';
import { runDaemon } from '../base/daemon.ts';
import { attacher } from './attacher.ts';
import { provisioner } from './provisioner.ts';
import { resizer } from './resizer.ts';
import { driverOf, type Driver } from './shares.ts';
import { snapshotter } from './snapshotter.ts';

async function serveNode(process: Process, name: string, port: number): Promise<void> {
  const { files, network, kernel } = process;
  const telemetry = klogTelemetry(process);
  const unary = {
    async NodePublishVolume({ targetPath: target, readOnly, volumeContext, publishContext }: NodePublishRequest): Promise<void> {
      const { server } = volumeContext;
      const share = publishContext?.['devicePath'] ?? volumeContext['share'];
      if (!server || !share) throw new RpcError('InvalidArgument', `${server ? 'share' : 'server'} is a required parameter`);
      telemetry.log('info', `NodePublishVolume: source(${server}:${share}) targetPath(${target})`);
      await mountNfs(process, { server, share, target, readOnly }).catch((error: unknown) => {
        throw new RpcError('Internal', (error as Error).message);
      });
    },
    async NodeExpandVolume({ volumePath, requiredBytes }: NodeExpandRequest): Promise<void> {
      const mount = kernel?.mounts.get(volumePath);
      if (!mount) throw new RpcError('NotFound', `${volumePath} is not mounted`);
      telemetry.log('info', `NodeExpandVolume: volumePath(${volumePath}) requiredBytes(${requiredBytes})`);
      mount.sizeBytes = requiredBytes;
    },
  };
  if (!files.stat(PLUGINS_REGISTRY)) throw new Error(`${PLUGINS_REGISTRY} doesn't exist: mount it as a hostPath volume`);
  await network.listen(port, { address: '127.0.0.1' }, (connection) => serveRpc(connection, { unary }));
  const socket = `${PLUGINS_REGISTRY}/${name}-reg.sock`;
  files.write(socket, String(port));
  telemetry.log('info', `Registration Server started at: ${socket}`);
  await new Promise<void>((resolve) => process.onSignal('TERM', resolve));
  if (files.stat(socket)) files.remove(socket);
}

async function runSidecar(process: Process, driver: Driver, role: string | undefined): Promise<void> {
  const { name } = driver;
  const controller = [provisioner, attacher, resizer, snapshotter].find((each) => each.name === `external-${role}`);
  if (!controller) throw new Error('--role must be node, provisioner, attacher, resizer or snapshotter');
  const { clock, random, crypto, files } = process;
  const parts = { client: clientOf(process), clock, random, telemetry: klogTelemetry(process) };
  const informers = informerFactory(parts);
  const events = eventRecorder({
    ...parts,
    checkpoint: process.checkpoint.within(controller.name),
    component: controller === provisioner ? `${name}_${process.hostname}` : `${controller.name} ${name}`,
  });
  const { signal } = new AbortController();
  startController(controller, {
    ...parts,
    crypto,
    files,
    informers,
    events,
    signal,
    load: process.load,
    settings: driver,
  });
  informers.start(signal);
  await new Promise<void>((resolve) => process.onSignal('TERM', resolve));
}

export const csiDriver: Program = (process) =>
  runDaemon(process, { string: 'drivername role', int: 'port', bool: 'disks' }, (_process, flags) => {
    const [name, role] = [flags.get('drivername'), flags.get('role')];
    if (!name) throw new Error('--drivername is required');
    if (role === 'node') return serveNode(process, name, flags.number('port', 29_653));
    return runSidecar(process, driverOf(process, name, flags.on('disks', false)), role);
  });
