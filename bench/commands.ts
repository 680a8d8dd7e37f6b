/** The URLs and commands that several benchmarks use. */

export const FIRST_COMMAND = 'kubectl get nodes';

export const withWorkers = (workers: number): string => `?controlPlanes=3&workers=${workers}`;

export const deploy = (pods: number): string =>
  `kubectl create deployment bench --image=nginx:1.27 --replicas=${pods} && kubectl rollout status deployment/bench`;
