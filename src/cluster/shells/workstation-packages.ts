/** The workstation gets kubectl and kubeadm from pkgs.k8s.io as a node does, so a learner can upgrade them along with the cluster. */
import type { Program } from '#host';
import { installedRelease, packaged } from '#node-tools';
import { releaseNamed } from '#releases';
import { lazyTool } from '../lazy/programs.ts';

/** The program stays as the workstation came with it until apt has changed its package. */
export const upgradable =
  (name: 'kubeadm' | 'kubectl', program: Program): Program =>
  (process) =>
    (installedRelease(process.files, name) === releaseNamed(process.installation?.kubernetesVersion).version
      ? program
      : packaged(name, program))(process);

export function addPackageTools(programs: Map<string, Program>): void {
  for (const name of ['kubectl', 'k', 'etcdctl', 'etcdutl']) programs.set(name, upgradable('kubectl', programs.get(name)!));
  programs.set('kubeadm', upgradable('kubeadm', programs.get('kubeadm')!));
  // All other packages come from the apt that containers have too.
  const [forDebian, forKubernetes] = [programs.get('apt-get')!, lazyTool(({ aptGet }) => aptGet)];
  const apt: Program = (process) =>
    (process.argv.some((word) => /^(update|upgrade|kubeadm|kubectl)(=|$)/.test(word)) ? forKubernetes : forDebian)(process);
  programs.set('apt', apt).set('apt-get', apt);
  for (const [name, tool] of [
    ['apt-cache', 'aptCache'],
    ['apt-mark', 'aptMark'],
    ['gpg', 'gpg'],
  ] as const)
    programs.set(
      name,
      lazyTool((tools) => tools[tool]),
    );
}
