/** The result of one case in a figure that compares cases. */
export interface FigureVerdict {
  /** `pending` is for a result that is neither good nor bad. */
  readonly tone: 'online' | 'pending' | 'failed';
  readonly text: string;
  /** Further lines, such as the reason or the cost. */
  readonly details?: readonly string[];
  /** A last line with a caveat, which links to its explanation if the site offers that page. */
  readonly link?: { readonly text: string; readonly url: string | undefined } | undefined;
}
