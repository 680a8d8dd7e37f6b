/** Watches the files under /proc/sys that change the kernel's behavior. */
import type { Files } from '../storage/files.ts';
import type { PodLinks } from './kernel.ts';

/** The paths of the parameters that have an effect. */
export const KERNEL_PARAMETERS = Object.freeze({
  ipForward: '/proc/sys/net/ipv4/ip_forward',
  /** Another name for ip_forward. */
  allForwarding: '/proc/sys/net/ipv4/conf/all/forwarding',
  /** This file exists only while the br_netfilter module is loaded. */
  bridgeFilter: '/proc/sys/net/bridge/bridge-nf-call-iptables',
  nonlocalBind: '/proc/sys/net/ipv4/ip_nonlocal_bind',
  hostname: '/proc/sys/kernel/hostname',
});

export const readParameter = (files: Files, path: string): string | undefined =>
  files.stat(path)?.kind === 'file' ? files.readText(path).trim() : undefined;

/** Watches the parameter files and applies each change. A new host name affects only processes that start afterward. */
export function followParameters(files: Files, links: PodLinks, facts: { hostname: string }): void {
  const { ipForward, allForwarding, bridgeFilter, hostname } = KERNEL_PARAMETERS;
  const read = (path: string): string | undefined => readParameter(files, path);
  const apply = (): void =>
    links.setForwarding({ isOn: parseInt(read(ipForward) ?? '1') !== 0, filtersBridge: Number(read(bridgeFilter)) > 0 });
  const mirror = (from: string, to: string) => (): void => {
    const [value, other] = [read(from), read(to)];
    if (value && other !== undefined && value !== other) files.write(to, `${value}\n`);
    apply();
  };
  files.watch(ipForward, mirror(ipForward, allForwarding));
  files.watch(allForwarding, mirror(allForwarding, ipForward));
  files.watch(bridgeFilter, apply);
  files.watch(hostname, () => void (facts.hostname = read(hostname) || facts.hostname));
}
