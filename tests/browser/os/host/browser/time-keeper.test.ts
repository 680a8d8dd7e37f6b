/** Granted time in a real browser: it goes on whoever sets off work, and from where. */
import { describe, expect, it } from 'vitest';
import { TimeKeeper, type BrowserMachine } from '#host/browser';
import { createBareMachine, processOf } from '../../../bare-machines.ts';

const PORT = 9;
const SERVER = '10.0.0.1';
const CLIENT = '10.0.0.2';
const RATE = 2;

/** A server that reads and says nothing, a client linked to it, and who keeps their time at twice the real one. */
async function keptMachines() {
  const keeper = new TimeKeeper();
  const link = new MessageChannel();
  const [server, client] = [await createBareMachine(SERVER, 'granted'), await createBareMachine(CLIENT, 'granted')];
  const attach = (name: string, host: BrowserMachine): void => {
    const { port1, port2 } = new MessageChannel();
    // The keeper's reminder would hide a machine that fails to report, so it isn't delivered.
    const post = port2.postMessage.bind(port2);
    port2.postMessage = (message: { kind: string }) => void (message.kind === 'ask' || post(message));
    host.attachTime(port1);
    keeper.attach(name, port2);
  };
  server.connect(CLIENT, 1, link.port1);
  client.connect(SERVER, 1, link.port2);
  // A machine that starts in free time follows the real clock until the next message arrives, and would be ahead of the keeper.
  keeper.setRate(RATE);
  attach(SERVER, server);
  attach(CLIENT, client);
  await (await processOf(server)).network.listen(PORT, {}, (connection) => void connection.receive());
  const connection = await (await processOf(client)).network.dial(SERVER, PORT);
  return { keeper, server, client, connection };
}

/** Sees lab time get on by 200 ms, or fails. */
async function expectTimeToGoOn(keeper: TimeKeeper): Promise<void> {
  const { labMs } = keeper.status();
  await expect.poll(() => keeper.status().labMs, { interval: 10 }).toBeGreaterThanOrEqual(labMs + 200);
}

describe('granted time', () => {
  it('goes on when something outside its run queue lets a machine send', async () => {
    const { keeper, connection } = await keptMachines();
    for (let number = 0; number < 10; number++) {
      void connection.send({ number });
      await expectTimeToGoOn(keeper);
    }
  });

  it('lets a frame bring its time to a machine that had nothing to do', async () => {
    const { keeper, server, client } = await keptMachines();
    const [listening, dialling] = [await processOf(server), await processOf(client)];
    const [sent, heard]: [number[], number[]] = [[], []];
    await listening.network.listen(PORT + 1, {}, () => heard.push(listening.clock.monotonicMs()));
    keeper.setRate(0);
    dialling.clock.every(330, () => {
      sent.push(dialling.clock.monotonicMs());
      void dialling.network.dial(SERVER, PORT + 1);
    });
    await keeper.step(3_000);
    expect(heard).toHaveLength(9);
    expect(heard.filter((ms, at) => ms < sent[at]! || ms > sent[at]! + 100)).toEqual([]);
  });

  it('goes on when frames reach a frozen machine', async () => {
    const { keeper, server, connection } = await keptMachines();
    server.machine.signal(undefined, 'STOP');
    for (let number = 0; number < 10; number++) {
      void connection.send({ number });
      await expectTimeToGoOn(keeper);
    }
  });
});
