/** Shorthands for requests to a test server, and for reading its responses. */
import type { ApiResponse, Lab } from './server.ts';

export const post = (lab: Lab, path: string, body: unknown): Promise<ApiResponse> => lab.ask({ method: 'POST', path, body });
export const put = (lab: Lab, path: string, body: unknown): Promise<ApiResponse> => lab.ask({ method: 'PUT', path, body });
export const remove = (lab: Lab, path: string, body?: unknown): Promise<ApiResponse> => lab.ask({ method: 'DELETE', path, body });
export const patch = (lab: Lab, path: string, body: unknown, type = 'merge-patch+json'): Promise<ApiResponse> =>
  lab.ask({ method: 'PATCH', path, headers: { 'content-type': `application/${type}` }, body });

/** Returns the status code and the message of a Status. */
export const failureOf = ({ status, json }: ApiResponse): string => `${status} ${json?.message}`;
export const namesOf = ({ json }: ApiResponse): string[] => json.items.map((item: { metadata: { name: string } }) => item.metadata.name);
export const warningsOf = ({ headers }: ApiResponse): string[] =>
  headers.filter(([name]) => name === 'warning').map(([, value]) => JSON.parse(value.slice('299 - '.length)));

/** Runs `action` just before etcd's next transaction, as a concurrent client would. If it throws, so does the transaction. */
export function beforeNextWrite({ etcd }: Pick<Lab, 'etcd'>, action: () => unknown): void {
  const { txn } = etcd;
  etcd.txn = async (request) => {
    etcd.txn = txn;
    await action();
    return txn(request);
  };
}
