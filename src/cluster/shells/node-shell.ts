/** The commands in a machine's root shell: generic utilities and administration tools. */
import { crictl } from '#crictl';
import { benchmark, etcdctl } from '#etcdctl';
import type { Program } from '#host';
import { kubeadmWith } from '#kubeadm';
import { kubectl, kubectlCompleter, kubectlWithPlugins } from '#kubectl';
import { installedVersion, nodeTools, ssh, sudo } from '#node-tools';
import { curlWith, download, genericPrograms, manWith, shell, waitingEdit, wgetWith, yq, type Programs } from '#shell';
import type { NodeServices } from '#systemd';
import { builtInPage } from './built-in-pages.ts';
import { etcdSnapshotTool } from './etcd-tools.ts';
import { helm, withHelmCompletion } from './helm-tools.ts';
import { asInstalledKubectl } from './installed-kubectl.ts';
import { nodeHint } from './missing-commands.ts';

/** The tools with which an administrator examines a machine. Each run of one is recorded as a span. */
const TRACED_TOOLS =
  `systemctl journalctl crictl kubeadm openssl iptables iptables-save ipvsadm nft ps ss df ls cat less head tail grep vi nano edit
  sysctl swapon free hostname hostnamectl ip ifconfig`.split(/\s+/);
const TRACED_LENGTH_MAX = 200;

/**
 * Wraps a tool so that it records a span when it starts. Waiting for the exit wouldn't work, because a tool that follows a log runs until
 * it's killed.
 */
const traced =
  (program: Program): Program =>
  (process) => {
    const line = [process.name, ...process.argv].join(' ').slice(0, TRACED_LENGTH_MAX);
    process.telemetry.span('exec', { 'process.command_line': line }).end();
    return program(process);
  };

/** Returns a machine's tools. `table` holds all of the machine's programs, for tools that start other programs. */
export function nodePrograms(node: NodeServices, table: Programs): Programs {
  const programs = Object.assign(genericPrograms(), { ofFile: table.ofFile!, hintFor: nodeHint });
  for (const [name, program] of nodeTools(node)) programs.set(name, program);
  programs.set('crictl', crictl);
  programs.set('edit', waitingEdit);
  programs.set('download', download);
  programs.set('helm', helm);
  programs.set('yq', yq);
  programs.set('man', manWith(table));
  programs.set('pager', programs.get('less')!);
  programs.set('curl', curlWith(builtInPage));
  programs.set('wget', wgetWith(builtInPage));
  programs.set('etcdctl', etcdctl(programs));
  programs.set('etcdutl', etcdSnapshotTool);
  programs.set('benchmark', benchmark);
  programs.set('kubeadm', kubeadmWith(node.services, { kubeletVersion: (files) => installedVersion(files, 'kubelet') }));
  programs.set('kubectl', kubectlWithPlugins(programs));
  programs.set('k', asInstalledKubectl(kubectlWithPlugins(programs)));
  for (const [name, program] of programs) if (TRACED_TOOLS.includes(name)) programs.set(name, traced(program));
  programs.set('ssh', ssh);
  programs.set('sudo', sudo(programs));
  for (const name of ['sh', 'bash'])
    programs.set(name, shell({ programs, completer: withHelmCompletion(kubectlCompleter(asInstalledKubectl(kubectl))) }));
  return programs;
}
