/** Reads how an API server has handled a command from the server's own record. It's pure. */
import type { Span } from '../../../../model/trace/followed-request.ts';
import { count, text } from '../../../../model/trace/span-fields.ts';
import { controlPlaneSceneTexts } from '../../../../i18n/en/control-plane-scenes.ts';
import type { decisions } from '#lab';

export interface Stage {
  readonly state: 'good' | 'faulty' | 'absent';
  /** A step that has no box of its own has refused the request, and takes this one's place. */
  readonly name?: string | undefined;
  readonly result: string;
  readonly detail?: string | undefined;
}

export interface AccessRequest {
  readonly span: Span;
  readonly decision: decisions.Access;
  /** For `kubectl auth can-i`, this is about the request in question. */
  readonly authorization: decisions.Authorization | undefined;
  /** These are authentication, authorization, admission and etcd. */
  readonly stages: readonly Stage[];
}

const codeOf = (span: Span): number => count(span, 'http.response.status_code');
const isRead = (span: Span): boolean => text(span, 'http.request.method') === 'GET';

/** A change in the dashboard has no command, so its request stands for itself. */
export const isFromDashboard = (span: Span): boolean =>
  'apiserver.decision' in span.attributes && text(span, 'user_agent.original') === 'dashboard';

/** A command sends several requests. A read that finds nothing may be routine, as before `apply` creates an object. */
export function mainRequestOf(root: Span, spans: readonly Span[]): Span | undefined {
  if (isFromDashboard(root)) return root;
  const all = spans.filter(({ parentSpanId, attributes }) => parentSpanId === root.spanId && 'apiserver.decision' in attributes);
  const own = all.filter((span) => text(span, 'k8s.resource') !== '');
  const writes = own.filter((span) => !isRead(span));
  return (
    writes.findLast((span) => codeOf(span) >= 400) ?? writes.at(-1) ?? own.find((span) => codeOf(span) === 403) ?? own[0] ?? all.at(-1)
  );
}

/** Returns the index of the stage that refused the request, or 4 if none did. */
function stopOf(span: Span, { refusedAt, review, authorization }: decisions.Access): number {
  if (review) return review.isAllowed ? 4 : 1;
  if (codeOf(span) < 400) return 4;
  if (refusedAt === 'authentication') return 0;
  if (!authorization?.isAllowed) return 1;
  return !refusedAt && (isRead(span) || [404, 409].includes(codeOf(span)) || codeOf(span) >= 500) ? 3 : 2;
}

function passedStages(span: Span, { stages, changes, review, authorization, isDryRun }: decisions.Access): Stage[] {
  const texts = controlPlaneSceneTexts().access;
  const actsAs = text(span, 'k8s.impersonated_user').split(':').at(-1);
  const calls = stages.filter((stage) => stage.startsWith('etcd '));
  const hasWritten = !isDryRun && calls.some((call) => !/get|list|count/.test(call));
  const isAdmitted = !review && stages.some((stage) => stage.endsWith('admission'));
  return [
    { state: 'good', result: text(span, 'enduser.id'), detail: actsAs && texts.impersonating(actsAs) },
    { state: 'good', result: texts.allowed, detail: (review ?? authorization)?.rules[0]?.role ?? texts.withoutRbac },
    isAdmitted
      ? { state: 'good', result: Object.keys(changes).length > 0 ? texts.changed : texts.admitted }
      : { state: 'absent', result: isRead(span) ? texts.readsSkip : texts.skipped },
    isRead(span)
      ? { state: calls.length > 0 ? 'good' : 'absent', result: calls.length > 0 ? texts.read : texts.notAsked }
      : { state: hasWritten ? 'good' : 'absent', result: hasWritten ? texts.stored : texts.nothingStored },
  ];
}

export function accessRequestOf(span: Span): AccessRequest {
  const texts = controlPlaneSceneTexts().access;
  const decision = JSON.parse(text(span, 'apiserver.decision')) as decisions.Access;
  const { refusedAt, plugin, review } = decision;
  const stop = stopOf(span, decision);
  const isByPlugin = refusedAt?.endsWith('admission');
  const isByEtcd = stop === 3 && codeOf(span) >= 404 && decision.stages.at(-1)?.startsWith('etcd ');
  const name = review || isByEtcd || isByPlugin ? undefined : !refusedAt ? texts.handling : stop === 2 ? texts.validation : undefined;
  const detail = isByPlugin ? plugin : refusedAt === 'authorization' ? texts.noRule : undefined;
  const refusal: Stage = { state: 'faulty', name, result: review ? texts.noRule : texts.refused(codeOf(span)), detail };
  const stages = passedStages(span, decision).map((stage, at): Stage =>
    at < stop ? stage : at === stop ? refusal : { state: 'absent', result: texts.notReached },
  );
  return { span, decision, authorization: review ?? decision.authorization, stages };
}
