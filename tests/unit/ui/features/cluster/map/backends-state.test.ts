import { expect, test } from 'vitest';
import type { LabFault, MachineInfo } from '#lab';
import { backendsState } from '../../../../../../src/ui/features/cluster/map/backends-state.ts';
import { apiPath } from '../../../../../../src/ui/model/api-path.ts';
import { machine, running } from '../../../model/cluster-fixtures.ts';

const NAMES = ['a', 'b', 'c'];
const OFF: Partial<MachineInfo> = { state: 'off', power: 'off' };
const cut = (from: string, to: string): LabFault => ({ kind: 'link', from, to, fault: { down: true } });
const ready = (count: number) => ({ isUnaware: false, states: [`${count} of 3 ready`, `${count}/3`], mark: '' });
const UNAWARE = { isUnaware: true, states: ['hasn’t noticed the failure yet', 'hasn’t noticed yet'], mark: 'TriangleAlert' };

interface Given {
  /** How the machine `b` differs from a healthy one. */
  readonly b?: Partial<MachineInfo>;
  readonly faults?: LabFault[];
  readonly trusted?: string[];
  readonly healthy?: number;
  readonly isStarting?: boolean;
}

test.each<[string, Given, object]>([
  ['all servers work', {}, ready(3)],
  ['a trusted server has lost power', { b: OFF }, UNAWARE],
  ['a server has yet to start with the cluster', { b: { components: [] }, isStarting: true }, ready(2)],
  ['a trusted server is frozen', { b: { components: [running('kube-apiserver', { state: 'frozen' })] } }, UNAWARE],
  ['a trusted server is cut off from it', { faults: [cut('b', 'lb')] }, UNAWARE],
  ['two servers are cut off from each other', { faults: [cut('a', 'b')] }, ready(3)],
  ['its health check has failed', { b: OFF, trusted: ['a', 'c'] }, ready(2)],
  ['a server is back before its next health check', { trusted: ['a', 'c'] }, { ...ready(2), states: ['using 2 of 3', '2/3'] }],
  ['only its count shows the failure', { b: OFF, healthy: 2 }, ready(2)],
])('a load balancer’s tile when %s', (_, { b, faults = [], trusted = NAMES, healthy = trusted.length, isStarting }, expected) => {
  const servers = NAMES.map((name) => machine(name, 'control-plane', [running('kube-apiserver')], name === 'b' ? b : {}));
  const backends = NAMES.map((name) => ({ machine: name, isHealthy: trusted.includes(name) }));
  const path = { ...apiPath(servers), entries: [{ machine: 'lb', role: 'holder', serves: 'backends', backends } as const] };
  const machines = new Map(servers.map((each) => [each.name, each]));
  expect(backendsState({ healthy, all: 3 }, 'lb', path, { machines, faults }, isStarting)).toEqual(expected);
});
