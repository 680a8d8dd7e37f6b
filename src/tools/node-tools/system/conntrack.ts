/** `conntrack -L` lists the kernel's tracked connections. */
import type { Process, Program, SocketInfo } from '#host';

const VERSION = 'conntrack v1.4.7 (conntrack-tools)';
/** How long Linux remembers an established connection without traffic: five days. */
const ESTABLISHED_SECONDS = 431_999;

const tupleText = (from: SocketInfo['local'], to: SocketInfo['local']): string =>
  `src=${from.address} dst=${to.address} sport=${from.port} dport=${to.port}`;

/** Formats each connection once, even if both of its ends are local. The direction from the client comes first, and then the reply's. */
function entriesOf(sockets: readonly SocketInfo[]): string[] {
  const serverPorts = new Set(sockets.filter(({ state }) => state === 'LISTEN').map(({ local }) => local.port));
  const lines = sockets.flatMap(({ local, remote }) => {
    if (!remote) return [];
    const [client, server] = serverPorts.has(local.port) ? [remote, local] : [local, remote];
    return `tcp      6 ${ESTABLISHED_SECONDS} ESTABLISHED ${tupleText(client, server)} ${tupleText(server, client)} [ASSURED] mark=0 use=1\n`;
  });
  return [...new Set(lines)];
}

export const conntrack: Program = async ({ argv, network, stdout, stderr }: Process) => {
  if (argv[0] === '-V' || argv[0] === '--version') return stdout.write(`${VERSION}\n`).then(() => 0);
  if (argv[0] !== '-L' && argv[0] !== '--dump') {
    await stderr.write(`${VERSION}: the lab supports only -L, because an entry disappears when its connection closes\n`);
    return 2;
  }
  if (argv.length > 1) await stderr.write(`conntrack: warning: the lab ignores ${argv.slice(1).join(' ')}\n`);
  const lines = entriesOf(network.sockets());
  await stdout.write(lines.join(''));
  await stderr.write(`${VERSION}: ${lines.length} flow entries have been shown.\n`);
  return 0;
};
