import { describe, expect, test, vi } from 'vitest';
import type { MachineInfo } from '#lab';
import { happenings } from '../../../../../src/ui/model/happenings.ts';
import { UntilNext } from '../../../../../src/ui/state/lab/until-next.svelte.ts';

describe('until next', () => {
  const kubelet = (state: string): MachineInfo => ({
    name: 'a',
    roles: ['worker'],
    power: 'on',
    state: 'running',
    address: '',
    zone: '',
    components: [{ name: 'kubelet', state }],
  });

  test('fault pauses once, and neither for the end of one nor for an election', () => {
    const pause = vi.fn();
    const until = new UntilNext(pause);
    until.wait('fault');
    until.onTerm(9);
    until.onFacts(happenings(kubelet('frozen'), kubelet('running')));
    expect(pause).not.toHaveBeenCalled();
    for (const state of ['failed', 'frozen']) until.onFacts(happenings(kubelet('running'), kubelet(state)));
    expect(pause).toHaveBeenCalledOnce();
  });

  test('fault is a kube-proxy that is killed, not one that is replaced', () => {
    const proxy = (state: string, exitCode = 0) => ({
      ...kubelet(state),
      components: [{ name: 'kube-proxy', state, facts: { exitCode } }],
    });
    expect([137, 0].map((code) => happenings(proxy('running'), proxy('exited', code))[0]?.lane)).toEqual(['fault', 'component']);
  });

  test('event pauses for one that is written, not for one that is read or refused', () => {
    const until = new UntilNext(vi.fn());
    until.wait('event');
    const after = (verb: string, code: number) => {
      until.onSpan({
        component: 'kube-apiserver',
        attributes: { 'k8s.resource': 'events', 'k8s.verb': verb, 'http.response.status_code': code },
      });
      return until.reached;
    };
    expect([after('list', 200), after('create', 403), after('create', 201)]).toEqual([undefined, undefined, 'event']);
  });
});
