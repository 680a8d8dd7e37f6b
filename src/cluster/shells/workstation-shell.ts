/** Lists the programs that the workstation's shell finds by name. */
import { addonManifests } from '#addons';
import type { workstation } from '#contracts';
import { benchmark, etcdctl } from '#etcdctl';
import { lazyProgram } from '#host';
import { kubectl, kubectlCompleter, kubectlWithPlugins, kustomize } from '#kubectl';
import { commonTools, ssh, sudo } from '#node-tools';
import { curlWith, download, edit, genericPrograms, manWith, shell, wgetWith, yq, type Completer, type Programs } from '#shell';
import { lazyTool } from '../lazy/programs.ts';
import { builtInPage } from './built-in-pages.ts';
import { etcdSnapshotTool } from './etcd-tools.ts';
import { helm, withHelmCompletion } from './helm-tools.ts';
import { workstationHint } from './missing-commands.ts';
import { addPackageTools, upgradable } from './workstation-packages.ts';

const loadMinikube = () => import('../lazy/minikube.ts');
const loadDatabaseClients = () => import('../lazy/database-clients.ts');

/** These clients reach a database through `kubectl port-forward` or a node port. Each comes from the named image. */
const DATABASE_CLIENTS = { mongosh: 'mongo', mysql: 'mysql', psql: 'postgres', 'redis-cli': 'redis' } as const;

/** Tab completion for the workstation's programs. */
export const workstationCompleter: Completer = withHelmCompletion(kubectlCompleter(upgradable('kubectl', kubectl)));

/** The programs of the workstation's shell: the generic ones and the tools of a Kubernetes administrator. */
export function workstationPrograms(askLab: workstation.AskLab): Programs {
  const programs = Object.assign(genericPrograms(), { hintFor: workstationHint });
  for (const [name, program] of commonTools()) programs.set(name, program);
  programs.set('kubectl', kubectlWithPlugins(programs));
  programs.set('curl', curlWith(builtInPage));
  programs.set('wget', wgetWith(builtInPage));
  programs.set('k', kubectlWithPlugins(programs));
  programs.set('etcdctl', etcdctl(programs));
  programs.set('benchmark', benchmark);
  // It's rarely typed here, so the workstation doesn't load it at boot.
  programs.set(
    'kubeadm',
    lazyTool(({ kubeadm }) => kubeadm),
  );
  programs.set('helm', helm);
  programs.set('kustomize', upgradable('kubectl', kustomize));
  programs.set(
    'minikube',
    lazyProgram(loadMinikube, ({ minikubeWith }) => minikubeWith({ programs, askLab, addons: Object.keys(addonManifests) })),
  );
  for (const [name, image] of Object.entries(DATABASE_CLIENTS))
    programs.set(
      name,
      lazyProgram(loadDatabaseClients, ({ databaseClient }) => databaseClient(image, name)),
    );
  programs.set('edit', edit);
  programs.set('download', download);
  programs.set('yq', yq);
  programs.set('man', manWith(programs));
  programs.set('ssh', ssh);
  programs.set('etcdutl', etcdSnapshotTool);
  addPackageTools(programs);
  programs.set('sudo', sudo(programs));
  for (const name of ['sh', 'bash']) programs.set(name, shell({ programs, completer: workstationCompleter }));
  return programs;
}
