/** What Go programs answer on their command line before they start. The texts of Kubernetes' components are those of 1.33. */
// @covers src/control-plane/apiserver/flag-help.ts
// @covers src/control-plane/apiserver/flag-types.ts
// @covers src/control-plane/controllers/manager/flag-help.ts
// @covers src/control-plane/controllers/manager/flag-types.ts
// @covers src/control-plane/scheduler/flag-help.ts
// @covers src/control-plane/scheduler/flag-types.ts
// @covers src/node/kube-proxy/flag-help.ts
// @covers src/node/kube-proxy/flag-types.ts
// @covers src/node/kubelet/flag-help.ts
// @covers src/node/kubelet/flag-types.ts
// @covers src/os/host/machine/with-flags.ts
import { kubeApiserver } from '#apiserver';
import { COMPONENT_FLAGS, LEADER_FLAGS, SERVING_FLAGS } from '#client';
import { etcd } from '#etcd';
import type { Program } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import { kubeScheduler, schedulerFlags } from '#scheduler';
import { declareFlags, type FlagNames } from '#stdlib';
import { describe, expect, it } from 'vitest';
import { coreDns } from '#coredns';
import { kubeProxy, proxyFlags } from '#kube-proxy';
import { ETCD } from '../../../current-release.ts';
import { webhookCertgen } from '../../../../src/addons/ingress/certgen.ts';
import { metricsServer } from '../../../../src/addons/metrics-server/metrics-server.ts';
import { API_SERVER_FLAGS } from '../../../../src/control-plane/apiserver/flag-types.ts';
import { withManual } from '../../../../src/kubernetes/client/component-help.ts';
import { apiServerFlags } from '../../../../src/control-plane/apiserver/flag-help.ts';
import { controllerManagerFlags } from '../../../../src/control-plane/controllers/manager/flag-help.ts';
import { kubeletFlags } from '../../../../src/node/kubelet/flag-help.ts';
import { CONTROLLER_MANAGER_FLAGS } from '../../../../src/control-plane/controllers/manager/flag-types.ts';
import { controllerManager } from '../../../../src/control-plane/controllers/manager/manager.ts';
import { parseEtcdFlags } from '../../../../src/control-plane/etcd/command-line.ts';
import { configOf } from '../../../../src/control-plane/etcd/config.ts';
import { KUBELET_FLAGS } from '../../../../src/node/kubelet/flag-types.ts';
import { PROXY_FLAGS } from '../../../../src/node/kube-proxy/flag-types.ts';
import { executablesOf } from '#containerd/oci';
import { agnhost } from '../../../../src/images/catalog/entries/agnhost.ts';
import { httpEchoImage } from '../../../../src/images/catalog/entries/http-echo.ts';
import { SCHEDULER_FLAGS } from '../../../../src/control-plane/scheduler/flag-types.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

const component = (program: Program, printsUsage = false): Program =>
  withManual(
    program,
    { name: 'component', about: 'About.', flags: 'Flags:\nsecure-port|int|6443|port for HTTPS', printsUsage },
    () => 'v1',
  );

const PROGRAMS: Readonly<Record<string, Program>> = {
  'kube-apiserver': component(kubeApiserver),
  'kube-scheduler': component(kubeScheduler),
  'kube-controller-manager': component(controllerManager([])),
  'kube-proxy': component(kubeProxy, true),
  etcd,
  coredns: coreDns,
  'metrics-server': metricsServer,
  certgen: webhookCertgen,
  agnhost: executablesOf(agnhost.programs)['/agnhost']!,
  'http-echo': executablesOf(httpEchoImage.programs)['/http-echo']!,
};

async function run(line: string): Promise<{ code: number | undefined; output: string }> {
  const [name = '', ...argv] = line.split(' ');
  const simulation = createTestSimulation('flags');
  const host = await simulation.powerOn({ name: 'host', address: '10.0.0.11', zone: 'a' });
  let output = '';
  const stderr = { write: (text: Uint8Array | string) => Promise.resolve(void (output += String(text))), close: () => undefined };
  const child = host.spawn(PROGRAMS[name]!, { name, argv, stdout: stderr, stderr });
  return { code: (await simulation.settle(child.exit, 1_000, 'the end')).code, output };
}

const notBoolean = (flag: string): string =>
  `Error: invalid argument "ture" for "--${flag}" flag: strconv.ParseBool: parsing "ture": invalid syntax\n`;

describe('the command line of a Go program', () => {
  it.each([
    ['kube-scheduler --leader-elect=ture', 1, notBoolean('leader-elect')],
    ['kube-scheduler --leader-elect false', 1, 'Error: "kube-scheduler" does not take any arguments, got ["false"]\n'],
    ['kube-scheduler -x', 1, "Error: unknown shorthand flag: 'x' in -x\n"],
    ['kube-scheduler --bind-address=x', 1, 'Error: invalid argument "x" for "--bind-address" flag: failed to parse IP: "x"\n'],
    ['kube-scheduler --version=True', 0, 'v1\n'],
    ['kube-scheduler --version=raw', 0, 'v1\n'],
    ['kube-scheduler kube-scheduler -v 2 --leader_elect --help=false', 1, 'no configuration has been provided'],
    ['kube-controller-manager --allocate-node-cidrs=ture', 1, notBoolean('allocate-node-cidrs')],
    ['kube-controller-manager --node-monitor-period=5', 1, 'flag: time: missing unit in duration "5"\n'],
    ['kube-apiserver --profiling=ture', 1, notBoolean('profiling')],
    ['kube-apiserver --this-is-very-wrong', 1, 'Error: unknown flag: --this-is-very-wrong\n'],
    ['kube-apiserver -v=2 --etcd-servers', 1, 'Error: flag needs an argument: --etcd-servers\n'],
    ['kube-apiserver -v=2 --etcd-servers x', 1, 'service-account-issuer is a required flag'],
    ['kube-proxy --wrong', 1, 'print the version and exit\n\nError: unknown flag: --wrong\n'],
    ['kube-proxy -h', 0, 'About.\n\nUsage:\n  component [flags]'],
    ['etcd --force-new-cluster=ture', 2, 'invalid boolean value "ture" for -force-new-cluster: parse error\nUsage:'],
    ['etcd --experimental-typo', 2, 'flag provided but not defined: -experimental-typo\n'],
    ['etcd --force-new-cluster false', 1, "'false' is not a valid flag"],
    ['etcd -version', 0, `etcd Version: ${ETCD.version}\n`],
    ['coredns -cnof x', 2, 'flag provided but not defined: -cnof\n'],
    ['coredns -conf x y', 1, 'extra command line arguments: [y]\n'],
    ['metrics-server --kubelet-insecure-tls=ture', 1, notBoolean('kubelet-insecure-tls')],
    ['certgen patch --patch-mutating=ture', 1, notBoolean('patch-mutating')],
    ['agnhost serve-hostname --http=ture', 1, notBoolean('http')],
    ['agnhost serve-hostname -tcp=True', 1, "Can't server TCP/UDP mode and HTTP mode at the same time"],
    ['agnhost logs-generator -t 1 -d=1ms --other', 0, 'Warning: --other has no effect in this lab\n'],
    ['http-echo -status-code=ok', 2, 'invalid value "ok" for flag -status-code: parse error\n'],
  ])('%s', async (line, code, text) => {
    const answer = await run(line);
    expect(answer.output).toContain(text);
    expect(answer.code).toBe(code);
  });

  it("gives etcd every spelling of Go's booleans, after one dash or two", () => {
    const config = configOf(
      parseEtcdFlags(['-name', 'a', '--client-cert-auth=True', '-pre-vote=0'], releaseNamed(CURRENT)),
      releaseNamed(CURRENT),
    );
    expect(config).toMatchObject({ name: 'a', clientTls: { clientCertAuth: true }, preVote: false });
  });

  it.each<[string, string, FlagNames[]]>([
    ['kube-apiserver', apiServerFlags, [SERVING_FLAGS, API_SERVER_FLAGS]],
    ['kube-scheduler', schedulerFlags, [SERVING_FLAGS, LEADER_FLAGS, SCHEDULER_FLAGS]],
    ['kube-controller-manager', controllerManagerFlags, [SERVING_FLAGS, LEADER_FLAGS, CONTROLLER_MANAGER_FLAGS]],
    ['kube-proxy', proxyFlags, [PROXY_FLAGS]],
    ['kubelet', kubeletFlags, [KUBELET_FLAGS]],
  ])('accepts every flag in the help of %s, as a boolean where the help shows no type', (_, manual, tables) => {
    const types = new Map([COMPONENT_FLAGS, ...tables].flatMap(declareFlags).map(({ name, type }) => [name, type]));
    const rows = manual.split('\n').flatMap((line) => (line.includes('|') ? [line.split('|')] : []));
    expect(rows.filter(([name = '', type]) => !types.has(name) || (types.get(name) === 'bool') !== (type === ''))).toEqual([]);
  });
});
