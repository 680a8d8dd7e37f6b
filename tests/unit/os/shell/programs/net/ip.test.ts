import { describe, expect, it } from 'vitest';
import { KERNEL_PARAMETERS } from '#host';
import { A, B, C, machines, VIP } from '../../../../tools/node-tools/network-bench.ts';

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
