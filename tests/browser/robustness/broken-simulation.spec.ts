import { PlayerDriver, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

test.use({ expectedErrors: [/JSON/] });

test('A crashed simulation shows an error, and the other simulations keep working @desktop', async ({
  page,
}) => {
  const propsPrefix = `[0,"steps"],"scenario":[0,"`.replaceAll('"', '&quot;');
  await page.route(`**/${SEVERAL_PLAYERS_PATH}`, async (route) => {
    const response = await route.fetch();
    const html = await response.text();
    expect(html).toContain(propsPrefix);
    await route.fulfill({ response, body: html.replace(propsPrefix, `${propsPrefix}spoilt`) });
  });
  await page.goto(SEVERAL_PLAYERS_PATH);
  const figure = page.locator('figure#steps');
  await scrollToReadingLine(page.locator('#failover'));
  await expect(figure.getByRole('alert')).toContainText(
    'This simulation stopped because of an internal error',
  );
  await figure.getByRole('alert').getByRole('link').click();
  await expect(page.locator('.static-run:has(#steps-story)')).toBeVisible();

  const healthy = new PlayerDriver(page, 'scc-storage');
  await healthy.ready();
  await healthy.actionLink('fail array').click();
  await healthy.expectState({ service: 'down' });
});
