/** registry.k8s.io/e2e-test-images/agnhost: one binary with the subcommands of the conformance suite, on Alpine. Left out: SCTP, the registry and conversion of custom resources. */
import type { Program } from '#host';
import { fakeGitServer, net, noSnatTest, noSnatTestProxy, portForwardTester, tcpReset } from '../agnhost/connections.ts';
import { guestbook } from '../agnhost/guestbook.ts';
import { inClusterClient } from '../agnhost/in-cluster-client.ts';
import { mounttest } from '../agnhost/mounttest.ts';
import { netexec } from '../agnhost/netexec.ts';
import {
  connect,
  dnsServerList,
  dnsSuffix,
  entrypointTester,
  etcHosts,
  grpcHealthChecking,
  liveness,
  logsGenerator,
  pause,
  porter,
  serveHostname,
  testWebserver,
} from '../agnhost/small.ts';
import { webhook } from '../agnhost/webhook.ts';
import type { Image } from '../image.ts';
import { userland } from '../userland.ts';
import { vishStress } from './stress.ts';

const VERSION = '2.53';

/** A shell of the image's own, for netexec's /shell. */
const shellOfImage: Program = (process) => programs()['/bin/sh']!(process);

/** Name → what its help says, and its program. */
const subcommands: Readonly<Record<string, readonly [about: string, program: Program]>> = {
  connect: ['Opens a connection, or names the reason why it cannot', connect],
  'dns-server-list': ["Lists the host's DNS servers", dnsServerList],
  'dns-suffix': ["Lists the host's DNS suffixes", dnsSuffix],
  'entrypoint-tester': ['Prints the arguments it was given', entrypointTester],
  'etc-hosts': ["Prints the host's /etc/hosts file", etcHosts],
  'fake-gitserver': ['Answers as a git server', fakeGitServer],
  'grpc-health-checking': ['Serves the health service of gRPC', grpcHealthChecking],
  guestbook: ['Serves a guestbook that has replicas', guestbook],
  inclusterclient: ['Asks the API server for /healthz now and then', inClusterClient],
  liveness: ['Serves, healthy for ten seconds', liveness],
  'logs-generator': ['Writes lines of a log evenly', logsGenerator],
  mounttest: ['Makes and looks at files of volumes', mounttest],
  net: ['Runs tests of connections', net],
  netexec: ['Serves HTTP and UDP with endpoints for tests', netexec(shellOfImage)],
  'no-snat-test': ["Checks that a pod's address is not translated", noSnatTest],
  'no-snat-test-proxy': ['Hands such a check on', noSnatTestProxy],
  pause: ['Does nothing', pause],
  'port-forward-tester': ['Sends chunks to whoever connects', portForwardTester],
  porter: ['Serves what SERVE_PORT_<n> says on port n', porter],
  'serve-hostname': ['Serves the host name', serveHostname],
  stress: ['Uses processor and memory', vishStress],
  'tcp-reset': ['Resets the connections it gets', tcpReset],
  'test-webserver': ['Serves files over HTTP', testWebserver],
  webhook: ['Answers admission reviews', webhook],
};

const helpText = (): string =>
  `Usage:\n  app [command]\n\nAvailable Commands:\n${Object.entries(subcommands)
    .map(([name, [about]]) => `  ${name.padEnd(22)} ${about}\n`)
    .join('')}\nUse "app [command] --help" for more information about a command.\n`;

const agnhostProgram: Program = async (process) => {
  const [name, ...argv] = process.argv;
  if (name === '--version') return process.stdout.write(`app version ${VERSION}\n`).then(() => 0);
  if (name === undefined || name === 'help' || name === '--help' || name === '-h') return process.stdout.write(helpText()).then(() => 0);
  const [about, program] = (Object.hasOwn(subcommands, name) ? subcommands[name] : undefined) ?? [];
  if (!program) return process.stderr.write(`Error: unknown command "${name}" for "app"\nRun 'app --help' for usage.\n`).then(() => 1);
  if (argv[0] === '--help' || argv[0] === '-h') return process.stdout.write(`${about}\n\nUsage:\n  app ${name} [flags]\n`).then(() => 0);
  return process.exec(program, { name: 'agnhost', argv });
};

const programs = userland({ system: 'alpine', with: ['curl', 'dig', 'host'], own: { '/agnhost': agnhostProgram } });

/** The agnhost image. */
export const agnhost: Image = {
  repository: 'registry.k8s.io/e2e-test-images/agnhost',
  releases: [],
  versions: { lines: '2:57 1:0', latest: '' },
  sizeBytes: 51_706_353,
  entrypoint: ['/agnhost'],
  cmd: ['pause'],
  usage: { cpuMillis: 1, memoryBytes: 6_291_456 },
  programs,
};

/** registry.k8s.io/liveness, whose server fails after ten seconds. */
export const livenessImage: Image = {
  ...agnhost,
  repository: 'registry.k8s.io/liveness',
  releases: [{ version: '1.0', tags: ['latest', '1.0'] }],
  entrypoint: ['/agnhost', 'liveness'],
  cmd: [],
};

/** registry.k8s.io/serve_hostname, as old examples name it. */
export const serveHostnameImage: Image = {
  ...livenessImage,
  repository: 'registry.k8s.io/serve_hostname',
  releases: [{ version: 'v1.4', tags: ['latest', '1.1', '1.3', 'v1.4'] }],
  entrypoint: ['/agnhost', 'serve-hostname'],
};

/** registry.k8s.io/test-webserver. */
export const testWebserverImage: Image = {
  ...livenessImage,
  repository: 'registry.k8s.io/test-webserver',
  releases: [{ version: 'latest', tags: ['latest'] }],
  entrypoint: ['/agnhost', 'test-webserver'],
};
