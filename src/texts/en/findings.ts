/** The phrases that explain a failing check, in the page and to scripts. `%` stands for a value. */
import { withTranslations } from '../bundled.ts';

export const english = {
  nothing: 'nothing',
  noResponse: 'no response',
  notSet: 'not set',
  otherNode: 'another node',
  existing: 'the name of an existing %',
  forObject: ' for %',
  cordon: ['schedulable', 'cordoned'],
  power: ['powered on', 'powered off'],
  change: ['unchanged', 'changed'],
  apiFailure: { found: 'requests to the API server fail', expected: 'a working API server, which this check needs' },
  setElsewhere: '. The value is in % instead.',
  exitCode: 'no output, exit code %',
  count: 'number of %',
  or: ' or ',
  changedElsewhere: '. Your change went to the namespace %.',
  inNamespace: ' in the namespace %',
  fields: { running: 'running members', code: 'status code', namespace: 'namespace', asUser: '--as' },
  running: 'a running pod',
  replaced: 'a new object',
  original: 'the original object',
  sources: {
    requests: 'your request “%”',
    fetches: 'your HTTP request',
    etcdctl: 'your etcdctl command',
  },
  /** For each comparison, its phrase and then the phrase for its negation. */
  relations: {
    '==': ['%', 'not %'],
    in: ['%', 'not %'],
    '<': ['less than %', 'at least %'],
    '<=': ['at most %', 'more than %'],
    '>': ['more than %', 'at most %'],
    '>=': ['at least %', 'less than %'],
    contains: ['includes %', "doesn't include %"],
    startsWith: ['%…', "doesn't start with %"],
    endsWith: ['ends with %', "doesn't end with %"],
    matches: ['a different value', 'a different value'],
    has: ['any value', 'not set'],
    exists: ['%', 'no %'],
  },
};

export type Phrases = typeof english;

export const FINDING_PHRASES = withTranslations(english, import.meta.glob('../*/findings.ts', { import: 'translation', eager: true }));
