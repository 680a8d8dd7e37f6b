/** CoreDNS's `forward . FILE`. */
import { expect, onTestFinished, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

test('forward takes its servers from the file that it names, which has to exist', async () => {
  const student = await resumedCluster('forward', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const sh = (line: string): Promise<string> => student.sh(line, 300_000);
  const start = async (name: string, file: string): Promise<string> => {
    const container = { name, image: 'coredns/coredns', args: ['-conf', '/own/Corefile'], volumeMounts: [{ name, mountPath: '/own' }] };
    const spec = { dnsPolicy: 'Default', containers: [container], volumes: [{ name, configMap: { name } }] };
    await sh(`printf '.:53 {\\nforward . ${file}\\n}\\n' > Corefile
      kubectl create configmap ${name} --from-file Corefile --from-literal 'servers=nameserver 10.96.0.10'
      kubectl run ${name} --image=coredns/coredns --overrides='${JSON.stringify({ spec })}'; sleep 20`);
    return sh(`kubectl get pod ${name} -o jsonpath={.status.podIP}`);
  };
  await sh('kubectl run client --image=busybox -- sleep infinity');
  const address = await start('relay', '/own/servers');
  expect(await sh(`kubectl exec client -- nslookup kubernetes.default.svc.cluster.local ${address}`)).toContain('10.96.0.1\n');
  await start('broken', '/own/absent');
  expect(await sh('kubectl logs broken')).toContain('plugin/forward: not an IP address or file: "/own/absent"');
});
