/** The network programs, by name. */
import type { Program } from '#host';
import { curl } from './curl.ts';
import { dig, host, nslookup } from './dns.ts';
import type { Programs } from '../../program.ts';
import { arp, bridge, ifconfig } from './interfaces.ts';
import { route } from './ip-route.ts';
import { ip } from './ip.ts';
import { lsof } from './lsof.ts';
import { nc } from './nc.ts';
import { ping } from './ping.ts';
import { netstat, ss, telnet, traceroute } from './sockets.ts';
import { tcpdump } from './tcpdump.ts';
import { wget } from './wget.ts';

/** Returns the network programs. `nc -e` looks up its command in `programs`. */
export const netPrograms = (programs: Programs): readonly (readonly [string, Program])[] => [
  ['curl', curl],
  ['wget', wget],
  ['ping', ping],
  ['nslookup', nslookup],
  ['dig', dig],
  ['host', host],
  ...['nc', 'ncat', 'netcat'].map((name) => [name, nc(programs)] as const),
  ['telnet', telnet],
  ['traceroute', traceroute],
  ['ip', ip],
  ['bridge', bridge],
  ['ifconfig', ifconfig],
  ['route', route],
  ['arp', arp],
  ['netstat', netstat],
  ['ss', ss],
  ['lsof', lsof],
  ['tcpdump', tcpdump],
];
