import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { reportToMarkdown, type FailureReport } from '#playground';
import { CopyButton } from '../../shared/controls/CopyButton.tsx';

interface ReportToolsProps {
  readonly report: FailureReport;
  readonly settings: readonly (readonly string[])[];
  /** The URL fragment of the analysed configuration. */
  readonly link: string;
}

/** Copies or prints the analysis, and shows its assumptions. */
export function ReportTools({ report, settings, link }: ReportToolsProps): VNode {
  const [showsAssumptions, setShowsAssumptions] = useState(false);
  const url = (): string => location.href.replace(/#.*/s, '') + link;
  const markdown = (): string => reportToMarkdown(report, settings, url());
  return (
    <div class="report-footer">
      <div class="report-tools needs-script">
        <CopyButton label="Copy link" text={url} />
        <CopyButton label="Copy as Markdown" text={markdown} />
        <button type="button" onClick={() => print()}>
          Print
        </button>
        <button
          type="button"
          aria-expanded={showsAssumptions}
          onClick={() => setShowsAssumptions(!showsAssumptions)}
        >
          Assumptions
        </button>
      </div>
      <div class="assumptions" data-open={showsAssumptions}>
        <h3>Assumptions</h3>
        <ul>
          {report.assumptions.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </div>
    </div>
  );
}
