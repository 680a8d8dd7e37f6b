/**
 * Reads a step's prediction question. Its fields determine its kind: `rows`, `order`, `number`, `choices`, or only `truth` (the answer).
 */
import { fnv1a } from '#stdlib';
import { readLine } from './markdown/inlines.ts';
import { readTemplate } from './expressions.ts';
import type { Field } from './fields.ts';
import type { Choice, Guess, Template } from './lesson.ts';
import { lineText } from './plain-text.ts';
import { withTargets } from './targets.ts';

const line = (field: Field) => readLine(field.text(), field.place);
const truthOf = (field: Field): Template => readTemplate(field.text(), field.place);

function readChoices(field: Field, map?: Field): readonly Choice[] {
  const choices = field.entries().map(([id, says]) => ({ id, says: line(says) }));
  if (choices.length < 2) field.fail('a guess has at least two choices');
  return map ? withTargets(choices, map) : choices;
}

/**
 * Reads the correct answer, and checks that it's among the choices. An answer that is computed from the cluster can't be checked
 * until the lesson runs.
 */
function readCorrectChoice(truth: Field, choices: readonly Choice[]): Template {
  const template = truthOf(truth);
  const [only] = template;
  if (typeof only === 'string' && template.length === 1 && !choices.some(({ id }) => id === only))
    truth.fail(`"${only}" isn't one of the choices (${choices.map(({ id }) => id).join(', ')})`);
  return template;
}

/** Whether the choices must not be shuffled, because they're numbers or one of them, such as "Both", refers to the others. */
function hasNaturalOrder(choices: readonly Choice[]): boolean {
  const texts = choices.map(({ says }) => lineText(says));
  return (
    texts.every((text) => /^`?\d/.test(text)) ||
    texts.some((text) => /^(?:both|neither|beides?|weder)\b|\bof (?:the above|these)\b/i.test(text))
  );
}

/** Returns the choices as the learner sees them. The same seed always gives the same order. */
export function shownChoices(guess: Extract<Guess, { choices: unknown }>, seed: string): readonly Choice[] {
  if (guess.kind !== 'one' || guess.isOrdered) return guess.choices;
  const rank = ({ id }: Choice): number => fnv1a(`${fnv1a(`${id} ${seed}`)} ${id}`);
  return guess.choices.toSorted((a, b) => rank(a) - rank(b));
}

/** Reads a step's `guess` block. */
export function readGuess(field: Field): Guess {
  const fields = field.fields('id', 'ask', 'choices', 'rows', 'order', 'number', 'truth', 'ordered', 'hides-rest', 'map', 'checklist');
  const isChecklist = fields.checklist?.flag() ?? false;
  if (isChecklist && (!fields.rows || fields.map || fields.choices?.entries().length !== 2))
    fields.checklist!.fail('a checklist has `rows`, two `choices` and no `map`');
  if (fields.map && (!fields.choices || fields.order))
    fields.map.fail('only a single choice or rows of choices can be answered on the map');
  if (fields.ordered && (!fields.choices || fields.rows || fields.order))
    fields.ordered.fail('only a single choice is shuffled, so only it can be "ordered"');
  const common = {
    id: fields.id?.text() ?? 'guess',
    ask: fields.ask ? line(fields.ask) : [],
    ...(fields['hides-rest']?.flag() && { hidesRest: true as const }),
  };
  const need = (name: keyof typeof fields): Field => field.need(fields, name);
  if (fields.rows) {
    const choices = readChoices(need('choices'), fields.map);
    const rows = fields.rows.entries().map(([id, row]) => {
      const parts = row.fields('says', 'truth');
      return { id, says: line(row.need(parts, 'says')), truth: readCorrectChoice(row.need(parts, 'truth'), choices) };
    });
    return { ...common, kind: 'rows', choices, rows, ...(isChecklist && { isChecklist }) };
  }
  if (fields.order) {
    const choices = readChoices(need('choices'));
    const truth = fields.order.list().map((each) => each.text());
    if (
      [...truth].sort().join() !==
      choices
        .map(({ id }) => id)
        .sort()
        .join()
    )
      fields.order.fail('the order names each choice once');
    return { ...common, kind: 'order', choices, truth };
  }
  if (fields.number) {
    const parts = fields.number.fields('unit', 'within');
    const within = parts.within?.number(0) ?? 0;
    return { ...common, kind: 'number', unit: parts.unit?.text() ?? '', within, truth: truthOf(need('truth')) };
  }
  if (!fields.choices) return { ...common, kind: 'text', truth: truthOf(need('truth')) };
  const choices = readChoices(fields.choices, fields.map);
  return {
    ...common,
    kind: 'one',
    choices,
    ...((fields.ordered?.flag() ?? hasNaturalOrder(choices)) && { isOrdered: true }),
    truth: readCorrectChoice(need('truth'), choices),
  };
}
