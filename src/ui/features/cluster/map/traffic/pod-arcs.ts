/** Computes the arcs for calls between pods on the map, one for each pair of workloads. */
import type { Box } from '../link-shapes.ts';

/** The length of an arrow without a target pod, and also an arc's minimum bend. */
const STUB_PX = 26;

/** Returns an arc, and the position for its failure icon. It avoids the labels to the left of the pods. Without `to`, it's a short stub. */
export function arcBetween(from: Box, to: Box | undefined): { readonly path: string; readonly x: number; readonly y: number } {
  const [fromX, fromY] = [from.x + from.width, from.y + from.height / 2];
  if (!to) return { path: `M${fromX} ${fromY}h${STUB_PX}`, x: fromX + STUB_PX + 6, y: fromY };
  const [toX, toY] = [to.x + to.width, to.y + to.height / 2];
  if (Math.abs(toX - fromX) < 2 * STUB_PX && fromY !== toY) {
    const bendX = Math.max(fromX, toX) + STUB_PX + Math.abs(toY - fromY) / 3;
    return {
      path: `M${fromX} ${fromY}C${bendX} ${fromY} ${bendX} ${toY} ${toX} ${toY}`,
      x: (fromX + toX + 6 * bendX) / 8,
      y: (fromY + toY) / 2,
    };
  }
  const [startX, startY, endX, endY] = [from.x + from.width / 2, from.y + from.height, to.x + to.width / 2, to.y + to.height];
  const [middleX, bendY] = [(startX + endX) / 2, Math.max(startY, endY) + STUB_PX];
  return { path: `M${startX} ${startY}Q${middleX} ${bendY} ${endX} ${endY}`, x: middleX, y: (startY + endY + 2 * bendY) / 4 };
}
