/** Warns about links, targets, checklist rows and `about` entries that name nothing on the cluster map. They don't keep the lesson from opening. */
import { completeSpec, planMachines } from '#spec';
import type { Problem } from './lesson-error.ts';
import type { Lesson, Step, Target } from './lesson.ts';
import { outlineOf } from './targets.ts';

const COMPONENTS = [
  ...['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager', 'etcd'],
  ...['kubelet', 'containerd', 'kube-proxy', 'coredns', 'metrics-server', 'workstation', 'load-balancer'],
  ...['haproxy', 'keepalived', 'kube-vip'],
];
/** The machines that the lab sets up. Without a number, a name stands for all of them. */
export const LAB_MACHINE = /^(?:control-plane|worker|etcd)(?:-\d+)?$/;
/** The names that a link may have although the map has no such item. They get their kind's look. */
const KINDS = ['kubectl', 'node', 'pod', 'service', 'volume'];

/** The views and panels that `#view/…` can open. */
export const VIEWS = [
  'learn',
  'practice',
  'task',
  'map',
  'dashboard',
  'files',
  'etcd',
  'compare',
  'drill',
  'help',
  'handbook',
  'selected',
  'faults',
  'requests',
  'browser',
  'cluster',
];

/** Whether a link's target exists. Besides views and components, it may be a pod or machine that one of the lesson's commands names. */
function isKnown(target: string, commands: ReadonlySet<string>): boolean {
  const [first = '', second] = target.split('/');
  if (first === 'view') return VIEWS.includes(second ?? '');
  if (KINDS.includes(target)) return true;
  return target
    .split('/')
    .every((name) => COMPONENTS.includes(name) || LAB_MACHINE.test(name) || commands.has(name) || commands.has(`${name}-`));
}

function targetsOf({ scene, guess }: Step): Target[] {
  const choices = guess && 'choices' in guess ? guess.choices : [];
  const parts = scene?.parts === 'all' ? [] : (scene?.parts ?? []);
  return [...parts, ...(scene?.focus ?? []), ...choices.flatMap(({ targets = [] }) => targets)];
}

/** Like `isKnown`, but a value can stand for any name, and the machine has to come first. */
function isKnownTarget(outline: string, commands: ReadonlySet<string>): boolean {
  const [first = '', second] = outline.split('/');
  if (second !== undefined && (LAB_MACHINE.test(second) || COMPONENTS.includes(first)) && ![first, second].includes('etcd')) return false;
  return outline.split('/').every((name) => name.includes('*') || name === 'kubectl' || isKnown(name.replace(/-$/, ''), commands));
}

/** Returns the IDs of the checklist rows that aren't machines of the cluster. The map labels only machines with their results. */
function rowsWithoutMachine(steps: readonly Step[], cluster: Lesson['cluster']): string[] {
  const rows = steps.flatMap(({ guess }) => (guess?.kind === 'rows' && guess.isChecklist ? guess.rows : []));
  if (rows.length === 0) return [];
  const machines = planMachines(completeSpec(cluster)).map(({ name }) => name);
  return rows.map(({ id }) => id).filter((id) => !machines.includes(id));
}

export function warningsOf(
  text: string,
  file: string,
  { about, cluster, steps, yourTurn }: Pick<Lesson, 'about' | 'cluster' | 'steps' | 'yourTurn'>,
): Problem[] {
  const targets = [...new Set([...steps, ...(yourTurn ? [yourTurn] : [])].flatMap(targetsOf))];
  const lines = text.split(/\r\n?|\n/);
  const commands = new Set(
    lines
      .filter((_, at) => !targets.some(({ line }) => line === at + 1))
      .filter((line) => /\b(?:kubectl|kubeadm|lab|ssh) |\b(?:name|hosts): /.test(line))
      .flatMap((line) => line.replace(/\]\(#.*?\)/g, '').split(/[^a-z0-9-]+/)),
  );
  const warning = (at: number, message: string): Problem => ({ file, line: at + 1, message });
  const links = lines.flatMap((line, at) =>
    [...line.matchAll(/\]\(#([a-z0-9/-]+)\)/g)]
      .filter(([, target]) => !isKnown(target!, commands))
      .map(([, target]) => warning(at, `the map has nothing named "${target}", so this link won't lead anywhere`)),
  );
  const strays = targets
    .filter(({ target }) => !isKnownTarget(outlineOf(target), commands))
    .map(({ target, line }) => warning(line - 1, `the map has nothing named "${outlineOf(target)}", so it can't point there`));
  const checklistAt = lines.findIndex((line) => /\bchecklist:/.test(line));
  const rows = rowsWithoutMachine(steps, cluster).map((id) => {
    const rowAt = lines.findIndex((line, at) => at > checklistAt && line.trimStart().startsWith(`${id}:`));
    return warning(
      Math.max(rowAt, checklistAt),
      `the cluster starts without a machine named "${id}", so the map can't show this row's result`,
    );
  });
  const aboutAt = lines.findIndex((line) => line.startsWith('about:'));
  const unknown = about.filter((name) => !COMPONENTS.includes(name));
  return [
    ...unknown.map((name) => warning(aboutAt, `"${name}" isn't a component; the components are ${COMPONENTS.join(', ')}`)),
    ...links,
    ...strays,
    ...rows,
  ];
}
