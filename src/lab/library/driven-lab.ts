/** A simulated lab whose promises move the simulation by themselves, so that it is used as one in a browser is. */
import type { Lab } from '#lab';

/** Runs the simulation until the promise has settled; `what` names it when that takes too long. */
type Drive = <T>(promise: Promise<T>, what: string) => Promise<T>;

/** The parts of a lab that hold methods. `time` is left out: its steps move the simulation, and may be longer than any limit. */
const PARTS: readonly PropertyKey[] = ['files', 'machines', 'network', 'disk', 'faults', 'snapshots'] satisfies (keyof Lab)[];

/** A body comes later than its head, and that of a watch never ends: time passes while somebody reads. */
function drivenResponse(response: Response, drive: Drive, what: string): Response {
  const reader = response.body?.getReader();
  if (!reader) return response;
  const source: UnderlyingDefaultSource<Uint8Array> = {
    async pull(controller) {
      const { done, value } = await drive(reader.read(), what);
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel: (reason) => reader.cancel(reason),
  };
  return new Response(new ReadableStream(source, { highWaterMark: 0 }), response);
}

function drivenResult(result: unknown, drive: Drive, what: string): unknown {
  if (!(result instanceof Promise)) return result;
  return drive<unknown>(result, what).then((value) => (value instanceof Response ? drivenResponse(value, drive, what) : value));
}

function drivenPart<Part extends object>(part: Part, drive: Drive, path: string): Part {
  return new Proxy(part, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      const name = `${path}.${String(key)}`;
      if (PARTS.includes(key) && member instanceof Object) return drivenPart(member, drive, name);
      if (typeof member !== 'function') return drivenResult(member, drive, name);
      return (...args: unknown[]) =>
        drivenResult(Reflect.apply(member, target, args), drive, `${name}(${typeof args[0] === 'string' ? JSON.stringify(args[0]) : ''})`);
    },
  });
}

/** The same lab; each promise that it gives is handed to `drive`. */
export const drivenLab = (lab: Lab, drive: Drive): Lab => drivenPart(lab, drive, 'lab');
