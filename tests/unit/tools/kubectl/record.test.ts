/** The behavior of --record was compared with the real kubectl 1.33. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../os/shell/workbench.ts';
import { createKubectlBench } from './kubectl-bench.ts';

let bench: Workbench;
beforeEach(async () => {
  ({ bench } = await createKubectlBench());
  await bench.run('kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml; kubectl apply -f web.yaml');
});

const NOTICE = 'Flag --record has been deprecated, --record will be removed in the future\n';
const field = async (object: string, path: string): Promise<string> =>
  (await bench.run(`kubectl get ${object} -o jsonpath='{${path}}'`)).stdout;

describe('--record', () => {
  it.each([
    ['set image deploy web --record nginx=a -n default', 'deploy web', 'set image deploy web nginx=a --record=true --namespace=default'],
    ['set sa deploy web a --record', 'deploy web', 'set serviceaccount deploy web a --record=true'],
    ['apply -f web.yaml --record', 'deploy web', 'apply --filename=web.yaml --record=true'],
    ['patch deploy web -p {} --record', 'deploy web', 'patch deploy web --patch={} --record=true'],
    ['label deploy web app=web --record', 'deploy web', 'label deploy web app=web --record=true'],
    ['annotate deploy web a=b --record', 'deploy web', 'annotate deploy web a=b --record=true'],
    ['expose deploy web --port 80 --record', 'svc web', 'expose deploy web --port=80 --record=true'],
    ['run a --image=b --record --env a=b -- x y', 'pod a', 'run a x y --image=b --record=true --env=a=b'],
  ])('stores the command line of kubectl %s', async (line, object, cause) => {
    expect(await bench.run(`kubectl ${line}`)).toMatchObject({ stderr: NOTICE, code: 0 });
    expect(await field(object, '.metadata.annotations.kubernetes\\.io/change-cause')).toBe(`kubectl ${cause}`);
  });

  it('is hidden from the help, and stores nothing when it is false', async () => {
    expect((await bench.run('kubectl apply --help')).stdout).not.toContain('--record');
    await bench.run('kubectl set image deploy web nginx=a --record=false');
    expect(await field('deploy web', '.metadata.annotations')).not.toContain('change-cause');
  });
});
