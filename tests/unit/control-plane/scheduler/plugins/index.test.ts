import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod } from '../world.ts';
import { rejection } from './fixtures.ts';

describe('filters', () => {
  it.each([
    ['NodeName', pod({ nodeName: 'b' }), [info(nodeOf('a'))], "0/1 nodes are available: 1 node(s) didn't match the requested node name."],
    ['NodeUnschedulable', pod(), [info(nodeOf('a', { unschedulable: true }))], '0/1 nodes are available: 1 node(s) were unschedulable.'],
    [
      'NodePorts',
      pod({ containers: [{ name: 'c', image: 'x', ports: [{ containerPort: 80, hostPort: 80 }] }] }),
      [
        info(
          nodeOf('a'),
          pod({ containers: [{ name: 'c', image: 'x', ports: [{ containerPort: 80, hostPort: 80, hostIP: '10.0.0.1' }] }] }),
        ),
      ],
      "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports.",
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));
});
