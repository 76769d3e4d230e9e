/** Wraps text at `width` characters. A longer word gets a line of its own. */
function wrap(text: string, width: number): string[] {
  // Text that fits keeps its leading spaces, which indent or right-align it.
  if (text.length <= width) return [text];
  const lines = [''];
  for (const word of text.split(' ')) {
    const currentLine = lines.at(-1) ?? '';
    const extendedLine = currentLine === '' ? word : `${currentLine} ${word}`;
    if (extendedLine.length <= width || currentLine === '') lines[lines.length - 1] = extendedLine;
    else lines.push(word);
  }
  return lines;
}

/** Formats rows as lines of aligned columns and wraps long cells. The last column is not padded. */
export function formatTextTable(
  rows: readonly (readonly string[])[],
  widths: readonly number[],
): string[] {
  return rows.flatMap((row) => {
    const cells = row.map((cell, column) => wrap(cell, widths[column] ?? cell.length));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      cells
        .map((cell, column) => (cell[line] ?? '').padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    );
  });
}
