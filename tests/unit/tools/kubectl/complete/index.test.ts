/** Tab at the prompt, `kubectl __complete` and the script of `kubectl completion bash`. */
// @covers src/os/shell/completion.ts
import { beforeEach, describe, expect, it } from 'vitest';
import { kubectl, kubectlCompleter } from '#kubectl';
import { openPrompt, type Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
  const pod = (name: string, namespace: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace },
    spec: { initContainers: [{ name: 'prepare' }], containers: [{ name: 'web', ports: [{ containerPort: 80 }] }, { name: 'log' }] },
  });
  for (const name of ['web-1', 'web-2']) api.objects.set(`pods/default/${name}`, pod(name, 'default'));
  api.objects.set('pods/other/elsewhere', pod('elsewhere', 'other'));
  for (const name of ['default', 'other'])
    api.objects.set(`namespaces//${name}`, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
});

describe('kubectl __complete', () => {
  it.each([
    ['cre', 'create\tCreate new objects from manifests or from flags\n:4\n'],
    ['rollout st', 'status\tReport progress until the new pods are available\n:4\n'],
    ['get nod', 'nodes\n:4\n'],
    ['get pods,no', 'pods,nodes\n:4\n'],
    ['get pods web-1 ""', 'web-2\n:4\n'],
    ['get pod/w', 'pod/web-1\npod/web-2\n:4\n'],
    ['get pods -n ""', 'default\nother\n:4\n'],
    ['-n other get pods ""', 'elsewhere\n:4\n'],
    ['get pods --namespace=o', 'other\n:4\n'],
    ['get pods -o js', 'json\njsonpath\njsonpath-as-json\njsonpath-file\n:4\n'],
    ['logs web-1 -c ""', 'prepare\nweb\nlog\n:4\n'],
    ['logs web-1 l', 'log\n:4\n'],
    ['exec dep', 'deployments/\n:6\n'],
    ['port-forward web-1 ""', '80:80\n:4\n'],
    ['port-forward web-1 8080:', '8080:80\n:4\n'],
    ['rollout restart d', 'deployment\ndaemonset\n:4\n'],
    ['apply -f ""', 'json\nyaml\nyml\n:8\n'],
    ['config use-context ""', 'kubernetes-admin@kubernetes\n:4\n'],
    ['run x --restart=N', 'Never\n:4\n'],
    ['get nothing ""', ':4\n'],
    ['exec web-1 -- ca', ':0\n'],
  ])('%s', async (words, expected) => {
    expect((await bench.run(`kubectl __complete ${words}`)).stdout).toBe(expected);
  });

  it('offers flags that are not given yet', async () => {
    const { stdout } = await bench.run('kubectl __completeNoDesc delete pod x --now --');
    expect(stdout).toContain('--grace-period\n');
    expect(stdout).not.toContain('--now\n');
  });
});

describe('Tab', () => {
  const typed = async (keys: string): Promise<string> => {
    let screen = '';
    const { keyboard, exit } = openPrompt(bench, { columns: 120, rows: 24 }, (text) => (screen += text), {
      completer: kubectlCompleter(kubectl),
    });
    for (const key of keys.split(/(?<=\t)|(?=\r)/)) {
      await keyboard.write(key);
      await bench.run('sleep 1');
    }
    await keyboard.write('\x04');
    await bench.drive(exit);
    // eslint-disable-next-line no-control-regex -- control characters are the language of a terminal
    return screen.replace(/\x1b\[\?2004[hl]/g, '');
  };

  it('completes verbs, types and names', async () => {
    expect(await typed('kubectl cre\t\x01echo \r')).toContain('\r\nkubectl create\r\n');
    expect(await typed('kubectl get nod\t\x01echo \r')).toContain('\r\nkubectl get nodes\r\n');
  });

  it('completes an alias, with the script sourced or not', async () => {
    await bench.run('alias k=kubectl');
    expect(await typed('k get po\tweb-\t1 --names\to\t\x01echo \r')).toContain('\r\nk get pods web-1 --namespace other\r\n');
    const sourced = await bench.run('source <(kubectl completion bash) && complete -o default -F __start_kubectl k && complete -p k');
    expect(sourced).toEqual({ stdout: 'complete -o default -F __start_kubectl k\n', stderr: '', code: 0 });
    expect(await typed('k get po\tweb-\t2 --output=ya\t\x01echo \r')).toContain('\r\nk get pods web-2 --output=yaml\r\n');
  });
});
