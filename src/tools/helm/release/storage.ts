/** Keeps each revision of a release in a Secret, exactly as Helm's default storage driver does (pkg/storage). */
import { formatJson, isAlreadyExists, isNotFound } from '#apimachinery';
import { pathOf, type Session } from '#kubectl';
import { GzipError, loadGzip } from '#shell';
import { Base64Error, decodeBase64, decodeBase64Text, encodeBase64 } from '#stdlib';
import { HelmError, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { messageOf, withContext, wrapError } from '../errors.ts';
import { logLine } from '../log.ts';
import { checkReleaseName } from './name.ts';
import { releaseJson, setStatus, type Release, type ReleaseStatus } from './record.ts';

interface ReleaseSecret {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly data?: { readonly release?: string };
}

/** The labels that Helm sets on the Secret. A user's labels can't have these names. */
export const SYSTEM_LABELS: readonly string[] = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

/** The message for a release or a revision that doesn't exist. */
export const NOT_FOUND = 'release: not found';

const SECRETS = { group: '', version: 'v1', plural: 'secrets', scope: 'Namespaced' } as const;

const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`;

async function secretOf(session: Session, release: Release, timeLabel: 'createdAt' | 'modifiedAt'): Promise<unknown> {
  const { gzip } = await session.process.load(loadGzip);
  const labels = {
    ...Object.fromEntries(Object.entries(release.labels).filter(([key]) => !SYSTEM_LABELS.includes(key))),
    [timeLabel]: String(Math.floor(session.nowMs() / 1000)),
    name: release.name,
    owner: 'helm',
    status: release.info.status,
    version: String(release.version),
  };
  // Helm encodes the record in base64 itself, and the API's JSON encodes that text once more.
  const data = { release: encodeBase64(encodeBase64(gzip(new TextEncoder().encode(formatJson(releaseJson(release)))))) };
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name: secretName(release), labels }, type: 'helm.sh/release.v1', data };
}

/** Returns undefined for a Secret that doesn't hold a record. */
async function decode({ process }: Session, { metadata, data }: ReleaseSecret): Promise<Release | undefined> {
  const { gunzip } = await process.load(loadGzip);
  try {
    const bytes = decodeBase64(decodeBase64Text(data?.release ?? ''));
    const stored = JSON.parse(new TextDecoder().decode(gunzip(bytes))) as Partial<Release> | null;
    if (!stored?.name || !stored.info || !stored.chart?.metadata) return undefined;
    const { config, manifest, hooks } = stored;
    return { ...(stored as Release), config: config ?? {}, manifest: manifest ?? '', hooks: hooks ?? [], labels: metadata.labels ?? {} };
  } catch (error) {
    if ([Base64Error, GzipError, SyntaxError].some((kind) => error instanceof kind)) return undefined;
    throw error;
  }
}

/** Reads the revisions whose Secrets match a label selector. Like Helm, it skips a damaged record instead of failing the whole list. */
async function query(session: Session, namespace: string | undefined, labelSelector: string): Promise<Release[]> {
  const driver = session.process.env.HELM_DRIVER ?? '';
  if (!['', 'secret', 'secrets'].includes(driver))
    throw new HelmError(`the lab doesn't support HELM_DRIVER=${driver}: it stores releases only in Secrets`);
  const { items } = await session.json<{ items: ReleaseSecret[] }>({
    method: 'GET',
    path: pathOf(SECRETS, namespace),
    query: { labelSelector },
  });
  const releases: Release[] = [];
  for (const secret of items) {
    const release = await decode(session, secret);
    if (release) releases.push(release);
    else await session.err(`WARNING: skipping the Secret "${secret.metadata.name}", which doesn't hold a valid release\n`);
    await session.process.yield();
  }
  return releases;
}

/** Every revision of every release in a namespace, or in all namespaces. */
export const listRevisions = (session: Session, namespace: string | undefined): Promise<Release[]> =>
  withContext('list: failed to list', () => query(session, namespace, 'owner=helm'));

/** The revisions of a release, oldest first. The list is empty if the release doesn't exist. */
export async function readHistory(session: Session, name: string): Promise<Release[]> {
  const selector = `name=${name},owner=helm`;
  const history = await withContext('query: failed to query with labels', () => query(session, session.namespace, selector));
  return history.sort((a, b) => a.version - b.version);
}

/** Returns a revision, or the latest one for 0. Throws HelmError if it doesn't exist. */
async function readRevision(session: Session, name: string, version: number): Promise<Release> {
  const history = await readHistory(session, name);
  const release = version > 0 ? history.find((one) => one.version === version) : history.at(-1);
  if (!release) throw new HelmError(NOT_FOUND);
  return release;
}

/** Saves a new revision. If two operations start at once, the second fails here, because a Secret with that name already exists. */
export async function createRevision(session: Session, release: Release): Promise<void> {
  const body = await secretOf(session, release, 'createdAt');
  try {
    await session.json({ method: 'POST', path: pathOf(SECRETS, session.namespace), contentType: 'application/json', body });
  } catch (error) {
    throw isAlreadyExists(error) ? new HelmError('release: already exists') : wrapError('create: failed to create', error);
  }
}

/** Overwrites the Secret of an existing revision. */
export async function updateRevision(session: Session, release: Release): Promise<void> {
  const path = pathOf(SECRETS, session.namespace, secretName(release));
  const body = await secretOf(session, release, 'modifiedAt');
  await withContext('update: failed to update', () => session.json({ method: 'PUT', path, contentType: 'application/json', body }));
}

/** Like `updateRevision`, but only warns on failure. The cluster has already changed, so the operation's own result matters more. */
export async function recordRevision(session: Session, release: Release): Promise<void> {
  try {
    await updateRevision(session, release);
  } catch (error) {
    const attributes = { name: release.name, revision: String(release.version), error: messageOf(error) };
    await session.err(logLine('WARN', 'failed to update release', attributes));
  }
}

/** Changes a revision's status, and records it. */
export function recordStatus(session: Session, release: Release, status: ReleaseStatus, description?: string): Promise<void> {
  setStatus(release, status, description);
  return recordRevision(session, release);
}

export async function deleteRevisions(session: Session, revisions: readonly Release[]): Promise<void> {
  for (const release of revisions) {
    try {
      await session.json({ method: 'DELETE', path: pathOf(SECRETS, session.namespace, secretName(release)) });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}

/** Deletes the oldest revisions, so that at most `historyMax` exist after the next one. The deployed revision always stays. */
export async function trimHistory(session: Session, history: readonly Release[], historyMax: number): Promise<void> {
  if (historyMax <= 0 || history.length < historyMax) return;
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  await deleteRevisions(session, history.filter((release) => release !== deployed).slice(0, history.length - historyMax + 1));
}

/** Returns the revision that the command's argument and `--revision` name. `action` starts the message for an invalid name. */
export async function namedRevision(invocation: Invocation, action = 'releaseContent', name = invocation.args[0] ?? ''): Promise<Release> {
  const { session, flags } = invocation;
  await checkReachable(session);
  checkReleaseName(name, action);
  return readRevision(session, name, flags.number('revision'));
}
