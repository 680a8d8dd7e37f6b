/** A machine comes with its packages, apt's source list, keyring and index, as after the page "Installing kubeadm". */
import type { Files } from '#host';
import type { Release } from '#releases';
import { DEBIAN_PACKAGES, installedPackages, kubernetesPackages, writePackages } from './database.ts';
import { DEBIAN_INDEX, indexPath, indexText, repositoryUrl, SIGNING_KEY } from './repository.ts';

const SOURCE_LIST = '/etc/apt/sources.list.d/kubernetes.list';
const KEYRING = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';
/** Once this file exists, what an administrator deletes stays deleted. */
const MARKER = '/var/lib/cloud/instance/packages-installed';

function writeMissingFiles(files: Files, release: Release): void {
  const url = repositoryUrl(release.minor);
  const texts = {
    [SOURCE_LIST]: `deb [signed-by=${KEYRING}] ${url}/ /\n`,
    [KEYRING]: SIGNING_KEY,
    [indexPath(url)]: indexText(release),
    [DEBIAN_INDEX.path]: DEBIAN_INDEX.text,
    [MARKER]: 'done\n',
  };
  for (const [path, text] of Object.entries(texts)) {
    if (files.stat(path)) continue;
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    files.write(path, text, { mode: 0o644 });
  }
}

/** Sets up a new machine. One that an earlier version of the lab stored gets only what it lacks. */
export function providePackages(files: Files, release: Release, isWorkstation: boolean): void {
  if (files.stat(MARKER)) return;
  const kubernetes = kubernetesPackages(release);
  const wanted = isWorkstation
    ? kubernetes.filter(({ name }) => name === 'kubeadm' || name === 'kubectl').map((each) => ({ ...each, isHeld: false }))
    : [...kubernetes, ...DEBIAN_PACKAGES];
  const installed = installedPackages(files).map(({ name }) => name);
  writePackages(
    files,
    wanted.filter(({ name }) => !installed.includes(name)),
  );
  writeMissingFiles(files, release);
}

/** Moves a node's Kubernetes packages and their source list to another release. */
export function switchPackages(files: Files, release: Release): void {
  if (files.stat(SOURCE_LIST)) files.remove(SOURCE_LIST);
  writeMissingFiles(files, release);
  writePackages(files, kubernetesPackages(release));
}
