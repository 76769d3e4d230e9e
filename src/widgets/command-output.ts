/** Lays out properties as PowerShell's `Format-List` does. */
export function formatList(properties: Readonly<Record<string, string | number>>): string {
  const width = Math.max(...Object.keys(properties).map(({ length }) => length));
  return Object.entries(properties)
    .map(([name, value]) => `${name.padEnd(width)} : ${value}`.trimEnd())
    .join('\n');
}

/** Lays out rows below headings and a dashed rule, as cluster.exe does, in the narrowest columns. */
export function formatTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const widths = headings.map((heading, column) =>
    Math.max(heading.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  return [headings, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join(' ')
        .trimEnd(),
    )
    .join('\n');
}

/** True for output with a dashed rule, whose columns would be lost if its lines wrapped. */
export const isTable = (output: string): boolean => /^-+ -/m.test(output);
