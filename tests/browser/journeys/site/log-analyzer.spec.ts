import cases from '../../../extras/log-analyzer/log-cases-2.json' with { type: 'json' };
import outputs from '../../../extras/log-analyzer/reported-outputs.json' with { type: 'json' };
import excerpts from '../../../extras/log-analyzer/saved-excerpts.json' with { type: 'json' };
import { expect, test } from '../../support/test.ts';

const FIELD_LABEL = 'Event ID, symptom or log entries';

test('Looking up an event ID and answering a follow-up question leads to a simulation of the likely cause @phone', async ({
  page,
}) => {
  await page.goto('./');
  await page.getByLabel('Event ID, error number or symptom').fill('1135');
  await page.getByRole('button', { name: 'Look up' }).click();
  await expect(page.getByLabel(FIELD_LABEL)).toHaveValue('1135');

  const firstCause = page
    .getByRole('region', { name: 'Possible causes' })
    .locator('.cause')
    .first();
  const { y = 0 } = (await firstCause.boundingBox()) ?? {};
  expect(y).toBeLessThanOrEqual(500);

  const question = page.getByRole('group', { name: 'Did a resource group move to another node?' });
  await expect(
    page.locator('.log-events').getByRole('button', { name: 'Yes' }),
    'the question is with the causes, not below the list of events',
  ).toHaveCount(0);
  await question.getByRole('button', { name: 'Yes' }).click();
  await expect(
    firstCause.getByText('This could be the cause of events 1135 and 1153'),
  ).toBeVisible();
  await page.getByRole('button', { name: 'Yes (group move)' }).click();
  await expect(
    firstCause.getByText(
      /^This could be the cause of event 1135\. If this is the cause, your logs may also contain/,
    ),
  ).toBeVisible();

  await firstCause.getByRole('link').click();
  await expect(page.locator('[data-chosen]').getByText('How to confirm')).toBeInViewport();
  await page.locator('.example-player').scrollIntoViewIfNeeded();
  await expect(page.getByText('Writes are unavailable').first()).toBeInViewport();
});

test('Pasted text is not rendered as HTML, sent over the network or stored', async ({ page }) => {
  await page.goto('symptoms/');
  await page.waitForLoadState('networkidle');
  const requestedUrls: string[] = [];
  // The browser can request the favicon at any time.
  page.on(
    'request',
    (request) => !request.url().endsWith('favicon.svg') && requestedUrls.push(request.url()),
  );
  const pastedText =
    '<img src=x onerror=alert(1)> WARN [QUORUM] Node 1: Lost quorum (1)\nEvent ID: 1570';
  await page.getByLabel(FIELD_LABEL).fill(pastedText);
  await expect(
    page.getByRole('heading', { name: 'Nodes could not authenticate each other' }),
  ).toBeVisible();
  await expect(page.locator('.matched-events')).toContainText('quorum was lost');
  expect(requestedUrls).toEqual([]);
  expect(page.url()).not.toContain('1570');
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(
    '1570',
  );
  await page.setViewportSize({ width: 320, height: 640 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('Another product’s message links to its page and gets no Windows diagnosis', async ({
  page,
}) => {
  await page.goto('symptoms/');
  await page.getByLabel(FIELD_LABEL).fill('[TOTEM ] Token has not been received in 1135 ms');
  const messages = page.getByRole('region', { name: 'Recognised product messages' });
  await expect(messages).toBeVisible();
  await expect(page.getByRole('region', { name: 'Possible causes' })).toBeHidden();
  await messages.getByRole('link', { name: /Pacemaker/ }).click();
  await expect(page).toHaveURL(/\/products\/pacemaker\/#/);
});

test('Published URLs still open their event ID or cause', async ({ page }) => {
  await page.goto('symptoms/#event-1122');
  await expect(page.getByLabel(FIELD_LABEL)).toHaveValue('1122');
  await expect(
    page.locator('.matched-events').getByText('communication with another node was restored'),
  ).toBeInViewport();
  await test.step('a result names its evidence without source letters', async () => {
    await page.getByLabel(FIELD_LABEL).fill('5120');
    await expect(page.locator('.matched-events')).toHaveText(
      /harmless\.\s+Documented by the vendor\.\s*$/,
      {
        useInnerText: true,
      },
    );
  });
  await page.goto('symptoms/#lease-expired');
  await expect(page.locator('#lease-expired').getByText('How to confirm')).toBeInViewport();
});

test('The entered text is restored after leaving the page and navigating back', async ({
  page,
}) => {
  await page.goto('symptoms/');
  await page.getByLabel(FIELD_LABEL).fill('1135');
  await page.goto('accessibility/');
  await page.goBack();
  await expect(page.getByText(/^This could be the cause of events? 1135/)).toHaveCount(3);
  await page.getByLabel(FIELD_LABEL).fill('');
  await expect(page.getByText(/^This could be the cause of events? 1135/)).toHaveCount(0);

  await test.step('only the event IDs of an added file are restored', async () => {
    const row = 'Critical,9/14/2026 3:05:30 AM,Microsoft-Windows-FailoverClustering,1135,None';
    const file = { name: 'London.csv', mimeType: '', buffer: Buffer.from(row) };
    const restoredNotice = page.getByText('Only their event IDs were kept');
    await page.getByLabel('Log files').setInputFiles(file);
    await expect(page.locator('.matched-events')).toContainText('1135');
    await page.goto('accessibility/');
    await page.goBack();
    await expect(restoredNotice).toBeVisible();
    await expect(page.getByText(/^This could be the cause of events? 1135/)).toHaveCount(3);
    expect(await page.evaluate(() => history.state)).toEqual({ eventIds: ['1135'] });

    await page.getByLabel('Log files').setInputFiles(file);
    await expect(restoredNotice).toBeHidden();
    await page.getByRole('button', { name: 'Remove London.csv' }).click();
    expect(await page.evaluate(() => JSON.stringify(history.state))).toBe('{}');
  });
});

test('Events from two nodes are listed chronologically and fit a narrow phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('symptoms/');
  const twoNodeCase = cases.given.find(({ form }) => form.endsWith('each node names the other'));
  const name = 'EXCHANGE-MAILBOX-SERVER-IN-FRANKFURT-01';
  await page.getByLabel(FIELD_LABEL).fill(twoNodeCase?.paste.replaceAll('N1', name) ?? '');
  await expect(page.locator('.matched-events .row')).toContainText([
    `03:12:03 ${name} (logged by N2) · 03:12:04 N2 (logged by ${name})`,
    `03:12:11 (logged by ${name})`,
    'Two nodes removed each other',
  ]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('A large log is analysed without being displayed, and a log over 5 MB is rejected @deep', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('symptoms/');
  const paste = async (lines: number): Promise<void> => {
    const line = '2026/11/01-10:54:13.783 INFO  [RES] Physical Disk: 1135 bytes, and all is well\n';
    const log = `${line.repeat(lines)}2026/11/01-10:54:14.407 WARN  [QUORUM] Node 1: Lost quorum (1)`;
    await page.evaluate((text) => navigator.clipboard.writeText(text), log);
    await page.getByLabel(FIELD_LABEL).press('ControlOrMeta+V');
  };
  await paste(50_000);
  await expect(page.getByText('Pasted log (4 MB) was analysed')).toBeVisible();
  await expect(page.locator('.matched-events')).toContainText('quorum was lost');
  await expect(page.getByLabel(FIELD_LABEL)).toHaveValue('');
  await page.getByRole('button', { name: 'Remove Pasted log' }).click();
  await expect(page.locator('.matched-events')).not.toContainText('quorum was lost');
  await paste(70_000);
  await expect(page.getByText('at most 5,000,000 characters')).toBeVisible();
});

test('Chosen and dropped files are merged into one timeline, each in its own time zone', async ({
  page,
}) => {
  await page.goto('symptoms/');
  const errorLog = `\uFEFF2026-09-14 03:00:00.10 Server      UTC adjustment: 2:00\r
2026-09-14 04:05:21.39 spid18s     Error: 19407, Severity: 16, State: 1.\r\n`;
  const clusterLog =
    '\uFEFF000005e4.00001d98::2026/09/14-02:05:11.623 WARN  [NETWORK] Lost connection to node N2\r\n';
  const chooserPromise = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Add log files' }).click();
  const chooser = await chooserPromise;
  await chooser.setFiles([
    { name: 'ERRORLOG', mimeType: '', buffer: Buffer.from(errorLog, 'utf16le') },
    { name: 'N1_cluster.log', mimeType: '', buffer: Buffer.from(clusterLog, 'utf16le') },
    { name: 'System.evtx', mimeType: '', buffer: Buffer.from('ElfFile\0') },
  ]);
  const rows = page.locator('.matched-events .row');
  await expect(rows).toContainText(['04:05:11 N2 (logged by N1)', '04:05:21']);
  await expect(page.getByText('Times in ERRORLOG are in UTC+2')).toBeVisible();
  await expect(page.getByText('This is a binary event log.')).toBeVisible();

  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    const row = 'Critical,9/14/2026 3:05:30 AM,Microsoft-Windows-FailoverClustering,1177,None';
    transfer.items.add(new File([row], 'London.csv'));
    return transfer;
  });
  await page.getByLabel(FIELD_LABEL).dispatchEvent('drop', { dataTransfer });
  const note = page.getByRole('listitem').filter({ hasText: 'Times in London.csv' });
  await expect(note).toContainText('does not state its time zone');
  await note.getByLabel('Time zone').selectOption('UTC+1');
  await page.getByText('Timeline (3 entries)').click();
  await expect(page.locator('.merged li').last()).toContainText(
    '14 Sept 2026, 04:05:30 UTC+2 1177',
  );

  await page.getByRole('button', { name: 'Remove ERRORLOG' }).click();
  await expect(rows).toHaveCount(2);

  await test.step('the result comes before the timeline', async () => {
    await page.getByRole('button', { name: 'Remove London.csv' }).click();
    await page.getByRole('button', { name: 'Remove N1_cluster.log' }).click();
    await page
      .getByLabel(FIELD_LABEL)
      .fill('2026-09-14 03:00:00.10 Server      UTC adjustment: 2:00');
    await expect(page.locator('.log-results')).toContainText(/contains no .*Timeline/);
  });
});

test('An ANSI file is analysed, with advice to save it as UTF-8', async ({ page }) => {
  await page.goto('symptoms/');
  const buffer = Buffer.from("Date : 14/12/2026 04:05:11\r\nID de l'événement : 1135", 'latin1');
  await page.locator('input[type=file]').setInputFiles({ name: 'a.txt', mimeType: '', buffer });
  await expect(page.locator('.matched-events .row')).toContainText(['04:05:11']);
  await expect(page.getByRole('list', { name: 'Added logs' })).toContainText('UTF-8');
});

test('Errors that the analyser cannot explain are quoted', async ({ page }) => {
  await page.goto('symptoms/');
  await page.getByLabel(FIELD_LABEL).fill(excerpts['denied-file-before-chkdsk']);
  await expect(page.getByRole('region', { name: 'Unrecognised errors' })).toContainText(
    'notes.txt',
  );
  await page.getByLabel(FIELD_LABEL).fill(excerpts['time-masked']);
  await expect(page.locator('.answers')).toContainText('5893');
  await expect(page.locator('.search-results')).toHaveAttribute('hidden');
});

test('Output that was not read comes before the states that were, and a product name is a search', async ({
  page,
}) => {
  await page.goto('symptoms/');
  await page
    .getByLabel(FIELD_LABEL)
    .fill('Name ID State\nN1 1 Up\nN2 2 Up\nPS C:\\> Test-Path Q:\nFalse');
  await expect(page.locator('.findings h2')).toHaveText([/could not interpret/, /^Two nodes/]);
  await expect(page.locator('.unread blockquote')).toHaveText(/Test-Path.*False/);
  await page.getByLabel(FIELD_LABEL).fill('patroni');
  await expect(page.locator('.search-results a').first()).toBeVisible();
  await expect(page.locator('.other-product')).toBeHidden();
});

test('A link opens a listed cause, and a pasted copy status leads to its procedure', async ({
  page,
}) => {
  await page.goto('symptoms/#cause-copy-disconnected');
  await expect(page.locator('#cause-copy-disconnected')).toBeInViewport();
  await page.getByLabel(FIELD_LABEL).fill(outputs['copy-suspended']);
  await page.locator('.stated .procedure a').first().click();
  await expect(page.locator('.prose :target')).toBeInViewport();
});

test('The search for unrecognised text lists a destructive procedure, but not first', async ({
  page,
}) => {
  await page.goto('symptoms/');
  await page.getByLabel(FIELD_LABEL).fill('forcing quorum');
  const results = page.locator('.search-results li');
  await expect(results.filter({ hasText: 'Caution' }).first()).toBeVisible();
  await expect(results.first()).not.toContainText('Caution');
});

test('A description of a symptom lists that symptom first', async ({ page }) => {
  await page.goto('symptoms/');
  for (const [query, symptom] of [
    ['cluster will not start', 'cluster-does-not-start'],
    ["my cluster won't start", 'cluster-does-not-start'],
    ['cluster not starting', 'cluster-does-not-start'],
    ['cluster service will not start', 'cluster-does-not-start'],
    ['database will not mount', 'moved-and-not-mounted'],
  ] as const) {
    await page.getByLabel(FIELD_LABEL).fill(query);
    await expect(page.locator('.search-results h2')).toContainText(query);
    const first = page.locator('.search-results a').first();
    await expect(first).toHaveAttribute('href', new RegExp(`#${symptom}$`));
  }
});
