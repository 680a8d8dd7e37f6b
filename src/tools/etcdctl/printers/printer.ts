/** The interface of an output format. It has one method per response type, which returns the text for standard output. */
import type { etcd } from '#contracts';

type Header = { readonly header: etcd.ResponseHeader };

export interface EndpointStatus {
  readonly endpoint: string;
  readonly status: etcd.StatusResponse;
}
/** Health of one endpoint; `error` is empty for a healthy one. */
export interface EndpointHealth {
  readonly endpoint: string;
  readonly isHealthy: boolean;
  readonly took: string;
  readonly error: string;
}
export interface EndpointHash {
  readonly endpoint: string;
  readonly hash: etcd.HashKvResponse;
}
/** A snapshot file as `snapshot status` shows it. */
export interface DatabaseStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKeys: number;
  readonly totalSize: number;
  readonly version: string;
}
export type DatabaseHash = Omit<etcd.HashKvResponse, 'header'>;

/** A field in a response from etcd's Auth service. */
export type AuthField = boolean | number | readonly string[] | readonly etcd.Permission[];

/** An output format, with one method per response type. A method throws CommandError if the format doesn't support that response. */
export interface Printer {
  readonly format: 'simple' | 'json' | 'fields' | 'table';
  get(answer: etcd.RangeResponse, isValueOnly?: boolean): string;
  put(answer: etcd.PutResponse): string;
  del(answer: etcd.DeleteRangeResponse): string;
  txn(answer: etcd.TxnResponse): string;
  watch(answer: etcd.WatchResponse): string;
  grant(answer: etcd.LeaseGrantResponse): string;
  revoke(id: string, answer: Header): string;
  keepAlive(answer: etcd.LeaseKeepAliveResponse): string;
  timeToLive(answer: etcd.LeaseTimeToLiveResponse, withKeys: boolean): string;
  leases(answer: Header & { readonly leases: readonly { readonly id: string }[] }): string;
  memberAdd(answer: etcd.MemberListResponse & { readonly member: etcd.Member }): string;
  memberRemove(id: string, answer: etcd.MemberListResponse): string;
  memberUpdate(id: string, answer: etcd.MemberListResponse): string;
  memberPromote(id: string, answer: etcd.MemberListResponse): string;
  memberList(answer: etcd.MemberListResponse): string;
  endpointStatus(list: readonly EndpointStatus[]): string;
  endpointHealth(list: readonly EndpointHealth[]): string;
  endpointHash(list: readonly EndpointHash[]): string;
  alarm(answer: Header & { readonly alarms: readonly etcd.AlarmMember[] }): string;
  databaseStatus(status: DatabaseStatus): string;
  databaseHash(hash: DatabaseHash): string;
  moveLeader(from: string, to: string): string;
  /** For the auth, user and role commands. The `simple` format prints `text`, and `json` prints the header and `more`. */
  auth(answer: Header, text: string, more: Readonly<Record<string, AuthField>>): string;
}

/** Converts a hexadecimal ID for the `json` and `fields` formats, which print it in decimal. */
export const decimal = (id: string): bigint => BigInt(`0x${id}`);

/** Formats a size like Go's humanize.Bytes: 25 kB, 1.2 MB. */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const exponent = Math.min(units.length - 1, Math.floor(Math.log10(bytes) / 3 + 1e-9));
  const value = Math.floor((bytes / 1000 ** exponent) * 10 + 0.5) / 10;
  if (value < 10) return `${value.toFixed(1)} ${units[exponent]!}`;
  // Go's %.0f rounds a half to the even number.
  const whole = value % 1 === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);
  return `${whole} ${units[exponent]!}`;
}
