/** Health checks over TCP and HTTP. Their results have HAProxy's names. */
import {
  createHttpClient,
  HTTP_REASONS,
  NetworkError,
  type Address,
  type DialOptions,
  type HttpClient,
  type HttpRequest,
  type Network,
  type Process,
} from '#host';

const DESCRIPTIONS = {
  L4OK: 'Layer4 check passed',
  L4TOUT: 'Layer4 timeout',
  L4CON: 'Layer4 connection problem',
  L6OK: 'Layer6 check passed',
  L6TOUT: 'Layer6 timeout',
  L6RSP: 'Layer6 invalid response',
  L7OK: 'Layer7 check passed',
  L7TOUT: 'Layer7 timeout',
  L7RSP: 'Layer7 invalid response',
  L7STS: 'Layer7 wrong status',
} as const;

export interface CheckResult {
  readonly status: keyof typeof DESCRIPTIONS;
  readonly code?: number;
  readonly info?: string | undefined;
}

interface Expectation {
  readonly timeoutMs: number;
  readonly status: (code: number) => boolean;
  readonly body?: (text: string) => boolean;
}

export const hasPassed = ({ status }: CheckResult): boolean => status.endsWith('OK');

export const describeCheck = ({ status, code, info }: CheckResult): string =>
  `${DESCRIPTIONS[status]}${code ? `, code: ${code}` : ''}${info ? `, info: "${info}"` : ''}`;

function failureOf(error: unknown): CheckResult {
  if (!(error instanceof NetworkError)) throw error;
  if (error.kind === 'handshake-timeout') return { status: 'L6TOUT' };
  if (error.code === 'ETIMEDOUT') return { status: error.kind === 'dial-timeout' ? 'L4TOUT' : 'L7TOUT' };
  if (error.code === 'EPROTO') return { status: 'L6RSP', info: 'SSL handshake failure' };
  if (error.code === 'ECONNREFUSED') return { status: 'L4CON', info: 'Connection refused' };
  return { status: 'L4CON', info: error.code === 'EHOSTUNREACH' ? 'No route to host' : 'Connection reset by peer' };
}

/** A check's timeout includes the handshake. Naming it for the handshake too tells a frozen server from an unreachable one. */
const withHandshakeLimit = (options: DialOptions): DialOptions => ({ ...options, handshakeTimeoutMs: options.timeoutMs });

/** Checks that a port opens, and that the handshake succeeds if the options ask for TLS. */
export async function checkPort(network: Network, address: Address, port: number, options: DialOptions): Promise<CheckResult> {
  const usesTls = options.insecureSkipVerify === true || options.rootCas !== undefined;
  try {
    (await network.dial(address, port, withHandshakeLimit(options))).close();
    return { status: usesTls ? 'L6OK' : 'L4OK' };
  } catch (error) {
    const failure = failureOf(error);
    // Count the port as open if it rejected a plain connection because it expects TLS.
    return failure.status === 'L6RSP' && !usesTls ? { status: 'L4OK' } : failure;
  }
}

/** Returns a client for `checkHttp`, whose connections have their own timeout. */
export const createCheckClient = (
  { network, clock }: Process,
  target: { address: Address; port: number },
  options: DialOptions,
): HttpClient => createHttpClient({ dial: (address, port) => network.dial(address, port, withHandshakeLimit(options)) }, clock, target);

export async function checkHttp(client: HttpClient, request: HttpRequest, expected: Expectation): Promise<CheckResult> {
  try {
    const response = await client.request(request, { timeoutMs: expected.timeoutMs });
    const [code, text] = [response.status, await response.text()];
    if (!expected.status(code)) return { status: 'L7STS', code, info: HTTP_REASONS[code] };
    return expected.body?.(text) === false ? { status: 'L7RSP', info: 'HTTP content check did not match' } : { status: 'L7OK', code };
  } catch (error) {
    return failureOf(error);
  }
}
