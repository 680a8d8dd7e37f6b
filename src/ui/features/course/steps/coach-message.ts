/** Puts the coach's advice into words. Pure. */
import { quorumOf } from '#lab';
import type { Advice, Fix } from '#lessons';
import type { Catalogue } from '../../../i18n/catalogue.ts';

type Texts = Catalogue['coach'];

export interface CoachMessage {
  readonly title: string;
  /** These may have `code` and **bold** marks. */
  readonly sentences: readonly string[];
  /** The ID of a check whose text follows the sentences. */
  readonly check?: string;
}

/** A learner's text must not end the `code` mark around it. */
const plain = (name: string): string => name.replaceAll('`', '').slice(0, 80);

function machineSentences({ wanted, etcd }: Extract<Advice, { kind: 'machine' }>, { machine }: Texts): string[] {
  const why = wanted.length > 0 ? machine.instead(wanted.join(', ')) : machine.needed;
  return etcd ? [why, machine.noQuorum(etcd.running, etcd.members, quorumOf(etcd.members))] : [why];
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
      return { title: texts.fault[advice.of](advice.machine), sentences: [texts.machine.needed] };
    case 'deleted':
      return { title: texts.deleted.title(advice.name), sentences: [texts.deleted.text(`${advice.resource}/${plain(advice.name)}`)] };
    case 'misnamed': {
      if (advice.namespace) return { title: texts.misplaced.title(advice.name, advice.namespace), sentences: [texts.misplaced.text] };
      const { title, text, again } = texts.misnamed;
      const seen = text(`${advice.resource}/${plain(advice.name)}`, advice.wanted);
      return { title: title(advice.name, advice.wanted), sentences: fix.do === 'delete' ? [seen, again] : [seen] };
    }
    case 'mismatch':
      return { title: advice.pod ? texts.mismatch.pod : texts.mismatch.title, sentences: [], check: advice.check };
    case 'elsewhere':
      return { title: texts.elsewhere.title, sentences: [texts.elsewhere.text(plain(advice.login))] };
    case 'no-match':
      return { title: texts.noMatch.title, sentences: [texts.noMatch.text(plain(advice.selector), plain(advice.namespace))] };
    case 'spoiled':
      return { title: texts.spoiled.title, sentences: [texts.spoiled.text], check: advice.check };
    case 'failed': {
      const next = fix.do === 'run' ? [texts.failed[advice.instead ?? 'next']] : [];
      return { title: texts.failed.title, sentences: [texts.failed.reasons[advice.reason](plain(advice.name)), ...next] };
    }
    case 'idle':
      return fix.do === 'resume' || fix.do === 'predict' || fix.do === 'run' || fix.do === 'act' || fix.do === 'fast-forward'
        ? { title: texts.idle.title, sentences: [texts.idle[fix.do]] }
        : { title: texts.idle.title, sentences: [texts.idle.open], check: advice.check };
  }
}

/** The label of the fix's button. `step` is the open one. */
export function fixLabel(advice: Advice, step: number, { fixes, reset }: Texts): string {
  const fix: Fix = advice.fix;
  if (fix.do === 'reset') return fix.step === step ? reset : fixes.resetEarlier(fix.step + 1);
  const label = fixes[fix.do];
  if (typeof label === 'string') return label;
  return label('component' in advice ? advice.component : 'machine' in advice ? advice.machine : 'name' in advice ? advice.name : '');
}
