/** Works out what the map shows for a checklist: the learner's marks, and each row's result as soon as it's known. Pure. */
import { lineText, type Answer, type Guess, type Template } from '#lessons';
import type { MachineResult, Spot } from '../../../model/spots.ts';

type Checklist = Extract<Guess, { kind: 'rows' }>;

export const checklistOf = (guess: Guess | undefined): Checklist | undefined =>
  guess?.kind === 'rows' && guess.isChecklist ? guess : undefined;

/** Lights every row's machine, and gives the marked ones `note`. */
export const markedSpots = ({ rows, choices }: Checklist, answer: Answer | undefined, note: string): Spot[] =>
  rows.map(({ id }, row) => ({ target: id, ...(Array.isArray(answer) && answer[row] === choices[0]!.id && { emphasis: 'acting', note }) }));

/** `truthOf` returns the ID of a row's right choice, or undefined while it isn't known. */
export function rowResults({ rows, choices }: Checklist, truthOf: (truth: Template, row: number) => string | undefined): MachineResult[] {
  return rows.flatMap(({ id, truth }, row) => {
    const rightId = truthOf(truth, row);
    const choice = choices.find((each) => each.id === rightId);
    return choice ? { machine: id, text: lineText(choice.says), isBad: choice === choices[0] } : [];
  });
}
