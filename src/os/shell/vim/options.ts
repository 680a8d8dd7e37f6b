/** Lists vim's options, and applies one argument of `:set`. */
import { fail, unsupported } from './errors.ts';

/** The options of Debian's Vim before it reads a vimrc or defaults.vim, except that 'indentkeys' has the value for YAML files. */
const DEFAULTS = {
  autoindent: false,
  backspace: 'indent,eol,start',
  bomb: false,
  colorcolumn: '',
  cursorcolumn: false,
  cursorline: false,
  endofline: true,
  expandtab: false,
  fileencoding: '',
  fileformat: 'unix',
  filetype: '',
  fixendofline: true,
  formatoptions: 'tcq',
  history: 50,
  hlsearch: false,
  ignorecase: false,
  incsearch: false,
  indentexpr: '',
  indentkeys: '!^F,o,O,0#,0},0],<:>,0-',
  joinspaces: true,
  laststatus: 1,
  list: false,
  listchars: 'eol:$',
  modifiable: true,
  nrformats: 'bin,octal,hex',
  number: false,
  paste: false,
  pastetoggle: '',
  readonly: false,
  relativenumber: false,
  ruler: true,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 8,
  showcmd: false,
  showmode: true,
  smartcase: false,
  smartindent: false,
  smarttab: false,
  softtabstop: 0,
  syntax: '',
  tabstop: 8,
  timeoutlen: 1000,
  wrap: true,
  wrapscan: true,
  write: true,
};

/** Options that this editor can't change. `:set` accepts only the value listed here. */
const FIXED = {
  background: 'dark',
  backup: false,
  belloff: 'all',
  cindent: false,
  compatible: false,
  encoding: 'utf-8',
  errorbells: false,
  foldenable: false,
  magic: true,
  modeline: false,
  mouse: '',
  swapfile: false,
  textwidth: 0,
  undofile: false,
  visualbell: false,
  writebackup: false,
};

const INITIAL = { ...DEFAULTS, ...FIXED };
type Name = keyof typeof INITIAL;
type Value = boolean | number | string;

export type Options = typeof INITIAL & { beforePaste?: Partial<typeof INITIAL> };

const SHORT_NAMES: Readonly<Record<string, Name>> = {
  ai: 'autoindent',
  bg: 'background',
  bk: 'backup',
  bs: 'backspace',
  cc: 'colorcolumn',
  cin: 'cindent',
  cp: 'compatible',
  cuc: 'cursorcolumn',
  cul: 'cursorline',
  eb: 'errorbells',
  enc: 'encoding',
  eol: 'endofline',
  et: 'expandtab',
  fenc: 'fileencoding',
  ff: 'fileformat',
  fixeol: 'fixendofline',
  fo: 'formatoptions',
  ft: 'filetype',
  hi: 'history',
  hls: 'hlsearch',
  ic: 'ignorecase',
  inde: 'indentexpr',
  indk: 'indentkeys',
  is: 'incsearch',
  js: 'joinspaces',
  lcs: 'listchars',
  ls: 'laststatus',
  ma: 'modifiable',
  nf: 'nrformats',
  nu: 'number',
  pt: 'pastetoggle',
  rnu: 'relativenumber',
  ro: 'readonly',
  ru: 'ruler',
  sc: 'showcmd',
  scs: 'smartcase',
  si: 'smartindent',
  smd: 'showmode',
  so: 'scrolloff',
  sr: 'shiftround',
  sta: 'smarttab',
  sts: 'softtabstop',
  sw: 'shiftwidth',
  syn: 'syntax',
  tm: 'timeoutlen',
  ts: 'tabstop',
  tw: 'textwidth',
  vb: 'visualbell',
  ws: 'wrapscan',
};

const SUPPORTED_VALUES: Partial<Record<Name, RegExp>> = {
  backspace: /^(2|((indent|eol|start),?){3})$/,
  colorcolumn: /^[\d,]*$/,
  fileencoding: /^(utf-?8|utf-16(le)?|latin1)?$/,
  fileformat: /^(unix|dos)$/,
  formatoptions: /^[tcqlro]*$/,
  indentexpr: /^(GetYAMLIndent\(v:lnum\))?$/,
  indentkeys: /^((!\^F|[oO]|0[-#}\]]|<:>)(,|$))*$/,
  listchars: /^((tab:\P{C}|(eol|trail|space|nbsp):)\P{C}(,|$))*$/u,
  nrformats: /^((bin|octal|hex)(,|$))*$/,
  syntax: /^(yaml|json|text|off|OFF)?$/,
};

const NUMBER_MAX = 10_000;
const WHILE_PASTING = { autoindent: false, expandtab: false, ruler: false, smartindent: false, smarttab: false, softtabstop: 0 };

export const defaultOptions = (): Options => ({ ...INITIAL });
export const shiftWidth = (options: Options): number => options.shiftwidth || options.tabstop;

const nameOf = (word: string): Name | undefined =>
  Object.hasOwn(INITIAL, word) ? (word as Name) : Object.hasOwn(SHORT_NAMES, word) ? SHORT_NAMES[word] : undefined;

const describe = (name: Name, value: Value): string =>
  typeof value === 'boolean' ? `${value ? '  ' : 'no'}${name}` : `  ${name}=${value}`;

export const listOptions = (options: Options, isAll: boolean): string[] =>
  (Object.keys(INITIAL) as Name[]).filter((name) => isAll || options[name] !== INITIAL[name]).map((name) => describe(name, options[name]));

function setPaste(options: Options, isOn: boolean): void {
  if (isOn && !options.paste)
    options.beforePaste = Object.fromEntries(Object.keys(WHILE_PASTING).map((name) => [name, options[name as Name]]));
  if (isOn || options.paste) Object.assign(options, isOn ? WHILE_PASTING : options.beforePaste);
}

function assigned(name: Name, old: number | string, operator: string, text: string, argument: string): Value {
  if (typeof old === 'string') {
    if (operator === '') return text;
    if (name === 'formatoptions') return old.replace(text, '') + (operator === '+' ? text : '');
    return [...old.split(',').filter((item) => item && item !== text), ...(operator === '+' ? [text] : [])].join(',');
  }
  if (!/^-?\d+$/.test(text)) fail(`E521: Number required after =: ${argument}`);
  const value = operator === '' ? Number(text) : old + Number(text) * (operator === '+' ? 1 : -1);
  if (name !== 'softtabstop' && value < (name === 'tabstop' ? 1 : 0)) fail(`E487: Argument must be positive: ${argument}`);
  return value > NUMBER_MAX ? fail(`E474: Invalid argument: ${argument}`) : value;
}

/** Applies an argument such as `noai` or `sw=2`. For a query such as `sw?`, it returns the answer. */
export function setOption(options: Options, argument: string): string | undefined {
  const [, prefix, word = '', rest = ''] = /^(no|inv)?(\w*)(.*)$/s.exec(argument)!;
  const name = nameOf(word) ?? fail(`E518: Unknown option: ${argument} (not supported in this vim)`);
  const old = options[name];
  if (rest === '?' || (rest === '' && !prefix && typeof old !== 'boolean')) return describe(name, old);
  const assignment = /^([-+]?)[=:](.*)$/s.exec(rest);
  let value: Value;
  if (rest === '&') value = INITIAL[name];
  else if (typeof old === 'boolean' && /^!?$/.test(rest)) value = rest || prefix === 'inv' ? !old : !prefix;
  else if (typeof old !== 'boolean' && assignment && !prefix) value = assigned(name, old, assignment[1]!, assignment[2]!, argument);
  else fail(`E474: Invalid argument: ${argument}`);
  if ((name in FIXED && value !== old) || SUPPORTED_VALUES[name]?.test(String(value)) === false) unsupported(`set ${argument}`);
  if (name === 'paste') setPaste(options, value === true);
  Object.assign(options, { [name]: value });
  return undefined;
}
