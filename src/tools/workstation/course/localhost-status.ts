/** Gives LoadBalancer Services the external address `localhost`, as Docker Desktop does. */
import { resources, type RestClient } from '#client';
import type { Clock } from '#host';
import { ignoreFailure } from '#stdlib';

const RETRY_MS = 2_000;
const WATCH_SECONDS = 300;

/**
 * Watches Services and sets the address of each pending LoadBalancer, including existing ones. It skips those with a loadBalancerClass,
 * which belong to another controller.
 */
async function watchServices(client: () => RestClient): Promise<void> {
  for await (const event of await client().watch(resources.services, { timeoutSeconds: WATCH_SECONDS })) {
    if (event.type !== 'ADDED' && event.type !== 'MODIFIED') continue;
    const { spec, status } = event.object;
    if (spec?.type !== 'LoadBalancer' || spec.loadBalancerClass || status?.loadBalancer?.ingress?.length) continue;
    const loadBalancer = { ingress: [{ hostname: 'localhost' }] };
    await client().updateStatus(resources.services, { ...event.object, status: { ...status, loadBalancer } });
  }
}

/**
 * Keeps setting LoadBalancer addresses until the process that owns `clock` exits. `client` is a function, because a renewed certificate
 * replaces the client.
 */
export async function reportLocalhost(client: () => RestClient, clock: Clock): Promise<never> {
  for (;;) {
    await ignoreFailure(watchServices(client), 'after a conflict or an outage, the next watch finds the Services that are still pending');
    await clock.sleep(RETRY_MS);
  }
}
