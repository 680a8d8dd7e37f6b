import { expect, test } from 'vitest';
import { labelKeysOf, needsOf } from '../../../../../../../src/ui/features/cluster/scenes/scheduling/pod-needs.ts';
import { podOf } from '../../fixtures.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const nodeTerm = (key: string, operator: string, values?: string[]) => ({ matchExpressions: [{ key, operator, values }] });
const podRules = (required: string, preferred: string) => ({
  [REQUIRED]: [{ labelSelector: { matchLabels: { app: required } }, topologyKey: 'host' }],
  [PREFERRED]: [{ podAffinityTerm: { labelSelector: { matchLabels: { app: preferred } }, topologyKey: 'zone' } }],
});

const PICKY = podOf('shop/picky', {
  spec: {
    containers: [{ resources: { requests: { cpu: '250m', memory: '1Gi' } } }, { resources: { requests: { memory: '64Mi' } } }],
    nodeSelector: { team: 'a' },
    affinity: {
      nodeAffinity: {
        [REQUIRED]: { nodeSelectorTerms: [nodeTerm('disk', 'In', ['ssd', 'nvme']), nodeTerm('gpu', 'Exists')] },
        [PREFERRED]: [{ preference: nodeTerm('size', 'NotIn', ['small']) }],
      },
      podAffinity: podRules('cache', 'db'),
      podAntiAffinity: podRules('web', 'batch'),
    },
    tolerations: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }, { key: 'node.kubernetes.io/not-ready' }, { operator: 'Exists' }],
    topologySpreadConstraints: [{ topologyKey: 'rack', maxSkew: 2 }],
    priorityClassName: 'high',
    schedulerName: 'mine',
  },
});

test('names everything that a pod asks of its node, without the automatic tolerations', () => {
  expect(needsOf(podOf('shop/plain'))).toEqual(['no requests']);
  expect(needsOf(PICKY)).toEqual([
    'requests `cpu=250m`, `memory=1088Mi`',
    'selects `team=a`',
    'requires `disk In (ssd, nvme)` or `gpu Exists`',
    'prefers `size NotIn (small)`',
    'tolerates `gpu=yes:NoSchedule`, `every taint`',
    'must run near `app=cache (host)`',
    'must avoid `app=web (host)`',
    'prefers to run near `app=db (zone)`',
    'prefers to avoid `app=batch (zone)`',
    'spreads over `rack (maxSkew 2)`',
    'priority `high`',
    '`schedulerName: mine`',
  ]);
});

test('lists the node labels that each plugin looks at', () => {
  expect(labelKeysOf(PICKY)).toEqual({
    NodeAffinity: ['team', 'disk', 'gpu', 'size'],
    PodTopologySpread: ['rack'],
    InterPodAffinity: ['host'],
  });
});
