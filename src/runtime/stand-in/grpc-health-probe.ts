/** grpc_health_probe, with its words and exit codes: what images brought along before the kubelet spoke gRPC. */
import { createRpcClient, DnsError, lookUp, RpcError, type Program } from '#host';
import { goFlag } from '../go-program.ts';

const TIMEOUT_MS = 1_000;

/** Asks the health service at `-addr`. */
export const grpcHealthProbe: Program = async (process) => {
  const end = (code: number, line: string): Promise<number> => process.stderr.write(`${line}\n`).then(() => code);
  const target = goFlag(process.argv, 'addr');
  if (!target) return end(1, 'error: -addr not specified');
  const [host, port] = target.split(':');
  try {
    const [address] = await lookUp(process, !host || host === '0.0.0.0' ? 'localhost' : host);
    const client = createRpcClient(process.network, process.clock, address!, Number(port));
    const request = { service: goFlag(process.argv, 'service') ?? '' };
    const { status } = await client.call<{ status: string }>('grpc.health.v1.Health/Check', request, { timeoutMs: TIMEOUT_MS });
    return await (status === 'SERVING' ? end(0, 'status: SERVING') : end(4, `service unhealthy (responded with "${status}")`));
  } catch (error) {
    if (!(error instanceof RpcError || error instanceof DnsError)) throw error;
    return end(2, `timeout: failed to connect service "${target}" within 1s`);
  }
};
