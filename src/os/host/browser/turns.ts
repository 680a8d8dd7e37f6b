/**
 * Runs callbacks after the microtask queue has drained. Posting a message to oneself works, but costs as much as messaging another worker.
 * Browsers also drain microtasks after each event listener, so it's far cheaper to run each callback in an extra listener on the current
 * message.
 */
import type { Turn } from '../machine/run-queue.ts';
import { ForcedGc } from './forced-gc.ts';

/** The number of extra listeners per port. Each runs one callback, and further callbacks wait for a new message, so other tasks can run. */
const MOMENTS_PER_MESSAGE = 24;

export interface BrowserTurns {
  /** Runs a callback in a new macrotask, which isn't subject to the browser's timer throttling. */
  readonly turn: Turn;
  /** Runs a callback after all microtasks, within the current message event if possible. */
  readonly settled: Turn;
  /** Like `settled`, but falls back to a microtask instead of posting a message. */
  readonly atEndOfWork: Turn;
  /** Whether a message is being handled. */
  isInMessage(): boolean;
  close(): void;
  listen<Data>(port: MessagePort, take: (data: Data) => void): void;
}

export function createTurns(): BrowserTurns {
  const { port1, port2 } = new MessageChannel();
  const forTurn: (() => void)[] = [];
  const forMoment: (() => void)[] = [];
  const forcedGc = new ForcedGc();
  let momentsLeft = 0;
  const turn: Turn = (callback) => {
    forTurn.push(callback);
    port2.postMessage(undefined);
  };
  const moment = (event: Event): void => {
    const next = forMoment.shift();
    momentsLeft = next ? momentsLeft - 1 : 0;
    if (next) next();
    else event.stopImmediatePropagation();
  };
  const listen: BrowserTurns['listen'] = (port, take) => {
    port.onmessage = ({ data }) => {
      momentsLeft = MOMENTS_PER_MESSAGE;
      forcedGc.add();
      take(data);
    };
    for (let at = 0; at < MOMENTS_PER_MESSAGE; at++) port.addEventListener('message', (event) => moment(event));
  };
  listen(port1, () => forTurn.shift()?.());
  return {
    turn,
    listen,
    settled: (callback) => (forMoment.length < momentsLeft ? void forMoment.push(callback) : turn(callback)),
    atEndOfWork: (callback) => (forMoment.length < momentsLeft ? void forMoment.push(callback) : queueMicrotask(callback)),
    close: () => port1.close(),
    isInMessage: () => momentsLeft > 0,
  };
}
