import { expect, test } from 'vitest';
import { replaceComponents } from '../../../src/site/markdown-export/replace-components.ts';

test.each([
  ['[/a/](/a/)', '[/a/](../a/)'],
  ['![/a.png](/a.png)', '![/a.png](../a.png)'],
  ['[![b](/b.png)](/a/)', '[![b](../b.png)](../a/)'],
  ['[b][q]\n\n[q]: /a/#b', '[b][q]\n\n[q]: ../a/#b'],
])('the export adjusts the URLs in %j', (text, expected) => {
  expect(replaceComponents(text, { component: () => '', link: (url) => `..${url}` })).toBe(
    `${expected}\n`,
  );
});
