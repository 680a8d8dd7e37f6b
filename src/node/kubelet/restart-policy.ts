/** Decides whether a container restarts. Its rules come first, then its own policy, and then its pod's policy. */
import type { Container, Pod } from '#api';

export const restartPolicyOf = (pod: Pod, container: Container): string => container.restartPolicy ?? pod.spec?.restartPolicy ?? 'Always';

export function restartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  const rule = container.restartPolicyRules?.find(
    ({ exitCodes }) => exitCodes && (exitCodes.values ?? []).includes(exitCode) === (exitCodes.operator === 'In'),
  );
  const policy = restartPolicyOf(pod, container);
  return rule?.action === 'Restart' || policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}
