/**
 * Forwards downloads from outside the lab over ssh. A remote command's request goes to the ssh client, which passes it to its own uplink
 * (its channel to the outside).
 */
import type { downloads } from '#contracts';
import { ignoreFailure, sendNumbered, serveNumbered } from '#stdlib';
import type { FromClient, FromServer } from './protocol.ts';

const CLOSED: downloads.Result = { error: 'the ssh connection that started this command is closed' };

/** Creates sshd's side of the forwarding. After `close`, the requests of processes that outlive the login fail. */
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
  // Once the connection is closed, report "no supplied file" instead of an error, so that the lab's built-in files can still be downloaded.
  const uplink: downloads.Uplink = (wanted, signal) =>
    request(wanted, signal).then((result) => (result === CLOSED && wanted.kind === 'supplied' ? undefined : result));
  const close = (): void => {
    isClosed = true;
    for (const id of pending.keys()) onResult(id, CLOSED);
  };
  return { uplink, onResult, close };
}

/** Creates the ssh client's side of the forwarding, which answers sshd's requests through `uplink`. */
export function uplinkForServer(uplink: downloads.Uplink, send: (message: FromClient) => Promise<void>) {
  const { receive } = serveNumbered(uplink);
  return (id: number, wanted: downloads.Request | undefined): void => {
    const answered = receive(id, wanted).then((result) => send({ download: id, ...(result && { result }) }));
    void ignoreFailure(answered, 'the session reports a closed connection');
  };
}
