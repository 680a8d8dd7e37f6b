/** One simulated machine, on which a test runs etcd, etcdutl or servers of its own. */
import { etcd, etcdutl } from '#etcd';
import { createEtcdClient, type EtcdClientOptions } from '#etcd/client';
import { printerOf } from '#etcdctl';
import { serveRpc, type Connection, type Program, type RpcService } from '#host';
import type { Minor } from '#releases';
import { createEtcdCluster } from './etcd-cluster.ts';

export async function startHost(version?: Minor) {
  const { simulation, workstation: process, settle } = await createEtcdCluster(0, 'host', [], version);
  const machine = simulation.machine('workstation')!;
  function spawn(program: Program, line: string, env: Record<string, string> = {}) {
    let text = '';
    const writer = { write: async (chunk: unknown) => void (text += String(chunk)), close: () => undefined };
    const argv = line.split(' ').filter((word) => word !== '');
    const child = machine.spawn(program, { name: 'etcd', component: 'etcd', cwd: '/', argv, env, stdout: writer, stderr: writer });
    return {
      child,
      text: () => text,
      /** The JSON log lines whose message begins with `start`. */
      logged: (start: string) =>
        (text.match(/^\{.*$/gm) ?? []).map((json) => JSON.parse(json) as { msg: string }).filter(({ msg }) => msg.startsWith(start)),
      exitCode: async () => (await settle(child.exit, 5_000)).code,
    };
  }
  const client = (options: Partial<EtcdClientOptions> = {}) =>
    createEtcdClient({ ...process, endpoints: ['http://localhost:2379'], ...options });
  return {
    simulation,
    machine,
    process,
    files: machine.files,
    spawn,
    client,
    settle: <Value>(promise: Promise<Value>) => settle(promise, 15_000),
    /** Starts etcd, and gives it time to become ready. */
    async etcd(line = '', env?: Record<string, string>) {
      const started = spawn(etcd, line, env);
      await simulation.run(200);
      return started;
    },
    /** Runs etcdutl, and returns its exit code and output. */
    async etcdutl(line: string): Promise<string> {
      const { exitCode, text } = spawn(etcdutl(printerOf), line);
      return `${await exitCode()} ${text()}`;
    },
    /** Serves a test's own RPC service on a port of this machine. */
    async serve(port: number, service: RpcService) {
      const connections = new Set<Connection>();
      const accept = (connection: Connection): void => {
        connections.add(connection);
        connection.onEnd(() => void connections.delete(connection));
        serveRpc(connection, service);
      };
      return { connections, listener: await settle(process.network.listen(port, {}, accept)) };
    },
  };
}
