import { expect, it } from 'vitest';
import { flowSchemaCheck } from '../../../../../src/control-plane/apiserver/flowcontrol/dangling.ts';
import { post } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

it('marks a FlowSchema as dangling until its level exists', async () => {
  const [lab, group] = [await startBareLab(), '/apis/flowcontrol.apiserver.k8s.io/v1'];
  const checkFlowSchemas = flowSchemaCheck(lab.server.core);
  async function check(): Promise<unknown> {
    await checkFlowSchemas();
    return (await lab.ask({ path: `${group}/flowschemas/a` })).json.status.conditions;
  }
  await post(lab, `${group}/flowschemas`, { metadata: { name: 'a' }, spec: { priorityLevelConfiguration: { name: 'b' } } });
  expect(await check()).toMatchObject([{ type: 'Dangling', status: 'True', reason: 'NotFound' }]);
  await post(lab, `${group}/prioritylevelconfigurations`, {
    metadata: { name: 'b' },
    spec: { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } },
  });
  expect(await check()).toMatchObject([{ type: 'Dangling', status: 'False', reason: 'Found' }]);
});
