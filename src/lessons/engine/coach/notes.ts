/** Produces notes that explain what a command really did, when its output doesn't make that clear. */
import { hasTerm, onlyReads, type Call } from '../command-lines/calls.ts';
import { sourceOf } from '../command-lines/compare.ts';
import { valuesOf } from '../command-lines/terms.ts';
import type { Note } from './advice.ts';
import type { Plan } from './plan.ts';
import { namesOf } from './verdict.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const COMPONENT = /^(?:etcd|kube-(?:apiserver|scheduler|controller-manager))[.-]/;

export const note = (about: Note['about'], name = ''): Note => ({ kind: 'note', about, name, fix: { do: 'nothing' } });

/** Returns a note if the shell or kubectl parses the call differently than the learner probably intended. */
export function misreadingOf(call: Call, { named, known }: Plan): Note | undefined {
  const unquoted = call.terms.find(({ key }) => key === 'unquoted');
  if (unquoted) return note('unquoted', sourceOf(call, unquoted));
  if (call.program !== 'kubectl') return undefined;
  const overridden = call.terms.find(({ key }) => key === 'overridden');
  if (overridden) return note('repeated', sourceOf(call, overridden));
  const [program, ...rest] = call.terms.filter(({ isInner }) => isInner);
  if (program?.value.includes(' ') && !program.isComputed) return note('quoted', program.value);
  const flag = `--${program?.value.split('=')[0]}`;
  if (known.some((each) => each.verb === call.verb && hasTerm(each, flag))) return note('splitFlag', flag);
  if (call.verb !== 'exec') return undefined;
  const variable = rest
    .flatMap(({ value, isComputed }) => (isComputed && /\$\{?([A-Z]\w*)/.exec(value)?.[1]) || [])
    .find((name) => named.has(name) || known.some(({ terms }) => terms.some(({ value }) => value === name)));
  return variable && !call.line.includes('\\$') ? note('expanded', variable) : undefined;
}

/** Detects a patch that sets the solution's field and value under the wrong parent, and returns that wrong path. */
function otherPathOf(call: Call, solutions: readonly Call[]): string | undefined {
  const leaves = ({ terms }: Call): string[] => valuesOf(terms, '--patch').flatMap((patch) => patch.replace(/\[\d+\]/g, '').split(','));
  const [own, wanted] = [leaves(call), solutions.flatMap(leaves)];
  const endOf = (leaf: string): string => leaf.slice(leaf.lastIndexOf('.', leaf.indexOf('=')));
  const missing = wanted.filter((leaf) => !own.includes(leaf)).map(endOf);
  return own
    .find((leaf) => !wanted.includes(leaf) && missing.includes(endOf(leaf)))
    ?.split('=')[0]!
    .slice(1);
}

/** Detects a manifest that overwrote one of the lesson's objects where the solution creates a new one, and returns that object's name. */
function overwrittenBy(call: Call, output: string, { secret, known, named }: Plan): string | undefined {
  const [, kind, name = ''] = /^(\w+)(?:\.[\w.-]+)?\/(\S+) configured$/.exec(output.trim()) ?? [];
  const same = secret.filter(({ terms }) => valuesOf(terms, '.kind').some((each) => each.toLowerCase() === `"${kind}"`));
  const isRestoring = valuesOf(call.terms, '--filename').some((file) => file !== '-' && known.some(({ line }) => line.includes(file)));
  const isOfLesson = [...named].some((word) => word.split('.')[0] === name) || known.some((each) => namesOf(each).includes(name));
  return same.length > 0 && isOfLesson && !isRestoring && !same.some((each) => namesOf(each).includes(name)) ? name : undefined;
}

const deletesPods = (call: Call): boolean => call.verb === 'delete' && valuesOf(call.terms, 'kind')[0] === 'pods' && !onlyReads(call);

/** Whether the learner deleted a pod where the step scales its workload to zero. The controller just replaces such a pod. */
function deletesInsteadOfScaling(call: Call, output: string, { given, secret }: Plan): boolean {
  const wanted = [...given, ...secret];
  const stopped = wanted.filter(({ terms }) => valuesOf(terms, '--replicas')[0] === '0').flatMap(namesOf);
  return deletesPods(call) && !wanted.some(deletesPods) && stopped.some((name) => output.startsWith(`pod "${name}-`));
}

/** Returns a note if the learner deleted a mirror pod, or copied a static pod manifest to a directory that the kubelet doesn't watch. */
function staticPodNote(call: Call, { secret }: Plan): Note | undefined {
  const mirror = namesOf(call).find((name) => COMPONENT.test(name));
  if (deletesPods(call) && mirror && valuesOf(call.terms, '--namespace')[0] === 'kube-system') return note('mirror', mirror);
  const [source = '', target = ''] = valuesOf(call.terms, 'argument');
  if (!/^(?:mv|cp|scp)$/.test(call.program) || !target.includes('/etc/') || call.line.includes(MANIFESTS)) return undefined;
  const isOfComponent = source.includes('/') && source.endsWith('.yaml') && COMPONENT.test(source.split('/').at(-1)!);
  return isOfComponent || secret.some(({ line }) => line.includes(source) && line.includes(MANIFESTS)) ? note('folder', target) : undefined;
}

/** Returns a note on a successful call that isn't in the lesson. */
export function noteOn(call: Call, output: string, plan: Plan): Note | undefined {
  const { secret, named } = plan;
  const [, field] = /^Warning: unknown field "([^"]*)"/m.exec(output) ?? [];
  if (field) return note('field', field);
  if (/^(?:re)?start$/.test(call.verb) && output.includes('changed on disk')) return note('reload');
  const [key = ''] = valuesOf(call.terms, 'argument');
  if (call.verb === 'annotate' && secret.some(({ verb, terms }) => verb === 'label' && valuesOf(terms, 'argument').includes(key)))
    return note('annotation', key);
  const isSaved = call.program === 'kubectl' && valuesOf(call.terms, '>').some((file) => /\.ya?ml$/.test(file));
  if (isSaved && /^(?:get|run|create|expose)$/.test(call.verb) && !hasTerm(call, '--output', '--raw')) return note('format');
  const late = call.terms.find((term) => term.isInner && /^--(?:dry-run|restart|schedule|image)$/.test(term.key));
  if (late && /^(?:run|create)$/.test(call.verb)) return note('lateFlag', late.key);
  if (call.program === 'etcdctl' && output.includes('<subcommand>') && call.verb.includes(' ') && !hasTerm(call, '--help'))
    return note('help', call.verb);
  const onStaticPod = staticPodNote(call, plan);
  if (onStaticPod) return onStaticPod;
  if (deletesInsteadOfScaling(call, output, plan)) return note('replaced');
  const same = secret.filter(({ program, verb }) => program === call.program && verb === call.verb);
  if (same.length === 0 || hasTerm(call, '--help', '--to-revision', '>')) return undefined;
  const hasGroup = ({ terms }: Call): boolean => valuesOf(terms, '--subj').some((subject) => subject.includes('O='));
  if (hasTerm(call, '--subj') && !hasGroup(call) && same.every(hasGroup)) return note('subject');
  const onlyPrints = call.program === 'sed' && onlyReads(call) && !call.line.includes(' | ') && key.startsWith('s/');
  if (onlyPrints && same.some((each) => hasTerm(each, '--i'))) return note('printed');
  if (same.every((each) => hasTerm(each, '--to-revision'))) return note('undo');
  if (same.every((each) => hasTerm(each, '--server')) && !hasTerm(call, '--server', '--dry-run')) return note('server');
  if (hasTerm(call, '--token') && !hasTerm(call, '--kubeconfig') && same.some((each) => hasTerm(each, '--as'))) return note('token');
  const [path, overwritten] = [otherPathOf(call, same), overwrittenBy(call, output, plan)];
  if (path) return note('otherPath', path.split('.').slice(-2).join('.'));
  if (overwritten) return note('overwritten', overwritten);
  if (call.program === 'curl' && output.includes('system:anonymous')) return note('anonymous');
  if (call.program !== 'etcdctl' || call.verb !== 'get' || output.trim() !== '' || call.line.includes('|')) return undefined;
  if (hasTerm(call, '--rev')) return note('revision', key);
  return !named.has(key) && same.some(({ line }) => line.includes('/registry/')) ? note('key', key) : undefined;
}
