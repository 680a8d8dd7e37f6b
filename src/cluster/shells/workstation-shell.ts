/** Lists the programs that the workstation's shell finds by name. */
import type { workstation } from '#contracts';
import { lazyProgram, type Program } from '#host';
import { kubectl, kubectlCompleter, kubectlWithPlugins, kustomize } from '#kubectl';
import { curlWith, download, edit, genericPrograms, manWith, shell, wgetWith, yq, type Completer, type Programs } from '#shell';
import { lazyTool } from '../lazy/programs.ts';
import { builtInPage } from './built-in-pages.ts';
import { helm, withHelmCompletion } from './helm-tools.ts';
import { workstationHint } from './missing-commands.ts';
import { addPackageTools, upgradable } from './workstation-packages.ts';

const loadTools = () => import('../lazy/workstation-tools.ts');
const loadMinikube = () => import('../lazy/minikube.ts');
const loadDatabaseClients = () => import('../lazy/database-clients.ts');

/** These clients reach a database through `kubectl port-forward` or a node port. Each comes from the named image. */
const DATABASE_CLIENTS = { mongosh: 'mongo', mysql: 'mysql', psql: 'postgres', 'redis-cli': 'redis' } as const;

/** Tab completion for the workstation's programs. */
export const workstationCompleter: Completer = withHelmCompletion(kubectlCompleter(upgradable('kubectl', kubectl)));

/** The programs of the workstation's shell: the generic ones and the tools of a Kubernetes administrator. */
export function workstationPrograms(askLab: workstation.AskLab, git?: Program): Programs {
  const programs = Object.assign(genericPrograms(), { hintFor: workstationHint });
  const addTool = (name: string, pick: (tools: Awaited<ReturnType<typeof loadTools>>) => Program) =>
    programs.set(name, lazyProgram(loadTools, pick));
  for (const name of ['openssl', 'scp', 'timedatectl']) addTool(name, ({ commonTools }) => commonTools().get(name)!);
  programs.set('kubectl', kubectlWithPlugins(programs));
  programs.set('curl', curlWith(builtInPage));
  programs.set('wget', wgetWith(builtInPage));
  programs.set('k', kubectlWithPlugins(programs));
  addTool('etcdctl', ({ etcdctl }) => etcdctl(programs));
  addTool('benchmark', ({ benchmark }) => benchmark);
  programs.set(
    'kubeadm',
    lazyTool(({ kubeadm }) => kubeadm),
  );
  programs.set('helm', helm);
  programs.set('kustomize', upgradable('kubectl', kustomize));
  programs.set(
    'minikube',
    lazyProgram(loadMinikube, ({ minikubeWith, addonManifests }) =>
      minikubeWith({ programs, askLab, addons: Object.keys(addonManifests) }),
    ),
  );
  for (const [name, image] of Object.entries(DATABASE_CLIENTS))
    programs.set(
      name,
      lazyProgram(loadDatabaseClients, ({ databaseClient }) => databaseClient(image, name)),
    );
  if (git) programs.set('git', git);
  programs.set('edit', edit);
  programs.set('download', download);
  programs.set('yq', yq);
  programs.set('man', manWith(programs));
  addTool('ssh', ({ ssh }) => ssh);
  programs.set(
    'etcdutl',
    lazyTool(({ etcdSnapshotTool }) => etcdSnapshotTool),
  );
  addPackageTools(programs);
  addTool('sudo', ({ sudo }) => sudo(programs));
  for (const name of ['sh', 'bash']) programs.set(name, shell({ programs, completer: workstationCompleter }));
  return programs;
}
