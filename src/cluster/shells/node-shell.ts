/** What the root shell of each machine finds by name: the generic programs and the tools of an administrator. */
import { withHelp, type ComponentManual } from '#client';
import { crictl } from '#crictl';
import { benchmark, etcdctl } from '#etcdctl';
import type { Program } from '#host';
import { kubeadmWith } from '#kubeadm';
import { kubectl, kubectlCompleter, kubectlWithPlugins } from '#kubectl';
import { kubeletFlags } from '#kubelet';
import { installedRelease, nodeTools, packaged, ssh, sudo } from '#node-tools';
import { curlWith, download, genericPrograms, manWith, shell, waitingEdit, wgetWith, yq, type Programs } from '#shell';
import type { NodeServices } from '#systemd';
import { builtInPage } from './built-in-pages.ts';
import { helm, withHelmCompletion } from './helm-tools.ts';
import { nodeHint } from './missing-commands.ts';

const KUBELET: ComponentManual = {
  name: 'kubelet',
  about: 'The kubelet registers its node with the API server and sees to it that the containers of the pods there run and are healthy.',
  flags: kubeletFlags,
};

/** The tools with which an administrator examines a machine. */
const EXAMINING =
  `systemctl journalctl crictl kubeadm openssl iptables iptables-save ipvsadm nft ps ss df ls cat less head tail grep vi nano edit
  sysctl swapon free hostname hostnamectl ip ifconfig`.split(/\s+/);
const TOLD_LETTERS_MAX = 200;

/** Tells the trace that a tool runs. At its start, for one that follows a log ends only by a signal. */
const traced =
  (program: Program): Program =>
  (process) => {
    const line = [process.name, ...process.argv].join(' ').slice(0, TOLD_LETTERS_MAX);
    process.telemetry.span('exec', { 'process.command_line': line }).end();
    return program(process);
  };

/** The programs of a machine's shell; `more` are those that only its role has. */
export function nodePrograms(node: NodeServices, more: ReadonlyMap<string, Program> = new Map()): Programs {
  const programs = Object.assign(genericPrograms(), { hintFor: nodeHint });
  for (const [name, program] of [...nodeTools(node), ...more]) programs.set(name, program);
  programs.set('kubelet', withHelp(programs.get('kubelet')!, KUBELET));
  programs.set('crictl', packaged('cri-tools', crictl));
  programs.set('edit', waitingEdit);
  programs.set('download', download);
  programs.set('helm', helm);
  programs.set('yq', yq);
  programs.set('man', manWith(programs));
  programs.set('pager', programs.get('less')!);
  programs.set('curl', curlWith(builtInPage));
  programs.set('wget', wgetWith(builtInPage));
  // Debian's etcd-client is too old, so etcd's tools follow the release of kubectl.
  programs.set('etcdctl', packaged('kubectl', etcdctl(programs)));
  if (programs.has('etcdutl')) programs.set('etcdutl', packaged('kubectl', programs.get('etcdutl')!));
  programs.set('benchmark', benchmark);
  programs.set(
    'kubeadm',
    packaged('kubeadm', kubeadmWith(node.services, { kubeletVersion: (files) => installedRelease(files, 'kubelet') })),
  );
  for (const name of ['kubectl', 'k']) programs.set(name, packaged('kubectl', kubectlWithPlugins(programs)));
  for (const [name, program] of programs) if (EXAMINING.includes(name)) programs.set(name, traced(program));
  programs.set('ssh', ssh);
  programs.set('sudo', sudo(programs));
  for (const name of ['sh', 'bash'])
    programs.set(name, shell({ programs, completer: withHelmCompletion(kubectlCompleter(packaged('kubectl', kubectl))) }));
  return programs;
}
