/** A node's daemons read their flags as Go does, and warn about settings without effect. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
});

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

describe('a daemon', () => {
  it('kubelet refuses a bad boolean, accepts -v=2, and warns of a flag without effect', async () => {
    const restartWith = async (flags: string): Promise<string> => {
      await on('worker-1', `echo KUBELET_EXTRA_ARGS=${flags} > /etc/default/kubelet; systemctl restart kubelet`);
      await student.simulation.run(15_000);
      return on('worker-1', 'systemctl is-active kubelet; journalctl -u kubelet');
    };
    expect(await restartWith('--fail-swap-on=ture')).toContain('failed to parse kubelet flag: invalid argument \\"ture\\" for');
    expect(await restartWith('-v=2 --fail-swap-on=False --make-iptables-util-chains=False')).toMatch(
      /^active\n[^]*Flag --make-iptables-util-chains has no effect/,
    );
  });

  it('kube-scheduler exits on --leader-elect=ture and elects on --leader-elect=True', async () => {
    const logAfter = async (edit: string): Promise<string> => {
      await on('control-plane', `sed -i ${edit} /etc/kubernetes/manifests/kube-scheduler.yaml`);
      await student.simulation.run(60_000);
      return student.sh('kubectl -n kube-system logs kube-scheduler-control-plane');
    };
    expect(await logAfter('s/elect=true/elect=ture/')).toContain('invalid argument "ture" for "--leader-elect" flag: strconv.ParseBool');
    expect(await logAfter('s/=ture/=True/')).toContain('acquired lease');
    expect(await logAfter('s/leader-elect=True/profiling=false/')).toMatch(/These flags have no effect in this lab: --profiling$/m);
  });

  it('kube-proxy and CoreDNS warn about settings without effect', async () => {
    const logAfter = async (name: string, workload: string, edit: string): Promise<string> => {
      await student.sh(`kubectl -n kube-system get configmap ${name} -o yaml | sed '${edit}' | kubectl replace -f -`);
      await student.sh(
        `kubectl -n kube-system rollout restart ${workload}; kubectl -n kube-system rollout status ${workload}; sleep 10`,
        180_000,
      );
      return student.sh(`kubectl -n kube-system logs ${workload} | grep 'no effect'`);
    };
    expect(await logAfter('kube-proxy', 'ds/kube-proxy', 's/strictARP: false/strictARP: true/')).toMatch(
      /^W.* "ipvs.strictARP" in \/var\/lib\/kube-proxy\/config.conf has no effect in this lab\n$/,
    );
    expect(await logAfter('coredns', 'deploy/coredns', 's/ errors$/ debug/')).toBe(
      '[WARNING] plugin/debug: this plugin has no effect in this lab\n',
    );
  });
});
