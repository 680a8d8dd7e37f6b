/** A Service, its pods and their nodes, for the tests of the endpoints controllers. */
import type { Node, Pod, Service } from '#api';
import { objectOf, timeAt } from '../control-loop-bench.ts';

export const webService = (spec: object = {}, metadata: object = {}): Service =>
  objectOf(
    'Service',
    'web',
    { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } },
    { creationTimestamp: timeAt(0), ...metadata },
  );

/** The pod `web-INDEX` on the node `a`, with the IP address 10.244.0.INDEX. */
export const backend = (index: number, spec: object = {}, ready = 'True', metadata: object = {}): Pod =>
  objectOf(
    'Pod',
    `web-${index}`,
    { spec: { nodeName: 'a', ...spec }, status: { podIP: `10.244.0.${index}`, conditions: [{ type: 'Ready', status: ready }] } },
    { labels: { app: 'web' }, ...metadata },
  );

/** A node in the zone `zone-NAME`. */
export const zoneNode = (name: string, cpu = '2', ready = 'True'): Node =>
  objectOf(
    'Node',
    name,
    { status: { allocatable: { cpu }, conditions: [{ type: 'Ready', status: ready }] } },
    { labels: { 'topology.kubernetes.io/zone': `zone-${name}` } },
  );
