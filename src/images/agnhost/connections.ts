/** agnhost's subcommands that test connections: resets, half-closes and source NAT. */
import type { Connection, FlagProgram, Process, Program } from '#host';
import { goLog } from '../base/go-log.ts';
import { listenOn, serveUntilTerminated, targetOf, text, untilTerminated } from '../base/http-server.ts';
import { fetchText, networkFailure } from './guestbook.ts';

/** Resets each connection after its first message. */
export const tcpReset: FlagProgram = async (process, flags) => {
  const port = flags.number('port', 8080);
  const terminated = untilTerminated(process);
  const refuse = async (connection: Connection): Promise<void> => {
    await connection.receive();
    connection.reset();
    await goLog(process, `TCP request from ${connection.peer.address}:${connection.peer.port}`);
  };
  await process.network.listen(port, {}, (connection) => {
    refuse(connection).catch((error: unknown) => process.telemetry.log('error', String(error)));
  });
  await goLog(process, `Serving on port ${port}.`);
  await terminated;
  await goLog(process, 'Shutting down after receiving signal: terminated.');
  return goLog(process, 'Awaiting pod deletion.').then(() => 0);
};

interface RunnerOptions {
  readonly LocalAddr?: string;
  readonly RemoteAddr?: string;
  readonly PostFinTimeoutSeconds?: number;
}

const endpoint = (address = ''): { host: string; port: number } => {
  const at = address.lastIndexOf(':');
  return { host: address.slice(0, at) || '127.0.0.1', port: Number(address.slice(at + 1)) };
};

/** Runs the client or the server of the CLOSE_WAIT test, and returns its log. Rejects with NetworkError. */
async function run(process: Process, runner: string, options: RunnerOptions): Promise<string> {
  const lines: string[] = [];
  const wait = (): Promise<void> => process.clock.sleep((options.PostFinTimeoutSeconds ?? 0) * 1000);
  if (runner === 'nat-closewait-server') {
    const { port } = endpoint(options.LocalAddr);
    const connection = await new Promise<Connection>((resolve, reject) => {
      process.network.listen(port, {}, resolve).catch(reject);
    });
    connection.close();
    lines.push(`Server listening on ${options.LocalAddr}`, 'Client connected', 'Server sent FIN');
  } else {
    const { host, port } = endpoint(options.RemoteAddr);
    const connection = await process.network.dial(host, port);
    await connection.receive();
    lines.push('Connected to server', 'Server has half-closed the connection');
  }
  await wait();
  return [...lines, 'Done'].map((line) => `# closewait.go: ${line}\n`).join('');
}

/** `agnhost net` runs one side of a network test. With `--serve`, it runs tests on HTTP request. */
export const net: FlagProgram = async (process, flags) => {
  const [serve, runner, options] = ['serve', 'runner', 'options'].map((name) => flags.get(name));
  if (!serve && !runner) return goLog(process, 'Must set either --runner or --serve, see --help').then(() => 1);
  const attempt = async (name: string, given: string): Promise<{ output: string; error?: string }> => {
    if (!/^nat-closewait-(client|server)$/.test(name)) return { output: '', error: `Invalid runner: '${name}', see --help` };
    try {
      return { output: await run(process, name, JSON.parse(given) as RunnerOptions) };
    } catch (error) {
      return { output: '', error: error instanceof SyntaxError ? `Invalid options JSON: ${error.message}` : networkFailure(error) };
    }
  };
  if (runner) {
    const { output, error } = await attempt(runner, options ?? '');
    if (error !== undefined) await goLog(process, `Error: ${error}`);
    return process.stdout.write(`output:\n\n${output}`).then(() => (error === undefined ? 0 : 1));
  }
  await goLog(process, `Running server on ${serve}`);
  return serveUntilTerminated(process, endpoint(serve).port, async (request) => {
    const name = targetOf(request.path).path.replace(/^\/run\//, '');
    const { output, error } = await attempt(name, await request.text());
    return error === undefined ? text(`ok\noutput:\n\n${output}`) : text(`Error from runner: ${error}\noutput:\n\n${output}`, 500);
  });
};

/**
 * Serves /checknosnat?ips=A,B, which checks that other pods see this pod's own IP address, and /whoami, which returns the caller's address.
 */
export const noSnatTest: FlagProgram = async (process, flags) => {
  const own = process.env['POD_IP'] ?? '';
  if (own === '') return goLog(process, 'Error: env var "POD_IP" must be a valid IP address').then(() => 1);
  const port = flags.number('port', 8080);
  return serveUntilTerminated(process, port, async (request) => {
    const { path, query } = targetOf(request.path);
    if (path === '/whoami') return text(request.peer.address);
    if (path !== '/checknosnat') return text('404 page not found\n', 404);
    for (const target of (query.get('ips') ?? '').split(',')) {
      const { host, port: at } = endpoint(target);
      const seen = await fetchText(process, host, at, 'whoami').catch(networkFailure);
      if (seen !== own) return text(`Returned ip "${seen}" != my Pod ip "${own}" == SNAT\n`, 500);
    }
    return text('');
  });
};

/** Forwards /checknosnat to `target`. */
export const noSnatTestProxy: FlagProgram = (process, flags) =>
  serveUntilTerminated(process, flags.number('port', 31235), async (request) => {
    const { query } = targetOf(request.path);
    const { host, port } = endpoint(query.get('target') ?? '');
    try {
      return text(await fetchText(process, host, port, `checknosnat?ips=${query.get('ips') ?? ''}`));
    } catch (error) {
      return text(`${networkFailure(error)}\n`, 500);
    }
  });

/** The server for `kubectl port-forward` tests. It checks for the expected client data, and then sends chunks of `x`. */
export const portForwardTester: Program = async (process) => {
  const { env, clock } = process;
  const [port, chunks, size, interval] = ['BIND_PORT', 'CHUNKS', 'CHUNK_SIZE', 'CHUNK_INTERVAL'].map((name) => Number(env[name] ?? 0));
  const expected = env['EXPECTED_CLIENT_DATA'] ?? '';
  const connection = await new Promise<Connection>((resolve, reject) => {
    process.network.listen(port!, { address: env['BIND_ADDRESS'] ?? '127.0.0.1' }, resolve).catch(reject);
  });
  await process.stdout.write('Accepted client connection\n');
  if (expected !== '') {
    const received = await connection.receive();
    const receivedText = received instanceof Uint8Array ? new TextDecoder().decode(received) : String(received);
    if (receivedText !== expected)
      return process.stdout
        .write(`Expected to read ${expected.length} bytes from client, but got ${receivedText.length} instead\n`)
        .then(() => 3);
    await process.stdout.write('Received expected client data\n');
  }
  for (let sent = 0; sent < chunks!; sent++) {
    await connection.send('x'.repeat(size!));
    if (sent + 1 < chunks!) await clock.sleep(interval!);
  }
  connection.close();
  return process.stdout.write('Done\n').then(() => 0);
};

export const fakeGitServer: Program = async (process) => {
  const terminated = untilTerminated(process);
  if (!(await listenOn(process, 8000, async () => text('I am a fake git server')))) return 1;
  return terminated.then(() => 0);
};
