/**
 * Lets a command that runs over ssh download files from outside the lab. sshd sends each download request to the ssh client, which fetches
 * the file through its own uplink (its function for outside downloads) and sends the result back.
 */
import type { downloads } from '#contracts';
import { ignoreFailure, sendNumbered, serveNumbered } from '#stdlib';
import type { FromClient, FromServer } from './protocol.ts';

const CLOSED: downloads.Result = { error: 'the ssh connection that started this command is closed' };

/**
 * Creates the uplink for sshd's processes, which sends their download requests to the ssh client. Call `close` when the login ends, so that
 * downloads by any remaining background processes fail.
 */
export function uplinkToClient(send: (message: FromServer) => Promise<void>) {
  const pending = new Map<number, (result: downloads.Result | undefined) => void>();
  let isClosed = false;
  const onResult = (id: number, result: downloads.Result | undefined): void => {
    pending.get(id)?.(result);
    pending.delete(id);
  };
  const ask: downloads.NumberedUplink = (id, wanted) =>
    new Promise((resolve) => {
      pending.set(id, resolve);
      if (isClosed) onResult(id, CLOSED);
      else send({ download: id, ...(wanted && { wanted }) }).catch(() => onResult(id, CLOSED));
    });
  const request = sendNumbered(ask);
  // A `supplied` request searches the files that the lab was given. After `close`, report that it found nothing instead of an error, so
  // that the lab's built-in files can still be downloaded.
  const uplink: downloads.Uplink = (wanted, signal) =>
    request(wanted, signal).then((result) => (result === CLOSED && wanted.kind === 'supplied' ? undefined : result));
  const close = (): void => {
    isClosed = true;
    for (const id of pending.keys()) onResult(id, CLOSED);
  };
  return { uplink, onResult, close };
}

/** Returns the ssh client's handler for sshd's download requests. It fetches each file through `uplink`, and sends the result back. */
export function uplinkForServer(uplink: downloads.Uplink, send: (message: FromClient) => Promise<void>) {
  const { receive } = serveNumbered(uplink);
  return (id: number, wanted: downloads.Request | undefined): void => {
    const answered = receive(id, wanted).then((result) => send({ download: id, ...(result && { result }) }));
    void ignoreFailure(answered, 'the session reports a closed connection');
  };
}
