/** kubectl wait: for a condition, a JSONPath value, creation or deletion. */
import { parseJsonPath, relaxedJsonPath, type KubeObject } from '#apimachinery';
import { allNamespacesFlag, defineFlag, filenameFlags, flagsExcept, localFlag, outputFlags, selectorFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { isNotFound, printedName, type ApiResource } from '../discovery.ts';
import { CommandError } from '../errors.ts';
import { fetchInfos, readTargets, throwCollected, withType } from '../targets.ts';
import { waitFor } from '../waiting.ts';
import { lenientPrinter } from '../printers/output.ts';

type ConditionCheck = (object: KubeObject | undefined) => boolean;

interface Conditioned {
  status?: { conditions?: { type: string; status: string; observedGeneration?: number }[] };
}

/** Parses a --for value. Throws CommandError. */
function conditionOf(text: string): { met: ConditionCheck; kind: 'condition' | 'delete' | 'create' } {
  if (text.toLowerCase() === 'delete') return { kind: 'delete', met: (object) => object === undefined };
  if (text.toLowerCase() === 'create') return { kind: 'create', met: (object) => object !== undefined };
  const condition = /^condition=([^=]+)(?:=(.*))?$/.exec(text);
  if (condition) {
    const [, type = '', value = 'true'] = condition;
    return {
      kind: 'condition',
      met(object) {
        const found = (object as Conditioned | undefined)?.status?.conditions?.find((one) => one.type.toLowerCase() === type.toLowerCase());
        if (!found) return false;
        const generation = object?.metadata.generation;
        if (found.observedGeneration !== undefined && generation !== undefined && found.observedGeneration < generation) return false;
        return found.status.toLowerCase() === value.toLowerCase();
      },
    };
  }
  const jsonpath = /^jsonpath=(\{[^]*\}|[^=]+)(?:=([^]*))?$/.exec(text);
  if (!jsonpath) throw new CommandError(`unrecognized condition: ${JSON.stringify(text)}`);
  const path = parseJsonPath(relaxedJsonPath(jsonpath[1]!.replace(/^'|'$/g, '')));
  const wanted = jsonpath[2]?.replace(/^['"]|['"]$/g, '');
  return {
    kind: 'condition',
    met(object) {
      const values = object === undefined ? [] : path.find(object, { allowMissingKeys: true }).flat();
      if (wanted === undefined) return values.some((value) => value !== undefined && value !== null);
      return values.length === 1 && String(values[0] as string) === wanted;
    },
  };
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const takesSeveral = session.release.has('waitTakesSeveralConditions') && flags.given('for');
  const all = (takesSeveral ? flags.list('for') : [flags.text('for')]).map(conditionOf);
  // Wait for creation first, wherever it is on the command line, and then for the other conditions in order.
  const conditions = all.filter(({ kind }) => kind !== 'create');
  const awaitsDeletion = conditions.some(({ kind }) => kind === 'delete');
  const printer = lenientPrinter(session, flags);
  const printMet = (resource: ApiResource, name: string, object: KubeObject): Promise<void> =>
    session.out(printer ? printer.text(withType(object, resource)) : `${printedName(resource, name)} condition met\n`);
  const timeoutMs = flags.durationMs('timeout') < 0 ? 7 * 24 * 3_600_000 : flags.durationMs('timeout');
  const targets = await readTargets(invocation, { allowCollections: true });
  const deadlineMs = session.process.clock.monotonicMs() + timeoutMs;
  const leftMs = (): number => Math.max(0, deadlineMs - session.process.clock.monotonicMs());
  if (conditions.length < all.length) {
    for (const target of targets) {
      if (target.name === undefined) throw new CommandError('--for=create needs a name');
      let created: KubeObject | undefined;
      if (!(await waitFor(session, { ...target, name: target.name }, leftMs(), (object) => (created = object) !== undefined)))
        throw new CommandError('timed out waiting for the condition');
      if (conditions.length === 0) await printMet(target.resource, target.name, created!);
    }
    if (conditions.length === 0) return;
  }
  const { infos, errors } = await fetchInfos(invocation, targets);
  const left = awaitsDeletion ? errors.filter((error) => !isNotFound(error)) : errors;
  throwCollected(left);
  if (infos.length === 0 && !awaitsDeletion) throw new CommandError('no matching resources found');
  const timeouts: unknown[] = [];
  for (const info of infos) {
    const { uid } = info.object.metadata;
    // With --for=delete, the real kubectl prints this client-go error if earlier objects have used up the whole timeout.
    if (awaitsDeletion && timeoutMs > 0 && leftMs() === 0) {
      timeouts.push(new CommandError('client rate limiter Wait returned an error: context deadline exceeded'));
      continue;
    }
    let [latest, isMet] = [info.object, true];
    for (const { kind, met } of conditions) {
      const done: ConditionCheck = (object) => {
        if (kind === 'delete') return object === undefined || object.metadata.uid !== uid;
        latest = object ?? latest;
        return met(object);
      };
      // A timeout of 0 checks the object once.
      isMet &&= (timeoutMs === 0 && done(info.object)) || (await waitFor(session, info, leftMs(), done));
    }
    if (isMet) await printMet(info.resource, info.name, latest);
    else timeouts.push(new CommandError(`timed out waiting for the condition on ${info.resource.plural}/${info.name}`));
  }
  throwCollected(timeouts);
}

export const wait: Command = {
  name: 'wait',
  suggestFor: ['list', 'ps'],
  short: 'Block until objects reach a state, such as Ready (experimental)',
  changes: { moreSuggestions: { suggestFor: [] }, waitIsStable: { short: 'Block until objects reach a state, such as Ready' } },
  group: 'Advanced Commands',
  usage:
    "([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  completes: 'resources',
  flags: [
    ...flagsExcept(filenameFlags, 'kustomize'),
    { ...localFlag, unsupported: 'an object in a file never changes, so there is nothing to wait for' },
    ...outputFlags,
    ...selectorFlags,
    allNamespacesFlag,
    defineFlag('all', 'bool', 'Act on every object of this type in the namespace.'),
    defineFlag(
      'for',
      'string',
      "The state to reach: create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE]. For example, condition=Ready.",
      { changes: { waitTakesSeveralConditions: { type: 'array' } } },
    ),
    defineFlag('timeout', 'duration', 'Fail after this long. 0 checks once, and a negative value waits a week.', { initial: '30s' }),
  ],
  run,
};
