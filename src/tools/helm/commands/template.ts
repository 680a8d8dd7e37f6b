/** `helm template`: renders a chart and prints its objects. It needs no cluster, unless --dry-run=server asks for one. */
import { resolvePath } from '#shell';
import { compilePathPattern, quoteGo } from '#stdlib';
import { assumedCapabilities, KUBE_VERSION_FLAG } from '../chart/capabilities.ts';
import { wrapError } from '../errors.ts';
import { withPathError } from '../chart/file-errors.ts';
import { formatManifest, splitManifests, type Manifest } from '../chart/manifests.ts';
import { prepareRelease, RenderFailure, type PreparedRelease } from '../chart/prepare.ts';
import { defineFlag, HelmError, type FlagSpec, type HelmCommand, type Invocation } from '../command.ts';
import { clusterCapabilities, clusterLookup } from '../kube/capabilities.ts';
import { findAdoptable } from '../kube/ownership.ts';
import { buildResources } from '../kube/resources.ts';
import { loadRequest } from '../release/deploy.ts';
import { checkInstallation } from '../release/install.ts';
import { checkDryRun, dryRunFlag, dryRunMode } from '../release/modes.ts';
import { NAME_FLAGS, nameAndChart } from '../release/name.ts';
import { DEPLOY_FLAGS, INSTALL_FLAGS } from '../release/options.ts';
import { writeFile } from '../repo/disk.ts';

type Document = Pick<Manifest, 'path' | 'manifest'>;

/** Makes the checks that an installation would make before it creates anything. */
async function validate({ session, flags, namespace }: Invocation, name: string, manifest: string): Promise<void> {
  let context = 'unable to build kubernetes objects from release manifest';
  try {
    const resources = await buildResources(session, manifest);
    context = 'unable to continue with install';
    if (!flags.on('is-upgrade')) await findAdoptable(session, resources, { name, namespace }, flags.on('take-ownership'));
  } catch (error) {
    throw wrapError(context, error);
  }
}

const usesCluster = (invocation: Invocation): boolean => invocation.flags.on('validate') || dryRunMode(invocation) === 'server';

async function render(invocation: Invocation, name: string, reference: string): Promise<PreparedRelease> {
  const { process, flags, namespace } = invocation;
  const assumed = assumedCapabilities(flags, flags.list('api-versions'));
  const request = await loadRequest(invocation, name, reference);
  const isOnServer = usesCluster(invocation);
  await checkInstallation(invocation, request, isOnServer ? 'server' : 'client');
  if (isOnServer && (flags.given('kube-version') || flags.given('api-versions')))
    await invocation.err("WARNING: --dry-run=server uses the cluster's versions and ignores --kube-version and --api-versions\n");
  const isUpgrade = flags.on('is-upgrade');
  return prepareRelease(request.chart, request.config, {
    process,
    release: { name, namespace, revision: 1, isInstall: !isUpgrade, isUpgrade },
    capabilities: isOnServer ? await clusterCapabilities(invocation) : assumed,
    ...(isOnServer && { lookup: clusterLookup(invocation) }),
    skipSchema: flags.on('skip-schema-validation'),
  });
}

/** Returns the documents whose templates match the patterns of --show-only, in the order of the patterns. */
function selectTemplates(output: string, patterns: readonly string[]): string {
  const documents = splitManifests(output).map((text) => ({ text, path: /# Source: [^/]+\/(.+)/.exec(text)?.[1] }));
  return patterns
    .flatMap((pattern) => {
      const matches = compilePathPattern(pattern);
      const found = documents.filter(({ path }) => path !== undefined && matches(path));
      if (found.length === 0) throw new HelmError(`could not find template ${pattern} in chart`);
      return found.map(({ text }) => `---\n${text}\n`);
    })
    .join('');
}

/** Writes each document to a file named after its template. If the path is already in `written`, the document is appended. */
async function writeDocuments(
  { process, out }: Invocation,
  directory: string,
  documents: readonly Document[],
  written: Set<string>,
): Promise<void> {
  for (const document of documents) {
    const path = `${directory}/${document.path}`;
    const text = formatManifest(document);
    if (written.has(path)) withPathError('write', path, () => process.files.append(resolvePath(process.cwd, path), text));
    else writeFile(process, path, text);
    written.add(path);
    await out(`wrote ${path}\n`);
  }
}

async function print({ flags, out }: Invocation, manifest: string, hooks: readonly Document[]): Promise<void> {
  const output = `${manifest.trim()}\n${hooks.map(formatManifest).join('')}`;
  await out(flags.given('show-only') ? selectTemplates(output, flags.list('show-only')) : output);
}

async function run(invocation: Invocation): Promise<void> {
  const { flags, settings } = invocation;
  const outputDirectory = flags.text('output-dir');
  if (outputDirectory && flags.given('show-only')) throw new HelmError("--show-only and --output-dir can't be used together");
  if (dryRunMode(invocation) === 'none')
    throw new HelmError(`invalid dry-run value (${quoteGo(flags.text('dry-run'))}). Must be "server" or "client"`);
  await checkDryRun(invocation);
  const { name, reference } = await nameAndChart(invocation, 'release-name');
  const prepared = await render(invocation, name, reference).catch(async (error: unknown) => {
    if (!(error instanceof RenderFailure)) throw error;
    if (!settings.HELM_DEBUG) throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`);
    // Don't print empty output: --show-only would then fail with "could not find template" and hide the real error.
    if (error.output !== '') await print(invocation, error.output, []);
    throw error;
  });
  if (usesCluster(invocation)) await validate(invocation, name, prepared.manifest);
  const crds = flags.on('include-crds')
    ? prepared.crds.map(({ name: path, data }) => ({ path, manifest: new TextDecoder().decode(data) }))
    : [];
  const hooks = prepared.hooks.filter(({ events }) => !flags.on('no-hooks') && !(flags.on('skip-tests') && events.includes('test')));
  if (!outputDirectory) return print(invocation, crds.map(formatManifest).join('') + prepared.manifest, hooks);
  const written = new Set<string>();
  await writeDocuments(invocation, outputDirectory, crds, written);
  const directory = flags.on('release-name') ? `${outputDirectory.replace(/\/+$/, '')}/${name}` : outputDirectory;
  await writeDocuments(invocation, directory, [...prepared.manifests, ...hooks], written);
  await invocation.out('\n');
}

/** The flags of `helm install` that `helm template` accepts but that have no effect, so that one command line works for both. */
const INSTALL_ONLY = new Set(
  `atomic create-namespace description force force-conflicts force-replace labels replace rollback-on-failure server-side skip-crds timeout
    wait wait-for-jobs`.split(/\s+/),
);
const NOTES_FLAGS = new Set(['hide-notes', 'render-subchart-notes']);

function asTemplateFlag(flag: FlagSpec): FlagSpec {
  if (NOTES_FLAGS.has(flag.name))
    return { ...flag, deprecated: "this flag has no effect for 'helm template' and will be removed in Helm 5" };
  return INSTALL_ONLY.has(flag.name) ? { ...flag, hidden: true, ineffective: "helm template doesn't install anything" } : flag;
}

const installFlags: readonly FlagSpec[] = [...DEPLOY_FLAGS, ...NAME_FLAGS, ...INSTALL_FLAGS]
  .filter(({ name }) => !['output', 'hide-secret', 'dry-run'].includes(name))
  .map(asTemplateFlag);

export const template: HelmCommand = {
  name: 'template',
  short: "render a chart's templates and print the result",
  long: `Renders a chart's templates and prints the objects, without installing them.

Without --dry-run=server, it doesn't connect to the cluster, so lookup finds nothing
and .Capabilities holds Helm's defaults. If a template renders invalid YAML, --debug prints it.`,
  usage: '[NAME] [CHART]',
  argCount: [1, Infinity],
  completes: ['charts'],
  flags: [
    ...installFlags,
    KUBE_VERSION_FLAG,
    dryRunFlag('client, or server to read the cluster and check the objects against it', 'client'),
    defineFlag('api-versions', 'list', 'API versions to add to .Capabilities.APIVersions', { short: 'a' }),
    defineFlag('include-crds', 'bool', 'also print the files in crds/'),
    defineFlag('is-upgrade', 'bool', 'render the templates as an upgrade would'),
    defineFlag('output-dir', 'string', 'write the objects to files in this directory'),
    defineFlag('release-name', 'bool', "with --output-dir, use a subdirectory with the release's name"),
    defineFlag('show-only', 'array', 'print only what this template renders, such as templates/service.yaml', { short: 's' }),
    defineFlag('skip-tests', 'bool', "leave out the chart's tests"),
    defineFlag('validate', 'bool', 'the earlier name of --dry-run=server', { deprecated: "use '--dry-run=server' instead" }),
  ],
  run,
};
