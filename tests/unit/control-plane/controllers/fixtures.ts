/** Pods for tests of the controllers' pure decisions. */
import type { Pod } from '#api';
import { podOf } from '../../kubernetes/client/fake-api.ts';

export const pod = (name: string, extra: object = {}, status: object = {}, metadata: object = {}): Pod =>
  ({ ...podOf(name, extra as never, { uid: name, ...metadata }), status }) as unknown as Pod;
export const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2025-01-01T00:00:00Z' }] };
