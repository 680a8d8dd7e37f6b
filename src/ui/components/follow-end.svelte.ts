/** Keeps growing content scrolled to its end, unless the user has scrolled up. */
import type { Attachment } from 'svelte/attachments';

/** A scroll position within this distance of the end counts as being at the end. */
const NEAR_END_PX = 24;

/** An attachment for a scroll container. It scrolls again whenever the state that `content` reads changes. */
export function followEnd(content: () => unknown): Attachment<HTMLElement> {
  let isAtEnd = true;
  return (element) => {
    const onScroll = (): void => {
      isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < NEAR_END_PX;
    };
    element.addEventListener('scroll', onScroll, { passive: true });
    $effect(() => {
      void content();
      if (isAtEnd) element.scrollTop = element.scrollHeight;
    });
    return () => element.removeEventListener('scroll', onScroll);
  };
}
