/**
 * cloud-controller-manager connects Kubernetes to a cloud provider. The elected leader runs four controllers under one account.
 * Start with service.ts, which creates load balancers. The others are node.ts, node-lifecycle.ts and route.ts, and lab-cloud.ts is the
 * provider.
 */
import { COMPONENT_FLAGS, eventRecorder, informerFactory, LEADER_FLAGS, runLeaderComponent, SERVING_FLAGS, startController } from '#client';
import { withFlags, type Program } from '#host';
import type { FlagNames } from '#stdlib';
import { cloudAt } from './cloud-api.ts';
import { cloudNodeLifecycleController } from './node-lifecycle.ts';
import { cloudNodeController } from './node.ts';
import { routeController } from './route.ts';
import { serviceController } from './service.ts';

const FLAGS: FlagNames = Object.freeze({
  bool: 'configure-cloud-routes',
  list: 'controllers',
  string: 'cloud-provider cloud-address cluster-cidr',
});

/**
 * Flags: `--cloud-provider=lab`, `--cloud-address`, `--cluster-cidr`, `--configure-cloud-routes`, `--controllers`, `--secure-port` (10258)
 * and the leader election flags. Exits with 0 after SIGTERM, or with 1 if it loses its Lease or can't start.
 */
export const cloudControllerManager: Program = withFlags(
  [COMPONENT_FLAGS, SERVING_FLAGS, LEADER_FLAGS, FLAGS],
  { keepsUnknown: true },
  async (process, flags) => {
    const { clock, random, crypto, files } = process;
    const [provider = '', address, clusterCidr = ''] = ['cloud-provider', 'cloud-address', 'cluster-cidr'].map((name) => flags.get(name));
    if (provider !== 'lab' || !address) {
      const why = provider === 'lab' ? '--cloud-address is missing' : `unknown cloud provider "${provider}"`;
      await process.stderr.write(`Cloud provider could not be initialized: ${why}\n`);
      return 1;
    }
    const requested = flags.list('controllers');
    const isEnabled = ({ name }: { name: string }): boolean =>
      requested.length === 0 || requested.includes(name) || (requested.includes('*') && !requested.includes(`-${name}`));
    const routes = clusterCidr && flags.on('configure-cloud-routes', true) ? [routeController(clusterCidr)] : [];
    const controllers = [cloudNodeController(routes.some(isEnabled)), cloudNodeLifecycleController, ...routes, serviceController];
    return runLeaderComponent(process, flags, {
      name: 'cloud-controller-manager',
      port: 10258,
      defaultRate: { qps: 20, burst: 30 },
      lead({ client, clientFor, telemetry, signal }) {
        const informers = informerFactory({ client: clientFor('shared-informers'), clock, random, telemetry, trimsManagedFields: true });
        const settings = cloudAt(process, address);
        for (const controller of controllers.filter(isEnabled)) {
          const checkpoint = process.checkpoint.within(controller.name);
          const events = eventRecorder({ client, clock, telemetry, checkpoint, component: controller.eventSource ?? controller.name });
          startController(controller, {
            client,
            informers,
            events,
            clock,
            random,
            crypto,
            files,
            telemetry,
            load: process.load,
            settings,
            signal,
          });
        }
        informers.start(signal);
        return Promise.resolve();
      },
    });
  },
);
