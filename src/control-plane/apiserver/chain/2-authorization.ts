/** Stage 2, authorization: whether the user, or the user it acts as, may do this. Refusals are 403 in Kubernetes' words. */
import { forbidden } from '#apimachinery';
import type { HeaderPairs } from '#host';
import { impersonatedUser } from '../authentication/impersonation.ts';
import { attributesOf, forbiddenDetail } from '../authorization/attributes.ts';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';
import type { RequestInfo } from '../request-info.ts';
import { recordOf } from '../authorization/record.ts';
import type { Trace } from '../trace.ts';

/** The user the request acts as, who may do what it asks. Throws 403. */
export function authorize(core: Core, info: RequestInfo, headers: HeaderPairs, caller: User, trace?: Trace): User {
  const user = impersonatedUser(headers, caller, core.authorizer);
  const attributes = attributesOf(info, user);
  const decision = core.authorizer.authorize(attributes);
  if (trace) trace.decision.authorization = recordOf(attributes, decision, core.rules);
  if (decision.allowed) return user;
  const resource = { group: info.group, resource: info.resource };
  throw forbidden(resource, info.name, forbiddenDetail(attributes, decision.reason));
}
