import { defineConfig } from 'oxlint';
import { layerOverrides } from './tools/layers.ts';

export default defineConfig({
  plugins: ['typescript', 'import', 'unicorn', 'oxc', 'react', 'jsx-a11y', 'vitest'],
  options: {
    typeAware: true,
    denyWarnings: true,
    reportUnusedDisableDirectives: 'error',
  },
  categories: { correctness: 'error' },
  settings: { react: { version: '18.0' } },
  rules: {
    'eslint/eqeqeq': 'error',
    'eslint/max-lines': ['error', { max: 450 }],
    'eslint/max-lines-per-function': ['error', { max: 70 }],
    'eslint/no-console': 'error',
    'eslint/no-param-reassign': 'error',
    'eslint/no-var': 'error',
    'eslint/prefer-const': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-default-export': 'error',
    'import/no-duplicates': ['error', { preferInline: true }],
    'react/jsx-key': 'error',
    'react/no-danger': 'error',
    'react/react-in-jsx-scope': 'off',
    'react/style-prop-object': 'error',
    'typescript/ban-ts-comment': 'error',
    'typescript/consistent-type-imports': 'error',
    'typescript/explicit-module-boundary-types': 'error',
    'typescript/no-deprecated': 'error',
    'typescript/no-explicit-any': 'error',
    'typescript/no-floating-promises': ['error', { ignoreVoid: true }],
    'typescript/no-misused-promises': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/switch-exhaustiveness-check': [
      'error',
      { considerDefaultExhaustiveForUnions: true },
    ],
    'unicorn/no-array-sort': 'off',
    'vitest/no-disabled-tests': 'error',
    'vitest/no-focused-tests': 'error',
    // Groups of buttons or diagram components have no native element; fieldset is meant for forms.
    'jsx-a11y/prefer-tag-over-role': 'off',
    // This rule recognises React's refs but not Preact's.
    'react/immutability': 'off',
  },
  overrides: [
    ...layerOverrides,
    {
      // The pure layers must give the same result wherever and whenever they run.
      files: ['src/{model,player/presentation,widgets,site/search,extras}/**'],
      rules: {
        'eslint/no-restricted-globals': [
          'error',
          { name: 'performance', message: 'Use simulated time.' },
          { name: 'queueMicrotask', message: 'Use simulated time.' },
          { name: 'requestAnimationFrame', message: 'Use simulated time.' },
          { name: 'requestIdleCallback', message: 'Use simulated time.' },
          { name: 'setImmediate', message: 'Use simulated time.' },
          { name: 'setInterval', message: 'Use simulated time.' },
          { name: 'setTimeout', message: 'Use simulated time.' },
          { name: 'crypto', message: 'Use seededRandom, so that runs are reproducible.' },
          { name: 'WebSocket', message: 'Take the value as an argument.' },
          { name: 'Worker', message: 'Take the value as an argument.' },
          { name: 'XMLHttpRequest', message: 'Take the value as an argument.' },
          { name: 'document', message: 'Take the value as an argument.' },
          { name: 'fetch', message: 'Take the value as an argument.' },
          { name: 'globalThis', message: 'Take the value as an argument.' },
          { name: 'history', message: 'Take the value as an argument.' },
          { name: 'indexedDB', message: 'Take the value as an argument.' },
          { name: 'localStorage', message: 'Take the value as an argument.' },
          { name: 'location', message: 'Take the value as an argument.' },
          { name: 'navigator', message: 'Take the value as an argument.' },
          { name: 'process', message: 'Take the value as an argument.' },
          { name: 'self', message: 'Take the value as an argument.' },
          { name: 'sessionStorage', message: 'Take the value as an argument.' },
          { name: 'window', message: 'Take the value as an argument.' },
        ],
        'eslint/no-restricted-properties': [
          'error',
          { object: 'Date', allowProperties: ['UTC'], message: 'Use simulated time.' },
          {
            object: 'Math',
            property: 'random',
            message: 'Use seededRandom, so that runs are reproducible.',
          },
        ],
      },
    },
    {
      // The model may use only the Math members that are exact in every JavaScript engine.
      // This replaces the options above, so the entry for Date is repeated.
      files: ['src/model/**'],
      rules: {
        'eslint/no-restricted-properties': [
          'error',
          { object: 'Date', allowProperties: ['UTC'], message: 'Use simulated time.' },
          {
            object: 'Math',
            allowProperties: [
              'abs',
              'ceil',
              'clz32',
              'floor',
              'imul',
              'max',
              'min',
              'round',
              'sign',
              'sqrt',
              'trunc',
              'E',
              'LN10',
              'LN2',
              'LOG10E',
              'LOG2E',
              'PI',
              'SQRT1_2',
              'SQRT2',
            ],
            message: 'Use integer arithmetic, a lookup table or seededRandom.',
          },
        ],
      },
    },
    {
      // Astro's client directives and Playwright's global set-up must be default exports.
      files: [
        '*.config.{ts,mjs}',
        'components/article/hydration/hydration-directive.ts',
        'tests/browser/support/{browser,fonts}.ts',
      ],
      rules: { 'import/no-default-export': 'off' },
    },
    {
      // An author's islands follow Astro's conventions.
      files: ['content/**'],
      rules: {
        'import/no-default-export': 'off',
        'typescript/explicit-module-boundary-types': 'off',
      },
    },
    {
      // The hosting provider's runtime calls these functions by name.
      files: ['hosting/*.js'],
      rules: { 'eslint/no-unused-vars': 'off', 'eslint/no-var': 'off' },
    },
    {
      files: [
        'src/cli/**',
        'tools/benchmarks/**',
        'tools/programs/**',
        'tools/serve-folder.ts',
        'tools/compare-with-commit/main.ts',
        'tools/record-animation.ts',
        'tools/update-golden.ts',
      ],
      rules: { 'eslint/no-console': 'off' },
    },
    {
      files: ['tests/**'],
      rules: {
        'eslint/max-lines-per-function': 'off',
        'typescript/explicit-module-boundary-types': 'off',
        'vitest/expect-expect': ['error', { assertFunctionNames: ['expect*'] }],
        'vitest/valid-expect': ['error', { maxArgs: 2 }],
      },
    },
    {
      files: ['components/**/*.tsx'],
      rules: { 'typescript/explicit-module-boundary-types': 'off' },
    },
    {
      files: ['**/*.{js,mjs}'],
      rules: { 'typescript/explicit-module-boundary-types': 'off' },
    },
  ],
});
