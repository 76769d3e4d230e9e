// The text around a concept figure. WidgetFigure.astro puts it on the page, and `figureToMarkdown`
// puts it in the Markdown export.
import { captionOf, tableToMarkdown, type Table, type WidgetUsage } from './widget.ts';

/** A figure's results, for print, the Markdown export and readers without JavaScript. */
export interface FigureTable extends Table {
  /** The accessible name of the table's section. */
  readonly label: string;
  /** The conditions that the results depend on. The page shows them as the table's caption. */
  readonly note?: string;
  /** The page's caption for a table without a note. Defaults to `label`. */
  readonly caption?: string;
}

export interface FigureText {
  readonly title: string;
  /** The figure's assumptions, which follow the author's caption. */
  readonly note?: string;
  readonly table?: FigureTable;
}

export const captionWithNote = (caption: string, note: string | undefined): string =>
  note ? `${caption} ${note}` : caption;

/** Returns a figure's text as Markdown, followed by any paragraphs that describe its picture. */
export function figureToMarkdown(
  usage: WidgetUsage,
  { title, note, table }: FigureText,
  ...paragraphs: readonly string[]
): string {
  const heading = title.endsWith('?') ? title : `${title}.`;
  const caption = `**${heading}** ${captionWithNote(captionOf(usage), note)}`;
  return [caption, table?.note, table && tableToMarkdown(table), ...paragraphs]
    .filter(Boolean)
    .join('\n\n');
}
