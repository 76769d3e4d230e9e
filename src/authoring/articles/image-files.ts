import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { imageSize } from 'image-size';
import { didYouMean } from '#model/schema';
import { normalizeUnicode, listFolder, findPathIgnoringUnicodeForm } from '../content-files.ts';
import { shortenSvgHeader } from './image-resolver.ts';

/** Matches the names of files in the image formats that the site supports. */
export const IMAGE_EXTENSION = /\.(?:avif|gif|jpe?g|png|svg|tiff?|webp)$/i;

/** Explains why an image file cannot be used. `writtenPath` is the path as given in `referrer`. */
export function explainInvalidImageFile(
  root: string,
  path: string,
  writtenPath: string,
  referrer: string,
): string | undefined {
  const name = normalizeUnicode(posix.basename(path));
  const folder = join(
    root,
    findPathIgnoringUnicodeForm(root, posix.dirname(path)) ?? posix.dirname(path),
  );
  const names = listFolder(folder);
  // Compare against the directory listing, because some file systems are case-insensitive.
  const found = names.find((other) => normalizeUnicode(other) === name);
  if (found === undefined) {
    const images = names.filter((other) => IMAGE_EXTENSION.test(other));
    const hint =
      images.length > 0
        ? didYouMean(name, images)
        : `put the file in the same folder as ${referrer}`;
    return `cannot find the image "${writtenPath}"; ${hint}`;
  }
  if (!IMAGE_EXTENSION.test(name))
    return `"${writtenPath}" is not in a supported image format; save it as PNG, JPEG or SVG`;
  try {
    const bytes = readFileSync(join(folder, found));
    imageSize(/\.svg$/i.test(name) ? Buffer.from(shortenSvgHeader(bytes.toString())) : bytes);
    return undefined;
  } catch {
    return `"${writtenPath}" is not a valid image file; save or export it again`;
  }
}
