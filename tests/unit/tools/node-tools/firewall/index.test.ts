// @covers src/tools/node-tools/iptables.ts
import { describe, expect, it } from 'vitest';
import { VRRP_PORT } from '#host';
import { A, B, C, machines } from '../network-bench.ts';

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
});
