/** Reads the actions in `act`, `solution` and `trick` blocks, and in the front matter's `setup`. */
import { DRILL_ACTIONS } from '#lab';
import { faults } from '#lab/faults';
import { tryParseDuration } from '#stdlib';
import { readCluster } from './cluster.ts';
import type { Field } from './fields.ts';
import { readExpression, readTemplate } from './expressions.ts';
import type { Play } from './lesson.ts';
import { readOptional } from './reading.ts';

const WAIT_MAX_MS = 60 * 60 * 1_000;

/** Reads a duration such as `30s`, `5m` or `250ms`. */
export function readDuration(field: Field): number {
  const ms = tryParseDuration(field.text()) ?? -1;
  return ms >= 0 && ms <= WAIT_MAX_MS ? ms : field.fail(`"${field.text()}" isn't a duration of at most an hour, such as 30s or 5m`);
}

const template = (field: Field) => readTemplate(field.text(), field.place);

function readFault(kind: 'fault' | 'end', field: Field): Play {
  const fields = field.fields(kind, 'machine', 'component', 'other', 'latency');
  const name = field.need(fields, kind).text();
  const fault = faults.find((each) => each.name === name);
  if (!fault) return field.fail(`there is no fault "${name}"; there are ${faults.map((each) => each.name).join(', ')}`);
  if (fault.of === 'component' && !fields.component) field.fail(`${name} affects a component: add the field "component"`);
  if (kind === 'end' && !fault.remedy) field.fail(`${name} is over at once: there is nothing to end`);
  const latencyMs = fields.latency && readDuration(fields.latency);
  if (fields.latency && (kind === 'end' || !fault.maxLatencyMs)) field.fail(`"${kind}: ${name}" doesn't take a latency`);
  if (latencyMs && latencyMs > fault.maxLatencyMs!) field.fail(`the latency can be at most ${fault.maxLatencyMs! / 1_000}s`);
  return {
    do: kind,
    name,
    machine: fault.of === 'cluster' && !fields.machine ? [] : template(field.need(fields, 'machine')),
    ...(fields.component && { component: fields.component.text() }),
    ...(fields.other && { other: template(fields.other) }),
    ...(latencyMs !== undefined && { latencyMs }),
  };
}

function readRequest(field: Field): Play {
  const fields = field.fields('request', 'body', 'type', 'agent');
  const line = field.need(fields, 'request');
  const [, method, path] = /^(GET|POST|PUT|PATCH|DELETE) (\/.*)$/.exec(line.text()) ?? [];
  if (method === undefined || path === undefined) return line.fail(`"${line.text()}" isn't a request such as GET /api/v1/pods`);
  return {
    do: 'request',
    method,
    path: readTemplate(path, line.place),
    contentType: fields.type?.text() ?? (method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'),
    ...(fields.body && { body: fields.body.data() }),
    ...(fields.agent && { agent: fields.agent.text() }),
  };
}

function readDrill(field: Field): Play {
  const actions = field.need(field.fields('drill'), 'drill').list();
  return { do: 'drill', actions: actions.map((each) => each.oneOf(DRILL_ACTIONS)) };
}

function readPlay(field: Field): Play {
  if (field.isText) return field.text() === 'act' ? { do: 'act' } : { do: 'run', line: template(field), mayFail: false };
  const names = field.entries().map(([name]) => name);
  if (names.includes('fault')) return readFault('fault', field);
  if (names.includes('end')) return readFault('end', field);
  if (names.includes('request')) return readRequest(field);
  if (names.includes('drill')) return readDrill(field);
  if (names.includes('cluster')) return { do: 'cluster', spec: readCluster(field.need(field.fields('cluster'), 'cluster')) };
  if (names.includes('remove')) return { do: 'remove', machine: template(field.need(field.fields('remove'), 'remove')) };
  if (names.includes('run')) {
    const fields = field.fields('run', 'may-fail', 'cleanup');
    return {
      do: 'run',
      line: template(field.need(fields, 'run')),
      mayFail: fields['may-fail']?.text() === 'true',
      ...(fields.cleanup?.flag() && { isCleanup: true }),
    };
  }
  if (names.includes('wait')) {
    const { wait, until } = field.fields('wait', 'until');
    return { do: 'wait', ms: readDuration(wait!), ...(until && { until: readExpression(until.text(), until.place) }) };
  }
  if (names.includes('guess')) {
    const guess = field.need(field.fields('guess'), 'guess');
    return { do: 'guess', answer: guess.isList ? guess.list().map((each) => each.text()) : guess.isNumber ? guess.number() : guess.text() };
  }
  return field.fail(
    `"${names.join(', ')}" isn't an action; the actions are a command, run, fault, end, remove, wait, request, cluster, drill, guess and act`,
  );
}

/** Reads a list of actions or a single action. */
export const readPlays = (field: Field): Play[] =>
  (field.isList ? field.list() : [field]).flatMap((each) => readOptional(each, readPlay) ?? []);
