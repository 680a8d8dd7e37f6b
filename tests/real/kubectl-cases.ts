/** These command lines show what kubectl 1.34 changed, and need no API server. They run in order, in one home directory. */

const KEYS = `a_b -a a- a.b/c 10 9 1_0 0x1F 0b2 1e3 1e999 1.2.3 t Yes nULL inf NaN 2024-1-2 2024-13-2 1:30 _ é a+b ~ constructor`.split(
  ' ',
);
const TEXTS = ['', 'a\tb "c" \\ <&>', 'a\n', '\n', 'a\n\n  b\n\tc\r\nd', '\0\x01\x07\x1b\xa0\u2028\u200bé😀\u{e0001}'];
const ODD_OBJECT = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'odd' },
  keys: Object.fromEntries([...KEYS, ...TEXTS].map((key) => [key, 1])),
  values: [...TEXTS, null, true, -1.5, 1e-7, 1e21, { a: 'b\nc' }, []],
  nested: [[1], [], [{ a: {} }, {}], { b: [[['c']]] }],
};

const kuberc = (text: string, version = 'v1beta1'): string =>
  `printf 'apiVersion: kubectl.config.k8s.io/${version}\\nkind: Preference\\n${text}\\n' > rc`;
const DRY = '{name: dry-run, default: client}, {name: output, default: yaml}';
const CREATE = 'kubectl create namespace a --dry-run=client --kuberc rc';

export const KUBECTL_CASES: readonly string[] = [
  ...['yaml', 'kyaml'].flatMap((format) =>
    [
      'deployment a --image=nginx --port=80',
      'cronjob a --image=busybox --schedule=@daily',
      'service nodeport a --tcp=80:81',
      'secret generic a --from-literal=name=1 --from-literal=kind=2 --from-literal=b=3 --type=c',
      'rolebinding a --role=b --user=c --serviceaccount=d:e',
      'ingress a --rule=b/c=d:80,tls=e --class=f',
      'pdb a --selector=b=c --min-available=1',
    ].map((args) => `KUBECTL_KYAML=true kubectl create ${args} --dry-run=client -o ${format}`),
  ),
  `printf %s '${JSON.stringify(ODD_OBJECT)}' | KUBECTL_KYAML=true kubectl label --local -f - a=b -o kyaml > odd; cat odd`,
  'KUBECTL_KYAML=true kubectl label --local -f odd a=b -o kyaml | diff odd -',
  'tail -n +2 odd | kubectl label --local -f - c=d -o name',
  'kubectl create deployment a --image=b --dry-run=client -o yaml | KUBECTL_KYAML=true kubectl set env --local -f - A=b -o kyaml',
  'kubectl create namespace a --dry-run=client -o kyaml',
  'KUBECTL_KYAML=true kubectl create namespace a --dry-run=client -o xml',
  'KUBECTL_KYAML=true kubectl api-resources -o xml',
  "KUBECTL_KYAML=true kubectl get -h | grep -o 'json|yaml.*|go-template|'",
  'touch other; kubectl config --kubeconfig other set-context a --cluster=b --user=c --namespace=d; cat other',
  'KUBECTL_KYAML=true kubectl config --kubeconfig other view -o kyaml',
  ...['--cpu=1.5%', '--memory=much', '--cpu=5% --cpu-percent=5'].map((flags) => `kubectl autoscale deployment a --max=2 ${flags}`),
  CREATE,
  `KUBERC=off ${CREATE}`,
  `KUBECTL_KUBERC=false ${CREATE}`,
  'kubectl options --kuberc',
  `${kuberc(`aliases: [{name: j, command: create job, prependArgs: [a], appendArgs: ["--", date], options: [${DRY}]}]`)}; kubectl j --image=b --kuberc=rc`,
  'kubectl --kuberc=rc j --image=b -oname',
  `${kuberc(`overrides: [{command: create ns, flags: [${DRY}]}]`, 'v1alpha1')}; ${CREATE}`,
  'KUBERC=rc kubectl create namespace a --dry-run=client',
  'cp rc .kube/kuberc; kubectl create namespace a; KUBERC=off kubectl create namespace a --dry-run=client',
  'echo broken > .kube/kuberc; kubectl create namespace a --dry-run=client; rm .kube/kuberc',
  ...[
    `defaults: [{command: create namespace, options: [${DRY}]}, {command: nothing}]`,
    'defaults: [{command: create namespace, flags: []}]\\nmore: 1',
    'defaults: [{command: create namespace, options: [{name: save-config, default: true}]}]',
    'defaults: [{command: create namespace, options: [{name: save-config, default: maybe}]}]',
    'defaults: [{command: create namespace, options: [{name: nothing}]}]',
    'defaults: [{command: get, options: [{name: --output}]}]',
    'aliases: [{name: create, command: get}]\\ndefaults:',
    'aliases: [{name: a-b}]',
    'aliases: [{name: a}, {name: a}]',
  ].map((text) => `${kuberc(text)}; ${CREATE}`),
  ...['command: nothing', 'command: get, options: [{name: b}]'].map(
    (text) => `${kuberc(`aliases: [{name: a, ${text}}]`)}; kubectl a --kuberc rc`,
  ),
];
