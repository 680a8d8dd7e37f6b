/**
 * sshd starts a shell for a client with a certificate from the lab's CA or an authorized key.
 * One streaming RPC carries the session's input, output and terminal events.
 */
import type { page } from '#contracts';
import {
  createPipe,
  createPseudoTerminal,
  RpcError,
  NetworkError,
  serveRpc,
  type ByteReader,
  type ByteWriter,
  type Child,
  type Files,
  type Process,
  type Program,
  type PseudoTerminal,
  type RpcCall,
  type RpcStream,
} from '#host';
import { bytesOf } from '#stdlib';
import { fileLines, type User } from '../system/accounts.ts';
import { admit, portsOf, readServerConfig, SSHD_CONFIG, type ServerConfig } from './access.ts';
import { createAgent, removeAgent } from './agent-socket.ts';
import { ALIVE, HOST_CERTIFICATE, HOST_KEY, OPEN, USER_CA, type FromClient, type FromServer, type OpenRequest } from './protocol.ts';
import { uplinkToClient } from './uplink.ts';

/** Reads /etc/environment. Like pam_env, it drops `export`, comments and the quotes around a value, but expands nothing. */
const systemVariables = (files: Files): [name: string, value: string][] =>
  fileLines(files, '/etc/environment').flatMap((line) => {
    const [, name, value = ''] = /^\s*(?:export )?(\w+)=([^#]*)/.exec(line) ?? [];
    return name ? [[name, value.replace(/^["'](.*?)["']?$/, '$1')]] : [];
  });

function loginEnvironment({ files }: Process, { user, home }: User, terminalName: string | undefined): Record<string, string> {
  return {
    HOME: home,
    USER: user,
    LOGNAME: user,
    SHELL: '/bin/bash',
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    LANG: 'C.UTF-8',
    EDITOR: 'vi',
    PS1: '\\u@\\h:\\w\\$ ',
    ...(terminalName !== undefined && { TERM: terminalName }),
    ...Object.fromEntries(systemVariables(files)),
  };
}

/** Forwards the requests of the `edit` and `download` commands to the ssh client, and passes its replies back. */
function pageRequests(send: (message: FromServer) => Promise<void>): {
  requestPage: page.RequestHandler;
  onReply(id: number, reply: page.Reply): void;
} {
  const pending = new Map<number, (reply: page.Reply) => void>();
  let nextId = 1;
  const requestPage: page.RequestHandler = (request) =>
    new Promise((resolve) => {
      const id = nextId++;
      pending.set(id, resolve);
      send({ id, request }).catch(() => resolve({ error: 'the ssh connection is closed' }));
    });
  return {
    requestPage,
    onReply(id, reply) {
      pending.get(id)?.(reply);
      pending.delete(id);
    },
  };
}

function hintFor(reason: string, { user, caller, keys, installsKey }: OpenRequest, hasCertificate: boolean): string {
  if (reason.startsWith('Invalid')) return `\n(This machine has no such user. Log in as root, or add one with "useradd -m ${user}".)`;
  if (hasCertificate || !reason.startsWith('Failed publickey')) return '';
  const asRoot = `Install your key with "sudo ssh-copy-id -i KEY ${user}@HOST".`;
  if (installsKey) return `\n(This machine's ${SSHD_CONFIG} forbids the login that ssh-copy-id needs. ${asRoot})`;
  if (user === 'root' && !caller) return `\n(The lab has no password logins. ${asRoot})`;
  const first = keys.length > 0 ? 'Install your key' : 'Create a key with ssh-keygen, and install it';
  return `\n(The lab has no password logins. ${first} with "ssh-copy-id ${caller ?? user}@HOST".)`;
}

/** Returns the user for a login. If it's refused, logs the reason and throws RpcError. */
async function authenticate({ files, stderr }: Process, config: ServerConfig, request: OpenRequest, { peer }: RpcCall): Promise<User> {
  const hasCertificate = peer.certificate !== undefined;
  const caller = request.caller && admit(files, config, { ...request, user: request.caller }, hasCertificate);
  const user = typeof caller === 'object' ? caller : admit(files, config, request, hasCertificate);
  if (typeof user === 'string') {
    await stderr.write(`${user} from ${peer.address} port ${peer.port}\n`);
    throw new RpcError('PermissionDenied', `Permission denied (publickey).${hintFor(user, request, hasCertificate)}`);
  }
  if (/\/(nologin|false)$/.test(user.shell)) throw new RpcError('PermissionDenied', 'This account is currently not available.');
  if (!files.stat('/root')) files.makeDirectory('/root', { recursive: true, mode: 0o700 });
  return user;
}

async function serveSession(
  process: Process,
  config: ServerConfig,
  shell: Program,
  stream: RpcStream<OpenRequest | FromClient, FromServer>,
  call: RpcCall,
): Promise<void> {
  const opening = (await stream.receive()) as OpenRequest | undefined;
  if (!opening) return;
  const user = await authenticate(process, config, opening, call);
  const { requestPage, onReply } = pageRequests((message) => stream.send(message));
  const downloads = uplinkToClient((message) => stream.send(message));
  const writer = (name: 'stdout' | 'stderr'): ByteWriter => ({
    write: (chunk) => stream.send({ [name]: bytesOf(chunk) } as FromServer),
    close: () => undefined,
  });
  const pty =
    opening.terminal &&
    createPseudoTerminal(writer('stdout'), {
      size: opening.terminal,
      isTyped: opening.isTyped,
      commandLine: opening.commandLine,
      wantsMarks: opening.terminal.wantsMarks,
      requestPage: opening.terminal.hasPage ? requestPage : undefined,
      onSignal: (signal) => child.killGroup(signal),
    });
  const pipe = createPipe();
  const input: PseudoTerminal['keyboard'] = pty?.keyboard ?? pipe.writer;
  let asked: Promise<void> | undefined;
  const askForInput = (): Promise<void> => (asked ??= stream.send({ wantsInput: true }).catch(() => input.close()));
  const stdin: ByteReader = { ...pipe.reader, read: () => askForInput().then(() => pipe.reader.read()) };
  const agent =
    opening.agentKeys && config.settings.get('allowagentforwarding') !== 'no' && createAgent(process, user.credentials, opening.agentKeys);
  const child: Child = process.spawn(shell, {
    name: 'bash',
    argv: opening.command === undefined ? ['-l'] : ['-c', opening.command],
    env: { ...loginEnvironment(process, user, opening.env['TERM']), ...(agent && { SSH_AUTH_SOCK: agent }) },
    cwd: process.files.stat(user.home) ? user.home : '/',
    credentials: user.credentials,
    ...(pty?.stdio ?? { stdin, stdout: writer('stdout'), stderr: writer('stderr') }),
    privileged: true,
    isUser: true,
    uplink: opening.hasUplink ? downloads.uplink : undefined,
    ...(opening.login !== undefined && { checkpointKey: `login/${opening.login}` }),
  });
  const hangUp = (): void => {
    downloads.close();
    pty?.hangUp();
    child.kill('HUP');
  };
  call.signal.addEventListener('abort', hangUp, { once: true });
  const pump = async (): Promise<void> => {
    for (let message = await stream.receive(); message; message = await stream.receive()) {
      if ('stdin' in message) await input.write(message.stdin, message.isTyped);
      else if ('download' in message) downloads.onResult(message.download, message.result);
      else if ('stdinEnd' in message) input.close();
      else if ('resize' in message) pty?.resize(message.resize);
      else if ('reply' in message) onReply(message.id, message.reply);
    }
    input.close();
  };
  // If the shell has exited or the client disconnects, just close the input.
  pump().catch(() => input.close());
  const { code } = await child.exit;
  // Don't send a hangup after a clean logout, so that background jobs keep running.
  call.signal.removeEventListener('abort', hangUp);
  if (agent) removeAgent(process, agent);
  downloads.close();
  await stream.send({ exitCode: code });
}

/** The daemon of the `ssh` unit, which runs `shell` for each login. It exits with 255 if its keys are missing. */
export const sshd =
  (shell: Program): Program =>
  async (process) => {
    const { files, crypto, network } = process;
    const unknown = process.argv.find((word) => !['-D', '-e', '-t'].includes(word));
    if (unknown !== undefined) {
      await process.stderr.write(`sshd: the lab doesn't support ${unknown}. Its settings are in ${SSHD_CONFIG}, which -t checks.\n`);
      return 1;
    }
    if (![HOST_CERTIFICATE, HOST_KEY, USER_CA].every((path) => files.stat(path))) {
      await process.stderr.write('sshd: no hostkeys available -- exiting.\n');
      return 255;
    }
    const config = readServerConfig(files);
    for (const message of config.messages) await process.stderr.write(message);
    if (!config.isValid) return 255;
    if (process.argv.includes('-t')) return 0;
    const identity = {
      chain: crypto.certificatesFromPem(files.readText(HOST_CERTIFICATE)),
      key: crypto.keyFromPem(files.readText(HOST_KEY)),
    };
    const clientCas = crypto.certificatesFromPem(files.readText(USER_CA));
    let isListening = false;
    for (const port of portsOf(config)) {
      try {
        await network.listen(port, { identity, clientCas, clientAuth: 'request', ignoresDates: true }, (connection) =>
          serveRpc(connection, {
            unary: { [ALIVE]: () => Promise.resolve({}) },
            streaming: {
              [OPEN]: (stream: RpcStream<OpenRequest | FromClient, FromServer>, call) => serveSession(process, config, shell, stream, call),
            },
          }),
        );
      } catch (error) {
        if (!(error instanceof NetworkError) || error.code !== 'EADDRINUSE') throw error;
        await process.stderr.write(`error: Bind to port ${port} on 0.0.0.0 failed: Address already in use.\n`);
        continue;
      }
      isListening = true;
      await process.stderr.write(`Server listening on 0.0.0.0 port ${port}.\n`);
    }
    if (!isListening) {
      await process.stderr.write('fatal: Cannot bind any address.\n');
      return 255;
    }
    return new Promise<number>(() => undefined);
  };
