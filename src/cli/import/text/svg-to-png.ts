// Converts SVG on standard input to PNG on standard output. An SVG in a buffer has no base URL, so
// sharp loads none of the files that it links to.
import { buffer } from 'node:stream/consumers';
import sharp from 'sharp';

const CSS_DPI = 96;
const SHARP_DPI = 72;
/** An image that fills the text column is doubled for high-density screens. A narrower one would grow. */
const COLUMN_WIDTH = 630;
const MAX_SIDE = 4096;

const image = sharp(await buffer(process.stdin), { density: CSS_DPI });
// The density converts units such as pt and mm, but sharp also enlarges the whole image by it.
const width = Math.round(((await image.metadata()).width * SHARP_DPI) / CSS_DPI);
const targetWidth = Math.min(width < COLUMN_WIDTH ? width : width * 2, MAX_SIDE);
process.stdout.write(await image.resize(targetWidth, MAX_SIDE, { fit: 'inside' }).png().toBuffer());
