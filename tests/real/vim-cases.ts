/** This file generates editing sessions from a seed, for the comparison with Vim. */
import { seededRandom } from '../../src/os/host/machine/random.ts';
import { bracketed } from '../terminal/typist.ts';

export const DOCUMENTS = {
  pod: `apiVersion: v1
kind: Pod
metadata:
  name: "web"
  labels: {app: web, tier: front}

spec:
  containers:
  - name: web
    image: nginx:1.27
    args: ["a", "b"]
    ports:
    - containerPort: 80
status: {}
`,
  config: `# The web server's settings
kind: ConfigMap
metadata:
  # name: old
  name: 'web-1'
data:
  run.sh: |
    echo "image $(date)" -5 007 0x1f


  list:
    - name: a
      value: [1, [20, 3]]
    - b
---
`,
  code: 'function web(name, image) {\n\tif (name) {\n\t\treturn f(a[1], "b c");  \n\t}\n   \n  \tx = <a>\t9;\n}\n\nThe name. A Web page!\nend: 10',
  unicode: 'name: grüße 日本語 web\r\n  image: "café" (naïve) 12\r\n\r\n  - 😀 a: Élan\r\nweb web web\r\n',
  long: Array.from({ length: 90 }, (_, at) => `${'  '.repeat(at % 3)}${['name', 'web', 'image', 'a'][at % 4]}: item ${at}\n`).join(''),
};

export interface VimCase {
  readonly part: (typeof PARTS)[number];
  readonly document: keyof typeof DOCUMENTS;
  readonly steps: readonly string[];
}

/** `basic` has two everyday edits. `wide` has four from all commands. `yaml` edits a .yaml file with Vim's settings for it. */
export const PARTS = ['basic', 'wide', 'yaml'] as const;

const ESC = '\x1b';
/** Splits at white space. In a word, `␣` is a space, `⏎` Enter, `⎋` Escape and `⌃X` Ctrl+X. */
const keys = ({ raw }: TemplateStringsArray): string[] =>
  raw[0]!
    .trim()
    .split(/\s+/)
    .map((word) =>
      word
        .replaceAll('\\`', '`')
        .replaceAll('␣', ' ')
        .replaceAll('⏎', '\r')
        .replaceAll('⎋', ESC)
        .replace(/⌃(.)/g, (_, letter: string) => String.fromCharCode(letter.charCodeAt(0) & 31)),
    );

const BASIC_SETTINGS = ['noai et ts=2 sw=2', 'ai et ts=2 sw=2', 'sw=2 paste'];
const BASIC_MOVES = keys`j 3j k w 2w W b e $ ^ gg G 9G f: } /name⏎ /web⏎n ?image⏎ :5⏎ *`;
const BASIC_EDITS = keys`x 3x X dd 2dd D dw de dW d0 dG diw daw yyp yyP 2yyp ddp xp J ~ rx >> 3>> << Vd Vjd Vj> Vj< Vj>. VjyGp ved vey$p dd. >>.
  "ayyG"ap qaA!⎋q@a ⌃A ia⎋ aa⎋ I#␣⎋ A␣a⎋ oa:␣1⎋ Oa:␣1⎋ o⌃Ia:␣1⎋ oa:⏎␣␣b:␣1⏎c:␣2⎋ cwa⎋ ciwa⎋ cca⎋ Ca⎋ sa⎋ Rab⎋ ⌃VjI␣␣⎋
  :%s/web/app/g⏎ :2,3d⏎ :2,4>⏎ :g/name/d⏎ :2t4⏎ :2m5⏎ :.,$s/^/#/⏎ Vj:s/^/#/⏎`;

const SETTINGS = [...BASIC_SETTINGS, 'nu', 'ai sw=4 sts=4', 'ai si et sw=2 sts=2', 'ic scs sr sw=3 ts=4', 'sta sw=2 nojs nows'];
const MOTIONS = keys`h 3h l 4l j 2j k 2k w 3w W b 2b B e 2e E ge gE 0 ^ $ 2$ g_ 7| + - _ gg G 4G 50% % { } 2} fa 2fe Fa t: Te ; , ␣ ⌃H
  /name⏎ ?web⏎ /a/e⏎ /^$⏎ /\d\+⏎ /Web⏎ n N * # g* 'a \`a`;
const MOVES = [...BASIC_MOVES, ...MOTIONS, ...keys`ma jma 5j 6w H M L ⌃D ⌃U ⌃F ⌃B 3⌃E ⌃Y zt zz G\`\` G⌃O /web/+1⏎ :/image/⏎ ⎋OB ⎋OC`];
const OBJECTS = keys`iw aw 2aw 3iw iW aW ip ap i" a" i' i( a( i[ a[ i{ a{ i<`;
const OPERATORS = keys`d d d y > < gU gu g~ "ad "Ay "_d 2d`;
const VISUAL_EDITS = keys`d x y y > < 2> ~ U u J gJ r- p P D Y X ⌃A g⌃A c1⎋ s1⎋ C1⎋ S1⎋ ⎋gvd ohd :d⏎ :m0⏎ :norm␣A;⏎ :sort⏎`;
const INSERTS = keys`i a I A o o O cc S C s 2s cw R gI`;
const TEXTS = [
  ...keys`a ab␣c a:␣1 a: -␣a #␣a ⏎ ⏎ ⌃I ␣␣ ⌃H ⌃H⌃H ⌃W ⌃U ⌃T ⌃D ü日 ⌃V⌃I ⌃R0 ⌃O0 ⌃O$ ⌃Y ⎋OD ⎋OA ⎋[3~`,
  bracketed('a:\r  b: 1\r\t# c'),
];
const COMMANDS = [
  ...keys`. . . 2. u u u 2u u⌃R p p P 3p gp ]p "ap "0p "1p "2P "-p Y 3J gJ 4~ 2r- r⏎ 5⌃A 9⌃X 2D 3X & qbxjq2@b qcA;⎋jq@c@@ *cgn1⎋.`,
  bracketed('a:\r  b'),
];
const RANGES = ['', '', ...keys`% % 2 2,4 .,+1 .,$ 1,. $ /name/ 2;+2`];
const EX_COMMANDS = keys`d d␣a d␣2 y > >> < j j! m0 m$ m+1 m-2 t. t0 co$ pu pu! sort sort! sort␣u sort␣n sort␣i retab retab!␣4 le␣2 norm␣Ax norm␣wD
  s/a/b/ s/e/[&]/g s/\s\+$//e s/^␣␣// s/$/;/ s#:␣#:\r# s/\(\w\+\):␣\(.*\)/\2=\1/ s/\v(\a+)/\u\1/g s/\<web\>/\U&/ s/NAME/x/i s/:␣\zs.*/x/
  s/\w\+\ze:/k/ s/[0-9]\{2}/N/g s/a.\{-}e/~/ s/:\n\s*/:␣/ s/x*/-/g s/name\|web//g s/[^a-m␣]//g s/\V./!/
  g/^$/d v/a/d g/name/s/e/E/ g/a/m0 g/web/t. g/:/norm␣I#  g/name/j g/image/.,+1>`;

const sessions = (part: VimCase['part'], document: VimCase['document'], all: readonly string[]): VimCase[] =>
  all.map((typed) => ({ part, document, steps: [typed, `${ESC}i@`] }));

/** The recording includes these sessions, because a small sample rarely reaches their rules. */
export const RARE_CASES: readonly VimCase[] = [
  ...sessions('wide', 'pod', keys`GG⌃O :set␣sw=2⏎:%<⏎ g~h jgUh x⌃A4G⌃XGu GVi{s1⎋ GVgeg⌃A o⎋ggVipd $R⎋OAa⎋ Rab⌃T⌃H⎋ aab⎋OD⌃U⎋ ⌃Vjlc1⎋2$.`),
  ...sessions('wide', 'code', keys`9Gc⌃H1⎋ :%j!⏎{ :2,3d⏎⌃VjI#⎋ 2D⌃V2j$I#⎋ 5j2D⌃V2bp 2G0i⌃T⎋ da(g*j⌃V2j$c1⎋`),
  ...sessions('wide', 'unicode', keys`3w:.,+1pu⏎ c?web⏎1⎋]p 2wR⌃Wa⎋u`),
  ...sessions('yaml', 'config', keys`:sort␣n⏎ G3ia:␣1⎋ A⌃W-␣a⌃U⌃T⎋ ?web⏎ia⎋OA#␣a⌃U⎋ ?web⏎O␣␣⎋OD⌃H⌃H⎋ R⌃T⌃Wa⎋ }O⌃O$⎋OD⎋OA⎋`),
  ...sessions('yaml', 'pod', keys`R⏎⌃U⎋ }S⌃V⌃I⌃W⌃I⎋ o⌃I⌃V⌃I⎋ODa:⎋ }/name⏎C⌃U⌃Wa⎋ o⎋[200~a:⏎␣␣b⎋[201~⎋. o⎋[200~a⏎b␣c⎋[201~⌃H⎋`),
];

export function generateCases(seed: string, count: number): VimCase[] {
  const random = seededRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[random.below(list.length)]!;
  const typing = (): string => {
    const text = Array.from({ length: 1 + random.below(4) }, () => pick(TEXTS)).join('');
    return pick(text.includes('[200~') ? INSERTS : [...INSERTS, '3i', '2o']) + text + ESC;
  };
  const target = (): string => pick(pick([MOTIONS, MOTIONS, OBJECTS]));
  const edits = [
    typing,
    () => pick(BASIC_EDITS),
    () => pick(COMMANDS),
    () => pick(COMMANDS),
    () => pick(OPERATORS) + target(),
    () => `c${target()}1${ESC}`,
    () => pick(keys`v V ⌃V`) + target() + pick(VISUAL_EDITS),
    () => pick(keys`⌃Vj ⌃V3jl ⌃Vke ⌃V2j$`) + pick(keys`I#⎋ A;⎋ d y c1⎋ > <`),
    () => `:${pick(RANGES)}${pick(EX_COMMANDS)}\r`,
  ];
  const yamlEdits = [typing, typing, () => pick(BASIC_EDITS), () => pick(keys`== =j gg=G . u`)];
  // The last step marks the cursor's place in the file.
  const session = (makers: readonly (() => string)[]): string[] => [
    ...Array.from({ length: 4 }, () => [pick(MOVES), pick(makers)()]).flat(),
    `${ESC}i@`,
  ];
  return Array.from({ length: count }, (): VimCase[] => [
    {
      part: 'basic',
      document: 'pod',
      steps: [`:set ${pick(BASIC_SETTINGS)}\r`, pick(BASIC_MOVES), pick(BASIC_EDITS), pick(BASIC_MOVES), pick(BASIC_EDITS)],
    },
    {
      part: 'wide',
      document: pick(Object.keys(DOCUMENTS) as VimCase['document'][]),
      steps: [`:set ${pick(SETTINGS)}\r`, ...session(edits)],
    },
    { part: 'yaml', document: pick(['pod', 'config'] as const), steps: session(yamlEdits) },
  ]).flat();
}
