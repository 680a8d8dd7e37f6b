/** minikube's requests reach the page from the workstation's worker. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openLab, SMALL, type LabPage } from '../../lab-page.ts';

describe('minikube in the page', () => {
  let open: LabPage;

  beforeAll(async () => {
    open = await openLab(SMALL, { viewport: { width: 1280, height: 720 } });
    await open.ready();
  });
  afterAll(() => open?.close());

  test("prints the address of the page's dashboard", async () => {
    const url = (await open.sh('minikube dashboard --url 2>/dev/null')).trim();
    expect(url).toBe(new URL('#dashboard', open.page.url()).href);
  });

  test('opens a Service in the browser panel, and the dashboard', async () => {
    await open.sh(
      'minikube start && kubectl create deployment web --image=nginx && kubectl expose deployment web --port=80 --type=NodePort',
    );
    await open.sh('until curl -sf $(minikube service web --url); do sleep 1; done; minikube service web');
    await open.page.locator('.browser').getByText('200 OK').waitFor();
    await open.sh('minikube dashboard');
    await open.page.waitForURL(/#dashboard/);
    expect(open.errors).toEqual([]);
  });
});
