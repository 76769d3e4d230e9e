/** Stops WebKit from wrapping the punctuation after an action link to the next line. */
export function keepPunctuationWithLinks(): void {
  for (const link of document.querySelectorAll('.do')) {
    const punctuation = link.nextSibling;
    if (!(punctuation instanceof Text) || !/^[.,:;!?)]/.test(punctuation.data)) continue;
    punctuation.splitText(1);
    const wrapper = Object.assign(document.createElement('span'), { className: 'nowrap' });
    link.before(wrapper);
    wrapper.append(link, punctuation);
  }
}
