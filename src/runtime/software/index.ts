/** Which software a repository holds, and how a client says hello to it. */
import type { Process } from '#host';
import type { Software } from './software.ts';

export type { Software };

const KNOWN: readonly (readonly [RegExp, (repository: string, version: string | undefined) => Software])[] = [];
const HELLOS: Readonly<Record<number, (process: Process, address: string, timeoutMs: number) => Promise<string>>> = {};

/** The software of a repository (`docker.io/library/mysql`); `version` is its tag or the release that the tag stands for. */
export const softwareOf = (repository: string, version?: string): Software | undefined =>
  KNOWN.find(([names]) => names.test(repository))?.[1](repository, version);

/** A client's hello in the protocol known for a port, and the answer in short; rejects with NetworkError. Undefined: speak HTTP. */
export const greet = (process: Process, address: string, port: number, timeoutMs: number): Promise<string> | undefined =>
  HELLOS[port]?.(process, address, timeoutMs);
