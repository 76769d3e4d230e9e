import { PRODUCT_QUESTIONS } from '../../../hosting/support/product-questions.ts';
import { expect, test } from '../../support/test.ts';

const SHOWN_TOPIC = '.product-topic:not([hidden])';
const SHOWN_ANSWERS = `${SHOWN_TOPIC} [data-product]:visible`;
const QUORUM_ANSWERS = '[aria-labelledby="quorum"] [data-product]:visible';

test('The Compare section leads to both comparisons, and a link restores the selected products', async ({
  page,
}) => {
  await page.goto('which-one/');
  const tabs = page.getByRole('navigation', { name: 'Compare' });
  await expect(tabs.getByRole('link')).toHaveText(['Designs', 'Products']);
  const headerLink = page.getByRole('link', { name: 'Compare', exact: true, includeHidden: true });
  await expect(headerLink).toHaveJSProperty('href', page.url());
  await tabs.getByRole('link', { name: 'Products' }).click();
  await expect(tabs.getByRole('link', { name: 'Designs' })).toBeVisible();
  await expect(page.getByRole('row', { name: /MySQL/ })).toContainText(
    /10\ss\s+documented\s*22\ss\s+measured/,
  );

  await page.getByRole('link', { name: 'Patroni' }).first().click();
  await page.getByRole('link', { name: 'Compare Patroni with another product' }).click();
  await expect(page.getByRole('checkbox', { name: 'Patroni' })).toBeChecked();
  await page.getByRole('checkbox', { name: 'etcd' }).check();
  await expect(page).toHaveURL(/#compare=etcd,patroni$/);
  await expect(page.locator(SHOWN_ANSWERS)).toHaveCount(2);
  await test.step('the selection and the topic survive a reload', async () => {
    await page.getByRole('navigation', { name: 'Topics' }).getByText('Fencing').click();
    await expect(page).toHaveURL(/#compare=etcd,patroni&section=fencing$/);
    await page.reload();
    await expect(page.locator(SHOWN_ANSWERS)).toHaveCount(2);
    await expect(page.locator('#fencing')).toBeInViewport();
  });
  await page.getByRole('button', { name: 'Clear selection' }).click();
  await expect(page).toHaveURL(/products\/#fencing$/);
});

test('A command has the same styles in the comparison as on its product’s page @desktop', async ({
  page,
}) => {
  for (const url of ['products/etcd/#status', 'products/#compare=etcd,patroni&section=status']) {
    await page.goto(url);
    const block = page.locator('[aria-labelledby="status"] .code:visible').first();
    await expect(block.locator('.code-bar')).toHaveCSS('display', 'flex');
    await expect(block.locator('pre'), 'the block has one border').toHaveCSS('border-width', '0px');
  }
});

test('One topic is shown at a time, and links, Find and print reach the others @desktop', async ({
  page,
}) => {
  const heading = page.locator(`${SHOWN_TOPIC} h2`);
  await page.goto('products/#fencing');
  await expect(heading).toHaveId('fencing');
  await expect(heading).toBeInViewport();
  await page.locator('.topic-links [href="#quorum"]').click();
  await expect(heading).toHaveId('quorum');
  await page.goBack();
  await expect(page.locator('.topic-links [aria-current]')).toHaveAttribute('href', '#fencing');

  await page.getByRole('checkbox', { name: 'etcd' }).check();
  await expect(page).toHaveURL(/#compare=etcd&section=fencing$/);
  await expect(page.locator(SHOWN_ANSWERS)).toBeInViewport();

  // A text fragment reveals hidden text in the same way as Find.
  await page.goto('about:blank');
  await page.goto('products/#:~:text=QDevice');
  await expect(page.locator(SHOWN_TOPIC)).toContainText('QDevice');

  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.product-topic h2').filter({ visible: false })).toHaveCount(0);
});

test('A question in the home page lookup field leads to the product’s answer @desktop @deep', async ({
  page,
}) => {
  await page.goto('./');
  await page.locator('.log-field input').fill('proxmox two nodes one restarts');
  await page.getByRole('button', { name: 'Look up' }).click();
  await page
    .locator('.search-results')
    .getByRole('link', { name: 'Two-node clusters' })
    .first()
    .click();
  await expect(page).toHaveURL(/products\/proxmox\/#two-nodes$/);
  await expect(page.getByText('third vote from a QDevice')).toBeInViewport();

  await page.goBack();
  for (const [question, section] of PRODUCT_QUESTIONS) {
    await page.locator('.log-input textarea').first().fill(question);
    await expect(page.locator(`.search-results a[href$="products/${section}"]`)).toBeVisible();
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('Selected products appear side by side with their details @desktop', async ({ page }) => {
    await page.goto('products/');
    const answers = page.locator(QUORUM_ANSWERS);
    await expect(answers).toHaveCount(await page.getByRole('checkbox').count());
    for (const name of ['etcd', 'MongoDB', 'Proxmox VE'])
      await page.getByRole('checkbox', { name }).check();
    await expect(answers).toHaveCount(3);
    await expect(answers.last().locator('.answer-details')).toBeVisible();
    const first = await answers.first().boundingBox();
    const last = await answers.last().boundingBox();
    expect(last?.y).toBe(first?.y);
  });
});
