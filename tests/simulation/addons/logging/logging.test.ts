/** The logging add-on as a student meets it: last words found, agent and store killed and healed, and each loss said. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

const STORE = '/api/v1/namespaces/logging/services/log-store/proxy';

describe('the logging add-on', () => {
  let student: Student;
  const search = (query: string): Promise<string> => student.sh(`kubectl get --raw '${STORE}/search?${query}' 2>&1 || true`);
  const finds = (query: string, text: string): Promise<number> =>
    student.eventually(text, 90_000, async () => (await search(query)).includes(text));
  const linesOf = async (pod: string): Promise<string[]> => (await search(`pod=${pod}`)).match(/(?<=^\d\S+ \S+ \S+: ).*/gm) ?? [];
  const start = (pod: string): Promise<string> =>
    student.sh(
      `kubectl run ${pod} --image=busybox -- sh -c 'trap "printf ERROR:bye; exit" TERM; echo hello; while sleep 1; do :; done' && kubectl wait --for=condition=Ready pod/${pod}`,
    );
  const signal = (name: string, program: string): Promise<string> => student.sh(`ssh worker-1 sudo pkill -${name} ${program}`);

  beforeAll(async () => {
    student = await resumedCluster('logging', { controlPlanes: 1, workers: 1 });
    await student.sh('kubectl apply -f addons/logging.yaml');
  });

  it('collects lines through failures of its agent and its store', async () => {
    await step("has the control plane's lines and a deleted pod's last words", async () => {
      await finds('pod=etcd-*&node=control-plane&text=LEADER', 'elected leader');
      await start('first');
      await student.sh('kubectl delete pod first');
      await finds('pod=first', 'bye');
      expect(await search('namespace=default&level=error')).toMatch(/^\S+Z default\/first first: ERROR:bye\n$/);
      expect(await search('pod=first&until=10m')).toBe('# no line matches\n');
      expect(await search('pods=first')).toContain('unknown parameter: pods');
    });

    await step('is followed by kubectl and asked from a pod', async () => {
      const following = student.lab.run(`timeout 15 kubectl get --raw '${STORE}/search?pod=steady&follow=true'`, { session: 'follower' });
      await start('steady');
      expect((await student.settle(following, 30_000, 'following')).stdout).toMatch(/^\S+ default\/steady steady: hello\n$/);
      expect(await student.sh('kubectl exec steady -- wget -qO- log-store.logging/status')).toMatch(/^\d+ lines in \d+ of 4096 KiB/);
    });

    await step('loses and repeats nothing when the store hangs and is killed', async () => {
      await signal('STOP', 'log-store');
      await start('second');
      await student.sh('kubectl delete pod second');
      await signal('KILL', 'log-store');
      await finds('pod=second', 'bye');
      for (const pod of ['first', 'second']) expect(await linesOf(pod)).toEqual(['hello', 'ERROR:bye']);
      expect(await search('limit=1')).not.toContain('# gap');
    });

    await step('says what went while an agent was down, and goes on where it stopped', async () => {
      await start('third');
      await student.simulation.run(5_000);
      await signal('STOP', 'log-agent');
      await student.sh('kubectl delete pod third');
      await finds('pod=third', 'to now: the agent is silent');
      await signal('KILL', 'log-agent');
      await finds('pod=third', 'the log of default/third (third) was removed while the agent was away');
      for (const pod of ['third', 'steady']) expect(await linesOf(pod)).toEqual(['hello']);
      expect(await search('pod=third')).not.toContain('silent');
      expect(await search('node=control-plane')).not.toContain('# gap');
    });

    await step("says that the lines went with the store's pod", async () => {
      await student.sh('kubectl delete pod -n logging -l app=log-store');
      await finds('pod=first', 'lines shipped to the old one are lost');
      expect(await linesOf('first')).toEqual([]);
    });
  });

  it('is removed by its file', async () => {
    await undoAfterTest(student);
    await student.sh('kubectl delete -f addons/logging.yaml');
    expect(await student.read('/api/v1/namespaces/logging')).toBeUndefined();
  });
});
