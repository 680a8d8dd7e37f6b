/** Sends upgrade requests for exec, attach and port-forward from the workstation. Each becomes a bidirectional stream of messages. */
import type { workstation } from '#contracts';
import { ignoreFailure } from '#stdlib';
import type { Lab } from '../api/lab.ts';

const REPORTED = '`closed` reports a workstation that has lost its power';

/** Implements `lab.connect`. Each call uses the workstation that is running at that time. */
export function createConnections(current: () => workstation.WorkstationManagement): Lab['connect'] {
  let nextId = 1;
  return (path, { method = 'GET', headers = [], signal, onHead, onMessage }) => {
    if (signal?.aborted) return Promise.reject(signal.reason as Error);
    const id = `connection-${nextId++}`;
    const machine = current();
    const cancel = (): void => void ignoreFailure(machine.cancelFetch(id), REPORTED);
    const end = (): void => void ignoreFailure(machine.endMessages(id), REPORTED);
    signal?.addEventListener('abort', cancel, { once: true });
    return new Promise((resolve, reject) => {
      const closed = machine.fetch(
        id,
        { method, path, headers },
        ({ status, headers: answered }) => {
          onHead(status, answered);
          resolve({ send: (message) => machine.sendMessage(id, message), end, closed });
        },
        onMessage,
      );
      closed.catch(reject).finally(() => signal?.removeEventListener('abort', cancel));
    });
  };
}
