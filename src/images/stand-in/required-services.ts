/** The services without which a well-known application fails, and how it logs in to them. */
import type { Process } from '#host';
import { isInternetHost } from '#shell';
import type { Login } from '../databases/index.ts';
import { setting } from '../databases/software.ts';
import type { ImageFacts } from '../facts/index.ts';
import { isConfigured } from '../facts/settings.ts';
import type { Outcome } from './call.ts';
import type { Dependencies } from './dependencies.ts';
import type { NamedService } from './named-services.ts';

const ATTEMPTS_MAX = 7;
const RETRY_MS = 5_000;

function loginOf(process: Process, facts: ImageFacts): Login | undefined {
  const wanted = facts.services?.login;
  if (!wanted || isConfigured(process, facts)) return undefined;
  const [user, password = '', database] = [wanted.user, wanted.password, wanted.database].map(
    (part) => part && (setting(process, part[0]) ?? part[1]),
  );
  return user === undefined ? undefined : { protocol: wanted.protocol, user, password, database };
}

/** Marks the services that the image's facts list as required, except those outside the cluster, which the lab can't reach. */
export function markRequired(process: Process, facts: ImageFacts | undefined, services: readonly NamedService[]): NamedService[] {
  const hosts = Object.entries(process.env).flatMap(([name, value]) => (facts?.services?.variables.test(name) ? value.split(':', 1) : []));
  return services.map((service) =>
    facts && hosts.includes(service.host) && !isInternetHost(service.host)
      ? { ...service, isGuess: false, isRequired: true, login: loginOf(process, facts) }
      : service,
  );
}

const hasFailed = ({ ok, calls = [] }: Outcome): boolean => !ok || calls.some(hasFailed);

/** Returns the first call to a required service that failed, either directly or in a downstream call. */
export const requiredFailure = (services: readonly NamedService[], calls: readonly Outcome[]): Outcome | undefined =>
  calls.find((call) => hasFailed(call) && services.some(({ host, isRequired }) => isRequired && call.service.split(':')[0] === host));

/** Waits half a minute for the required services, as a database driver does. Returns the failed call if one is still down. */
export async function waitForRequired(
  { clock }: Process,
  services: readonly NamedService[],
  dependencies: Dependencies,
): Promise<Outcome | undefined> {
  for (let attempt = 1; ; attempt++) {
    await dependencies.poll();
    const failure = requiredFailure(services, dependencies.last());
    if (!failure || attempt === ATTEMPTS_MAX || dependencies.isAnyDenied()) return failure;
    await clock.sleep(RETRY_MS);
  }
}
