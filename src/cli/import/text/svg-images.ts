// An SVG file is a document, whose scripts run when a reader opens it. The importer keeps only its pixels.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { imageSize } from 'image-size';

/** Runs as a separate process, because the importer is synchronous and sharp is not. */
const CONVERTER = fileURLToPath(new URL('./svg-to-png.ts', import.meta.url));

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
  const { status, stdout } = spawnSync(process.execPath, [CONVERTER], {
    input: readFileSync(file),
    maxBuffer: Infinity,
  });
  return status === 0 ? stdout : undefined;
}

/** True if the image has HTML labels or links to pictures, which the PNG version lacks. */
export const losesDetailAsPng = (file: string): boolean =>
  /<foreignObject\b|<image\b[^>]*href=["'](?!data:)/.test(readFileSync(file, 'utf8'));
