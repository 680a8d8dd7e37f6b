/** The page over recorded cluster states. It starts no workers, so use it for tests of layout and wording. */
import type { ClusterState } from '../recordings/cluster-state.ts';
import { recordCluster } from '../recordings/clusters.ts';
import { recordLesson } from '../recordings/lesson.ts';
import { loadRecording } from '../recordings/store.ts';
import { collectErrors, createProfile, type LaunchOptions } from './chromium.ts';
import { serveFakeLab } from './ui/fake-lab/serve.ts';

export const SIZES = [
  { width: 1280, height: 720 },
  { width: 1366, height: 650 },
  { width: 360, height: 740 },
];

export type RecordedPage = Awaited<ReturnType<typeof openRecordedPage>>;

export async function openRecordedPage(options: LaunchOptions = {}) {
  const server = await serveFakeLab();
  const profile = await createProfile();
  const { context, page } = await profile.launch(options);
  return {
    page,
    errors: collectErrors(page),
    async load(query = '') {
      await page.goto('about:blank');
      await page.goto(`${server.url}?recorded&${query}`);
      await page.waitForFunction(() => 'recordings' in window);
    },
    /** Shows a state from tests/recordings/clusters.ts, and returns it. */
    async showCluster(name: string, isNew = true): Promise<ClusterState> {
      const json = await loadRecording(name, () => recordCluster(name));
      await page.evaluate((given) => recordings.showCluster(JSON.parse(given.json), given.isNew), { json, isNew });
      return JSON.parse(json) as ClusterState;
    },
    async openLesson(id: string) {
      await page.evaluate((json) => recordings.openLesson(JSON.parse(json)), await loadRecording(id, () => recordLesson(id)));
    },
    async close() {
      await context.close();
      await server.close();
      await profile.remove();
    },
  };
}
