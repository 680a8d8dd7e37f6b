/** A Deployment whose pods the kubelet rejects keeps creating new ones. */
import { expect, onTestFinished, test } from 'vitest';
import { resumedCluster } from '../../student.ts';

test('rejected pods pile up slowly enough for the lab to stay usable', async () => {
  const student = await resumedCluster('rejections', { controlPlanes: 1, workers: 1 });
  onTestFinished(() => student.lab.close());
  const patch = {
    spec: { replicas: 1, template: { spec: { nodeName: 'worker-1', nodeSelector: { disk: 'ssd' } } } },
  };
  await student.sh(`kubectl create deployment web --image=nginx --replicas=0; kubectl patch deployment web -p '${JSON.stringify(patch)}'`);
  await student.simulation.run(3_500);
  const pods = await student.list('/api/v1/namespaces/default/pods');
  expect(pods.filter(({ status }) => status.reason === 'NodeAffinity')).toHaveLength(3);
});
