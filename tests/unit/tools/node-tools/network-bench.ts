/** Three bare machines with ip, ping and iptables. */
import { readerOf, type Connection, type NetworkError, type Process, type Program } from '#host';
import { ip } from '../../../../src/os/shell/programs/net/ip.ts';
import { ping } from '../../../../src/os/shell/programs/net/ping.ts';
import { iptables, iptablesRestore, iptablesSave } from '../../../../src/tools/node-tools/iptables.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

export const [A, B, C, VIP] = ['10.0.0.11', '10.0.0.12', '10.0.0.13', '10.0.0.200'];
const PROGRAMS: Record<string, Program> = { ip, ping, iptables, 'iptables-save': iptablesSave, 'iptables-restore': iptablesRestore };

/** Each machine and pod replies with its own address on the ports 80 and 81. */
export async function machines() {
  const simulation = createTestSimulation('firewall');
  const on: Record<string, Process> = {};
  const serve = async (machine: string, address: string, namespace: string): Promise<void> => {
    on[address] = await new Promise<Process>((resolve) =>
      simulation
        .machine(machine)!
        .spawn((process) => (resolve(process), new Promise(() => undefined)), { name: 'server', namespace, privileged: true }),
    );
    for (const port of [80, 81]) await on[address].network.listen(port, {}, (end) => end.consume(() => end.post(address)));
  };
  const powerOn = async (address: string): Promise<void> => {
    await simulation.powerOn({ name: address, address, zone: 'a' });
    await serve(address, address, 'host');
  };
  const addPod = (machine: string, address: string): Promise<void> => {
    on[machine]!.kernel!.namespaces.create(address, address);
    return serve(machine, address, address);
  };
  const run = async (machine: string, line: string, input = ''): Promise<string> => {
    const [name = '', ...argv] = line.split(' ');
    let output = '';
    const stdout = { write: (text: unknown) => Promise.resolve(void (output += String(text))), close: () => undefined };
    await simulation.settle(PROGRAMS[name]!({ ...on[machine]!, name, argv, stdin: readerOf(input), stdout, stderr: stdout }), 20_000, line);
    await simulation.run(10);
    return output;
  };
  /** The result sends a message, and returns the replies and errors since its last call. */
  const connect = async (from: string, to: string, port = 80): Promise<() => Promise<string>> => {
    const events: unknown[] = [];
    let end: Connection | undefined;
    on[from]!.network.dial(to, port).then(
      (opened) => {
        end = opened;
        end.consume((message) => events.push(message));
        end.onEnd((reason) => events.push(reason?.code));
      },
      (error: NetworkError) => events.push(error.code),
    );
    await simulation.run(10);
    return async () => {
      end?.post('hello');
      await simulation.run(10);
      return events.splice(0).join();
    };
  };
  const reach = async (from: string, to: string, port = 80): Promise<string> => (await connect(from, to, port))();
  for (const address of [A, B, C]) await powerOn(address);
  return { simulation, on, powerOn, addPod, run, connect, reach };
}
