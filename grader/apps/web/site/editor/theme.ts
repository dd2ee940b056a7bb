import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

function tint(variable: string, percent: number): string {
  return `color-mix(in srgb, var(${variable}) ${percent}%, transparent)`;
}

const BORDER = '1px solid var(--line)';

const syntax = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--link)' },
  { tag: [tags.literal, tags.null, tags.special(tags.string)], color: 'var(--open)' },
  { tag: tags.comment, color: 'var(--quiet)', fontStyle: 'italic' },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: '700' },
]);

const text = EditorView.theme({
  // A starter's 80 columns must fit beside the lesson in a window of 1280 pixels.
  '&': { height: '100%', background: 'var(--paper)', color: 'var(--ink)', fontSize: 'clamp(0.8125rem, 1vw, 0.875rem)' },
  '&.cm-focused': { outline: 'none' },
  // The gutters and panels would cover an outline.
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    inset: '0',
    zIndex: '2',
    border: '2px solid var(--link)',
    pointerEvents: 'none',
  },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55', overflow: 'auto' },
  '.cm-content': { padding: '0.5rem 0' },
  '.cm-content:focus-visible': { outline: 'none' },
  // The rest of a wrapped line is indented.
  '.cm-line': { padding: '0 0.5rem 0 calc(0.25rem + 6ch)', textIndent: '-6ch' },
  '.cm-cursor': { borderLeft: '2px solid var(--ink)' },
  '.cm-selectionBackground': { background: tint('--rail', 22) },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': { background: tint('--link', 20) },
  '.cm-selectionMatch, .cm-searchMatch': { background: tint('--open', 16) },
  '.cm-searchMatch-selected': { background: tint('--open', 16), outline: '1px solid var(--open)' },
  '&.cm-focused .cm-matchingBracket': { background: tint('--link', 12), outline: '1px solid var(--rail)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: tint('--bad', 16) },
  '.cm-specialChar': { color: 'var(--bad)' },
  '.cm-gutters': { border: 'none', background: 'var(--paper)', color: 'var(--quiet)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '2.5rem', padding: '0 0.125rem 0 0.5rem' },
  '.cm-activeLineGutter': { background: 'none' },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--ink)', fontWeight: '700' },

  // A line that ran is neither right nor wrong, so it has no colour.
  '.cm-path-line, .cm-excerpt-line': { background: 'color-mix(in srgb, gray 11%, transparent)' },
  '.cm-path-skipped, .cm-path-skipped span': { color: 'var(--quiet)', fontWeight: '300' },
  '.cm-path-note': {
    display: 'inline-block',
    maxWidth: 'min(34rem, 80vw)',
    marginLeft: '2ch',
    color: 'var(--open)',
    font: '0.8125rem/1.5 var(--sans)',
    textIndent: '0',
    verticalAlign: 'top',
    whiteSpace: 'pre-wrap',
  },
  '.cm-excerpt-caption': { color: 'var(--ink)', fontWeight: '600' },

  '.cm-path-title': {
    display: 'flex',
    flexWrap: 'wrap',
    gap: '0.25rem 0.5rem',
    alignItems: 'center',
    padding: '0.25rem 0.5rem',
    fontSize: '0.8125rem',
  },
  '.cm-path-title :is(button, select)': { minHeight: '1.5rem', cursor: 'pointer' },
  '.cm-path-title button:hover': { outline: '1px solid currentColor' },
  '.cm-path-title > span': { flex: '1 1 12rem' },
  '.cm-path-action': {
    padding: '0 0.6rem',
    border: '1px solid var(--rail)',
    borderRadius: '4px',
    background: 'var(--paper)',
    color: 'var(--ink)',
    font: 'inherit',
  },

  '.cm-suspect-gutter': { width: '1rem', textAlign: 'center' },
  '.cm-suspect-mark': { color: 'var(--bad)', fontSize: '0.75em' },
  '.cm-suspect-line': { background: tint('--bad', 10) },
  '.cm-suspect-message': {
    padding: '0 0.5rem 0.25rem 1.3rem',
    background: tint('--bad', 10),
    color: 'var(--bad)',
    font: '0.8125rem/1.4 var(--sans)',
    whiteSpace: 'pre-wrap',
  },
});

const panels = EditorView.theme({
  '.cm-panels': { zIndex: '1', background: 'var(--card)', color: 'var(--ink)', fontFamily: 'var(--sans)' },
  '.cm-panels-top': { borderBottom: BORDER },
  '.cm-panels-bottom': { borderTop: BORDER },
  '.cm-panel.cm-search label, .cm-dialog label': { fontSize: 'inherit' },
  '.cm-panel button[name=close], .cm-dialog-close': { minWidth: '1.5rem', minHeight: '1.5rem', color: 'inherit' },
  '.cm-textfield, .cm-button': {
    padding: '0.2rem 0.5rem',
    border: '1px solid var(--rail)',
    borderRadius: '4px',
    background: 'var(--paper)',
    color: 'var(--ink)',
    font: 'inherit',
  },
  '.cm-button:active': { background: 'var(--code)' },
});

const tooltips = EditorView.theme({
  '.cm-tooltip': {
    border: '1px solid var(--rail)',
    borderRadius: '4px',
    background: 'var(--card)',
    color: 'var(--ink)',
    boxShadow: '0 2px 8px rgb(0 0 0 / 0.15)',
  },
  '.cm-tooltip-section:not(:first-child)': { borderTop: BORDER },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxHeight: '15rem', fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0.2rem 0.6rem' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--good)', color: 'var(--on-good)' },
  '.cm-completionMatchedText': { fontWeight: '700', textDecoration: 'none' },
  '.cm-tooltip.cm-completionInfo': { padding: '0', whiteSpace: 'normal' },
  '.cm-description, .cm-tooltip-lint': {
    maxWidth: 'min(40rem, 100vw - 1rem)',
    maxHeight: 'min(28rem, 50vh)',
    overflow: 'auto',
    font: '0.8125rem/1.45 var(--sans)',
  },
  '.cm-description': { padding: '0.4rem 0.6rem' },
  '.cm-description p': { margin: '0.4rem 0 0' },
  '.cm-description code, .cm-signature': { font: '0.8125rem/1.45 var(--mono)' },
  '.cm-signature': { whiteSpace: 'pre-wrap' },
  '.cm-signature strong': { color: 'var(--link)', textDecoration: 'underline' },
});

const errors = EditorView.theme({
  '.cm-lintRange-error': {
    padding: '0',
    background: 'none',
    textDecoration: 'underline wavy var(--bad) 1px',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
  '.cm-lintRange-active': { background: tint('--bad', 12) },
  '.cm-lintPoint:after': { borderBottomColor: 'var(--bad)' },
  '.cm-diagnostic': { padding: '0.4rem 0.6rem' },
  '.cm-diagnostic-error': { borderLeft: '3px solid var(--bad)' },
  '.cm-panel.cm-panel-lint ul [aria-selected], .cm-panel.cm-panel-lint ul:focus [aria-selected]': {
    background: 'var(--line)',
    color: 'var(--ink)',
  },
  '.cm-notice': { padding: '0.25rem 0.75rem', color: 'var(--quiet)' },
});

/** Uses the site's colours, so it follows the light or dark scheme without being reconfigured. */
export const theme: Extension = [text, panels, tooltips, errors, syntaxHighlighting(syntax)];
