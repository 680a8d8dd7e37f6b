/** Derives advice from a failed command's error output, if none of the step's commands explains the failure. */
import { hasTerm, onlyReads, WORKSTATION, type Call } from '../command-lines/calls.ts';
import { isFlag, sourceOf } from '../command-lines/compare.ts';
import { KIND_NAMES, kindOf } from '../command-lines/kinds.ts';
import { GRAMMARS } from '../command-lines/programs.ts';
import { corrected } from '../command-lines/spelling.ts';
import { valuesOf, type Term } from '../command-lines/terms.ts';
import type { RequestRecord } from '../requests.ts';
import type { Advice, FailureReason, FinishedCommand } from './advice.ts';
import type { Plan } from './plan.ts';

/** Error patterns and their reasons. The first match wins, and its first captured group is the name that the error is about. */
const REASONS: readonly (readonly [FailureReason, RegExp])[] = [
  ['no-command', /([^\s:]{1,80}): command not found$/m],
  ['no-type', /unknown flag: --(?:from-|tcp|node-port).*\s+See 'kubectl create (secret|service) --help'/],
  ['usage', /unknown (?:shorthand )?(?:flag|command|option):? ["']?([^\s"']+)/i],
  ['no-kind', /doesn't have a resource type "([^"]*)"/],
  ['no-flag', /required flag\(s\) "([\w-]+)"|--(overwrite) is false|via --(port) flag|use --(ignore-daemonsets)|must specify --(patch)/],
  ['no-flag', /empty string is passed to --(\w+)/],
  ['no-file-flag', /must specify one of -f and -k|Unexpected args: \[[^\s\]]*\.ya?ml\]/],
  ['no-dashes', /exec \[POD\] \[COMMAND\] is not supported/],
  ['no-name', /NAME is required(?:, got 0| for)|no name was specified/],
  ['many-names', /exactly one NAME is required, got (\d+)/],
  ['no-pair', /at least one (?:label|annotation) update|expected (?:key=value|<resource>=<value>)/],
  ['no-effect', /at least one taint update|(?:invalid|unknown) taint/],
  ['no-account', /serviceaccount must be <namespace>/],
  ['no-container', /unable to find container named "([^"]*)"|container (\S+) is not valid for pod/],
  ['no-revision', /unable to find specified revision (\d+)/],
  ['no-selector', /"([\w./-]{1,80}=[^"\n]*)" not found/],
  ['kind-as-name', /(?:pods|nodes) "(pods?|nodes?|deploy|deployment|job)" not found/],
  ['base64', /illegal base64 data/],
  ['no-manifest', /invalid object to validate|no objects passed to (?:apply|create|replace)/],
  ['number', /invalid argument "[^"]*" for "(?:-\w, )?([\w-]+)" flag: strconv\.Parse(?:Int|Uint)/],
  ['port-range', /Invalid value: (\d+): provided port is not in the valid range/],
  ['port-taken', /Invalid value: (\d+): provided port is already allocated/],
  ['choice', /Unsupported value: "([^"]+)": supported values/],
  ['compacted', /required revision has been compacted/],
  ['future', /required revision is a future revision/],
  ['no-admin', /failed to load admin kubeconfig/],
  ['no-token', /is missing token of form|given token didn't match/],
  ['paused', /(?:rollback a|restart) paused deployment/],
  ['no-program', /exec: \\?"([^"\\]+)\\?": executable file not found/],
  ['no-unit', /Unit (kube-(?:apiserver|scheduler|controller-manager)|etcd)\.service (?:not|could not)/],
  ['no-user', /auth info "([^"]*)" does not exist/],
  ['no-member', /etcdserver: member not found/],
  ['plain-http', /HTTP request to an HTTPS server/],
  ['no-port', /connection to the server ([\w.-]+) was refused/],
  ['other-key', /tls: (?:error decrypting message|private key does not match)/],
  ['no-method', /"code": ?405/],
  ['media-type', /"code": ?415/],
  ['patch-type', /accepted media types include: application\/json-patch/],
  ['no-path', /"code": ?404/],
  ['no-page', /^404 page not found|^the cloud has \//m],
  ['no-namespace', /namespaces "([^"]*)" not found/],
  ['no-machine', /Could not resolve hostname ([^\s:]+)/],
  ['no-host', /Could not resolve host: (\S+)|bad address '([^':]+)/],
  ['no-id', /find container \\?"([^"\\]+)|bad member ID arg .*?"([^"]+)"|^Error: strconv\.ParseUint: parsing "([^"]+)"/],
  ['variable', /"environment-variable":"(\w+)"/],
  ['short-version', /^E: Version '(v[^']*|[\d.]+)' for 'kube/m],
  ['set-up', /\[ERROR (?:FileAvailable--etc-kubernetes|Port-10250)/],
  ['preflight', /\[ERROR [\w.-]+\]/],
  ['no-shared-keys', /failure loading certificate for CA/],
  ['no-value', /put command needs 1 argument/],
  ['no-discovery', /bootstrapToken or file must be set/],
  ['no-ssh', /ssh: connect to host (\S+) port 22:/],
  ['on-worker', /must be run on a control-plane node/],
  ['no-package', /^E: Version '([^']*)'/m],
  ['other-name', /name in URL does not match/],
  ['other-ca', /signed by unknown authority|unknown certificate authority/],
  ['unverified', /tls: failed to verify certificate/],
  ['kustomization', /error validating "[^"]*kustomization\.yaml"|no matches for kind "Kustomization"/],
  ['json', /invalid character '.+?' (?:looking for|after|in)|unexpected end of JSON|unable to parse "\{|Invalid JSON Patch/],
  ['yaml', /yaml: line (\d+)/],
  ['no-field', /(?<!Warning: )unknown field "([^"]*)"/],
  ['no-version', /no matches for kind "([^"]*)"|no kind "([^"]*)" is registered/],
  ['field-type', /into Go struct field \w*\.(\S+)|(\w{1,80}):[^\s:[\]]*\]+": unrecognized type/],
  ['quantity', /quantities must match|unable to parse quantity/],
  ['fixed-pod', /pod updates may not (?:change|add)/],
  ['immutable', /is immutable|cannot change roleRef/],
  ['conflict', /the object has been modified/],
  ['schedule', /spec\.schedule: Invalid value/],
  ['required', / (\S{1,200}): Required value|\b(apiVersion|kind) not set|declared merge key: (\w+)/],
  ['value', / (\S{1,200}): (?:Invalid|Unsupported) value|invalid argument "[^"]*" for "(?:-\w, )?([\w-]+)" flag/],
  ['held', /^E: Held packages were changed/m],
  ['forbidden', /\bis forbidden\b|Unauthorized/],
  ['not-found', /"([^"\n]*)" not found|([^\s:'"]{1,200})'?: No such file or directory|the path "([^"]*)" does not exist/],
  ['not-found', /Unit (\S{1,80})\.service (?:not|could not)/],
  ['exists', /"([^"\n]*)" already exists/],
  ['closed-port', /Failed to connect to (?:localhost|127\.0\.0\.1) port (\d+)/],
  ['refused', /\(7\) Failed to connect to \S+ port (\d+)/],
  [
    'unreachable',
    /connection refused|was refused|Unable to connect|failed to create \w+:? Post "|no route to host|timed out|deadline exceeded|ServiceUnavailable/i,
  ],
  ['invalid', /\bis invalid\b|error (?:validating|parsing)/],
];

/** The failures that a learner may be causing on purpose, such as "forbidden" when testing RBAC. */
const DELIBERATE_FAILURES: readonly FailureReason[] = ['forbidden', 'unreachable', 'unverified', 'no-host', 'refused', 'other'];
const UNKNOWN_NAMES: readonly FailureReason[] = [
  'no-command',
  'usage',
  'no-kind',
  'not-found',
  'no-source',
  'no-namespace',
  'no-machine',
  'no-host',
];
/** Maps subcommands that learners know from other programs to those of kubectl and etcdctl, such as `list` to `get`. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ list: 'get', ls: 'get', show: 'get', inspect: 'describe', remove: 'delete', rm: 'delete' }),
  ...Object.entries({ rollback: 'rollout undo', 'can-i': 'auth can-i' }),
  ...Object.entries({ 'etcdctl set': 'put', 'etcdctl delete': 'del', 'etcdctl rm': 'del', 'etcdctl compact': 'compaction' }),
  ...['undo', 'restart', 'history', 'pause', 'resume'].map((verb) => [verb, `rollout ${verb}`] as const),
]);
/** READ_MAX is how many characters at the end of the output are searched. QUOTED_MAX is how many characters of the error are quoted. */
const READ_MAX = 4_000;
const QUOTED_MAX = 240;

export function reasonOf(output: string): { readonly reason: FailureReason; readonly name: string } {
  for (const [reason, pattern] of REASONS) {
    const found = pattern.exec(output.slice(-READ_MAX));
    if (found) return { reason, name: found.slice(1).find((group) => group !== undefined) ?? '' };
  }
  return { reason: 'other', name: '' };
}

export const isTypingMistake = (output: string): boolean => !DELIBERATE_FAILURES.includes(reasonOf(output).reason);

/** Returns the output line that reports an error, or an empty string. With `orLastLine`, it falls back to the last line of output. */
export function errorOf(output: string, orLastLine = false): string {
  const lines = output.slice(-READ_MAX).split('\n');
  const line =
    lines.find((each) => each.trimStart().startsWith('[ERROR ')) ??
    lines.find((each) =>
      /^(?:error|E:|fail|fata|unknown|The |Unable to |(?:-?bash|ssh|scp|curl|wget|mv|cp|cat|sed|sh|grep|ls|rm|jq|sudo|sysctl):)/i.test(
        each,
      ),
    ) ??
    /(?:"Failure",\s*"message": ?|level=fatal msg=)"((?:[^"\\]|\\.)*)/.exec(lines.join(''))?.[1] ??
    lines.findLast((each) => orLastLine && /\w/.test(each)) ??
    '';
  return line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX)}…` : line.trim();
}

function spellingsFor(term: Term, { program }: Call, { known, named }: Plan): readonly string[] {
  const grammar = GRAMMARS.get(program);
  const terms = known.flatMap((call) => (call.program === program ? call.terms : []));
  if (term.key === 'program') return [...GRAMMARS.keys(), 'ssh', 'scp', 'sudo', 'source'];
  if (term.key === 'verb') return [...(grammar?.verbs ?? []), ...valuesOf(terms, 'verb')];
  if (term.key === 'host') return known.map(({ host }) => host);
  return term.key === 'kind' ? KIND_NAMES : [...named];
}

/**
 * Suggests a correction if `name`, which the error complains about, looks like a misspelled program, subcommand, flag, kind or lesson
 * value.
 */
function misspellingOf(call: Call, name: string, plan: Plan): Advice | undefined {
  const term = call.terms.find((each) => each.key === name || each.value === name || sourceOf(call, each) === name);
  const pos = term ? call.line.indexOf(name, term.pos) : -1;
  if (!term || pos < 0) return undefined;
  const flags = [
    ...plan.known.flatMap(({ verb, terms }) => (verb === call.verb ? terms.filter(isFlag).map(({ key }) => key) : [])),
    ...(GRAMMARS.get(call.program)?.flags ?? []).map((flag) => `--${flag.name}`),
  ];
  const synonym = call.verb === name ? SYNONYMS.get(call.program === 'kubectl' ? name : `${call.program} ${name}`) : undefined;
  const longer =
    term.key === name && name.length > 5 && !flags.includes(name) ? flags.find((flag) => flag.endsWith(name.slice(1))) : undefined;
  const wanted = synonym ?? longer ?? corrected(name, term.key === name ? flags : spellingsFor(term, call, plan));
  // Don't suggest a name that differs only in digits, or a guess that could delete the lesson's object.
  if (wanted.replace(/\d/g, '') === name.replace(/\d/g, '') || (call.verb === 'delete' && term.key === 'name')) return undefined;
  const [before, after] = [call.line.slice(0, pos), call.line.slice(pos + name.length)];
  const typed = [{ text: before }, { text: name, isMarked: true }, { text: after }];
  return { kind: 'misspelled', name, wanted, typed, fix: { do: 'paste', line: before + wanted + after } };
}

/** Narrows a general failure reason to a more specific one, by looking at the command and the machine that it ran on. */
function refined(
  reason: FailureReason,
  name: string,
  { output, login }: FinishedCommand,
  call: Call,
  { known, named }: Plan,
): FailureReason {
  if (reason === 'no-host' && name.includes('.') && call.verb !== 'exec' && known.some(({ line }) => line.includes('Host: ')))
    return 'no-record';
  const isOfLesson = (label: string): boolean => named.has(label) || known.some(({ line }) => line.includes(` ${label}`));
  if (reason === 'no-host' && !isOfLesson(name.split('.')[0]!)) return 'other';
  if (reason === 'no-host') return /^(?:exec|run)$/.test(call.verb) || (login && !login.startsWith('ssh')) ? reason : 'outside-pod';
  if (reason === 'unreachable' && call.program === 'etcdctl')
    return output.includes('127.0.0.1:2379') && !['--cacert', '--cert', '--key'].every((key) => hasTerm(call, key))
      ? 'no-certificates'
      : reason;
  if (reason === 'plain-http' && call.program === 'etcdctl' && !call.line.includes('http://')) return 'no-certificates';
  if (reason === 'closed-port' && /^3[0-2]\d{3}$/.test(name) && call.host === WORKSTATION && call.verb !== 'exec') return 'node-port';
  if (reason === 'no-command' && !call.line.includes(name) && /^(?:ba)?sh$/.test(call.program)) return 'in-script';
  if (reason === 'kind-as-name' && hasTerm(call, 'kind')) return 'not-found';
  const field = name.split('.').at(-1);
  if (reason === 'no-field' && known.some(({ line }) => line.includes(` ${field}:`) || line.includes(`"${field}":`))) return 'indentation';
  const patches = known.flatMap(({ terms }) => valuesOf(terms, '--patch-file'));
  if (reason === 'required' && valuesOf(call.terms, '--filename').some((file) => patches.includes(file))) return 'patch-file';
  if (call.verb === 'scale' && output.includes('could not find the requested resource')) return 'no-scale';
  if (call.verb === 'run' && hasTerm(call, '--filename')) return 'run-file';
  if (reason === 'no-name' && /^(?:label|annotate|delete)$/.test(call.verb)) return 'no-objects';
  const inner = known.flatMap(({ terms }) => terms.filter(({ key, isInner }) => isInner && key === 'program'));
  const hasCommand = !hasTerm(call, '--') && inner.some(({ value }) => valuesOf(call.terms, 'name').slice(1).includes(value));
  if (hasCommand && (reason === 'many-names' || reason === 'usage')) return 'no-dashes';
  const isOfNode =
    reason === 'no-command' ? /^(?:crictl|kubeadm|iptables(?:-save)?)$/ : /^\/(?:etc\/kubernetes|var\/lib\/(?:etcd|kubelet))\b/;
  if (call.host === WORKSTATION && call.program !== 'scp' && call.verb !== 'exec' && isOfNode.test(name)) return 'on-node';
  if (reason === 'not-found' && /^(?:cp|mv): cannot stat/.test(output)) return 'no-source';
  return reason === 'not-found' && valuesOf(call.terms, '>').includes(name) ? 'no-folder' : reason;
}

/** Returns the namespace that a solution uses for this object. A computed name matches any object of its kind. */
function namespaceOfSolution({ resource, name }: RequestRecord, { secret }: Plan): string | undefined {
  const isAbout = ({ terms }: Call): boolean =>
    terms.some(
      ({ key, value, isComputed }) => key === 'name' && (value === name || (isComputed && valuesOf(terms, 'kind')[0] === resource)),
    );
  return secret.filter(isAbout).flatMap(({ terms }) => valuesOf(terms, '--namespace'))[0];
}

/** Returns advice on a failed command, or undefined if the failure is a normal result of exploring. `requests` are its API requests. */
export function failureOf(
  command: FinishedCommand,
  calls: readonly Call[],
  plan: Plan,
  requests: readonly RequestRecord[],
): Advice | undefined {
  const { output, login } = command;
  if (login && output.includes('connection to the server localhost:8080'))
    return { kind: 'elsewhere', login, fix: { do: 'run', line: 'exit' } };
  const { reason: general, name } = reasonOf(output);
  const call = calls.findLast(({ isPiped }) => !isPiped);
  const reason = call ? refined(general, name, command, call, plan) : general;
  const [misspelling] = UNKNOWN_NAMES.includes(reason) ? calls.flatMap((call) => misspellingOf(call, name, plan) ?? []) : [];
  if (misspelling) return misspelling;
  const isLook = calls.length > 0 && calls.every((call) => onlyReads(call) || call.verb === 'exec' || hasTerm(call, '--as'));
  const error = errorOf(output, !isLook);
  const isRemote = login !== undefined || calls.some(({ verb, pos }) => verb === 'exec' || pos > 0);
  const port = /(?:curl|wget) .*:(\d+)/.exec(call?.line ?? '')?.[1];
  const isOtherPort = port && port !== '80' && plan.secret.length > 0 && !plan.named.has(port);
  if (reason === 'unreachable' && isOtherPort && !plan.known.some(({ line }) => line.includes(port)))
    return { kind: 'failed', reason: 'refused', name: port, namespace: '', error, fix: { do: 'nothing' } };
  const isAnswer = DELIBERATE_FAILURES.includes(reason) && !(/^(?:no-host|refused)$/.test(reason) && plan.secret.length > 0);
  // Give no advice if the failure is probably a deliberate test: a connection test, or a read with a program that the lesson expects to
  // fail.
  const isTest = !call?.verb || call.verb === 'exec' || plan.meantToFail.some(({ program }) => program === call.program);
  if (isAnswer && (!error || (isLook && isTest && general !== 'other' && !error.startsWith('error:')))) return undefined;
  if (reason === 'closed-port' && isRemote) return undefined;
  const missing = requests.find((each) => each.code === 404 && each.name === name && each.resource !== 'namespaces');
  const namespace = reason === 'not-found' ? (missing?.namespace ?? '') : '';
  const home = missing && namespaceOfSolution(missing, plan);
  if (namespace && home && home !== namespace && (plan.named.has(home) || home === 'kube-system'))
    return {
      kind: 'doubt',
      about: 'namespace',
      found: namespace,
      wanted: home,
      typed: [],
      effect: undefined,
      error,
      fix: { do: 'nothing' },
    };
  const isRemoteFile = call && general === 'not-found' && reason !== 'no-folder' && call.host !== WORKSTATION && name.startsWith('/');
  const object =
    missing && namespace
      ? `${kindOf(missing.resource.split('/')[0]!).toLowerCase()}/${name}`
      : isRemoteFile
        ? `${call.host}:${name}`
        : name;
  return { kind: 'failed', reason, name: object, namespace, error, fix: { do: 'nothing' } };
}
