/** Detects features that the lab doesn't simulate, from command output and kubelet Events. */
import { isTool } from '#code-blocks';
import type { SimulatedLab } from '#lab/simulated';
import { listObjects } from './cluster.ts';

const LINE_LENGTH_MAX = 500;
const MISSING_PROGRAM =
  / ([\w.+-]+): command not found$|^\S*sh: (?:\d+: )?([\w.+-]+): not found$|exec: "([^"]+)": (?:executable file not found|stat )|^The lab doesn't simulate "((?:docker|podman) [\w ]+)"/;
const KUBECTL_PLUGIN =
  /unknown command "(krew|convert|ns|ctx|neat|tree|argo|who-can|access-matrix|view-\w+|ingress-nginx|cert-manager)" for "kubectl"/;
const MISSING_API = /no matches for kind "(\w+)" in version "([^"]+)"|doesn't have a resource type "([^"]+)"/;
export const NO_METRICS = 'Metrics API not available';
const NO_INTERNET = /no way to the Internet|there's no Internet here/;
const LIMITATION =
  /\b(?:the|this) lab(?:'s \w+)? (?:has no|doesn't|does not|can't|ignores|supports only)|no effect in (?:the|this) lab|is not simulated|the lab's (?:limit|version)|add-on of this lab|isn't available here/i;
/** Matches the versions of Kubernetes' own API groups. The lab serves all that a real cluster does by default, so a missing one is a mistake. */
const BUILT_IN_VERSION =
  /^(?:(?:apps|extensions|batch|policy|autoscaling|core|(?:networking|rbac\.authorization|storage|apiextensions|admissionregistration|scheduling|certificates|discovery|node|events|coordination|apiregistration|flowcontrol\.apiserver|settings)\.k8s\.io)\/)?v\d\w*$/;
const REMOVED_RESOURCE = /^(?:psp|podsecuritypolic|podpreset)/;
export const URL_IN_TEXT = /\b(?:https?|oci):\/\/[^\s"'|;)]*[^\s"'|;).:,]/;
/** Matches commands that print help or Events. Their output may mention lab limitations that the command itself didn't run into. */
const DESCRIBES = /^man | (?:--help|-h|help|describe|events?)(?: |$)/;

/** Whether the output complains about an API that a real cluster of this version doesn't have either. */
export function isRemovedApi(output: string): boolean {
  const [, , version = '', resource = ''] = MISSING_API.exec(output) ?? [];
  return BUILT_IN_VERSION.test(version) || REMOVED_RESOURCE.test(resource);
}

function gapInLine(line: string, command: string): string | undefined {
  const program = MISSING_PROGRAM.exec(line)?.slice(1).find(Boolean);
  if (program) return `program: ${program}`;
  const plugin = KUBECTL_PLUGIN.exec(line)?.[1];
  if (plugin) return `program: kubectl-${plugin}`;
  const [api, kind, version, resource] = MISSING_API.exec(line) ?? [];
  if (api && isRemovedApi(line)) return undefined;
  if (api) return `API: ${resource ?? `${kind} in ${version}`}`;
  if (NO_INTERNET.test(line)) return `outside URL: ${URL_IN_TEXT.exec(`${line} ${command}`)?.[0] ?? command}`;
  if (!LIMITATION.test(line) || DESCRIBES.test(command) || line.includes('stands in for it')) return undefined;
  // The advice in the next sentence may have flags of its own.
  const sentence = line.split('. ').find((each) => LIMITATION.test(each)) ?? line;
  return `${/ --?[a-zA-Z]/.test(sentence) ? 'flag' : 'feature'}: ${line}`;
}

/** Returns the unsupported features that a command's output reports. Each starts with its kind, as in `program: docker`. */
export function gapsInOutput(command: string, output: string): string[] {
  const start = command.slice(0, LINE_LENGTH_MAX);
  const gaps = [...new Set(output.split('\n'))].map((line) => gapInLine(line.slice(0, LINE_LENGTH_MAX).trim(), start));
  // The shell follows "command not found" with advice, which isn't another gap.
  const isAdvice = (index: number): boolean => /^program/.test(gaps[index - 1] ?? '') && /^(flag|feature)/.test(gaps[index]!);
  return [...new Set(gaps.flatMap((gap, index) => (gap && !isAdvice(index) ? gap : [])))];
}

interface ClusterEvent {
  readonly metadata: { readonly uid: string };
  readonly reason: string;
  readonly message: string;
}

function gapInEvent({ reason, message }: ClusterEvent): { message: string; image?: string } | undefined {
  const image = /image "([^"]+)"/.exec(message)?.[1];
  if (reason === 'LabLimitation') return { message: `feature: ${message}` };
  if (reason === 'SimulatedImage') return { image, message: `image: a stand-in runs in place of ${image}` };
  return message.startsWith('Failed to pull image') ? { image, message: `image: ${image} can't be pulled` } : undefined;
}

/** Returns the unsupported features that the cluster's Events report. Skips the Events whose UIDs are in `seen`, and adds the new UIDs. */
export async function gapsInCluster(cluster: SimulatedLab, seen = new Set<string>()): Promise<{ message: string; image?: string }[]> {
  const events: ClusterEvent[] = [];
  for (const reason of ['SimulatedImage', 'LabLimitation', 'Failed'])
    events.push(...(await listObjects<ClusterEvent>(cluster, `/api/v1/events?fieldSelector=reason%3D${reason}`)));
  const unseen = events.filter(({ metadata }) => !seen.has(metadata.uid));
  for (const { metadata } of unseen) seen.add(metadata.uid);
  return unseen.flatMap((event) => gapInEvent(event) ?? []);
}

/** Puts a gap into a sentence. */
export function gapText(gap: string): string {
  const [, kind = '', what = ''] = /^([^:]+): (.*)/s.exec(gap) ?? [];
  if (kind === 'outside URL') return `the lab can't reach ${what}`;
  if (kind !== 'program' && kind !== 'API') return what;
  const [program = ''] = what.split(' ');
  const isKubectlPlugin = program.startsWith('kubectl-');
  const isKnown = kind === 'program' && (isTool(program) || isKubectlPlugin);
  return `the lab lacks the ${kind} ${what}${isKnown ? '' : ', or that name is misspelled'}`;
}
