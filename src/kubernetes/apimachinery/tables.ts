// meta/v1 Table, the response format that `kubectl get` requests.
import type { KubeObject, ListMeta } from './meta.ts';

export interface TableColumnDefinition {
  name: string;
  type: string;
  /** 'name' on the name column, else ''. */
  format: string;
  description: string;
  /** 0 is shown always, 1 with -o wide. */
  priority: number;
}
export interface TableRowCondition {
  type: string;
  status: 'True' | 'False' | 'Unknown';
  reason?: string;
  message?: string;
}
/** One row; `object` holds PartialObjectMetadata unless includeObject asks otherwise. */
export interface TableRow {
  cells: unknown[];
  conditions?: TableRowCondition[];
  object?: KubeObject;
}
export interface Table {
  kind: 'Table';
  apiVersion: 'meta.k8s.io/v1';
  metadata: ListMeta;
  columnDefinitions: TableColumnDefinition[] | null;
  rows: TableRow[];
}
/** Reduces an object to its metadata, for table rows and metadata-only responses. */
export function partialObjectMetadata(object: KubeObject): KubeObject {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: object.metadata };
}
