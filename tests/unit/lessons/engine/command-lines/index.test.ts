import { expect, test } from 'vitest';
import { isSameCommand } from '#lessons';

const ROLE = 'kubectl -n shop create role reader --verb=get,list --resource=pods';
const CREATE = 'kubectl create deployment web --image=nginx:1.27';
const MANIFEST = 'kubectl apply -f - <<EOF\nkind: Service\nmetadata: { name: web }\nspec:\n  ports: [{ port: 80, targetPort: 8080 }]\nEOF';

test.each([
  [ROLE, 'k create role reader --resource po --verb list --verb "get" --namespace=shop'],
  [
    'kubectl set resources deployment a --requests=cpu=500m,memory=1Gi',
    'k set resources deploy/a --requests memory=1024Mi,cpu=0.5 -ndefault',
  ],
  [`kubectl patch service a -p '{"x": 1, "y": 2}'`, `kubectl patch svc a --patch='{"y":2,"x":1}'`],
  [`kubectl patch service a -p '{"x":1}'`, `kubectl patch svc/a --type merge -p '{"x":1}'`],
  [MANIFEST, MANIFEST.replace('{ name: web }', '\n  name: "web"').replaceAll('EOF', 'END')],
  ['ssh a systemctl restart kubelet', 'ssh root@a "sudo systemctl restart kubelet.service"'],
  [CREATE, `kubectl delete deployment web && ${CREATE}`],
  ['kubectl label node a x=1', 'kubectl label node a x=1 --overwrite'],
  ['curl -sS web | head -n 3', 'curl http://web/ -S --silent|head -3'],
  ['kubectl autoscale deployment a --cpu-percent=50', 'kubectl autoscale deployment a --cpu=50%'],
  ['etcdctl --cert=admin.crt get a', 'etcdctl --cert ./admin.crt get a'],
])('%s has another spelling', (expected, typed) => expect(isSameCommand(typed, expected)).toBe(true));
