/**
 * `agnhost inclusterclient` polls the API server's /healthz with the pod's token. It logs the token's hash, which makes rotation visible.
 */
import { createHttpClient, type FlagProgram, type Process } from '#host';
import { encodeBase64Url } from '#stdlib';
import { klogHead } from '../base/go-log.ts';
import { networkFailure } from './guestbook.ts';

const SECRETS = '/var/run/secrets/kubernetes.io/serviceaccount';

const hashOf = ({ crypto }: Process, value: string): string => encodeBase64Url(crypto.sha256(`salt|${value}`));

export const inClusterClient: FlagProgram = async (process, flags) => {
  const { clock, crypto, env, files, network, stderr } = process;
  const log = (text: string, severity: 'I' | 'E' = 'I'): Promise<void> =>
    stderr.write(`${klogHead(process, severity)} main.go:62] ${text}\n`);
  await log('started');
  const [address, port] = [env['KUBERNETES_SERVICE_HOST'], env['KUBERNETES_SERVICE_PORT']];
  if (!address || !port || !files.stat(`${SECRETS}/token`)) {
    const reason =
      address && port
        ? `open ${SECRETS}/token: no such file or directory`
        : 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined';
    return stderr.write(`err: ${reason}\n`).then(() => 1);
  }
  const rootCas = crypto.certificatesFromPem(files.readText(`${SECRETS}/ca.crt`));
  const client = createHttpClient(network, clock, { address, port: Number(port), rootCas });
  for (;;) {
    await clock.sleep(flags.number('poll-interval', 30) * 1000);
    await log('calling /healthz');
    const authorization = `Bearer ${files.readText(`${SECRETS}/token`)}`;
    await log(`authz_header=${hashOf(process, authorization)}`);
    try {
      const answer = await client.request({ method: 'GET', path: '/healthz', headers: [['authorization', authorization]] });
      const body = await answer.text();
      if (answer.status === 200) continue;
      await log('status=failed', 'E');
      await log(`error checking /healthz: the server answered ${answer.status}\n${body}`, 'E');
    } catch (error) {
      await log('status=failed', 'E');
      await log(`error checking /healthz: ${networkFailure(error)}`, 'E');
    }
  }
};
