import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { analysisToMarkdown, formatPlaygroundLink } from '#widgets/playground/index.ts';
import type { Analysis, Cluster } from '#widgets/playground/index.ts';

interface ReportToolsProps {
  readonly cluster: Cluster;
  /** The finished analysis, or null while it is running. */
  readonly analysis: Analysis | null;
}

interface Notice {
  readonly message: string;
  /** The text for the reader to copy manually. */
  readonly text?: string;
}

const pageUrl = (): string => location.href.replace(/#.*/s, '');

/** Prints the analysis, or copies it or the link to its cluster. */
export function ReportTools({ cluster, analysis }: ReportToolsProps): VNode {
  const [notice, setNotice] = useState<Notice | null>(null);
  const copy = async (text: string, message: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setNotice({ message });
    } catch {
      setNotice({
        message: 'Your browser blocked access to the clipboard. Copy this text manually:',
        text,
      });
    }
  };
  const copyMarkdown = (): void => {
    if (analysis)
      void copy(
        analysisToMarkdown(cluster, analysis, pageUrl()),
        'Copied the analysis as Markdown',
      );
  };
  const copyLink = (): void =>
    void copy(pageUrl() + formatPlaygroundLink({ cluster }), 'Link copied to the clipboard');
  return (
    <div class="report-tools">
      <button type="button" onClick={copyLink}>
        Copy link
      </button>
      <button type="button" disabled={!analysis} onClick={copyMarkdown}>
        Copy as Markdown
      </button>
      <button type="button" disabled={!analysis} onClick={() => print()}>
        Print
      </button>
      <p role="status">{notice?.message}</p>
      {notice?.text && <textarea readOnly rows={4} aria-label="Text to copy" value={notice.text} />}
    </div>
  );
}
