/** The image of Prometheus under a configuration of one's own: discovery, scraping and reloading. */
// @covers src/addons/base
import { beforeAll, expect, it } from 'vitest';
import { resumedCluster, hereDocument, type Student } from '../../student.ts';
import { step } from '../../step.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const job = (role: string, label: string, regex: string): string => `
- job_name: ${role}
  kubernetes_sd_configs: [{role: ${role}}]
  relabel_configs: [{source_labels: [__meta_kubernetes_${label}], regex: ${regex}, action: keep}]`;
const CONFIG = `global: {scrape_interval: 5s}
scrape_configs:${job('pod', 'pod_label_run', 'p')}${job('service', 'service_name', 'p')}${job('endpointslice', 'pod_name', 'p')}${job('endpoints', 'service_name', 'kubernetes')}
  scheme: https
  tls_config: {ca_file: ${ACCOUNT}/ca.crt}
  bearer_token_file: ${ACCOUNT}/token
- {job_name: closed, static_configs: [{targets: ['localhost:1']}]}`;

let student: Student;
const get = (path: string): Promise<string> => student.sh(`kubectl get --raw '/api/v1/namespaces/default/pods/p:9090/proxy${path}'`);
async function byJob(query: string): Promise<Record<string, number>> {
  await student.sh('sleep 8');
  const { data } = JSON.parse(await get(`/api/v1/query?query=${encodeURIComponent(query)}`)) as {
    data: { result: { metric: { job: string }; value: string[] }[] };
  };
  return Object.fromEntries(data.result.map(({ metric, value }) => [metric.job, Number(value[1])]));
}
async function configure(text: string): Promise<void> {
  await student.sh(hereDocument('p.yml', text));
  await student.sh("kubectl exec -i p -- sh -c 'mkdir -p /etc/prometheus; cat > /etc/prometheus/prometheus.yml; kill -HUP 1' < p.yml");
}

beforeAll(async () => {
  student = await resumedCluster('prometheus', { controlPlanes: 1, workers: 1 });
  await student.sh(
    'kubectl run p --image=prom/prometheus --port=9090 --expose -- --web.enable-lifecycle && kubectl wait --for=condition=Ready pod/p',
  );
});

it('Prometheus goes from its default configuration to a new one, and keeps that after a bad one', async () => {
  await step('scrapes itself as it comes', async () => {
    expect(await byJob('up')).toEqual({ prometheus: 1 });
  });

  await step('discovers targets once it may', async () => {
    await configure(CONFIG);
    expect(await byJob('up')).toEqual({ closed: 0 });
    expect(await student.sh('kubectl logs p')).toContain('pods is forbidden');
    await student.sh('kubectl create clusterrolebinding p --clusterrole=cluster-admin --serviceaccount=default:default; sleep 20');
    expect(await byJob('up')).toEqual({ closed: 0, pod: 1, service: 1, endpoints: 1, endpointslice: 1 });
    expect(await get('/api/v1/targets')).toContain('connection refused');
  });

  await step('counts the requests that were made', async () => {
    const total = 'sum by (job) (apiserver_request_total{resource="secrets",verb="POST"})';
    const before = (await byJob(total))['endpoints'] ?? 0;
    await student.sh('for n in a b c; do kubectl create secret generic $n; done');
    expect(await byJob(total)).toEqual({ endpoints: before + 3 });
  });

  await step('goes on as before when a bad file is to be loaded', async () => {
    await configure('scrape_config: []');
    expect(await student.sh('kubectl exec p -- wget -qO- --post-data=x localhost:9090/-/reload 2>&1; kubectl delete service p')).toContain(
      '500',
    );
    expect(await student.sh('kubectl logs p')).toContain('field scrape_config not found in type config.plain');
    expect(await byJob('prometheus_config_last_reload_successful')).toEqual({ pod: 0 });
  });
});
