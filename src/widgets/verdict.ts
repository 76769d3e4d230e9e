/** The result of one case in a figure that compares cases. */
export interface FigureVerdict {
  /** `pending` is for a result that is neither good nor bad. */
  readonly tone: 'online' | 'pending' | 'failed';
  readonly text: string;
  /** Further lines, such as the reason or the cost. */
  readonly details?: readonly string[];
  /** A last line that links to a caveat. */
  readonly link?: { readonly text: string; readonly url: string } | undefined;
}
