/** The dashboard runs its changes as tasks that record the equivalent kubectl command and the requests that were sent. */
import type { Task } from '../../../components/task.svelte.ts';
import type { Api } from './api.svelte.ts';

export type Client = Pick<Api, 'read' | 'send'>;

/** Runs `work` as a step that can be undone. Its client lists each write in `task.requests`, and it may return a summary to display. */
export function runApiTask(
  task: Task,
  api: Client & Pick<Api, 'undo'>,
  command: string,
  work: (client: Client) => Promise<string | void>,
): Promise<void> {
  const send: Client['send'] = (request) => {
    task.requests = [...task.requests, `${request.method} ${request.path}`];
    return api.send(request);
  };
  task.reset(command);
  return task.track(async () => {
    const summary = await api.undo.run(command, () => work({ send, read: (path) => api.read(path) }));
    return summary ? () => summary : undefined;
  });
}
