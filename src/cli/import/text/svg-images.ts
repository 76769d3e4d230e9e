// An SVG file is a document, whose scripts run when a reader opens it. The importer keeps only its pixels.
import { readFileSync } from 'node:fs';
import { Resvg } from '@resvg/resvg-js';
import { imageSize } from 'image-size';

/** A narrower image, such as an icon, keeps its size. Others are doubled for high-density screens. */
const MIN_DIAGRAM_WIDTH = 400;
const MAX_SIDE = 4096;

/** Astro recognises an image by its content, and would publish an SVG named `a.png` as SVG. */
export function isSvgFile(file: string): boolean {
  if (/\.svg$/i.test(file)) return true;
  const bytes = readFileSync(file);
  try {
    return imageSize(bytes).type === 'svg';
  } catch {
    return bytes.includes('<svg');
  }
}

/** Returns the image as PNG, or undefined if the file is not valid SVG. */
export function rasteriseSvg(file: string): Uint8Array | undefined {
  const svg = readFileSync(file);
  try {
    const { width, height } = new Resvg(svg, { font: { loadSystemFonts: false }, logLevel: 'off' });
    const zoom = Math.min(width < MIN_DIAGRAM_WIDTH ? 1 : 2, MAX_SIDE / Math.max(width, height));
    return new Resvg(svg, { fitTo: { mode: 'zoom', value: zoom }, logLevel: 'off' })
      .render()
      .asPng();
  } catch {
    return undefined;
  }
}
