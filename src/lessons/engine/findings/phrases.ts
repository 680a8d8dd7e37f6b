/**
 * The phrases that explain a failing check. They're in the engine rather than the UI because scripts get them too. `%` stands for a value.
 */
const ENGLISH = {
  nothing: 'nothing',
  noResponse: 'no response',
  notSet: 'not set',
  otherNode: 'another node',
  existing: 'the name of an existing %',
  forObject: ' for %',
  cordon: ['schedulable', 'cordoned'],
  power: ['powered on', 'powered off'],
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

export type Phrases = typeof ENGLISH;

const GERMAN: Phrases = {
  nothing: 'nichts',
  noResponse: 'keine Antwort',
  notSet: 'nicht gesetzt',
  otherNode: 'ein anderer Node',
  existing: 'der Name eines vorhandenen Objekts vom Typ %',
  forObject: ' für %',
  cordon: ['nicht gesperrt', 'gesperrt'],
  power: ['eingeschaltet', 'ausgeschaltet'],
  setElsewhere: '. Der Wert steht stattdessen in %.',
  exitCode: 'keine Ausgabe, Exit-Code %',
  count: 'Anzahl: %',
  or: ' oder ',
  changedElsewhere: '. Deine Änderung ging in den Namespace %.',
  inNamespace: ' im Namespace %',
  fields: { running: 'laufende Member', code: 'Statuscode', namespace: 'Namespace', asUser: '--as' },
  running: 'ein laufender Pod',
  replaced: 'ein neues Objekt',
  original: 'das ursprüngliche Objekt',
  sources: {
    requests: 'deine Anfrage „%“',
    fetches: 'deine HTTP-Anfrage',
    etcdctl: 'dein etcdctl-Befehl',
  },
  relations: {
    '==': ['%', 'nicht %'],
    in: ['%', 'nicht %'],
    '<': ['weniger als %', 'mindestens %'],
    '<=': ['höchstens %', 'mehr als %'],
    '>': ['mehr als %', 'höchstens %'],
    '>=': ['mindestens %', 'weniger als %'],
    contains: ['enthält %', 'enthält % nicht'],
    startsWith: ['%…', 'beginnt nicht mit %'],
    endsWith: ['endet auf %', 'endet nicht auf %'],
    matches: ['ein anderer Wert', 'ein anderer Wert'],
    has: ['ein beliebiger Wert', 'nicht gesetzt'],
    exists: ['%', '% existiert nicht'],
  },
};

export const phrasesIn = (language: string): Phrases => (language === 'de' ? GERMAN : ENGLISH);
