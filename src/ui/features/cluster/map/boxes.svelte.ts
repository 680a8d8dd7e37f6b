/** Tracks the bounding boxes of map elements, and measures them only when the layout changes. */
import { SvelteMap } from 'svelte/reactivity';
import type { Attachment } from 'svelte/attachments';
import { createFrameBatch } from '../../../state/updates/frame-batch.ts';
import { zoomOf } from '../../../components/styles/zoom-of.ts';
import type { Box } from './link-shapes.ts';

/** Measures elements relative to one container element, the `surface`. */
export class Boxes {
  readonly boxes = new SvelteMap<string, Box>();
  #surface: HTMLElement | undefined;
  #elements: readonly { readonly name: string; readonly element: HTMLElement }[] = [];
  /** Measures in a task after the frame, when reading the layout doesn't force a reflow. The next frame draws the result. */
  readonly #batch = createFrameBatch(
    () => this.#measure(),
    // eslint-disable-next-line no-restricted-globals -- the page's own time
    (callback) => setTimeout(callback) as unknown as number,
    // eslint-disable-next-line no-restricted-globals -- the page's own time
    (handle) => clearTimeout(handle),
  );
  readonly #observer = new ResizeObserver(() => this.#batch.request());

  /** An attachment for the container element. Box coordinates are relative to its top left corner. */
  readonly surface: Attachment<HTMLElement> = (element) => {
    this.#surface = element;
    this.#observer.observe(element);
    return () => {
      this.#observer.disconnect();
      this.#batch.cancel();
    };
  };

  /** An attachment for a gap whose size moves the boxes without resizing any. */
  readonly gap: Attachment<HTMLElement> = (element) => {
    this.#observer.observe(element);
    return () => this.#observer.unobserve(element);
  };

  /**
   * Tracks an element's box under `name`. Pass a `$derived` name. If the template read `machine.name` directly, each machine update would
   * rerun this attachment and remeasure everything.
   */
  box(name: string): Attachment<HTMLElement> {
    return (element) => {
      const measured = { name, element };
      this.#elements = [...this.#elements, measured];
      this.#observer.observe(element);
      // In a frame that is off the screen, no observer reports, but the picture may be printed.
      this.#batch.request();
      return () => {
        this.#observer.unobserve(element);
        this.#elements = this.#elements.filter((each) => each !== measured);
        this.#batch.request();
      };
    };
  }

  #measure(): void {
    if (!this.#surface) return;
    const origin = this.#surface.getBoundingClientRect();
    const zoom = zoomOf(this.#surface);
    for (const name of this.boxes.keys()) if (!this.#elements.some((each) => each.name === name)) this.boxes.delete(name);
    for (const { name, element } of this.#elements) {
      const { left, top, width, height } = element.getBoundingClientRect();
      const box = { x: (left - origin.left) / zoom, y: (top - origin.top) / zoom, width: width / zoom, height: height / zoom };
      const old = this.boxes.get(name);
      if (!old || old.x !== box.x || old.y !== box.y || old.width !== box.width || old.height !== box.height) this.boxes.set(name, box);
    }
  }
}
