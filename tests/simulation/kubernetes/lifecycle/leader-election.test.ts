/** The leader election machine in a running cluster. */
import { beforeAll, describe, expect, it } from 'vitest';
import { leaderElectionMachine } from '#lifecycle';
import { bootedCluster, type Student } from '../../student.ts';
import { LifecycleWatcher } from './lifecycle-watcher.ts';
import { removeTransition } from './mutate.ts';
import { definedStates } from './states.ts';
import { step } from '../../step.ts';

const PLANE = 'control-plane';
const SCHEDULER = 'kube-scheduler';

describe('the leader election machine', () => {
  let student: Student;
  let watcher: LifecycleWatcher;
  const nodeOf = (pod: string): Promise<string> => student.sh(`kubectl get pod ${pod} -o jsonpath={.spec.nodeName}`);

  beforeAll(async () => {
    student = await bootedCluster('leader-election', { controlPlanes: 1, workers: 1 });
    watcher = new LifecycleWatcher(student, 'leader-election');
  });

  it('goes through every state, and decides whether the scheduler works', async () => {
    await step('keeps renewals out of the history', async () => {
      await student.simulation.run(12_000);
      expect((await watcher.list(PLANE)).map(({ name, state }) => `${name} ${state}`).sort()).toEqual([
        'kube-controller-manager leading',
        'kube-scheduler leading',
      ]);
      expect(await watcher.history(PLANE, SCHEDULER)).toEqual(['standby LEASE_FREE acquiring', 'acquiring ACQUIRED leading']);
    });

    await step('carries on after a freeze if no other candidate has taken the Lease', async () => {
      await watcher.signal('freeze', PLANE, SCHEDULER);
      await student.simulation.run(20_000);
      await watcher.signal('thaw', PLANE, SCHEDULER);
      await student.simulation.run(15_000);
      expect(await watcher.history(PLANE, SCHEDULER)).toEqual(['standby LEASE_FREE acquiring', 'acquiring ACQUIRED leading']);
    });

    await step('works for one more renew deadline if the Lease names another, and shows its loss across the restart', async () => {
      await watcher.signal('freeze', PLANE, SCHEDULER);
      await student.sh('kubectl run late --image=nginx:1.27 && sleep 18');
      await student.sh(`kubectl -n kube-system patch lease ${SCHEDULER} -p '{"spec":{"holderIdentity":"another"}}'`);
      await watcher.signal('stop', PLANE, 'kubelet');
      await watcher.signal('thaw', PLANE, SCHEDULER);
      await student.simulation.run(9_000);
      expect([(await watcher.get(PLANE, SCHEDULER))?.state, await nodeOf('late')]).toEqual(['leading', 'worker-1']);
      await student.simulation.run(1_500);
      expect(await watcher.shown(PLANE, SCHEDULER)).toBe('exited');
      expect((await watcher.get(PLANE, SCHEDULER))?.state).toBe('lost');
      await watcher.signal('start', PLANE, 'kubelet');
      await watcher.until(PLANE, SCHEDULER, 'leading');
      expect((await watcher.history(PLANE, SCHEDULER)).slice(2)).toEqual([
        'leading DELAY_ELAPSED lost',
        'lost RESTARTED standby',
        'standby LEASE_FREE acquiring',
        'acquiring ACQUIRED leading',
      ]);
      expect(watcher.seen.sorted).toEqual(definedStates(leaderElectionMachine));
      await student.sh('kubectl run scheduled --image=nginx:1.27 && sleep 2');
      expect(await nodeOf('scheduled')).toBe('worker-1');
    });

    await step('schedules no pod when a standby has no transition for a free Lease', async () => {
      removeTransition(leaderElectionMachine, 'standby', 'LEASE_FREE');
      await watcher.signal('kill', PLANE, SCHEDULER);
      await watcher.until(PLANE, SCHEDULER, 'standby');
      await student.sh('kubectl run unscheduled --image=nginx:1.27 && sleep 30');
      expect(await nodeOf('unscheduled')).toBe('');
    });
  });
});
