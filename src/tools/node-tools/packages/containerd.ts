/** containerd's commands that print its version and its configuration. */
import type { Program } from '#host';
import { CONTAINERD_VERSION } from '#releases';

const CONFIG_FILE = '/etc/containerd/config.toml';

/** Returns the text of config.toml. kubeadm nodes use the systemd cgroup driver, which containerd's default configuration doesn't. */
export const containerdConfiguration = (hasSystemdCgroup: boolean): string => `version = 3

[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = 'registry.k8s.io/pause:3.10'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
  runtime_type = 'io.containerd.runc.v2'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = ${hasSystemdCgroup}

[plugins.'io.containerd.cri.v1.runtime'.cni]
  bin_dir = '/opt/cni/bin'
  conf_dir = '/etc/cni/net.d'
`;

const VERSION = `containerd containerd.io ${CONTAINERD_VERSION} cb1076646aa3740577fafbf3d914198b7fe8e3f7\n`;
const USAGE = 'USAGE:\n   containerd [--config FILE]\n   containerd config default|dump\n   containerd --version\n';

/** Handles `version`, `help` and `config`, and runs the daemon for any other command line. */
export const containerdCommand =
  (daemon: Program): Program =>
  async (process) => {
    const [command = '', verb] = process.argv;
    if (/^(?:-{0,2}version|-v)$/.test(command)) return process.stdout.write(VERSION).then(() => 0);
    if (/^(?:-{0,2}help|-h)$/.test(command)) return process.stdout.write(USAGE).then(() => 0);
    if (command !== 'config') return daemon(process);
    if (verb !== 'default' && verb !== 'dump') {
      await process.stderr.write(
        'USAGE:\n   containerd config command [command options]\n\nCOMMANDS:\n   default  Print the built-in settings\n   dump     Print the settings that apply on this machine\n',
      );
      return verb === undefined ? 0 : 1;
    }
    const hasFile = verb === 'dump' && process.files.stat(CONFIG_FILE) !== undefined;
    await process.stdout.write(hasFile ? process.files.readText(CONFIG_FILE) : containerdConfiguration(false));
    return 0;
  };
