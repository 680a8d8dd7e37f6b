/** Finds the setting of course.yaml that supplies what a command or a pod has lacked. */
import { basename, posix } from 'node:path';
import { CONTROL_PLANE_ROLE } from '#releases';
import { schedulerVerdictOf } from '#rules';
import { MISSING_FILE } from '#runner';
import type { FolderCourse } from '../folder/read-course.ts';
import { listObjects, type Service } from './cluster.ts';
import { vendorPath, type Cure } from './cure.ts';
import { gapsInOutput, NO_METRICS, URL_IN_TEXT } from './gaps.ts';
import { isDescribed, shortName } from './imitations.ts';
import type { Pod } from './pages/pause.ts';
import type { Workspace } from './pages/reader.ts';
import { valuesToSet, variablesIn } from './pages/templates.ts';

/** A course, with the paths of its files in the home directory. */
export type CourseWithFiles = FolderCourse & { readonly homeFiles: readonly string[] };

const NETWORKING = '/apis/networking.k8s.io/v1';
/** Matches the URL of a compiled program or its package, which couldn't run in the lab. */
const BINARY =
  /(?:\b|_)(?:amd64|arm64|aarch64|x86_64|64bit|linux|darwin)(?:\b|_)(?!.*\.(?:ya?ml|json|sh|txt|md|conf)$)|\.(?:exe|deb|rpm|dmg|msi)$/i;
/** Matches the sites and GitHub accounts of software whose controllers don't run in the lab, even if its manifests apply. */
const OTHER_SOFTWARE =
  /[/.](?:argoproj|istio|cert-manager|jetstack|linkerd|fluxcd|knative|tektoncd|tekton-releases|kedacore|kyverno|open-policy-agent|crossplane|prometheus-operator|prometheus-community|longhorn|rook|cilium|projectcalico|strimzi|external-secrets)[/.]/i;

/** Returns the path that a failed command didn't find. */
export const missingPathIn = (output: string): string | undefined => MISSING_FILE.exec(output)?.slice(1).find(Boolean);

export function cureForUrl(command: string, url: string): Cure | undefined {
  if (OTHER_SOFTWARE.test(url)) return undefined;
  const isRepository = /\bgit clone |\bhelm repo add /.test(command);
  const named = URL_IN_TEXT.exec(command)?.[0];
  const base = /(?:-k|kustomize|build) +["']?(?:https:\/\/)?(github\.com\/[\w.-]+\/[\w.-]+)/.exec(command)?.[1];
  const repository = isRepository ? (named ?? url) : base && `https://${base}`;
  if (repository) return { repositories: { [repository.replace(/\.git$|\/$/, '')]: vendorPath(repository, true) } };
  return /^https?:\/\/[^/]+\/.*\w/.test(url) && !BINARY.test(url) ? { downloads: { [url]: vendorPath(url, false) } } : undefined;
}

/** Returns the cure for a URL in the course's own repository, which course.yaml doesn't name yet. */
function cureForOwnUrl({ homeFiles, folder, repository }: CourseWithFiles, url: string): Cure | undefined {
  const [, owner, name = '', rest = ''] = /^https:\/\/(?:github|raw\.githubusercontent)\.com\/([^/]+)\/([^/]+)(.*)/.exec(url) ?? [];
  const plainName = name.replace(/\.git$/, '');
  const hasFile = homeFiles.some((file) => file.includes('/') && rest.endsWith(`/${file}`));
  const isOwn = owner && !repository && (hasFile || basename(folder) === plainName);
  return isOwn ? { repository: `https://github.com/${owner}/${plainName}` } : undefined;
}

/** Whether there's an Ingress, but no controller for it. */
const lacksIngressController = async ({ cluster }: Workspace): Promise<boolean> =>
  (await listObjects(cluster, `${NETWORKING}/ingresses`)).length > 0 &&
  (await listObjects(cluster, `${NETWORKING}/ingressclasses`)).length === 0;

/** Returns the add-on that a command's output shows to be missing, whether or not the command has failed. */
export async function missingAddon(workspace: Workspace, command: string, output: string): Promise<string | undefined> {
  if (output.includes(NO_METRICS)) return 'metrics-server';
  const gaps = gapsInOutput(command, output);
  if (gaps.some((gap) => /^API: (?:.*gateway\.networking|gateway|httproute|grpcroute|gtw)/.test(gap))) return 'gateway';
  if (/^ingress\S* (?:created|configured)/m.test(output) && (await lacksIngressController(workspace))) return 'ingress';
  if (!/\bhpa\b|horizontalpodauto/.test(command) || !output.includes('<unknown>')) return undefined;
  const servers = await listObjects(workspace.cluster, '/apis/apps/v1/deployments?fieldSelector=metadata.name%3Dmetrics-server');
  return servers.length === 0 ? 'metrics-server' : undefined;
}

/** Whether a command on the workstation asks localhost for a port that a Service offers outside the cluster. */
async function asksLocalhostForService({ cluster, terminal }: Workspace, command: string): Promise<boolean> {
  const [local, port = '80'] = /\b(?:curl|wget) .*(?:localhost|127\.0\.0\.1)(?::(\d+))?/.exec(command) ?? [];
  if (!local || terminal.isNested || command.includes(' exec ')) return false;
  const serves = ({ spec }: Service): boolean =>
    (spec.ports ?? []).some((each) => each.nodePort === Number(port) || (spec.type === 'LoadBalancer' && each.port === Number(port)));
  return (await listObjects<Service>(cluster, '/api/v1/services')).some(serves);
}

export async function cureForFailure(
  workspace: Workspace,
  course: CourseWithFiles,
  command: string,
  output: string,
): Promise<Cure | undefined> {
  if (variablesIn(command).length > 0) return { values: valuesToSet(command) };
  if (!course.servicesOnLocalhost && (await asksLocalhostForService(workspace, command))) return { servicesOnLocalhost: true };
  const url = /unable to access '([^']+)'/.exec(output)?.[1] ?? /^outside URL: (.*)/m.exec(gapsInOutput(command, output).join('\n'))?.[1];
  if (url) return cureForOwnUrl(course, url) ?? cureForUrl(command, url);
  const path = missingPathIn(output);
  const leftOut = path && [...course.leftOut.keys()].find((each) => `/${each}`.replace(/\/$/, '').endsWith(`/${posix.normalize(path)}`));
  return leftOut ? { files: [leftOut] } : undefined;
}

/** Whether the control plane's taint is all that keeps a pod from every node. */
async function lacksWorker({ cluster }: Workspace, pod: Pod): Promise<boolean> {
  const { reasons } = schedulerVerdictOf(pod);
  if (reasons.length !== 1 || reasons[0]!.type !== 'taint') return false;
  const nodes = await listObjects<{ spec: { taints?: { key: string }[] } }>(cluster, '/api/v1/nodes');
  return nodes.every(({ spec }) => spec.taints?.map(({ key }) => key).join() === CONTROL_PLANE_ROLE);
}

/** Returns the cure for a pod that doesn't become ready. */
export async function cureForPod(workspace: Workspace, { images }: FolderCourse, pod: Pod): Promise<Cure | undefined> {
  if (await lacksWorker(workspace, pod)) return { untainted: true };
  for (const { name, image, ports } of pod.spec.containers) {
    const reason = pod.status.containerStatuses?.find((each) => each.name === name)?.state?.waiting?.reason ?? '';
    const lacksImage = reason.startsWith('ErrImage') || reason === 'ImagePullBackOff';
    // A name without an owner that no registry has is usually a typo, which describing the image would hide.
    const isOwn = shortName(image).includes('/') || reason === 'ErrImageNeverPull';
    if (lacksImage && isOwn && !isDescribed(image, images)) return { images: { [shortName(image)]: { port: ports?.[0]?.containerPort } } };
  }
  return undefined;
}
