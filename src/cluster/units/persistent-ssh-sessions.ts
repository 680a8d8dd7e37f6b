/**
 * Keeps ssh sessions open when sshd stops, so that `systemctl restart ssh` works over ssh. In the lab, a connection closes with the process
 * that accepted it. So the service listens in a child process, which releases the port when its parent exits, and exits itself when its
 * last connection closes.
 */
import { NetworkError, type Process, type Program } from '#host';

const reportingBindErrors =
  (sshd: Program): Program =>
  (process) =>
    sshd(process).catch(async (error: unknown) => {
      if (!(error instanceof NetworkError)) throw error;
      await process.stderr.write(`error: ${error.message}\nfatal: Cannot bind any address.\n`);
      return 255;
    });

const serving =
  (sshd: Program, retired: Promise<unknown>): Program =>
  (process) =>
    new Promise((resolve, reject) => {
      const open = new Set<Promise<unknown>>();
      const listen: Process['network']['listen'] = async (port, options, onConnection) => {
        const listener = await process.network.listen(port, options, (connection) => {
          const ended = new Promise((end) => connection.onEnd(end));
          open.add(ended);
          void ended.then(() => open.delete(ended));
          return onConnection(connection);
        });
        void retired.then(async () => {
          listener.close();
          await Promise.all(open);
          resolve(0);
        });
        return listener;
      };
      sshd({ ...process, network: { ...process.network, listen } }).then(resolve, reject);
    });

/** Wraps sshd so that it listens in a child process. SIGHUP starts a new child, which rereads the configuration. */
export const withPersistentSessions =
  (sshd: Program): Program =>
  async (process) => {
    const { name, argv, stdout, stderr, kernel, unit, pid } = process;
    const run = reportingBindErrors(sshd);
    if (!kernel || unit === undefined) return run(process);
    for (;;) {
      const hangUp = new Promise<undefined>((resolve) => process.onSignal('HUP', () => resolve(undefined)));
      const server: Program = (child) => serving(run, Promise.race([hangUp, child.kernel!.wait(pid)]))(child);
      const { exit } = process.spawn(server, {
        name,
        argv,
        stdout,
        stderr,
        privileged: true,
        isSystem: true,
        checkpointKey: `${unit}/listener`,
      });
      const status = await Promise.race([hangUp, exit]);
      if (status) return status.code;
    }
  };
