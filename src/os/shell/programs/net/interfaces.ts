/** What a process sees of its network: loopback, one interface, the pods' bridge and veths on a node; ifconfig, ip, route, arp. Only the bridge can be changed. */
import type { Kernel, Process } from '#host';
import { applet, UsageError, type Tool } from '../../applet.ts';
import { matchesPattern } from '../../pattern.ts';

/** One interface. */
interface Link {
  readonly name: string;
  readonly hardware: string | undefined;
  readonly address: string | undefined;
  readonly prefix: number;
  readonly mtu: number;
  /** The other end of a veth: `@if2`. */
  readonly peer?: string;
  readonly isDown?: boolean;
}

const macOf = (address: string): string =>
  `02:42:${address
    .split('.')
    .map((part) => Number(part).toString(16).padStart(2, '0'))
    .join(':')}`;

const bytesOf = (text: string, crypto: Process['crypto']): string =>
  Array.from(crypto.sha256(text).subarray(0, 4), (byte) => byte.toString(16).padStart(2, '0')).join('');

const subnetOf = (address: string): string => address.slice(0, address.lastIndexOf('.'));
const BRIDGE = 'cni0';
const POD_MTU = 1450;
const MTU = 1500;

const podsOf = (kernel: Kernel): readonly { readonly name: string; readonly addresses: readonly string[] }[] =>
  kernel.namespaces.list().filter(({ name }) => name !== 'host');

/** The interfaces of the namespace; on a node also the bridge and the pods' ends. */
function linksOf(process: Process): Link[] {
  const [address] = process.network.addresses;
  const links: Link[] = [{ name: 'lo', hardware: undefined, address: '127.0.0.1', prefix: 8, mtu: 65_536 }];
  if (address !== undefined)
    links.push({
      name: 'eth0',
      hardware: macOf(address),
      address,
      prefix: 24,
      mtu: process.peers ? POD_MTU : MTU,
      ...(process.peers ? { peer: '@if7' } : {}),
    });
  const pods = process.kernel && !process.peers ? podsOf(process.kernel) : [];
  const bridge = process.peers ? undefined : process.kernel?.podLinks.bridge();
  if (bridge) {
    const [own = '', prefix] = bridge.cidr.split('/');
    links.push({ name: BRIDGE, hardware: macOf(own), address: own, prefix: Number(prefix), mtu: POD_MTU, isDown: !bridge.isUp });
  }
  for (const { name, addresses } of pods)
    links.push({
      name: `veth${bytesOf(name, process.crypto)}`,
      hardware: macOf(addresses[0] ?? '0.0.0.0'),
      address: undefined,
      prefix: 0,
      mtu: POD_MTU,
      peer: '@if2',
    });
  return links;
}

/** A route: where to, over what. */
interface RouteLine {
  readonly to: string;
  readonly via?: string;
  readonly device: string;
  readonly source?: string;
}

function routesOf(process: Process): RouteLine[] {
  const links = linksOf(process).filter(({ name, address, isDown }) => name !== 'lo' && address !== undefined && !isDown);
  const direct = links.map(({ name, address, prefix }) => ({ to: `${subnetOf(address!)}.0/${prefix}`, device: name, source: address! }));
  const gateway = links[0] && { to: 'default', via: `${subnetOf(links[0].address!)}.1`, device: 'eth0' };
  const others =
    process.kernel && !process.peers ? process.kernel.routes().map(({ cidr, via }) => ({ to: cidr, via, device: 'eth0' })) : [];
  return [...(gateway ? [gateway] : []), ...[...others, ...direct].sort((a, b) => (a.to < b.to ? -1 : 1))];
}

const maskOf = (prefix: number): string => [0, 8, 16, 24].map((from) => 256 - 2 ** (8 - Math.min(8, Math.max(0, prefix - from)))).join('.');

/** Brings the bridge up or down, or deletes it. Throws UsageError for any other change. */
function changeLink(process: Process, device: string, change: string): number {
  if (!linksOf(process).some(({ name }) => name === device)) throw new UsageError(`Cannot find device "${device}"`);
  if (device !== BRIDGE || !['up', 'down', 'delete'].includes(change))
    throw new UsageError(`the lab can only bring ${BRIDGE} up or down, or delete it`, 2);
  const { podLinks } = process.kernel!;
  podLinks.setBridge(change === 'delete' ? undefined : { ...podLinks.bridge()!, isUp: change === 'up' });
  return 0;
}

/** ifconfig: all interfaces, or one. */
export const ifconfig = applet({ flags: 'av' }, async (process, options) => {
  const [wanted, ...change] = options.operands;
  if (change.length && process.kernel && !process.peers) return changeLink(process, wanted!, change.join(' '));
  if (change.length)
    throw new UsageError(process.isBusybox ? 'SIOCSIFFLAGS: Operation not permitted' : 'SIOCSIFADDR: Operation not permitted');
  const links = linksOf(process).filter(({ name }) => wanted === undefined || name === wanted);
  if (links.length === 0)
    throw new UsageError(
      process.isBusybox
        ? `${wanted!}: error fetching interface information: Device not found`
        : `${wanted!}: error fetching interface information: Device not found`,
    );
  const blocks = links.map(({ name, hardware, address, prefix, mtu, isDown }) => {
    const isLoopback = name === 'lo';
    const broadcast = address === undefined || isLoopback ? '' : `${subnetOf(address)}.255`;
    if (process.isBusybox)
      return [
        `${name.padEnd(10)}Link encap:${isLoopback ? 'Local Loopback  ' : `Ethernet  HWaddr ${hardware!.toUpperCase()}  `}`,
        ...(address === undefined
          ? []
          : [`          inet addr:${address}${broadcast ? `  Bcast:${broadcast}` : ''}  Mask:${maskOf(prefix)}`]),
        `          UP ${isLoopback ? 'LOOPBACK' : 'BROADCAST'} RUNNING${isLoopback ? '' : ' MULTICAST'}  MTU:${mtu}  Metric:1`,
      ].join('\n');
    return [
      `${name}: flags=${isLoopback ? '73<UP,LOOPBACK,RUNNING>' : isDown ? '4098<BROADCAST,MULTICAST>' : '4163<UP,BROADCAST,RUNNING,MULTICAST>'}  mtu ${mtu}`,
      ...(address === undefined
        ? []
        : [`        inet ${address}  netmask ${maskOf(prefix)}${broadcast ? `  broadcast ${broadcast}` : ''}`]),
      isLoopback ? '        loop  txqueuelen 1000  (Local Loopback)' : `        ether ${hardware!}  txqueuelen 1000  (Ethernet)`,
    ].join('\n');
  });
  await process.stdout.write(blocks.map((block) => `${block}\n\n`).join(''));
  return 0;
});

/** The options of `ip` that change what it prints. */
interface Display {
  readonly isBrief: boolean;
  readonly isOneLine: boolean;
  readonly family: string | undefined;
}

function linkText(link: Link, index: number, withAddress: boolean, { isOneLine, family }: Display): string {
  const isLoopback = link.name === 'lo';
  const flags = isLoopback ? 'LOOPBACK,UP,LOWER_UP' : `BROADCAST,MULTICAST${link.isDown ? '' : ',UP,LOWER_UP'}`;
  const state = isLoopback ? 'UNKNOWN' : link.isDown ? 'DOWN' : 'UP';
  const head = `${index}: ${link.name}${link.peer ?? ''}: <${flags}> mtu ${link.mtu} qdisc noqueue state ${state} group default qlen 1000`;
  const hardware = `    link/${isLoopback ? 'loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00' : `ether ${link.hardware!} brd ff:ff:ff:ff:ff:ff`}`;
  if (!withAddress) return `${head}${isOneLine ? '\\' : '\n'}${hardware}\n`;
  if (link.address === undefined) return isOneLine ? '' : `${head}\n${hardware}\n`;
  const address = [
    `    inet ${link.address}/${link.prefix}${isLoopback ? '' : ` brd ${subnetOf(link.address)}.255`} scope ${isLoopback ? 'host' : 'global'} ${link.name}`,
    '       valid_lft forever preferred_lft forever',
  ];
  if (isOneLine) return `${index}: ${link.name}${address.join('\\')}\n`;
  return `${[head, ...(family ? [] : [hardware]), ...address].join('\n')}\n`;
}

const routeLine = ({ to, via, device, source }: RouteLine): string =>
  `${to}${via === undefined ? '' : ` via ${via}`} dev ${device}${source === undefined ? '' : ` proto kernel scope link src ${source}`}\n`;

/** Others on the same network that were talked to. */
function neighboursOf(process: Process): string[] {
  const near = process.network.addresses[0] && subnetOf(process.network.addresses[0]);
  const remote = process.network.sockets().flatMap(({ remote: end }) => (end && subnetOf(end.address) === near ? [end.address] : []));
  return [...new Set([...(near === undefined ? [] : [`${near}.1`]), ...remote])].filter(
    (address) => !process.network.addresses.includes(address),
  );
}

const OBJECTS = ['address', 'link', 'route', 'neighbour', 'rule'] as const;

/** Prints one of iproute2's messages, which have no prefix, or BusyBox's version of it. */
async function refuse(process: Tool, message: string, exitCode: number, ofBusybox = message): Promise<never> {
  if (process.isBusybox) throw new UsageError(ofBusybox);
  await process.stderr.write(`${message}\n`);
  throw new UsageError('', exitCode);
}

const isVeth = ({ name }: Link): boolean => name.startsWith('veth');

/** The selectors of `ip address show` and `ip link show` that take a value. */
const SELECTORS = new Map<string, (link: Link, value: string) => boolean>([
  ['scope', ({ name, address }, scope) => address !== undefined && scope === (name === 'lo' ? 'host' : 'global')],
  ['type', ({ name, peer }, type) => type === (name === BRIDGE ? 'bridge' : peer && 'veth')],
  ['master', (link, master) => master === BRIDGE && isVeth(link)],
  ['label', ({ name }, pattern) => matchesPattern(name, pattern)],
]);

/** Returns the interfaces that the words after `show` select. Any word that isn't a keyword names a device. */
async function selectLinks(process: Tool, links: readonly Link[], args: readonly string[]): Promise<readonly Link[]> {
  let selected = links;
  let device: string | undefined;
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    const selector = SELECTORS.get(word);
    const value = selector || word === 'dev' ? args[++at] : word;
    if (value === undefined)
      return refuse(process, 'Command line is not complete. Try option "help"', 255, 'command line is not complete, try "help"');
    if (['to', 'group', 'vrf'].includes(word)) throw new UsageError(`the lab doesn't support the selector "${word}"`);
    // Every address in the lab is primary and permanent.
    if (word === 'primary' || word === 'permanent') continue;
    const duplicate = `either "dev" is duplicate, or "${value}" is`;
    if (selector) selected = selected.filter((link) => selector(link, value));
    else if (word === 'up') selected = selected.filter(({ isDown }) => !isDown);
    else if (device === undefined) device = value;
    else return refuse(process, `Error: ${duplicate} a garbage.`, 255, `${duplicate} garbage`);
  }
  if (device === undefined) return selected;
  if (!links.some(({ name }) => name === device))
    return refuse(process, `Device "${device}" does not exist.`, 1, `can't find device '${device}'`);
  return selected.filter(({ name }) => name === device);
}

/** Returns the name after `dev`, if there is one, and fails if no interface has it. */
async function deviceOf(process: Tool, args: readonly string[], exitCode = 1): Promise<string | undefined> {
  const device = args[args.indexOf('dev') + 1 || Infinity];
  if (device === undefined || linksOf(process).some(({ name }) => name === device)) return device;
  return refuse(process, `Cannot find device "${device}"`, exitCode, `can't find device '${device}'`);
}

async function showObject(process: Tool, object: (typeof OBJECTS)[number], args: readonly string[], display: Display): Promise<number> {
  const links = linksOf(process);
  const named = object === 'address' || object === 'link' ? await selectLinks(process, links, args) : links;
  const device = await deviceOf(process, args);
  const destination = /^(default$|\d)/.test(args[0] ?? '') ? args[0]!.replace('0.0.0.0/0', 'default') : undefined;
  // The lab's network has no IPv6.
  if (display.family === '6' && object !== 'link') return 0;
  const shown = object === 'address' && display.family ? named.filter(({ address }) => address !== undefined) : named;
  let text: string;
  if (object === 'address' || object === 'link')
    text = display.isBrief
      ? shown
          .map(
            ({ name, peer = '', address, prefix, hardware, isDown }) =>
              `${(name + peer).padEnd(16)} ${(name === 'lo' ? 'UNKNOWN' : isDown ? 'DOWN' : 'UP').padEnd(14)} ${object === 'link' ? (hardware ?? '00:00:00:00:00:00') : address === undefined ? '' : `${address}/${prefix}`}\n`,
          )
          .join('')
      : shown.map((link) => linkText(link, links.indexOf(link) + 1, object === 'address', display)).join('');
  else if (object === 'route')
    text = routesOf(process)
      .filter((one) => one.device === (device ?? one.device) && one.to === (destination ?? one.to))
      .map(routeLine)
      .join('');
  else if (object === 'neighbour')
    text = neighboursOf(process)
      .filter((address) => (device ?? 'eth0') === 'eth0' && address === (destination ?? address))
      .map((address) => `${address} dev eth0 lladdr ${macOf(address)} REACHABLE\n`)
      .join('');
  else text = '0:\tfrom all lookup local\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n';
  // Routes and neighbors don't repeat the device that was asked for.
  await process.stdout.write(device === undefined ? text : text.replaceAll(` dev ${device}`, ''));
  return 0;
}

/** ip address, link, route, neigh, rule: show; -br, -4, -o. */
export const ip = applet({ flags: '46osdrbc', long: { brief: 'b', oneline: 'o' }, stopAtOperand: true }, async (process, options) => {
  const [given, verb = 'show', ...args] = options.operands;
  if (given === undefined) throw new UsageError('Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }', 255);
  if (given === 'netns' && process.kernel && !process.peers) {
    if (!['show', 'list', 'ls'].includes(verb))
      throw new UsageError(`"netns ${verb}": the network plugin alone makes and enters namespaces here`);
    const names = podsOf(process.kernel).map(({ name }, at) => `${name} (id: ${at})\n`);
    await process.stdout.write(names.join(''));
    return 0;
  }
  const object = OBJECTS.find((name) => name.startsWith(given === 'neigh' ? 'neigh' : given));
  if (object === undefined) throw new UsageError(`Object "${given}" is unknown, try "ip help".`);
  if (object === 'route' && verb === 'get') {
    const [target = ''] = args;
    await process.stdout.write(
      `${target} via ${subnetOf(process.network.addresses[0] ?? '10.0.0.0')}.1 dev eth0 src ${process.network.addresses[0] ?? ''} uid 0 \n    cache \n`,
    );
    return 0;
  }
  const display = { isBrief: options.has('b'), isOneLine: options.has('o'), family: options.last('4', '6')?.name };
  const isShow = ['show', 'list', 'ls', 'lst'].some((name) => name.startsWith(verb));
  if (!isShow && linksOf(process).some(({ name }) => name === verb)) return showObject(process, object, [verb], display);
  if (!isShow && object === 'link' && process.kernel && !process.peers) {
    const [device = '', ...settings] = args.filter((word, at) => at > 0 || word !== 'dev');
    return changeLink(process, device, 'delete'.startsWith(verb) ? 'delete' : verb === 'set' ? settings.join(' ') : verb);
  }
  if (!isShow) throw new UsageError('RTNETLINK answers: Operation not permitted', 2);
  return showObject(process, object, args, display);
});

/** bridge link: the pods' ends at the node's bridge. */
export const bridge = applet({ flags: 'sdoc' }, async (process, options) => {
  const [object = 'link'] = options.operands;
  if (!'link'.startsWith(object)) throw new UsageError(`Object "${object}" is unknown, try "bridge help".`);
  const links = linksOf(process);
  const device = await deviceOf(process, options.operands, 255);
  const ports = links.filter((link) => isVeth(link) && link.name === (device ?? link.name));
  const line = (link: Link): string =>
    `${links.indexOf(link) + 1}: ${link.name}${link.peer ?? ''}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu ${link.mtu} master cni0 state forwarding priority 32 cost 2 \n`;
  await process.stdout.write(ports.map(line).join(''));
  return 0;
});

/** route: the routing table; -n. */
export const route = applet({ flags: 'nev' }, async (process, options) => {
  if (options.operands.length) throw new UsageError('SIOCADDRT: Operation not permitted', 7);
  const rows = routesOf(process).map(({ to, via = '0.0.0.0', device }) => {
    const [network = '', prefix = '0'] = to === 'default' ? ['0.0.0.0', '0'] : to.split('/');
    const shown = (address: string): string =>
      options.has('n') ? address : address === '0.0.0.0' ? (to === 'default' ? 'default' : '*') : address;
    const flags = via === '0.0.0.0' ? 'U' : 'UG';
    return `${shown(network).padEnd(15)} ${shown(via).padEnd(15)} ${maskOf(Number(prefix)).padEnd(15)} ${flags.padEnd(5)} 0      0        0 ${device}\n`;
  });
  await process.stdout.write(
    `Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n${rows.join('')}`,
  );
  return 0;
});

/** arp: neighbours; -n. */
export const arp = applet({ flags: 'nave' }, async (process) => {
  const rows = neighboursOf(process).map((address) => `? (${address}) at ${macOf(address)} [ether]  on eth0\n`);
  await process.stdout.write(rows.join(''));
  return 0;
});
