// Converts SVG on standard input to PNG on standard output. An SVG in a buffer has no base URL, so
// sharp loads none of the files that it links to.
import { buffer } from 'node:stream/consumers';
import sharp from 'sharp';

/** A narrower image, such as an icon, keeps its size. Others are doubled for high-density screens. */
const MIN_DIAGRAM_WIDTH = 400;
const MAX_SIDE = 4096;

const image = sharp(await buffer(process.stdin));
const { width } = await image.metadata();
const targetWidth = Math.min(width < MIN_DIAGRAM_WIDTH ? width : width * 2, MAX_SIDE);
process.stdout.write(await image.resize(targetWidth, MAX_SIDE, { fit: 'inside' }).png().toBuffer());
