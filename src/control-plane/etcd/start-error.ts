/**
 * An error that keeps etcd from starting with its data, and becomes the last line of its log. The exit code is 2 for a panic, and otherwise
 * 1.
 */
export class StartError extends Error {
  constructor(
    readonly level: 'fatal' | 'panic',
    message: string,
    readonly fields: Readonly<Record<string, string>>,
  ) {
    super(message);
  }
}
