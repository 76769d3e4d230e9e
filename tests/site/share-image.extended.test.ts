import { renderShareImage } from '#site';
import { expect, test } from 'vitest';
import { lightThemeColourOf } from '../../src/site/share-image/colours.ts';

const card = {
  site: 'Pull the Plug',
  title: 'Single copy clusters: two servers, one set of disks',
  eyebrow: 'Exchange Server 2007 high availability · Part 3 of 5',
  footer: '14 min read · 4 simulations',
};

test('a social preview image is a 1200 × 630 PNG under 200 kB', async () => {
  const bytes = Buffer.from(await renderShareImage(card));
  expect(bytes.subarray(1, 4).toString()).toBe('PNG');
  expect([bytes.readUInt32BE(16), bytes.readUInt32BE(20)]).toEqual([1200, 630]);
  expect(bytes.length).toBeLessThan(200_000);
});

const draw = async (title: string) => Buffer.from(await renderShareImage({ ...card, title }));

test('a non-breaking hyphen and a narrow space are drawn as ordinary ones', async () => {
  const special = await draw('A two\u2011node clus\u00ADter in 5\u202Fs');
  expect(special.equals(await draw('A two-node cluster in 5 s'))).toBe(true);
});

test('each symbol has a glyph of its own', async () => {
  const titles = ['', 'RAID backup', ...['≠', '≤', '→'].map((sign) => `RAID ${sign} backup`)];
  const images = await Promise.all(titles.map(draw));
  expect(new Set(images.map((image) => image.toString('base64'))).size).toBe(titles.length);
});

test('a preview image omits a title that its fonts cannot render', async () => {
  const untitled = await draw('');
  for (const title of [
    'الميناء (1)',
    'כבל',
    '港のケーブル',
    '网络',
    'เครือข่าย',
    'RAID 💾 backup',
    '❌ RAID is a backup',
  ])
    expect(untitled.equals(await draw(title)), title).toBe(true);
  expect(untitled.equals(await draw('Кабель'))).toBe(false);
  expect((await draw('Ship it 🚀')).equals(await draw('Ship it'))).toBe(true);
});

test('preview images are byte-identical only when their content is the same', async () => {
  const [first, again, other] = await Promise.all([
    renderShareImage(card),
    renderShareImage(card),
    renderShareImage({ ...card, title: 'Something else' }),
  ]);
  expect(Buffer.compare(first, again)).toBe(0);
  expect(Buffer.compare(first, other)).not.toBe(0);
});

test('colours come from the design tokens, and a missing token is an error', () => {
  expect(lightThemeColourOf('line')).toMatch(/^#[\da-f]{6}$/);
  expect(lightThemeColourOf('line')).not.toBe(lightThemeColourOf('line-strong'));
  expect(() => lightThemeColourOf('unknown')).toThrow('tokens.css must define --unknown');
});
