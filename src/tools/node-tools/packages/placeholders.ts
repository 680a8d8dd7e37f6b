/**
 * Placeholders for executables that must exist on a machine but can't be run by hand in the lab. They print the reason and exit with 1.
 * The stand-ins for other container runtimes load on first use.
 */
import { lazyProgram, type Program } from '#host';
import { CONTAINERD_VERSION } from '#releases';
import { CNI_PLUGINS, RUNC_VERSION, UNSIMULATED } from './catalog.ts';

const placeholder =
  (reason: string, version?: string): Program =>
  ({ name, argv, stdout, stderr }) =>
    version && ['--version', '-version', 'version', '-v'].includes(argv[0] ?? '')
      ? stdout.write(`${version}\n`).then(() => 0)
      : stderr.write(`${name}: ${reason}\n`).then(() => 1);

const loadStandIns = () => import('../runtimes/stand-ins.ts');
const loadDocker = () => import('../runtimes/docker.ts');

const ONLY_CONTAINERD = 'in the lab, only containerd can run this program. Use crictl to inspect containers.';

export const placeholderPrograms = (): (readonly [string, Program])[] => [
  [
    'runc',
    placeholder(ONLY_CONTAINERD, `runc version ${RUNC_VERSION}\ncommit: v1.3.0-0-g4ca628d1\nspec: 1.2.1\ngo: go1.23.8\nlibseccomp: 2.5.4`),
  ],
  ['containerd-shim-runc-v2', placeholder(ONLY_CONTAINERD, `containerd-shim-runc-v2:\n  Version:  v${CONTAINERD_VERSION}`)],
  ['engine/docker', lazyProgram(loadDocker, ({ docker }) => docker)],
  ['dockerd', lazyProgram(loadStandIns, ({ dockerd }) => dockerd)],
  ['cri-dockerd', lazyProgram(loadStandIns, ({ criDockerd }) => criDockerd)],
  ['crio', lazyProgram(loadStandIns, ({ crio }) => crio)],
  ...CNI_PLUGINS.map((name) => [name, placeholder(ONLY_CONTAINERD)] as const),
  ...['containerd-stress', 'chronyc', 'cfssl-certinfo', ...UNSIMULATED.flatMap(({ programs = [] }) => programs)].map(
    (name) => [name, placeholder("the lab doesn't simulate this program.")] as const,
  ),
];
