// The direction of imports, as options for oxlint's no-restricted-imports.
import { readdirSync } from 'node:fs';
import type { OxlintOverride } from 'oxlint';

const core = ['model', 'presentation', 'availability', 'widgets', 'search'];
const forComponents = [...core, 'stores', 'authoring', 'site', 'styles', 'components'];
const extras = ['text-tables', 'log-analyzer', 'playground'];
const layers = [...forComponents, ...extras, 'hosting', 'layouts'];

const ban = (regex: string, message: string) => ({ regex, message });
const noExtras = ban('(\\./|#components/)extras/', 'The core must not import an extra.');
const noFigures = ban('\\./(simulation|widgets)/', 'The page and shared code import no figure.');
const onlyPageIndex = ban('/article/(.*/.*|[^i].*)\\.ts$', 'Import components/article/index.ts.');

function folder(path: string, allowed: readonly string[], ...more: object[]): OxlintOverride {
  const others = layers.filter((layer) => !allowed.includes(layer)).join('|');
  const roots = path.startsWith('src/')
    ? 'model|player|widgets|authoring|site|hosting|extras|components'
    : 'src';
  const patterns = [
    ban(`^#(${others})(/|$)`, `${path} may import ${allowed.join(', ') || 'no other layer'}.`),
    ban(`^(\\.\\./)+(${roots}|tests)/`, 'Import another layer through its entry point.'),
    ...more,
  ];
  return {
    files: [`${path}/**`],
    rules: { 'eslint/no-restricted-imports': ['error', { patterns }] },
  } as OxlintOverride;
}

const widgets = readdirSync(new URL('../components/widgets', import.meta.url)).filter(
  (name) => !name.includes('.'),
);
const noOtherWidget = (own: string) =>
  ban(
    `(\\.\\.|widgets)/(${widgets.filter((name) => name !== own).join('|')})/`,
    'Widgets are independent.',
  );

/** A later entry replaces an earlier one. */
export const layerOverrides: OxlintOverride[] = [
  folder('src/model', []),
  folder('src/player/presentation', ['model']),
  folder('src/player/stores', ['model', 'presentation']),
  folder('src/widgets', ['model', 'presentation', 'availability']),
  folder('src/widgets/availability', ['model']),
  folder('src/authoring', core),
  folder('src/site', [...core, 'authoring']),
  folder('src/site/search', []),
  folder('src/hosting', ['search', 'authoring']),
  folder('src/cli', [...core, 'authoring', 'site', 'hosting']),
  folder('src/extras/text-tables', []),
  folder('src/extras/log-analyzer', ['text-tables']),
  folder('src/extras/playground', ['model', 'presentation', 'widgets', 'text-tables']),
  folder('src/layouts', forComponents, noExtras),
  folder('components', forComponents, noExtras),
  folder('components/{browser,article}', forComponents, noExtras, noFigures),
  folder('components/shared', forComponents, noExtras, noFigures, onlyPageIndex),
  folder('components/simulation', forComponents, noExtras, onlyPageIndex),
  folder('components/extras', [...forComponents, ...extras], onlyPageIndex),
  ...widgets.flatMap((name) => [
    folder(`src/widgets/${name}`, ['model', 'presentation', 'availability'], noOtherWidget(name)),
    folder(
      `components/widgets/${name}`,
      forComponents,
      noExtras,
      onlyPageIndex,
      noOtherWidget(name),
    ),
  ]),
];
