/** The objects of an extension API server for example.com/v1. */
import type { KubeObject } from '#apimachinery';
import { make } from '../lab/objects.ts';

export const resources = [{ name: 'things', namespaced: true, kind: 'Thing', verbs: ['list'] }];
export const service = make('Service', 'things', { spec: { clusterIP: '10.96.0.7', ports: [{ name: 'https', port: 443 }] } });

export const apiService = (available = 'True', spec: object = {}): KubeObject =>
  make('APIService', 'v1.example.com', {
    spec: {
      group: 'example.com',
      version: 'v1',
      groupPriorityMinimum: 1,
      versionPriority: 1,
      service: { name: 'things', namespace: 'default', port: 443 },
      ...spec,
    },
    status: { conditions: [{ type: 'Available', status: available }] },
  });
