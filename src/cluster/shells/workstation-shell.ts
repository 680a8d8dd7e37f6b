/** Lists the programs that the workstation's shell finds by name. */
import type { workstation } from '#contracts';
import { lazyProgram, type Program } from '#host';
import { kubectl, kubectlCompleter, kubectlWithPlugins, kustomize } from '#kubectl';
import { programOfFile, programText } from '#node-tools';
import { curlWith, download, edit, genericPrograms, manWith, shell, wgetWith, yq, type Completer, type Programs } from '#shell';
import { lazyTool } from '../lazy/programs.ts';
import { builtInPage } from './built-in-pages.ts';
import { helm, withHelmCompletion } from './helm-tools.ts';
import { asInstalledKubectl } from './installed-kubectl.ts';
import { workstationHint } from './missing-commands.ts';

const loadTools = () => import('../lazy/workstation-tools.ts');
const loadMinikube = () => import('../lazy/minikube.ts');
const loadDatabaseClients = () => import('../lazy/database-clients.ts');

/** The database clients, each with the image that it comes from. They reach a database through `kubectl port-forward` or a node port. */
const DATABASE_CLIENTS = { mongosh: 'mongo', mysql: 'mysql', psql: 'postgres', 'redis-cli': 'redis' } as const;

const COMMON_TOOLS =
  'arch git groupadd groupdel lscpu openssl scp ssh-add ssh-agent ssh-copy-id ssh-keygen ssh-keyscan timedatectl useradd userdel usermod';

export const workstationCompleter: Completer = withHelmCompletion(kubectlCompleter(asInstalledKubectl(kubectl)));

/**
 * Returns the workstation's preinstalled tools, which load in smaller chunks than a node's. `machineProgram` resolves all other
 * executables.
 */
export function workstationPrograms(askLab: workstation.AskLab, machineProgram?: Programs['ofFile']): Programs {
  const ofFile = (text: string): Program | undefined => programOfFile(programs, text) ?? machineProgram?.(text);
  const programs: Map<string, Program> = Object.assign(genericPrograms(), { ofFile, hintFor: workstationHint });
  const addTool = (name: string, pick: (tools: Awaited<ReturnType<typeof loadTools>>) => Program) =>
    programs.set(name, lazyProgram(loadTools, pick));
  for (const name of COMMON_TOOLS.split(' ')) addTool(name, ({ commonTools }) => commonTools().get(name)!);
  programs.set('kubectl', kubectlWithPlugins(programs));
  programs.set('curl', curlWith(builtInPage));
  programs.set('wget', wgetWith(builtInPage));
  programs.set('k', asInstalledKubectl(kubectlWithPlugins(programs)));
  addTool('etcdctl', ({ etcdctl }) => etcdctl(programs));
  addTool('benchmark', ({ benchmark }) => benchmark);
  programs.set(
    'kubeadm',
    lazyTool(({ kubeadm }) => kubeadm),
  );
  programs.set('helm', helm);
  programs.set('kustomize', asInstalledKubectl(kustomize));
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
  programs.set('edit', edit);
  programs.set('download', download);
  programs.set('yq', yq);
  programs.set('man', manWith(programs));
  addTool('ssh', ({ ssh }) => ssh);
  programs.set(
    'etcdutl',
    lazyTool(({ etcdSnapshotTool }) => etcdSnapshotTool),
  );
  for (const name of ['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg', 'gpg'])
    programs.set(name, (process) => process.machineProgram(programText(name))!(process));
  addTool('sudo', ({ sudo }) => sudo(programs));
  for (const name of ['sh', 'bash']) programs.set(name, shell({ programs, completer: workstationCompleter }));
  return programs;
}
