/** Makes the slips that learners make in a command: a wrong image, tag, number, port, label, namespace or name, or a missing flag. */
import { fnv1a } from '#stdlib';

export interface Mutation {
  readonly kind: string;
  /** This is the index of the changed line. */
  readonly at: number;
  readonly line: string;
  readonly right: string;
  readonly wrong: string;
}

type Slip = (text: string, random: number) => string;

const typo: Slip = (word, random) => {
  const at = 1 + (random % Math.max(1, word.length - 1));
  return word.slice(0, at) + (random % 3 === 0 && word.length > 3 ? word.slice(at + 1) : word.slice(at - 1));
};
const otherNumber: Slip = (text, random) => String(Number(text) + (Number(text) > 1 && random % 3 === 0 ? -1 : 1 + (random % 2)));
/** What `sed` searches for is no value that the learner gives to anything. */
const IN_SEARCH_PATTERN = /\bs\/[^/\n]*$/;
const KINDS = 'run|deployment|service|pod|configmap|generic|namespace|cronjob|job|rolebinding|website|hpa|put|set-credentials';

const SLIPS: readonly (readonly [string, RegExp, Slip])[] = [
  ['image', /\b(?:nginx|redis|busybox|agnhost)(?=:\d)/g, typo],
  [
    'tag',
    /(?<=nginx:|redis:|busybox:|agnhost:|newTag: ")[\d.]+/g,
    (tag, random) => tag.replace(/\d+$/, (minor) => otherNumber(minor, random)),
  ],
  ['port', /(?<=port"?[=:] ?|[a-z\d]:)\d{2,5}\b/gi, otherNumber],
  ['number', /(?<!port"?[=:] ?)(?<==|": ?|: |schedule='(?:\d+ )?)\d+(?![\d.])/gi, otherNumber],
  ['label', /(?<=(?:\blabel .* |-l |\bselector .* )\w+=|\bapp: )[a-z]+/g, typo],
  ['label', /(?<=\b(?:label|taint) .* |-l )[a-z]+(?=[=:])/g, typo],
  ['namespace', /(?<=-n |namespace[:=] ?)(?!default)[a-z-]+/g, () => 'default'],
  ['namespace', /(?<=^kubectl )(?=(?:create|run|apply) (?!.*(?:-n |namespace)))/g, () => '-n kube-public '],
  ['name', new RegExp(`(?<=\\b(?:${KINDS}) |[nN]ame"?: ?"?)[a-z][a-z-]+`, 'g'), typo],
  ['flag', / (?:--[a-z-]+=(?:'[^']*'|[^\s'";]+)|--[a-z-]+(?= -|$| \|)|-[nl] \S+)/g, () => ''],
];

/** Returns every mutation of these lines. The seed decides their order and their wrong values. */
export function mutationsOf(lines: readonly string[], seed: string): Mutation[] {
  const all = lines.flatMap((line, at) =>
    SLIPS.flatMap(([kind, pattern, slip]) =>
      [...line.matchAll(pattern)]
        .filter(({ index }) => !IN_SEARCH_PATTERN.test(line.slice(0, index)))
        .map(({ 0: right, index }) => {
          const random = fnv1a(`${fnv1a(`${seed} ${index} ${kind}`)} ${line}`) >>> 4;
          const wrong = slip(right, random);
          return { kind, at, line: line.slice(0, index) + wrong + line.slice(index + right.length), right, wrong, random };
        }),
    ),
  );
  return all.sort((a, b) => a.random - b.random);
}
