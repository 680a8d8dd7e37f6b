/**
 * How mongo-express finds its database. The entrypoint waits for the host in ME_CONFIG_MONGODB_URL, which is `mongo` by default, and
 * continues even if that host never responds. The application then prefers ME_CONFIG_MONGODB_SERVER.
 */
import { DnsError, lookUp, NetworkError, type Process } from '#host';
import { setting } from '../databases/software.ts';

const ATTEMPTS_MAX = 10;
const RETRY_MS = 1_000;
/** Matches a MongoDB URL with one host, but not that of a replica set, which names several. */
const SINGLE_HOST_URL = /^mongodb:\/\/(?:([^:@/]*):([^@/]*)@)?([\w.-]+)(?::(\d+))?(?:[/?]|$)/;

/** Tries to connect, and returns the entrypoint script's error message if that fails. */
async function connectionError(process: Process, host: string, port: string): Promise<string | undefined> {
  const prefix = '/docker-entrypoint.sh: line 15:';
  try {
    const [address] = await lookUp(process, host);
    (await process.network.dial(address!, Number(port), { timeoutMs: RETRY_MS })).close();
    return undefined;
  } catch (error) {
    const device = `${prefix} /dev/tcp/${host}/${port}`;
    if (error instanceof DnsError) return `${prefix} ${host}: Name does not resolve\n${device}: Invalid argument\n`;
    if (!(error instanceof NetworkError)) throw error;
    return `${device}: ${error.code === 'ECONNREFUSED' ? 'Connection refused' : 'Operation timed out'}\n`;
  }
}

/** Waits until the port accepts connections, or gives up. */
async function waitForPort(process: Process, host: string, port: string): Promise<void> {
  const { clock, stdout, stderr } = process;
  await stdout.write(`Waiting for ${host}:${port}...\n`);
  for (let attempt = 1; ; attempt++) {
    const error = await connectionError(process, host, port);
    if (!error) return;
    await stderr.write(error);
    if (attempt === ATTEMPTS_MAX) return;
    await clock.sleep(RETRY_MS);
    const date = new Date(clock.wallMs()).toUTCString().replace(/(\w+), (\d+) (\w+) (\d+) (\S+) GMT/, '$1 $3 $2 $5 UTC $4');
    await stdout.write(`${date.replace(/ 0(?=\d )/, '  ')} retrying to connect to ${host}:${port} (${attempt + 1}/${ATTEMPTS_MAX})\n`);
  }
}

const unescaped = (text: string): string => new URLSearchParams(`v=${text.replace(/[+&]/g, encodeURIComponent)}`).get('v')!;

/**
 * Waits for MongoDB as the entrypoint does. Returns the environment, with the URL's host and login copied to the separate
 * ME_CONFIG_MONGODB_* variables if the application would use the URL. Those are the variables that ../facts lists as required.
 */
export async function prepareMongoExpress(process: Process): Promise<Process['env']> {
  const { ME_CONFIG_MONGODB_URL: url = '', ...env } = process.env;
  const [, user, password = '', host, port = '27017'] = SINGLE_HOST_URL.exec(url) ?? [];
  if (!host) return process.env;
  const hasFile = env['ME_CONFIG_MONGODB_URL_FILE'] ?? process.files.stat('/app/config.js');
  const usesUrl = !setting(process, 'ME_CONFIG_MONGODB_SERVER') && !hasFile;
  await waitForPort(process, host, port);
  if (!usesUrl) return env;
  const login = { ME_CONFIG_MONGODB_ADMINUSERNAME: unescaped(user ?? ''), ME_CONFIG_MONGODB_ADMINPASSWORD: unescaped(password) };
  return { ...env, ...login, ME_CONFIG_MONGODB_SERVER: `${host}:${port}` };
}
