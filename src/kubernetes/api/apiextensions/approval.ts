// A CustomResourceDefinition in one of Kubernetes' own API groups needs an annotation that links to its approval.
import type { CustomResourceDefinition } from '../types.ts';

export const approvalAnnotation = 'api-approved.kubernetes.io';

/** Whether a group belongs to Kubernetes itself. */
export const isProtectedGroup = (group: string): boolean => /(^|\.)(k8s\.io|kubernetes\.io)$/.test(group);

export const approvalOf = ({ metadata }: CustomResourceDefinition): string => metadata.annotations?.[approvalAnnotation] ?? '';
