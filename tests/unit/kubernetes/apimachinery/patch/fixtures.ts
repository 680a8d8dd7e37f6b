import { fieldSchemaOf } from '#api';

export const podSchema = fieldSchemaOf({ schema: 'io.k8s.api.core.v1.Pod' });
export const deploymentSchema = fieldSchemaOf({ schema: 'io.k8s.api.apps.v1.Deployment' });
