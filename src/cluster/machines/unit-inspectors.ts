/** Answers the lab's questions about changes on a machine that haven't taken effect. */
import type { management } from '#contracts';
import type { FileAsRead, Machine } from '#host';
import { statOf, textAt, unitProblems, type Systemd } from '#systemd';
import { isShipped } from '../units/lab-unit.ts';

function copyState({ files, wallMs }: Machine, { target, name, text }: management.CopyQuestion): management.CopyState | undefined {
  const path = statOf(files, target)?.kind === 'directory' ? `${target}/${name}` : target;
  const copy = textAt(files, path);
  return copy === undefined ? undefined : { path, isSame: copy === text, ageMs: wallMs() - files.stat(path)!.modifiedMs };
}

function cgroupDriverProblem({ files, recorder, wallMs }: Machine): management.UnitProblem[] {
  const [kubelet, containerd] = ['kubelet', 'containerd'].map((name) => recorder.inspectors.get(`${name}/cgroup-driver`)?.(undefined));
  if (!kubelet || !containerd || kubelet === containerd) return [];
  const path = '/etc/containerd/config.toml';
  return [{ is: 'cgroup-driver', unit: 'kubelet', program: 'containerd', path, ageMs: wallMs() - (statOf(files, path)?.modifiedMs ?? 0) }];
}

function refusedManifests({ files, recorder, wallMs }: Machine): management.UnitProblem[] {
  const paths = (recorder.inspectors.get('kubelet/refused-manifests')?.(undefined) as string[] | undefined) ?? [];
  return paths.map((path) => ({
    is: 'refused-manifest',
    unit: 'kubelet',
    program: 'kubelet',
    path,
    ageMs: wallMs() - (statOf(files, path)?.modifiedMs ?? 0),
  }));
}

export function addUnitInspectors(machine: Machine, systemd: Systemd): void {
  const { kernel, recorder } = machine;
  const filesReadBy = (unit: string): readonly FileAsRead[] => {
    const answer = recorder.inspectors.get(`${systemd.services.get(unit)?.component}/files`);
    return (answer?.(undefined) as FileAsRead[] | undefined) ?? [];
  };
  // Leave out the lab's own setup unit, which a cluster from an earlier version gets only after its machines have joined.
  recorder.inspectors.set('units', () => [
    ...cgroupDriverProblem(machine),
    ...refusedManifests(machine),
    ...unitProblems({
      kernel,
      wallMs: machine.wallMs(),
      units: systemd.loadedUnits(),
      filesReadBy,
      isShipped: (path) => isShipped(kernel.root, path),
    }).filter(({ unit }) => unit !== 'kubeadm-join'),
  ]);
  recorder.inspectors.set('units/copy', (question) => copyState(machine, question as management.CopyQuestion));
}
