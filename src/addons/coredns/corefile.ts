/** Parses the subset of the Corefile syntax that kubeadm uses. Unknown plugins fail with CoreDNS's error. */
import type { Pattern } from '#stdlib';

export interface CorefilePlugin {
  readonly name: string;
  readonly args: readonly string[];
  readonly properties: readonly (readonly string[])[];
  /** The compiled pattern of `rewrite name regex`. */
  readonly pattern?: Pattern;
}

export interface ServerBlock {
  readonly zone: string;
  readonly port: number;
  readonly plugins: readonly CorefilePlugin[];
}

/** The plugins that the lab implements, plus the remaining ones in kubeadm's default Corefile. */
const KNOWN_PLUGINS = 'cache errors forward health hosts kubernetes loadbalance log loop prometheus ready reload rewrite'.split(' ');

/** The remaining plugins of the official CoreDNS build. They're accepted with a warning and have no effect. */
export const IGNORED_PLUGINS: readonly string[] =
  `acl any auto autopath azure bind bufsize cancel chaos clouddns debug dns64 dnssec dnstap erratic
  etcd file geoip grpc header import k8s_external local metadata minimal multisocket nsid on pprof root route53 secondary sign template timeouts
  tls trace transfer tsig view whoami`.split(/\s+/);

export const hasPlugin = ({ plugins }: ServerBlock, name: string): boolean => plugins.some((plugin) => plugin.name === name);

/** Normalizes a Corefile name to a query's form: lowercase, without the trailing dot. */
export const normalizeName = (name: string): string => name.toLowerCase().replace(/(.)\.$/, '$1');

export const isInZone = (name: string, zone: string): boolean => zone === '.' || `.${name}`.endsWith(`.${normalizeName(zone)}`);

/** Parses a plugin's argument as a nonnegative integer, or throws. */
export function wholeNumber(plugin: string, word: string): number {
  if (!/^\d+$/.test(word)) throw new Error(`plugin/${plugin}: "${word}" must be a whole number that isn't negative`);
  return Number(word);
}

/** Parses a Corefile into server blocks. Throws CoreDNS's real error messages. */
export function parseCorefile(text: string, path: string): ServerBlock[] {
  const blocks: ServerBlock[] = [];
  let zones: string[] | undefined;
  let plugins: { name: string; args: string[]; properties: string[][] }[] = [];
  let inPlugin = false;
  text.split('\n').forEach((raw, index) => {
    const tokens = raw.replace(/#.*/, '').trim().split(/\s+/).filter(Boolean);
    const opens = tokens.at(-1) === '{';
    if (opens) tokens.pop();
    if (tokens.length === 0 && !opens) return;
    if (tokens[0] === '}') {
      if (inPlugin) inPlugin = false;
      else if (zones) {
        for (const zone of zones) {
          const [name = '.', port = '53'] = zone.split(':');
          blocks.push({ zone: name, port: Number(port), plugins });
        }
        zones = undefined;
        plugins = [];
      }
    } else if (!zones) zones = tokens;
    else if (inPlugin) plugins.at(-1)!.properties.push(tokens);
    else {
      const [name = '', ...args] = tokens;
      if (!KNOWN_PLUGINS.includes(name) && !IGNORED_PLUGINS.includes(name))
        throw new Error(`${path}:${index + 1} - Error during parsing: Unknown directive '${name}'`);
      plugins.push({ name, args, properties: [] });
      inPlugin = opens;
    }
  });
  if (zones) throw new Error(`${path}:${text.split('\n').length} - Error during parsing: Unexpected EOF`);
  return blocks;
}
