/** What ip and iptables do to the traffic between bare machines. */
import { describe, expect, it } from 'vitest';
import { KERNEL_PARAMETERS, readerOf, VRRP_PORT, type Connection, type NetworkError, type Process, type Program } from '#host';
import { createSimulation } from '#host/simulated';
import { ip } from '../../../../src/os/shell/programs/net/ip.ts';
import { ping } from '../../../../src/os/shell/programs/net/ping.ts';
import { iptables, iptablesRestore, iptablesSave } from '../../../../src/tools/node-tools/iptables.ts';

const [A, B, C, VIP] = ['10.0.0.11', '10.0.0.12', '10.0.0.13', '10.0.0.200'];
const PROGRAMS: Record<string, Program> = { ip, ping, iptables, 'iptables-save': iptablesSave, 'iptables-restore': iptablesRestore };

/** Each machine and pod replies with its own address on the ports 80 and 81. */
async function machines() {
  const simulation = createSimulation({ seed: 'firewall', turn: (run) => void setImmediate(run) });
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

describe('iptables', () => {
  it.each([
    [B, '-A INPUT -p tcp --dport 80 -j DROP', '', B],
    [B, '-A INPUT -p tcp ! --dport 80 -j REJECT', B, 'ECONNREFUSED'],
    [B, '-A INPUT -p udp --dport 80 -j DROP', B, B],
    [B, `-A INPUT -s ${C} -j DROP`, B, B],
    [B, '-A INPUT -i lo -j DROP', B, B],
    [B, '-A INPUT -i eth+ -p tcp -m multiport --dports 22,81:90 -j REJECT --reject-with icmp-host-prohibited', B, 'EHOSTUNREACH'],
    [B, '-A OUTPUT -p tcp --sport 80 -j DROP', '', B],
    [A, `-A OUTPUT -d ${B} -p tcp --dport http -j REJECT`, 'ECONNREFUSED', B],
    [A, '-P INPUT DROP', '', ''],
    [A, '-A INPUT -m state --state NEW -j DROP', B, B],
  ])('on %s, %s decides about new connections', async (machine, rule, ...expected) => {
    const { run, reach } = await machines();
    expect(await run(machine, `iptables ${rule}`)).toBe('');
    expect([await reach(A, B, 80), await reach(A, B, 81)]).toEqual(expected);
  });

  it('refuses address lists whose combinations exceed the limit, even in a check', async () => {
    const { run } = await machines();
    const list = (length: number): string => Array.from({ length }, (_, at) => `10.1.0.${at}`).join();
    for (const verb of ['-A', '-C'])
      expect(await run(A, `iptables ${verb} INPUT -s ${list(40)} -d ${list(26)} -j DROP`)).toContain('at most 1000 rules');
    await run(A, `iptables -A INPUT -s ${list(2)} -d ${list(3)} -j DROP`);
    expect((await run(A, 'iptables -S')).match(/^-A/gm)).toHaveLength(6);
  });

  it('stalls an open connection, counts its packets, and loses nothing when the rule goes', async () => {
    const { run, connect } = await machines();
    const open = await connect(A, B);
    await run(B, 'iptables -A INPUT -p tcp --dport 80 -j DROP');
    expect(await open()).toBe('');
    expect(await run(B, 'iptables -vS INPUT 1')).toBe('-A INPUT -p tcp -m tcp --dport 80 -c 1 57 -j DROP\n');
    const waiting = await connect(A, B);
    await run(B, 'iptables -I INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT');
    expect([await open(), await waiting()]).toEqual([`${B},${B}`, '']);
    await run(B, 'iptables -D INPUT -p tcp --dport 80 -j DROP');
    expect(await waiting()).toBe(B);
    await run(B, 'iptables -R INPUT 1 -p tcp -j REJECT --reject-with tcp-reset');
    expect(await open()).toBe('ECONNRESET');
  });

  it('filters at a load balancer, whose backends see it as the source', async () => {
    const { on, run, connect } = await machines();
    await on[B]!.network.listen(90, { handOver: () => ({ address: C, port: 80 }) }, () => undefined);
    await run(C, `iptables -A INPUT ! -s ${B} -j DROP`);
    const open = await connect(A, B, 90);
    expect(await open()).toBe(C);
    await run(B, 'iptables -A INPUT -p tcp --dport 90 -j DROP');
    expect(await open()).toBe('');
    await run(B, 'iptables -F');
    expect(await open()).toBe(`${C},${C}`);
  });

  it('filters ping and VRRP by their protocols', async () => {
    const { on, run } = await machines();
    const heard: string[] = [];
    for (const name of [B, C]) void (await on[name]!.network.datagram(VRRP_PORT)).receive().then(() => heard.push(name));
    await run(B, 'iptables -A INPUT -p 112 -j DROP');
    await run(C, 'iptables -A INPUT -p icmp -j DROP');
    (await on[A]!.network.datagram(VRRP_PORT)).send('224.0.0.18', VRRP_PORT, 'advertisement');
    expect(await run(A, `ping -c1 ${B}`)).toContain('1 received');
    expect(await run(A, `ping -c1 ${C}`)).toContain('0 received');
    expect(heard).toEqual([C]);
  });

  it('restores what it saved, and nothing of a text with an error', async () => {
    const { run, reach } = await machines();
    for (const rule of ['-N own', '-A INPUT -j own', `-A own -s ${C} -j RETURN`, '-A own -p tcp --syn -m comment --comment a"b -j REJECT'])
      await run(B, `iptables ${rule}`);
    expect(await run(B, 'iptables -A own -j own')).toContain('Too many links');
    const [saved, listed] = [await run(B, 'iptables-save'), await run(B, 'iptables -S')];
    expect(await run(B, 'iptables-restore', '*filter\n-A none -j DROP\nCOMMIT')).toContain('line 2 failed');
    expect([await reach(A, B), await reach(C, B)]).toEqual(['ECONNREFUSED', B]);
    expect(await run(A, 'iptables-restore', saved)).toBe('');
    expect(await run(A, 'iptables -S')).toBe(listed);
  });
});

describe('ip', () => {
  const [add, remove] = [`ip addr add ${VIP}/24 dev eth0`, `ip addr del ${VIP}/24 dev eth0`];

  it('moves an address, which resets old connections and completes waiting ones', async () => {
    const { run, connect, reach, addPod, simulation, powerOn } = await machines();
    await addPod(A, '10.200.0.2');
    await run(B, add);
    const old = await connect('10.200.0.2', VIP);
    expect(await old()).toBe(B);
    simulation.powerOff(B);
    const waiting = await connect(A, VIP);
    expect([await old(), await waiting()]).toEqual(['', '']);
    await run(C, add);
    expect([await old(), await waiting()]).toEqual(['ECONNRESET', C]);
    await powerOn(B);
    expect(await reach(B, VIP)).toBe(C);
  });

  it('finds the remaining holder after a partition', async () => {
    const { run, reach, simulation } = await machines();
    await run(B, add);
    simulation.machine(A)!.card.setFault(C, { down: true });
    await run(C, add);
    expect(await reach(A, VIP)).toBe(B);
    simulation.machine(A)!.card.setFault(C, {});
    await run(C, remove);
    expect([await reach(A, VIP), await reach(C, VIP)]).toEqual([B, B]);
  });

  it('binds to a missing address only with ip_nonlocal_bind', async () => {
    const { on, run, reach } = await machines();
    const { network, files } = on[B]!;
    const listen = () => network.listen(90, { address: VIP, handOver: () => ({ address: '127.0.0.1', port: 80 }) }, () => undefined);
    await expect(listen()).rejects.toThrow('cannot assign requested address');
    files.makeDirectory('/proc/sys/net/ipv4', { recursive: true });
    files.write(KERNEL_PARAMETERS.nonlocalBind, '1\n');
    await listen();
    await run(B, add);
    expect([await reach(A, VIP, 90), await reach(A, B, 90)]).toEqual([B, 'ECONNREFUSED']);
  });

  it('connects pods once there are routes both ways, and prefers the longest prefix', async () => {
    const { on, run, reach, connect, addPod } = await machines();
    const [near, far] = ['10.200.0.2', '10.200.1.2'];
    await addPod(A, near);
    await addPod(B, far);
    await run(A, `ip route add 10.200.1.0/24 via ${B}`);
    on[A]!.kernel!.setRoutes([]);
    const open = await connect(near, far);
    expect([await reach(A, far), await open()]).toEqual([far, '']);
    await run(B, `ip route add 10.200.0.0/24 via ${A}`);
    await run(C, `ip route add 10.200.0.0/16 via ${A}`);
    expect([await open(), await reach(C, far)]).toEqual([far, far]);
    expect(JSON.parse(await run(A, `ip -json route get ${far}`))).toMatchObject([{ gateway: B, prefsrc: A }]);
    await run(A, `ip route add unreachable ${far}`);
    expect([await reach(A, far), await open()]).toEqual(['EHOSTUNREACH', '']);
  });
});
