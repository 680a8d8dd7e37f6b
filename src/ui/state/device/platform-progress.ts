/** How a launch page keeps the lab's progress in place of the device: by a property of the frame, which only its own origin can reach. */

/** Returns the platform's store for a key of the device's local storage. `read` may return what another window wrote. */
export type PlatformProgress = (key: string) => { read(): string | null; write(text: string): void };

/** The frame around a lab. */
export type LabFrame = HTMLIFrameElement & { platformProgress?: PlatformProgress; platformStudent?: string; isUncounted?: boolean };

/** Undefined outside a learning platform. */
export const platformProgress = (): PlatformProgress | undefined => (window.frameElement as LabFrame | null)?.platformProgress;

/** The platform's ID of the student. It's undefined outside a learning platform, and if the platform gives none. */
export const platformStudent = (): string | undefined => (window.frameElement as LabFrame | null)?.platformStudent;

/** The platform has launched the lab without credit, so nothing of this visit may reach one that counts. */
export const isUncounted = (): boolean => (window.frameElement as LabFrame | null)?.isUncounted === true;
