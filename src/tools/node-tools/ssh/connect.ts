/**
 * Connects ssh to a host. It trusts every host certificate from the lab's CA, so it never asks about a new host. An existing entry in
 * known_hosts must still match.
 */
import { createRpcClient, localAddressOf, NetworkError, type DialOptions, type Process, type RpcClient } from '#host';
import { fileLines } from '../system/accounts.ts';
import { keyInLine } from './access.ts';
import { findAgent } from './agent-socket.ts';
import { SshError, userPath } from './command.ts';
import { defaultIdentities, loadIdentity, publicKeyLine } from './keys.ts';
import { HOST_CERTIFICATE, HOST_KEY, SSH_PORT, USER_CA } from './protocol.ts';
import type { Settings } from './settings.ts';

export const KNOWN_HOSTS = '~/.ssh/known_hosts';
export const CONNECT_TIMEOUT_SECONDS = 30;

const FAILURES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  ETIMEDOUT: 'Connection timed out',
  EHOSTUNREACH: 'No route to host',
  ENETUNREACH: 'Network is unreachable',
  ECONNRESET: 'Connection reset by peer',
};

export const isLineOfHost = (line: string, host: string): boolean => line.split(/\s/)[0]!.split(',').includes(host);

const dialOptions = ({ files, crypto }: Process, timeoutSeconds: number): DialOptions => ({
  rootCas: files.stat(USER_CA) ? crypto.certificatesFromPem(files.readText(USER_CA)) : [],
  // Verify the name `localhost`, which every host certificate has, so that a machine can be reached at any of its addresses.
  serverName: 'localhost',
  timeoutMs: timeoutSeconds * 1_000,
  ignoresDates: true,
});

export async function fetchHostKey(process: Process, host: string, port: number, timeoutSeconds: number): Promise<string> {
  if (!Number.isInteger(port) || port < 1 || port > 65_535) throw new SshError(`Bad port '${port}'`);
  const address = localAddressOf(process.files, host);
  if (address === undefined) throw new SshError(`ssh: Could not resolve hostname ${host}: Name or service not known`);
  try {
    const probe = await process.network.dial(address, port, dialOptions(process, timeoutSeconds));
    probe.close();
    if (probe.peer.certificate) return publicKeyLine(probe.peer.certificate.publicKey);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    const mayBeOff = process.stderr.terminal && host !== address && (error.code === 'ETIMEDOUT' || error.code === 'EHOSTUNREACH');
    const hint = mayBeOff ? `\nIf the machine is off, run "minikube node start ${host}" on the workstation.` : '';
    if (error.code !== 'EPROTO')
      throw new SshError(`ssh: connect to host ${host} port ${port}: ${FAILURES[error.code] ?? error.message}${hint}`);
  }
  throw new SshError('Host key verification failed.');
}

async function checkKnownHosts(process: Process, settings: Settings, host: string, key: string): Promise<void> {
  const path = userPath(process, settings('userknownhostsfile')[0] ?? KNOWN_HOSTS);
  const known = fileLines(process.files, path).filter((line) => isLineOfHost(line, host));
  if (known.length === 0 || known.map(keyInLine).includes(keyInLine(key))) return;
  await process.stderr.write(
    `@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @\nOffending key in ${path}\n  remove with:\n  ssh-keygen -f "${path}" -R "${host}"\n`,
  );
  if (!/^(no|off)$/.test(settings('stricthostkeychecking')[0] ?? '')) throw new SshError('Host key verification failed.');
}

const offersOnlyNamedKeys = (settings: Settings): boolean => settings('identitiesonly')[0] === 'yes' && settings('identityfile').length > 0;

/** Returns the public keys that the user can authenticate with, from the agent and from identity files. */
export async function offeredKeys(process: Process, settings: Settings): Promise<string[]> {
  const keys = offersOnlyNamedKeys(settings) ? [] : (findAgent(process)?.keys ?? []);
  const named = settings('identityfile');
  for (const name of named.length > 0 ? named : defaultIdentities(process)) {
    const key = await loadIdentity(process, name);
    if (key) keys.push(key);
  }
  return keys;
}

/** Connects to a host's sshd. Root also offers the machine's own certificate, so it can log in without any setup. */
export async function connect(process: Process, settings: Settings, host: string): Promise<RpcClient> {
  const { files, crypto, network, clock, credentials } = process;
  const [port, timeoutSeconds] = [
    Number(settings('port')[0] ?? SSH_PORT),
    Number(settings('connecttimeout')[0]) || CONNECT_TIMEOUT_SECONDS,
  ];
  const address = localAddressOf(files, host);
  await checkKnownHosts(process, settings, host, await fetchHostKey(process, host, port, timeoutSeconds));
  const hasCertificate = credentials.uid === 0 && !offersOnlyNamedKeys(settings) && files.stat(HOST_CERTIFICATE) && files.stat(HOST_KEY);
  return createRpcClient(network, clock, address!, port, {
    ...dialOptions(process, timeoutSeconds),
    ...(hasCertificate && {
      identity: { chain: crypto.certificatesFromPem(files.readText(HOST_CERTIFICATE)), key: crypto.keyFromPem(files.readText(HOST_KEY)) },
    }),
  });
}
