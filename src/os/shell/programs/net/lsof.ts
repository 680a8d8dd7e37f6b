/** lsof lists the sockets of processes. The lab's processes keep no files open. It always acts as with -n and -P. */
import type { SocketInfo } from '#host';
import { applet, UsageError } from '../../applet.ts';
import { userName } from '../system/processes.ts';
import { ownerOf } from './sockets.ts';

const SELECTION = /^([46])?(tcp|udp)?(?:@([^:]+))?(?::([\d,-]+))?$/i;
const ONLY_SOCKETS = "the lab's lsof lists only sockets, because its processes keep no files open";

const textOf = ({ address, port }: SocketInfo['local']): string => `${address === '0.0.0.0' ? '*' : address}:${port}`;

/** Whether a socket matches an `-i` selection, `[4|6][tcp|udp][@ADDRESS][:PORTS]`. PORTS is a list of numbers and ranges. */
function isSelected(selection: string, { protocol, local, remote }: SocketInfo): boolean {
  const [, family, kind = protocol, address, ports = '0-65535'] = SELECTION.exec(selection)!;
  const ranges = ports.split(',').map((range) => range.split('-').map(Number));
  const matches = (end: SocketInfo['remote']): boolean =>
    end !== undefined &&
    (address ?? end.address) === end.address &&
    ranges.some(([from = 0, to = from]) => from <= end.port && end.port <= to);
  return family !== '6' && kind.toLowerCase() === protocol && [local, remote].some(matches);
}

/** lsof [-i [SELECTION]] [-s TCP:STATES] [-p PIDS] [-a] [-P] [-n] [-t] */
export const lsof = applet({ flags: 'Pnta', optionalValues: 'i', values: 'ps' }, async (process, options) => {
  const selections = [...options.values('i'), ...options.operands].filter((word) => word !== '');
  const wrong = selections.find((word) => !SELECTION.test(word));
  if (wrong) throw new UsageError(`${wrong}: ${ONLY_SOCKETS}. Select them with -i [tcp|udp][@ADDRESS][:PORT].`);
  const states = options.value('s')?.toUpperCase();
  if (states && !/^TCP:[\w,]+$/.test(states)) throw new UsageError("the lab's lsof supports only -s TCP:STATE[,STATE]");
  if (!options.has('i')) await process.stderr.write(`lsof: ${ONLY_SOCKETS}\n`);
  const pids = options.value('p')?.split(',').map(Number);
  // Without -a, a socket needs to match only one of -i and -p.
  const isEither = pids !== undefined && options.has('i') && !options.has('a');
  const rows = process.network
    .sockets()
    .filter(({ protocol, state }) => !states || protocol !== 'tcp' || states.split(/[:,]/).includes(state))
    .flatMap((socket) => {
      const owner = ownerOf(process, socket.owner);
      if (!owner) return [];
      const hasAddress = selections.length === 0 || selections.some((selection) => isSelected(selection, socket));
      const hasPid = pids?.includes(owner.pid) ?? true;
      return (isEither ? hasAddress || hasPid : hasAddress && hasPid) ? { ...socket, owner, pid: owner.pid, uid: owner.uid } : [];
    })
    .sort((a, b) => a.pid - b.pid);
  const lines = rows.map(({ owner, pid, uid, protocol, state, local, remote }, at) => {
    const who = `${owner.name.slice(0, 9).padEnd(9)} ${String(pid).padStart(5)} ${userName(process, uid)}`;
    const name = `${textOf(local)}${remote ? `->${textOf(remote)}` : ''}${protocol === 'udp' ? '' : ` (${state})`}`;
    return `${who} ${String(at + 3).padStart(4)}u  IPv4  ${20_000 + at}      0t0  ${protocol.toUpperCase()} ${name}\n`;
  });
  if (options.has('t')) await process.stdout.write([...new Set(rows.map(({ pid }) => `${pid}\n`))].join(''));
  else if (lines.length > 0) await process.stdout.write(`COMMAND     PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n${lines.join('')}`);
  return rows.length > 0 || process.argv.length === 0 ? 0 : 1;
});
