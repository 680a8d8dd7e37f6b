import type { Files } from '#host';
import { createFileTree } from '../../../../../src/os/host/storage/file-tree.ts';

export const tree = (): Files => createFileTree({ nowMs: () => 0 });
export const codeOf = (act: () => void): string => {
  try {
    act();
    return 'done';
  } catch (error) {
    return (error as { code: string }).code;
  }
};
