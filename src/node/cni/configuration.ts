/** Reads and builds the network configuration lists in /etc/cni/net.d (CNI 1.0), for the bridge plugin with host-local IPAM. */
import type { Files } from '#host';
import { errorMessage } from '#stdlib';

export const CNI_CONFIGURATION_DIRECTORY = '/etc/cni/net.d';
/** The file that the lab's own pod network writes. */
export const CNI_CONFIGURATION_PATH = `${CNI_CONFIGURATION_DIRECTORY}/10-bridge.conflist`;
export const LAB_NETWORK = 'cbr0';

/** The part of a plugin's configuration that the lab uses. */
export interface PluginConfiguration {
  readonly type: string;
  readonly isGateway?: boolean;
  readonly isDefaultGateway?: boolean;
  readonly ipMasq?: boolean;
  readonly ipam?: {
    readonly type?: string;
    readonly subnet?: string;
    readonly ranges?: readonly (readonly { readonly subnet: string }[])[];
  };
}

/** The part of a configuration list that the lab uses. */
export interface NetworkConfiguration {
  readonly cniVersion?: string;
  readonly name: string;
  readonly plugins: readonly PluginConfiguration[];
}

/** Builds the CNI configuration list for a node whose pods get their addresses from `podCidr`. */
export function configurationListOf(podCidr: string): string {
  const list = {
    cniVersion: '1.0.0',
    name: LAB_NETWORK,
    plugins: [
      {
        type: 'bridge',
        bridge: 'cni0',
        isGateway: true,
        ipMasq: false,
        hairpinMode: true,
        ipam: { type: 'host-local', dataDir: '/var/lib/cni/networks', routes: [{ dst: '0.0.0.0/0' }], ranges: [[{ subnet: podCidr }]] },
      },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  };
  return `${JSON.stringify(list, undefined, 2)}\n`;
}

/** Loads the first configuration file by name, as containerd does. On failure, returns containerd's error message. */
export function loadConfigurationList(files: Files, directory: string): NetworkConfiguration | string {
  const names = files.stat(directory)?.kind === 'directory' ? files.list(directory) : [];
  const name = names.find((entry) => /\.(conflist|conf|json)$/.test(entry));
  if (!name) return `no network config found in ${directory}`;
  const failure = (reason: string): string => `failed to load CNI config list file ${directory}/${name}: ${reason}`;
  try {
    const file = JSON.parse(files.readText(`${directory}/${name}`)) as NetworkConfiguration & PluginConfiguration;
    // .conf and .json files hold a single plugin.
    const list = name.endsWith('.conflist') ? file : { ...file, plugins: [file] };
    if (!list.name) return failure('error parsing configuration list: no name');
    if (!Array.isArray(list.plugins) || list.plugins.length === 0) return failure('error parsing configuration list: no plugins in list');
    return list.plugins.every(({ type }) => type) ? list : failure("error parsing configuration: missing 'type'");
  } catch (error) {
    return failure(`error parsing configuration list: ${errorMessage(error)}`);
  }
}

/** Like `loadConfigurationList`, but returns undefined on failure. */
export function readConfigurationList(files: Files, directory: string): NetworkConfiguration | undefined {
  const list = loadConfigurationList(files, directory);
  return typeof list === 'string' ? undefined : list;
}
