// Renders social preview images.
import { customLogoUrl } from '../logo.ts';
import { DRAWING_SIZE, NODES, clusterDrawing } from './cluster-drawing.ts';
import { lightThemeColourOf } from './colours.ts';

interface ShareCard {
  readonly site: string;
  readonly title: string;
  /** The series and part, shown above the title. */
  readonly eyebrow: string | undefined;
  /** The line below the title, such as the number of simulations. */
  readonly footer: string;
}

/** The standard size of an Open Graph image. */
const cardSize = { width: 1200, height: 630 } as const;

/** A layout node in Satori's format. */
interface Box {
  readonly type: string;
  readonly props: Readonly<Record<string, unknown>>;
}

type Style = Readonly<Record<string, string | number>>;

function box(style: Style, children: string | readonly Box[] = []): Box {
  return { type: 'div', props: { style: { display: 'flex', ...style }, children } };
}

const svgUrl = (svg: string): string =>
  `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;

function image(src: string, width: number, height: number, style: Style = {}): Box {
  return { type: 'img', props: { src, width, height, style } };
}

const logoSvg = (
  colour: string,
): string => `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 28 24" width="56" height="48" fill="none" stroke="${colour}" stroke-width="2" stroke-linecap="round">
<path d="M1 18c5 0 1-6 7-6"/><path d="M16 5.5h-3a6.5 6.5 0 0 0 0 13h3z" fill="${colour}" stroke-linejoin="round"/><path d="M17 9h4M17 15h4M26 4v16"/></svg>`;

/** Returns a font size that is small enough for the whole title and its longest word to fit. */
function titleSize(title: string): number {
  const longest = Math.max(...title.split(/\s+/).map((word) => word.length));
  return Math.min(fontSizeForLength(title), Math.floor(900 / longest));
}

function fontSizeForLength(title: string): number {
  if (title.length <= 36) return 76;
  if (title.length <= 60) return 57;
  return title.length <= 90 ? 50 : 42;
}

function label(text: string, nodeLeft: number): Box {
  const place = { position: 'absolute', left: nodeLeft + 22, top: NODES.stripTop + 3 };
  return box(
    { ...place, fontSize: 26, fontWeight: 600, color: lightThemeColourOf('on-strip') },
    text,
  );
}

function cluster(): Box {
  const { width, height } = DRAWING_SIZE;
  return box({ position: 'relative', width, height, flexShrink: 0 }, [
    image(svgUrl(clusterDrawing()), width, height),
    label('NODE1', NODES.failed),
    label('NODE2', NODES.active),
  ]);
}

/** Lays out the card with the text on the left and the cluster on the right. */
function cardLayout({ site, title, eyebrow, footer }: ShareCard, logoUrl: string | undefined): Box {
  const textColumn = box({ flexDirection: 'column', width: 590, height: '100%' }, [
    box({ alignItems: 'center', fontSize: 34, fontWeight: 600 }, [
      image(logoUrl ?? svgUrl(logoSvg(lightThemeColourOf('failed'))), 56, 48, {
        marginRight: 16,
        objectFit: 'contain',
      }),
      box({}, site),
    ]),
    box({ flexDirection: 'column', flexGrow: 1, justifyContent: 'center' }, [
      ...(eyebrow === undefined
        ? []
        : [
            box(
              {
                fontSize: 25,
                fontWeight: 600,
                color: lightThemeColourOf('owner'),
                marginBottom: 18,
              },
              eyebrow,
            ),
          ]),
      box(
        {
          fontSize: titleSize(title),
          fontWeight: 600,
          lineHeight: 1.12,
          letterSpacing: '-0.02em',
          textWrap: 'balance',
        },
        title,
      ),
    ]),
    box({ fontSize: 28, color: lightThemeColourOf('muted') }, footer),
  ]);
  return box(
    {
      ...cardSize,
      boxSizing: 'border-box',
      padding: '56px 60px 60px 64px',
      alignItems: 'center',
      justifyContent: 'space-between',
      background: lightThemeColourOf('paper'),
      borderTop: `10px solid ${lightThemeColourOf('failed')}`,
      color: lightThemeColourOf('ink'),
      fontFamily: 'Source Serif 4',
    },
    [textColumn, cluster()],
  );
}

/**
 * Renders a 1200 × 630 social preview image as PNG. It uses only the project's fonts, so the output
 * is identical on every machine.
 */
export async function renderShareImage(card: ShareCard): Promise<Uint8Array<ArrayBuffer>> {
  // These modules are large, so load them only when an image is rendered.
  const [{ default: satori }, { Resvg }, { shareImageFonts: fonts, drawableText }] =
    await Promise.all([import('satori'), import('@resvg/resvg-js'), import('./typeface.ts')]);
  const texts = {
    site: await drawableText(card.site),
    title: await drawableText(card.title),
    eyebrow: card.eyebrow && (await drawableText(card.eyebrow)),
    footer: await drawableText(card.footer),
  };
  const layout = cardLayout(texts, await customLogoUrl());
  const svg = await satori(layout, { ...cardSize, fonts });
  const renderer = new Resvg(svg, { font: { loadSystemFonts: false } });
  return new Uint8Array(renderer.render().asPng());
}
