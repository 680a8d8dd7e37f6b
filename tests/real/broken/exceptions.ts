/** Where the recorded etcd 3.4.16 differs from the lab's 3.5, the source of 3.5.21 decides. These edits apply to the errors of both sides. */

const EXCEPTIONS: readonly { readonly pattern: RegExp; readonly replacement: string }[] = [
  // `setupLogging` in embed/config_logging.go names the port.
  { pattern: /^rejected connection(?=:)/, replacement: 'rejected connection on client endpoint' },
  // 3.5.21 is built with Go 1.23, which words these errors differently, and sends a specific alert where 3.4.16 has only one.
  { pattern: /(?<=failed to verify )client's (?=certificate)/, replacement: '' },
  { pattern: /(?<=^rejected connection .* not yet valid): current time .*/, replacement: '' },
  {
    pattern: /(?<=server preface: remote error: tls: )(unknown certificate authority|expired certificate)/,
    replacement: 'bad certificate',
  },
];

export const asOfEtcd35 = (error: string): string =>
  EXCEPTIONS.reduce((each, { pattern, replacement }) => each.replace(pattern, replacement), error);
