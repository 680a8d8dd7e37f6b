/**
 * Creates a lab: it loads or creates the cluster's state, builds the lab's parts (machines/cluster-parts.ts), and maps the public API
 * (api/lab.ts) onto them. It has no Kubernetes logic of its own.
 */
import { faultActions } from '#lab/faults';
import { INTERNALS } from '#lab/internals-key';
import { assertValidSpec, completeSpec, withSupportedValues, type ClusterSpec, type MachineRole } from '#spec';
import { survives, type TopologyFacts } from '#facts';
import { lessonsFrom, tasksFrom, withLessons } from './api/classroom.ts';
import { ASYNC_DISPOSE } from './api/dispose.ts';
import { emittingChange } from './api/events.ts';
import { createFiles } from './api/files.ts';
import type { LabOptions } from './api/lab-options.ts';
import type { Lab } from './api/lab.ts';
import { Clusters } from './clusters/clusters.ts';
import { initialState } from './clusters/initial-state.ts';
import { createClusterParts, type ClusterParts } from './machines/cluster-parts.ts';
import { subscribeToReports } from './machines/data-centre-reports.ts';
import { createMachinesApi } from './machines/machines-api.ts';
import { createVisitors } from './visitors/visitors.ts';
import { createConnections } from './workstation/connections.ts';
import { createNoisyClient } from './workstation/noisy-client.ts';
import { serveWorkstation } from './workstation/workstation-requests.ts';

/** The methods that go through the workstation. */
function workstationApi(
  { options, power, terminals }: ClusterParts,
  clusters: Clusters,
): Pick<Lab, 'run' | 'terminal' | 'files' | 'fetch' | 'connect' | 'dial'> {
  return {
    run: terminals.run,
    terminal: terminals.open,
    files: createFiles(terminals.current),
    fetch: options.fetchThrough(() => clusters.revisions.guard(power.workstation())),
    connect: createConnections(() => power.workstation()),
    dial(machine, port) {
      const { address } = power.machine(machine).planned;
      const workstation = power.workstation();
      return Promise.resolve({ call: (method: string, request: unknown) => workstation.dialCall(address, port, method, request) });
    },
  };
}

/** The methods that act on the whole cluster. */
function clusterApi({ options, state }: ClusterParts, clusters: Clusters): Pick<Lab, 'snapshots' | 'reset' | 'save' | 'load' | 'close'> {
  return {
    snapshots: {
      take: (name) => clusters.take(name),
      list: () => Promise.resolve(clusters.store.list()),
      restore: (id) => clusters.restore(id),
      remove: (id) => clusters.remove(id),
      read: (id) => clusters.store.read(id),
    },
    async reset(changes: Partial<ClusterSpec> = {}) {
      // A reset without arguments uses the course's current spec, which may have changed since the cluster was stored.
      const courseSpec = options.course && Object.keys(changes).length === 0 ? options.spec : undefined;
      const requested = courseSpec ?? changes;
      const spec = completeSpec(requested, courseSpec ? undefined : withSupportedValues(state.stored.spec));
      assertValidSpec(spec);
      await clusters.reset(spec, requested.seed === undefined);
    },
    save: () => clusters.save(),
    load: (file) => clusters.load(file),
    close: (how) => clusters.close(how?.isReplaced === true),
  };
}

function topologyOf({ state }: ClusterParts): TopologyFacts {
  const count = (role: MachineRole): number => state.plan.filter((machine) => machine.role === role).length;
  return survives({ ...state.stored.spec, controlPlanes: count('control-plane'), etcdMembers: count('etcd'), workers: count('worker') });
}

function publicApi(parts: ClusterParts, clusters: Clusters): Lab {
  const { options, events, state, faults, links } = parts;
  const core = {
    ...workstationApi(parts, clusters),
    on: events.on,
    machines: createMachinesApi(parts),
    network: emittingChange(events, links.network),
    disk: emittingChange(events, links.disk),
  };
  const lab: Lab = {
    ...core,
    ...clusterApi(parts, clusters),
    version: options.version,
    cluster: options.cluster,
    storage: options.storage,
    time: parts.time.api,
    faults: { list: () => faults.list(), setNoisyClient: createNoisyClient(core, state, faults), ...faultActions(() => lab) },
    drill: (drillOptions) => clusters.drills.run(drillOptions),
    visitors: createVisitors(clusters.visitors),
    get spec() {
      return state.stored.spec;
    },
    get topology() {
      return topologyOf(parts);
    },
    get ready() {
      return clusters.ready;
    },
    lessons: lessonsFrom(() => Promise.reject(new Error('this lab was made without lessons'))),
    practice: tasksFrom(() => Promise.reject(new Error('this lab was made without tasks'))),
    [ASYNC_DISPOSE]: async () => lab.close(),
  };
  return Object.defineProperty(lab, INTERNALS, { value: clusters });
}

/**
 * Opens the named stored cluster, or creates one. Resolves when its machines start to boot, so await `lab.ready` next. Rejects with
 * InvalidSpecError if the spec is invalid.
 */
export async function createLab(options: LabOptions): Promise<Lab> {
  const parts = createClusterParts(options, await initialState(options));
  const clusters = new Clusters(parts);
  const lab = publicApi(parts, clusters);
  subscribeToReports(parts, lab.machines);
  serveWorkstation(lab, parts);
  if (options.lessons) return withLessons(lab, options.lessons);
  clusters.start();
  return lab;
}
