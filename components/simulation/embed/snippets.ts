// The HTML that puts a simulation on another site.
import { formatAction, parseTimedAction, type Plan } from '#model';
import { iframeHeightAttributes } from './iframe-height.ts';

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/**
 * Returns the two elements, with a button for the first run, and a link for readers without JavaScript.
 * @param url the absolute URL of the embedded page
 */
export function elementsSnippetOf(url: string, plan: Plan): string {
  const [, site = '', name = ''] = /^(.*\/)embed\/(.+)\/$/.exec(url) ?? [];
  const { title, tries } = plan.scenario;
  const buttons = tries.slice(0, 1).map(({ id, label, do: [first = ''] }) => {
    const action = formatAction(parseTimedAction(plan, first).action);
    return `<p><cluster-do action="${escaped(action)}" run="${escaped(id)}">${escaped(label)}</cluster-do></p>`;
  });
  const simulation = `<cluster-simulation scenario="${escaped(decodeURIComponent(name))}"><a href="${url}">${escaped(title)}</a></cluster-simulation>`;
  // The button searches outwards for its simulation, so two snippets on one page stay apart.
  return [
    `<script src="${site}embed.js"></script>`,
    '<div>',
    ...buttons,
    simulation,
    '</div>',
  ].join('\n');
}

export async function iframeSnippetOf(url: string, { scenario }: Plan): Promise<string> {
  const height = await iframeHeightAttributes(url);
  return `<div style="width:100%;container-type:inline-size"><iframe src="${url}" title="${escaped(scenario.title)}" allow="clipboard-write" width="100%" ${height}></iframe></div>`;
}
