/** `lab.listen()` opens ports for real clients. Lab time follows real time while any of them is open. */
import { catchUpClock, type Lab } from '#lab';
import { ignoreFailure } from '#stdlib';
import type { CallDriver } from './call-driver.ts';
import { drivenLab } from './driven-lab.ts';
import type { LabListener, ListenOptions } from './simulated-types.ts';

const PORT_MAX = 65_535;

function portOf(options: ListenOptions): number {
  if (typeof options !== 'object' || options === null) throw new TypeError('lab.listen() takes an object, such as { port: 6443 }');
  const { port = 0, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new TypeError(`lab.listen() has no option "${unknown}", only "port"`);
  if (!Number.isInteger(port) || port < 0 || port > PORT_MAX)
    throw new RangeError(`port: ${JSON.stringify(port)} is not a number from 0 to ${PORT_MAX}`);
  return port;
}

export class Listeners {
  readonly #open = new Set<() => Promise<void>>();
  #closing: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly lab: Lab,
    private readonly driver: CallDriver,
  ) {
    lab.on('cluster', () => {
      // Wait a microtask first, because `lab.ready` refers to the new cluster only after this event.
      if (this.#open.size > 0)
        void ignoreFailure(
          Promise.resolve().then(() => this.#untilReady()),
          'lab.ready reports a failed boot',
        );
    });
  }

  /**
   * Waits until the cluster is ready, then sets its clock forward. With the `realDate` option, that clock lags behind the clients' clocks
   * after a boot or restore.
   */
  async #untilReady(): Promise<void> {
    await this.lab.ready;
    await catchUpClock(this.lab);
  }

  async listen(options: ListenOptions = {}): Promise<LabListener> {
    const { lab, driver } = this;
    const port = portOf(options);
    const { openListener } = await import('#lab/bridge/listener');
    // Pass `fetch` and `connect` unwrapped, so that a real client's request never fast-forwards the simulation.
    const listener = await openListener(drivenLab(lab, driver, { fetch: lab.fetch, connect: lab.connect }), port);
    const close = async (): Promise<void> => {
      if (this.#open.delete(close))
        this.#closing = Promise.all([this.#closing, listener.close(), this.#open.size === 0 ? driver.leaveRealTime() : undefined]);
      await this.#closing;
    };
    this.#open.add(close);
    try {
      const { url, kubeconfigFor } = listener;
      const prepared = this.#untilReady().then(() => kubeconfigFor('kubernetes-admin'));
      const kubeconfig = await driver.drive(prepared, 'lab.listen()');
      if (driver.isClosed) throw new Error('lab.listen(): the lab was closed');
      driver.followRealTime();
      return { url, kubeconfig, kubeconfigFor, close, [Symbol.asyncDispose]: close };
    } catch (error) {
      await close();
      throw error;
    }
  }

  async closeAll(): Promise<void> {
    await Promise.all([this.#closing, ...[...this.#open].map((close) => close())]);
  }
}
