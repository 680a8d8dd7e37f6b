/** The security context of a container: the pod's and its own taken together, and the check that it does not run as root where it must not. Pure. */
import type { Container, Pod } from '#api';
import type { cri } from '#contracts';

/** The user a container is told to run as; undefined: the image's. */
const userOf = (pod: Pod, container: Container): number | undefined =>
  container.securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser;

/** Why a container may not run as the user it would have; undefined: it may. */
export function rootProblem(pod: Pod, container: Container, image: Pick<cri.Image, 'uid' | 'username'> | undefined): string | undefined {
  const isForbidden = container.securityContext?.runAsNonRoot ?? pod.spec?.securityContext?.runAsNonRoot ?? false;
  if (!isForbidden) return undefined;
  const { name, namespace = '', uid = '' } = pod.metadata;
  const where = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`;
  const user = userOf(pod, container);
  if (user !== undefined) return user === 0 ? `container's runAsUser breaks non-root policy ${where}` : undefined;
  if (image?.username)
    return `container has runAsNonRoot and image has non-numeric user (${image.username}), cannot verify user is non-root ${where}`;
  return (image?.uid ?? 0) === 0 ? `container has runAsNonRoot and image will run as root ${where}` : undefined;
}

const profileOf = ({ type, localhostProfile = '' }: { type: string; localhostProfile?: string }, directory = ''): cri.SecurityProfile => ({
  profileType: type,
  ...(type === 'Localhost' ? { localhostRef: directory + localhostProfile } : {}),
});

/** What the runtime is told. `targetId` is the container whose processes an ephemeral container looks at. */
export function securityOf(
  pod: Pod,
  container: Container,
  targetId: string | undefined,
  volumeGroups: readonly number[] = [],
): cri.ContainerSecurity {
  const { securityContext: own } = container;
  const { securityContext: ofPod, hostPID, shareProcessNamespace } = pod.spec ?? {};
  const runAsUser = userOf(pod, container);
  const runAsGroup = own?.runAsGroup ?? ofPod?.runAsGroup;
  const supplementalGroups = [
    ...(ofPod?.supplementalGroups ?? []),
    ...(ofPod?.fsGroup === undefined ? [] : [ofPod.fsGroup]),
    ...volumeGroups,
  ];
  const apparmor = own?.appArmorProfile ?? ofPod?.appArmorProfile;
  const seccomp = own?.seccompProfile ?? ofPod?.seccompProfile;
  const pidMode: cri.PidMode = hostPID ? 'NODE' : shareProcessNamespace ? 'POD' : targetId ? 'TARGET' : 'CONTAINER';
  return {
    ...(runAsUser === undefined ? {} : { runAsUser }),
    ...(runAsGroup === undefined ? {} : { runAsGroup }),
    ...(supplementalGroups.length ? { supplementalGroups } : {}),
    ...(ofPod?.supplementalGroupsPolicy === 'Strict' ? { supplementalGroupsPolicy: 'Strict' } : {}),
    ...(own?.readOnlyRootFilesystem ? { readOnlyRootFilesystem: true } : {}),
    ...(own?.capabilities?.add?.length ? { addCapabilities: own.capabilities.add } : {}),
    ...(own?.capabilities?.drop?.length ? { dropCapabilities: own.capabilities.drop } : {}),
    ...(own?.allowPrivilegeEscalation === false ? { noNewPrivs: true } : {}),
    ...(apparmor ? { apparmor: profileOf(apparmor) } : {}),
    ...(seccomp ? { seccomp: profileOf(seccomp, '/var/lib/kubelet/seccomp/') } : {}),
    pidMode,
    ...(targetId ? { targetId } : {}),
  };
}

/** The user that all containers of a pod are told to run as, if it is one: a token's file is then theirs. */
export function commonUserOf(pod: Pod): number | undefined {
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const users = new Set(
    [...initContainers, ...containers, ...(ephemeralContainers as readonly Container[])].map((each) => userOf(pod, each)),
  );
  return users.size === 1 ? [...users][0] : undefined;
}
