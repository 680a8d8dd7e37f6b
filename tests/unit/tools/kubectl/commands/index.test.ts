import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { createGeneratorBench } from './generator-bench.ts';
import { createVerbBench } from './verb-bench.ts';

const refusals: readonly (readonly [line: string, stderr: string])[] = [
  ['run p --image="BAD IMAGE"', 'error: invalid image name "BAD IMAGE": invalid reference format'],
  ['run p --image=i --rm', 'error: --rm should only be used for attached containers'],
  ['run p --image=i --expose', 'error: --port must be set when exposing a service'],
];

describe('a generator refuses', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createGeneratorBench());
  });

  it.each(refusals)('kubectl %s', async (line, stderr) => {
    expect(await bench.run(`cd ~ && kubectl ${line}`)).toEqual({ stdout: '', stderr: `${stderr}\n`, code: 1 });
  });
});

const cases: readonly (readonly [line: string, stdout: string | RegExp, stderr: string, code: number])[] = [
  ['options', /^The following options can be passed to any command:\n\n {4}--as='':\n/, '', 0],
  ['completion bash', /^# bash completion/, '', 0],
  ['completion tcsh', '', `error: Unsupported shell type "tcsh".\nSee 'kubectl completion -h' for help and examples\n`, 1],
  ['plugin list', '', 'error: unable to find any kubectl plugins in your PATH\n', 1],
  ['certificate approve', '', 'error: one or more CSRs must be specified as <name> or -f <filename>\n', 1],
  ['debug p', '', 'error: you must specify --image when not using --copy-to.\n', 1],
  ['debug p --image=i --profile=x', '', 'error: unknown profile: x\n', 1],
  ['debug p --copy-to=q', '', 'error: you must specify --image, --set-image or command arguments.\n', 1],
  ['patch cm a --patch-file=nope', '', 'error: unable to read patch file: open nope: no such file or directory\n', 1],
  ['patch cm a', '', 'error: must specify --patch or --patch-file containing the contents of the patch\n', 1],
  ['get pods --subresource=status', '', 'error: subresource cannot be used when bulk resources are specified\n', 1],
  ['label pod p', '', 'error: at least one label update is required\n', 1],
  ['cordon', '', "error: USAGE: cordon NODE [flags]\nSee 'kubectl cordon -h' for help and examples\n", 1],
];

describe('kubectl', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createKubectlBench());
    bench.machine.files.write('/home/student/ca.crt', 'cert\n');
  });

  it.each(cases)('%s', async (line, stdout, stderr, code) => {
    const ran = await bench.run(`cd ~ && kubectl ${line}`);
    expect([ran.stderr, ran.code]).toEqual([stderr, code]);
    if (typeof stdout === 'string') expect(ran.stdout).toBe(stdout);
    else expect(ran.stdout).toMatch(stdout);
  });
});

type Case = readonly [line: string, stdout: string, stderr?: string, code?: number];
const verbCases: readonly Case[] = [
  ['kubectl cordon n1', 'node/n1 cordoned\n'],
  ['kubectl uncordon n1', 'node/n1 already uncordoned\n'],
  ['kubectl taint node n1 a=b:NoSchedule', 'node/n1 tainted\n'],
  ['kubectl taint node n1 a-', '', 'error: taint "a" not found\n', 1],
  [
    'kubectl taint node n1 a=b:Never',
    '',
    "error: invalid taint effect: Never, unsupported taint effect\nSee 'kubectl taint -h' for help and examples\n",
    1,
  ],
  [`kubectl patch cm conf --type=merge -p '{"data":{"color":"red"}}'`, 'configmap/conf patched\n'],
  [`kubectl patch cm conf --type=merge -p '{"data":{"color":"blue"}}'`, 'configmap/conf patched (no change)\n'],
  ['kubectl scale deploy web', '', 'error: required flag(s) "replicas" not set\n', 1],
  [
    'kubectl scale deploy web --replicas=-1',
    '',
    'error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0\n',
    1,
  ],
  ['kubectl scale deploy nope --replicas=2', '', 'Error from server (NotFound): deployments.apps "nope" not found\n', 1],
  ['kubectl scale deploy web --current-replicas=3 --replicas=2', '', 'error: Expected replicas to be 3, was 1\n', 1],
  ['kubectl scale deploy web --resource-version=7 --replicas=2', '', 'error: Expected resource version to be 7, was 1\n', 1],
  // The hashes are those of a real kubectl.
  ['kubectl create cm h --from-literal=a=b --append-hash --dry-run=client -o name', 'configmap/h-tgm746dk2t\n'],
  ['kubectl create cm h --append-hash --dry-run=client -o name', 'configmap/h-9927b88h56\n'],
  ['kubectl create secret generic h --from-literal=a=b --append-hash --dry-run=client -o name', 'secret/h-d5ctf29272\n'],
  ['kubectl events --for=pod', '', 'error: --for must be in resource/name form\n', 1],
  ['kubectl events --types=x', '', 'error: valid --types are Normal or Warning\n', 1],
  ['kubectl create --raw /x -f a --edit', '', 'error: --raw and --edit are mutually exclusive\n', 1],
  ['kubectl create --raw /x', '', 'error: must specify one of -f and -k\n', 1],
  ['kubectl delete --raw /x -f a -f b', '', 'error: --raw can only use a single local file or stdin\n', 1],
  ['kubectl set image deploy/web nginx=nginx:2', 'deployment.apps/web image updated\n'],
  ['kubectl set image deploy/web other=nginx:2', '', 'error: unable to find container named "other"\n', 1],
  ['kubectl set env deploy/web A=1', 'deployment.apps/web env updated\n'],
  ['kubectl set resources deploy/web --limits=cpu=1', 'deployment.apps/web resource requirements updated\n'],
  ['kubectl set serviceaccount deploy/web robot', 'deployment.apps/web serviceaccount updated\n'],
  ['kubectl rollout pause deploy/web', 'deployment.apps/web paused\n'],
  ['kubectl rollout resume deploy/web', '', 'error: deployments.apps "web" is not paused\n', 1],
  ['kubectl rollout restart deploy/web', 'deployment.apps/web restarted\n'],
  ['kubectl rollout restart cm/conf', '', 'error: configmaps "conf" restarting is not supported\n', 1],
  ['kubectl expose deploy web', 'service/web exposed\n'],
  ['kubectl expose cm conf --port=80', '', 'error: cannot expose a ConfigMap\n', 1],
  [
    'kubectl autoscale deploy web --min=5 --max=2',
    '',
    'error: --max=MAXPODS must be larger or equal to --min=MINPODS, max: 2, min: 5\n',
    1,
  ],
  ['kubectl top nodes', '', 'error: Metrics API not available\n', 1],
  ['kubectl replace -f missing.yaml', '', 'error: the path "missing.yaml" does not exist\n', 1],
  ['EDITOR=true kubectl edit cm conf', '', 'Edit cancelled, no changes made.\n'],
  ['EDITOR=false kubectl edit cm conf', '', 'error: there was a problem with the editor "false"\n', 1],
  ['EDITOR="sed -i s/blue/red/" kubectl edit cm conf', 'configmap/conf edited\n'],
];

describe('a verb', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createVerbBench());
  });

  it.each(verbCases.map((given) => ({ line: given[0], given })))('$line', async ({ given: [line, stdout, stderr = '', code = 0] }) => {
    expect(await bench.run(line)).toEqual({ stdout, stderr, code });
  });
});
