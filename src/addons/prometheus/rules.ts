/**
 * Recording and alerting rules. An alert is pending while its expression matches, and fires after the `for` duration. Notifications aren't
 * simulated.
 */
import type { Clock, Stop } from '#host';
import { errorMessage } from '#stdlib';
import { fail, INTERVAL_MIN_MS, pick, showNumber, showTime, withoutMetricName, Unsupported, type Labels, type Log } from './model.ts';
import { evaluate } from './promql/engine.ts';
import { parseQuery } from './promql/parser.ts';
import type { Expression } from './promql/syntax.ts';
import type { Section } from './section.ts';
import type { Appender, Samples, Storage } from './storage.ts';
import { expandTemplate } from './template.ts';

interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly state: 'pending' | 'firing';
  readonly value: number;
  readonly activeMs: number;
  /** When the expression stopped matching, if `keep_firing_for` keeps the alert firing. */
  readonly keptMs?: number;
}

interface Rule {
  readonly name: string;
  readonly isAlert: boolean;
  readonly query: string;
  readonly expression: Expression;
  readonly forMs: number;
  readonly keepMs: number;
  readonly labels: Labels;
  readonly annotations: Labels;
  /** The evaluation state, which survives a reload. */
  run: { alerts: Map<string, Alert>; error: string; atMs?: number; appender?: Appender };
}

/** Rules that are evaluated one after the other. */
export interface Group {
  readonly name: string;
  readonly file: string;
  readonly intervalMs: number;
  readonly rules: readonly Rule[];
}

function readRule(section: Section, place: string, shared: Labels): Rule {
  const [alert, record, query] = [section.text('alert'), section.text('record'), section.text('expr').trim()];
  const rule = {
    name: alert || record,
    isAlert: !!alert,
    query,
    forMs: section.durationMs('for'),
    keepMs: section.durationMs('keep_firing_for'),
    labels: { ...shared, ...section.labels('labels') },
    annotations: section.labels('annotations'),
  };
  section.refuseOthers('rulefmt.Rule');
  const refuse = (why: string): never => fail(`${place}, "${rule.name}": ${why}`);
  if (!alert === !record) refuse(alert ? "only one of 'record' and 'alert' must be set" : "one of 'record' or 'alert' must be set");
  if (!query) refuse("field 'expr' must be set in rule");
  try {
    return { ...rule, expression: parseQuery(query), run: { alerts: new Map(), error: '' } };
  } catch (error) {
    if (error instanceof Unsupported) throw error;
    return refuse(`could not parse expression: ${errorMessage(error)}`);
  }
}

export function readGroups(top: Section, file: string, intervalMs: number): Group[] {
  const groups = top.each('groups', (group) => {
    const name = group.text('name') || fail('Groupname must not be empty');
    let count = 0;
    const rules = group.each('rules', (rule) => readRule(rule, `group "${name}", rule ${++count}`, group.labels('labels')));
    return { name, file, rules, intervalMs: group.durationMs('interval', intervalMs) };
  });
  top.refuseOthers('rulefmt.RuleGroups');
  return groups;
}

function nextAlerts(rule: Rule, found: readonly Samples[], nowMs: number): Map<string, Alert> {
  const alerts = new Map<string, Alert>();
  for (const series of found) {
    const value = series.values[0]!;
    const expanded = (templates: Labels): Labels =>
      Object.fromEntries(Object.entries(templates).map(([name, text]) => [name, expandTemplate(text, series.labels, value)]));
    const labels = pick({ ...withoutMetricName(series.labels), ...expanded(rule.labels), alertname: rule.name });
    const key = JSON.stringify(labels);
    if (alerts.has(key)) fail('vector contains metrics with the same labelset after applying alert labels');
    const activeMs = rule.run.alerts.get(key)?.activeMs ?? nowMs;
    alerts.set(key, {
      labels,
      annotations: expanded(rule.annotations),
      value,
      activeMs,
      state: nowMs - activeMs >= rule.forMs ? 'firing' : 'pending',
    });
  }
  for (const [key, alert] of rule.run.alerts) {
    const { keptMs = nowMs } = alert;
    if (!alerts.has(key) && alert.state === 'firing' && nowMs - keptMs < rule.keepMs) alerts.set(key, { ...alert, keptMs });
  }
  return alerts;
}

/** Evaluates a group's rules once, and stores the resulting samples. */
export function evaluateGroup(storage: Storage, group: Group, nowMs: number, log: Log): void {
  for (const rule of group.rules) {
    const { run } = rule;
    const appender = (run.appender ??= storage.appender());
    try {
      if (/[mt]/.test(rule.expression.type)) fail('rule result is not a vector or scalar');
      const found = evaluate(storage, rule.expression, [nowMs]);
      if (rule.isAlert) run.alerts = nextAlerts(rule, found, nowMs);
      else for (const { labels, values } of found) appender.series({ ...labels, ...rule.labels, __name__: rule.name }).next = values[0]!;
      for (const { labels, state } of run.alerts.values()) appender.series({ ...labels, __name__: 'ALERTS', alertstate: state }).next = 1;
      run.error = '';
    } catch (error) {
      if (run.error !== errorMessage(error))
        log('WARN', 'Evaluating rule failed', { group: group.name, name: rule.name, err: errorMessage(error) });
      run.error = errorMessage(error);
      appender.rollBack();
    }
    appender.commit((run.atMs = nowMs));
  }
}

/** Starts evaluating the groups periodically. After a reload, rules that also exist in `before` keep their alerts. */
export function runGroups(clock: Clock, storage: Storage, groups: readonly Group[], before: readonly Group[], log: Log): Stop {
  const keyed = (all: readonly Group[]): [string, Rule][] =>
    all.flatMap(({ file, name, rules }) =>
      rules.map((rule): [string, Rule] => [JSON.stringify([file, name, rule.name, rule.isAlert, rule.labels]), rule]),
    );
  const old = keyed(before);
  for (const [key, rule] of keyed(groups)) {
    const at = old.findIndex(([other]) => other === key);
    if (at >= 0) rule.run = old.splice(at, 1)[0]![1].run;
  }
  for (const [, { run }] of old) run.appender?.end(Math.floor(clock.wallMs()));
  // Round to whole seconds, so that a slightly late tick doesn't delay firing by a full interval.
  const stops = groups.map((group) =>
    clock.every(Math.max(group.intervalMs, INTERVAL_MIN_MS), () =>
      evaluateGroup(storage, group, Math.floor(clock.wallMs() / 1_000) * 1_000, log),
    ),
  );
  return () => stops.forEach((stop) => stop());
}

/** A rule's alerts as the API shows them. */
export const showAlerts = ({ run }: Rule): (Pick<Alert, 'labels' | 'annotations' | 'state'> & Record<'activeAt' | 'value', string>)[] =>
  [...run.alerts.values()].map(({ labels, annotations, state, activeMs, value }) => ({
    labels,
    annotations,
    state,
    activeAt: showTime(activeMs),
    value: Number.isFinite(value) ? value.toExponential().replace(/(?<=e.)\d$/, '0$&') : showNumber(value),
  }));

/** A rule as the API shows it. */
export function showRule(rule: Rule): object {
  const { name, query, labels, annotations, run } = rule;
  const alerts = showAlerts(rule);
  const state = alerts.some((alert) => alert.state === 'firing') ? 'firing' : (alerts[0]?.state ?? 'inactive');
  return {
    name,
    query,
    labels,
    ...(rule.isAlert && { state, duration: rule.forMs / 1_000, keepFiringFor: rule.keepMs / 1_000, annotations, alerts }),
    health: run.error ? 'err' : run.atMs ? 'ok' : 'unknown',
    lastError: run.error || undefined,
    lastEvaluation: showTime(run.atMs),
    type: rule.isAlert ? 'alerting' : 'recording',
  };
}
