import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import { createKubectlBench } from '../../kubectl-bench.ts';

let bench: Workbench;
beforeEach(async () => {
  ({ bench } = await createKubectlBench());
});

describe('kubectl create', () => {
  it('makes objects from generators, on the client and on the server', async () => {
    expect((await bench.run('kubectl create deployment gen --image=busybox --dry-run=client -o yaml -- sleep 3600')).stdout).toBe(
      'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  labels:\n    app: gen\n  name: gen\nspec:\n  replicas: 1\n  selector:\n    matchLabels:\n      app: gen\n  strategy: {}\n  template:\n    metadata:\n      labels:\n        app: gen\n    spec:\n      containers:\n      - command:\n        - sleep\n        - "3600"\n        image: busybox\n        name: busybox\n        resources: {}\nstatus: {}\n',
    );
    expect((await bench.run('kubectl create cm one --from-literal=a=1; kubectl create cm one --from-literal=a=1')).stdout).toBe(
      'configmap/one created\n',
    );
    expect((await bench.run('kubectl create secret generic')).stderr).toBe(
      "error: exactly one NAME is required, got 0\nSee 'kubectl create secret generic -h' for help and examples\n",
    );
    expect(
      (await bench.run('kubectl create secret generic s --from-literal=k=v --dry-run=client -o jsonpath={.data.k} | base64 -d')).stdout,
    ).toBe('v');
  });
});
