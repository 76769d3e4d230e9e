import { sectionIdInUrl } from '../../browser/form-in-url.ts';
import { followFragment } from '../../browser/url-fragment.ts';

/** Shows only the topic that the URL names, or in which the browser's Find command has a match. */
export function connectTopicBrowser(root: Element): void {
  // A browser that cannot search hidden text keeps every topic visible.
  if (!('onbeforematch' in document.body)) return;
  const topics = [...root.querySelectorAll('.product-topic')];
  const links = root.querySelectorAll<HTMLAnchorElement>('.topic-links a');

  const show = (chosen: Element | undefined): void => {
    for (const topic of topics)
      if (topic === chosen) topic.removeAttribute('hidden');
      else topic.setAttribute('hidden', 'until-found');
    const fragment = `#${chosen?.getAttribute('aria-labelledby')}`;
    for (const link of links) link.ariaCurrent = link.hash === fragment ? 'true' : null;
  };

  for (const topic of topics) topic.addEventListener('beforematch', () => show(topic));
  followFragment(() => {
    const target = document.getElementById(sectionIdInUrl());
    const linked = topics.find((topic) => topic.contains(target));
    show(linked ?? topics[0]);
    if (linked) target?.scrollIntoView();
  });
}
