/** The load balancer: whom it leads to while backends come and go, and with none of them well. */
import { describe, expect, it } from 'vitest';
import { createCrypto, listenHttp, NetworkError, seededRandom, type Child, type HttpAnswer, type Process, type Program } from '#host';
import { createSimulation, type Simulation } from '#host/simulated';
import { createAuthority, issue } from '#kubeadm';
import { loadBalancer } from '../../../src/cluster/load-balancer.ts';

const PORT = 6443;
const BALANCER = '10.0.0.10';
const ISSUED_MS = Date.UTC(2026, 0, 5);
const turn = (run: () => void): void => void setImmediate(run);

/** Tells whoever connects who it is. */
const backend: Program = async (process) => {
  await process.network.listen(PORT, {}, (connection) => {
    connection.send(process.hostname).catch((error: unknown) => process.telemetry.log('info', String(error)));
  });
  return new Promise(() => undefined);
};

interface Site {
  readonly simulation: Simulation;
  readonly backends: Map<string, Child>;
  start(name: string): Promise<void>;
  /** Who answers a connection through the load balancer, or how it fails. */
  ask(limitMs?: number): Promise<string>;
  /** A session that stays, with whom, and why it has ended (undefined: it goes on). */
  hold(): Promise<{ readonly peerName: string; endedBy(): string | undefined }>;
}

async function clientOf(simulation: Simulation): Promise<Process> {
  const machine = await simulation.powerOn({ name: 'client', address: '10.0.0.9', zone: 'a' });
  return new Promise<Process>((resolve) => {
    machine.spawn(
      (process) => {
        resolve(process);
        return new Promise(() => undefined);
      },
      { name: 'client' },
    );
  });
}

async function site(names: readonly string[]): Promise<Site> {
  const simulation = createSimulation({ seed: names.join(), turn });
  const backends = new Map<string, Child>();
  const addressOf = (name: string): string => `10.0.0.1${name}`;
  const start = async (name: string): Promise<void> => {
    const machine = simulation.machine(name) ?? (await simulation.powerOn({ name, address: addressOf(name), zone: 'a' }));
    backends.set(name, machine.spawn(backend, { name: 'backend' }));
  };
  for (const name of names) await start(name);
  const balancer = await simulation.powerOn({ name: 'load-balancer', address: BALANCER, zone: 'a' });
  const argv = [`--listen=${PORT}`, '--check=tcp', ...names.map((name) => `--backend=${addressOf(name)}:${PORT}`)];
  balancer.spawn(loadBalancer, { name: 'load-balancer', argv });
  const client = await clientOf(simulation);
  await simulation.run(3_000);
  const ask = async (timeoutMs: number): Promise<string> => {
    try {
      const connection = await client.network.dial(BALANCER, PORT, { timeoutMs });
      const said = await connection.receive();
      connection.close();
      return String(said);
    } catch (error) {
      if (error instanceof NetworkError) return error.code;
      throw error;
    }
  };
  const hold = async (): ReturnType<Site['hold']> => {
    const connection = await simulation.settle(client.network.dial(BALANCER, PORT, { timeoutMs: 1_000 }), 10_000, 'a connection');
    const peerName = String(await simulation.settle(connection.receive(), 10_000, 'a name'));
    let ended: string | undefined;
    connection.onEnd((reason) => (ended = reason?.code ?? 'closed'));
    return { peerName, endedBy: () => ended };
  };
  return { simulation, backends, start, hold, ask: (limitMs = 1_000) => simulation.settle(ask(limitMs), limitMs + 10_000, 'an answer') };
}

/** Two API servers behind a load balancer that checks their `/readyz`. `first` decides how the first one responds. */
async function apiServers() {
  const simulation = createSimulation({ seed: 'readyz', turn, startWallMs: ISSUED_MS });
  const crypto = createCrypto(seededRandom('readyz'));
  const ca = createAuthority(crypto, ISSUED_MS, 'kubernetes');
  const first = { status: 200, delayMs: 0 };
  const server = (address: string, behavior: typeof first): Program => {
    const usages = ['server auth'] as const;
    const identity = issue(crypto, ISSUED_MS, ca, { commonName: 'kube-apiserver', usages, ipAddresses: [address, BALANCER] });
    return async ({ network, clock, telemetry }) => {
      const readyz = async (): Promise<HttpAnswer> => {
        if (behavior.delayMs > 0) await clock.sleep(behavior.delayMs);
        return { status: behavior.status, headers: [], body: '' };
      };
      await listenHttp(network, PORT, { identity }, readyz, (error) => telemetry.log('error', String(error)));
      return new Promise(() => undefined);
    };
  };
  const addresses = ['10.0.0.11', '10.0.0.12'];
  const servers: Child[] = [];
  for (const [at, address] of addresses.entries()) {
    const machine = await simulation.powerOn({ name: `control-plane-${at + 1}`, address, zone: 'a' });
    servers.push(machine.spawn(server(address, at === 0 ? first : { ...first }), { name: 'kube-apiserver' }));
  }
  const balancer = await simulation.powerOn({ name: 'load-balancer', address: BALANCER, zone: 'a' });
  const backends = addresses.map((address) => `--backend=${address}:${PORT}`);
  balancer.spawn(loadBalancer, { name: 'load-balancer', argv: [`--listen=${PORT}`, ...backends] });
  const { network } = await clientOf(simulation);
  await simulation.run(2_500);
  const dial = (): Promise<string | undefined> =>
    network.dial(BALANCER, PORT, { rootCas: [ca.certificate], handshakeTimeoutMs: 10_000 }).then(
      ({ peer }) => peer.backend,
      (error: NetworkError) => error.message,
    );
  /** Where two new connections end up after `ms`, or how they fail. */
  const reachedAfter = async (ms: number): Promise<(string | undefined)[]> => {
    await simulation.run(ms);
    return (await simulation.settle(Promise.all([dial(), dial()]), 20_000, 'two connections')).sort();
  };
  return { first, servers, reachedAfter };
}

const BOTH = ['10.0.0.11', '10.0.0.12'];
const ONLY_SECOND = ['10.0.0.12', '10.0.0.12'];

describe('the load balancer', () => {
  it('takes turns between healthy backends', async () => {
    const { ask } = await site(['1', '2', '3']);
    expect(new Set([await ask(), await ask(), await ask()])).toEqual(new Set(['1', '2', '3']));
  });

  it('leads on to another when a backend refuses, before any check has noticed', async () => {
    const { backends, ask } = await site(['1', '2']);
    backends.get('1')!.kill('KILL');
    for (let at = 0; at < 4; at++) expect(await ask()).toBe('2');
  });

  it('retries only once', async () => {
    const { backends, ask } = await site(['1', '2', '3']);
    backends.get('1')!.kill('KILL');
    backends.get('2')!.kill('KILL');
    expect(new Set([await ask(), await ask(), await ask(), await ask()])).toEqual(new Set(['3', 'ECONNRESET']));
  });

  it('uses a machine without power for 10 to 12 seconds', async () => {
    const { simulation, ask } = await site(['1', '2']);
    simulation.powerOff('1');
    await simulation.run(9_000);
    expect([await ask(500), await ask(500)].sort()).toEqual(['2', 'ETIMEDOUT']);
    await simulation.run(2_500);
    for (let at = 0; at < 4; at++) expect(await ask()).toBe('2');
  });

  it('leads whoever waits at a silent machine on to another after five seconds', async () => {
    const { simulation, ask } = await site(['1', '2']);
    // Connect to both first, because a machine that isn't in the ARP cache is unreachable after only three seconds.
    await Promise.all([ask(), ask()]);
    simulation.powerOff('1');
    const startedMs = simulation.nowMs;
    expect(await Promise.all([ask(10_000), ask(10_000)])).toEqual(['2', '2']);
    expect(Math.round((simulation.nowMs - startedMs) / 1_000)).toBe(5);
  });

  it('hangs up while no backend is up, even if one would respond', async () => {
    const { simulation, backends, start, ask } = await site(['1', '2']);
    for (const child of backends.values()) child.kill('KILL');
    await simulation.run(7_500);
    await start('1');
    await simulation.run(2_000);
    expect(await ask()).toBe('ECONNRESET');
    await simulation.run(2_000);
    expect(await ask()).toBe('1');
  });

  it('forwards to an only backend whatever its health', async () => {
    const { simulation, backends, start, ask } = await site(['1']);
    backends.get('1')!.kill('KILL');
    await simulation.run(10_000);
    expect(await ask()).toBe('ECONNREFUSED');
    await start('1');
    expect(await ask()).toBe('1');
  });

  it('leaves the sessions of a silent machine to their clients', async () => {
    const { simulation, hold } = await site(['1', '2']);
    const [one, other] = [await hold(), await hold()];
    const [silent, well] = one.peerName === '1' ? [one, other] : [other, one];
    simulation.powerOff('1');
    await simulation.run(40_000);
    expect(silent.endedBy()).toBeUndefined();
    await simulation.run(15_000);
    expect([silent.endedBy(), well.endedBy()]).toEqual(['ETIMEDOUT', undefined]);
  });

  it('needs three failed checks to drop a server, and two passed ones to use it again', async () => {
    const { first, reachedAfter } = await apiServers();
    first.status = 500;
    expect(await reachedAfter(4_000)).toEqual(BOTH);
    expect(await reachedAfter(2_000)).toEqual(ONLY_SECOND);
    first.status = 200;
    expect(await reachedAfter(2_000)).toEqual(ONLY_SECOND);
    expect(await reachedAfter(2_000)).toEqual(BOTH);
  });

  it.each([
    [9_000, BOTH],
    [13_000, ONLY_SECOND],
  ])('gives a check ten seconds: a server that takes %i ms leaves %j', async (delayMs, reached) => {
    const { first, reachedAfter } = await apiServers();
    first.delayMs = delayMs;
    expect(await reachedAfter(60_000)).toEqual(reached);
  });

  it("doesn't retry a connection that a frozen server's kernel has accepted", async () => {
    const { servers, reachedAfter } = await apiServers();
    servers[0]!.kill('STOP');
    expect(await reachedAfter(0)).toEqual(['10.0.0.12', 'TLS handshake timeout']);
    expect(await reachedAfter(2_000)).toEqual(ONLY_SECOND);
  });
});
