/** Maintains the Available condition of APIServices, like kube-aggregator's AvailableConditionController. */
import { kindByGroupKind, storageKey, type APIService, type Endpoints, type Service } from '#api';
import { errorMessage } from '#stdlib';
import type { Core } from '../core.ts';
import { discover, remoteServices } from './remote.ts';
import { startStatusLoop, writeCondition } from '../bootstrap/status-loop.ts';

const apiServices = kindByGroupKind('apiregistration.k8s.io', 'APIService')!;

type Verdict = readonly [status: 'True' | 'False', reason: string, message: string];

async function availabilityOf(core: Core, service: APIService): Promise<Verdict> {
  const { name = '', namespace = '', port = 443 } = service.spec?.service ?? {};
  const read = async <T>(kindName: string): Promise<T | undefined> => {
    const kind = kindByGroupKind('', kindName)!;
    return (await core.store.get(kind, storageKey(kind, name, namespace)))?.object as T | undefined;
  };
  const where = `service/${name} in "${namespace}"`;
  const found = await read<Service>('Service');
  if (!found) return ['False', 'ServiceNotFound', `${where} is not present`];
  const served = found.spec?.ports?.find((each) => each.port === port);
  if (!served) return ['False', 'ServicePortError', `${where} is not listening on port ${port}`];
  const portName = served.name ?? '';
  const endpoints = await read<Endpoints>('Endpoints');
  if (!endpoints) return ['False', 'EndpointsNotFound', `cannot find endpoints for ${where}`];
  if (!endpoints.subsets?.some(({ addresses, ports }) => addresses?.length && ports?.some((each) => (each.name ?? '') === portName)))
    return ['False', 'MissingEndpoints', `endpoints for ${where} have no addresses with port name "${portName}"`];
  try {
    core.remoteResources.set(service.metadata.name, await discover(core, service));
    return ['True', 'Passed', 'all checks passed'];
  } catch (error) {
    const cause = errorMessage(error);
    const url = `https://${found.spec?.clusterIP}:${port}/apis/${service.spec?.group}/${service.spec?.version}`;
    return ['False', 'FailedDiscoveryCheck', `failing or missing response from ${url}: ${cause}`];
  }
}

async function checkAvailability(core: Core, service: APIService): Promise<void> {
  const [status, reason, message] = await availabilityOf(core, service);
  await writeCondition(core, apiServices, service, { type: 'Available', status, reason, message });
}

/** Starts a loop that checks every extension API server and updates the Available condition of its APIService. */
export function watchAvailability(core: Core): { stop(): void } {
  return startStatusLoop(core, 'availability of APIServices', [apiServices], () => {
    const services = remoteServices(core);
    for (const name of core.remoteResources.keys())
      if (!services.some(({ metadata }) => metadata.name === name)) core.remoteResources.delete(name);
    return Promise.all(services.map((service) => checkAvailability(core, service)));
  });
}
