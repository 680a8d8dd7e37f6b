/** Programs of Kubernetes on a machine: each is of the release that its package has, which it tells. */
import { RELEASE_VARIABLE, releaseOf } from '#releases';
import type { Program } from '#host';
import { containerd } from './containerd.ts';
import { daemon } from './daemon.ts';
import { installedRelease, type ReleasedPackage } from './database.ts';

/** The program as the package on its machine has it. */
export const packaged =
  (name: ReleasedPackage, program: Program): Program =>
  (process) => {
    const env = { ...process.env, [RELEASE_VARIABLE]: installedRelease(process.files, name) };
    return program({ ...process, env });
  };

/** The daemons of a node, for those who ask for their versions. */
export const daemons = (): ReadonlyMap<string, Program> =>
  new Map([
    [
      'kubelet',
      packaged(
        'kubelet',
        daemon((process) => `Kubernetes ${releaseOf(process).version}`),
      ),
    ],
    [
      'kube-proxy',
      packaged(
        'kubelet',
        daemon((process) => `Kubernetes ${releaseOf(process).version}`),
      ),
    ],
    ['containerd', containerd],
    ['runc', daemon(() => 'runc version 1.3.0\ncommit: v1.3.0-0-g4ca628d1\nspec: 1.2.1\ngo: go1.23.8\nlibseccomp: 2.5.4')],
  ]);
