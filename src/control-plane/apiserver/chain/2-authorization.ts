/** Stage 2, authorization. It checks the permissions of the user, or of the impersonated user. */
import { forbidden } from '#apimachinery';
import type { HeaderPairs } from '#host';
import { impersonatedUser } from '../authentication/impersonation.ts';
import { attributesOf, forbiddenDetail } from '../authorization/attributes.ts';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';
import type { RequestInfo } from '../request-info.ts';
import { recordOf } from '../authorization/record.ts';
import { stagedSync, type Trace } from '../trace.ts';

/**
 * Returns the user that the request acts as, after impersonation. It's called before this stage, because flow control needs the user, but a
 * 403 is still traced as an authorization failure.
 */
export function actingUser(core: Core, headers: HeaderPairs, caller: User, trace?: Trace): User {
  try {
    return impersonatedUser(headers, caller, core.authorizer);
  } catch (error) {
    return stagedSync(trace, 'authorization', () => {
      throw error;
    });
  }
}

/** Throws 403 unless the user may do what the request asks. */
export function authorize(core: Core, info: RequestInfo, user: User, trace?: Trace): void {
  const attributes = attributesOf(info, user);
  const decision = core.authorizer.authorize(attributes);
  if (trace) trace.decision.authorization = recordOf(attributes, decision, core.rules);
  if (decision.allowed) return;
  const resource = { group: info.group, resource: info.resource };
  throw forbidden(resource, info.name, forbiddenDetail(attributes, decision.reason));
}
