/** The etcd member machine in a running cluster. */
import { beforeAll, describe, expect, it } from 'vitest';
import { etcdMemberMachine } from '#lifecycle';
import { etcdctlOn, memberOf } from '../../control-plane/etcd/members.ts';
import { bootedCluster, type Student } from '../../student.ts';
import { LifecycleWatcher } from './lifecycle-watcher.ts';
import { removeTransition } from './mutate.ts';
import { definedStates } from './states.ts';
import { undoAfterTest } from '../../undo.ts';
import { step } from '../../step.ts';

const [FIRST, SECOND, THIRD, ADDED] = ['control-plane-1', 'control-plane-2', 'control-plane-3', 'control-plane-4'];

describe('the etcd member machine', () => {
  let student: Student;
  let watcher: LifecycleWatcher;
  const shownStates = async (): Promise<(string | undefined)[]> => {
    const states = [];
    for (const machine of [FIRST, SECOND, THIRD]) {
      await watcher.list(machine);
      states.push(await watcher.shown(machine, 'etcd'));
    }
    return states;
  };
  /** Moves the leadership to the next member, and returns that member's machine. */
  const moveLeader = async (): Promise<string> => {
    const at = (await shownStates()).indexOf('serving.leader');
    const [leader, next] = [[FIRST, SECOND, THIRD][at]!, [SECOND, THIRD, FIRST][at]!];
    await student.sh(etcdctlOn(leader, `move-leader ${(await memberOf(student, leader, next)).id}`));
    return next;
  };

  beforeAll(async () => {
    student = await bootedCluster('etcd-member', { controlPlanes: 3, workers: 1 });
    watcher = new LifecycleWatcher(student, 'etcd-member');
  });

  it('goes through every state', async () => {
    await undoAfterTest(student);

    await step('shows a new leader on the map', async () => {
      const leader = await moveLeader();
      expect(await watcher.shown(leader, 'etcd')).toBe('serving.leader');
      const [campaign, victory] = (await watcher.list(leader)).find(({ kind }) => kind === 'etcd-member')!.transitions.slice(-2);
      expect(campaign).toMatchObject({ event: 'CANDIDATE', cause: 'TIMEOUT_NOW' });
      expect(victory).toMatchObject({ event: 'LEADER', cause: 'MAJORITY_GRANTED', detail: campaign!.detail });
    });

    await step('shows a learner, and stays visible after the member is removed', async () => {
      await student.settle(student.lab.machines.add({ role: 'control-plane', name: ADDED }), 120_000, 'a machine is added');
      await watcher.until(ADDED, 'etcd', 'serving.follower');
      expect(await watcher.history(ADDED, 'etcd')).toContain('serving.learner FOLLOWER serving.follower');
      await watcher.signal('stop', ADDED, 'kubelet');
      await student.simulation.run(5_000);
      await student.sh(etcdctlOn(FIRST, `member remove ${(await memberOf(student, FIRST, ADDED)).id}`));
      await watcher.until(ADDED, 'etcd', 'removed');
      expect(await watcher.shown(ADDED, 'etcd')).toBe('exited');
      await student.powerOff(ADDED);
    });

    await step('is stopped after a kill, and corrupt when it then finds a damaged log', async () => {
      await watcher.signal('stop', THIRD, 'kubelet');
      await watcher.signal('kill', THIRD, 'etcd');
      await watcher.until(THIRD, 'etcd', 'stopped');
      await student.settle(student.lab.disk.fault(THIRD, 'corrupt-tail'), 5_000, 'the disk is damaged');
      await watcher.signal('start', THIRD, 'kubelet');
      await watcher.until(THIRD, 'etcd', 'corrupt', 30_000);
      expect((await watcher.history(THIRD, 'etcd')).slice(-2)).toEqual(['stopped RESTARTED recovering', 'recovering CORRUPT corrupt']);
    });

    await step('shows the NOSPACE alarm, and has then been in every state', async () => {
      await student.sh(
        `ssh root@${FIRST} "sed -i 's/- --snapshot-count=.*/- --quota-backend-bytes=1000/' /etc/kubernetes/manifests/etcd.yaml"`,
      );
      await watcher.until(FIRST, 'etcd', 'no-space');
      await shownStates();
      expect(watcher.seen.sorted).toEqual(definedStates(etcdMemberMachine));
    });
  });

  it('elects no leader without the transition to leader', async () => {
    await undoAfterTest(student);
    removeTransition(etcdMemberMachine, 'serving.candidate', 'MAJORITY_GRANTED');
    await expect(moveLeader()).rejects.toThrow();
    expect(await shownStates()).not.toContain('serving.leader');
    await expect(student.sh(etcdctlOn(FIRST, 'put key value'))).rejects.toThrow(/deadline exceeded/);
  });
});
