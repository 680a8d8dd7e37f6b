/**
 * Runs callbacks after the microtask queue has drained. Posting a message to oneself works, but costs as much as messaging another worker.
 * Browsers also drain microtasks after each event listener, so it's far cheaper to run each callback in an extra listener on the current
 * message.
 */
import type { Turn } from '../machine/run-queue.ts';
import { ForcedGc } from './forced-gc.ts';
import { openPort, type Port } from './relayed-port.ts';

/** The number of extra listeners per port. Each runs one callback, and further callbacks wait for a new message, so other tasks can run. */
const EXTRA_LISTENERS_PER_PORT = 24;

export interface BrowserTurns {
  /** Runs a callback in a new macrotask, which isn't subject to the browser's timer throttling. */
  readonly turn: Turn;
  /** Runs a callback after all microtasks, within the current message event if possible. */
  readonly settled: Turn;
  /**
   * Like `settled`, but falls back to a microtask instead of posting a message. The callback is expected to queue no microtasks, so unless
   * more callbacks are waiting, it ends the message's handling. That saves calling another listener.
   */
  readonly atEndOfWork: Turn;
  /** Whether a message is being handled. */
  isInMessage(): boolean;
  close(): void;
  listen<Data>(port: Port, take: (data: Data) => void): void;
}

function channelToSelf(loop: number | undefined): Record<'port1' | 'port2', Port> {
  if (loop === undefined) return new MessageChannel();
  const port = openPort(loop);
  return { port1: port, port2: port };
}

/** `loop` is the result of the page's `createLoop`. */
export function createTurns(loop?: number): BrowserTurns {
  const { port1, port2 } = channelToSelf(loop);
  const macrotaskQueue: (() => void)[] = [];
  const listenerQueue: (() => void)[] = [];
  const forcedGc = new ForcedGc();
  let listenersLeft = 0;
  /** The latest callback of `atEndOfWork`. */
  let ending: (() => void) | undefined;
  const turn: Turn = (callback) => {
    macrotaskQueue.push(callback);
    port2.postMessage(undefined);
  };
  const runNextCallback = (event: Event): void => {
    const next = listenerQueue.shift();
    listenersLeft = next ? listenersLeft - 1 : 0;
    next?.();
    if (next && (next !== ending || listenerQueue.length > 0)) return;
    listenersLeft = 0;
    event.stopImmediatePropagation();
  };
  const listen: BrowserTurns['listen'] = (port, take) => {
    port.onmessage = ({ data }) => {
      listenersLeft = EXTRA_LISTENERS_PER_PORT;
      forcedGc.add();
      take(data);
    };
    for (let at = 0; at < EXTRA_LISTENERS_PER_PORT; at++) port.addEventListener('message', (event) => runNextCallback(event));
  };
  listen(port1, () => macrotaskQueue.shift()?.());
  return {
    turn,
    listen,
    settled: (callback) => (listenerQueue.length < listenersLeft ? void listenerQueue.push(callback) : turn(callback)),
    atEndOfWork(callback) {
      ending = callback;
      if (listenerQueue.length < listenersLeft) listenerQueue.push(callback);
      else queueMicrotask(callback);
    },
    close: () => port1.close(),
    isInMessage: () => listenersLeft > 0,
  };
}

/** Returns the turns of a simulation: callbacks run strictly in order, each after the microtasks of the one before it. */
export function createOrderedTurns(loop: number | undefined): Turn {
  const { settled } = createTurns(loop);
  const waiting: (() => void)[] = [];
  const runNext = (): void => {
    const callback = waiting.shift()!;
    if (waiting.length > 0) settled(runNext);
    callback();
  };
  return (callback) => {
    if (waiting.push(callback) === 1) settled(runNext);
  };
}
