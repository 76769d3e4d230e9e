import type { VNode } from 'preact';

/** Paths in a square of 72 units. The wire passes behind its centre. */
interface Shape {
  readonly body: string;
  readonly lines?: string;
  readonly solid?: string;
}

const boxAt = (x: number, y: number, width: number, height: number): string =>
  `M${x + 6} ${y}h${width - 12}q6 0 6 6v${height - 12}q0 6-6 6h${12 - width}q-6 0-6-6v${12 - height}q0-6 6-6z`;
const lampAt = (x: number, y: number): string => `M${x} ${y - 2}a2 2 0 1 0 .01 0z`;
const portAt = (x: number): string => `M${x} 34h10v7h-2.5v3h-5v-3h-2.5z`;

/** The first pattern that matches a component's name decides its shape. */
const SHAPES: readonly (readonly [RegExp, Shape])[] = [
  [
    /router/i,
    {
      body: boxAt(4, 26, 64, 24),
      lines: 'M17 26 12 6M55 26l5-20M44 38h15',
      solid: lampAt(15, 38) + lampAt(24, 38) + lampAt(33, 38),
    },
  ],
  [
    /switch|network/i,
    {
      body: boxAt(1, 20, 70, 31),
      lines: [8.5, 23.5, 38.5, 53.5].map(portAt).join('') + 'M18 27h14',
      solid: lampAt(11, 27),
    },
  ],
  [
    /power|\b(?:ups|psu)\b/i,
    {
      body: 'M12 20h11V4h6v16h14V4h6v16h11v7h-4v10q0 16-14 20v7H30v-7q-14-4-14-20V27h-4z',
      lines: 'M23 20h26M36 64v7',
      solid: 'M38 28l-8 12h6l-2 9 8-12h-6z',
    },
  ],
  [
    /server|node|host/i,
    {
      body: boxAt(10, 3, 52, 66),
      lines: 'M10 25h52M10 47h52M33 14h20M33 36h20M33 58h20',
      solid: lampAt(21, 14) + lampAt(21, 36) + lampAt(21, 58),
    },
  ],
  [
    /disk|array|storage|database/i,
    {
      body: 'M7 13v46a29 7 0 0 0 58 0V13a29 7 0 0 0-58 0z',
      lines: 'M7 13a29 7 0 0 0 58 0M7 28a29 7 0 0 0 58 0M7 44a29 7 0 0 0 58 0',
    },
  ],
];
const BOX: Shape = { body: boxAt(8, 12, 56, 48), solid: lampAt(19, 23) };

interface ComponentShapeProps {
  readonly name: string;
  /** `offline` draws only the outline, for a spare that is missing. */
  readonly variant: 'working' | 'passive' | 'failed' | 'offline';
}

export function ComponentShape({ name, variant }: ComponentShapeProps): VNode {
  const { body, lines, solid } = SHAPES.find(([pattern]) => pattern.test(name))?.[1] ?? BOX;
  return (
    <svg class="drawing component-shape" viewBox="0 0 72 72" aria-hidden="true">
      <g data-variant={variant}>
        <path class="component-body" d={body} />
        {variant === 'offline' ? (
          <path d="M29 37h14m-7-7v14" stroke-dasharray="none" />
        ) : (
          <>
            <path d={lines} />
            <path d={solid} fill="currentColor" />
          </>
        )}
      </g>
    </svg>
  );
}
