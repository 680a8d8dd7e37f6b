/** nginx's access phase: `allow` and `deny`, `auth_basic`, and `satisfy`. */
import { checkPassword, FileError, header } from '#host';
import { cidrContains } from '#stdlib';
import { attempt, systemError } from './errors.ts';
import { statusReply, workerFilesOf, type Exchange, type Reply } from './exchange.ts';
import { logError } from './logs.ts';
import { pathIn } from './syntax.ts';
import { interpolate } from './variables.ts';

/** Returns the first `allow` or `deny` that matches the client. */
function addressRule({ scope, request: { peer } }: Exchange): string | undefined {
  const covers = (range: string): boolean =>
    range === 'all' || range === peer.address || (/^[\d.]+\//.test(range) && cidrContains(range, peer.address));
  return scope.nearest('allow', 'deny')?.directives.find(({ name, args }) => (name === 'allow' || name === 'deny') && covers(args[0]!))
    ?.name;
}

function authenticate(exchange: Exchange, realm: string, fileName: string): Reply | undefined {
  const { process, configuration } = exchange.instance;
  const challenge = statusReply(401, [['www-authenticate', `Basic realm="${interpolate(exchange, realm)}"`]]);
  const authorization = header(exchange.request.headers, 'authorization');
  if (authorization === undefined) return challenge;
  const path = pathIn(configuration.directory, interpolate(exchange, fileName));
  const text = attempt(() => workerFilesOf(exchange.instance).readText(path));
  if (text instanceof FileError) {
    logError(exchange, `open() "${path}" failed ${systemError(text)}`);
    return statusReply(text.code === 'ENOENT' ? 403 : 500);
  }
  const { user, problem, isUnknownUser } = checkPassword(process.crypto, text, authorization);
  if (user) exchange.values.set('remote_user', user);
  if (!problem) return undefined;
  if (user) logError(exchange, isUnknownUser ? `${problem} in "${path}"` : problem);
  return challenge;
}

/** Returns the error response if access is denied. */
export function checkAccess(exchange: Exchange): Reply | undefined {
  const { scope } = exchange;
  const rule = addressRule(exchange);
  const [realm = 'off', fileName] = [scope.value('auth_basic'), scope.value('auth_basic_user_file')];
  const needsPassword = realm !== 'off' && fileName !== undefined;
  const isOneEnough = scope.value('satisfy') === 'any';
  if (rule === 'allow' && isOneEnough) return undefined;
  if (rule === 'deny' && !(isOneEnough && needsPassword)) {
    logError(exchange, 'access forbidden by rule');
    return statusReply(403);
  }
  return needsPassword ? authenticate(exchange, realm, fileName) : undefined;
}
