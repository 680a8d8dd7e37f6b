// @ts-check
/** Finds the tests of a source file or folder. The folders in `MIRRORS` repeat the source's paths. */
import { statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../paths.mjs';
import { filesIn } from './selection.mjs';

/**
 * - `file`: `A/b.test.ts` and `A/b.ASPECT.test.ts` need the source file `A/b`. For `A/index.test.ts`, the folder `A` is enough.
 * - `folder`: `A/NAME.test.ts` needs the folder `A`, and may have any name.
 *
 * @typedef {'file' | 'folder'} Mirror
 */

/** @type {Readonly<Record<string, Mirror>>} */
export const MIRRORS = { 'tests/unit': 'file', 'tests/browser': 'file', 'tests/simulation': 'folder', 'tests/page': 'folder' };

/**
 * Suites that are sorted by their input instead of by source path, by the source folder or file that they test.
 *
 * @type {Record<string, string[]>}
 */
export const OTHER_SUITES = {
  'addons/base': ['simulation/addons/prometheus', 'simulation/addons/ingress'],
  'addons/dns-client': ['simulation/addons/coredns'],
  'addons/manifests.ts': ['simulation/tools/workstation/install-addons'],
  'addons/proxy': ['simulation/addons/ingress', 'simulation/addons/gateway'],
  'addons/metrics-server': ['scenarios'],
  'cluster/images': [
    'simulation/load-balancing/power-loss',
    'simulation/kubernetes/releases/components',
    'simulation/tools/workstation/install-addons',
  ],
  'cluster/lazy': ['simulation/tools/workstation/install-addons', 'simulation/images/databases'],
  'cluster/machines': ['simulation/lab/hosts', 'simulation/lab/storage/stored'],
  'cluster/shells': [
    'simulation/tools/node-tools/packages',
    'simulation/tools/etcdctl',
    'simulation/cluster/components-from-binaries',
    'simulation/load-balancing/own-balancer',
  ],
  'cluster/units': ['simulation/tools/kubeadm/join'],
  'control-plane/apiserver': ['conformance/http', 'conformance/behaviours'],
  'control-plane/raft': ['vectors'],
  'images/agnhost/webhook.ts': ['practice/troubleshooting'],
  'images/catalog/entries': ['unit/images/agnhost', 'unit/images/base', 'unit/images/stand-in', 'simulation/tools/workstation/guestbook'],
  'images/facts': ['unit/images/stand-in'],
  'kubernetes/api': ['simulation/control-plane/apiserver/real-requests'],
  'kubernetes/apimachinery': ['conformance/http', 'simulation/control-plane/apiserver/real-requests'],
  'kubernetes/client/component.ts': ['simulation/kubernetes/lifecycle/component'],
  'kubernetes/releases/gates.ts': ['unit/kubernetes/client/component-gates'],
  'lab/api/classroom.ts': ['lessons/course', 'lessons/coach', 'practice/practice'],
  'lab/clusters/continuation.ts': ['simulation/lab/storage/stored'],
  'lab/workstation': ['simulation/tools/minikube', 'simulation/tools/workstation/course', 'simulation/addons/noisy-client'],
  lessons: ['lessons', 'practice'],
  'os/host/snapshot': ['simulation/lab/snapshots', 'simulation/lab/storage/stored'],
  'os/shell/bc': ['unit/os/shell/programs/index'],
  'os/shell/date': ['simulation/os/shell/programs/real-script-tools'],
  'os/shell/programs/net': ['simulation/addons/ingress', 'simulation/node/kube-proxy/services', 'simulation/tools/node-tools/guards'],
  'os/shell/programs/text': ['simulation/os/shell/sed'],
  'os/systemd': ['simulation/tools/node-tools/reboot', 'simulation/lab/snapshots/old-formats'],
  'tools/etcdctl': ['scenarios'],
  'tools/kubectl': ['scenarios'],
  'tools/kubectl/commands': ['simulation/tools/kubectl/releases'],
  'tools/kubectl/printers': ['simulation/tools/kubectl/commands/get'],
  'tools/node-tools/system': ['simulation/lab/faults/slow-disk', 'simulation/load-balancing/own-balancer'],
  'tools/node-tools/systemctl': ['simulation/os/systemd/systemd'],
  'tools/provisioning': ['simulation/cluster/one-pod', 'simulation/cluster/high-availability-external'],
  'tools/provisioning/certificates': ['simulation/lab/faults/certificates'],
  'ui/i18n': ['gates/voice'],
  // A page test follows a user through several folders. It isn't split, because each part would have to boot a cluster.
  course: ['page/authoring'],
  'ui/app/help': ['page/ui/features/course/handbook'],
  'ui/app/shell': ['page/ui/app/page-with-fake-lab', 'page/ui/state/course', 'page/start/links-and-hosting', 'page/workers/offline'],
  'ui/components': ['page/ui/app/page-with-fake-lab'],
  'ui/features/cluster/faults': ['page/ui/app/page-with-fake-lab'],
  'ui/features/cluster/panel': ['page/ui/app/page-with-fake-lab'],
  'ui/features/cluster/scenes/service': ['page/ui/features/cluster/scenes/control-plane-scenes', 'page/ui/features/cluster/replay'],
  'ui/features/cluster/state-chart': ['page/cluster/one-pod'],
  'ui/features/cluster/why': ['page/ui/features/course/task'],
  'ui/features/course/lesson': ['page/ui/features/course/steps/lesson-view'],
  'ui/features/course/quiz': ['page/ui/features/course/handbook'],
  'ui/features/course/task': ['page/ui/features/course/practice'],
  'ui/features/course/teach/class': ['page/ui/features/course/teach/assignments-and-results'],
  'ui/features/inspect/dashboard/logs': ['page/ui/features/inspect/dashboard/addons'],
  'ui/features/inspect/dashboard/monitoring': ['page/ui/features/inspect/dashboard/addons'],
  'ui/features/inspect/glossary': ['page/ui/features/course/handbook'],
  'ui/state': ['page/ui/app/page-with-fake-lab', 'page/ui/features/cluster/page-with-real-cluster', 'page/ui/state/course'],
  workers: ['page/cluster/one-pod', 'page/loader'],
};

/** @type {(path: string, folder: string) => boolean} */
const isWithin = (path, folder) => `${path}/`.startsWith(`${folder}/`);

/** @type {(path: string) => string} Drops every extension, so `a/b.aspect.test.ts` and `a/b.svelte.ts` both become `a/b`. */
const stemOf = (path) => path.replace(/\.[^/]*$/, '');

/** @type {(files: string[], folder: string) => string[]} The files directly in `folder`, or else in the nearest folder above it that has any. */
function nearest(files, folder) {
  const found = files.filter((file) => posix.dirname(file) === folder);
  const parent = posix.dirname(folder);
  return found.length > 0 || parent in MIRRORS || folder in MIRRORS ? found : nearest(files, parent);
}

/**
 * A folder has all the tests under its path. A file has the tests of its own name, or else those of the nearest folder in each mirror.
 *
 * @param {string} source A path from the repository's root, such as `src/node/kubelet/kubelet.ts`.
 * @returns {string[]}
 */
export function testsOf(source) {
  const subject = source.replace(/^src\//, '');
  const files = filesIn('.');
  const paths = Object.keys(MIRRORS).map((top) => `${top}/${subject}`);
  const isFolder = statSync(join(root, source)).isDirectory();
  const own = paths.flatMap((path) => files.filter((file) => (isFolder ? isWithin(file, path) : stemOf(file) === stemOf(path))));
  if (own.length > 0 && !isFolder) return own;
  // A file such as `a/b.ts` often keeps its parts in the folder `a/b`.
  const around = paths.flatMap((path) => [...files.filter((file) => isWithin(file, stemOf(path))), ...nearest(files, posix.dirname(path))]);
  const found = own.length > 0 ? own : around;
  const suites = Object.entries(OTHER_SUITES).flatMap(([folder, names]) =>
    isWithin(subject, folder) || isWithin(folder, subject) ? names : [],
  );
  return [...found, ...files.filter((file) => suites.some((suite) => isWithin(stemOf(file), `tests/${suite}`)))];
}
