/** The packages of Docker, cri-dockerd and CRI-O. They install containerd, and the stand-ins in ../runtimes that lead to it. */
import { VENDOR_UNITS } from '#systemd';
import type { Package } from './package.ts';

export const DOCKER_VERSION = '28.2.2';
export const CRI_DOCKERD_VERSION = '0.3.17';
export const CRIO_VERSION = '1.33.0';

const unitText = (name: string, command: string): string => `[Unit]
Description=${name} (in the lab, containerd runs the containers)
After=containerd.service
Wants=containerd.service

[Service]
ExecStart=${command}
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`;

const socketText = (path: string): string => `[Socket]\nListenStream=${path}\n\n[Install]\nWantedBy=sockets.target\n`;

export const CRI_DOCKER_UNIT = unitText('cri-dockerd', '/usr/bin/cri-dockerd --container-runtime-endpoint fd://');
export const CRI_DOCKER_SOCKET = socketText('%t/cri-dockerd.sock');

const noteFor = (name: string): string => `The lab's only container runtime is containerd. It runs the pods in place of ${name}.`;

const DOCKER = {
  about: 'Stands in for Docker Engine',
  files: {
    [`${VENDOR_UNITS}/docker.service`]: unitText('Docker', '/usr/bin/dockerd'),
    [`${VENDOR_UNITS}/docker.socket`]: socketText('/run/docker.sock'),
  },
  unit: { name: 'docker', starts: true },
  // The socket exists before the daemon has started, as with docker.socket.
  // Docker's containerd.io comes without the CRI plugin, which the kubelet needs here.
  setUp: `mkdir -p /etc/docker; groupadd -rf docker
touch /run/docker.sock; chown root:docker /run/docker.sock; chmod 660 /run/docker.sock
if grep -qs '^disabled_plugins = ."cri".' /etc/containerd/config.toml; then
  sed -i 's/^disabled_plugins/#&/' /etc/containerd/config.toml; systemctl restart containerd
fi`,
  note: noteFor('Docker'),
};

const fromDocker = { origin: 'docker', version: `5:${DOCKER_VERSION}-1` } as const;

export const OTHER_RUNTIMES: readonly Package[] = [
  {
    ...DOCKER,
    ...fromDocker,
    name: 'docker-ce',
    programs: ['dockerd'],
    depends: ['containerd.io', 'docker-ce-cli'],
    conflicts: ['docker.io'],
  },
  { ...fromDocker, name: 'docker-ce-cli', about: 'Pulls images and runs containers', programs: ['engine/docker'] },
  ...['docker-buildx-plugin', 'docker-compose-plugin', 'docker-ce-rootless-extras'].map((name) => ({
    ...fromDocker,
    name,
    about: "Empty, because the lab doesn't simulate it",
    note: `The lab doesn't simulate ${name}, so its package is empty.`,
  })),
  { ...DOCKER, name: 'docker.io', version: `${DOCKER_VERSION}-1`, programs: ['dockerd', 'engine/docker'], depends: ['containerd'] },
  {
    name: 'cri-dockerd',
    version: `${CRI_DOCKERD_VERSION}-1`,
    about: "Stands in for Docker's CRI adapter",
    programs: ['cri-dockerd'],
    files: { [`${VENDOR_UNITS}/cri-docker.service`]: CRI_DOCKER_UNIT, [`${VENDOR_UNITS}/cri-docker.socket`]: CRI_DOCKER_SOCKET },
    unit: { name: 'cri-docker', starts: true },
    note: noteFor('Docker'),
  },
  {
    name: 'cri-o',
    aliases: ['cri-o-runc'],
    origin: 'cri-o',
    version: `${CRIO_VERSION}-1.1`,
    about: 'Stands in for CRI-O',
    programs: ['crio'],
    files: { [`${VENDOR_UNITS}/crio.service`]: unitText('CRI-O', '/usr/bin/crio'), '/etc/crio/crio.conf': `# ${noteFor('CRI-O')}\n` },
    depends: ['containerd'],
    unit: { name: 'crio', starts: false },
    setUp: 'mkdir -p /etc/crio/crio.conf.d',
    note: noteFor('CRI-O'),
  },
];

/** The script at get.docker.com. */
export const DOCKER_INSTALLER = `#!/bin/sh
# The lab's short version of Docker's installation script.
set -e
sudo curl -fsSL https://download.docker.com/linux/debian/gpg -o /etc/apt/keyrings/docker.asc
echo 'deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable' |
  sudo tee /etc/apt/sources.list.d/docker.list > /dev/null
sudo apt-get -qq update
sudo apt-get -qq install docker-ce
`;
