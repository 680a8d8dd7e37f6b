import type { Course } from '#lessons';
import { PANELS } from '../../../../../src/ui/app/shell/panels.ts';
import type { Views } from '../../../../../src/ui/state/context.ts';
import { Layout } from '../../../../../src/ui/state/layout.svelte.ts';
import { Learning } from '../../../../../src/ui/state/learning.svelte.ts';
import { readParameters } from '../../../../../src/ui/state/parameters.ts';
import { parseHash } from '../../../../../src/ui/state/router/hash.ts';
import { Router } from '../../../../../src/ui/state/router/router.svelte.ts';
import { Terminals } from '../../../../../src/ui/state/terminals/terminals.svelte.ts';

const OPEN = {
  nothing: { practice: {} },
  lesson: { present: { lesson: { title: 'Jobs' }, session: {} }, practice: {} },
  task: { practice: { present: { task: { title: 'Repair' }, session: {} } } },
  exam: { practice: { present: { task: { title: 'Repair' }, session: {}, isExam: true } } },
};

/** The stores of a page that has opened a URL such as `?embed#etcd`, without a lab. */
export function pageAt(url: string, open: keyof typeof OPEN = 'nothing', widthPx = 1280): Views {
  const [query = '', hash = ''] = url.split('#');
  const parameters = readParameters(query);
  const layout = new Layout(parameters.embed, widthPx, 720);
  const learning = new Learning();
  learning.update({ ...OPEN[open], attempts: {} } as unknown as Course);
  const router = new Router(parameters, layout, learning);
  router.restore(parseHash(hash, PANELS));
  return { parameters, layout, learning, router, panels: PANELS, terminals: new Terminals(), comparing: {} } as unknown as Views;
}
