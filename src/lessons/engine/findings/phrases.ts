/** These are the words of Found and Expected. They're in the engine because scripts get them too. In each, `%` stands for a value. */
const ENGLISH = {
  nothing: 'nothing',
  notSet: 'not set',
  noneYet: 'none so far',
  exitCode: 'no output, exit code %',
  count: 'number of %',
  or: ' or ',
  changedElsewhere: '. Your change went to the namespace %.',
  inNamespace: ' in the namespace %',
  fields: { led: 'leader elections', running: 'running members' },
  running: 'a running pod',
  replaced: 'a new object with that name',
  original: 'the original object',
  sources: {
    requests: 'API request',
    commands: 'kubectl command',
    fetches: 'HTTP request',
    etcdctl: 'etcdctl call',
    faults: 'fault',
    machines: 'machine',
  },
  /** Each relation is followed by its opposite. */
  relations: {
    '==': ['%', 'anything but %'],
    in: ['%', 'anything but %'],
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
  notSet: 'nicht gesetzt',
  noneYet: 'bisher nichts',
  exitCode: 'keine Ausgabe, Exit-Code %',
  count: 'Anzahl: %',
  or: ' oder ',
  changedElsewhere: '. Deine Änderung ging in den Namespace %.',
  inNamespace: ' im Namespace %',
  fields: { led: 'Leader-Wahlen', running: 'laufende Member' },
  running: 'ein laufender Pod',
  replaced: 'ein neues Objekt mit diesem Namen',
  original: 'das ursprüngliche Objekt',
  sources: {
    requests: 'API-Anfrage',
    commands: 'kubectl-Befehl',
    fetches: 'HTTP-Anfrage',
    etcdctl: 'etcdctl-Aufruf',
    faults: 'Störung',
    machines: 'Maschine',
  },
  relations: {
    '==': ['%', 'alles außer %'],
    in: ['%', 'alles außer %'],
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
