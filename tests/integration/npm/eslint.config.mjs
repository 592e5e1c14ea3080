import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const files = ['**/*.ts', '**/*.tsx'];
const markup = 'dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML|srcdoc';

export default [
  js.configs.recommended,
  {languageOptions: {globals: globals.node}},
  ...typescript.configs.recommended.map((one) => ({...one, files})),
  {
    files,
    rules: {
      '@typescript-eslint/explicit-function-return-type': ['error', {allowExpressions: true}],
      'no-irregular-whitespace': ['error', {skipTemplates: true}],  // French has fixed spaces.
      'no-restricted-syntax': ['error', {selector: `[name=/^(${markup})$/]`, message: 'Text stays text.'}],
    },
  },
];
