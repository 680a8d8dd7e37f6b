/** How a launch page keeps the lab's progress in place of the device: by a property of the frame, which only its own origin can reach. */

/** Returns the platform's store for a key of the device's local storage. */
export type PlatformProgress = (key: string) => { read(): string | null; write(text: string): void };

/** The frame around a lab. */
export type LabFrame = HTMLIFrameElement & { platformProgress?: PlatformProgress };

/** Undefined outside a learning platform. */
export const platformProgress = (): PlatformProgress | undefined => (window.frameElement as LabFrame | null)?.platformProgress;
