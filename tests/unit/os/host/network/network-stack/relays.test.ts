/** A connection that another machine handed on depends on that machine, although its packets don't pass through it. */
// @covers src/os/host/network/network-card.ts
import { describe, expect, it } from 'vitest';
import { NetworkError, type Connection, type Machine, type Process, type Program } from '#host';
import { createSimulation } from '#host/simulated';

const ADDRESSES = { client: '10.0.0.5', relay: '10.0.0.10', server: '10.0.0.11', node: '10.0.0.21' } as const;
type Name = keyof typeof ADDRESSES;
type Kind = 'load balancer' | 'node port' | 'cloud load balancer';
const PORT = 80;
const forever = (): Promise<never> => new Promise(() => undefined);

const balancer: Program = async ({ network }) => {
  await network.listen(PORT, { handOver: () => ({ address: ADDRESSES.server, port: PORT }) }, () => undefined);
  return forever();
};

function forward(machine: Machine, to: Name): void {
  const rule = { address: 'node', port: PORT, protocol: 'TCP', withoutBackends: 'drop', affinityMs: 0, comment: 'web' } as const;
  machine.kernel.setServiceRules('test', [{ ...rule, backends: [{ address: ADDRESSES[to], port: PORT }] }]);
}

/** What has arrived at one end, and why it has ended. */
function observe(connection: Connection) {
  const end = { connection, received: [] as unknown[], endedBy: undefined as string | undefined };
  connection.consume((message) => end.received.push(message));
  connection.onEnd((reason) => (end.endedBy = reason?.code ?? 'closed'));
  return end;
}

/** A client with one connection to a server through the relay. The cloud's load balancer leads to a node port, so it has two relays. */
async function connected(kind: Kind, clientOn: Name = 'client') {
  const simulation = createSimulation({ seed: kind, turn: (run) => void setImmediate(run) });
  const machine = (name: Name): Machine => simulation.machine(name)!;
  const powerOn = async (name: Name): Promise<void> => {
    const made = await simulation.powerOn({ name, address: ADDRESSES[name], zone: 'a' });
    if (name === 'node') forward(made, 'server');
    if (name !== 'relay') return;
    if (kind === 'load balancer') made.spawn(balancer, { name: 'balancer', component: 'balancer' });
    else forward(made, kind === 'node port' ? 'server' : 'node');
  };
  const processOn = (name: Name): Promise<Process> =>
    new Promise((resolve) => machine(name).spawn((process) => (resolve(process), forever()), { name }));
  for (const name of Object.keys(ADDRESSES) as Name[]) await powerOn(name);
  const accepted: ReturnType<typeof observe>[] = [];
  await (await processOn('server')).network.listen(PORT, {}, (connection) => accepted.push(observe(connection)));
  const { network } = await processOn(clientOn);
  const dial = (): Promise<Connection> => simulation.settle(network.dial(ADDRESSES.relay, PORT, { timeoutMs: 1_000 }), 5_000, 'a dial');
  await simulation.run(100);
  const client = observe(await dial());
  await simulation.run(100);
  const server = accepted[0]!;
  return {
    simulation,
    machine,
    powerOn,
    dial,
    client,
    server,
    cut: (from: Name, to: Name, down: boolean): void => machine(to).card.setFault(ADDRESSES[from], { down }),
    /** Both ends send a message; resolves with all that each has received. */
    async exchange(message: string): Promise<unknown[][]> {
      await simulation.run(100);
      for (const { connection } of [client, server]) connection.post(message);
      await simulation.run(100);
      return [client.received, server.received];
    },
  };
}

type Site = Awaited<ReturnType<typeof connected>>;
type Fault = (site: Site, isOn: boolean) => void;

const cut =
  (from: Name, to: Name): Fault =>
  (site, isOn) =>
    site.cut(from, to, isOn);
const freeze =
  (component?: string): Fault =>
  (site, isOn) =>
    site.machine('relay').signal(component, isOn ? 'STOP' : 'CONT');

const stalls: [Kind, string, Fault][] = [
  ['load balancer', 'its process is frozen', freeze('balancer')],
  ...(['load balancer', 'node port', 'cloud load balancer'] as const).flatMap((kind): [Kind, string, Fault][] => {
    const last = kind === 'cloud load balancer' ? 'node' : 'relay';
    return [
      [kind, 'its machine is frozen', freeze()],
      [kind, 'the link from the client is cut', cut('client', 'relay')],
      [kind, 'the link to the client is cut', cut('relay', 'client')],
      [kind, 'the link from the server is cut', cut('server', last)],
      [kind, 'the link to the server is cut', cut(last, 'server')],
    ];
  }),
];

describe.each(stalls)('a connection through a %s, while %s,', (kind, _, fault) => {
  it('stalls in both directions, and continues in order afterward', async () => {
    const site = await connected(kind);
    fault(site, true);
    expect(await site.exchange('first')).toEqual([[], []]);
    fault(site, false);
    expect(await site.exchange('second')).toEqual([
      ['first', 'second'],
      ['first', 'second'],
    ]);
  });

  it('times out at both ends, and no new one opens until the fault is over', async () => {
    const site = await connected(kind);
    fault(site, true);
    await site.simulation.run(55_000);
    expect([site.client.endedBy, site.server.endedBy]).toEqual(['ETIMEDOUT', 'ETIMEDOUT']);
    await expect(site.dial()).rejects.toThrow(NetworkError);
    fault(site, false);
    expect((await site.dial()).peer.backend).toBe(ADDRESSES.server);
  });
});

describe.each<[Kind, Name]>([
  ['load balancer', 'relay'],
  ['node port', 'relay'],
  ['cloud load balancer', 'relay'],
  ['cloud load balancer', 'node'],
])('a connection through a %s', (kind, name) => {
  it(`stalls when the ${name} loses power, and is reset when it has booted again`, async () => {
    const site = await connected(kind);
    site.machine(name).signal(undefined, 'STOP');
    site.simulation.powerOff(name);
    expect(await site.exchange('lost')).toEqual([[], []]);
    expect(site.client.endedBy).toBeUndefined();
    await site.powerOn(name);
    await site.simulation.run(100);
    expect([site.client.endedBy, site.server.endedBy]).toEqual(['ECONNRESET', 'ECONNRESET']);
    expect([site.client.received, site.server.received]).toEqual([[], []]);
    expect((await site.dial()).peer.backend).toBe(ADDRESSES.server);
  });
});

describe('a connection through a load balancer', () => {
  it.each(['KILL', 'TERM'] as const)('is reset at both ends when its process gets SIG%s', async (signal) => {
    const site = await connected('load balancer');
    site.machine('relay').signal('balancer', signal);
    await site.simulation.run(100);
    expect([site.client.endedBy, site.server.endedBy]).toEqual(['ECONNRESET', 'ECONNRESET']);
  });

  it('is reset however many connections came after it', async () => {
    const site = await connected('load balancer');
    for (let count = 0; count < 5_000; count++) (await site.dial()).close();
    site.machine('relay').signal('balancer', 'KILL');
    await site.simulation.run(100);
    expect(site.client.endedBy).toBe('ECONNRESET');
  });

  it('times out even when it leads back to the machine of its client', async () => {
    const site = await connected('load balancer', 'server');
    site.simulation.powerOff('relay');
    await site.simulation.run(55_000);
    expect([site.client.endedBy, site.server.endedBy]).toEqual(['ETIMEDOUT', 'ETIMEDOUT']);
  });

  it('stays open while the load balancer is only cut from another machine', async () => {
    const site = await connected('load balancer');
    site.cut('node', 'relay', true);
    site.cut('relay', 'node', true);
    await site.simulation.run(120_000);
    expect(await site.exchange('hello')).toEqual([['hello'], ['hello']]);
  });
});
