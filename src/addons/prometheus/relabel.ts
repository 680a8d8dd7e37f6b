/** Relabels targets and series. Every action except `hashmod` is supported. */
import { entryOf, fail, ownValue, pick, Unsupported, type Labels } from './model.ts';
import { labelPattern, expand } from './label-pattern.ts';
import type { Section } from './section.ts';

/** Relabels one target or series. Returns undefined to drop it. */
export type Relabel = (labels: Labels) => Labels | undefined;

const REMEMBERED_MAX = 2_000;

function readStep(section: Section): Relabel {
  const action = section.text('action', 'replace').toLowerCase();
  const [sources, separator] = [section.texts('source_labels'), section.text('separator', ';')];
  const [target, replacement] = [section.text('target_label'), section.text('replacement', '$1')];
  const pattern = labelPattern(section.text('regex', '(.*)'));
  section.refuseOthers('relabel.plain', /^modulus$/);
  if (action === 'hashmod') throw new Unsupported('action "hashmod"');
  // Cache the matches, because the same few values recur.
  const remembered = new Map<string, Labels | false>();
  const groupsOf = (text: string): Labels | false => {
    if (remembered.size > REMEMBERED_MAX) remembered.clear();
    return entryOf(remembered, JSON.stringify(text), () => pattern(structuredClone(text)) ?? false);
  };
  const actions: Record<string, (labels: Labels, value: string) => Labels | false> = {
    keep: (labels, value) => groupsOf(value) && labels,
    drop: (labels, value) => !groupsOf(value) && labels,
    keepequal: (labels, value) => value === (labels[target] ?? '') && labels,
    dropequal: (labels, value) => value !== (labels[target] ?? '') && labels,
    lowercase: (labels, value) => ({ ...labels, [target]: value.toLowerCase() }),
    uppercase: (labels, value) => ({ ...labels, [target]: value.toUpperCase() }),
    labelkeep: (labels) => pick(labels, (name) => !!groupsOf(name)),
    labeldrop: (labels) => pick(labels, (name) => !groupsOf(name)),
    replace(labels, value) {
      const groups = groupsOf(value);
      return groups ? { ...labels, [expand(target, groups)]: expand(replacement, groups) } : labels;
    },
    labelmap(labels) {
      const mapped = { ...labels };
      for (const [name, value] of Object.entries(labels)) {
        const groups = groupsOf(name);
        if (groups) mapped[expand(replacement, groups)] = value;
      }
      return mapped;
    },
  };
  const act = ownValue(actions, action) ?? fail(`unknown relabel action "${action}"`);
  if (!target && /replace|case|equal/.test(action)) fail(`relabel configuration for ${action} action requires 'target_label' value`);
  return (labels) => act(labels, sources.map((name) => ownValue(labels, name) ?? '').join(separator)) || undefined;
}

/** Combines a job's relabeling steps into one function. */
export function readRelabel(job: Section, name: string): Relabel {
  const steps = job.each(name, readStep);
  return (labels) => steps.reduce<Labels | undefined>((current, step) => current && step(current), labels);
}
