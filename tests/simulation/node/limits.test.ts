/** A cluster keeps answering while its users run into the limits on files, processes, logs and output. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';

describe('limits', () => {
  let student: Student;
  const out = (line: string): Promise<string> => student.sh(`{ ${line}; } 2>&1 || true`);
  const run = (name: string, line: string): Promise<string> => student.sh(`kubectl run ${name} --image=busybox -- sh -c '${line}'`);
  const ready = (name: string): Promise<string> => student.sh(`kubectl wait --for=condition=Ready pod/${name}`);
  const remove = (name: string): Promise<string> => student.sh(`kubectl delete pod ${name} --grace-period=1`);
  const availableKibibytes = async (): Promise<number> => Number(await student.sh(`ssh worker-1 df -k / | awk 'NR == 2 {print $4}'`));

  beforeAll(async () => {
    student = await resumedCluster('limits', { controlPlanes: 1, workers: 1 });
  });

  it('throttles the log of a pod that runs yes', async () => {
    await run('yes', 'yes');
    await ready('yes');
    await student.simulation.run(10_000);
    const lines = Number(await student.sh('kubectl logs yes | wc -l'));
    expect(lines).toBeGreaterThan(50_000);
    expect(lines).toBeLessThan(100_000);
    await remove('yes');
  });

  it('keeps a node working when its containers use up processes and disk space', async () => {
    await step('keeps ssh, exec and new pods working while containers have all the processes they may', async () => {
      const bomb = 'for i in 1 2 3; do sh -c "while true; do sleep 1000 & done"; done; while :; do :; done';
      for (const name of ['a', 'b']) await run(name, bomb);
      await student.simulation.run(5_000);
      expect(await out('kubectl logs a')).toContain("sh: can't fork: Resource temporarily unavailable\n");
      expect(await out('kubectl exec a -- echo exec; ssh worker-1 "echo ssh | cat"')).toBe('exec\nssh\n');
      await run('calm', 'sleep 9999');
      await ready('calm');
      await remove('a b');
      expect(await out('ssh worker-1 ps -e | grep -c sleep')).toBe('1\n');
    });

    await step('gives back what a container wrote when its pod is deleted, and runs pods on a full node that does not evict', async () => {
      await student.sh(
        `ssh worker-1 'echo "evictionHard: {nodefs.available: 0%}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
      );
      const before = await availableKibibytes();
      expect(await out('kubectl exec calm -- dd if=/dev/zero of=/f bs=1M')).toContain('No space left on device');
      expect(await availableKibibytes()).toBe(0);
      await run('late', 'echo hello; sleep 9999');
      await ready('late');
      expect(await out('kubectl logs late')).toBe('hello\n');
      await remove('calm late');
      expect(await availableKibibytes()).toBeGreaterThan(before - 100);
    });
  });

  it('counts stored files again after a power cut', async () => {
    await student.sh('ssh worker-1 "truncate -s 2M /root/f; sync"');
    await student.powerOff('worker-1');
    await student.powerOn('worker-1');
    await student.simulation.run(10_000);
    expect(await availableKibibytes()).toBeLessThan(126 * 1024);
    await student.sh('ssh worker-1 rm /root/f');
    expect(await availableKibibytes()).toBeGreaterThan(126 * 1024);
  });

  it('ends programs whose input has no end', async () => {
    expect(await out('yes | kubectl apply -f -')).toMatch(/^[^\n]*memory exhausted\n$/);
    expect(await out('yes | curl -d @- worker-1')).toBe('curl: memory exhausted\n');
  });

  it('interrupts a line whose output has no end', async () => {
    const { stderr, exitCode } = (await student.attempt('yes', 60_000))!;
    expect([stderr, exitCode]).toEqual(["bash: interrupted: the output exceeds the lab's limit of 64 MiB\n", 130]);
  });
});
