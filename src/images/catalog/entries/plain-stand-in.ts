/**
 * The image that `tabernetes drill` runs in place of each of an application's own. It answers on the ports that it's told to, admits
 * everything as a webhook, and ignores its arguments.
 */
import { listenHttp, NetworkError, type HttpHandler, type ListenOptions, type Process, type Program } from '#host';
import { json, text, untilTerminated } from '../../base/http-server.ts';
import type { CatalogImage } from '../catalog-image.ts';

const admit: HttpHandler = async (request) => {
  if (request.method !== 'POST') return text('');
  const {
    apiVersion,
    kind,
    request: asked,
  } = JSON.parse(await request.text()) as { apiVersion: string; kind: string; request: { uid: string } };
  return json({ apiVersion, kind, response: { uid: asked.uid, allowed: true } });
};

/** Another container of the pod may have opened a port already. */
async function listenWhereFree(
  { network, telemetry }: Process,
  ports: string,
  options: ListenOptions,
  handler: HttpHandler,
): Promise<void> {
  for (const port of ports.split(',').filter(Boolean))
    try {
      await listenHttp(network, Number(port), options, handler, (error) => telemetry.log('error', String(error)));
    } catch (error) {
      if (!(error instanceof NetworkError) || error.code !== 'EADDRINUSE') throw error;
    }
}

/** Without `STAND_IN_PORTS`, it exits at once, as an init container or a Job should. */
const standIn: Program = async (process) => {
  const { STAND_IN_PORTS: ports, STAND_IN_WEBHOOK_PORTS: webhookPorts, STAND_IN_PEM: pem = '' } = process.env;
  if (ports === undefined) return 0;
  const terminated = untilTerminated(process);
  if (webhookPorts) {
    const identity = { key: process.crypto.keyFromPem(pem), chain: process.crypto.certificatesFromPem(pem) };
    await listenWhereFree(process, webhookPorts, { identity }, admit);
  }
  await listenWhereFree(process, ports, {}, () => Promise.resolve(text('')));
  await terminated;
  return 0;
};

/** Stands in for the `sleep` of an init container or a hook. */
const sleep: Program = ({ clock, argv }) => new Promise((resolve) => clock.after(1_000 * Number(argv[0]), () => resolve(0)));

export const plainStandIn: CatalogImage = {
  repository: 'tabernetes.example/stand-in',
  releases: [{ version: 'v1.0.0', tags: ['v1.0.0'] }],
  sizeBytes: 320_000,
  entrypoint: ['/stand-in'],
  uid: 65532,
  usage: { cpuMillis: 0, memoryBytes: 1_048_576 },
  programs: { '/stand-in': standIn, '/sleep': sleep },
};
