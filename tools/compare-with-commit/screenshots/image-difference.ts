import pixelmatch from 'pixelmatch';
import { PNG } from 'pngjs';

/** Low enough to tell the site's background colours apart. */
const COLOUR_THRESHOLD = 0.01;

interface ImageDifference {
  readonly description: string;
  /** A PNG file with the differing pixels in red, if the images have the same size. */
  readonly image?: Buffer;
}

/** Compares two PNG files. Returns null if they differ in nothing but anti-aliasing. */
export function imageDifference(baseline: Buffer, current: Buffer): ImageDifference | null {
  if (baseline.equals(current)) return null;
  const before = PNG.sync.read(baseline);
  const after = PNG.sync.read(current);
  const { width, height } = before;
  if (width !== after.width || height !== after.height)
    return { description: `was ${width}×${height}, is ${after.width}×${after.height}` };
  const marked = new PNG({ width, height });
  const count = pixelmatch(before.data, after.data, marked.data, width, height, {
    threshold: COLOUR_THRESHOLD,
  });
  return count === 0
    ? null
    : { description: `${count} pixels differ`, image: PNG.sync.write(marked) };
}
