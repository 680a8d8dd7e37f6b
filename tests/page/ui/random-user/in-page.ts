/** These functions run inside the page, so each has to stand alone. */

export interface Control {
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

/** Lists what a click can reach. Links to other tabs are left out. */
export function visibleControls(): Control[] {
  const all = document.querySelectorAll<HTMLElement>('button, a[href]:not([target]), summary, select, input, textarea, [role=button]');
  return [...all].flatMap((control) => {
    const { left, top, width, height } = control.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    if (width < 2 || control.matches(':disabled') || !control.contains(document.elementFromPoint(x, y))) return [];
    const label = control.ariaLabel || control.closest('label')?.textContent || control.textContent;
    return [{ name: `${control.localName} ${label.replace(/\s+/g, ' ').trim().slice(0, 40)}`, x, y }];
  });
}

/** Returns what is wrong with the page, or an empty text. */
export function pageProblem(): string {
  const shown = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].find((each) => each.checkVisibility({ visibilityProperty: true }));
  const describe = (element: Element) => element.outerHTML.slice(0, 160);

  function focusProblem() {
    const focused = document.activeElement?.closest('.xterm') ?? document.activeElement;
    if (!focused?.matches('button, a, summary, select, input, textarea, .xterm, .code-editor')) return '';
    const { left, top, width, height } = focused.getBoundingClientRect();
    const stacks = [0.1, 0.5, 0.9].map((share) => document.elementsFromPoint(left + width * share, top + height * share));
    const isCovered = stacks.every((stack) => stack.includes(focused) && !focused.contains(stack[0]!));
    return isCovered ? `${describe(stacks[0]![0]!)} covers the focused ${describe(focused)}` : '';
  }

  function toolProblem() {
    const [shell, editor] = [shown('.shell'), shown('.workspace .code-editor')];
    if (shell && shell.offsetHeight > 40 && !shell.innerText.trim() && lab.time.rate > 0) return 'the terminal is blank';
    return editor && (editor.offsetHeight < 20 || !editor.shadowRoot?.querySelector('.cm-line')) ? 'the editor shows no line' : '';
  }

  function urlProblem() {
    const views = {
      drill: ':is(.drill, .trial-replay)',
      learn: '.path',
      practice: '.home-page:not(.path)',
      task: '.task-desk',
      map: '.scene-stage',
      dashboard: '.dashboard',
      etcd: '.etcd-view',
      files: '.files',
      compare: 'section.compare',
      handbook: '.handbook',
    };
    const [path = '', options] = (location.hash.slice(1) || 'map').split('?');
    const [query, named] = [new URLSearchParams(location.search), new URLSearchParams(options)];
    const stage = Object.entries(views).find(([, selector]) => shown(`.stage ${selector}`) && !shown('.replay'))?.[0];
    const panel = shown('[aria-selected=true] [data-panel]')?.dataset['panel'];
    const scene = stage === 'map' && shown('.switcher [aria-current]')?.dataset['value'];
    const wrong = {
      view: stage !== undefined && stage !== path.split('/')[0],
      'empty view': shown('.page:not(.setting-up) .stage') && !shown('.stage > :not(.notices)'),
      panel: panel && !new RegExp(panel === 'selected' ? 'selected|machine|pod|link|container' : panel).test(location.hash),
      scene: scene && scene !== (named.get('scene') ?? 'cluster'),
      editor: shown('.stage > .workspace') && named.get('front') !== 'editor',
      replay: shown('.replay') && !named.has('replay'),
      terminal: Boolean(shown('[data-page-tab=terminal][aria-current]')) !== (named.get('front') === 'terminal'),
      lesson: Boolean(document.querySelector('.lesson-column [data-step]')) !== query.has('lesson'),
      task: shown('.task-desk') && !query.has('task') && !query.has('exam'),
      title: !document.title.endsWith(' · Tabernetes'),
    };
    const name = Object.entries(wrong).find(([, isWrong]) => isWrong)?.[0];
    // While the page asks whether to leave a task, the URL is already the one that Back led to.
    return name && !shown('dialog') ? `the URL ${location.search}${location.hash} doesn't name the ${name} on screen` : '';
  }

  if (typeof window.lab?.run !== 'function') return 'the lab has not started';
  return document.querySelector('.error-boundary')?.textContent || focusProblem() || toolProblem() || urlProblem();
}
