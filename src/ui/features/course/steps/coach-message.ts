/** Puts the coach's advice into words. Pure. */
import { quorumOf } from '#lab';
import type { Advice, Fix, NoteName } from '#lessons';
import type { Catalogue } from '#texts/catalogue.ts';
import { asCode, escapeMarkup } from '#texts/markup.ts';

type Texts = Catalogue['coach'];

export interface CoachMessage {
  /** The message's title. It and the sentences may contain `code` and **bold** markup. */
  readonly title: string;
  readonly sentences: readonly string[];
  /** The ID of a check whose text follows the sentences. */
  readonly check?: string;
}

/** Truncates a learner's text, and keeps it from being read as markup. */
const plain = (name: string): string => escapeMarkup(name).replace(/^(.{60}).{2,}/s, '$1…');

function machineSentences({ wanted, etcd }: Extract<Advice, { kind: 'machine' }>, { machine }: Texts): string[] {
  const why = wanted.length > 0 ? machine.instead(wanted.join(', ')) : machine.needed;
  return etcd ? [why, machine.noQuorum(etcd.running, etcd.members, quorumOf(etcd.members))] : [why];
}

function effectSentences({ effect, count = 1 }: Extract<Advice, { kind: 'slip' | 'doubt' }>, texts: Texts): string[] {
  if (!effect) return [];
  const object = `${effect.kind} ${asCode(plain(effect.name))}`;
  return [
    texts.effect[effect.did](effect.namespace ? texts.effect.inNamespace(object, effect.namespace) : object),
    ...(count > 1 ? [texts.effect.inAll(`${count}`)] : []),
  ];
}

function slipMessage(advice: Extract<Advice, { kind: 'slip' }>, texts: Texts): CoachMessage {
  const { is, found, wanted, isNamespace } = advice.headline;
  const { slip } = texts;
  const titles = {
    missing: (isNamespace ? slip.namespace : slip.missing)(plain(wanted)),
    shorter: slip.shorter(plain(wanted)),
    varied: slip.varied(plain(found), plain(wanted)),
    extra: slip.extra(plain(found)),
    changed: slip.changed(plain(found), plain(wanted)),
    machine: slip.machine(plain(found), plain(wanted)),
    indentation: slip.indentation(plain(found), plain(wanted)),
    quotes: slip.quotes(plain(found)),
    space: slip.space(plain(found)),
    order: slip.order,
    backslash: slip.backslash,
  };
  const did = advice.hasOtherTarget && advice.fix.do === 'paste' ? advice.effect?.did : undefined;
  const after = advice.deletesFirst ? slip.deletesFirst : did === 'created' ? slip.spare : did === 'changed' ? slip.staysChanged : [];
  const isUnquoted =
    is === 'machine' &&
    advice.typed
      .map(({ text }) => text)
      .join('')
      .startsWith(`ssh ${wanted} `);
  const why = is === 'backslash' ? slip.backslashWhy : isUnquoted ? slip.unquoted : [];
  const text = [effectSentences(advice, texts), after, why].flat().join(' ');
  return { title: titles[is], sentences: text ? [text] : [] };
}

function failureSentences({ reason, name, namespace }: Extract<Advice, { kind: 'failed' }>, { failed }: Texts): string[] {
  if (namespace) return [failed.notInNamespace(plain(name), plain(namespace))];
  return reason === 'other' ? [] : [failed.reasons[reason](plain(name))];
}

function earlyMessage({ command, waiting, fix }: Extract<Advice, { kind: 'early' }>, { early }: Texts): CoachMessage {
  return {
    title: early.title(plain(command)),
    sentences: [waiting ? early.wait(waiting) : fix.do === 'reset' ? early.reset : early.again],
  };
}

function misnamedMessage(advice: Extract<Advice, { kind: 'misnamed' }>, { misnamed, misplaced }: Texts): CoachMessage {
  const name = escapeMarkup(advice.name);
  if (advice.namespace) return { title: misplaced.title(name, advice.namespace), sentences: [misplaced.text] };
  const seen = misnamed.text(`${advice.resource}/${plain(advice.name)}`, advice.wanted);
  const sentences = advice.fix.do === 'delete' ? [seen, misnamed.again] : [seen];
  return { title: misnamed.title(name, escapeMarkup(advice.wanted)), sentences };
}

function pendingMessage({ change }: Extract<Advice, { kind: 'pending' }>, { pending }: Texts): CoachMessage {
  const { machine, path } = change;
  if (change.is === 'not-copied')
    return { title: pending[change.is].title(plain(change.source)), sentences: [pending[change.is].text(path, machine)] };
  const { is, unit, program } = change;
  if (is === 'copied') return { title: pending[is].title(unit, program), sentences: [pending[is].text(path, program)] };
  return { title: pending[is].title(unit, machine), sentences: [is === 'not-started' ? pending[is].text : pending[is].text(path)] };
}

export function messageOf(advice: Advice, texts: Texts): CoachMessage {
  const { fix } = advice;
  switch (advice.kind) {
    case 'machine':
      return { title: texts.machine[advice.state](advice.machine), sentences: machineSentences(advice, texts) };
    case 'machine-back':
      return { title: texts.machine.back(advice.machine), sentences: [texts.machine.backWhy] };
    case 'component':
      return { title: texts.component[advice.state](advice.component, advice.machine), sentences: [texts.machine.needed] };
    case 'fault':
      return {
        title: texts.fault[advice.of](advice.machine),
        sentences: advice.of === 'client' ? [] : [texts.machine[advice.isMisplaced ? 'other' : 'needed']],
      };
    case 'deleted':
      return {
        title: texts.deleted.title(escapeMarkup(advice.name)),
        sentences: [texts.deleted.text(`${advice.resource}/${plain(advice.name)}`)],
      };
    case 'misnamed':
      return misnamedMessage(advice, texts);
    case 'mismatch':
      return { title: advice.pod ? texts.mismatch.pod : texts.mismatch.title, sentences: [], check: advice.check };
    case 'elsewhere':
      return { title: texts.elsewhere.title, sentences: [texts.elsewhere.text(plain(advice.login))] };
    case 'no-match':
      return { title: texts.noMatch.title, sentences: [texts.noMatch.text(plain(advice.selector), plain(advice.namespace))] };
    case 'spoiled':
      return { title: texts.spoiled[advice.hasNoQuorum ? 'noQuorum' : 'title'], sentences: [texts.spoiled.text], check: advice.check };
    case 'slip':
      return slipMessage(advice, texts);
    case 'doubt':
      return { title: texts.doubt[advice.about](plain(advice.found), plain(advice.wanted)), sentences: effectSentences(advice, texts) };
    case 'misspelled':
      return { title: texts.misspelled(plain(advice.name), plain(advice.wanted)), sentences: [] };
    case 'skipped':
      return { title: texts.skipped.title(plain(advice.command)), sentences: [texts.skipped.text] };
    case 'early':
      return earlyMessage(advice, texts);
    case 'pending':
      return pendingMessage(advice, texts);
    case 'leftover':
      return { title: texts.leftover.title, sentences: [texts.leftover.text] };
    case 'manifest':
      return { title: texts.manifest(plain(advice.machine), plain(advice.file)), sentences: [] };
    case 'note':
      return { title: texts.note[advice.about as NoteName](plain(advice.name)), sentences: [] };
    case 'user':
      return { title: texts.user.title, sentences: [texts.user.text(plain(advice.name))] };
    case 'blocked':
      return { title: texts.blocked.title, sentences: [texts.blocked.text(plain(advice.pod))] };
    case 'not-restarted':
      return { title: texts.notRestarted.title(plain(advice.machine)), sentences: [texts.notRestarted.text] };
    case 'failed':
      // Don't call this a failure in the title, because the learner may have wanted this result.
      if (advice.reason === 'forbidden' || advice.reason === 'unreachable')
        return { title: texts.failed.reasons[advice.reason](), sentences: [] };
      return { title: texts.failed.title, sentences: failureSentences(advice, texts) };
    case 'idle':
      if (fix.do === 'reset') return { title: texts.tooEarly.title, sentences: [texts.tooEarly.text] };
      return fix.do === 'resume' || fix.do === 'predict' || fix.do === 'run' || fix.do === 'act' || fix.do === 'fast-forward'
        ? { title: texts.idle.title, sentences: [texts.idle[fix.do]] }
        : { title: texts.idle.title, sentences: [] };
  }
}

/** The label of the fix's button. `step` is the index of the current step. */
export function fixLabel(advice: Advice, step: number, { fixes, reset }: Texts): string {
  const fix: Fix = advice.fix;
  if (fix.do === 'reset') return fix.step === step ? reset : fixes.resetEarlier(fix.step + 1);
  if (fix.do === 'nothing') return '';
  const label = fixes[fix.do];
  if (typeof label === 'string') return label;
  return label('component' in advice ? advice.component : 'machine' in advice ? advice.machine : 'name' in advice ? advice.name : '');
}
