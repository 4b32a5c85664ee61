import js from '@eslint/js';
import globals from 'globals';

const pages = ['**/src/main/resources/**'];
const workers = ['**/src/main/resources/**/worker.js'];

export default [
  js.configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error' } },
  { files: pages, ignores: workers, languageOptions: { globals: globals.browser } },
  { files: workers, languageOptions: { globals: globals.serviceworker } },
  { ignores: pages, languageOptions: { globals: globals.node } },
];
