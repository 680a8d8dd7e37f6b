/**
 * The entry point for `kubectl describe` output. It picks a description by `group/Kind`, with a generic one as the fallback.
 * Start with outline.ts, which defines the `Outline` that every description returns.
 */
import type { KubeObject } from '#apimachinery';
import type { PodTemplateSpec } from '#api';
import { alignTabs } from '#stdlib';
import { describeLayout } from '../printers/layouts.ts';
import type { Session } from '../session.ts';
import {
  describeAnything,
  describeConfigMap,
  describeRole,
  describeRoleBinding,
  describeSecret,
  describeService,
  describeServiceAccount,
} from './core.ts';
import { describeCsiNode, describeIpAddress, describeServiceCidr, describeSigningRequest } from './cluster.ts';
import { describeAutoscaler } from './autoscaler.ts';
import type { Description } from './description.ts';
import { describeEvents, type DescribedEvent } from './events.ts';
import { describeNode } from './node.ts';
import { describeEndpoints, describeEndpointSlice, describePodDisruptionBudget, describePriorityClass } from './others.ts';
import { describeIngress, describeIngressClass, describeNetworkPolicy } from './networking.ts';
import { linesOf } from './outline.ts';
import { describePod, podTemplate } from './pod.ts';
import { describeLimitRange, describeNamespace, describeQuota } from './quotas.ts';
import { describeAttributesClass, describeClaim, describeStorageClass, describeVolume } from './storage.ts';
import {
  describeCronJob,
  describeDaemonSet,
  describeDeployment,
  describeJob,
  describeReplicaSet,
  describeStatefulSet,
} from './workloads.ts';

function descriptionOf(group: string, kind: string): Description {
  const known: Readonly<Record<string, Description<never>>> = {
    '/Pod': describePod,
    '/Node': describeNode,
    '/Namespace': describeNamespace,
    '/Service': describeService,
    '/ConfigMap': describeConfigMap,
    '/Secret': describeSecret,
    '/ServiceAccount': describeServiceAccount,
    '/Endpoints': describeEndpoints,
    'discovery.k8s.io/EndpointSlice': describeEndpointSlice,
    'apps/Deployment': describeDeployment,
    'apps/ReplicaSet': describeReplicaSet,
    '/ReplicationController': describeReplicaSet,
    'apps/DaemonSet': describeDaemonSet,
    'apps/StatefulSet': describeStatefulSet,
    'batch/Job': describeJob,
    'batch/CronJob': describeCronJob,
    '/PersistentVolumeClaim': describeClaim,
    '/PersistentVolume': describeVolume,
    'storage.k8s.io/StorageClass': describeStorageClass,
    'storage.k8s.io/VolumeAttributesClass': describeAttributesClass,
    '/ResourceQuota': describeQuota,
    '/LimitRange': describeLimitRange,
    'networking.k8s.io/Ingress': describeIngress,
    'networking.k8s.io/IngressClass': describeIngressClass,
    'networking.k8s.io/NetworkPolicy': describeNetworkPolicy,
    'autoscaling/HorizontalPodAutoscaler': describeAutoscaler,
    'certificates.k8s.io/CertificateSigningRequest': describeSigningRequest,
    'networking.k8s.io/ServiceCIDR': describeServiceCidr,
    'networking.k8s.io/IPAddress': describeIpAddress,
    'storage.k8s.io/CSINode': describeCsiNode,
    'policy/PodDisruptionBudget': describePodDisruptionBudget,
    'scheduling.k8s.io/PriorityClass': describePriorityClass,
    'rbac.authorization.k8s.io/Role': describeRole,
    'rbac.authorization.k8s.io/ClusterRole': describeRole,
    'rbac.authorization.k8s.io/RoleBinding': describeRoleBinding,
    'rbac.authorization.k8s.io/ClusterRoleBinding': describeRoleBinding,
  };
  return (known[`${group}/${kind}`] as Description<KubeObject> | undefined) ?? describeAnything;
}

const WITHOUT_EVENTS: readonly Description<never>[] = [
  describeNamespace,
  describeSecret,
  describeRole,
  describeRoleBinding,
  describeQuota,
  describeLimitRange,
  describeNetworkPolicy,
];

/** Returns what `kubectl describe` prints for an object. `events` is undefined if they weren't asked for. */
export async function describeObject(
  session: Session,
  { resource, object }: { resource: { group: string; kind: string }; object: KubeObject },
  events: readonly DescribedEvent[] | undefined,
): Promise<string> {
  const context = { session, nowMs: session.nowMs() };
  const description = descriptionOf(resource.group, resource.kind);
  const outline = [await description(object, context), events && !WITHOUT_EVENTS.includes(description) && describeEvents(events, context)];
  return `${alignTabs(linesOf(outline).join('\n'), describeLayout)}\n`;
}

/** Returns a pod template as `kubectl rollout` prints it, with tabs instead of aligned columns. */
export const describeTemplate = (session: Session, template: PodTemplateSpec | undefined): string =>
  `${linesOf(podTemplate(template, session.release)).join('\n')}\n`;
