/** Stand-ins for the daemons of Docker, cri-dockerd and CRI-O. Each links its CRI socket to containerd's, which does the work. */
import { idleProgram, KERNEL_PARAMETERS, readIfFile, type Files, type Program } from '#host';
import { CONTAINERD_SOCKET } from '#releases';
import { directoryName } from '#shell';
import { errorMessage } from '#stdlib';
import { removeFile } from '../packages/contents.ts';
import { CRI_DOCKERD_VERSION, CRIO_VERSION, DOCKER_VERSION } from '../packages/other-runtimes.ts';
import { findAccount } from '../system/accounts.ts';
import { setLoaded } from '../system/loaded-modules.ts';

const DOCKERSHIM_SOCKET = '/run/dockershim.sock';
const DOCKER_SOCKET = '/run/docker.sock';
const DOCKER_SETTINGS = '/etc/docker/daemon.json';

/** `prepare` returns why the daemon can't start. */
const standIn =
  (version: string, socket: string, prepare?: (files: Files) => string | undefined): Program =>
  async (process) => {
    const { name, argv, files, stdout, stderr } = process;
    if (argv.some((word) => /^(--version|-v|version)$/.test(word)))
      return stdout.write(`${name} version ${version}, the lab's stand-in on containerd\n`).then(() => 0);
    const isCommand = /^\w/.test(argv[0] ?? '');
    const problem = isCommand ? `the lab doesn't simulate "${name} ${argv[0]!}". Use crictl.` : prepare?.(files);
    if (problem) return stderr.write(`${problem}\n`).then(() => 1);
    files.makeDirectory(directoryName(socket), { recursive: true });
    removeFile(files, socket);
    files.symlink(CONTAINERD_SOCKET, socket);
    await stderr.write(`The lab doesn't simulate ${name}, so its flags and settings have no effect. ${socket} leads to containerd.\n`);
    return idleProgram();
  };

/** Restores the file of Docker's API socket after a boot. Guides change its permissions, but nothing listens on it. */
function provideDockerSocket(files: Files): void {
  if (files.stat(DOCKER_SOCKET)) return;
  files.write(DOCKER_SOCKET, '', { mode: 0o660 });
  files.changeOwner(DOCKER_SOCKET, { uid: 0, gid: Number(findAccount(files, '/etc/group', 'docker')?.[2] ?? 0) });
}

/** Like Docker, it refuses a malformed daemon.json, loads br_netfilter and turns on forwarding. Guides for Docker rely on that. */
export const dockerd = standIn(DOCKER_VERSION, DOCKERSHIM_SOCKET, (files) => {
  try {
    JSON.parse(readIfFile(files, DOCKER_SETTINGS)?.trim() || '{}');
  } catch (error) {
    return `unable to configure the Docker daemon with file ${DOCKER_SETTINGS}: ${errorMessage(error)}`;
  }
  provideDockerSocket(files);
  setLoaded(files, 'br_netfilter', true);
  files.write(KERNEL_PARAMETERS.ipForward, '1\n');
  return undefined;
});

export const criDockerd = standIn(CRI_DOCKERD_VERSION, '/run/cri-dockerd.sock');

export const crio = standIn(CRIO_VERSION, '/run/crio/crio.sock');
