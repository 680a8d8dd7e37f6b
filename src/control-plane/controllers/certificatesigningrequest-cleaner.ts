/** certificatesigningrequest-cleaner-controller: deletes issued, denied and failed CSRs after an hour, and pending ones after a day. */
import type { CertificateSigningRequest } from '#api';
import { isNotFound, maybeParseTime } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import type { ManagerController } from './manager/settings.ts';

const PERIOD_MS = 3_600_000;
const RESOLVED_TTL_MS = 3_600_000;
const PENDING_TTL_MS = 24 * 3_600_000;

export function isOutdated({ metadata, status }: CertificateSigningRequest, nowMs: number): boolean {
  const conditions = status?.conditions ?? [];
  const isOlder = (time: unknown, ms: number): boolean => nowMs - (maybeParseTime(time as string | undefined) ?? nowMs) > ms;
  if (conditions.length === 0) return isOlder(metadata.creationTimestamp, PENDING_TTL_MS);
  return conditions.some(
    ({ type, lastUpdateTime }) =>
      (type === 'Denied' || type === 'Failed' || (type === 'Approved' && status?.certificate)) && isOlder(lastUpdateTime, RESOLVED_TTL_MS),
  );
}

export const certificateCleaner: ManagerController = defineController({
  name: 'certificatesigningrequest-cleaner-controller',
  account: 'certificate-controller',
  workers: 1,
  build({ client, informers, clock, signal }) {
    const requests = informers.informer(resources.certificatesigningrequests);
    return {
      watches: [watchObjects(requests, () => [])],
      started(queue) {
        queue.add('all');
        signal.addEventListener(
          'abort',
          clock.every(PERIOD_MS, () => queue.add('all')),
          { once: true },
        );
      },
      async reconcile() {
        for (const csr of requests.lister.list().filter((each) => isOutdated(each, clock.wallMs()))) {
          try {
            await client.delete(resources.certificatesigningrequests, csr.metadata.name);
          } catch (error) {
            if (!isNotFound(error)) throw error;
          }
        }
      },
    };
  },
});
